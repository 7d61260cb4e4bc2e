/* bounds.c - a data-flow analysis that finds the possible values of each slot, and the look-ups
 * in its result.
 *
 * The computation of predecessors (ir/backward) uses the sets to enumerate overwritten values
 * and to reject unreachable states.
 *
 * A slot with a single writer has a value set for each location of that process; any other slot
 * has one set. Actions are executed abstractly on these sets until none grows, and their guards
 * narrow the sets first. An action is repeated only if a set that it read has grown. Relations
 * between slots are ignored, so the sets may be too large but never too small. A set that has
 * grown often is widened, so that counters converge quickly. Once the work limit is exceeded, a
 * set that grows gets the slot's whole range.
 *
 * All messages of a channel share one set per field.
 */
#include "ir/values/bounds.h"

#include "ir/values/result_cache.h"

/* A set is widened after MAX_GROWTH additions. Work counts actions and expression nodes
 * visited. */
enum { MAX_GROWTH = 16 };
#define MAX_WORK (UINT32_C(4) << 20)

struct read_set { /* what an action read when it last ran, in round `done` */
  uint32_t *at;   /* numbers of sets */
  uint32_t n, capacity, done;
};

struct analysis { /* the working state; each execution of an action is a round */
  struct bounds *b;
  const struct ir_action *action;
  struct values *now; /* [slot]: its values within the current action */
  uint32_t *stamp;    /* [slot]: the round for which `now` is valid */
  uint32_t round, work;
  struct values *temporary;
  struct read_set *reads; /* what the current action reads */
  uint32_t *read, *grew;  /* [set]: the last round in which it was read, and grew */
  struct result_cache *cache;
  bool changed;
};

/* ---- layout ---- */

#define MAX_SETS (UINT32_C(1) << 20)

/* ---- layout: the writers of slots ---- */

/* Records that the process writes these slots. */
static void note_writer(uint16_t *writer, struct ts_range slots, uint32_t process) {
  for (uint32_t i = slots.first; i < slots.first + slots.n; i++)
    writer[i] =
        process < BOUNDS_UNWRITTEN && (writer[i] == BOUNDS_UNWRITTEN || writer[i] == process)
            ? (uint16_t)process
            : BOUNDS_SHARED;
}

/* Records the writer of each slot that the action may store to. */
static void note_writers(const struct ir_action *action, const struct small_steps *steps,
                         uint16_t *writer) {
  /* Stores before the first move belong to the receiver, or to the only process. */
  const struct ir_process *mover = action->move[action->n_moves - 1].process;
  for (uint32_t i = 0; i < steps->n; i++) {
    const struct small_step *s = &steps->at[i];
    if (s->kind == SMALL_MOVE)
      mover = s->process;
    if (s->kind != SMALL_STORE)
      continue;
    struct values index = values_empty();
    if (s->expr->kind == IR_ELEMENT) {
      const struct ir_range r = ir_range(s->expr->a);
      index = values_between(r.low, r.high);
    }
    /* A hidden variable is reset by every event, whichever process moves. Passing
     * BOUNDS_UNWRITTEN as the writer makes the slots shared. */
    note_writer(writer, bounds_slot_range(s->expr, &index),
                s->expr->variable->is_hidden || s->is_shared ? BOUNDS_UNWRITTEN : mover->index);
  }
}

/* ---- layout: the sets ---- */

/* Gives a variable's slots their initial values, at the writer's initial location if there is
 * one writer. */
static void init_variable(struct bounds *b, const struct ir_variable *v) {
  for (uint32_t i = 0; !v->is_const && i < v->length; i++) {
    const uint32_t slot = v->first_slot + i, writer = b->writer[slot];
    const uint32_t at = writer < BOUNDS_UNWRITTEN ? b->model->process[writer]->initial : 0;
    b->set[b->first[slot] + at] =
        values_one(v->initial == NULL || v->is_hidden ? 0 : v->initial[i]);
    b->ever[slot] = b->set[bounds_any_location(b, slot)] = b->set[b->first[slot] + at];
    if (writer < BOUNDS_UNWRITTEN)
      *ARENA_PUSH(b->model->arena, &b->own[writer]) = slot;
  }
}

