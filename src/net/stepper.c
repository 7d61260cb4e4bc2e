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

static bool holds(const struct net_model *m, struct stepper_path *path, uint32_t place,
                  uint32_t tokens) {
  const struct ts_flag at = net_cell(m, place);
  if (at.value == 0)
    return path->is_at_least(path, at.cell, tokens);
  return tokens == 0 || (tokens == 1 && stepper_equals(path, at.cell, at.value));
}

static bool has_tokens(const struct net_model *m, struct stepper_path *path, uint32_t t) {
  const struct net_arcs *in = &m->net->in, *inhibitor = &m->net->inhibitor;
  for (uint32_t i = in->start[t]; i < in->start[t + 1]; i++)
    if (!holds(m, path, in->at[i].place, in->at[i].weight))
      return false;
  for (uint32_t i = inhibitor->start[t]; i < inhibitor->start[t + 1]; i++)
    if (holds(m, path, inhibitor->at[i].place, inhibitor->at[i].weight))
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

/* False if the place, or another one of its cell, would get a second token. */
static bool put_flag(struct stepper_path *path, struct ts_flag at, uint32_t tokens) {
  if (tokens > 1 || path->is_at_least(path, at.cell, 1))
    return false;
  path->write(path, at.cell, at.value);
  return true;
}

/* False if the cell overflows. It holds at most INT32_MAX. */
static bool put_counter(const struct net_model *m, struct stepper_path *path, uint32_t cell,
                        uint32_t tokens) {
  const struct net_slot *slot = &m->layout->slot[cell];
  const int64_t max = MIN_OF(slot->max, INT32_MAX);
  const bool may_overflow = !slot->is_bounded || slot->max > max;
  if (tokens > INT32_MAX || (may_overflow && path->is_at_least(path, cell, max - tokens + 1)))
    return false;
  path->add(path, cell, (int32_t)tokens);
  return true;
}

static bool put(const struct net_model *m, struct stepper_path *path, struct net_arc arc) {
  const struct ts_flag at = net_cell(m, arc.place);
  return at.value != 0 ? put_flag(path, at, arc.weight)
                       : put_counter(m, path, at.cell, arc.weight);
}

static enum stepper_end follow(const struct ts_stepper *stepper, uint32_t action, bool,
                               struct stepper_path *path) {
  const struct net_model *m = model_of(stepper);
  const struct net *net = m->net;
  const uint32_t t = m->fire->transition[action];
  if (!is_enabled(m, path, action))
    return TS_BLOCKED;
  path->execute(path, action, TS_NONE);
  for (uint32_t i = net->in.start[t]; i < net->in.start[t + 1]; i++) {
    const struct ts_flag at = net_cell(m, net->in.at[i].place);
    path->add(path, at.cell, at.value != 0 ? -at.value : -(int32_t)net->in.at[i].weight);
  }
  for (uint32_t i = net->reset.start[t]; i < net->reset.start[t + 1]; i++) {
    const struct ts_flag at = net_cell(m, net->reset.at[i].place);
    if (at.value == 0 || stepper_equals(path, at.cell, at.value))
      path->write(path, at.cell, 0);
  }
  for (uint32_t i = net->out.start[t]; i < net->out.start[t + 1]; i++)
    if (!put(m, path, net->out.at[i]))
      return TS_FAILED;
  return TS_PASSED;
}

/* ---- terms ---- */

static uint32_t read_tokens(const struct net_model *m, struct stepper_path *path,
                            uint32_t place) {
  const struct ts_flag at = net_cell(m, place);
  return at.value != 0 ? holds(m, path, place, 1) : (uint32_t)path->read(path, at.cell);
}

/* Not inlined, so that the large row stays out of the frames of the recursive value_of(). The
 * cell of a unit is 1 more than its slot (net_cell()). */
__attribute__((noinline)) static int64_t value_in_marking(const struct net_model *m,
                                                          struct stepper_path *path,
                                                          const struct net_term *term) {
  uint8_t row[TS_MAX_BYTES + sizeof(uint64_t)]; /* rows are read in whole words */
  for (uint32_t i = 0; i < m->layout->n_slots; i++) {
    const struct net_slot *slot = &m->layout->slot[i];
    ts_write(row + slot->offset, slot->bytes,
             slot->is_unit ? (uint32_t)path->read(path, i) - 1
                           : read_tokens(m, path, slot->place[0]));
  }
  for (uint32_t i = m->layout->counter_end; i < m->layout->bytes; i++)
    row[i] = 0;
  return net_evaluate(m->fire, term, row);
}

static bool needs_marking(enum net_term_kind kind) {
  return kind == NET_FIREABLE || kind == NET_BOUNDED || kind == NET_DEAD || kind == NET_PROPER;
}

/* Arithmetic reads only its places, and anything else the whole marking. */
static int64_t value_of(const struct net_model *m, struct stepper_path *path,
                        const struct net_term *term) {
  if (needs_marking(term->kind))
    return value_in_marking(m, path, term);
  struct net_term a = {.kind = NET_CONST}, b = a, applied = *term;
  if (term->kind == NET_CONST || term->kind == NET_TOKENS) {
    uint64_t sum = (uint64_t)term->value;
    for (uint32_t i = 0; term->kind == NET_TOKENS && i < term->n; i++)
      sum += read_tokens(m, path, term->item[i]);
    return (int64_t)sum;
  }
  a.value = value_of(m, path, term->a);
  b.value = term->b == NULL ? 0 : value_of(m, path, term->b);
  applied.a = &a;
  applied.b = &b;
  return net_evaluate(m->fire, &applied, NULL);
}

/* conditions.h describes the three kinds of leaf. */
static bool leaf_holds(const struct net_model *m, struct stepper_path *path,
                       const struct ts_condition *leaf) {
  const struct net_term *term = leaf->subject;
  if (term == NULL)
    return is_enabled(m, path, leaf->index);
  if (leaf->index != TS_NONE)
    return holds(m, path, leaf->index, (uint32_t)term->value + 1);
  return value_of(m, path, term) != 0;
}

static enum stepper_end test(const struct ts_stepper *stepper, const struct ts_condition *leaf,
                             struct stepper_path *path) {
  return leaf_holds(model_of(stepper), path, leaf) ? TS_PASSED : TS_BLOCKED;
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

/* ---- flags ---- */

/* Numbers the places of which at most one should have a token, by a declared unit or by an
 * invariant; 0 for the others. */
static uint32_t exclusive_set(const struct net_model *m, uint32_t place, bool trusts_units) {
  const struct net_bound bound = m->layout->bound[place];
  if (m->layout->slot[m->layout->encoding[place].slot].is_unit)
    return 0;
  if (trusts_units && m->net->place[place].nested_unit != 0)
    return m->net->place[place].nested_unit;
  return bound.tokens == 1 ? 1 + m->net->n_nested_units + bound.set : 0;
}

static const struct ts_flag *find_flags(const struct net_model *m, bool trusts_units) {
  const struct net *net = m->net;
  struct ts_flag *flag = ARENA_ARRAY(net->arena, m->layout->n_slots + 1u, struct ts_flag);
  struct {
    uint64_t tokens;
    uint32_t n_places;
    struct ts_flag last;
  } *set =
      arena_array(net->arena, 1 + (size_t)net->n_nested_units + net->n_places, sizeof *set);
  bool has_flags = false;
  for (uint32_t place = 0; place < net->n_places; place++) {
    set[exclusive_set(m, place, trusts_units)].tokens += net->place[place].initial;
    set[exclusive_set(m, place, trusts_units)].n_places++;
  }
  for (uint32_t place = 0; place < net->n_places; place++) {
    const uint32_t slot = m->layout->encoding[place].slot,
                   i = exclusive_set(m, place, trusts_units);
    flag[slot] = (struct ts_flag){slot, 0};
    if (i == 0 || set[i].n_places < 2 || set[i].tokens > 1)
      continue;
    if (set[i].last.value == 0) /* the first place gives the set its cell */
      set[i].last.cell = slot;
    set[i].last.value++;
    flag[slot] = set[i].last;
    has_flags = true;
  }
  return has_flags ? flag : NULL;
}

const struct ts_stepper *net_stepper(const struct net_model *m, bool trusts_units) {
  struct net_stepper *s = ARENA_NEW(m->net->arena, struct net_stepper);
  s->model = m;
  s->stepper = (struct ts_stepper){.shape = m->shape,
                                   .n_processes = m->fire->n_actions,
                                   .flag = find_flags(m, trusts_units),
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
