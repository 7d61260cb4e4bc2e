/* around.c - explores a counterexample's neighbourhood breadth-first, as far as memory allows.
 * See around.h. */
#include "search/shorten/around.h"

#include "search/cycles/fairness.h"
#include "search/error/trail.h"
#include "search/fire.h"
#include "search/polling.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/clock.h"

#include <string.h>

enum {
  RESERVE_PER_STATE = 120, /* bytes per known state that are left free for nearest.c */
  FAIR_FACTOR = 3, /* multiplies the cost: an event's movers are found by firing it again */
  MAX_ARCS = 8000000
};

bool around_open(struct around *a, struct worker *w, uint64_t max_cost) {
  struct search *s = w->search;
  const struct store_config config = {.shape = s->shape, .budget = s->budget};
  *a = (struct around){.worker = w, .kind = store_by_name("full"), .max_cost = max_cost};
  a->store = a->kind->open(&config);
  a->work = a->store == NULL ? NULL : a->kind->begin(a->store);
  a->row = budget_alloc(s->budget, BUDGET_OTHER, ts_stride(s->shape));
  a->first = array_grow(s->budget, BUDGET_OTHER, NULL, &a->firsts_capacity, sizeof *a->first);
  return rows_open(&a->rows, s->shape, s->budget, rows_max_events(s->shape)) &&
         a->work != NULL && a->row != NULL && a->first != NULL;
}

void around_close(struct around *a) {
  struct search *s = a->worker->search;
  rows_close(&a->rows, s->budget);
  budget_free(s->budget, BUDGET_OTHER, a->row, ts_stride(s->shape));
  array_free(s->budget, BUDGET_OTHER, a->first, a->firsts_capacity * sizeof *a->first);
  array_free(s->budget, BUDGET_OTHER, a->arc, a->arcs_capacity * sizeof *a->arc);
  array_free(s->budget, BUDGET_OTHER, a->goals, a->goals_capacity * sizeof *a->goals);
  if (a->work != NULL)
    a->kind->end(a->work);
  if (a->store != NULL)
    a->kind->close(a->store);
}

/* ---- single states ---- */

static void set_row(struct around *a, const uint8_t *state, uint32_t length) {
  rows_set(&a->rows, state, length, hash_raw(a->worker->search->hash, state, length));
}

/* Numbers must stay below the bit AROUND_MARKED; stopping at half of it leaves space for the
 * successors of the last state. */
uint32_t around_add(struct around *a, const uint8_t *state, uint32_t length) {
  set_row(a, state, length);
  if (a->n >= AROUND_MARKED / 2 || a->kind->put(a->work, &a->rows, 0, 1) == 0)
    return AROUND_NONE;
  a->n += a->rows.answer[0] == STORE_NEW ? 1 : 0;
  a->level_end = a->n;
  return (uint32_t)a->rows.ref[0];
}

uint32_t around_find(struct around *a, const uint8_t *state, uint32_t length) {
  set_row(a, state, length);
  a->kind->find(a->work, &a->rows, 0, 1);
  return a->rows.answer[0] == STORE_OLD ? (uint32_t)a->rows.ref[0] : AROUND_NONE;
}

/* ---- expansion ---- */

/* Records the goals of the next arc. False if memory ran out. */
static bool add_goals(struct around *a, uint32_t length, struct ts_event event,
                      uint64_t marks) {
  const struct search *s = a->worker->search;
  if (a->n_arcs == a->goals_capacity) {
    struct around_goals *more =
        array_grow(s->budget, BUDGET_OTHER, a->goals, &a->goals_capacity, sizeof *more);
    if (more == NULL)
      return false;
    a->goals = more;
  }
  struct around_goals *g = &a->goals[a->n_arcs];
  *g = (struct around_goals){marks | a->pairs.met,
                             bits_lowest(s->shape->n_marks) | a->pairs.due};
  if (a->fair != NULL) {
    const uint64_t disabled = fair_disabled(a->fair, a->fired, a->row, length);
    g->met |= fair_event(a->fair, a->row, length, event).taken |
              (fair_weak_goals(a->fair) & disabled);
    g->due |= fair_goals(a->fair) & ~disabled;
  }
  return true;
}

/* Stores the successors of the state in a->row and records their arcs. False if memory ran
 * out. */
