/* oracle.c - see oracle.h. */
#include "search/symbolic/oracle.h"

#include "ts/starts.h"

#include "search/symbolic/labels.h"

#include "base/clock.h"
#include "ts/movers.h"

#include <string.h>

/* A batch has more rows than a state usually has events, since resuming repeats some work. */
enum { BATCH_BYTES = 1 << 16, MIN_ROWS = 8 };
enum { MAX_LISTED = 1024 }; /* only atomic sequences give a state exponentially many events */

static int32_t tick(void *diagrams) {
  clock_spend(CLOCK_TICK_NANOSECONDS);
  return atomic_load(((const struct diagrams *)diagrams)->stop);
}

void oracle_open(struct oracle *o, const struct ts *ts, const struct learner *l) {
  struct arena *arena = l->d->arena;
  const uint32_t stride = ts_stride(ts->shape), rows = MIN_ROWS + BATCH_BYTES / (stride + 64);
  o->ts = ts;
  o->learner = l;
  o->max_listed = l->stepper->has_inner_states ? MAX_LISTED : UINT32_MAX;
  o->row = arena_alloc(arena, stride + 8u);
  o->cells = ARENA_ARRAY(arena, stepper_cells(l->stepper), int32_t);
  o->batch = (struct ts_batch){
      .edge = ARENA_ARRAY(arena, rows, struct ts_edge),
      .rows = arena_array(arena, rows, stride + 8u),
      .stride = stride,
      .capacity = rows,
      .reached = ARENA_ARRAY(arena, ts_notes(ts->shape)->n_statements + 1u, uint8_t),
      .endless = ARENA_ARRAY(arena, ts_notes(ts->shape)->n_statements + 1u, uint8_t),
      .tick = tick,
      .context = l->d};
}

bool oracle_load(struct oracle *o, const int32_t *state) {
  const struct learner *l = o->learner;
  memcpy(o->cells, l->initial, stepper_cells(l->stepper) * sizeof *o->cells);
  for (uint32_t level = 0; level < l->d->n_levels; level++)
    o->cells[l->cell[level]] = state[level];
  if (stepper_is_inner(l->stepper, o->cells))
    return false;
  o->length = stepper_decode(l->stepper, o->cells, o->row);
  return true;
}

void oracle_load_row(struct oracle *o, const uint8_t *row, uint32_t length) {
  ts_copy(o->ts->shape, o->row, row, length);
  o->length = length;
}

void oracle_load_initial(struct oracle *o, uint32_t which) {
  o->length = ts_code(o->ts)->initial(o->ts, which, memset(o->row, 0, ts_stride(o->ts->shape)));
}

static uint32_t find_in_set(struct oracle *o, const int32_t *state) {
  const struct learner *l = o->learner;
  struct ts_starts *set = o->ts->shape->starts;
  const uint32_t *slot = o->ts->shape->start_slot;
  int32_t *value = ARENA_ARRAY(l->d->arena, set->n_cells + 1, int32_t);
  for (uint32_t i = 0; i < set->n_cells; i++)
    value[i] = slot[i] == TS_NONE ? 0 : state[l->level[slot[i]]];
  const uint32_t found = starts_find_number(
      set, value, slot, ARENA_ARRAY(l->d->arena, set->first_node[set->n_cells] + 1, bool));
  const uint32_t which = found == TS_NONE ? 0 : found;
  oracle_load_initial(o, which);
  return which;
}

uint32_t oracle_find_initial(struct oracle *o, const int32_t *state) {
  const struct learner *l = o->learner;
  if (o->ts->shape->start_slot != NULL)
    return find_in_set(o, state);
  for (uint32_t which = o->ts->shape->n_initial - 1; which > 0; which--) {
    uint32_t level = 0;
    oracle_load_initial(o, which);
    stepper_encode(l->stepper, o->row, o->cells);
    while (level < l->d->n_levels && o->cells[l->cell[level]] == state[level])
      level++;
    if (level == l->d->n_levels)
      return which;
  }
  oracle_load_initial(o, 0);
  return 0;
}

