/* region.c - finds paths and cycles among stored states by firing them again. See region.h. */
#include "search/cycles/region.h"

#include "search/fire.h"
#include "search/polling.h"

#include "base/array.h"
#include "ts/events.h"
#include "ts/product/product.h"

#include <string.h>

static size_t who_bytes(const struct region *r) {
  return (size_t)r->rows.batch.capacity * r->worker->search->shape->renamings->n_members;
}

bool region_open(struct region *r, struct worker *w) {
  struct search *s = w->search;
  r->worker = w;
  r->row = budget_alloc(s->budget, BUDGET_OTHER, ts_stride(s->shape));
  if (!rows_open(&r->rows, s->shape, s->budget, rows_max_events(s->shape)) || r->row == NULL)
    return false;
  if (r->maps != NULL)
    r->who = budget_alloc(s->budget, BUDGET_OTHER, who_bytes(r));
  return r->maps == NULL || r->who != NULL;
}

void region_close(struct region *r) {
  if (r->worker == NULL)
    return;
  struct search *s = r->worker->search;
  if (r->who != NULL)
    budget_free(s->budget, BUDGET_OTHER, r->who, who_bytes(r));
  r->who = NULL;
  rows_close(&r->rows, s->budget);
  budget_free(s->budget, BUDGET_OTHER, r->row, ts_stride(s->shape));
  r->row = NULL;
}

/* ---- the events of a state ---- */

uint32_t region_load(struct region *r, uint64_t i) {
  struct worker *w = r->worker;
  w->clock.work++;
  if (w->clock.work >= w->clock.next)
    worker_check_limits(w);
  r->stopped |= w->search->stop;
  return w->search->store_kind->get(w->store, r->ref(r->context, i), r->row);
}

static uint8_t *who_of(const struct region *r, uint32_t k) {
  return r->who + (size_t)k * r->worker->search->shape->renamings->n_members;
}

/* Like ts_events_next_batch(). With maps, it renames the successors itself, to learn how. */
static bool fire_batch(struct region *r, struct ts_events *events) {
  struct ts_batch *batch = &r->rows.batch;
  batch->keeps_names = r->maps != NULL;
  const bool has_batch = ts_events_next_batch(events);
  batch->keeps_names = 0;
  if (has_batch && r->maps != NULL)
    ts_product_rename(r->worker->search->shape, events->state, batch, 0, r->who);
  return has_batch;
}

bool region_expand(struct region *r, uint64_t i, region_visit *visit, void *context) {
  struct worker *w = r->worker;
  struct search *s = w->search;
  const uint32_t length = s->store_kind->get(w->store, r->ref(r->context, i), r->row);
  struct ts_events events = ts_events_of(s->ts, r->row, length, &r->rows.batch);
  r->rows.batch.tick = worker_tick;
  r->rows.batch.context = w;
  while (fire_batch(r, &events)) {
    worker_find(w, &r->rows, r->row, length);
    w->clock.work += r->rows.batch.n + 1;
    for (uint32_t k = 0; k < r->rows.batch.n; k++) {
      uint64_t to = REGION_NONE;
      if (r->rows.answer[k] == STORE_OLD)
        to = r->index(r->context, r->rows.ref[k]);
      if (to != REGION_NONE && r->outside != NULL && r->outside[to])
        to = REGION_NONE;
      if (to != REGION_NONE && r->maps != NULL &&
          (r->map = goal_maps_find(r->maps, who_of(r, k))) == TS_NONE) {
        r->stopped = true;
        return false;
      }
      if (!visit(context, i, to, r->row, length, &r->rows.batch.edge[k]))
        return false;
    }
  }
  if (w->clock.work >= w->clock.next)
    worker_check_limits(w);
  r->stopped |= s->stop;
  return !r->stopped;
}

/* ---- paths ---- */

