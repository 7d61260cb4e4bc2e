/* reductions.h - parses --reduce and --action-order, and makes the choices of --reduce auto. */
#ifndef CAIRN_DRIVER_METHODS_REDUCTIONS_H
#define CAIRN_DRIVER_METHODS_REDUCTIONS_H

#include "driver/load/loader.h"

#include "search/rules.h"

/* Reads --reduce, and records whether actions are reordered. Returns an error message in the
 * arena, or NULL. All values of --reduce are appended to *text. */
const char *reductions_read(const struct config *, struct loaded *, struct search_options *,
                            const char **text);

/* The partial order reduction that --reduce auto uses. */
const struct reduction_kind *reductions_automatic(void);
/* For --reduce auto, before the model is loaded: enables every reduction that breaks no further
 * rule. `judged` describes the rest of the request, and is updated with the choices. */
void reductions_choose(struct loaded *, struct search_options *, struct rules_case *judged);
/* Selects this reduction, or none if it would break a further rule. */
void reductions_choose_kind(struct search_options *, const struct rules_case *,
                            const struct reduction_kind *);
/* Likewise for chain reduction. */
void reductions_choose_chain(struct search_options *, const struct rules_case *);

/* Applies --action-order to the loaded model. Returns an error message, or NULL. The ranks of
 * the actions are allocated in the arena. */
const char *reductions_order_actions(const struct config *, struct loaded *, const struct ts *,
                                     struct search_options *);

#endif
