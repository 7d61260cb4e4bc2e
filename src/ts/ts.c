/* ts.c - helper functions that work on every transition system.
 *
 * Compiled models have no separate function to fire one event. ts_fire() calls successors()
 * with a cursor, the event at which to start, and a batch of one row. So each effect is
 * compiled only once and two versions cannot disagree.
 */
#include "ts/ts.h"

#include "base/guard.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

void ts_copy(const struct ts_shape *shape, uint8_t *row, const uint8_t *state,
             uint32_t length) {
  assert(length <= ts_stride(shape));
  memcpy(row, state, length);
  memset(row + length, 0, ts_stride(shape) - length);
}

int64_t ts_value(const struct ts_slot *slot, const uint8_t *state) {
  const uint8_t *at = state + slot->offset;
  uint32_t raw = at[0];
  if (slot->bytes > 1)
    raw |= (uint32_t)at[1] << 8;
  if (slot->bytes > 2)
    raw |= (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
  if (!slot->is_signed)
    return raw;
  switch (slot->bytes) {
  case 1:
    return (int8_t)raw;
  case 2:
    return (int16_t)raw;
  default:
    return (int32_t)raw;
  }
}

/* Writes the name of element `number`: fills the indices into a pattern such as "r[].in.a[]",
 * in row-major order. */
static void element_name(const struct ts_variable *v, uint32_t number, char *text,
                         size_t size) {
  assert(number < v->n_slots && size > 0);
  uint32_t rest = v->n_slots, k = 0;
  size_t used = 0;
  const char *at = v->element;
  text[0] = '\0';
  for (const char *open = strstr(at, "[]"); open != NULL && used < size;
       at = open + strlen("[]"), open = strstr(at, "[]"), used += strlen(text + used)) {
    rest /= v->extent[k++];
    snprintf(text + used, size - used, "%.*s[%u]", (int)(open - at), at, number / rest);
    number %= rest;
  }
  snprintf(text + used, size - used, "%s", at);
}

void ts_slot_name(const struct ts_shape *shape, uint32_t slot, char *text, size_t size) {
  assert(slot < shape->n_slots);
  const struct ts_slot *s = &shape->slot[slot];
  const struct ts_variable *v = &shape->variable[s->variable];
  if (v->element != NULL)
    element_name(v, s->index, text, size);
  else if (v->is_array)
    snprintf(text, size, "%s[%u]", v->name, s->index);
  else
    snprintf(text, size, "%s", v->name);
}

bool ts_slot_exists(const struct ts_shape *shape, uint32_t slot, const uint8_t *state) {
  assert(slot < shape->n_slots);
  const struct ts_variable *v = &shape->variable[shape->slot[slot].variable];
  if (v->exists_max == 0)
    return true;
  int64_t value = ts_value(&shape->slot[v->exists_slot], state);
  return value >= v->exists_min && value <= v->exists_max;
}

uint32_t ts_find_channel(const struct ts_shape *shape, int64_t number, const uint8_t *state) {
  for (uint32_t i = 0; i < ts_notes(shape)->n_channels; i++) {
    const struct ts_channel *c = &ts_notes(shape)->channel[i];
    int64_t value = c->exists_max == 0 ? 0 : ts_value(&shape->slot[c->exists_slot], state);
    bool exists = c->exists_max == 0 || (value >= c->exists_min && value <= c->exists_max);
    if (!exists)
      continue;
    number--;
    if (number == 0)
      return i;
  }
  return TS_NONE;
}

bool ts_is_valid_end(const struct ts *ts, const uint8_t *state, uint32_t length) {
  const struct ts_code *code = ts_code(ts);
  return code->ends != NULL && code->ends(ts, state, length) != 0;
}

static bool fire(const struct ts *ts, const uint8_t *state, uint32_t length,
                 struct ts_event event, struct ts_batch *one) {
  struct ts_event cursor = event;
  one->stride = ts_stride(ts->shape);
  one->capacity = 1;
  return ts_code(ts)->successors(ts, state, length, &cursor, NULL, one) != TS_STOPPED &&
         one->n == 1 && one->edge->event.action == event.action &&
         one->edge->event.choice == event.choice;
}

bool ts_fire_traced(const struct ts *ts, const uint8_t *state, uint32_t length,
                    struct ts_event event, struct ts_edge *edge, uint8_t *row,
                    struct ts_trace *trace) {
  return fire(ts, state, length, event,
              &(struct ts_batch){
                  .edge = edge, .rows = row, .trace = trace, .tick = guard_tick_overdue});
}

bool ts_fire(const struct ts *ts, const uint8_t *state, uint32_t length, struct ts_event event,
             struct ts_edge *edge, uint8_t *row) {
  return fire(ts, state, length, event, &(struct ts_batch){.edge = edge, .rows = row});
}
