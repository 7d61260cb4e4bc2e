/* scc.c - finds accepting cycles by strongly connected components, in one depth-first search.
 *
 * Couvreur, "On-the-fly verification of linear temporal logic" (FM 1999), as in Renault,
 * Duret-Lutz, Kordon and Poitrenaud, "Three SCC-based emptiness checks for generalized Büchi
 * automata" (LPAR 2013), section 3.1. The search is the depth-first loop of explore.c, and this
 * engine is its listener.
 *
 * A state is live until its component is complete. Live states are stacked in order of entry,
 * and each has its position, from 1, in its store bits. A root is the first state of a partial
 * component, and carries the marks inside it. An event to a live state merges all components
 * entered since; if the result has all marks, it contains a cycle with all marks. When the
 * search backtracks from a root, its component is complete and its states are dead. Several
 * marks cost no more than one, no state is visited twice, and a cycle is found as soon as all
 * its events have been fired.
 *
 * With fairness, a root also accumulates the conditions that are taken or disabled in its
 * component (fairness.h). Once a state is *surveyed*, those that it disables are known, and
 * each of its events adds those that it takes. Most states are surveyed from the events that
 * the search fires in them. If these do not tell, as under partial order reduction, that takes
 * a second expansion, which waits until the component has all marks. A component with all goals
 * has a weakly fair cycle. Whether it has a strongly fair one, or one that meets the claim's
 * pairs, is decided when it is complete, and whenever the number of states has doubled. At each
 * doubling, the components with all marks are also probed (round_robin.h).
 *
 * If a symmetry renames the goals, those of two states cannot be united. Roots then hold only
 * marks, no state is surveyed or probed, and all fairness is decided like strong fairness.
 */
#include "search/engine.h"

#include "search/cycles/fairness.h"
#include "search/cycles/region.h"
#include "search/cycles/round_robin.h"
#include "search/error/errors.h"
#include "search/error/trail.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "store/arrays/save.h"
#include "ts/product/claim_sccs.h"
#include "ts/product/product.h"

#include "base/array.h"
#include "base/bits.h"

#include <string.h>

/* The number in the store bits of a state whose component is complete. */
#define DEAD UINT64_C(0xFFFFFFFF)

enum {
  PROBE_SHARE = 16,  /* at each doubling, probes may fire 1/16 of the events so far */
  PROBE_EVENTS = 256 /* the length of the shortest probe */
};

/* A root's component has no cycle yet, has one, or has one and is surveyed; or it is surveyed
 * without a cycle. Stored in checkpoints. */
enum root_stage { ROOT_TRIVIAL, ROOT_CYCLIC, ROOT_SURVEYED, ROOT_TRIVIAL_SURVEYED };

struct root {
  uint64_t number; /* the state's number */
  uint64_t goals;  /* inside the component: its marks, and all goals once it is surveyed */
  uint64_t enter;  /* goals of the entering event; conditions only if its source is surveyed */
  uint8_t stage;   /* enum root_stage */
};

struct number_list {
  uint64_t *at, n, capacity;
};

struct scc {
  struct worker *worker;
  const struct ts *ts;
  struct frontier_listener listener;
  uint64_t marks, goals;   /* the full sets; they are equal unless roots hold conditions */
  struct number_list live; /* refs of the live states */
  struct number_list path; /* numbers of the states on the stack */
  struct root *root;
  uint64_t n_roots, roots_capacity;
  struct fair *fair; /* NULL without fairness and pairs */
  bool is_early;     /* fairness is checked before a component is complete */
  bool surveys;      /* roots hold conditions too */
  bool is_unfired;   /* no event of the top state has been fired */
  struct region region;
  uint64_t base; /* the number of the region's first state */
};

/* Makes space for one more state on each stack. False if memory or the state numbers ran
 * out. */
