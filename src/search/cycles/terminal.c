/* terminal.c - analyses the terminal strongly connected components, which no event leaves.
 *
 * They decide properties of Petri nets such as liveness and reversibility. All states are first
 * visited breadth-first. Tarjan's algorithm then fires them again, so only the arcs on its
 * stack are kept. Of the components with a flaw, the one with the earliest state is reported,
 * and the parent links give a shortest trail to that state.
 *
 * States are known by their numbers in the store. `live` is Tarjan's stack of the states whose
 * component is not complete.
 */
#include "search/engine.h"

#include "search/cycles/region.h"
#include "search/polling.h"

#include "base/array.h"

/* The rank of a state whose component is complete; also stands for no state. */
#define DONE UINT32_MAX

struct numbers {
  uint32_t *at;
  uint64_t n, capacity;
};

struct frame {      /* a state on the path */
  uint64_t targets; /* where its untried successors begin in analysis.targets */
  uint32_t rank, low;
  bool leaves; /* an event from here or below leads into a complete component */
};

struct analysis {
  struct worker *worker;
  const struct search_terminal *checks;
  struct region region;
  uint32_t *rank; /* [state]: 0 if unseen, its position in `live` plus 1, or DONE */
  struct numbers live, targets;
  struct frame *frame;
  uint64_t depth, frames_capacity;
  uint32_t flaw, flawed; /* the flaw to report so far, and the first state of its component */
};

static uint64_t identity(void *, uint64_t number) {
  return number;
}

static bool push(struct analysis *a, struct numbers *list, uint64_t number) {
  if (list->n == list->capacity) {
    uint32_t *more = array_grow(a->worker->search->budget, BUDGET_OPEN, list->at,
                                &list->capacity, sizeof *more);
    if (more == NULL)
      return false;
    list->at = more;
  }
  list->at[list->n++] = (uint32_t)number;
  return true;
}

/* Handles an event from the top of the path to a state that was already seen. */
static void visit_seen(struct analysis *a, uint32_t rank) {
  struct frame *top = &a->frame[a->depth - 1];
  top->leaves |= rank == DONE;
  top->low = MIN_OF(rank, top->low);
}

static bool note_target(void *context, uint64_t, uint64_t to, const uint8_t *, uint32_t,
                        const struct ts_edge *) {
  struct analysis *a = context;
  if (a->rank[to] == 0)
    return push(a, &a->targets, to);
  visit_seen(a, a->rank[to]);
  return true;
}

/* Pushes an unseen state on the path and on `live`, and lists its unseen successors in
 * `targets`. */
static bool enter(struct analysis *a, uint32_t state) {
  if (a->depth == a->frames_capacity) {
    struct frame *more = array_grow(a->worker->search->budget, BUDGET_OPEN, a->frame,
                                    &a->frames_capacity, sizeof *more);
    if (more == NULL)
      return false;
    a->frame = more;
  }
  if (!push(a, &a->live, state))
    return false;
  const uint32_t rank = (uint32_t)a->live.n;
  a->rank[state] = rank;
  a->frame[a->depth++] = (struct frame){a->targets.n, rank, rank, false};
  return region_expand(&a->region, state, note_target, a);
}

static const uint8_t *state_of(struct analysis *a, uint64_t state) {
  struct worker *w = a->worker;
  w->clock.work++;
  if (w->clock.work >= w->clock.next)
    worker_check_limits(w);
  w->search->store_kind->get(w->store, state, a->region.row);
  return a->region.row;
}

/* Checks the terminal component that consists of the live states from this position on. */
static void check_component(struct analysis *a, uint64_t from) {
  uint32_t first = DONE;
  for (uint64_t i = from; i < a->live.n && !a->worker->search->stop; i++) {
    first = MIN_OF(a->live.at[i], first);
    a->checks->add(a->checks->context, state_of(a, a->live.at[i]));
  }
  const uint32_t flaw =
      a->worker->search->stop ? TS_NONE : a->checks->judge(a->checks->context);
  if (flaw != TS_NONE && first < a->flawed) {
    a->flaw = flaw;
    a->flawed = first;
  }
}

