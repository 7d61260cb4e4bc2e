/* owcty.c - One Way Catch Them Young: cycle detection for breadth-first search.
 *
 * Černá and Pelánek, "Distributed explicit fair cycle detection (set based approach)" (SPIN
 * 2003), with accepting events instead of states. The search records all arcs, at four bytes
 * each. Starting from the set of all states, two steps then repeat until nothing changes:
 *
 *   - keep only the states reachable, within the set, from the target of an accepting arc
 *     in the set;
 *   - repeatedly remove the states without a predecessor in the set.
 *
 * Every remaining state is reachable from an accepting arc whose source also remains, so there
 * is an accepting cycle exactly if the set is not empty. The set is then decomposed into
 * strongly connected components. The cycle starts at the first state of a component with an
 * accepting arc, which in breadth-first order has the shortest stem.
 *
 * The check also runs whenever the number of expanded states has doubled, since a cycle among
 * them is a real one. A search with a cycle thus visits at most about twice the states that it
 * needs, and one without does about twice the work on arcs.
 */
#include "search/engine.h"

#include "base/cut.h"
#include "search/cycles/region.h"
#include "search/error/errors.h"
#include "search/error/trail.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "store/arrays/save.h"

#include "base/array.h"
#include "base/bits.h"

#include <assert.h>
#include <string.h>

/* The bit of an arc that makes it accepting; the bits below it hold the target's number. */
#define MARKED     UINT32_C(0x80000000)
#define MAX_STATES (UINT64_C(1) << 31) /* so that a state's number stays below MARKED */

/* The number of expanded states at the first check for cycles. */
#define FIRST_CHECK 4u

/* Marks an accepting event in edge.note, above the bits that reductions use. */
#define NOTE_MARKED 0x8000u

struct owcty {
  struct worker *worker;
  uint32_t *arc; /* target | MARKED, sorted by source */
  uint64_t n_arcs, arcs_capacity;
  uint64_t *first, n, firsts_capacity; /* [state]: its first arc; n entries are set */
  uint64_t states, known;      /* states stored; the first `known` have all their arcs */
  uint64_t next;               /* number of expanded states at the next check */
  uint64_t *inside, *seen;     /* bit sets: the current set, and the one being built */
  uint32_t *queue, *in_degree; /* in_degree: arcs from within the set */
  uint64_t *part; /* [state]: its component; later its index in the region, plus 1 */
  uint64_t *member, id;
  struct region region;
};

/* ---- recording arcs ---- */

/* Tags the accepting events, and requests check_early() when a doubling is reached. */
static bool fired(void *context, const struct open *open, uint32_t from, bool more) {
  struct owcty *d = context;
  const struct ts *ts = d->worker->search->ts;
  struct ts_batch *batch = &open->into->batch;
  for (uint32_t i = from; i < batch->n && open->number != STORE_NONE; i++)
    if (ts_code(ts)->marks(ts, open->row, open->length, batch->edge[i].event) & 1)
      batch->edge[i].note |= NOTE_MARKED;
  if (!more && open->number != STORE_NONE && !open_is_noted(open)) {
    const uint64_t visited = d->worker->stats.visited + 1;
    while (d->next < visited) /* the search was resumed */
      d->next *= 2;
    d->worker->attention |= visited == d->next;
  }
  return true;
}

/* Starts the arc lists of the states up to `number`; all earlier lists must be complete. */
static bool begin_arcs(struct owcty *d, uint64_t number) {
  struct budget *budget = d->worker->search->budget;
  for (; d->n <= number; d->n++) {
    if (d->n == d->firsts_capacity) {
      uint64_t *more =
          array_grow(budget, BUDGET_OTHER, d->first, &d->firsts_capacity, sizeof *more);
      if (more == NULL)
        return false;
      d->first = more;
    }
    d->first[d->n] = d->n_arcs;
  }
  return true;
}

static bool add_arc(struct owcty *d, const struct rows *rows, uint32_t i) {
  struct budget *budget = d->worker->search->budget;
  if (d->n_arcs == d->arcs_capacity) {
    uint32_t *more = array_grow(budget, BUDGET_OTHER, d->arc, &d->arcs_capacity, sizeof *more);
    if (more == NULL)
      return false;
    d->arc = more;
  }
  d->arc[d->n_arcs++] =
      (uint32_t)rows->ref[i] | (rows->batch.edge[i].note & NOTE_MARKED ? MARKED : 0);
  return true;
}