static bool grow(struct scc *d) {
  struct budget *budget = d->worker->search->budget;
  struct number_list *list[] = {&d->path, &d->live};
  for (uint32_t i = 0; i < 2; i++)
    if (list[i]->n == list[i]->capacity) {
      uint64_t *more =
          array_grow(budget, BUDGET_OPEN, list[i]->at, &list[i]->capacity, sizeof *more);
      if (more == NULL)
        return false;
      list[i]->at = more;
    }
  if (d->n_roots == d->roots_capacity) {
    struct root *more =
        array_grow(budget, BUDGET_OPEN, d->root, &d->roots_capacity, sizeof *more);
    if (more == NULL)
      return false;
    d->root = more;
  }
  return d->live.n + 1 < DEAD;
}

static bool is_surveyed(const struct root *root) {
  return root->stage == ROOT_SURVEYED || root->stage == ROOT_TRIVIAL_SURVEYED;
}

/* The goals of an event of the top state. */
static uint64_t goals_of(const struct scc *d, const struct open *top, struct ts_event event) {
  if (top->row == NULL)
    return 0;
  const uint64_t marks = ts_code(d->ts)->marks(d->ts, top->row, top->length, event);
  if (!is_surveyed(&d->root[d->n_roots - 1]))
    return marks;
  return marks | fair_event(d->fair, top->row, top->length, event).taken;
}

static bool has_cycle_with(const struct root *root, uint64_t goals) {
  return (root->stage == ROOT_CYCLIC || root->stage == ROOT_SURVEYED) &&
         (root->goals & goals) == goals;
}

/* A state's position among the live ones, or DEAD. */
static uint64_t number_of(const struct scc *d, uint64_t ref) {
  return d->worker->search->store_kind->bits(d->worker->store, ref);
}

/* ---- reporting a cycle, by searching a range of live states (the region) ---- */

static uint64_t region_ref(void *context, uint64_t i) {
  const struct scc *d = context;
  return d->live.at[d->base - 1 + i];
}

static uint64_t region_index(void *context, uint64_t ref) {
  const struct scc *d = context;
  const uint64_t number = number_of(d, ref);
  return number < d->base || number - d->base >= d->region.n ? REGION_NONE : number - d->base;
}

/* The number after the last state of a root's component. */
static uint64_t end_of(const struct scc *d, const struct root *root) {
  return root == &d->root[d->n_roots - 1] ? d->live.n + 1 : root[1].number;
}

/* The region becomes the live states with the numbers [base, end). */
static void set_region(struct scc *d, uint64_t base, uint64_t end) {
  d->base = base;
  d->region.n = end - base;
  d->region.stopped = false;
}

/* Appends a path from the region's first state to the cycle's start, of *stem events, and then
 * the cycle. Only the cycle has to avoid the states that are `outside`. */
static bool find_lasso(struct scc *d, const struct fair_cycle *cycle, struct region_path *path,
                       uint64_t *stem) {
  struct region *r = &d->region;
  const uint8_t *part = r->outside;
  r->outside = NULL;
  bool fine = region_walk(r, 0, cycle->start, path);
  *stem = path->n;
  r->outside = part;
  return fine && region_cycle(r, cycle->start, cycle->goals, cycle->words, path);
}

/* Reports the stack up to the region's first state, followed by a path that ends in a cycle. */
static bool note_lasso(struct scc *d, const struct region_path *path, uint64_t n_cycle) {
  struct worker *w = d->worker;
  struct budget *budget = w->search->budget;
  const size_t bytes = (w->order->path(w->frontier, NULL) + path->n) * sizeof(struct ts_event);
  struct ts_event *event = budget_alloc(budget, BUDGET_OTHER, bytes);
  uint64_t stem = 0;
  if (event == NULL)
    return false;
  w->order->path(w->frontier, event);
  while (d->path.at[stem++] != d->base) {
  }
  memcpy(event + stem, path->at, path->n * sizeof *event);
  const bool fine = worker_note_cycle(w, event, stem + path->n, n_cycle);
  budget_free(budget, BUDGET_OTHER, event, bytes);
  return fine;
}

