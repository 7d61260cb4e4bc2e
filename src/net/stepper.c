/* stepper.c - fires transitions and evaluates terms on the cells of a marking. See model.h. */
#include "net/conditions.h"
#include "net/fire.h"

struct net_stepper {
  struct ts_stepper stepper;
  const struct net_model *model;
};

static const struct net_model *model_of(const struct ts_stepper *stepper) {
  return ((const struct net_stepper *)stepper)->model;
}

/* ---- transitions ---- */

static bool holds(const struct net_layout *layout, struct stepper_path *path, uint32_t place,
                  uint32_t tokens) {
  const struct net_encoding spot = layout->encoding[place];
  if (!layout->slot[spot.slot].is_unit)
    return path->is_at_least(path, spot.slot, tokens);
  return tokens == 0 || (tokens == 1 && stepper_equals(path, spot.slot, spot.value + 1));
}

static bool has_tokens(const struct net_model *m, struct stepper_path *path, uint32_t t) {
  const struct net_arcs *in = &m->net->in, *inhibitor = &m->net->inhibitor;
  for (uint32_t i = in->start[t]; i < in->start[t + 1]; i++)
    if (!holds(m->layout, path, in->at[i].place, in->at[i].weight))
      return false;
  for (uint32_t i = inhibitor->start[t]; i < inhibitor->start[t + 1]; i++)
    if (holds(m->layout, path, inhibitor->at[i].place, inhibitor->at[i].weight))
      return false;
  return true;
}

static bool is_enabled(const struct net_model *m, struct stepper_path *path, uint32_t action) {
  const struct fire *f = m->fire;
  const uint32_t t = f->transition[action], priority = m->net->transition[t].priority;
  if (!has_tokens(m, path, t))
    return false;
  for (uint32_t i = 0; f->ranked != NULL && f->ranked[i].priority > priority; i++)
    if (has_tokens(m, path, f->transition[f->ranked[i].action]))
      return false;
  return true;
}

/* False if the counter overflows. A cell holds at most INT32_MAX. */
static bool put(const struct net_layout *layout, struct stepper_path *path,
                struct net_arc arc) {
  const struct net_encoding spot = layout->encoding[arc.place];
  const struct net_slot *slot = &layout->slot[spot.slot];
  const int64_t max = slot->max < INT32_MAX ? slot->max : INT32_MAX;
  if (slot->is_unit)
    path->write(path, spot.slot, (int32_t)spot.value + 1);
  else if (arc.weight > INT32_MAX || ((!slot->is_bounded || slot->max > max) &&
                                      path->is_at_least(path, spot.slot, max - arc.weight + 1)))
    return false;
  else
    path->add(path, spot.slot, (int32_t)arc.weight);
  return true;
}

static enum stepper_end follow(const struct ts_stepper *stepper, uint32_t action, bool timeout,
                               struct stepper_path *path) {
  const struct net_model *m = model_of(stepper);
  const struct net *net = m->net;
  const uint32_t t = m->fire->transition[action];
  (void)timeout;
  if (!is_enabled(m, path, action))
    return TS_BLOCKED;
  path->execute(path, action, TS_NONE);
  for (uint32_t i = net->in.start[t]; i < net->in.start[t + 1]; i++) {
    const uint32_t slot = m->layout->encoding[net->in.at[i].place].slot;
    if (!m->layout->slot[slot].is_unit)
      path->add(path, slot, -(int32_t)net->in.at[i].weight);
  }
  for (uint32_t i = net->reset.start[t]; i < net->reset.start[t + 1]; i++)
    path->write(path, m->layout->encoding[net->reset.at[i].place].slot, 0);
  for (uint32_t i = net->out.start[t]; i < net->out.start[t + 1]; i++)
    if (!put(m->layout, path, net->out.at[i]))
      return TS_FAILED;
  return TS_PASSED;
}

/* ---- terms ---- */

static uint32_t read_tokens(const struct net_layout *layout, struct stepper_path *path,
                            uint32_t place) {
  const uint32_t slot = layout->encoding[place].slot;
  return layout->slot[slot].is_unit ? holds(layout, path, place, 1)
                                    : (uint32_t)path->read(path, slot);
}

__attribute__((noinline)) static int64_t value_in_marking(const struct net_model *m,
                                                          struct stepper_path *path,
                                                          const struct net_term *term) {
  uint8_t row[TS_MAX_BYTES + 8];
  for (uint32_t i = 0; i < m->layout->n_slots; i++) {
    const struct net_slot *slot = &m->layout->slot[i];
    ts_write(row + slot->offset, slot->bytes, (uint32_t)path->read(path, i) - slot->is_unit);
  }
  for (uint32_t i = m->layout->counter_end; i < m->layout->bytes; i++)
    row[i] = 0;
  return net_evaluate(m->fire, term, row);
}

/* Arithmetic reads only its places, and anything else the whole marking. */
static int64_t value_of(const struct net_model *m, struct stepper_path *path,
                        const struct net_term *term) {
  if (term->kind >= NET_FIREABLE && term->kind <= NET_PROPER)
    return value_in_marking(m, path, term);
  struct net_term a = {.kind = NET_CONST}, b = a, applied = *term;
  if (term->kind <= NET_TOKENS) {
    uint64_t sum = (uint64_t)term->value;
    for (uint32_t i = 0; term->kind == NET_TOKENS && i < term->n; i++)
      sum += read_tokens(m->layout, path, term->item[i]);
    return (int64_t)sum;
  }
  a.value = value_of(m, path, term->a);
  b.value = term->b == NULL ? 0 : value_of(m, path, term->b);
  applied.a = &a;
  applied.b = &b;
  return net_evaluate(m->fire, &applied, NULL);
}

static enum stepper_end test(const struct ts_stepper *stepper, const struct ts_condition *leaf,
                             struct stepper_path *path) {
  const struct net_model *m = model_of(stepper);
  const struct net_term *term = leaf->subject;
  const bool is_true = term == NULL ? is_enabled(m, path, leaf->index)
                       : leaf->index == TS_NONE
                           ? value_of(m, path, term) != 0
                           : holds(m->layout, path, leaf->index, (uint32_t)term->value + 1);
  return is_true ? TS_PASSED : TS_BLOCKED;
}

static struct ts_condition *condition(const struct ts_stepper *stepper, enum ts_condition_of of,
                                      uint32_t index, struct arena *arena) {
  const struct net_model *m = model_of(stepper);
  const struct net_conditions c = {m, arena};
  return of == TS_OF_VALID_END ? net_condition_final(c)
                               : net_condition(c, of == TS_OF_ATOM ? m->atom[index].holds
                                                                   : m->property[index].holds);
}

static bool holds_in_row(const struct ts_stepper *stepper, const void *term,
                         const uint8_t *row) {
  return net_evaluate(model_of(stepper)->fire, term, row) != 0;
}

const struct ts_stepper *net_stepper(const struct net_model *m) {
  struct net_stepper *s = ARENA_NEW(m->net->arena, struct net_stepper);
  s->model = m;
  s->stepper = (struct ts_stepper){.shape = m->shape,
                                   .n_processes = m->fire->n_actions,
                                   .is_static = true,
                                   .follow = follow,
                                   .condition = condition,
                                   .test = test,
                                   .holds = holds_in_row};
  for (uint32_t i = 0; i < m->layout->n_slots; i++)
    if (m->layout->slot[i].initial > INT32_MAX)
      s->stepper.obstacle = "a place holds more than 2,147,483,647 tokens";
  return &s->stepper;
}
