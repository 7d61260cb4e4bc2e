/* starts.c - searches the setup of a model breadth-first, and tabulates its outcomes. See
 * starts.h.
 *
 * The first run of the setup that fails, or blocks at a channel, ends the search, and its last
 * state becomes the only start. So does a state from which no run ends or is discarded. A loop
 * that can be left is no error.
 */
#include "native/starts.h"

#include "native/native.h"

#include "base/adjacency.h"
#include "base/hash_table.h"
#include "ir/model/variable_uses.h"
#include "ts/events.h"

#include <assert.h>
#include <string.h>
#include <xxhash.h>

enum {
  BATCH = 64,
  MAX_CHAIN = 64,
  STEPS_PER_OUTCOME = 16,
  STATES_PER_OUTCOME = 4,
  MIN_STEPS = 1 << 18
};

/* ---- sets of byte strings ---- */

struct row {
  const uint8_t *at;
  uint32_t length;
};

struct rows {
  struct row *at;
  uint32_t n, capacity;
  struct hash_table index;
};

/* Adds a copy of the row, unless the set has it. Returns its number. */
static uint32_t add_row(struct arena *arena, struct rows *rows, struct row row) {
  const uint64_t hash = XXH3_64bits(row.at, row.length);
  for (struct hash_probe p = hash_table_probe(&rows->index, hash); hash_table_next(&p);)
    if (rows->at[p.number].length == row.length &&
        memcmp(rows->at[p.number].at, row.at, row.length) == 0)
      return p.number;
  hash_table_add(arena, &rows->index, hash, rows->n);
  row.at = memcpy(arena_alloc(arena, row.length), row.at, row.length);
  *ARENA_PUSH(arena, rows) = row;
  return rows->n - 1;
}

/* ---- the search ---- */

/* The search records its arcs. Node 0 stands for all ends of runs, and node i + 1 for state i.
 */
enum { END_NODE = 0 };

struct numbers {
  uint32_t *at;
  uint32_t n, capacity;
};

struct setup {
  struct ir_model *model;
  enum ir_dead_ends dead_ends;
  const struct ts *ts;
  struct arena *arena;          /* temporary */
  struct ts_batch batch, ahead; /* the events of `parent`, and of `state` */
  uint8_t *parent, *state;
  uint32_t n_steps;
  struct rows states, outcomes;     /* an outcome is a state without its hidden variables */
  struct numbers first_arc, target; /* by node; by arc */
  struct row discarded;             /* the last state of a discarded run, if any */
  const bool *varies;               /* by slot, if the outcomes are a set; else NULL */
};

static void load(struct setup *s, struct row row) {
  ts_copy(s->ts->shape, s->state, row.at, row.length);
}

static int32_t value_at(const struct setup *s, const uint8_t *state, uint32_t slot) {
  return (int32_t)ts_value(&s->ts->shape->slot[slot], state);
}

/* Makes the current state an outcome. */
static void add_outcome(struct setup *s, uint32_t length) {
  const struct ir_model *setup = s->model->starts.setup;
  for (uint32_t i = 0; i < setup->n_globals; i++) {
    const struct ir_variable *v = setup->global[i];
    if (s->model->global[i]->is_hidden && uses_in_vector(setup, v))
      memset(s->state + v->offset, 0, (size_t)v->length * ir_type_bytes(v->type));
  }
  add_row(s->arena, &s->outcomes, (struct row){s->state, length});
}

static void fail(struct setup *s, uint32_t length, struct ts_position position,
                 const char *message) {
  struct ts_fault *fault = ARENA_NEW(s->model->arena, struct ts_fault);
  *fault = (struct ts_fault){.message = message, .position = position};
  s->model->starts.fault = fault;
  s->outcomes = (struct rows){0};
  add_outcome(s, length);
}

static void fail_with(struct setup *s, uint32_t length, uint32_t number) {
  const struct ts_fault *f = &s->ts->shape->fault[number];
  fail(s, length, f->position,
       arena_printf(s->model->arena, "in 'initially', %s%s",
                    f->is_assertion ? "an assertion fails: " : "", f->message));
}