/* Fills the sets from the initial state. The count of live processes, if it varies, may have
 * any value up to the most processes that fit. That is m->n_slots, which counts process
 * numbers, unlike shape->n_slots. */
static void init_sets(struct bounds *b) {
  const struct ir_model *m = b->model;
  for (uint32_t i = 0; i < m->n_globals; i++)
    init_variable(b, m->global[i]);
  for (uint32_t p = 0; p < m->n_processes; p++)
    for (uint32_t i = 0; !m->process[p]->is_property && i < m->process[p]->n_variables; i++)
      init_variable(b, m->process[p]->variable[i]);
  if (m->live_varies)
    b->set[b->first[m->live_slot]] = values_between(0, m->n_slots);
}

/* Numbers the sets and returns their count. A slot with one writer has an extra set, the union
 * over all locations. If there would be too many, every slot is treated as shared and gets
 * one. */
static uint32_t number_sets(const struct ir_model *m, uint16_t *writer, uint32_t *first,
                            uint32_t n_slots) {
  uint64_t n = 0;
  for (uint32_t i = 0; i < n_slots; i++) {
    n += writer[i] < BOUNDS_UNWRITTEN ? m->process[writer[i]]->n_locations + 1 : 1;
    first[i + 1] = (uint32_t)n;
  }
  for (uint32_t i = 0; n > MAX_SETS && i < n_slots; i++) {
    first[i + 1] = i + 1;
    writer[i] = BOUNDS_SHARED;
  }
  return first[n_slots];
}

/* Finds the writers of the slots, and allocates their sets with the values of the initial
 * state. */
