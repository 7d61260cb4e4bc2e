/* sets.h - what all runs of the symbolic engine in a job share. */
#ifndef CAIRN_DRIVER_JOB_SETS_H
#define CAIRN_DRIVER_JOB_SETS_H

#include "driver/job/reporter.h"

#include "base/switches.h"
#include "search/symbolic/symbolic.h"
#include "ts/product/invariant.h"

/* The reductions that keep their meaning for sets of states. */
enum { SETS_REDUCTIONS = REDUCE_MERGE | REDUCE_DEAD | REDUCE_SLICE | REDUCE_JOIN };

/* True if the claim is asked as SYMBOLIC_INVARIANT. One with cycles could be violated by an
 * atomic sequence that never ends. */
static inline bool sets_is_invariant(const struct ts_shape *shape, const struct claim *claim) {
  return !claim->has_cycles && invariant_is(shape, claim);
}

/* True if a test forces a path with this word of CAIRN_SYMBOLIC (tests/README.md). */
static inline bool sets_is_forced(const char *word) {
  return switches_has_word(switches()->symbolic, word);
}

/* The options for a run on this model, without its questions. */
struct symbolic_options sets_options(const struct plan *, const struct loaded *);
/* Waits until the engine pauses, and calls `goes_on` meanwhile, which may stop it. */
void sets_wait(struct reporter *, struct symbolic *, bool (*goes_on)(void *), void *context);
/* Lets the engine do this much work, or less if it has an answer, and shows its progress. It is
 * stopped when the job must stop, or at the deadline unless that is 0. */
void sets_work(struct reporter *, struct symbolic *, uint64_t work, double deadline);

#endif
