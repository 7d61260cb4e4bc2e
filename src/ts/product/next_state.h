/* next_state.h - the data of a product and its next-state functions, shared by product.c and
 * open.c. */
#ifndef CAIRN_TS_PRODUCT_NEXT_STATE_H
#define CAIRN_TS_PRODUCT_NEXT_STATE_H

#include "ts/product/claim_steps.h"

struct product {
  struct ts ts;
  struct ts_code code;
  const struct ts *system;
  const struct claim *automaton;
  struct arena *arena;
  const struct product_vars *vars; /* the claim's variables, or NULL */
  uint32_t max_edges;
  uint32_t stutter; /* the action number of the stutter step */
  bool renames;     /* it renames the successors itself, and the quotient does not */
  uint32_t broken;  /* for a property of steps: the claim's error state */
};

static inline const struct product *product_of(const struct ts *ts) {
  return ts->self;
}

/* The functions of these names in struct ts_code; abi.h has their contracts. */
uint32_t product_initial(const struct ts *, uint32_t which, uint8_t *row);
int32_t product_successors(const struct ts *, const uint8_t *state, uint32_t length,
                           struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out);
uint64_t product_marks(const struct ts *, const uint8_t *state, uint32_t length,
                       struct ts_event);
uint32_t product_violated(const struct ts *, const uint8_t *state, uint32_t length,
                          uint32_t from, uint32_t *fault);

/* backward.c: gives the product with a goal the backward functions that its system has. */
void product_add_backward(struct product *);

#endif