/* Reports a lasso with such a cycle. False if memory ran out. */
static bool note_cycle(struct scc *d, const struct fair_cycle *cycle) {
  struct worker *w = d->worker;
  struct region_path path = {0};
  uint64_t before = 0;
  if (search_is_decided(w->search))
    return true;
  if (!worker_wants_cycle(w))
    return worker_note_cycle(w, NULL, 0, 0);
  const bool fine =
      find_lasso(d, cycle, &path, &before) && note_lasso(d, &path, path.n - before);
  region_path_free(&d->region, &path);
  return fine || w->search->stop;
}

/* ---- fairness ---- */

/* Adds the goals of the states that were not surveyed, in the components from this root up,
 * which are strongly connected together. */
static uint64_t survey(struct scc *d, const struct root *first, uint64_t goals) {
  set_region(d, first->number, d->live.n + 1);
  for (const struct root *root = first; root < d->root + d->n_roots; root++)
    if (!is_surveyed(root) && !d->region.stopped)
      goals = fair_collect(d->fair, &d->region, root->number - d->base,
                           end_of(d, root) - d->base, goals);
  return goals;
}

/* Reports an accepting cycle of a component that has all goals, if it has a fair one. False if
 * memory ran out. */
static bool check_component(struct scc *d, const struct root *root) {
  struct fair_cycle cycle = {.goals = {d->marks}, .words = 1};
  set_region(d, root->number, end_of(d, root));
  if (d->fair == NULL)
    return note_cycle(d, &cycle);
  if (search_is_decided(d->worker->search))
    return true;
  const bool fine =
      fair_find_cycle(d->fair, &d->region, &cycle) ? note_cycle(d, &cycle) : !d->region.stopped;
  fair_release(d->fair, &d->region);
  return fine || d->worker->search->stop;
}

/* True if a component with all goals may still lack a fair cycle. */
static bool is_strong(const struct scc *d) {
  return !fair_is_simple(d->fair);
}

static bool is_over(const struct scc *d) {
  return d->worker->search->stop || search_is_decided(d->worker->search);
}

/* Follows run number k from a root, with at most `most` events; returns how many it fired. */
static uint64_t probe_root(struct scc *d, const struct root *root, uint64_t k, uint64_t most) {
  const uint64_t seed = k == 1 ? 0 : d->worker->stats.stored + k;
  struct region_path path = {0};
  uint64_t unused = most;
  set_region(d, root->number, end_of(d, root));
  const uint64_t n_cycle = round_robin_probe(d->fair, &d->region, seed, &unused, &path);
  if (n_cycle > 0)
    (void)note_lasso(d, &path, n_cycle);
  region_path_free(&d->region, &path);
  return most - unused;
}

/* Takes the roots with all marks in turn. Run k may be twice as long for each factor 2 of k, so
 * all lengths get equal shares. */
static void probe(struct scc *d) {
  uint64_t left = d->worker->stats.events / PROBE_SHARE, k = 0;
  do {
    for (uint64_t i = 0; i < d->n_roots && left > 0 && !is_over(d); i++)
      if (has_cycle_with(&d->root[i], d->marks)) {
        const uint64_t most = (uint64_t)PROBE_EVENTS << __builtin_ctzll(++k);
        left -= probe_root(d, &d->root[i], k, MIN_OF(most, left));
      }
    const uint64_t passing = d->n_roots / PROBE_SHARE; /* the cost of this loop */
    left -= MIN_OF(passing, left);
  } while (k > 0 && left > 0 && !is_over(d));
}

/* The verdict does not depend on these early checks, so they are skipped if memory is short. A
 * probe must not exceed a depth bound, or disturb memory that the model keeps outside its
 * states. */
static void check_early(struct scc *d) {
  for (uint64_t i = 0; is_strong(d) && i < d->n_roots && !is_over(d); i++)
    if (has_cycle_with(&d->root[i], d->goals))
      (void)check_component(d, &d->root[i]);
  const struct search *s = d->worker->search;
  const struct ts_fairness *stated = ts_assumed_fairness(s->shape);
  const bool fits = stated == NULL || s->shape->n_marks + stated->n_conditions <= FAIR_GOALS;
  if (d->surveys && search_assumes_fairness(s) && fits && s->options->limit.depth == 0 &&
      d->ts->stateful == NULL && d->ts->memory == NULL)
    probe(d);
}

