/* merge_dead.h - the assumptions of statement merging and dead variable reduction, and a
 * decorator that tests them.
 *
 * The decorator wraps a model that was built without these reductions, and behaves like it. In
 * every expanded state, it tests the facts for the current locations of the processes. It keeps
 * the first complaint.
 */
#ifndef CAIRN_TS_CHECK_MERGE_DEAD_H
#define CAIRN_TS_CHECK_MERGE_DEAD_H

#include "ts/ts.h"

#include "base/budget.h"

/* The condition that a process is at a control location. A slot of TS_NONE imposes no
 * condition. */
struct ts_at {
  uint32_t location_slot, location;
  uint32_t live_slot, number; /* the value of live_slot must be above `number` */
  uint32_t tag_slot, tag;
  bool gone; /* instead, the condition is that the process does not exist */
};

/* While `at` holds, no other process can observe when the actions [first, first + n) are
 * executed, so they may be merged with the previous step. */
struct ts_local {
  struct ts_at at;
  uint32_t first, n;
};

/* While `at` holds, these slots are dead: their values have no effect. */
struct ts_dead {
  struct ts_at at;
  const struct ts_range *slots;
  uint32_t n;
};

/* While the slot's variable exists, it has this value. */
struct ts_constant {
  uint32_t slot;
  int32_t value;
};

struct ts_facts {
  const struct ts_local *local;
  const struct ts_dead *dead;
  const struct ts_constant *constant;
  /* By action: it removes an ended process, which may be done at once. NULL: none may. */
  const bool *removes;
  uint32_t n_local, n_dead, n_constants;
  bool has_inert; /* the slots with is_inert are dead everywhere */
  bool fair;      /* local steps do not change which other processes are enabled */
};

/* The shape of the inner ts must have facts, and the ts must outlive the result. NULL if the
 * budget is exhausted. */
struct ts *ts_facts_open(const struct ts *inner, struct budget *);
/* A sentence about the first fact that does not hold, or NULL. Owned by the decorator. */
const char *ts_facts_complaint(const struct ts *);
/* A model error that a local step raised, or NULL. Merging would hide the state before it. */
const struct ts_fault *ts_facts_failure(const struct ts *);
/* The number of facts tested, counted anew in each state, and the number of states that were
 * not fully tested because memory ran out. */
uint64_t ts_facts_tested(const struct ts *);
uint64_t ts_facts_untested(const struct ts *);
void ts_facts_close(struct ts *);

#endif