/* Backtracks from the top frame. If it is the root of a component, that is complete, and is
 * terminal unless an event leaves it. A rank is Tarjan's index, and `low` the low-link. */
static void leave(struct analysis *a) {
  const struct frame top = a->frame[--a->depth];
  const bool is_root = top.low == top.rank;
  if (is_root && !top.leaves)
    check_component(a, top.rank - 1);
  while (is_root && a->live.n >= top.rank)
    a->rank[a->live.at[--a->live.n]] = DONE;
  if (a->depth > 0) {
    visit_seen(a, is_root ? DONE : top.low);
    a->frame[a->depth - 1].leaves |= top.leaves;
  }
}

/* False if memory ran out or the search has to stop. */
static bool find_components(struct analysis *a, uint32_t start) {
  bool fine = enter(a, start);
  while (fine && a->depth > 0) {
    if (a->targets.n == a->frame[a->depth - 1].targets) {
      leave(a);
      continue;
    }
    const uint32_t to = a->targets.at[--a->targets.n];
    if (a->rank[to] == 0)
      fine = enter(a, to);
    else
      visit_seen(a, a->rank[to]);
  }
  return fine;
}

/* Looks for a flaw of the whole state space, such as a transition that no state enables. It is
 * reported at state 0, the initial one. */
static void check_all_states(struct analysis *a) {
  const struct search *s = a->worker->search;
  uint64_t i = 0;
  while (i < a->region.n && !s->stop && a->checks->survey(a->checks->context, state_of(a, i)))
    i++;
  a->flaw = s->stop ? TS_NONE : a->checks->judge_all(a->checks->context);
  a->flawed = 0;
}

/* False if memory ran out. */
static bool analyse(struct analysis *a) {
  struct budget *budget = a->worker->search->budget;
  const size_t bytes = a->region.n * sizeof *a->rank;
  a->rank = a->region.n < DONE ? budget_alloc(budget, BUDGET_OTHER, bytes) : NULL;
  bool fine = a->rank != NULL && region_open(&a->region, a->worker);
  for (uint32_t i = 0; fine && i < a->region.n; i++)
    fine = a->rank[i] != 0 || find_components(a, i);
  if (fine && a->flaw == TS_NONE)
    check_all_states(a);
  region_close(&a->region);
  budget_free(budget, BUDGET_OTHER, a->rank, bytes);
  array_free(budget, BUDGET_OPEN, a->live.at, a->live.capacity * sizeof *a->live.at);
  array_free(budget, BUDGET_OPEN, a->targets.at, a->targets.capacity * sizeof *a->targets.at);
  array_free(budget, BUDGET_OPEN, a->frame, a->frames_capacity * sizeof *a->frame);
  return fine || a->worker->search->stop;
}

/* After an error or a limit, states may be missing, so the components would be meaningless. */
static void run_terminal(struct worker *w) {
  struct search *s = w->search;
  engine_explore_run(w);
  if (s->result->limit != SEARCH_NO_LIMIT || s->result->error.kind != SEARCH_NO_ERROR)
    return;
  struct analysis a = {.worker = w,
                       .checks = s->options->terminal,
                       .region = {.n = w->stats.stored, .ref = identity, .index = identity},
                       .flaw = TS_NONE,
                       .flawed = DONE};
  if (!analyse(&a))
    search_limit(s, SEARCH_MEMORY);
  if (a.flaw == TS_NONE)
    return;
  w->stats.errors++;
  s->result->error = (struct search_error){
      .kind = search_flaw_error(a.flaw), .index = a.flaw, .trail.initial = TS_NONE};
  s->found = (struct search_found){.number = a.flawed, .event = {TS_NONE, TS_NONE}};
}

/* States must keep their numbers in a migration. */
static bool keeps_number(struct worker *, const struct engine_migrated *state) {
  return state->ref == state->old_ref;
}

const struct engine engine_terminal = {
    .name = "terminal",
    .summary = "breadth-first search, then the terminal strongly connected components",
    .needs = ENGINE_ORDER | ENGINE_GETS | ENGINE_AFTER,
    .run = run_terminal,
    .state_migrated = keeps_number};