/* Records the arcs of the rows: pred[i] is the number of the source, and ref[i] that of the
 * target. */
static uint32_t answered(void *context, struct rows *rows, uint32_t from, uint32_t to,
                         bool put) {
  struct owcty *d = context;
  for (uint32_t i = from; i < to && put; i++)
    if (rows->ref[i] >= MAX_STATES || (rows->pred[i] != STORE_NONE &&
                                       (!begin_arcs(d, rows->pred[i]) || !add_arc(d, rows, i))))
      return i;
  return to;
}

/* ---- the set ---- */

static size_t set_bytes(const struct owcty *d) {
  return (d->states / 64 + 1) * sizeof(uint64_t);
}

/* Restricts the set to the states reachable from its accepting arcs, lists them in `queue` and
 * counts their in-degrees. Returns their number. */
static uint64_t reach(struct owcty *d) {
  uint64_t n = 0;
  memset(d->seen, 0, set_bytes(d));
  memset(d->in_degree, 0, d->states * sizeof *d->in_degree);
  for (uint64_t i = 0; i < d->known; i++)
    for (uint64_t a = d->first[i]; bits_test(d->inside, i) && a < d->first[i + 1]; a++) {
      const uint32_t to = d->arc[a] & ~MARKED;
      if ((d->arc[a] & MARKED) != 0 && bits_test(d->inside, to) && !bits_test(d->seen, to)) {
        bits_set(d->seen, to);
        d->queue[n++] = to;
      }
    }
  for (uint64_t k = 0; k < n; k++)
    for (uint64_t a = d->first[d->queue[k]]; a < d->first[d->queue[k] + 1]; a++) {
      const uint32_t to = d->arc[a] & ~MARKED;
      if (!bits_test(d->inside, to))
        continue;
      d->in_degree[to]++;
      if (!bits_test(d->seen, to)) {
        bits_set(d->seen, to);
        d->queue[n++] = to;
      }
    }
  memcpy(d->inside, d->seen, set_bytes(d));
  return n;
}

/* Repeatedly removes states without predecessors from the n in `queue`, whose front is reused
 * for the removed ones. Returns how many remain. */
static uint64_t trim(struct owcty *d, uint64_t n) {
  uint64_t gone = 0;
  for (uint64_t k = 0; k < n; k++)
    if (d->in_degree[d->queue[k]] == 0) {
      bits_clear(d->inside, d->queue[k]);
      d->queue[gone++] = d->queue[k];
    }
  for (uint64_t k = 0; k < gone; k++)
    for (uint64_t a = d->first[d->queue[k]]; a < d->first[d->queue[k] + 1]; a++) {
      const uint32_t to = d->arc[a] & ~MARKED;
      if (bits_test(d->inside, to) && --d->in_degree[to] == 0) {
        bits_clear(d->inside, to);
        d->queue[gone++] = to;
      }
    }
  return n - gone;
}

/* Frees the work arrays, but keeps the set. */
static void free_work(struct owcty *d) {
  struct budget *budget = d->worker->search->budget;
  budget_free(budget, BUDGET_OTHER, d->seen, set_bytes(d));
  budget_free(budget, BUDGET_OTHER, d->queue, (d->states + 1) * sizeof *d->queue);
  budget_free(budget, BUDGET_OTHER, d->in_degree, (d->states + 1) * sizeof *d->in_degree);
  d->seen = NULL;
  d->queue = NULL;
  d->in_degree = NULL;
}

static void free_sets(struct owcty *d) {
  budget_free(d->worker->search->budget, BUDGET_OTHER, d->inside, set_bytes(d));
  d->inside = NULL;
  free_work(d);
}

/* Initialises the set to all states whose arcs are known. False if memory ran out. */
static bool make_sets(struct owcty *d) {
  struct budget *budget = d->worker->search->budget;
  d->inside = budget_alloc(budget, BUDGET_OTHER, set_bytes(d));
  d->seen = budget_alloc(budget, BUDGET_OTHER, set_bytes(d));
  d->queue = budget_alloc(budget, BUDGET_OTHER, (d->states + 1) * sizeof *d->queue);
  d->in_degree = budget_alloc(budget, BUDGET_OTHER, (d->states + 1) * sizeof *d->in_degree);
  if (d->inside == NULL || d->seen == NULL || d->queue == NULL || d->in_degree == NULL)
    return false;
  memset(d->inside, 0, set_bytes(d));
  for (uint64_t i = 0; i < d->known; i++)
    bits_set(d->inside, i);
  return true;
}

