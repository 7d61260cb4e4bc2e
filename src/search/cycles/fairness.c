/* fairness.c - weak and strong fairness of a component. See fairness.h.
 *
 * ts/movers.h defines when a process moves and when it is enabled. An exempt process counts as
 * never enabled. Goals belong to process slots: if the instance in a slot changes on a cycle,
 * each instance that is not exempt ends there, and so moves.
 *
 * Weak fairness: no process stays enabled forever without moving. A cycle through the whole
 * component is the best candidate, so it suffices that each process moves in some event of the
 * component or is disabled in some state. Enlarging a component never makes it unfair.
 *
 * Strong fairness: each process that is enabled infinitely often moves infinitely often. If a
 * process never moves within the component, no state that enables it is on a fair cycle. Those
 * states are removed, and the rest is decomposed into components again (Emerson and Lei 1987).
 */
#include "search/cycles/fairness.h"

#include "ts/movers.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/cut.h"

#include <string.h>

struct arc {
  uint64_t to, goals; /* marks, and the processes that move */
};

struct fair {
  struct worker *worker;
  enum search_fairness kind;
  uint32_t n_marks, n_processes;
  uint8_t *bit; /* [component of the state vector]: its goal bit, or NO_BIT */
  struct movers *movers;
  uint64_t cached, cached_enabled; /* a state of the region, and the processes enabled in it */
  /* The region as a graph, for strong fairness: */
  uint64_t n;
  struct arc *arc;
  uint64_t n_arcs, arcs_capacity;
  uint64_t *first, *enabled; /* [state]: its first arc; its enabled processes */
  uint8_t *outside;
  bool failed; /* memory ran out, so there is no answer */
};

#define NO_BIT 255u

/* ---- goals ---- */

uint32_t fair_processes(const struct ts_shape *shape) {
  uint32_t n = 0;
  for (uint32_t c = 0; c < shape->n_components; c++)
    n += movers_is_fair(shape, c) ? 1 : 0;
  return n;
}

uint64_t fair_goals(const struct fair *f) {
  return bits_lowest(f->n_marks + f->n_processes);
}

static uint64_t all_marks(const struct fair *f) {
  return bits_lowest(f->n_marks);
}

static uint64_t all_processes(const struct fair *f) {
  return fair_goals(f) & ~all_marks(f);
}

struct process_set {
  const uint8_t *bit;
  uint64_t goals;
};

static void add_process(void *context, const struct ts_mover *mover) {
  struct process_set *set = context;
  if (!mover->is_exempt && set->bit[mover->component] != NO_BIT)
    set->goals |= UINT64_C(1) << set->bit[mover->component];
}

uint64_t fair_movers(struct fair *f, const uint8_t *row, uint32_t length,
                     struct ts_event event) {
  struct process_set set = {f->bit, 0};
  movers_of_event(f->movers, row, length, event, add_process, &set);
  return set.goals;
}

uint64_t fair_disabled(struct fair *f, uint64_t i, const uint8_t *row, uint32_t length) {
  if (f->cached != i) {
    struct process_set set = {f->bit, 0};
    if (!movers_of_state(f->movers, row, length, add_process, &set))
      set.goals = all_processes(f); /* the search has stopped, and must accept no cycle */
    f->cached = i;
    f->cached_enabled = set.goals;
  }
  return all_processes(f) & ~f->cached_enabled;
}

/* The goals that an event meets: its marks, the processes that move and, with weak fairness,
 * those that are disabled. */
static uint64_t goals_of(void *context, uint64_t i, const uint8_t *row, uint32_t length,
                         const struct ts_edge *edge) {
  struct fair *f = context;
  const struct ts *ts = f->worker->search->ts;
  return ts_code(ts)->marks(ts, row, length, edge->event) |
         fair_movers(f, row, length, edge->event) |
         (f->kind == SEARCH_WEAK ? fair_disabled(f, i, row, length) : 0);
}

/* ---- weak ---- */

struct collection {
  struct fair *fair;
  uint64_t goals, enabled;
};

static bool collect_event(void *context, uint64_t from, uint64_t to, const uint8_t *row,
                          uint32_t length, const struct ts_edge *edge) {
  struct collection *c = context;
  const uint64_t movers = fair_movers(c->fair, row, length, edge->event);
  (void)from;
  c->enabled |= movers;
  if (to != REGION_NONE)
    c->goals |= movers;
  return true;
}

