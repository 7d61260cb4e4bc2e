/* persistence.h - tests that a set of actions is persistent in a state, and invisible.
 *
 * It explores the states that the other actions reach, and makes the test of commutation.h in
 * each of them.
 */
#ifndef CAIRN_TS_CHECK_PERSISTENCE_H
#define CAIRN_TS_CHECK_PERSISTENCE_H

#include "ts/check/fair_check.h"

struct persistence;

struct persistence_task {
  struct commutation *commutation; /* its set must be selected */
  uint64_t id;                     /* equal for equal sets, and for no others */
  const uint8_t *state;
  uint32_t length;
  const struct list_poll *poll; /* the commutation's poll, which counts its work */
  struct fair_check *fair;      /* a further test for each state, or NULL */
  const uint64_t *set;          /* the actions, for that test */
  uint64_t credit;              /* the work for this test; 0: what earlier ones have left */
};

struct persistence_result {
  struct commutation_fault fault;
  const uint8_t *state; /* where the fault shows; valid until the next test */
  uint64_t states;      /* the states that were explored */
  bool is_bounded;      /* some were left unexplored */
  bool has_failed;      /* the budget is exhausted, or the poll stopped */
};

/* NULL if the budget is exhausted. */
struct persistence *persistence_open(const struct ts_shape *, struct budget *);
void persistence_close(struct persistence *); /* accepts NULL */

struct persistence_result persistence_test(struct persistence *,
                                           const struct persistence_task *);

#endif