/* Reduces the set to the accepting cycles and the states that they reach, and returns its
 * size. */
static uint64_t narrow(struct owcty *d) {
  uint64_t before = UINT64_MAX, left = d->known;
  while (left > 0 && left < before && !d->worker->search->stop) {
    before = left;
    left = trim(d, reach(d));
    worker_check_limits(d->worker);
  }
  return left;
}

/* ---- reporting a cycle ---- */

static uint64_t first_of(const void *context, uint64_t state) {
  const struct owcty *d = context;
  return d->first[state];
}

static uint64_t to_of(const void *context, uint64_t arc) {
  const struct owcty *d = context;
  return d->arc[arc] & ~MARKED;
}

/* Finds a component with an accepting arc: sets d->id, and *start to its first state. */
static bool find_component(struct owcty *d, uint64_t *start) {
  struct scc_cut cut = {.budget = d->worker->search->budget,
                        .n = d->known,
                        .part = d->part,
                        .parts = 1,
                        .context = d,
                        .first = first_of,
                        .to = to_of};
  for (uint64_t i = 0; i < d->states; i++)
    d->part[i] = bits_test(d->inside, i);
  if (!cut_into_sccs(&cut, 1))
    return false;
  d->id = 0;
  for (uint64_t i = 0; i < d->known && d->id == 0; i++)
    for (uint64_t a = d->first[i]; d->part[i] != 0 && a < d->first[i + 1]; a++)
      if ((d->arc[a] & MARKED) != 0 && d->part[to_of(d, a)] == d->part[i])
        d->id = d->part[i];
  for (*start = 0; *start < d->states && d->part[*start] != d->id;)
    ++*start;
  return d->id != 0;
}

/* These two map between an index in the region and a state's number. */
static uint64_t region_ref(void *context, uint64_t i) {
  const struct owcty *d = context;
  return d->member[i];
}

static uint64_t region_index(void *context, uint64_t ref) {
  const struct owcty *d = context;
  return ref < d->states && d->part[ref] != 0 ? d->part[ref] - 1 : REGION_NONE;
}

/* Makes the component the region, with its states in order of discovery. */
static void make_region(struct owcty *d) {
  d->region.n = 0;
  d->region.stopped = false;
  for (uint64_t i = 0; i < d->states; i++) {
    const bool is_member = d->part[i] == d->id;
    d->part[i] = 0;
    if (is_member) {
      d->member[d->region.n++] = i;
      d->part[i] = d->region.n;
    }
  }
}

/* Reports the lasso through `start`, the region's state 0. The stem comes from the parent
 * links; without them there is no trail. The goal set 1 is the one acceptance mark. */
static bool note_cycle(struct owcty *d, uint64_t start) {
  struct search *s = d->worker->search;
  struct region_path cycle = {0};
  if (s->path_source.kind != PATH_FROM_PARENTS)
    return worker_note_cycle(d->worker, NULL, 0, 0);
  bool fine = region_cycle(&d->region, 0, &(const uint64_t){1}, 1, &cycle);
  const uint64_t stem = s->path_source.path(s, start, NULL);
  const size_t bytes = (stem + cycle.n) * sizeof(struct ts_event);
  struct ts_event *event = fine ? budget_alloc(s->budget, BUDGET_OTHER, bytes) : NULL;
  fine = event != NULL && s->path_source.path(s, start, event) != PATH_BROKEN;
  if (fine) {
    memcpy(event + stem, cycle.at, cycle.n * sizeof *event);
    fine = worker_note_cycle(d->worker, event, stem + cycle.n, cycle.n);
  }
  if (event != NULL)
    budget_free(s->budget, BUDGET_OTHER, event, bytes);
  region_path_free(&d->region, &cycle);
  return fine;
}

/* Reports an accepting cycle of the set, which is not empty. False if memory ran out or the
 * search was stopped. */
static bool find_cycle(struct owcty *d) {
  struct budget *budget = d->worker->search->budget;
  const size_t bytes = (d->states + 1) * sizeof *d->part;
  uint64_t start;
  d->part = budget_alloc(budget, BUDGET_OTHER, bytes);
  d->member = budget_alloc(budget, BUDGET_OTHER, bytes);
  bool fine = d->part != NULL && d->member != NULL && find_component(d, &start);
  if (fine) {
    make_region(d);
    fine = note_cycle(d, start);
  }
  budget_free(budget, BUDGET_OTHER, d->part, bytes);
  budget_free(budget, BUDGET_OTHER, d->member, bytes);
  return fine;
}