/* ---- listening to the search ---- */

/* The new state becomes a live state and a root. The early checks run when the number of stored
 * states is a power of two. */
static bool entered(void *context, const struct open *top, const struct rows *rows, uint32_t i,
                    bool *) {
  struct scc *d = context;
  while (!grow(d)) /* a migration changes the store and the refs of the rows */
    if (d->live.n + 1 >= DEAD || !worker_reclaim(d->worker))
      return false;
  const uint64_t stored = d->worker->stats.stored;
  if (d->is_early && (stored & (stored - 1)) == 0)
    check_early(d);
  const uint64_t enter = goals_of(d, top, rows->batch.edge[i].event);
  d->live.at[d->live.n++] = rows->ref[i];
  d->path.at[d->path.n++] = d->live.n;
  d->root[d->n_roots++] = (struct root){.number = d->live.n, .enter = enter};
  d->worker->search->store_kind->set_bits(d->worker->store, rows->ref[i], d->live.n);
  d->is_unfired = true;
  return true;
}

/* Surveys the top state if these are all its events, and it may be on an accepting cycle. */
static bool fired(void *context, const struct open *open, uint32_t from, bool more) {
  struct scc *d = context;
  const struct ts_batch *batch = &open->into->batch;
  const bool has_all = d->is_unfired && !more && d->worker->reducer.outcome < POR_REDUCED;
  d->is_unfired = false;
  if (!has_all || d->ts->shape->claim_scc[ts_product_state(open->row)].marks == CLAIM_SCC_NONE)
    return true;
  struct root *root = &d->root[d->n_roots - 1];
  assert(root->stage == ROOT_TRIVIAL && root->number == d->live.n);
  if (fair_disabled_among(d->fair, batch->edge + from, batch->n - from, &root->goals))
    root->stage = ROOT_TRIVIAL_SURVEYED;
  return true;
}

/* Handles an event from the top state to the already stored row i: merges the components on the
 * cycle that it closes, and checks the result. */
static bool join(struct scc *d, const struct open *top, const struct rows *rows, uint32_t i) {
  const uint64_t number = number_of(d, rows->ref[i]);
  if (number == DEAD)
    return true;
  uint64_t goals = goals_of(d, top, rows->batch.edge[i].event);
  struct root *root = &d->root[d->n_roots - 1];
  bool are_surveyed = true;
  for (; root->number > number; root--) {
    goals |= root->goals | root->enter;
    are_surveyed &= is_surveyed(root);
  }
  are_surveyed &= is_surveyed(root);
  const bool had = has_cycle_with(root, d->goals);
  goals |= root->goals;
  const bool surveys =
      d->surveys && !are_surveyed && d->is_early && (goals & d->marks) == d->marks;
  root->goals = surveys ? survey(d, root, goals) : goals;
  root->stage = surveys || are_surveyed ? ROOT_SURVEYED : ROOT_CYCLIC;
  d->n_roots = (uint64_t)(root - d->root) + 1;
  if (had || !has_cycle_with(root, d->goals))
    return true;
  return (d->fair != NULL && (!d->is_early || is_strong(d))) || check_component(d, root);
}

static bool found(void *context, const struct open *top, const struct open_range *range) {
  bool fine = true;
  for (uint32_t i = range->from; i < range->to && fine && top->row != NULL; i++)
    if (i != range->first && range->rows->answer[i] == STORE_OLD)
      fine = join(context, top, range->rows, i);
  return fine;
}

/* Backtracking from a root completes its component, whose states become dead. */
static bool left(void *context, const struct open *) {
  struct scc *d = context;
  const struct store_kind *kind = d->worker->search->store_kind;
  struct root *root = &d->root[d->n_roots - 1];
  bool fine = true;
  if (d->path.at[d->path.n - 1] == root->number) {
    if (d->fair != NULL && has_cycle_with(root, d->marks)) {
      root->goals = d->surveys ? survey(d, root, root->goals) : root->goals;
      fine = !has_cycle_with(root, d->goals) || check_component(d, root);
    }
    d->n_roots--;
    while (d->live.n >= root->number)
      kind->set_bits(d->worker->store, d->live.at[--d->live.n], DEAD);
  }
  d->path.n--;
  return fine || d->worker->search->stop;
}

