/* dependence.h - tests whether a model's steps depend on C memory outside the state.
 *
 * A search shares that memory among all states. Random walks from the initial state instead
 * fire one event at a time, so the memory has the values of a real run. The steps depend on it
 * if a call of the C code then has another result than earlier in the same state (ts/memory.h),
 * or if a walk meets an error that the search has ruled out. With external state only the first
 * counts, because a walk may read what the search has written. A test that passes is no proof.
 */
#ifndef CAIRN_TS_CHECK_DEPENDENCE_H
#define CAIRN_TS_CHECK_DEPENDENCE_H

#include "ts/ts.h"

#include "base/budget.h"

struct dependence_task {
  const struct ts *ts; /* the model, without a claim */
  /* What the search has ruled out: */
  bool is_error_free; /* failed assertions, invariants and model errors */
  bool is_deadlock_free;
  bool mutes; /* standard output and error are closed to the C code meanwhile */
};

enum dependence {
  DEPENDENCE_UNSEEN,
  DEPENDENCE_FOUND,
  DEPENDENCE_UNTESTED, /* external state allows no trials, and the memory changes after set-up
                        */
  DEPENDENCE_NO_MEMORY
};

/* Does nothing unless the memory has changed, and any external state allows trials. Afterwards
 * the memory is reset. */
enum dependence dependence_test(const struct dependence_task *, struct budget *);

#endif