static struct bounds *bounds_open(const struct ir_model *m, const struct ir_actions *actions,
                                  const struct ts_shape *shape,
                                  const struct small_steps *steps) {
  struct arena *arena = m->arena;
  struct bounds *b = ARENA_NEW(arena, struct bounds);
  uint16_t *writer = ARENA_ARRAY(arena, shape->n_slots + (size_t)1, uint16_t);
  uint32_t *first = ARENA_ARRAY(arena, shape->n_slots + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    writer[i] = BOUNDS_UNWRITTEN;
  for (uint32_t i = 0; i < actions->n; i++)
    note_writers(&actions->at[i], &steps[i], writer);
  const uint32_t n = number_sets(m, writer, first, shape->n_slots);
  b->model = m;
  b->shape = shape;
  b->writer = writer;
  b->first = first;
  b->n_sets = n;
  b->set = ARENA_ARRAY(arena, n + (size_t)1, struct values);
  b->n_growths = ARENA_ARRAY(arena, n + (size_t)1, uint16_t);
  b->ever = ARENA_ARRAY(arena, shape->n_slots + (size_t)1, struct values);
  b->own = arena_array(arena, m->n_processes + (size_t)1, sizeof *b->own);
  for (uint32_t i = 0; i < n; i++)
    b->set[i] = values_empty();
  for (uint32_t i = 0; i < shape->n_slots; i++)
    b->ever[i] = values_empty();
  init_sets(b);
  return b;
}

/* ---- values within an action ---- */

static const struct ir_move *mover_of(const struct ir_action *action, uint32_t process) {
  for (uint32_t i = 0; i < action->n_moves; i++)
    if (action->move[i].process->index == process)
      return &action->move[i];
  return NULL;
}

static void note_read(struct analysis *f, uint32_t set) {
  if (f->read[set] == f->round)
    return;
  f->read[set] = f->round;
  *ARENA_PUSH(f->b->model->arena, f->reads) = set;
}

/* The values of a slot at this point of the action. If its only writer does not move in this
 * action, the union over that process's locations applies. */
static struct values current_values(struct analysis *f, uint32_t slot) {
  const struct bounds *b = f->b;
  if (f->stamp[slot] == f->round)
    return f->now[slot];
  const struct ir_move *move =
      b->writer[slot] < BOUNDS_UNWRITTEN ? mover_of(f->action, b->writer[slot]) : NULL;
  const uint32_t set =
      move != NULL ? b->first[slot] + move->edge->from : bounds_any_location(b, slot);
  note_read(f, set);
  return b->set[set];
}

static void set_current_values(struct analysis *f, uint32_t slot, const struct values *values) {
  f->now[slot] = *values;
  f->stamp[slot] = f->round;
}

static struct values evaluate(struct analysis *f, const struct ir_expr *e);

/* The values of a constant array at the given indices. */
static struct values constant_values(const struct ir_variable *v, const struct values *index) {
  struct values all = values_empty();
  const struct values in = values_within(index, 0, (int64_t)v->length - 1);
  for (int64_t i = INT64_MIN; values_next(&in, &i);) {
    const struct values one = values_one(v->initial == NULL ? 0 : v->initial[i]);
    values_unite(&all, &one);
  }
  return all;
}

static struct values reference_values(struct analysis *f, const struct ir_expr *e) {
  const struct ir_variable *v = e->variable;
  if (e->kind == IR_VARIABLE && !v->is_const)
    return current_values(f, v->first_slot);
  const struct values index = e->kind == IR_ELEMENT ? evaluate(f, e->a) : values_one(0);
  if (v->is_const)
    return constant_values(v, &index);
  struct values all = values_empty();
  const struct values in = values_within(&index, 0, (int64_t)v->length - 1);
  for (int64_t i = INT64_MIN; values_next(&in, &i);) {
    const struct values one = current_values(f, v->first_slot + (uint32_t)i);
    values_unite(&all, &one);
  }
  return all;
}

/* A superset of the values of e at this point of the action. Kinds that are no operators get
 * the range of their type. A unary operator gets a dummy second operand. */
static struct values evaluate(struct analysis *f, const struct ir_expr *e) {
  f->work++;
  if (e->kind == IR_CONST)
    return values_one(e->value);
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return reference_values(f, e);
  if (!ir_is_operator(e->kind)) {
    const struct ir_range r = ir_range(e);
    return values_between(r.low, r.high);
  }
  const struct values a = evaluate(f, e->a);
  if (e->kind == IR_COND) {
    struct values b = evaluate(f, e->b);
    const struct values c = evaluate(f, ir_third(e));
    values_unite(&b, &c);
    return b;
  }
  const struct values b = ir_arity(e->kind) == 1 ? values_one(0) : evaluate(f, e->b);
  return result_cache_apply(f->cache, e->kind, &a, &b);
}

/* ---- guards ---- */

/* The slot that e certainly denotes, or TS_NONE. */
static uint32_t certain_slot(struct analysis *f, const struct ir_expr *e) {
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return TS_NONE;
  if (e->kind == IR_VARIABLE)
    return e->variable->first_slot;
  const struct values index = evaluate(f, e->a);
  const struct ts_range r = bounds_slot_range(e, &index);
  return r.n == 1 ? r.first : TS_NONE;
}

/* Narrows the current values to those that the guard allows. Returns false if it cannot
 * hold. */
static bool assume(struct analysis *f, const struct ir_expr *e);

/* Narrows the slot that `a` denotes, if that is certain, to the values that can satisfy the
 * comparison with `b`. False if none can. */
static bool assume_related(struct analysis *f, enum ir_expr_kind kind, const struct ir_expr *a,
                           const struct ir_expr *b) {
  const uint32_t slot = certain_slot(f, a);
  if (slot == TS_NONE)
    return true;
  const struct values before = current_values(f, slot), other = evaluate(f, b);
  if (values_is_empty(&other))
    return false;
  const struct values rest = values_related(kind, &before, &other);
  set_current_values(f, slot, &rest);
  return !values_is_empty(&rest);
}

static bool assume(struct analysis *f, const struct ir_expr *e) {
  if (e == NULL)
    return true;
  if (e->kind == IR_AND)
    return assume(f, e->a) && assume(f, e->b);
  if (ir_is_comparison(e->kind) && !(assume_related(f, e->kind, e->a, e->b) &&
                                     assume_related(f, ir_mirrored(e->kind), e->b, e->a)))
    return false;
  const struct values truth = evaluate(f, e);
  return truth.low != 0 || truth.high != 0;
}

/* ---- steps ---- */

/* Sets a set to everything that the slot's bytes can hold. */
static void widen_fully(struct bounds *b, uint32_t slot, struct values *set) {
  const struct ts_slot *s = &b->shape->slot[slot];
  const int64_t half = INT64_C(1) << (8 * s->bytes - 1);
  const bool is_signed = s->is_signed || s->bytes == 4;
  *set = is_signed ? values_between(-half, half - 1) : values_between(0, 2 * half - 1);
}

/* Adds values to set `which` of a slot, and widens it if it has grown too often. The union over
 * all locations is kept up to date. */
static void grow(struct analysis *f, uint32_t slot, uint32_t which,
                 const struct values *values) {
  struct bounds *b = f->b;
  if (!values_unite(&b->set[which], values))
    return;
  f->changed = true;
  f->grew[which] = f->round;
  b->n_growths[which]++;
  if (f->work > MAX_WORK)
    widen_fully(b, slot, &b->set[which]);
  else if (b->n_growths[which] > MAX_GROWTH)
    b->set[which] = values_widened(&b->set[which]);
  if (values_unite(&b->set[bounds_any_location(b, slot)], &b->set[which]))
    f->grew[bounds_any_location(b, slot)] = f->round;
}

/* A store with only one possible index replaces the element's values. Otherwise it adds to
 * those of each element that it may select. */
static void store(struct analysis *f, const struct small_step *step) {
  const struct ir_variable *v = step->expr->variable;
  const struct values index =
      step->expr->kind == IR_ELEMENT ? evaluate(f, step->expr->a) : values_one(0);
  const struct values in = values_within(&index, 0, (int64_t)v->length - 1);
  const struct values put = values_truncate(&f->temporary[step->temporary], v->type);
  for (int64_t i = INT64_MIN; values_next(&in, &i);) {
    const uint32_t slot = v->first_slot + (uint32_t)i;
    struct values after = in.low == in.high ? put : current_values(f, slot);
    values_unite(&after, &put);
    set_current_values(f, slot, &after);
    values_unite(&f->b->ever[slot], &after);
  }
}

/* A send adds the message's values to the sets of the channel's fields, which are those of
 * message 0. */
static void put(struct analysis *f, const struct small_step *step) {
  const struct values zero = values_one(0);
  for (uint32_t i = 0; i < step->channel->n_fields; i++) {
    const uint32_t slot = ir_channel_cell(step->channel, 0, i).slot;
    grow(f, slot, f->b->first[slot], i < step->n ? &f->temporary[step->temporary + i] : &zero);
  }
}

/* A receive may yield any value that was ever sent in that field. */
static void take(struct analysis *f, const struct small_step *step) {
  for (uint32_t i = 0; i < step->n; i++) {
    const uint32_t slot = ir_channel_cell(step->channel, 0, i).slot;
    note_read(f, f->b->first[slot]);
    f->temporary[step->temporary + i] = f->b->set[f->b->first[slot]];
  }
}

/* Gives a new process its arguments and initial values, at its initial location. */
static void create_process(struct analysis *f, const struct small_step *step) {
  struct bounds *b = f->b;
  const struct ir_process *p = step->process;
  for (uint32_t k = 0; k < p->n_variables; k++) {
    const struct ir_variable *v = p->variable[k];
    for (uint32_t i = 0; !v->is_const && i < v->length; i++) {
      const uint32_t slot = v->first_slot + i;
      struct values values =
          values_one(v->initial == NULL || k < p->n_parameters ? 0 : v->initial[i]);
      if (k < step->n && k < p->n_parameters)
        values = values_truncate(&f->temporary[step->temporary + k], v->type);
      grow(f, slot, b->first[slot] + (b->writer[slot] < BOUNDS_UNWRITTEN ? p->initial : 0),
           &values);
    }
  }
}

static void do_step(struct analysis *f, const struct small_step *step) {
  struct values value;
  switch (step->kind) {
  case SMALL_CREATE:
    create_process(f, step);
    return;
  case SMALL_EVALUATE:
    value = evaluate(f, step->expr);
    f->temporary[step->temporary] = values_truncate(&value, step->type);
    return;
  case SMALL_STORE:
    store(f, step);
    return;
  case SMALL_PUT:
    put(f, step);
    return;
  case SMALL_TAKE:
    take(f, step);
    return;
  default:
    return;
  }
}

/* Adds what the action stored in shared slots to their sets. */
static void commit_shared(struct analysis *f, const struct small_steps *steps) {
  for (uint32_t i = 0; i < steps->n; i++) {
    const struct small_step *s = &steps->at[i];
    if (s->kind != SMALL_STORE)
      continue;
    const struct ir_variable *v = s->expr->variable;
    for (uint32_t k = 0; k < v->length; k++) {
      const uint32_t slot = v->first_slot + k;
      if (f->b->writer[slot] == BOUNDS_SHARED && f->stamp[slot] == f->round)
        grow(f, slot, f->b->first[slot], &f->now[slot]);
    }
  }
}

/* Propagates the slots that only the mover writes to its target location. */
static void commit_own(struct analysis *f, const struct ir_move *move) {
  const struct bounds *b = f->b;
  const uint32_t p = move->process->index;
  for (uint32_t i = 0; i < b->own[p].n; i++) {
    const uint32_t slot = b->own[p].at[i], from = b->first[slot] + move->edge->from;
    const uint32_t to = b->first[slot] + move->edge->to;
    if (f->stamp[slot] == f->round) {
      grow(f, slot, to, &f->now[slot]);
    } else if (from != to) {
      note_read(f, from);
      grow(f, slot, to, &b->set[from]);
    }
  }
}

/* True if repeating the action would add nothing: no set that it read has grown since it last
 * started. */
static bool is_settled(const struct analysis *f) {
  const struct read_set *r = f->reads;
  bool settled = r->done > 0;
  for (uint32_t i = 0; settled && i < r->n; i++)
    settled = f->grew[r->at[i]] < r->done;
  return settled;
}

/* Runs f->action once, if `reached` (by process and location) holds at its sources. */
static void do_action(struct analysis *f, const struct small_steps *steps, bool **reached) {
  const struct ir_action *a = f->action;
  f->round++;
  f->work++;
  for (uint32_t i = 0; i < a->n_moves; i++)
    if (!reached[a->move[i].process->index][a->move[i].edge->from])
      return;
  if (is_settled(f))
    return;
  f->reads->n = 0;
  f->reads->done = f->round;
  for (uint32_t i = 0; i < a->n_moves; i++)
    if (!assume(f, a->move[i].edge->guard))
      return;
  for (uint32_t i = 0; i < steps->n; i++)
    do_step(f, &steps->at[i]);
  commit_shared(f, steps);
  for (uint32_t i = 0; i < a->n_moves; i++) {
    bool *there = &reached[a->move[i].process->index][a->move[i].edge->to];
    f->changed |= !*there;
    *there = true;
    commit_own(f, &a->move[i]);
  }
}

/* ---- the fixed point ---- */

static bool **initial_locations(const struct ir_model *m) {
  bool **reached = ARENA_ARRAY(m->arena, m->n_processes + (size_t)1, bool *);
  for (uint32_t p = 0; p < m->n_processes; p++) {
    reached[p] = ARENA_ARRAY(m->arena, m->process[p]->n_locations + (size_t)1, bool);
    reached[p][m->process[p]->initial] = true;
  }
  return reached;
}

const struct bounds *bounds_find(const struct ir_model *m, const struct ir_actions *actions,
                                 const struct ts_shape *shape,
                                 const struct small_steps *steps) {
  struct bounds *b = bounds_open(m, actions, shape, steps);
  bool **reached = initial_locations(m);
  const uint32_t most = small_steps_max_temporaries(steps, actions->n);
  struct read_set *reads = arena_array(m->arena, actions->n + (size_t)1, sizeof *reads);
  struct analysis f = {.b = b,
                       .now = ARENA_ARRAY(m->arena, shape->n_slots + (size_t)1, struct values),
                       .stamp = ARENA_ARRAY(m->arena, shape->n_slots + (size_t)1, uint32_t),
                       .temporary = ARENA_ARRAY(m->arena, most, struct values),
                       .read = ARENA_ARRAY(m->arena, b->n_sets + (size_t)1, uint32_t),
                       .grew = ARENA_ARRAY(m->arena, b->n_sets + (size_t)1, uint32_t),
                       .cache = result_cache_open(m->arena)};
  do {
    f.changed = false;
    for (uint32_t i = 0; i < actions->n; i++) {
      f.action = &actions->at[i];
      f.reads = &reads[i];
      do_action(&f, &steps[i], reached);
    }
  } while (f.changed);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    values_unite(&b->ever[i], &b->set[bounds_any_location(b, i)]);
  return b;
}

/* ---- look-ups, and the bounds that types give ---- */

static void fill_from_types(struct values *set, struct ir_variable *const *variable,
                            uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = 0; !variable[i]->is_const && k < variable[i]->length; k++)
      set[variable[i]->first_slot + k] = values_of_type(variable[i]->type);
}

