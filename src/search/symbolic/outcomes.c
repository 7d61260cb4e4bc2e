/* outcomes.c - see outcomes.h.
 *
 * One space saturates the model. The location has the top level, so the children of the reached
 * set are the states at each location, and that of the value 0 has those in which the process
 * has ended. The cells that are no part of an outcome, or are the same in all, are then set to
 * 0. That leaves the diagram of the others, which is copied.
 */
#include "search/symbolic/outcomes.h"

#include "search/symbolic/order.h"
#include "search/symbolic/space.h"

#include "base/pair_map.h"
#include "base/phase.h"

#include <string.h>

enum { SLICE_WORK = 1 << 20, MAX_LEVELS = 2048 /* the operations recurse on this stack */ };

static atomic_bool no_stop; /* poll() ends the work instead */

struct finder {
  struct space space; /* its roots `failing` and `images` serve as scratch */
  const struct outcomes_task *task;
  struct arena *arena;
  struct symbolic_options options;
  struct supports supports;
  uint32_t next_level;
  bool *varies; /* by level: it is a cell of the result */
  struct outcomes result;
};

/* ---- the reached states ---- */

static bool is_test(const struct supports *s, uint32_t action) {
  const struct ts_rows *writes = &s->stepper->shape->writes;
  for (uint32_t i = writes->start[action]; i < writes->start[action + 1]; i++)
    if (writes->item[i] >= s->stepper->shape->n_slots || s->is_variable[writes->item[i]])
      return false;
  return true;
}

/* The operands of a condition are steps of their own, so each is tied to the next in the text.
 */
static void link_tests(struct finder *f) {
  struct supports *s = &f->supports;
  const struct ts_shape *shape = s->stepper->shape;
  const uint32_t n = ts_notes(shape)->n_statements;
  struct support *test = ARENA_ARRAY(f->arena, n + 1, struct support);
  for (const struct support *e = s->at; e < s->at + s->n; e++)
    if (e->n > 0 && is_test(s, e->process))
      test[MIN_OF(shape->action[e->process].mover->statement, n)] = *e;
  for (uint32_t i = 0, last = TS_NONE; i < n; i++) {
    if (test[i].n > 0 && last != TS_NONE && last != test[i].cell[0]) {
      uint32_t *cell = ARENA_ARRAY(f->arena, 2, uint32_t);
      cell[0] = MIN_OF(last, test[i].cell[0]);
      cell[1] = MAX_OF(last, test[i].cell[0]);
      *ARENA_PUSH(f->arena, s) = (struct support){cell, 2, 0, test[i].weight};
    }
    last = test[i].n > 0 ? test[i].cell[0] : last;
  }
}

/* Every step uses the location, so that says nothing about the order. Random walks would seldom
 * pass the conditions, so the supports are the static ones. */
static const uint32_t *choose_order(struct finder *f, uint32_t *n_levels) {
  struct supports *s = &f->supports;
  supports_find(s, NULL, &no_stop, f->arena);
  s->is_variable[f->task->location] = false;
  for (struct support *e = s->at; e < s->at + s->n; e++) {
    uint32_t n = 0;
    for (uint32_t i = 0; i < e->n; i++)
      if (s->is_variable[e->cell[i]])
        e->cell[n++] = e->cell[i];
    e->n = n;
  }
  link_tests(f);
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->n; i++)
    if (s->at[i].n > 1)
      s->at[n++] = (struct support){s->at[i].cell, s->at[i].n, 0, s->at[i].weight};
  s->n = n;
  const uint32_t *others =
      order_make(&(struct orders){.supports = s, .stop = &no_stop, .arena = f->arena},
                 ORDER_LOOSE, n_levels);
  uint32_t *cell = ARENA_ARRAY(f->arena, *n_levels + 1, uint32_t);
  memcpy(cell + 1, others, *n_levels * sizeof *cell);
  cell[0] = f->task->location;
  s->is_variable[f->task->location] = true;
  ++*n_levels;
  return cell;
}

static void poll(void *finder) {
  struct finder *f = finder;
  if (phase_must_end() || f->space.d.work > f->task->max_work)
    dd_leave(&f->space.d, DD_STOPPED);
}

static void close_space(void *space) {
  space_close(space);
}

static bool open_space(struct finder *f) {
  const struct ts *ts = f->task->ts;
  uint8_t *row = arena_alloc(f->arena, ts_stride(ts->shape) + 8u);
  int32_t *initial = ARENA_ARRAY(f->arena, stepper_cells(ts->stepper), int32_t);
  uint32_t n_levels;
  ts_code(ts)->initial(ts, 0, row);
  stepper_encode(ts->stepper, row, initial);
  f->supports =
      (struct supports){.stepper = ts->stepper, .initial = initial, .is_static = true};
  const uint32_t *cell = choose_order(f, &n_levels);
  if (n_levels > MAX_LEVELS)
    return false;
  f->varies = ARENA_ARRAY(f->arena, n_levels, bool);
  f->space =
      (struct space){.ts = ts,
                     .options = &f->options,
                     .d = {.budget = arena_budget(f->arena),
                           .n_levels = n_levels,
                           .max_edges = DD_MAX,
                           .stop = &no_stop,
                           .poll = poll,
                           .poller = f},
                     .learner = {.stepper = ts->stepper,
                                 .initial = initial,
                                 .cell = cell,
                                 .is_variable = f->supports.is_variable,
                                 .usage = ARENA_ARRAY(f->arena, stepper_cells(ts->stepper),
                                                      struct cell_usage)},
                     .omits_signatures = true};
  arena_at_close(f->arena, close_space, &f->space);
  return space_open(&f->space) == DD_FINE;
}

