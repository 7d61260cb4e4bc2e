/* layout.c - see layout.h.
 *
 * Variables partition the slots, and so do components. Offsets ascend, except that the frames
 * of one component all start after its tag, the slot that says which of them exists.
 */
#include "ts/check/layout.h"

static const char *check_variables(const struct ts_shape *shape) {
  uint32_t next = 0;
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_variable *v = &shape->variable[i];
    if (v->first_slot != next || v->n_slots > shape->n_slots - next)
      return "layout: the variables do not partition the slots";
    if (v->exists_max != 0 && (v->exists_min > v->exists_max || v->exists_slot >= next))
      return "layout: a variable's condition of existence is malformed";
    for (uint32_t k = 0; k < v->n_slots; k++, next++)
      if (shape->slot[next].variable != i || shape->slot[next].index != k)
        return "layout: a slot names another variable or index";
  }
  return next == shape->n_slots ? NULL : "layout: a slot has no variable";
}

static bool are_exclusive(const struct ts_variable *a, const struct ts_variable *b) {
  return a->exists_max != 0 && b->exists_max != 0 && a->exists_slot == b->exists_slot &&
         (a->exists_max < b->exists_min || b->exists_max < a->exists_min);
}

static const char *check_slots(const struct ts_shape *shape, uint32_t component) {
  const struct ts_component *c = &shape->component[component];
  uint32_t end = c->offset, frame_start = c->offset;
  for (uint32_t i = 0; i < c->n_slots; i++) {
    const struct ts_slot *s = &shape->slot[c->first_slot + i];
    const struct ts_variable *v = &shape->variable[s->variable];
    if ((s->bytes != 1 && s->bytes != 2 && s->bytes != 4) || s->bits > 8 * s->bytes)
      return "layout: a slot has an impossible width";
    if (s->offset % s->bytes != 0)
      return "layout: a slot is misaligned";
    if (v->component != component || s->offset < c->offset ||
        s->offset + s->bytes > c->offset + c->bytes)
      return "layout: a slot is outside its component";
    const bool starts_frame = i > 0 && are_exclusive(&shape->variable[s[-1].variable], v);
    if (s->offset < (starts_frame ? frame_start : end))
      return "layout: slots overlap";
    end = s->offset + s->bytes;
    if (v->exists_max == 0)
      frame_start = end;
  }
  return NULL;
}

const char *layout_check(const struct ts_shape *shape) {
  const char *broken = check_variables(shape);
  uint32_t next = 0, end = 0;
  for (uint32_t i = 0; broken == NULL && i < shape->n_components; i++) {
    const struct ts_component *c = &shape->component[i];
    if (c->first_slot != next || c->n_slots > shape->n_slots - next)
      return "layout: the components do not partition the slots";
    if (c->offset < end || c->offset + c->bytes > shape->max_bytes)
      return "layout: a component overlaps another, or exceeds the state";
    next += c->n_slots;
    end = c->offset + c->bytes;
    broken = check_slots(shape, i);
  }
  return broken != NULL || next == shape->n_slots ? broken : "layout: a slot has no component";
}
