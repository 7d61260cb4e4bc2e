/* lockstep.h - compares a reduced model with the unreduced one, state by state.
 *
 * merge_dead.h tests that the facts of the reductions hold. This tests that the reduced code
 * does what they allow, and no more: it may zero data that has no effect, continue an event
 * with local steps, and omit duplicate events and removals.
 */
#ifndef CAIRN_TS_CHECK_LOCKSTEP_H
#define CAIRN_TS_CHECK_LOCKSTEP_H

#include "ts/facts.h"
#include "ts/list.h"

struct lockstep;

struct lockstep_models {
  const struct ts *full, *reduced;
  const struct ts_facts *facts;
  /* Called for each state of the full model that a merged event passes, with the process that
   * is about to take a local step. */
  void (*passes)(void *context, const struct ts_local *, const uint8_t *state, uint32_t length);
  void *context;
};

struct lockstep_result {
  const char *what;   /* the difference, as a sentence; NULL: none was found */
  uint32_t action;    /* the action that shows the difference, or TS_NONE */
  bool omits_removal; /* the reduced model keeps a process that has ended */
};

/* NULL if the budget is exhausted. */
struct lockstep *lockstep_open(const struct lockstep_models *, struct budget *);
void lockstep_close(struct lockstep *); /* accepts NULL */

/* True if the reduced model begins in the counterpart of this initial state of the full one. */
bool lockstep_begins_alike(struct lockstep *, uint32_t which, const uint8_t *state,
                           uint32_t length);
/* Compares a state of the full model, whose successors are in the list, with its counterpart.
 * The list's poll can end the test. */
struct lockstep_result lockstep_test(struct lockstep *, const uint8_t *state, uint32_t length,
                                     const struct list *successors);

#endif