/* ---- the engine ---- */

/* Explores all states, then checks for cycles. If memory runs out, the states migrate to a more
 * compact store and the step is repeated. */
static void run_owcty(struct worker *w) {
  struct owcty *d = w->engine_data;
  engine_explore_run(w);
  if (w->search->stop || search_is_decided(w->search))
    return;
  d->states = w->stats.stored;
  d->known = w->stats.stored;
  while (!begin_arcs(d, d->states) || !make_sets(d)) {
    free_sets(d);
    if (search_migrate(w->search, NULL, 0, 0))
      continue;
    search_limit(w->search, SEARCH_MEMORY);
    return;
  }
  const uint64_t left = narrow(d);
  free_work(d);
  while (left > 0 && !w->search->stop && !find_cycle(d))
    if (!w->search->stop && !search_migrate(w->search, NULL, 0, 0))
      search_limit(w->search, SEARCH_MEMORY);
}

/* The early check at each doubling. Without the memory for it, it is skipped until the end. */
static void check_early(struct worker *w) {
  struct owcty *d = w->engine_data;
  struct search *s = w->search;
  if (w->stats.visited != d->next)
    return;
  d->next *= 2;
  engine_explore_flush(w);
  if (s->stop || search_is_decided(s) || s->options->keep_going)
    return;
  d->states = w->stats.stored;
  d->known = w->stats.visited;
  if (begin_arcs(d, d->known) && make_sets(d) && narrow(d) > 0 && !s->stop) {
    free_work(d);
    (void)find_cycle(d);
  }
  free_sets(d);
}

static void close_owcty(struct worker *w) {
  struct owcty *d = w->engine_data;
  struct budget *budget = w->search->budget;
  if (d == NULL)
    return;
  watches_remove(&w->watches, d);
  array_free(budget, BUDGET_OTHER, d->arc, d->arcs_capacity * sizeof *d->arc);
  array_free(budget, BUDGET_OTHER, d->first, d->firsts_capacity * sizeof *d->first);
  free_sets(d);
  region_close(&d->region);
  budget_free(budget, BUDGET_OTHER, d, sizeof *d);
  w->engine_data = NULL;
}

static bool open_owcty(struct worker *w) {
  struct owcty *d = budget_alloc(w->search->budget, BUDGET_OTHER, sizeof *d);
  w->engine_data = d;
  if (d == NULL)
    return false;
  *d = (struct owcty){.worker = w,
                      .next = FIRST_CHECK,
                      .region = {.context = d, .ref = region_ref, .index = region_index}};
  watches_add(&w->watches, (struct watch){.events = WATCH_FIRED | WATCH_ANSWERED,
                                          .context = d,
                                          .fired = fired,
                                          .answered = answered});
  return region_open(&d->region, w);
}

static bool serialize_owcty(struct worker *w, struct sink *sink) {
  struct owcty *d = w->engine_data;
  void *arc = d->arc, *first = d->first;
  struct budget *budget = w->search->budget;
  const bool fine = array_serialize(sink, budget, BUDGET_OTHER, &arc, &d->arcs_capacity,
                                    &d->n_arcs, sizeof *d->arc) &&
                    array_serialize(sink, budget, BUDGET_OTHER, &first, &d->firsts_capacity,
                                    &d->n, sizeof *d->first);
  d->arc = arc;
  d->first = first;
  return fine;
}

/* Arcs name states by number, so the new store must number them as the old one did. */
static bool state_migrated(struct worker *w, const struct engine_migrated *state) {
  (void)w;
  assert(state->ref == state->old_ref);
  return state->ref == state->old_ref;
}

const struct engine engine_owcty = {
    .name = "owcty",
    .summary = "breadth-first search, then elimination of states on no accepting cycle",
    .needs = ENGINE_ORDER | ENGINE_CYCLES | ENGINE_GETS | ENGINE_NUMBERS | ENGINE_ONE_MARK |
             ENGINE_AFTER,
    .open = open_owcty,
    .close = close_owcty,
    .run = run_owcty,
    .attend = check_early,
    .serialize = serialize_owcty,
    .state_migrated = state_migrated};
