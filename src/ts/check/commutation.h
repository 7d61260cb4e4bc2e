/* commutation.h - tests in one state that a set of actions is invisible, and commutes with all
 * other events. */
#ifndef CAIRN_TS_CHECK_COMMUTATION_H
#define CAIRN_TS_CHECK_COMMUTATION_H

#include "ts/claim.h"
#include "ts/list.h"

struct commutation;

struct commutation_fault {
  const char *what; /* the predicate of a sentence about the set; NULL: there is no fault */
  uint32_t chosen;  /* an action of the set */
  uint32_t other;   /* the action that ends the sentence, or TS_NONE */
};

/* A system whose invariants are visible, as are the atoms of these claims. */
struct commutation_subject {
  const struct ts *system;
  const struct claim *claim;         /* the claim of the product that is searched, or NULL */
  const struct claim *const *riders; /* claims that are tested in passing; some may be NULL */
  uint32_t n_riders;
};

/* NULL if the budget is exhausted. */
struct commutation *commutation_open(const struct commutation_subject *, struct list_poll *,
                                     struct budget *);
void commutation_close(struct commutation *); /* accepts NULL */

/* Selects the set, a bitmap of actions, for the functions below. */
void commutation_select(struct commutation *, const uint64_t *set);

/* The successors of a state by the set. Lists are valid until the next call, and NULL if the
 * budget is exhausted or the poll stops. */
const struct list *commutation_chosen(struct commutation *, const uint8_t *state,
                                      uint32_t length);

/* Tests the set in a state, and returns the successors by the other actions. */
const struct list *commutation_test(struct commutation *, const uint8_t *state, uint32_t length,
                                    struct commutation_fault *);

#endif