static bool run(struct finder *f, void (*step)(void *)) {
  return dd_run(&f->space.d, step, f) == DD_FINE;
}

/* The states of a set at one value of the location. */
static dd part_at(struct diagrams *d, dd set, int32_t value) {
  const struct dd_edge edge = {value, set == DD_EMPTY ? DD_EMPTY : set_child(d, 0, set, value)};
  return edge.child == DD_EMPTY ? DD_EMPTY : dd_set(d, 0, &edge, 1);
}

/* An inner state is left to the explicit search. */
static void note_error(struct finder *f, dd set) {
  struct space *s = &f->space;
  uint64_t random = 0;
  const dd stored = questions_stored(&s->questions, set);
  set_draw(&s->d, stored != DD_EMPTY ? stored : set, &random, s->state);
  f->result.end = oracle_load(&s->oracle, s->state) ? OUTCOMES_ERROR : OUTCOMES_UNKNOWN;
}

static void find_fault(void *finder) {
  struct finder *f = finder;
  struct space *s = &f->space;
  const dd faulty =
      questions_faulty(&s->questions, saturation_reached(&s->saturation), DD_EMPTY);
  if (faulty != DD_EMPTY)
    note_error(f, faulty);
  s->learner.has_new_fault = false;
}

/* Sets `reached`, and in `deadlocks` the last states of all runs. */
static void find_ends(void *finder) {
  struct finder *f = finder;
  struct space *s = &f->space;
  struct edges e;
  s->reached = saturation_reached(&s->saturation);
  relations_update(&s->d, &s->learner.relations);
  s->deadlocks = set_without(&s->d, s->reached, learned(&s->learner, LEARNED_ENABLED));
  s->failing = s->images = s->deadlocks;
  if (s->deadlocks == DD_EMPTY) {
    note_error(f, s->route.initial);
    return;
  }
  for (edges_open(&e, &s->d, s->deadlocks, 0); e.at < e.end; e.at++) {
    if (e.at->value != 0 && f->task->is_stuck[e.at->value - 1]) {
      note_error(f, part_at(&s->d, s->deadlocks, e.at->value));
      return;
    }
    f->result.filter = e.at->value != 0 ? (uint32_t)e.at->value - 1 : TS_NONE;
  }
  if (part_at(&s->d, s->deadlocks, 0) == DD_EMPTY)
    note_error(f, s->deadlocks);
}

/* One step backwards from the states in `images`. Those in `failing` lead to an end. */
static void step_back(void *finder) {
  struct finder *f = finder;
  struct space *s = &f->space;
  const dd rest = set_minus(&s->d, s->reached, s->failing);
  const dd added = set_step(&s->d, BACKWARD, s->images, rest, learned_moves(&s->learner));
  if (added == DD_EMPTY && rest != DD_EMPTY)
    note_error(f, rest);
  s->failing = set_union(&s->d, s->failing, added);
  s->images = added;
}

/* False if it has found an error, or has met a limit. */
static bool explore(struct finder *f) {
  struct space *s = &f->space;
  while (!space_is_complete(s))
    if (space_continue(s, s->d.work + SLICE_WORK) != DD_FINE ||
        (s->learner.has_new_fault && !run(f, find_fault)) || f->result.end != OUTCOMES_FOUND)
      return false;
  if (!run(f, find_fault) || f->result.end != OUTCOMES_FOUND || !run(f, find_ends))
    return false;
  while (f->task->may_be_endless && s->images != DD_EMPTY && f->result.end == OUTCOMES_FOUND)
    if (!run(f, step_back))
      return false;
  return f->result.end == OUTCOMES_FOUND;
}

/* ---- the outcomes ---- */

static void take_ended(void *finder) {
  struct space *s = &((struct finder *)finder)->space;
  uint64_t random = 0;
  s->images = part_at(&s->d, s->deadlocks, 0);
  set_draw(&s->d, s->images, &random, s->state);
  s->failing = s->deadlocks = DD_EMPTY;
}

static dd relation_of(struct diagrams *d, uint32_t level, struct dd_arc arc) {
  arc.child = DD_FULL;
  return dd_node(d, DD_RELATION, level, &arc, 1);
}