/* ---- the engine ---- */

static void close_scc(struct worker *w) {
  struct scc *d = w->engine_data;
  struct budget *budget = w->search->budget;
  if (d == NULL)
    return;
  array_free(budget, BUDGET_OPEN, d->path.at, d->path.capacity * sizeof *d->path.at);
  array_free(budget, BUDGET_OPEN, d->live.at, d->live.capacity * sizeof *d->live.at);
  array_free(budget, BUDGET_OPEN, d->root, d->roots_capacity * sizeof *d->root);
  watches_remove(&w->watches, d);
  fair_close(d->fair);
  region_close(&d->region);
  budget_free(budget, BUDGET_OTHER, d, sizeof *d);
  w->engine_data = NULL;
  w->listener = NULL;
}

static bool open_scc(struct worker *w) {
  struct search *s = w->search;
  struct scc *d = budget_alloc(s->budget, BUDGET_OTHER, sizeof *d);
  w->engine_data = d;
  if (d == NULL)
    return false;
  *d = (struct scc){.worker = w, .ts = s->ts, .marks = bits_lowest(s->shape->n_marks)};
  d->goals = d->marks;
  d->listener = (struct frontier_listener){d, entered, found, left};
  d->region.context = d;
  d->region.ref = region_ref;
  d->region.index = region_index;
  w->listener = &d->listener;
  if (!search_needs_fair_cycle(s))
    return region_open(&d->region, w);
  d->fair = fair_open(w, worker_tick);
  if (d->fair == NULL)
    return false;
  d->region.maps = fair_maps(d->fair);
  d->surveys = d->region.maps == NULL;
  d->goals = d->surveys ? fair_goals(d->fair) : d->marks;
  /* keep_going counts one error per complete component */
  d->is_early = !s->options->keep_going;
  if (d->surveys && d->is_early && fair_conditions(s) > 0 && s->shape->claim_scc != NULL)
    watches_add(&w->watches,
                (struct watch){.events = WATCH_FIRED, .context = d, .fired = fired});
  return region_open(&d->region, w);
}

static bool serialize_scc(struct worker *w, struct sink *sink) {
  struct scc *d = w->engine_data;
  struct budget *budget = w->search->budget;
  void *path = d->path.at, *live = d->live.at, *root = d->root;
  const bool fine = array_serialize(sink, budget, BUDGET_OPEN, &path, &d->path.capacity,
                                    &d->path.n, sizeof *d->path.at) &&
                    array_serialize(sink, budget, BUDGET_OPEN, &live, &d->live.capacity,
                                    &d->live.n, sizeof *d->live.at) &&
                    array_serialize(sink, budget, BUDGET_OPEN, &root, &d->roots_capacity,
                                    &d->n_roots, sizeof *d->root);
  d->path.at = path;
  d->live.at = live;
  d->root = root;
  return fine;
}

/* A state's number migrates in its bits, but the refs of live states change. */
static bool state_migrated(struct worker *w, const struct engine_migrated *state) {
  struct scc *d = w->engine_data;
  if (state->bits != 0 && state->bits != DEAD)
    d->live.at[state->bits - 1] = state->ref;
  return true;
}

const struct engine engine_scc = {
    .name = "scc",
    .summary = "strongly connected components, in one depth-first search",
    .needs = ENGINE_ORDER | ENGINE_CYCLES | ENGINE_PATH | ENGINE_GETS | ENGINE_BITS |
             ENGINE_FAIR | ENGINE_RENAMES,
    .bits = 32,
    .open = open_scc,
    .close = close_scc,
    .run = engine_explore_run,
    .serialize = serialize_scc,
    .state_migrated = state_migrated};
