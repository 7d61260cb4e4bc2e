/* channels.c - describes the channels in the shape, for reports.
 *
 * The list is in the order of channel numbers: the global channels, and then those of each
 * instance by process slot. Only the channels of live processes exist in a state, so a channel
 * number is resolved by counting those.
 */
#include "ir/ir.h"

#include "ts/ts.h"

#include <assert.h>

struct listing {
  const struct ir_model *model;
  struct ts_variable *variable;
  struct ts_shape *shape;
  struct {
    struct ts_channel *at;
    uint32_t n, capacity;
  } list;
};

static const struct ts_field *fields_of(struct listing *l, const struct ir_channel *c) {
  struct ts_field *field = ARENA_ARRAY(l->model->arena, c->n_fields, struct ts_field);
  for (uint32_t i = 0; i < c->n_fields; i++) {
    const struct ir_type *type = c->field[i];
    field[i] = type == NULL ? (struct ts_field){.is_signed = true, .bits = 32}
                            : (struct ts_field){.n_values = type->n_values,
                                                .values = type->values,
                                                .is_channel = type->is_channel,
                                                .is_signed = type->is_signed,
                                                .bits = type->bits};
  }
  return field;
}

/* Finds the slots of a buffered channel, and marks their variables with 1 + its index in the
 * list. `shift` is the distance in slots from the template's first instance to this one. */
static void find_slots(struct listing *l, const struct ir_channel *c, uint32_t shift,
                       struct ts_channel *out) {
  uint32_t *cells = ARENA_ARRAY(l->model->arena, c->n_fields, uint32_t);
  out->first = c->count_slot + shift;
  out->count = out->first;
  for (uint32_t i = 0; i < c->n_fields; i++) {
    cells[i] = ir_channel_cell(c, 0, i).slot + shift;
    out->first = MIN_OF(out->first, cells[i]);
  }
  out->cells = cells;
  out->n_slots = 1 + c->n_fields * c->capacity;
  assert(out->first + out->n_slots <= l->shape->n_slots);
  assert(l->shape->slot[out->count].bytes == c->count_bytes);
  for (uint32_t i = 0; i < out->n_slots; i++) {
    struct ts_variable *v = &l->variable[l->shape->slot[out->first + i].variable];
    v->channel = l->list.n;
    v->scope = out->scope;
  }
}

/* An instance's channel exists under the same condition as its other variables. */
static void add(struct listing *l, const struct ir_channel *c,
                const struct ir_instance *instance) {
  struct ts_channel *out = ARENA_PUSH(l->model->arena, &l->list);
  *out = (struct ts_channel){.name = c->name,
                             .scope = c->scope,
                             .capacity = c->capacity,
                             .n_fields = c->n_fields,
                             .is_unordered = c->is_unordered,
                             .field = fields_of(l, c)};
  uint32_t shift = 0;
  if (instance != NULL) {
    const struct ts_variable *location = &l->variable[instance->first_variable];
    out->name = arena_printf(l->model->arena, "%s:%s", instance->owner->name, c->name);
    out->scope.owner = instance->owner;
    out->exists_slot = location->exists_slot;
    out->exists_min = location->exists_min;
    out->exists_max = location->exists_max;
    shift = instance->first_slot - instance->process->frame_slot;
  }
  if (c->capacity > 0)
    find_slots(l, c, shift, out);
}

static void add_own(struct listing *l, const struct ir_instance *instance) {
  const struct ir_model *m = l->model;
  for (uint32_t i = 0; i < m->n_channels; i++)
    if (m->channel[i]->owner == instance->process)
      add(l, m->channel[i], instance);
}

void ir_channels(const struct ir_model *m, struct ts_variable *variable,
                 struct ts_shape *shape) {
  struct listing l = {.model = m, .variable = variable, .shape = shape};
  for (uint32_t i = 0; i < m->n_channels; i++)
    if (m->channel[i]->owner == NULL)
      add(&l, m->channel[i], NULL);
  for (uint32_t i = 0; m->has_instances && i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      if (m->slot[i].instance[k].process->n_own_channels > 0)
        add_own(&l, &m->slot[i].instance[k]);
  if (l.list.n > 0) {
    struct ts_notes *notes = ir_notes(m, shape);
    notes->channel = l.list.at;
    notes->n_channels = l.list.n;
  }
}
