/* lifecycle.h - opens, concludes and closes the parts of a search. */
#ifndef CAIRN_SEARCH_LIFECYCLE_H
#define CAIRN_SEARCH_LIFECYCLE_H

#include "search/core.h"

/* search.c */

/* Initialises a search, its worker and its result. Allocates nothing. */
void search_begin(struct search *, struct worker *, const struct ts *,
                  const struct search_options *, struct budget *, struct search_result *);
/* Opens all parts, and loads them if the search is resumed. False if the budget is exhausted or
 * the file was refused. */
[[nodiscard]] bool search_open_parts(struct search *);
/* Ends a search whose opening failed or hit a limit, and discards what was partly loaded. */
void search_give_up(struct search *);
/* After the engine has run: completes the statistics and the trail, and sets the verdict. */
void search_conclude(struct search *);
void search_close_parts(struct search *);

/* order.c */

/* Opens the search order. With `skips_root` it starts empty, and the caller adds the open
 * states. False if the budget is exhausted. */
[[nodiscard]] bool worker_open_order(struct worker *, bool skips_root);
void worker_close_order(struct worker *);

#endif