bool region_add(struct region *r, struct region_path *path, struct ts_event event) {
  if (path->n == path->capacity) {
    struct ts_event *more = array_grow(r->worker->search->budget, BUDGET_OTHER, path->at,
                                       &path->capacity, sizeof *more);
    if (more == NULL) {
      r->stopped = true;
      return false;
    }
    path->at = more;
  }
  path->at[path->n++] = event;
  return true;
}

void region_path_free(struct region *r, struct region_path *path) {
  array_free(r->worker->search->budget, BUDGET_OTHER, path->at,
             path->capacity * sizeof *path->at);
  *path = (struct region_path){0};
}

/* How a state was reached. */
struct step {
  uint64_t state, previous; /* the latter is an index among the steps */
  struct ts_event event;
  uint64_t wanted[]; /* the carried goals that were new in the state, by their names there */
};

/* A breadth-first search for a state, or for an event that meets a wanted goal. If events
 * rename the goals, the search *carries* them, and enters a state again if it brings new ones.
 */
struct walk {
  struct region *region;
  uint64_t to; /* the target state, or REGION_NONE */
  const uint64_t *wanted;
  uint32_t words, carried; /* of `wanted`; the latter is 0 if no goals are carried */
  uint8_t *steps;
  uint64_t n, capacity, current;
  uint8_t *is_reached; /* by state */
  uint64_t *brought;   /* by state: the carried goals with which it was reached */
  bool found;          /* by the last step */
};

static size_t step_bytes(const struct walk *w) {
  return sizeof(struct step) + w->carried * sizeof(uint64_t);
}

static struct step *step_at(const struct walk *w, uint64_t i) {
  return (struct step *)(void *)(w->steps + i * step_bytes(w));
}

/* Appends a step from the current one, if it brings something new or ends the search. If memory
 * runs out, it stops the region and returns false. */
static bool add_step(struct walk *w, uint64_t state, struct ts_event event,
                     const uint64_t *goals) {
  if (w->n == w->capacity) {
    uint8_t *more = array_grow(w->region->worker->search->budget, BUDGET_OTHER, w->steps,
                               &w->capacity, step_bytes(w));
    w->region->stopped |= more == NULL;
    if (more == NULL)
      return false;
    w->steps = more;
  }
  struct step *step = step_at(w, w->n);
  bool is_new = !w->is_reached[state];
  *step = (struct step){state, w->current, event};
  for (uint32_t i = 0; i < w->carried; i++) {
    uint64_t *brought = &w->brought[state * w->carried + i];
    step->wanted[i] = goals[i] & ~*brought;
    *brought |= goals[i];
    is_new |= step->wanted[i] != 0;
  }
  w->is_reached[state] = 1;
  w->n += is_new || w->found ? 1 : 0;
  return true;
}

static void goals_of(struct region *r, uint64_t from, const uint8_t *row, uint32_t length,
                     const struct ts_edge *edge, uint64_t *met) {
  const struct ts *ts = r->worker->search->ts;
  if (r->goals != NULL)
    r->goals(r->goal_context, from, row, length, edge, met);
  else
    met[0] = ts_code(ts)->marks(ts, row, length, edge->event);
}

/* The visitor of the breadth-first search: ends it at the target or a wanted goal, and
 * otherwise queues a new state. */
static bool reach(void *context, uint64_t from, uint64_t to, const uint8_t *row,
                  uint32_t length, const struct ts_edge *edge) {
  struct walk *w = context;
  const uint64_t *wanted = w->carried > 0 ? step_at(w, w->current)->wanted : w->wanted;
  uint64_t goals[REGION_WORDS] = {0};
  if (to == REGION_NONE)
    return true;
  w->found = to == w->to;
  if (w->words > 0)
    goals_of(w->region, from, row, length, edge, goals);
  for (uint32_t i = 0; i < w->words; i++)
    w->found |= (goals[i] & wanted[i]) != 0;
  if (w->carried > 0)
    goal_maps_apply(w->region->maps, w->region->map, wanted, goals);
  return add_step(w, to, edge->event, goals) && !w->found;
}

