/* measure.c - builds measures and evaluates them on states. See measure.h. */
#include "search/measure/measure.h"

#include "base/bits.h"

static uint8_t width_of(uint64_t most) {
  return (uint8_t)(most == 0 ? 0 : 64 - __builtin_clzll(most));
}

/* Appends a part with the values [part.least, most]. False if the key would exceed 64 bits or
 * there are too many parts. */
static bool add(struct measure *m, struct measure_part part, int64_t most) {
  part.bits = width_of((uint64_t)most - (uint64_t)part.least);
  if (part.bits + m->bits > 64 || m->n == MEASURE_PARTS)
    return false;
  m->bits += part.bits;
  m->part[m->n++] = part;
  return true;
}

bool measure_add_expression(struct measure *m, uint32_t which) {
  const struct ts_measure *from = &m->ts->shape->measure[which];
  return add(m, (struct measure_part){.expression = which, .least = from->min}, from->max);
}

/* Takes the whole range of the slot's type. If `descending`, a lower value gives a higher key.
 */
bool measure_add_slot(struct measure *m, uint32_t slot, bool descending) {
  const struct ts_slot *s = &m->ts->shape->slot[slot];
  int64_t span = s->bits == 0 ? 0 : (int64_t)(UINT64_MAX >> (64 - s->bits));
  int64_t least = s->is_signed && span > 0 ? -(span / 2) - 1 : 0;
  return measure_add_range(m, slot, descending, least, least + span);
}

bool measure_add_range(struct measure *m, uint32_t slot, bool descending, int64_t least,
                       int64_t most) {
  return add(m,
             (struct measure_part){
                 .expression = TS_NONE, .slot = slot, .least = least, .descending = descending},
             most);
}

/* Each part contributes its distance from `least`, clamped to its bits, and complemented if the
 * part is descending. */
uint64_t measure_of(const struct measure *m, const uint8_t *state, uint32_t length) {
  const struct ts_code *code = ts_code(m->ts);
  uint64_t key = 0;
  for (uint32_t i = 0; i < m->n; i++) {
    const struct measure_part *part = &m->part[i];
    if (part->bits == 0)
      continue;
    int64_t value = part->expression != TS_NONE
                        ? code->measure(m->ts, state, length, part->expression)
                        : ts_value(&m->ts->shape->slot[part->slot], state);
    uint64_t most = UINT64_MAX >> (64 - part->bits);
    uint64_t above = value < part->least ? 0 : (uint64_t)value - (uint64_t)part->least;
    above = MIN_OF(most, above);
    key =
        (part->bits == 64 ? 0 : key << part->bits) | (part->descending ? most - above : above);
  }
  return key;
}
