/* region.c - finds paths and cycles among stored states by firing them again. See region.h. */
#include "search/cycles/region.h"

#include "search/fire.h"
#include "search/polling.h"

#include "base/array.h"
#include "ts/events.h"

bool region_open(struct region *r, struct worker *w) {
  struct search *s = w->search;
  r->worker = w;
  r->row = budget_alloc(s->budget, BUDGET_OTHER, ts_stride(s->shape));
  return rows_open(&r->rows, s->shape, s->budget, rows_max_events(s->shape)) && r->row != NULL;
}

void region_close(struct region *r) {
  if (r->worker == NULL)
    return;
  struct search *s = r->worker->search;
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

bool region_expand(struct region *r, uint64_t i, region_visit *visit, void *context) {
  struct worker *w = r->worker;
  struct search *s = w->search;
  const uint32_t length = s->store_kind->get(w->store, r->ref(r->context, i), r->row);
  struct ts_events events = ts_events_of(s->ts, r->row, length, &r->rows.batch);
  r->rows.batch.tick = worker_tick;
  r->rows.batch.context = w;
  while (ts_events_next_batch(&events)) {

    worker_find(w, &r->rows, r->row, length);
    w->clock.work += r->rows.batch.n + 1;
    for (uint32_t k = 0; k < r->rows.batch.n; k++) {
      uint64_t to = REGION_NONE;
      if (r->rows.answer[k] == STORE_OLD)
        to = r->index(r->context, r->rows.ref[k]);
      if (to != REGION_NONE && r->outside != NULL && r->outside[to])
        to = REGION_NONE;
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

/* How a state was first reached. */
struct step {
  uint64_t from; /* REGION_NONE if it has not been reached */
  struct ts_event event;
};

/* A breadth-first search for a state, or for an event that meets a wanted goal. */
struct walk {
  struct region *region;
  struct step *step;
  uint64_t *queue, n;
  uint64_t to;       /* the target state, or REGION_NONE */
  uint64_t wanted;   /* goals */
  uint64_t last, at; /* if found: the final `event` leads from `last` to `at` */
  struct ts_event event;
  bool found;
};

static uint64_t goals_of(struct region *r, uint64_t from, const uint8_t *row, uint32_t length,
                         const struct ts_edge *edge) {
  const struct ts *ts = r->worker->search->ts;
  return r->goals != NULL ? r->goals(r->goal_context, r->word, from, row, length, edge)
                          : ts_code(ts)->marks(ts, row, length, edge->event);
}

/* The visitor of the breadth-first search: ends it at the target or a wanted goal, and
 * otherwise queues a new state. */
static bool reach(void *context, uint64_t from, uint64_t to, const uint8_t *row,
                  uint32_t length, const struct ts_edge *edge) {
  struct walk *w = context;
  if (to == REGION_NONE)
    return true;
  if (to == w->to ||
      (w->wanted != 0 && (goals_of(w->region, from, row, length, edge) & w->wanted) != 0)) {
    w->found = true;
    w->last = from;
    w->at = to;
    w->event = edge->event;
    return false;
  }
  if (w->step[to].from == REGION_NONE) {
    w->step[to] = (struct step){from, edge->event};
    w->queue[w->n++] = to;
  }
  return true;
}

/* Appends the path that the search found from `from`, including its final event. */
static bool write_path(struct walk *w, uint64_t from, struct region_path *path) {
  struct region *r = w->region;
  const uint64_t begin = path->n;
  if (!region_add(r, path, w->event))
    return false;
  for (uint64_t i = w->last; i != from; i = w->step[i].from)
    if (!region_add(r, path, w->step[i].event))
      return false;
  for (uint64_t a = begin, b = path->n; a + 1 < b; a++, b--) {
    const struct ts_event event = path->at[a];
    path->at[a] = path->at[b - 1];
    path->at[b - 1] = event;
  }
  return true;
}

/* Appends a shortest nonempty path to the state `to`, or through an event that meets a wanted
 * goal. *at is the state where it ends. */
static bool add_leg(struct region *r, uint64_t from, uint64_t to, uint64_t wanted,
                    struct region_path *path, uint64_t *at) {
  struct budget *budget = r->worker->search->budget;
  struct walk w = {.region = r, .to = to, .wanted = wanted};
  w.step = budget_alloc(budget, BUDGET_OTHER, r->n * sizeof *w.step);
  w.queue = budget_alloc(budget, BUDGET_OTHER, (r->n + 1) * sizeof *w.queue);
  bool fine = w.step != NULL && w.queue != NULL;
  for (uint64_t i = 0; fine && i < r->n; i++)
    w.step[i].from = REGION_NONE;
  if (fine)
    w.queue[w.n++] = from;
  if (fine)
    w.step[from].from = from;
  for (uint64_t i = 0; fine && i < w.n && !w.found && !r->stopped; i++)
    (void)region_expand(r, w.queue[i], reach, &w);
  fine = fine && w.found && write_path(&w, from, path);
  *at = w.at;
  budget_free(budget, BUDGET_OTHER, w.step, r->n * sizeof *w.step);
  budget_free(budget, BUDGET_OTHER, w.queue, (r->n + 1) * sizeof *w.queue);
  r->stopped |= !fine;
  return fine;
}

bool region_walk(struct region *r, uint64_t from, uint64_t to, struct region_path *path) {
  uint64_t at;
  return from == to || add_leg(r, from, to, 0, path, &at);
}

/* Finds one event among a state's successors, and collects its goals and target. */
struct following {
  struct region *region;
  struct ts_event event;
  uint64_t goals, to;
  bool found;
};

static bool follow(void *context, uint64_t from, uint64_t to, const uint8_t *row,
                   uint32_t length, const struct ts_edge *edge) {
  struct following *f = context;
  if (edge->event.action != f->event.action || edge->event.choice != f->event.choice)
    return true;
  f->goals |= goals_of(f->region, from, row, length, edge);
  f->to = to;
  f->found = true;
  return false;
}

/* The goals met by the path's events from index `begin` on, starting in state `at`. */
static uint64_t goals_along(struct region *r, uint64_t at, const struct region_path *path,
                            uint64_t begin) {
  struct following f = {.region = r};
  for (uint64_t i = begin; i < path->n && !r->stopped; i++) {
    f.event = path->at[i];
    f.found = false;
    (void)region_expand(r, at, follow, &f);
    if (!f.found)
      break;
    at = f.to;
  }
  return f.goals;
}

bool region_cycle(struct region *r, uint64_t start, const uint64_t *goals, uint32_t words,
                  struct region_path *path) {
  const uint64_t first = path->n;
  uint64_t at = start;
  for (r->word = 0; r->word < words; r->word++) {
    uint64_t missing = goals[r->word] & ~goals_along(r, start, path, first);
    while (missing != 0 && !r->stopped) {
      const uint64_t from = at, begin = path->n;
      if (!add_leg(r, from, REGION_NONE, missing, path, &at))
        return false;
      missing &= ~goals_along(r, from, path, begin);
    }
  }
  return !r->stopped &&
         ((at == start && path->n > first) || add_leg(r, at, start, 0, path, &at));
}
