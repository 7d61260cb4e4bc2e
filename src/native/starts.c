/* starts.c - searches the setup of a model breadth-first, and tabulates its outcomes. See
 * starts.h.
 *
 * The first run of the setup that blocks or fails ends the search, and its last state becomes
 * the only start. So does a state from which no run ends. A loop that can be left is no error.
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

enum { BATCH = 64, MAX_CHAIN = 64, MAX_STEPS = 16 * IR_MAX_STARTS };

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

/* The search records its arcs. Node 0 stands for all outcomes, and node i + 1 for state i. */
enum { END_NODE = 0 };

struct numbers {
  uint32_t *at;
  uint32_t n, capacity;
};

struct setup {
  struct ir_model *model;
  const struct ts *ts;
  struct arena *arena;          /* temporary */
  struct ts_batch batch, ahead; /* the events of `parent`, and of `state` */
  uint8_t *parent, *state;
  uint32_t n_steps;
  struct rows states, outcomes;     /* an outcome is a state without its hidden variables */
  struct numbers first_arc, target; /* by node; by arc */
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

/* Fails at the statement that is next in this state. */
static void fail_in(struct setup *s, struct row row, const char *message) {
  load(s, row);
  const struct ir_process *p = s->model->starts.setup->active[0];
  const uint32_t at = (uint32_t)value_at(s, s->state,
                                         s->model->starts.setup->slot[0].instance->first_slot +
                                             p->location_slot - p->frame_slot) -
                      1;
  struct span span = p->span;
  for (uint32_t i = p->n_edges; i-- > 0;)
    span = p->edge[i].from == at ? p->edge[i].span : span;
  fail(s, row.length, ir_position(span), message);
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

static void expand(struct setup *s, struct row row) {
  ts_copy(s->ts->shape, s->parent, row.at, row.length);
  struct ts_events e = ts_events_of(s->ts, s->parent, row.length, &s->batch);
  while (ts_events_next(&e)) {
    load(s, e.edge->kind == TS_FINE ? (struct row){e.row, e.edge->length} : row);
    if (e.edge->kind != TS_FINE) {
      fail_with(s, row.length, e.edge->fault);
      return;
    }
    const uint32_t node = follow(s, e.edge->length);
    *ARENA_PUSH(s->arena, &s->target) = node;
  }
  *ARENA_PUSH(s->arena, &s->first_arc) = s->target.n;
  if (e.n_fired == 0)
    fail_in(s, row, "'initially' blocks");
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

static void check_ends(struct setup *s, bool drops_endless) {
  const uint32_t endless = find_endless(s);
  if (s->outcomes.n == 0) {
    load(s, s->states.at[0]);
    fail(s, s->states.at[0].length, ir_position(s->model->starts.setup->active[0]->span),
         "'initially' never ends");
  } else if (endless != TS_NONE && !drops_endless) {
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

/* False if there are too many steps or outcomes. */
static bool search(struct setup *s, bool drops_endless) {
  uint32_t fault;
  s->state = arena_alloc(s->arena, ts_stride(s->ts->shape) + 8u);
  s->parent = arena_alloc(s->arena, ts_stride(s->ts->shape) + 8u);
  s->batch = new_batch(s, BATCH);
  s->ahead = new_batch(s, 2);
  for (uint32_t node = END_NODE; node <= END_NODE + 1; node++)
    *ARENA_PUSH(s->arena, &s->first_arc) = 0;
  const uint32_t length = ts_code(s->ts)->initial(s->ts, 0, s->state);
  add_row(s->arena, &s->states, (struct row){s->state, length});
  if (ts_code(s->ts)->violated(s->ts, s->state, length, 0, &fault) < s->ts->shape->n_properties)
    fail_with(s, length, fault); /* in the initial value of a local */
  for (uint32_t i = 0; i < s->states.n && s->model->starts.fault == NULL; i++) {
    arena_poll(s->arena);
    expand(s, s->states.at[i]);
    if (s->n_steps > MAX_STEPS || s->outcomes.n > IR_MAX_STARTS)
      return false;
  }
  if (s->model->starts.fault == NULL)
    check_ends(s, drops_endless);
  return true;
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
static void add_variable(struct setup *s, struct columns *c, struct ir_variable *v,
                         const struct ir_variable *own) {
  assert(strcmp(v->name, own->name) == 0);
  if (v->is_hidden || !uses_in_vector(s->model, v) ||
      !uses_in_vector(s->model->starts.setup, own))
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

static void tabulate(struct setup *s) {
  struct ir_model *m = s->model;
  const struct ir_model *setup = m->starts.setup;
  struct columns c = {0};
  for (uint32_t i = 0; i < setup->n_globals; i++)
    add_variable(s, &c, m->global[i], setup->global[i]);
  for (uint32_t i = 0; i < setup->n_channels; i++)
    add_channel(s, &c, m->channel[i], setup->channel[i]);
  int32_t *value = ARENA_ARRAY(m->arena, (size_t)s->outcomes.n * c.cell.n + 1, int32_t);
  m->starts =
      (struct ir_starts){NULL, s->outcomes.n, c.cell.n, c.cell.at, value, m->starts.fault};
  for (uint32_t i = 0; i < s->outcomes.n; i++)
    for (uint32_t k = 0; k < c.cell.n; k++)
      *value++ = value_at(s, s->outcomes.at[i].at, c.slot.at[k]);
}

static void close_native(void *native) {
  native_close(native);
}

bool starts_find(struct ir_model *m, bool drops_endless, struct diag *diag) {
  if (m->starts.setup == NULL)
    return true;
  const struct span span = m->starts.setup->active[0]->span;
  struct native_failure failure;
  struct native *native =
      native_open(m->starts.setup, &(struct native_options){.compiler = NATIVE_NONE},
                  arena_budget(m->arena), &failure);
  if (native == NULL && failure.is_limit)
    arena_fail(m->arena);
  if (native == NULL) {
    diag_error(diag, span, "'initially' cannot be run: %s", failure.why);
    return false;
  }
  struct setup s = {.model = m, .ts = native_ts(native), .arena = arena_open_nested(m->arena)};
  arena_at_close(s.arena, close_native, native);
  const bool fits = search(&s, drops_endless);
  if (fits) {
    tabulate(&s);
  } else {
    diag_error(diag, span, "'initially' has more than %s",
               s.n_steps > MAX_STEPS ? "16,777,216 steps" : "1,048,576 outcomes");
    diag_hint(diag, "let a process make some of its choices in its first steps");
  }
  arena_close(s.arena);
  return fits;
}
