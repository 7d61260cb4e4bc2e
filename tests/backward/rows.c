/* rows.c - all rows that the types of a small model have room for.
 *
 * Each slot is a digit of a row's number. That of a slot whose process is not there is 0.
 */
#include "rows.h"

#include "net/model.h"

#include <stdlib.h>
#include <string.h>

static struct digit digit_of(const struct ts *ts, uint32_t i) {
  const struct ts_slot *s = &ts->shape->slot[i];
  const struct ts_variable *v = &ts->shape->variable[s->variable];
  const struct net_model *net = net_model_or_null(ts);
  const struct ts_notes *notes = ts_notes(ts->shape);
  const struct ts_channel *c = v->channel == 0 ? NULL : &notes->channel[v->channel - 1];
  const int64_t half = s->bits == 0 ? 0 : INT64_C(1) << (s->bits - 1);
  if (net != NULL)
    return (struct digit){i, 0, (uint64_t)net->layout->slot[i].max + 1};
  if (v->is_location)
    return (struct digit){i, 0, v->n_values};
  if (c != NULL && c->count == i)
    return (struct digit){i, 0, c->capacity + (uint64_t)1};
  return (struct digit){i, s->is_signed ? -half : 0, UINT64_C(1) << s->bits};
}

uint64_t rows_open(struct rows *s, const struct ts *ts, const struct ir_model *model,
                   uint64_t most) {
  uint64_t n = 1;
  *s = (struct rows){.shape = ts->shape,
                     .model = model != NULL && model->has_instances ? model : NULL};
  s->digit = calloc(ts->shape->n_slots + (size_t)1, sizeof *s->digit);
  for (uint32_t i = 0; i < ts->shape->n_slots; i++) {
    s->digit[i] = digit_of(ts, i);
    if (s->model != NULL && i == s->model->live_slot)
      s->digit[i].n = s->model->n_slots + (uint64_t)1;
    if (s->digit[i].n > most || (n *= s->digit[i].n) > most)
      return 0;
    s->is_wide |= s->digit[i].n > 256;
  }
  return n;
}

static uint32_t value(const struct rows *s, uint32_t slot, const uint8_t *row) {
  return (uint32_t)ts_value(&s->shape->slot[slot], row);
}

static bool is_there(const struct rows *s, uint32_t slot, const uint8_t *row) {
  const struct ts_variable *v = &s->shape->variable[s->shape->slot[slot].variable];
  return v->exists_max == 0 || (value(s, v->exists_slot, row) >= v->exists_min &&
                                value(s, v->exists_slot, row) <= v->exists_max);
}

static uint32_t live(const struct rows *s, const uint8_t *row) {
  return s->model->live_varies ? value(s, s->model->live_slot, row) : s->model->n_active;
}

uint32_t rows_length(const struct rows *s, const uint8_t *row) {
  if (s->model == NULL || !s->model->live_varies)
    return s->shape->max_bytes;
  const struct ir_slot *slot = s->model->slot;
  const uint32_t n = live(s, row);
  return n == 0 ? slot[0].offset : slot[n - 1].offset + slot[n - 1].bytes;
}

uint64_t rows_number(const struct rows *s, const uint8_t *row) {
  const uint32_t length = rows_length(s, row);
  uint64_t number = 0;
  for (uint32_t i = s->shape->n_slots; i-- > 0;) {
    const struct digit *d = &s->digit[i];
    const struct ts_slot *slot = &s->shape->slot[i];
    const int64_t at =
        slot->offset < length && is_there(s, i, row) ? ts_value(slot, row) - d->low : 0;
    if (at < 0 || (uint64_t)at >= d->n)
      return UINT64_MAX;
    number = number * d->n + (uint64_t)at;
  }
  return number;
}

/* Whether there is nothing in a channel behind its messages. */
static bool channels_are_clean(const struct rows *s, const uint8_t *row) {
  const struct ts_notes *notes = ts_notes(s->shape);
  for (uint32_t c = 0; c < notes->n_channels; c++) {
    const struct ts_channel *channel = &notes->channel[c];
    if (channel->capacity == 0 || !is_there(s, channel->count, row))
      continue;
    for (uint32_t m = value(s, channel->count, row); m < channel->capacity; m++)
      for (uint32_t f = 0; f < channel->n_fields; f++)
        if (value(s, channel->cells[f] + m, row) != 0)
          return false;
  }
  return true;
}

/* Whether a process that may have this place is there, and not within a d_step. */
static bool is_taken(const struct rows *s, const struct ir_slot *place, const uint8_t *row) {
  for (uint32_t i = 0; i < place->n_instances; i++) {
    const struct ir_process *p = place->instance[i].process;
    const uint32_t at = place->instance[i].first_slot + (p->location_slot - p->frame_slot);
    if (is_there(s, at, row))
      return (p->location[value(s, at, row)].flags & IR_IN_DSTEP) == 0;
  }
  return false;
}

bool rows_write(const struct rows *s, uint64_t number, uint8_t *row) {
  uint64_t rest = number;
  memset(row, 0, ts_stride(s->shape));
  for (uint32_t i = 0; i < s->shape->n_slots; i++) {
    const struct digit *d = &s->digit[i];
    const struct ts_slot *slot = &s->shape->slot[i];
    if (is_there(s, i, row))
      ts_write(row + slot->offset, slot->bytes, (uint32_t)(d->low + (int64_t)(rest % d->n)));
    rest /= d->n;
  }
  for (uint32_t i = 0; s->model != NULL && i < live(s, row); i++)
    if (!is_taken(s, &s->model->slot[i], row))
      return false;
  return (s->model == NULL || rows_number(s, row) == number) && channels_are_clean(s, row);
}

uint64_t rows_there(const struct rows *s, uint64_t number) {
  uint64_t row[TS_MAX_BYTES / 8], there = 0;
  rows_write(s, number, (uint8_t *)row);
  for (uint32_t i = 0; i < s->shape->n_slots && i < 64; i++)
    there |= (uint64_t)is_there(s, i, (const uint8_t *)row) << i;
  return there;
}
