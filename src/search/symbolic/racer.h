/* racer.h - one search of the portfolio (race.h). It begins with a static variable order. When
 * sifting finds a much better one, it moves its reached states to a new space (space.h), and
 * learns the transition relation again. */
#ifndef CAIRN_SEARCH_SYMBOLIC_RACER_H
#define CAIRN_SEARCH_SYMBOLIC_RACER_H

#include "search/symbolic/state.h"

/* Opens its space, with these cells as its n levels. */
enum dd_status racer_open(struct race *, struct racer *, const uint32_t *cell, uint32_t n);
/* Likewise with its static order, unless another racer began with the same: it has then lost.
 */
enum dd_status racer_enter(struct race *, struct racer *);
/* Sifts, or saturates for a while, up to this much work in all. It sets `counted` if the
 * space's count is then up to date, which it is at that limit, at its end, and after a new
 * fault. */
enum dd_status racer_advance(struct race *, struct racer *, uint64_t limit);
/* Puts its last count into the report, if that is exact and the largest so far. */
void racer_report(struct race *, const struct racer *);
void racer_drop(struct race *, struct racer *);

#endif
