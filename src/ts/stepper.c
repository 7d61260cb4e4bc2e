/* stepper.c - converts between states and cells. See stepper.h. */
#include "ts/stepper.h"

#include <string.h>

int32_t stepper_add_terms(struct stepper_path *path, const struct stepper_term *term,
                          uint32_t n) {
  int32_t sum = 0;
  for (const struct stepper_term *t = term; t < term + n; t++) {
    uint32_t i = 0;
    while (path->is_at_least(path, t->cell, t->high[i] + INT64_C(1)))
      i++;
    sum += t->value[i];
  }
  return sum;
}

static int32_t bias_of(const struct ts_shape *shape, uint32_t slot) {
  return shape->variable[shape->slot[slot].variable].is_location;
}

int32_t stepper_cell(const struct ts_shape *shape, uint32_t slot, const uint8_t *row) {
  return ts_slot_exists(shape, slot, row)
             ? (int32_t)(ts_value(&shape->slot[slot], row) + bias_of(shape, slot))
             : 0;
}

bool stepper_encode(const struct ts_stepper *s, const uint8_t *row, int32_t *cells) {
  bool fits = true;
  memset(cells, 0, stepper_cells(s) * sizeof *cells);
  for (uint32_t i = 0; i < s->shape->n_slots; i++) {
    const int32_t value = stepper_cell(s->shape, i, row);
    const struct ts_flag flag = stepper_flag(s, i);
    if (value == 0)
      continue;
    fits &= flag.value == 0 || (value == 1 && cells[flag.cell] == 0);
    cells[flag.cell] = flag.value == 0 ? value : flag.value;
  }
  cells[stepper_control_cell(s)] = s->control == NULL ? 0 : s->control(s, cells);
  return fits;
}

/* Cells that are 0 are skipped, because the frames of a process slot overlap. */
uint32_t stepper_decode(const struct ts_stepper *s, const int32_t *cells, uint8_t *row) {
  const struct ts_shape *shape = s->shape;
  memset(row, 0, ts_stride(shape));
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    const struct ts_flag flag = stepper_flag(s, i);
    const int32_t value = flag.value == 0 ? cells[i] : cells[flag.cell] == flag.value;
    if (value != 0)
      ts_write(row + shape->slot[i].offset, shape->slot[i].bytes,
               (uint32_t)(value - bias_of(shape, i)));
  }
  return s->length == NULL ? shape->max_bytes : s->length(s, cells);
}

struct ts_condition *stepper_join(struct arena *arena, enum ts_condition_kind kind,
                                  struct ts_condition *operand) {
  struct ts_condition *c = ARENA_NEW(arena, struct ts_condition);
  *c = (struct ts_condition){
      .kind = kind, .is_temporal = kind >= TS_INITIAL, .operand = operand};
  for (; operand != NULL; operand = operand->next)
    c->is_temporal |= operand->is_temporal;
  return c;
}

struct ts_condition *stepper_leaf(struct arena *arena, const void *subject, uint32_t index,
                                  struct ts_condition *next) {
  struct ts_condition *c = ARENA_NEW(arena, struct ts_condition);
  *c = (struct ts_condition){.next = next, .subject = subject, .index = index};
  return c;
}