static uint32_t location_slot(const struct setup *s) {
  const struct ir_model *setup = s->model->starts.setup;
  return setup->slot[0].instance->first_slot + setup->active[0]->location_slot -
         setup->active[0]->frame_slot;
}

static uint32_t location_in(const struct setup *s, const uint8_t *state) {
  return (uint32_t)value_at(s, state, location_slot(s));
}

/* The first statement at a location. */
static struct span span_at(const struct setup *s, uint32_t location) {
  const struct ir_process *p = s->model->starts.setup->active[0];
  struct span span = p->span;
  for (uint32_t i = p->n_edges; i-- > 0;)
    span = p->edge[i].from == location ? p->edge[i].span : span;
  return span;
}

/* Fails at the statement that is next in this state. */
static void fail_in(struct setup *s, struct row row, const char *message) {
  load(s, row);
  fail(s, row.length, ir_position(span_at(s, location_in(s, s->state))), message);
}

/* A d_step has the test of its first operation as its guard, and the operation follows. */
static bool uses_channel(const struct ir_process *p, uint32_t location, bool follows_entry) {
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if (e->from == location &&
        (e->operation != NULL ||
         (!follows_entry && e->role == TS_IMPLICIT &&
          (p->location[e->to].flags & IR_IN_DSTEP) && uses_channel(p, e->to, true))))
      return true;
  return false;
}

static bool has_ended(const struct setup *s) {
  const struct ir_model *setup = s->model->starts.setup;
  return setup->live_varies && value_at(s, s->state, setup->live_slot) == 0;
}

/* Follows the current state for as long as it has just one event. Stores the state at which
 * that ends, unless it is an outcome. A loop ends it too, after MAX_CHAIN steps. Returns its
 * node. */
static uint32_t follow(struct setup *s, uint32_t length) {
  for (uint32_t i = 0; i < MAX_CHAIN && !has_ended(s); i++) {
    s->n_steps++;
    struct ts_events e = ts_events_of(s->ts, s->state, length, &s->ahead);
    if (!ts_events_next(&e) || e.status != TS_DONE || e.n_left > 0 || e.edge->kind != TS_FINE)
      break;
    length = e.edge->length;
    load(s, (struct row){e.row, length});
  }
  if (!has_ended(s))
    return 1 + add_row(s->arena, &s->states, (struct row){s->state, length});
  add_outcome(s, length);
  return END_NODE;
}

static bool has_too_many(const struct setup *s, uint32_t most) {
  return s->outcomes.n > most || s->states.n > STATES_PER_OUTCOME * most;
}

/* An atomic sequence can give one state any number of events, so this may stop early. */
static void expand(struct setup *s, struct row row, uint32_t most) {
  ts_copy(s->ts->shape, s->parent, row.at, row.length);
  struct ts_events e = ts_events_of(s->ts, s->parent, row.length, &s->batch);
  while (!has_too_many(s, most) && ts_events_next(&e)) {
    load(s, e.edge->kind == TS_FINE ? (struct row){e.row, e.edge->length} : row);
    if (e.edge->kind != TS_FINE) {
      fail_with(s, row.length, e.edge->fault);
      return;
    }
    const uint32_t node = follow(s, e.edge->length);
    *ARENA_PUSH(s->arena, &s->target) = node;
  }
  if (e.n_fired == 0 && s->dead_ends == IR_BOTH_FAIL) {
    fail_in(s, row, "'initially' blocks");
  } else if (e.n_fired == 0 && uses_channel(s->model->starts.setup->active[0],
                                            location_in(s, s->parent), false)) {
    fail_in(s, row, "'initially' blocks at a channel");
  } else if (e.n_fired == 0) {
    s->discarded = row;
    *ARENA_PUSH(s->arena, &s->target) = END_NODE;
  }
  *ARENA_PUSH(s->arena, &s->first_arc) = s->target.n;
}

