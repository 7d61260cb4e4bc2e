/* removal.c - tests that removing ended processes at once makes no difference (--check calls).
 *
 * `--reduce calls` removes a Promela process as soon as it has reached its end and is the
 * youngest. The test follows one random run twice, with the unreduced successor function. The
 * *early* side removes processes at once, and the *late* side only when nothing else can
 * happen. The two soon have different process numbers. They must still offer the same
 * statements in the same order, with the same faults, and agree on all properties.
 */
#include "ts/check/removal.h"

#include "ts/check/checker.h"

#include "base/bits.h"

enum { STEPS = 24 };

static bool is_removal(const struct removal_walk *w, const struct ts_edge *edge) {
  return w->removes[edge->event.action];
}

static void advance(const struct ts *ts, struct removal_side *side, uint32_t i) {
  side->length = side->list->batch.edge[i].length;
  ts_copy(ts->shape, side->state, list_row(side->list, i), side->length);
}

static bool is_joined(const struct removal_walk *w, const struct removal_side *side) {
  return w->joined_length > 0 && side->length <= w->joined_length;
}

/* Makes the removals that this side wants, and lists the events of the resulting state. A
 * removal is always the first event, because the youngest process comes first. */
static enum removal_result settle(const struct removal_walk *w, struct removal_side *side,
                                  bool is_early) {
  const struct ts *ts = w->ts;
  const struct ts_batch *batch = &side->list->batch;
  while (list_fill(side->list, ts, ts_code(ts), side->state, side->length, NULL)) {
    if (batch->n == 0 || !is_removal(w, &batch->edge[0]) || (batch->n > 1 && !is_early))
      return REMOVAL_SAME;
    const bool must_be_invisible = w->is_omitted || batch->n > 1;
    const uint64_t labels = check_labels(ts, side->state, side->length);
    advance(ts, side, 0);
    if (is_joined(w, side))
      return REMOVAL_SAME;
    if (must_be_invisible && check_labels(ts, side->state, side->length) != labels)
      return REMOVAL_DIFFERS;
  }
  return REMOVAL_UNTESTED;
}

/* Whether the late side has an error that ended processes may cause. They take up room, and the
 * reduction need not preserve a lack of it. They also keep their `xr` and `xs`, as they do in a
 * model that omits removals. */
static bool has_error_of_ended(const struct removal_walk *w) {
  const struct ts_shape *shape = w->ts->shape;
  const struct ts_batch *late = &w->late.list->batch;
  for (uint32_t i = 0; i < late->n; i++) {
    const struct ts_edge *e = &late->edge[i];
    if (e->kind == TS_MODEL_ERROR &&
        (check_is_limit(shape, e) || (w->is_omitted && shape->fault[e->fault].is_exclusive)))
      return true;
  }
  return false;
}

static bool same_event(const struct ts_shape *shape, const struct ts_edge *a,
                       const struct ts_edge *b) {
  const struct ts_position *x = &shape->action[a->event.action].mover->position;
  const struct ts_position *y = &shape->action[b->event.action].mover->position;
  return x->line == y->line && x->column == y->column && a->kind == b->kind &&
         (a->kind == TS_FINE || a->fault == b->fault);
}

enum removal_result removal_compare(struct removal_walk *w) {
  const struct ts *ts = w->ts;
  const struct ts_batch *late = &w->late.list->batch, *early = &w->early.list->batch;
  for (uint32_t step = 0; step < STEPS; step++) {
    enum removal_result settled = settle(w, &w->late, false);
    if (settled == REMOVAL_SAME)
      settled = settle(w, &w->early, true);
    if (settled != REMOVAL_SAME)
      return settled;
    if (is_joined(w, &w->early) || is_joined(w, &w->late) || has_error_of_ended(w))
      return REMOVAL_SAME;
    const uint32_t skipped = late->n > 0 && is_removal(w, &late->edge[0]);
    if (late->n - skipped != early->n || check_labels(ts, w->late.state, w->late.length) !=
                                             check_labels(ts, w->early.state, w->early.length))
      return REMOVAL_DIFFERS;
    for (uint32_t i = 0; i < early->n; i++)
      if (!same_event(ts->shape, &late->edge[skipped + i], &early->edge[i]))
        return REMOVAL_DIFFERS;
    if (early->n == 0)
      return ts_is_valid_end(ts, w->late.state, w->late.length) ==
                     ts_is_valid_end(ts, w->early.state, w->early.length)
                 ? REMOVAL_SAME
                 : REMOVAL_DIFFERS;
    const uint32_t i = (uint32_t)(bits_next_random(w->random) >> 32) % early->n;
    if (early->edge[i].kind == TS_MODEL_ERROR)
      return REMOVAL_SAME;
    advance(ts, &w->late, skipped + i);
    advance(ts, &w->early, i);
  }
  return REMOVAL_SAME;
}