static void project_level(void *finder) {
  struct finder *f = finder;
  struct space *s = &f->space;
  const uint32_t level = f->next_level, cell = s->learner.cell[level];
  const struct dd_arc same = {.low = s->state[level], .high = s->state[level]},
                      clear = {.low = INT32_MIN, .high = INT32_MAX, .sets = 1};
  f->varies[level] = cell < s->ts->shape->n_slots && f->task->is_kept[cell] &&
                     set_without(&s->d, s->images, relation_of(&s->d, level, same)) != DD_EMPTY;
  if (!f->varies[level])
    s->images = set_image(&s->d, s->images, relation_of(&s->d, level, clear));
}

static void count(void *finder) {
  struct space *s = &((struct finder *)finder)->space;
  if (!count_states(&s->d, s->images, &s->count))
    dd_leave(&s->d, DD_NO_MEMORY);
}

struct copy {
  struct arena *arena;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } node, first_node, first_edge, slot;
  struct {
    struct starts_edge *at;
    uint32_t n, capacity;
  } edge;
  struct pair_map number; /* of a set on a level */
};

/* Adds the edges of the last layer, whose children form the next one. */
static void copy_layer(struct finder *f, struct copy *c, uint32_t level) {
  const uint32_t end = c->node.n;
  struct edges e;
  for (uint32_t i = c->first_edge.n; i < end; i++) {
    *ARENA_PUSH(c->arena, &c->first_edge) = c->edge.n;
    for (edges_open(&e, &f->space.d, c->node.at[i], level); e.at < e.end; e.at++) {
      if (pair_map_find(&c->number, e.at->child, level) == PAIR_MAP_NONE) {
        pair_map_add(f->arena, &c->number, e.at->child, level, c->node.n);
        *ARENA_PUSH(f->arena, &c->node) = e.at->child;
      }
      *ARENA_PUSH(c->arena, &c->edge) =
          (struct starts_edge){e.at->value, pair_map_find(&c->number, e.at->child, level)};
    }
  }
  *ARENA_PUSH(c->arena, &c->first_node) = end;
  *ARENA_PUSH(c->arena, &c->slot) = f->space.learner.cell[level];
}

static void copy_set(struct finder *f, struct arena *arena) {
  struct copy c = {.arena = arena};
  *ARENA_PUSH(f->arena, &c.node) = f->space.images;
  *ARENA_PUSH(arena, &c.first_node) = 0;
  for (uint32_t level = 0; level < f->space.d.n_levels; level++)
    if (f->varies[level])
      copy_layer(f, &c, level);
  *ARENA_PUSH(arena, &c.first_edge) = c.edge.n;
  assert(c.first_edge.n == c.node.n);
  uint64_t *paths = ARENA_ARRAY(arena, c.node.n, uint64_t);
  paths[c.node.n - 1] = 1;
  for (uint32_t i = c.node.n - 1; i-- > 0;)
    for (uint32_t k = c.first_edge.at[i]; k < c.first_edge.at[i + 1]; k++)
      paths[i] += MIN_OF(paths[c.edge.at[k].child], UINT64_MAX - paths[i]);
  assert(paths[0] == f->space.count.states);
  struct ts_starts *set = f->result.set = ARENA_NEW(arena, struct ts_starts);
  *set = (struct ts_starts){.n_cells = c.slot.n,
                            .first_node = c.first_node.at,
                            .first_edge = c.first_edge.at,
                            .edge = c.edge.at,
                            .count = paths,
                            .digits = arena_printf(arena, "%s", f->space.count.digits)};
  if (!starts_are_listed(set))
    set->named = ARENA_ARRAY(arena, (size_t)STARTS_MAX_NAMED * set->n_cells, int32_t);
  f->result.slot = c.slot.at;
}

static bool take_outcomes(struct finder *f, struct arena *arena) {
  struct space *s = &f->space;
  const size_t bytes = stepper_cells(s->learner.stepper) * sizeof(int32_t);
  bool is_fine = run(f, take_ended);
  for (f->next_level = s->d.n_levels; is_fine && f->next_level-- > 0;)
    is_fine = run(f, project_level);
  if (!is_fine || !run(f, count))
    return false;
  oracle_load(&s->oracle, s->state);
  f->result.value = memcpy(arena_alloc(arena, bytes), s->oracle.cells, bytes);
  copy_set(f, arena);
  return true;
}

struct outcomes outcomes_find(const struct outcomes_task *task, struct arena *arena) {
  struct arena *own = arena_open_nested(arena);
  struct finder *f = ARENA_NEW(own, struct finder);
  f->task = task;
  f->arena = own;
  f->result.filter = TS_NONE;
  const bool is_found = task->ts->stepper->obstacle == NULL && open_space(f) && explore(f) &&
                        take_outcomes(f, arena);
  struct outcomes result = f->result;
  if (result.end == OUTCOMES_ERROR) {
    result.length = f->space.oracle.length;
    result.row = memcpy(arena_alloc(arena, result.length), f->space.oracle.row, result.length);
  } else if (!is_found) {
    result.end = OUTCOMES_UNKNOWN;
  }
  arena_close(own);
  arena_poll(arena);
  return result;
}