/* The last state from which no run ends, or TS_NONE. All states have been expanded. */
static uint32_t find_endless(const struct setup *s) {
  const uint32_t n = s->states.n + 1;
  assert(s->first_arc.n == n + 1);
  uint32_t *first = ARENA_ARRAY(s->arena, n + 2, uint32_t);
  uint32_t *source = ARENA_ARRAY(s->arena, s->target.n, uint32_t);
  uint32_t *queue = ARENA_ARRAY(s->arena, n, uint32_t), n_queued = 0;
  bool *may_end = ARENA_ARRAY(s->arena, n, bool);
  adjacency_reverse(n, s->first_arc.at, s->target.at, n, first, source);
  queue[n_queued++] = END_NODE;
  for (uint32_t i = 0; i < n_queued; i++)
    for (uint32_t k = first[queue[i]]; k < first[queue[i] + 1]; k++)
      if (!may_end[source[k]]) {
        may_end[source[k]] = true;
        queue[n_queued++] = source[k];
      }
  for (uint32_t i = s->states.n; i-- > 0;)
    if (!may_end[i + 1])
      return i;
  return TS_NONE;
}

static void check_ends(struct setup *s) {
  const uint32_t endless = find_endless(s);
  if (s->outcomes.n == 0 && s->discarded.at != NULL) {
    fail_in(s, s->discarded, "'initially' blocks: its conditions discard every candidate");
  } else if (s->outcomes.n == 0) {
    load(s, s->states.at[0]);
    fail(s, s->states.at[0].length, ir_position(s->model->starts.setup->active[0]->span),
         "'initially' never ends");
  } else if (endless != TS_NONE && s->dead_ends != IR_NEITHER_FAIL) {
    fail_in(s, s->states.at[endless], "after one of its choices, 'initially' never ends");
  }
}

static struct ts_batch new_batch(const struct setup *s, uint32_t capacity) {
  const uint32_t stride = ts_stride(s->ts->shape);
  return (struct ts_batch){.edge = ARENA_ARRAY(s->arena, capacity, struct ts_edge),
                           .rows = arena_array(s->arena, capacity, stride + 8u),
                           .stride = stride,
                           .capacity = capacity};
}

static enum starts_listing search(struct setup *s, uint32_t most, struct row from) {
  uint32_t fault;
  s->state = arena_alloc(s->arena, ts_stride(s->ts->shape) + 8u);
  s->parent = arena_alloc(s->arena, ts_stride(s->ts->shape) + 8u);
  s->batch = new_batch(s, BATCH);
  s->ahead = new_batch(s, 2);
  for (uint32_t node = END_NODE; node <= END_NODE + 1; node++)
    *ARENA_PUSH(s->arena, &s->first_arc) = 0;
  if (from.at != NULL)
    load(s, from);
  const uint32_t length =
      from.at != NULL ? from.length : ts_code(s->ts)->initial(s->ts, 0, s->state);
  add_row(s->arena, &s->states, (struct row){s->state, length});
  if (ts_code(s->ts)->violated(s->ts, s->state, length, 0, &fault) < s->ts->shape->n_properties)
    fail_with(s, length, fault); /* in the initial value of a local */
  for (uint32_t i = 0; i < s->states.n && s->model->starts.fault == NULL; i++) {
    arena_poll(s->arena);
    expand(s, s->states.at[i], most);
    if (has_too_many(s, most))
      return STARTS_TOO_MANY;
    if (s->n_steps > MAX_OF(STEPS_PER_OUTCOME * most, MIN_STEPS))
      return STARTS_TOO_LONG;
  }
  if (s->model->starts.fault == NULL)
    check_ends(s);
  return STARTS_LISTED;
}

/* ---- the table ---- */

struct columns {
  struct {
    struct ir_start_cell *at;
    uint32_t n, capacity;
  } cell;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } slot; /* by cell: its slot in the setup */
};

static bool varies(const struct setup *s, uint32_t slot, int32_t from) {
  if (s->varies != NULL && s->varies[slot])
    return true;
  for (uint32_t i = 0; i < s->outcomes.n; i++)
    if (value_at(s, s->outcomes.at[i].at, slot) != from)
      return true;
  return false;
}

static void add_column(struct setup *s, struct columns *c, struct ir_start_cell cell,
                       uint32_t slot) {
  *ARENA_PUSH(s->model->arena, &c->cell) = cell;
  *ARENA_PUSH(s->arena, &c->slot) = slot;
}

static bool is_handle(const struct ir_model *m, const struct ir_variable *v, uint32_t element) {
  for (uint32_t i = 0; v->type->is_channel && i < m->n_channels; i++)
    if (m->channel[i]->handle == v && m->channel[i]->handle_element == element)
      return true;
  return false;
}

