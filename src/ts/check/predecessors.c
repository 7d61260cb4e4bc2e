/* predecessors.c - tests a model's predecessor functions against its successors.
 *
 * This is part of --self-check.
 *
 * For each successor of a state, all predecessors are listed. The state must be among them,
 * with the event that was fired. Each predecessor must lead to the successor by its event. The
 * length of the list must equal the model's counts, where those can be computed.
 */
#include "ts/check/checker.h"

#include <inttypes.h>

/* Checks that predecessor i in check->other really leads to row `to` of check->original. */
static bool leads_to(struct check *check, uint32_t i, uint32_t to) {
  const struct ts_edge *back = &check->other.batch.edge[i];
  const struct ts_edge *edge = &check->original.batch.edge[to];
  struct ts_edge fired = {0};
  memset(check->row, 0, check->stride);
  if (ts_fire(check->inner, list_row(&check->other, i), back->length, back->event, &fired,
              check->row) &&
      fired.kind != TS_MODEL_ERROR && fired.length == edge->length &&
      memcmp(check->row, list_row(&check->original, to), edge->length) == 0)
    return true;
  return check_complain(check, &back->event,
                        "backward it comes from a state that does not "
                        "lead there");
}

/* Checks all predecessors of the state's successor number `to`, which check->other receives. If
 * the model cannot compute them, there is nothing to test. */
static bool check_list(struct check *check, const uint8_t *state, uint32_t length,
                       uint32_t to) {
  const struct ts_edge *edge = &check->original.batch.edge[to];
  const uint8_t *row = list_row(&check->original, to);
  struct ts_batch *batch = &check->other.batch;
  struct ts_event cursor = {0, 0};
  uint32_t found = 0, n = 0;
  for (int32_t more = TS_MORE; more == TS_MORE;) {
    batch->n = 0;
    more = check->inner_code->predecessors(check->inner, row, edge->length, &cursor, batch);
    if (more == TS_UNKNOWN)
      return true;
    for (uint32_t i = 0; i < batch->n; i++, n++) {
      const struct ts_edge *back = &batch->edge[i];
      found += check_compare(back->event, edge->event) == 0 && back->length == length &&
               memcmp(list_row(&check->other, i), state, length) == 0;
      if (!leads_to(check, i, to))
        return false;
    }
  }
  if (found != 1)
    return check_complain(check, &edge->event, "backward it is found %u times", found);
  uint64_t states = 0, events = 0;
  if (check->inner_code->n_sources != NULL &&
      check->inner_code->n_sources(check->inner, row, edge->length, 0, &states, &events) != 0 &&
      (events != n || states > events))
    return check_complain(check, &edge->event,
                          "after it %u events lead back, and %" PRIu64
                          " are found with what is multiplied",
                          n, events);
  const uint32_t counted = check->inner_code->n_predecessors(check->inner, row, edge->length);
  return n == counted || counted == TS_NONE ||
         check_complain(check, &edge->event, "after it %u events lead back, and %u are counted",
                        n, counted);
}

/* Undoing the event that led to successor `to` must give the state, unless undo() cannot
 * compute the result. */
static bool check_undo(struct check *check, const uint8_t *state, uint32_t length,
                       uint32_t to) {
  const struct ts_edge *edge = &check->original.batch.edge[to];
  const uint8_t *row = list_row(&check->original, to);
  memset(check->row, 0, check->stride);
  uint32_t before =
      check->inner_code->undo(check->inner, row, edge->length, edge->event, check->row);
  return before == TS_NONE || (before == length && memcmp(check->row, state, length) == 0) ||
         check_complain(check, &edge->event, "undone it leads to another state");
}

bool check_backward(struct check *check, const uint8_t *state, uint32_t length) {
  for (uint32_t i = 0; i < check->original.batch.n && check->inner_code->undo != NULL; i++)
    if (check->original.batch.edge[i].kind != TS_MODEL_ERROR &&
        !check_undo(check, state, length, i))
      return false;
  for (uint32_t i = 0; i < check->original.batch.n && check->inner_code->predecessors != NULL;
       i++)
    if (check->original.batch.edge[i].kind != TS_MODEL_ERROR &&
        !check_list(check, state, length, i))
      return false;
  return true;
}
