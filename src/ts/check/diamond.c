/* diamond.c - tests the independence relation (--check independence). See diamond.h.
 *
 * Besides the diamond property, it tests that the second event has the same fault in both
 * orders, without which a reduction could lose errors. It is simple rather than fast: it
 * expands every successor, and fires every pair in the opposite order.
 */
#include "ts/check/diamond.h"

#include "ts/check/checker.h"
#include "ts/forward.h"
#include "ts/independence.h"
#include "ts/list.h"

#include "base/bits.h"

#include <stdio.h>
#include <string.h>

enum { LIST = 4, LENGTH = 640 };

struct diamond {
  struct forward forward;
  struct budget *budget;
  struct independence *independence;
  struct list_poll poll;
  /* Successors of the state, of one of those, and of another one for the opposite order. */
  struct list here, then, other;
  uint64_t pairs, untested; /* `untested` counts states */
  bool short_of_memory;     /* while the current state was tested */
  char complaint[LENGTH];
};

static struct diamond *diamond_of(const struct ts *ts) {
  return forward_of(ts);
}

static const char *text_of(const struct diamond *d, uint32_t action) {
  const struct ts_action *a = &d->forward.inner->shape->action[action];
  return a->n_movers > 0 ? a->mover[0].text : "no mover";
}

static void complain(struct diamond *d, const uint8_t *state, uint32_t first, uint32_t second,
                     const char *what) {
  snprintf(d->complaint, LENGTH,
           "actions %u (%.80s) and %u (%.80s) are said to be independent, but %s", first,
           text_of(d, first), second, text_of(d, second), what);
  check_append_state(d->forward.inner->shape, state, d->complaint, LENGTH);
}

static bool fill(struct diamond *d, struct list *list, const uint8_t *state, uint32_t length) {
  bool fine = list_fill(list, d->forward.inner, ts_code(d->forward.inner), state, length, NULL);
  d->short_of_memory |= !fine;
  return fine;
}

/* True if action `first` leads from row i of d->here to row j of d->then, or if memory ran
 * out. */
static bool closes_diamond(struct diamond *d, uint32_t i, uint32_t first, uint32_t j) {
  const struct ts_edge *goal = &d->then.batch.edge[j];
  if (!fill(d, &d->other, list_row(&d->here, i), d->here.batch.edge[i].length))
    return true;
  for (uint32_t k = 0; k < d->other.batch.n; k++) {
    const struct ts_edge *edge = &d->other.batch.edge[k];
    if (edge->event.action == first && edge->kind != TS_MODEL_ERROR &&
        edge->length == goal->length &&
        memcmp(list_row(&d->other, k), list_row(&d->then, j), goal->length) == 0)
      return true;
  }
  return false;
}

/* Row j of d->then is reached by action `first` and a second event. Checks the opposite
 * order. */
static void check_pair(struct diamond *d, const uint8_t *state, uint32_t first, uint32_t j) {
  const struct ts_edge *second = &d->then.batch.edge[j];
  bool enabled = false, same = false;
  d->pairs++;
  for (uint32_t i = 0; i < d->here.batch.n; i++) {
    const struct ts_edge *edge = &d->here.batch.edge[i];
    if (edge->event.action != second->event.action)
      continue;
    enabled = true;
    if (edge->kind != second->kind || (edge->kind != TS_FINE && edge->fault != second->fault))
      continue;
    same = true;
    if (edge->kind == TS_MODEL_ERROR || closes_diamond(d, i, first, j))
      return;
  }
  complain(d, state, first, second->event.action,
           !enabled ? "the second is not enabled before the first"
           : !same  ? "the fault of the second is another one before the first"
                    : "in the other order they lead to another state");
}

/* Checks each event of the state with each independent event that can follow it. Only the
 * product with a goal has any. They are the system's, and do not commute where it raises an
 * error. */
static void check_state(struct diamond *d, const uint8_t *state, uint32_t length) {
  if (d->forward.inner->shape->product_of != NULL || !fill(d, &d->here, state, length))
    return;
  for (uint32_t i = 0; i < d->here.batch.n; i++) {
    const struct ts_edge *edge = &d->here.batch.edge[i];
    const uint64_t *row = independence_of(d->independence, edge->event.action);
    d->short_of_memory |= row == NULL;
    if (row == NULL || edge->kind == TS_MODEL_ERROR ||
        !fill(d, &d->then, list_row(&d->here, i), edge->length))
      continue;
    for (uint32_t j = 0; j < d->then.batch.n && d->complaint[0] == '\0'; j++)
      if (bits_test(row, d->then.batch.edge[j].event.action))
        check_pair(d, state, edge->event.action, j);
  }
}

void ts_diamond_test(struct ts *ts, const uint8_t *state, uint32_t length,
                     const struct ts_batch *batch) {
  struct diamond *d = diamond_of(ts);
  d->short_of_memory = false;
  list_poll_begin(&d->poll, batch);
  d->here.poll = &d->poll;
  d->then.poll = &d->poll;
  d->other.poll = &d->poll;
  check_state(d, state, length);
  d->untested += d->short_of_memory && !d->poll.is_stopped ? 1 : 0;
}

/* The model's successors(), preceded by the test in the first call for a state (cursor {0,
 * 0}). */
static int32_t diamond_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                  struct ts_event *cursor, const uint64_t *skip,
                                  struct ts_batch *out) {
  struct diamond *d = diamond_of(ts);
  if (cursor->action == 0 && cursor->choice == 0 && d->complaint[0] == '\0')
    ts_diamond_test(&d->forward.ts, state, length, out);
  return ts_code(d->forward.inner)
      ->successors(d->forward.inner, state, length, cursor, skip, out);
}

struct ts *ts_diamond_open(const struct ts *inner, struct budget *budget) {
  struct diamond *d = budget_alloc(budget, BUDGET_OTHER, sizeof *d);
  if (d == NULL)
    return NULL;
  forward_open(&d->forward, inner);
  d->forward.ts.is_serial = true;
  d->forward.code.successors = diamond_successors;
  d->budget = budget;
  d->independence = independence_open(inner->shape, NULL, budget);
  bool fine = list_open(&d->here, inner->shape, LIST, budget) && d->independence != NULL;
  fine = list_open(&d->then, inner->shape, LIST, budget) && fine;
  if (list_open(&d->other, inner->shape, LIST, budget) && fine)
    return &d->forward.ts;
  ts_diamond_close(&d->forward.ts);
  return NULL;
}

const char *ts_diamond_complaint(const struct ts *ts) {
  const struct diamond *d = diamond_of(ts);
  return d->complaint[0] == '\0' ? NULL : d->complaint;
}

uint64_t ts_diamond_pairs(const struct ts *ts) {
  return diamond_of(ts)->pairs;
}

uint64_t ts_diamond_untested(const struct ts *ts) {
  return diamond_of(ts)->untested;
}

void ts_diamond_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct diamond *d = diamond_of(ts);
  list_free(&d->here);
  list_free(&d->then);
  list_free(&d->other);
  independence_close(d->independence);
  budget_free(d->budget, BUDGET_OTHER, d, sizeof *d);
}