/* `own` is the setup's variable for `v`. */
static bool is_kept(const struct setup *s, const struct ir_variable *v,
                    const struct ir_variable *own) {
  assert(strcmp(v->name, own->name) == 0);
  return !v->is_hidden && uses_in_vector(s->model, v) &&
         uses_in_vector(s->model->starts.setup, own);
}

static void add_variable(struct setup *s, struct columns *c, struct ir_variable *v,
                         const struct ir_variable *own) {
  if (!is_kept(s, v, own))
    return;
  int32_t *initial = ARENA_ARRAY(s->model->arena, v->length, int32_t);
  for (uint32_t i = 0; i < v->length; i++) {
    const uint32_t slot = own->first_slot + i;
    const int32_t first = value_at(s, s->outcomes.at[0].at, slot);
    if (varies(s, slot, first)) {
      add_column(s, c, (struct ir_start_cell){.variable = v, .index = i}, slot);
      v->is_chosen = true;
    } else if (!is_handle(s->model, v, i)) {
      initial[i] = first;
    }
  }
  v->initial = initial;
}

static void add_channel(struct setup *s, struct columns *c, const struct ir_channel *channel,
                        const struct ir_channel *own) {
  assert(channel->owner == NULL && strcmp(channel->name, own->name) == 0);
  if (own->capacity == 0 || !varies(s, own->count_slot, 0))
    return;
  add_column(s, c, (struct ir_start_cell){.channel = channel, .field = TS_NONE},
             own->count_slot);
  for (uint32_t i = 0; i < own->capacity; i++)
    for (uint32_t f = 0; f < own->n_fields; f++)
      if (varies(s, ir_channel_cell(own, i, f).slot, 0))
        add_column(s, c, (struct ir_start_cell){.channel = channel, .index = i, .field = f},
                   ir_channel_cell(own, i, f).slot);
}

/* Returns the slot of each cell in the setup. */
static const uint32_t *tabulate(struct setup *s, uint32_t filter) {
  struct ir_model *m = s->model;
  const struct ir_model *setup = m->starts.setup;
  struct columns c = {0};
  for (uint32_t i = 0; i < setup->n_globals; i++)
    add_variable(s, &c, m->global[i], setup->global[i]);
  for (uint32_t i = 0; i < setup->n_channels; i++)
    add_channel(s, &c, m->channel[i], setup->channel[i]);
  int32_t *value = ARENA_ARRAY(m->arena, (size_t)s->outcomes.n * c.cell.n + 1, int32_t);
  struct span filter_span = {0};
  if (filter != TS_NONE)
    filter_span = span_at(s, filter);
  m->starts = (struct ir_starts){.n = s->outcomes.n,
                                 .n_cells = c.cell.n,
                                 .cell = c.cell.at,
                                 .value = value,
                                 .filter = filter_span,
                                 .fault = m->starts.fault};
  for (uint32_t i = 0; i < s->outcomes.n; i++)
    for (uint32_t k = 0; k < c.cell.n; k++)
      *value++ = value_at(s, s->outcomes.at[i].at, c.slot.at[k]);
  return c.slot.at;
}

static void close_native(void *native) {
  native_close(native);
}

struct setup *starts_open(struct ir_model *m, struct arena *arena, struct diag *diag) {
  struct native_failure failure;
  struct setup *s = ARENA_NEW(arena, struct setup);
  struct native *native =
      native_open(m->starts.setup, &(struct native_options){.compiler = NATIVE_NONE},
                  arena_budget(m->arena), &failure);
  if (native == NULL && failure.is_limit)
    arena_fail(m->arena);
  if (native == NULL) {
    diag_error(diag, m->starts.setup->active[0]->span, "'initially' cannot be run: %s",
               failure.why);
    return NULL;
  }
  *s = (struct setup){.model = m, .ts = native_ts(native), .arena = arena};
  arena_at_close(arena, close_native, native);
  return s;
}

