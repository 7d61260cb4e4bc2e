/* racer.h - one search of the race (race.h). It begins with a static order, and replaces its
 * space whenever sifting finds a much better one. */
#ifndef CAIRN_SEARCH_SYMBOLIC_RACER_H
#define CAIRN_SEARCH_SYMBOLIC_RACER_H

#include "search/symbolic/state.h"

/* Opens its space, unless another racer began with the same order: it has then lost. */
enum dd_status racer_enter(struct race *, struct racer *);
/* Sifts, or saturates for a while, up to this much work in all. It sets `counted` if the
 * space's count is then up to date, which it is at that limit, at its end, and after a new
 * fault. */
enum dd_status racer_advance(struct race *, struct racer *, uint64_t limit);
/* Puts its last count into the report, if that is the largest so far. */
void racer_report(struct race *, const struct racer *);
void racer_drop(struct race *, struct racer *);

#endif
