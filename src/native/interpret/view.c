/* view.c - reads and writes the cells of ts/stepper.h in a row. See view.h. */
#include "native/interpret/view.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint32_t length_of(const struct step_model *m, const uint8_t *row) {
  const struct ir_model *model = m->model;
  if (!model->live_varies)
    return m->stepper.shape->max_bytes;
  const uint32_t live = row[model->live_offset];
  return live == 0 ? model->slot[0].offset
                   : model->slot[live - 1].offset + model->slot[live - 1].bytes;
}

/* As stepper_cell(), but faster, and the row may end with the state. */
static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  const struct view *v = (const struct view *)path;
  const struct ts_slot *slot = &v->slot[cell];
  const struct ts_variable *variable = &v->variable[slot->variable];
  if (slot->offset >= v->length)
    return 0;
  if (variable->exists_max > 0) {
    const uint32_t key = v->row[v->slot[variable->exists_slot].offset];
    if (key < variable->exists_min || key > variable->exists_max)
      return 0;
  }
  const bool is_byte = slot->bytes == 1 && !slot->is_signed;
  return (is_byte ? v->row[slot->offset] : (int32_t)ts_value(slot, v->row)) +
         (variable->is_location ? 1 : 0);
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  return read_cell(path, cell) >= bound;
}

static void write_cell(struct stepper_path *path, uint32_t cell, int32_t value) {
  struct view *v = (struct view *)path;
  const struct ts_slot *slot = &v->slot[cell];
  const struct ts_variable *variable = &v->variable[slot->variable];
  ts_write(v->row + slot->offset, slot->bytes,
           (uint32_t)(value - (variable->is_location && value > 0 ? 1 : 0)));
  v->changed |= UINT64_C(1) << MIN_OF(variable->component, 63);
  if (cell == v->in.m->model->live_slot)
    v->length = length_of(v->in.m, v->row);
}

static void execute(struct stepper_path *path, uint32_t, uint32_t statement) {
  const struct view *v = (const struct view *)path;
  if (v->reached != NULL)
    v->reached[statement] = 1;
}

void view_turn(struct view *v, const uint8_t *row) {
  v->row = (uint8_t *)(uintptr_t)row;
  v->length = length_of(v->in.m, row);
  v->changed = 0;
  v->in.has_failed = false;
  v->log.broken = TS_NONE;
}

void view_open(struct view *v, const struct interpreted *code, const uint8_t *row) {
  static const struct view blank = {.path = {.read = read_cell,
                                             .is_at_least = is_at_least,
                                             .write = write_cell,
                                             .execute = execute}};
  *v = blank;
  v->in.m = code->m;
  v->in.path = &v->path;
  v->in.log = &v->log;
  v->log.faults = &code->numbering.faults;
  v->slot = code->m->stepper.shape->slot;
  v->variable = code->m->stepper.shape->variable;
  view_turn(v, row);
}

uint32_t view_take_fault(struct view *v) {
  if (!v->in.has_failed)
    return TS_NONE;
  if (v->in.fault >= v->in.m->stepper.shape->n_faults) {
    fprintf(stderr, "internal error: %s:%d: a fault without a number\n", __FILE__, __LINE__);
    abort();
  }
  v->in.has_failed = false;
  return v->in.fault;
}

void view_clear_hidden(const struct step_model *m, uint8_t *row) {
  for (uint32_t i = 0; i < m->n_hidden; i++)
    if (m->hidden[i].n > 0) {
      const struct ts_slot *first = &m->stepper.shape->slot[m->hidden[i].first];
      memset(row + first->offset, 0, (size_t)m->hidden[i].n * first->bytes);
    }
}
