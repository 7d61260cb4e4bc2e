/* first.h - the first search of --forget in-degree, which counts incoming events for the
 * second. */
#ifndef CAIRN_SEARCH_FORGET_FIRST_H
#define CAIRN_SEARCH_FORGET_FIRST_H

#include "search/forget/counters.h"
#include "search/search.h"
#include "search/watch.h"

struct first {
  struct search_options options; /* for the first search */
  struct search_options second;
  struct counters counters;
  struct watch watch;
};

/* True if a search with these options needs a first search. */
bool first_is_needed(const struct search_options *);

/* Prepares the options of both searches. They point into the struct, so it must not move. False
 * if the budget is exhausted. */
[[nodiscard]] bool first_begin(struct first *, const struct search_options *, struct budget *);
/* Records the first search's result, and deducts its time from the second one's limit. */
void first_done(struct first *, const struct search_result *);
void first_end(struct first *);

#endif
