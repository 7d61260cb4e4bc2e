/* meter.c - a decorator that counts work, and stops a test at its limit. See meter.h. */
#include "ts/check/meter.h"

#include "ts/check/checker.h"

enum { STEPS_PER_TICK = 4096 /* of a long event, as compiled models count them */ };

static int32_t has_stopped(void *meter) {
  return ((const struct meter *)meter)->is_stopped;
}

void meter_begin(struct meter *m, uint64_t limit) {
  m->limit = limit;
  m->is_stopped = false;
  m->batch = (struct ts_batch){.tick = has_stopped, .context = m};
}

/* Counts down the ticks that one call may take. */
static int32_t count_tick(void *left) {
  return --*(int64_t *)left < 0;
}

/* A caller without a tick fires a single event, and cannot be stopped. */
static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  const struct metered *own = forward_of(ts);
  const struct ts *inner = own->forward.inner;
  struct meter *m = own->meter;
  struct ts_effort effort = {0};
  struct ts_batch batch = *out;
  int64_t ticks = m->limit > m->work ? (int64_t)((m->limit - m->work) / STEPS_PER_TICK) : 0;
  batch.tick = out->tick == NULL ? NULL : count_tick;
  batch.context = &ticks;
  batch.effort = &effort;
  batch.defers_removals = 1;
  const int32_t status = ts_code(inner)->successors(inner, state, length, cursor, skip, &batch);
  m->work += 1 + (batch.n - out->n) + effort.steps + effort.iterations / 2;
  m->is_stopped |= status == TS_STOPPED || m->work > m->limit;
  for (const struct ts_edge *e = batch.edge + out->n; e < batch.edge + batch.n; e++)
    if (e->kind == TS_MODEL_ERROR && (m->errors_are_limits || check_is_limit(ts->shape, e)))
      m->is_stopped = true;
  out->n = batch.n;
  return m->is_stopped && out->tick != NULL && out->tick(out->context) != 0 ? TS_STOPPED
                                                                            : status;
}

const struct ts *meter_wrap(struct meter *m, struct metered *own, const struct ts *model) {
  forward_open(&own->forward, model);
  own->forward.code.successors = successors;
  own->meter = m;
  return &own->forward.ts;
}