uint64_t fair_collect(struct fair *f, struct region *r, uint64_t from, uint64_t to,
                      uint64_t goals) {
  for (uint64_t i = from; i < to && goals != fair_goals(f); i++) {
    struct collection c = {.fair = f};
    if (!region_expand(r, i, collect_event, &c))
      break;
    goals |= c.goals | (all_processes(f) & ~c.enabled);
  }
  return goals;
}

/* ---- the region as a graph ---- */

static bool add_arc(void *context, uint64_t from, uint64_t to, const uint8_t *row,
                    uint32_t length, const struct ts_edge *edge) {
  struct fair *f = context;
  const struct ts *ts = f->worker->search->ts;
  const uint64_t movers = fair_movers(f, row, length, edge->event);
  f->enabled[from] |= movers;
  if (to == REGION_NONE)
    return true;
  if (f->n_arcs == f->arcs_capacity) {
    struct arc *more = array_grow(f->worker->search->budget, BUDGET_OTHER, f->arc,
                                  &f->arcs_capacity, sizeof *more);
    if (more == NULL)
      return false;
    f->arc = more;
  }
  f->arc[f->n_arcs++] =
      (struct arc){to, movers | ts_code(ts)->marks(ts, row, length, edge->event)};
  return true;
}

/* Builds the region's arcs in memory. False if the region is stopped or memory ran out. */
static bool make_graph(struct fair *f, struct region *r) {
  struct budget *budget = f->worker->search->budget;
  f->n = r->n;
  f->n_arcs = 0;
  f->first = budget_alloc(budget, BUDGET_OTHER, (f->n + 1) * sizeof *f->first);
  f->enabled = budget_alloc(budget, BUDGET_OTHER, (f->n + 1) * sizeof *f->enabled);
  f->outside = budget_alloc(budget, BUDGET_OTHER, f->n + 1);
  if (f->first == NULL || f->enabled == NULL || f->outside == NULL)
    return false;
  memset(f->enabled, 0, (f->n + 1) * sizeof *f->enabled);
  memset(f->outside, 0, f->n + 1);
  for (uint64_t i = 0; i < f->n; i++) {
    f->first[i] = f->n_arcs;
    if (!region_expand(r, i, add_arc, f))
      return false;
  }
  f->first[f->n] = f->n_arcs;
  return true;
}

void fair_release(struct fair *f, struct region *r) {
  struct budget *budget = f->worker->search->budget;
  budget_free(budget, BUDGET_OTHER, f->first, (f->n + 1) * sizeof *f->first);
  budget_free(budget, BUDGET_OTHER, f->enabled, (f->n + 1) * sizeof *f->enabled);
  budget_free(budget, BUDGET_OTHER, f->outside, f->n + 1);
  array_free(budget, BUDGET_OTHER, f->arc, f->arcs_capacity * sizeof *f->arc);
  f->arc = NULL;
  f->arcs_capacity = 0;
  f->first = NULL;
  f->enabled = NULL;
  f->outside = NULL;
  r->goals = NULL;
  r->outside = NULL;
}

/* ---- strong ---- */

static uint64_t first_of(const void *context, uint64_t state) {
  const struct fair *f = context;
  return f->first[state];
}

static uint64_t to_of(const void *context, uint64_t arc) {
  const struct fair *f = context;
  return f->arc[arc].to;
}

/* The enabled processes and the goals within one sub-component. */
struct summary {
  uint64_t enabled, goals;
  bool has_arc;
};

/* Fills of[k] for each sub-component k. p->part[i] is that of state i, or 0 if it was
 * removed. */
static void summarise(const struct fair *f, const struct scc_cut *p, struct summary *of) {
  memset(of, 0, (p->parts + 1) * sizeof *of);
  for (uint64_t i = 0; i < f->n; i++) {
    struct summary *s = &of[p->part[i]];
    if (p->part[i] == 0)
      continue;
    s->enabled |= f->enabled[i];
    for (uint64_t a = f->first[i]; a < f->first[i + 1]; a++)
      if (p->part[f->arc[a].to] == p->part[i]) {
        s->has_arc = true;
        s->goals |= f->arc[a].goals;
      }
  }
}

/* A state of a sub-component with a fair accepting cycle, or REGION_NONE. */
static uint64_t fair_state(const struct fair *f, const struct scc_cut *p,
                           const struct summary *of) {
  for (uint64_t i = 0; i < f->n; i++) {
    const struct summary *s = &of[p->part[i]];
    if (s->has_arc && ((all_marks(f) | s->enabled) & ~s->goals) == 0)
      return i;
  }
  return REGION_NONE;
}

/* Removes the states that are on no fair cycle of their sub-component, and merges the others
 * into part 1. False if none remain. */
