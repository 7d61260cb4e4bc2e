/* restricted.c - a decorator that keeps only some runs of a model. See restricted.h. */
#include "ts/restricted.h"

#include "ts/forward.h"

struct restricted {
  struct forward forward;
  struct restriction to;
  struct ts_shape shape;
};

static uint32_t restricted_initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  const struct restricted *r = forward_of(ts);
  const struct restricted_start *start = &r->to.starts.at[which];
  ts_copy(ts->shape, row, start->state, start->length);
  return start->length;
}

static int32_t restricted_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                     struct ts_event *cursor, const uint64_t *skip,
                                     struct ts_batch *out) {
  const struct restricted *r = forward_of(ts);
  const struct ts *inner = r->forward.inner;
  const uint32_t from = out->n;
  if (r->to.is_last != NULL && r->to.is_last(r->to.context, state, length))
    return TS_DONE;
  const int32_t status = ts_code(inner)->successors(inner, state, length, cursor, skip, out);
  for (uint32_t i = from; i < out->n && status != TS_STOPPED; i++) {
    struct ts_edge *edge = &out->edge[i];
    if (edge->kind == TS_MODEL_ERROR && ts->shape->fault[edge->fault].is_rejection) {
      *edge = (struct ts_edge){.event = edge->event, .length = length};
      ts_copy(ts->shape, out->rows + i * out->stride, state, length);
    } else if (edge->kind == TS_ASSERTION && r->to.stops_at_assertions) {
      edge->kind = TS_MODEL_ERROR;
    }
  }
  return status;
}

const struct ts *restricted_open(const struct ts *inner, struct restriction to,
                                 struct arena *arena) {
  struct restricted *r = ARENA_NEW(arena, struct restricted);
  forward_open(&r->forward, inner);
  r->to = to;
  r->forward.code.successors = restricted_successors;
  if (to.starts.n > 0) {
    r->shape = *inner->shape;
    r->shape.n_initial = to.starts.n;
    r->shape.starts = NULL;
    r->shape.start_slot = NULL;
    r->forward.ts.shape = &r->shape;
    r->forward.code.initial = restricted_initial;
  }
  return &r->forward.ts;
}
