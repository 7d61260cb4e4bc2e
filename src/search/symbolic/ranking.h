/* ranking.h - decides which racers get the cores.
 *
 * An exact racer runs in *laps*, each of which doubles its total work. The *favourite* is the
 * one that has found the most states. On one core, any other gets about 1/h of the favourite's
 * work, where its penalty h grows with how far it was behind its best rival at equal work.
 * With h = 24, it runs its first lap, to work 1, before the favourite goes from 16 to 32.
 *
 * A racer that has not run yet has a penalty too, so the first order runs alone for a while.
 * Penalties are bounded, so no order starves while memory lasts. On one core, the order of the
 * laps depends only on counts, and is reproducible.
 *
 * With more cores the favourite keeps one. The others take *spare* steps ahead of their turns,
 * in the same order, while memory is plentiful.
 *
 * These functions read only what is under the lock, so any thread that holds it may call them.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_RANKING_H
#define CAIRN_SEARCH_SYMBOLIC_RANKING_H

#include "search/symbolic/state.h"

enum { RANKING_FIRST_LAP = 1 << 18 };

/* The work at the end of its current lap. */
uint64_t ranking_lap(const struct racer *);
/* NULL if no exact racer is searching. */
const struct racer *ranking_favourite(const struct race *);
/* The exact racer in RACER_SEARCHING that has the lowest score and an incomplete set; or NULL.
 */
struct racer *ranking_worst(struct race *);
/* True if the explicit search finds states faster than this racer has so far. */
bool ranking_is_outpaced(const struct racer *);
/* True if it is the favourite, makes poor progress, and all others have had their chance. */
bool ranking_should_give_up(const struct racer *);

/* Sets the rank of each racer, and returns how many may run at once. */
uint32_t ranking_update(struct race *);
/* How many racers would run if cores were plentiful. */
uint32_t ranking_count_ready(const struct race *);

static inline bool rank_is_better(struct rank a, struct rank b) {
  return a.class != b.class ? a.class < b.class : a.due < b.due;
}

/* True if its step needs the role of examiner (state.h). */
static inline bool racer_examines(const struct racer *x) {
  return x->state == RACER_PREPARING || x->state == RACER_PRESENTING ||
         (x->state == RACER_SEARCHING && x->race->options->is_breadth_first);
}

#endif