static bool add_rows(struct around *a, uint32_t length) {
  const struct search *s = a->worker->search;
  struct rows *rows = &a->rows;
  worker_hash_states(a->worker, rows, a->row, length);
  const uint32_t n = rows->batch.n, put = a->kind->put(a->work, rows, 0, n);
  for (uint32_t i = 0; i < put; i++) /* counted first, in case the arcs do not fit */
    a->n += rows->answer[i] == STORE_NEW ? 1 : 0;
  for (uint32_t i = 0; i < put; i++) {
    const struct ts_event event = rows->batch.edge[i].event;
    if (a->n_arcs == a->arcs_capacity) {
      struct around_arc *more =
          array_grow(s->budget, BUDGET_OTHER, a->arc, &a->arcs_capacity, sizeof *more);
      if (more == NULL)
        return false;
      a->arc = more;
    }
    const uint64_t marks =
        s->shape->n_marks > 0 ? ts_code(s->ts)->marks(s->ts, a->row, length, event) : 0;
    if (a->has_goals && !add_goals(a, length, event, marks))
      return false;
    a->arc[a->n_arcs++] =
        (struct around_arc){(uint32_t)rows->ref[i] | (marks & 1 ? AROUND_MARKED : 0), event};
  }
  return put == n;
}

static bool is_spent(struct around *a) {
  return around_cost(a) / 2 >= a->max_cost ||
         a->ticks * CLOCK_TICK_NANOSECONDS / 2 >= a->max_cost;
}

static int32_t spend_tick(void *around) {
  struct around *a = around;
  a->ticks++;
  return worker_tick_overdue(a->worker) || is_spent(a);
}

struct ts_events around_events(struct around *a, uint32_t length) {
  struct ts_batch *batch = &a->rows.batch;
  batch->effort = &a->stats.inner;
  batch->tick = spend_tick;
  batch->context = a;
  return ts_events_of(a->worker->search->ts, a->row, length, batch);
}

bool around_next_batch(struct around *a, struct ts_events *events) {
  const bool is_resumed =
      events->status == TS_MORE && (events->cursor.action | events->cursor.choice) != 0;
  if (is_resumed && (is_spent(a) || worker_is_overdue(a->worker)))
    events->status = TS_STOPPED;
  return ts_events_next_batch(events);
}

/* Removes the rows of events at which a run ends. */
static void drop_faults(struct around *a) {
  struct ts_batch *batch = &a->rows.batch;
  uint32_t kept = 0;
  for (uint32_t i = 0; i < batch->n; i++) {
    if (search_ends_run(a->worker->search, &batch->edge[i]))
      continue;
    if (kept < i) {
      batch->edge[kept] = batch->edge[i];
      memcpy(batch->rows + kept * batch->stride, batch->rows + i * batch->stride,
             batch->stride);
    }
    kept++;
  }
  batch->n = kept;
}

/* Fires all events of the next state to expand, whose number is a->fired. */
static bool fire(struct around *a) {
  const uint32_t length = a->kind->get(a->work, a->fired, a->row);
  if (search_stops_in(a->worker->search, a->row, length))
    return true;
  if (a->has_goals && search_n_pairs(a->worker->search) > 0) {
    struct around_goals own = {0, 0};
    premises_read(a->worker->search->ts, a->row, length, &own.due, &own.met);
    a->pairs = (struct around_goals){own.met << a->first_pair, own.due << a->first_pair};
  }
  struct ts_events events = around_events(a, length);
  events.skip = a->skip;
  while (around_next_batch(a, &events)) {
    drop_faults(a);
    if (!add_rows(a, length))
      return false;
  }
  return !ts_events_are_stopped(&events);
}

uint64_t around_cost(const struct around *a) {
  return search_cost(a->worker->search->shape, &a->stats, a->fired + a->n_arcs) *
         (a->fair != NULL ? FAIR_FACTOR : 1);
}

/* True if another state may be expanded: the size limits hold, enough memory is left for
 * searching the graph, and the user has not interrupted. */
static bool can_expand(struct around *a) {
  struct budget *budget = a->worker->search->budget;
  const uint64_t limit = budget_limit(budget), used = budget_used_all(budget);
  if (a->n_arcs >= MAX_ARCS || a->n >= AROUND_MARKED / 2 || around_cost(a) >= a->max_cost)
    return false;
  if (worker_is_overdue(a->worker) || used > limit || limit - used < RESERVE_PER_STATE * a->n)
    return false;
  if (a->fired + 1 < a->firsts_capacity)
    return true;
  uint64_t *more =
      array_grow(budget, BUDGET_OTHER, a->first, &a->firsts_capacity, sizeof *more);
  if (more != NULL)
    a->first = more;
  return more != NULL;
}

/* The arcs of a state that could not be finished are dropped. */
void around_explore(struct around *a, uint64_t fired, uint32_t levels) {
  while (!a->stopped && a->fired < fired && !around_is_done(a, levels)) {
    const bool fine = can_expand(a) && fire(a);
    if (!fine) {
      a->stopped = true;
      a->n_arcs = a->first[a->fired];
      break;
    }
    a->first[++a->fired] = a->n_arcs;
    if (a->fired == a->level_end) {
      a->level++;
      a->level_end = a->n;
    }
  }
}