bool oracle_read(struct oracle *o, const uint8_t *row, int32_t *state) {
  const struct learner *l = o->learner;
  if (!stepper_encode(l->stepper, row, o->cells))
    return false;
  if (l->view != NULL && !l->view->apply(l->view, o->cells))
    return false;
  for (uint32_t i = 0; i < stepper_cells(l->stepper); i++)
    if (l->level[i] != TS_NONE)
      state[l->level[i]] = o->cells[i];
    else if (o->cells[i] != l->initial[i])
      return false;
  return true;
}

void oracle_note_fault(const struct oracle *o, const struct ts_edge *edge,
                       struct oracle_findings *found) {
  const struct ts_shape *shape = o->ts->shape;
  if (edge->fault + 1 == shape->no_slot_fault || o->errors_are_limits)
    found->needs_layout = true;
  else if (shape->fault[edge->fault].is_limit)
    found->meets_limit = true;
  else
    found->has_fault = true;
}

struct oracle_findings oracle_examine(struct oracle *o, enum oracle_extent extent,
                                      oracle_visit *visit, void *context) {
  const struct ts_code *code = ts_code(o->ts);
  struct ts_event cursor = {0, 0};
  uint32_t fault;
  struct oracle_findings found = {.is_deadlock = true,
                                  .violates =
                                      !o->ignores_properties &&
                                      code->violated(o->ts, o->row, o->length, 0, &fault) <
                                          o->ts->shape->n_properties};
  uint64_t listed = 0;
  for (bool more = true; more;) {
    o->batch.n = 0;
    more = code->successors(o->ts, o->row, o->length, &cursor, NULL, &o->batch) == TS_MORE;
    o->learner->d->work += cursor.choice; /* resuming passes over these again */
    dd_poll(o->learner->d);
    found.is_deadlock &= o->batch.n == 0;
    for (uint32_t i = 0; i < o->batch.n; i++) {
      found.is_partial = listed++ >= o->max_listed &&
                         (extent == ORACLE_BOUNDED || found.has_fault || found.needs_layout);
      if (found.is_partial)
        return found;
      if (o->batch.edge[i].kind != TS_FINE)
        oracle_note_fault(o, &o->batch.edge[i], &found);
      else if (visit != NULL &&
               !visit(context, &o->batch.edge[i], o->batch.rows + i * o->batch.stride))
        return found;
    }
  }
  found.is_deadlock = found.is_deadlock && !ts_is_valid_end(o->ts, o->row, o->length);
  return found;
}

static void close_movers(void *oracle) {
  struct oracle *o = oracle;
  movers_close(o->movers);
  o->movers = NULL;
}

static void note_label(void *oracle, uint32_t label) {
  ((struct oracle *)oracle)->moves[label] = true;
}

static void note_mover(void *oracle, const struct ts_mover *mover) {
  labels_of(((struct oracle *)oracle)->ts->shape, mover, note_label, oracle);
}

const bool *oracle_movers(struct oracle *o, struct ts_event event) {
  struct diagrams *d = o->learner->d;
  const uint32_t n = labels_count(o->ts->shape);
  if (o->moves == NULL) {
    arena_at_close(d->arena, close_movers, o);
    o->moves = ARENA_ARRAY(d->arena, n, bool);
  }
  if (o->movers == NULL)
    o->movers = movers_open(o->ts, d->budget);
  if (o->movers == NULL)
    dd_leave(d, DD_NO_MEMORY);
  memset(o->moves, 0, n * sizeof *o->moves);
  const struct ts_path *path = event.action & ORACLE_GUIDED ? &o->path.at[event.choice] : NULL;
  if (path == NULL)
    movers_of_event(o->movers, o->row, o->length, event, note_mover, o);
  for (uint32_t i = 0; path != NULL && i < path->n; i++) {
    const uint32_t at = path->first + i;
    if (i == 0 || !movers_omit(o->ts->shape, o->step.at[at - 1], o->step.at[at]))
      movers_of_action(o->movers, o->step.at[at], note_mover, o);
  }
  return o->moves;
}
