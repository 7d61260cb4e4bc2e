/* backward.c - the predecessors of states in the product with a goal.
 *
 * The claim of a goal takes its waiting edge in every event, so the product is the system with
 * a constant prefix, and has the system's predecessors. In some of those the goal may raise a
 * model error. Their events are never fired, like those of unreachable predecessors.
 */
#include "ts/product/invariant.h"
#include "ts/product/next_state.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include <assert.h>
#include <string.h>

typedef int32_t lister(const struct ts *, const uint8_t *state, uint32_t length,
                       struct ts_event *cursor, struct ts_batch *out);

/* The index of the waiting edge among those of the claim's initial state. */
static uint32_t waiting_edge(const struct claim *claim) {
  const uint32_t first = claim->first[claim->initial];
  uint32_t k = 0;
  while (!invariant_edge_waits(claim, &claim->edge[first + k])) {
    k++;
    assert(first + k < claim->first[claim->initial + 1]);
  }
  return k;
}

static uint32_t undo(const struct ts *ts, const uint8_t *state, uint32_t length,
                     struct ts_event event, uint8_t *row) {
  const struct product *p = product_of(ts);
  if (event.action == p->stutter)
    return TS_NONE;
  event.choice /= p->max_edges;
  length = ts_code(p->system)->undo(p->system, ts_product_system(state), length - PRODUCT_BYTES,
                                    event, row + PRODUCT_BYTES);
  memcpy(row, state, PRODUCT_BYTES);
  return length == 0 || length == TS_NONE ? length : length + PRODUCT_BYTES;
}

/* The system writes its rows behind the prefix of the product's, as for successors. */
static int32_t list(const struct product *p, lister *of_system, const uint8_t *state,
                    uint32_t length, struct ts_event *cursor, struct ts_batch *out) {
  struct ts_batch inner = *out;
  inner.rows += PRODUCT_BYTES;
  const int32_t status =
      of_system(p->system, ts_product_system(state), length - PRODUCT_BYTES, cursor, &inner);
  for (const uint32_t k = waiting_edge(p->automaton); out->n < inner.n; out->n++) {
    struct ts_edge *edge = &out->edge[out->n];
    memcpy(out->rows + (size_t)out->n * out->stride, state, PRODUCT_BYTES);
    edge->event.choice = edge->event.choice * p->max_edges + k;
    edge->length += PRODUCT_BYTES;
    edge->changed = UINT64_MAX;
  }
  return status;
}

static int32_t predecessors(const struct ts *ts, const uint8_t *state, uint32_t length,
                            struct ts_event *cursor, struct ts_batch *out) {
  const struct product *p = product_of(ts);
  return list(p, ts_code(p->system)->predecessors, state, length, cursor, out);
}

static int32_t all_predecessors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, struct ts_batch *out) {
  const struct product *p = product_of(ts);
  return list(p, ts_code(p->system)->all_predecessors, state, length, cursor, out);
}

static uint32_t n_predecessors(const struct ts *ts, const uint8_t *state, uint32_t length) {
  const struct product *p = product_of(ts);
  return ts_code(p->system)->n_predecessors(p->system, ts_product_system(state),
                                            length - PRODUCT_BYTES);
}

void product_add_backward(struct product *p) {
  const struct ts_code *code = ts_code(p->system);
  assert(p->automaton->goal != NULL);
  p->code.undo = code->undo == NULL ? NULL : undo;
  if (code->predecessors == NULL)
    return;
  p->code.predecessors = predecessors;
  p->code.all_predecessors = all_predecessors;
  p->code.n_predecessors = n_predecessors;
}