enum starts_listing starts_list(struct setup *setup, uint32_t most, const uint8_t *from,
                                uint32_t length, enum ir_dead_ends dead_ends) {
  struct setup s = {.model = setup->model,
                    .ts = setup->ts,
                    .dead_ends = dead_ends,
                    .arena = arena_open_nested(setup->arena)};
  const enum starts_listing result = search(&s, most, (struct row){from, length});
  if (result == STARTS_LISTED)
    tabulate(&s, s.discarded.at == NULL ? TS_NONE : location_in(&s, s.discarded.at));
  arena_close(s.arena);
  return result;
}

/* ---- the outcomes as a set ---- */

/* False if a run can surely end or block from every location: because it can after each edge,
 * or after one that is always executable, as in the loop of a `select`. */
static bool may_be_endless(struct arena *arena, const struct ir_process *p) {
  const struct ir_edge **edge = ir_edges_in_order(arena, p);
  const uint32_t *first = ir_edges_first(arena, p);
  bool *can_end = ARENA_ARRAY(arena, p->n_locations, bool);
  uint32_t n = 0;
  for (uint32_t before = TS_NONE; n != before;) {
    before = n;
    arena_poll(arena);
    for (uint32_t i = p->n_locations; i-- > 0;) {
      bool after_each = true, after_one = false,
           is_free = !(p->location[i].flags & IR_IN_DSTEP);
      for (uint32_t k = first[i]; k < first[i + 1]; k++) {
        const struct ir_edge *e = edge[k];
        const bool ends = (e->flags & IR_ENDS) || can_end[e->to];
        after_each &= ends;
        after_one |= ends && e->guard == NULL && e->operation == NULL;
        is_free &= e->escape == 0;
      }
      if (!can_end[i] && (after_each || (after_one && is_free))) {
        can_end[i] = true;
        n++;
      }
    }
  }
  return n < p->n_locations;
}

struct starts_problem starts_problem_of(struct setup *s) {
  const struct ir_model *setup = s->model->starts.setup;
  const struct ir_process *p = setup->active[0];
  bool *keeps = ARENA_ARRAY(s->arena, s->ts->shape->n_slots + 1, bool);
  bool *is_stuck = ARENA_ARRAY(s->arena, p->n_locations, bool);
  for (uint32_t i = 0; i < setup->n_globals; i++)
    if (is_kept(s, s->model->global[i], setup->global[i]))
      memset(keeps + setup->global[i]->first_slot, true, setup->global[i]->length);
  for (uint32_t i = 0; i < s->ts->shape->n_slots; i++)
    keeps[i] |= s->ts->shape->variable[s->ts->shape->slot[i].variable].channel != 0;
  for (uint32_t i = 0; i < p->n_locations; i++)
    is_stuck[i] = setup->n_channels > 0 && uses_channel(p, i, false);
  return (struct starts_problem){s->ts, location_slot(s), keeps, is_stuck,
                                 may_be_endless(s->arena, p)};
}

void starts_adopt(struct setup *s, struct ts_starts *set, const uint32_t *slot,
                  const int32_t *value, uint32_t filter) {
  const struct ts_shape *shape = s->ts->shape;
  uint8_t *row = arena_alloc(s->arena, ts_stride(shape) + 8u);
  bool *differs = ARENA_ARRAY(s->arena, shape->n_slots, bool);
  uint32_t *cell_at = ARENA_ARRAY(s->arena, shape->n_slots, uint32_t);
  uint32_t *cell_of = ARENA_ARRAY(s->model->arena, set->n_cells + 1, uint32_t);
  const bool *keeps = starts_problem_of(s).is_kept;
  for (uint32_t i = 0; i < shape->n_slots; i++)
    if (keeps[i])
      ts_write(row + shape->slot[i].offset, shape->slot[i].bytes, (uint32_t)value[i]);
  for (uint32_t k = 0; k < set->n_cells; k++)
    differs[slot[k]] = true;
  s->varies = differs;
  add_row(s->arena, &s->outcomes, (struct row){row, ts_stride(shape)});
  const uint32_t *column = tabulate(s, filter);
  for (uint32_t k = 0; k < s->model->starts.n_cells; k++)
    cell_at[column[k]] = k;
  for (uint32_t k = 0; k < set->n_cells; k++)
    cell_of[k] = cell_at[slot[k]];
  s->model->starts.set = set;
  s->model->starts.cell_of = cell_of;
}