/* These serve when unreachable predecessors are wanted too. All messages of a channel share the
 * sets of message 0. */
const struct bounds *bounds_of_types(const struct ir_model *m, const struct ts_shape *shape) {
  struct bounds *b = ARENA_NEW(m->arena, struct bounds);
  uint16_t *writer = ARENA_ARRAY(m->arena, shape->n_slots + (size_t)1, uint16_t);
  uint32_t *first = ARENA_ARRAY(m->arena, shape->n_slots + (size_t)1, uint32_t);
  struct values *set = ARENA_ARRAY(m->arena, shape->n_slots + (size_t)1, struct values);
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    writer[i] = BOUNDS_SHARED;
    first[i] = i;
  }
  fill_from_types(set, m->global, m->n_globals);
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (!m->process[p]->is_property)
      fill_from_types(set, m->process[p]->variable, m->process[p]->n_variables);
  for (uint32_t c = 0; c < m->n_channels; c++)
    for (uint32_t i = 0; m->channel[c]->capacity > 0 && i < m->channel[c]->n_fields; i++)
      set[ir_channel_cell(m->channel[c], 0, i).slot] = values_of_type(m->channel[c]->field[i]);
  *b = (struct bounds){.model = m, .shape = shape, .writer = writer, .first = first};
  b->set = set;
  b->ever = set;
  b->own = arena_array(m->arena, m->n_processes + (size_t)1, sizeof *b->own);
  return b;
}

const struct values *bounds_at(const struct bounds *b, uint32_t slot, const uint8_t *state) {
  const uint32_t writer = b->writer[slot];
  uint32_t at = 0;
  if (writer < BOUNDS_UNWRITTEN)
    at = (uint32_t)ts_value(&b->shape->slot[b->model->process[writer]->location_slot], state);
  return &b->set[b->first[slot] + at];
}

const struct values *bounds_ever(const struct bounds *b, uint32_t slot) {
  return &b->ever[slot];
}

const uint32_t *bounds_own(const struct bounds *b, const struct ir_process *p, uint32_t *n) {
  *n = b->own[p->index].n;
  return b->own[p->index].at;
}