static bool remove_unfair(const struct fair *f, struct scc_cut *p, const struct summary *of) {
  bool any = false;
  for (uint64_t i = 0; i < f->n; i++) {
    const struct summary *s = &of[p->part[i]];
    p->part[i] = s->has_arc && ((all_marks(f) | f->enabled[i]) & ~s->goals) == 0;
    any |= p->part[i] != 0;
  }
  p->parts = 1;
  return any;
}

/* Each round takes linear time and disables one more process in every part that remains. */
static bool find_part(struct fair *f, struct scc_cut *p, struct fair_cycle *cycle) {
  for (;;) {
    const size_t bytes = (p->parts + 1) * sizeof(struct summary);
    struct summary *of = budget_alloc(p->budget, BUDGET_OTHER, bytes);
    f->failed = of == NULL;
    if (f->failed)
      return false;
    summarise(f, p, of);
    const uint64_t start = fair_state(f, p, of);
    if (start != REGION_NONE)
      *cycle = (struct fair_cycle){start, all_marks(f) | of[p->part[start]].enabled};
    const bool continues = start == REGION_NONE && remove_unfair(f, p, of);
    budget_free(p->budget, BUDGET_OTHER, of, bytes);
    f->failed = continues && !cut_into_sccs(p, 1);
    if (!continues || f->failed)
      return start != REGION_NONE;
  }
}

/* True if the graph has a strongly fair accepting cycle. All states but those of its
 * sub-component are then marked `outside`. */
static bool find_strong_cycle(struct fair *f, struct fair_cycle *cycle) {
  struct budget *budget = f->worker->search->budget;
  struct scc_cut p = {
      .budget = budget, .n = f->n, .parts = 1, .context = f, .first = first_of, .to = to_of};
  p.part = budget_alloc(budget, BUDGET_OTHER, (f->n + 1) * sizeof *p.part);
  f->failed = p.part == NULL;
  if (f->failed)
    return false;
  for (uint64_t i = 0; i < f->n; i++)
    p.part[i] = 1;
  const bool found = find_part(f, &p, cycle);
  for (uint64_t i = 0; found && i < f->n; i++)
    f->outside[i] = p.part[i] != p.part[cycle->start];
  budget_free(budget, BUDGET_OTHER, p.part, (f->n + 1) * sizeof *p.part);
  return found;
}

/* ---- interface ---- */

/* Under weak fairness there always is one. */
bool fair_find_cycle(struct fair *f, struct region *r, struct fair_cycle *cycle) {
  *cycle = (struct fair_cycle){0, fair_goals(f)};
  f->cached = REGION_NONE;
  f->failed = f->kind == SEARCH_STRONG && !make_graph(f, r);
  const bool found = !f->failed && (f->kind == SEARCH_WEAK || find_strong_cycle(f, cycle));
  r->stopped |= f->failed;
  if (!found)
    return false;
  r->goals = goals_of;
  r->goal_context = f;
  r->outside = f->outside;
  return true;
}

void fair_close(struct fair *f) {
  if (f == NULL)
    return;
  struct budget *budget = f->worker->search->budget;
  const struct ts_shape *shape = f->worker->search->shape;
  budget_free(budget, BUDGET_OTHER, f->bit, shape->n_components + (size_t)1);
  movers_close(f->movers);
  budget_free(budget, BUDGET_OTHER, f, sizeof *f);
}

struct fair *fair_open(struct worker *w, enum search_fairness kind, int32_t (*tick)(void *)) {
  struct budget *budget = w->search->budget;
  const struct ts_shape *shape = w->search->shape;
  struct fair *f = budget_alloc(budget, BUDGET_OTHER, sizeof *f);
  if (f == NULL)
    return NULL;
  *f = (struct fair){
      .worker = w, .kind = kind, .n_marks = shape->n_marks, .cached = REGION_NONE};
  f->bit = budget_alloc(budget, BUDGET_OTHER, shape->n_components + (size_t)1);
  f->movers = movers_open(w->search->ts, budget);
  if (f->bit == NULL || f->movers == NULL) {
    fair_close(f);
    return NULL;
  }
  movers_allow_stop(f->movers, tick, w);
  for (uint32_t c = 0; c < shape->n_components; c++) {
    const bool has_goal = movers_is_fair(shape, c) && f->n_marks + f->n_processes < FAIR_GOALS;
    f->bit[c] = has_goal ? (uint8_t)(f->n_marks + f->n_processes++) : NO_BIT;
  }
  return f;
}
