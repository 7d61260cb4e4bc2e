/* marks.h - the candidates for eviction, as two bits of each stored state.
 *
 * In the store `tree`, a listed ref (candidates.h) would take twice the memory of its state.
 * Marks serve a strategy that has two ranks and picks at random. Only a pass over the store
 * finds them, so each pass evicts many states.
 */
#ifndef CAIRN_SEARCH_FORGET_MARKS_H
#define CAIRN_SEARCH_FORGET_MARKS_H

#include "search/forget/forget.h"

enum { MARKS_BITS = 2, MARKS_RANKS = 2 };

struct marks {
  uint64_t n[MARKS_RANKS];
  uint64_t random;
};

/* True if a search with these options and this store should mark its candidates. */
bool marks_are_useful(const struct search_options *, const struct store_kind *);

/* `rank` is from strategy_rank(). The state must not have a mark yet. */
void marks_add(struct marks *, const struct forget_config *, uint64_t ref, uint32_t rank);

/* Passes n candidates or more to `evict`, lowest rank first, and returns how many it has
 * removed. That is 0 if there are too few to be worth a pass. */
uint64_t marks_evict(struct marks *, const struct forget_config *, uint64_t n,
                     bool (*evict)(void *context, uint64_t ref), void *context);

#endif