/* Appends the events that lead to the last step. */
static bool write_path(const struct walk *w, struct region_path *path) {
  const uint64_t begin = path->n;
  for (uint64_t i = w->n - 1; i != 0; i = step_at(w, i)->previous)
    if (!region_add(w->region, path, step_at(w, i)->event))
      return false;
  for (uint64_t a = begin, b = path->n; a + 1 < b; a++, b--) {
    const struct ts_event event = path->at[a];
    path->at[a] = path->at[b - 1];
    path->at[b - 1] = event;
  }
  return true;
}

/* Appends a shortest nonempty path from `from` to what the walk looks for. */
static bool add_leg(struct walk w, uint64_t from, struct region_path *path) {
  static const uint64_t none[REGION_WORDS];
  struct region *r = w.region;
  struct budget *budget = r->worker->search->budget;
  w.wanted = w.wanted != NULL ? w.wanted : none;
  w.carried = r->maps != NULL ? w.words : 0;
  const size_t bytes = r->n * (w.carried * sizeof *w.brought + 1);
  w.brought = budget_alloc(budget, BUDGET_OTHER, bytes);
  bool fine = w.brought != NULL;
  if (fine) {
    w.is_reached = (uint8_t *)(w.brought + r->n * w.carried);
    fine = add_step(&w, from, (struct ts_event){0, 0}, w.wanted);
  }
  for (; fine && w.current < w.n && !w.found && !r->stopped; w.current++)
    (void)region_expand(r, step_at(&w, w.current)->state, reach, &w);
  fine = fine && w.found && !r->stopped && write_path(&w, path);
  budget_free(budget, BUDGET_OTHER, w.brought, bytes);
  array_free(budget, BUDGET_OTHER, w.steps, w.capacity * step_bytes(&w));
  r->stopped |= !fine;
  return fine;
}

bool region_walk(struct region *r, uint64_t from, uint64_t to, struct region_path *path) {
  return from == to || add_leg((struct walk){.region = r, .to = to}, from, path);
}

/* Follows a path, with the goals that it has yet to meet. */
struct following {
  struct region *region;
  struct ts_event event; /* the next one */
  uint64_t at, missing[REGION_WORDS];
  uint32_t words;
};

static bool follow(void *context, uint64_t from, uint64_t to, const uint8_t *row,
                   uint32_t length, const struct ts_edge *edge) {
  struct following *f = context;
  uint64_t goals[REGION_WORDS] = {0};
  if (edge->event.action != f->event.action || edge->event.choice != f->event.choice)
    return true;
  assert(to != REGION_NONE);
  goals_of(f->region, from, row, length, edge, goals);
  for (uint32_t i = 0; i < f->words; i++)
    f->missing[i] = goals[i] = f->missing[i] & ~goals[i];
  if (f->region->maps != NULL)
    goal_maps_apply(f->region->maps, f->region->map, goals, f->missing);
  f->at = to;
  return false;
}

static bool is_missing(const struct following *f) {
  for (uint32_t i = 0; i < f->words; i++)
    if (f->missing[i] != 0)
      return true;
  return false;
}

bool region_cycle(struct region *r, uint64_t start, const uint64_t *goals, uint32_t words,
                  struct region_path *path) {
  const uint64_t first = path->n;
  struct following f = {.region = r, .at = start, .words = words};
  memcpy(f.missing, goals, words * sizeof *goals);
  while (is_missing(&f) && !r->stopped) {
    uint64_t i = path->n;
    if (!add_leg(
            (struct walk){.region = r, .to = REGION_NONE, .wanted = f.missing, .words = words},
            f.at, path))
      return false;
    for (; i < path->n && !r->stopped; i++) {
      f.event = path->at[i];
      (void)region_expand(r, f.at, follow, &f);
    }
  }
  return !r->stopped && ((f.at == start && path->n > first) ||
                         add_leg((struct walk){.region = r, .to = start}, f.at, path));
}
