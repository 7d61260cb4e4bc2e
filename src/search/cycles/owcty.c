/* owcty.c - cycle detection for breadth-first search, in any store and also on disk.
 *
 * The search logs its arcs (arc_log.h). Then the states that are on no fair accepting cycle are
 * eliminated (elimination.h), as in One Way Catch Them Young (Černá and Pelánek 2003), but
 * against the direction of the arcs. A cycle of the product stays within one component of the
 * claim. So the *nodes* are the states in its components with all marks, and only arcs within
 * these count.
 *
 * The elimination also runs from time to time during the search, since a cycle among the
 * expanded states is a real one.
 */
#include "search/engine.h"

#include "search/cycles/elimination.h"
#include "search/error/errors.h"
#include "search/error/trail.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/rules_traits.h"
#include "search/save.h"
#include "store/arrays/save.h"
#include "ts/events.h"
#include "ts/product/claim_sccs.h"
#include "ts/product/product.h"

#include "base/array.h"
#include "base/clock.h"
#include "base/system/sort.h"

#include <stdlib.h>
#include <xxhash.h>

enum {
  /* The expanded states at the first early check. They double up to FEW_STATES, and then
   * quadruple, so that all early checks together cost about as much as the last one. */
  FIRST_CHECK = 4,
  FEW_STATES = 1 << 16,
  CHECK_BYTES = sizeof(struct elimination) + (128 << 10), /* with typical buffers */
  SLICE_COST = 2000000                                    /* of the steps between two polls */
};

/* The arcs in a checkpoint of version 1.2.0 or earlier. */
struct old_arcs {
  void *arc;   /* uint32_t: the target's number, and above that the acceptance mark */
  void *first; /* uint64_t, for the first n states: the index of the first arc */
  uint64_t n_arcs, arcs_capacity, n, firsts_capacity;
};

struct owcty {
  struct worker *worker;
  struct fair *fair;
  struct elimination *check; /* the one that is under way, or NULL */
  bool has_reserve;          /* between checks, their fixed memory is claimed */
  bool is_complete;          /* all states are expanded, so that is the last */
  uint64_t next_check;       /* the expanded states at the next early check */
  uint64_t checked_arcs;     /* the arcs at the previous one */
  uint64_t due[FAIR_WORDS];  /* of the state that is being expanded */
  struct old_arcs old;
  struct arc_log log;
};

/* ---- logging ---- */

static struct arc_name name_of(const struct search *s, const uint8_t *row, uint32_t length) {
  const XXH128_hash_t hash = XXH3_128bits_withSeed(row, length, bits_seed(s->options->seed));
  return (struct arc_name){hash.low64, hash.high64 % ARC_BUCKETS};
}

static struct claim_scc component_of(const struct search *s, const uint8_t *row) {
  return s->shape->claim_scc != NULL ? s->shape->claim_scc[ts_product_state(row)]
                                     : (struct claim_scc){.marks = CLAIM_SCC_SOME};
}

/* Follows the state's arcs. `due` must have the conditions that it enables. */
static void log_node(struct owcty *d, const uint8_t *row, uint32_t length, uint64_t number) {
  uint64_t met[FAIR_WORDS];
  fair_state_goals(d->fair, row, length, d->due, met);
  arc_log_add_node(&d->log, name_of(d->worker->search, row, length), number, d->due, met);
  for (uint32_t i = 0; i < d->log.words; i++)
    d->due[i] = 0;
}

/* False if the state may have events without a row, which enable conditions too. */
static bool shows_all_events(const struct worker *w, const struct open *open) {
  const uint64_t max_depth = w->search->max_depth;
  return w->reducer.outcome < POR_REDUCED && w->lost == 0 &&
         (max_depth == 0 || open->depth < max_depth);
}

static bool fired(void *context, const struct open *open, uint32_t from, bool more) {
  struct owcty *d = context;
  struct worker *w = d->worker;
  const struct rows *rows = open->into;
  if (open->number == STORE_NONE)
    return true;
  w->attention |= !more && w->stats.visited + 1 >= d->next_check;
  const struct claim_scc here = component_of(w->search, open->row);
  if (here.marks == CLAIM_SCC_NONE)
    return true;
  for (uint32_t i = from; i < rows->batch.n; i++) {
    const struct ts_edge *edge = &rows->batch.edge[i];
    uint64_t met[FAIR_WORDS];
    fair_event_goals(d->fair, open->row, open->length, edge->event, met, d->due);
    if (component_of(w->search, rows_at(rows, i)).id == here.id)
      arc_log_add_arc(&d->log, name_of(w->search, rows_at(rows, i), edge->length), met);
  }
  if (!more && !shows_all_events(w, open))
    fair_add_enabled(d->fair, open->row, open->length, d->due);
  if (!more)
    log_node(d, open->row, open->length, open->number);
  return !d->log.blocks.has_failed;
}

/* ---- the lasso ---- */

static int compare_nodes(const void *a, const void *b) {
  const struct arc_entry *x = a, *y = b;
  return (x->node > y->node) - (x->node < y->node);
}

/* Lists the entries of the cycle's nodes, sorted, and returns their number. */
static size_t list_entries(struct owcty *d, struct arc_entry *list) {
  struct arc_graph *g = &d->check->graph;
  struct logged_arc arc = {0};
  for (tape_rewind(&g->reader, &d->check->tour); tape_has_more(&g->reader);) {
    tape_take(&g->reader, &arc, arc_bytes(g));
    bits_set(g->marked, arc.to);
  }
  const size_t n =
      elimination_is_sound(d->check) ? arc_log_entries(&d->log, g->marked, list) : 0;
  sort_items(list, n, sizeof *list, compare_nodes);
  return n;
}

/* Finds an event that meets the goals of an arc and leads to a state with this hash value,
 * which then replaces the one in `row`. False if there is none. */
static bool follow_arc(struct owcty *d, const struct logged_arc *arc, uint64_t hash,
                       uint8_t *row, uint32_t *length, struct ts_event *event) {
  struct worker *w = d->worker;
  uint64_t due[FAIR_WORDS] = {0}, of_state[FAIR_WORDS], met[FAIR_WORDS];
  fair_add_enabled(d->fair, row, *length, due);
  fair_state_goals(d->fair, row, *length, due, of_state);
  for (struct ts_events e = ts_events_of(w->search->ts, row, *length, &w->walk);
       ts_events_next(&e);) {
    if (e.edge->kind == TS_MODEL_ERROR ||
        name_of(w->search, e.row, e.edge->length).hash != hash)
      continue;
    uint64_t missing = 0;
    fair_event_goals(d->fair, row, *length, e.edge->event, met, due);
    for (uint32_t i = 0; i < d->log.words; i++)
      missing |= arc->met[i] & ~(met[i] | of_state[i]);
    if (missing != 0)
      continue;
    *event = e.edge->event;
    *length = e.edge->length;
    memcpy(row, e.row, w->walk.stride);
    return true;
  }
  return false;
}

/* Appends the events of the cycle to those of the stem. False if they cannot be fired. */
static bool follow_cycle(struct owcty *d, struct arc_entry *list, struct ts_event *event,
                         uint64_t stem) {
  struct worker *w = d->worker;
  struct arc_graph *g = &d->check->graph;
  const size_t n = list_entries(d, list);
  const struct search_trail trail = {event[0].choice, (uint32_t)stem - 1, 0, event + 1};
  struct search_walk walk;
  for (walk_begin(&walk, w->search->ts, &trail, &w->walk); search_walk_next(&walk);) {
  }
  if (walk.has_failed)
    return false;
  uint8_t *row = memmove(walk_row(&w->walk, WALK_PARENT), walk.state, w->walk.stride);
  for (tape_rewind(&g->reader, &d->check->tour); tape_has_more(&g->reader); stem++) {
    struct logged_arc arc = {0};
    tape_take(&g->reader, &arc, arc_bytes(g));
    const struct arc_entry *to =
        bsearch(&(struct arc_entry){.node = arc.to}, list, n, sizeof *list, compare_nodes);
    if (to == NULL || !follow_arc(d, &arc, to->hash, row, &walk.length, &event[stem]))
      return false;
  }
  return true;
}

/* The stem comes from the parent links; without them there is no trail. False if memory or the
 * disk has failed. */
static bool note_cycle(struct owcty *d) {
  struct search *s = d->worker->search;
  if (s->path_source.kind == PATH_NONE)
    return worker_note_cycle(d->worker, NULL, 0, 0);
  const uint64_t n = tape_size(&d->check->tour) / arc_bytes(&d->check->graph);
  const uint64_t start = arc_log_state(&d->log, (uint32_t)d->check->start);
  const uint64_t stem = s->path_source.path(s, start, NULL);
  struct ts_event *event = budget_alloc(s->budget, BUDGET_OTHER, (stem + n) * sizeof *event);
  struct arc_entry *list = budget_alloc(s->budget, BUDGET_OTHER, n * sizeof *list);
  bool fine = event != NULL && list != NULL;
  const bool replays = fine && s->path_source.path(s, start, event) != PATH_BROKEN &&
                       follow_cycle(d, list, event, stem);
  budget_free(s->budget, BUDGET_OTHER, list, n * sizeof *list);
  fine = fine && elimination_is_sound(d->check) && !s->stop;
  if (fine && replays)
    fine = worker_note_cycle(d->worker, event, stem + n, n);
  else if (fine && d->is_complete)
    s->result->internal_error = search_no_replay;
  budget_free(s->budget, BUDGET_OTHER, event, (stem + n) * sizeof *event);
  return fine;
}

/* ---- checks ---- */

/* The graph of a complete search is exact, unless the names have confused or lost a state. */
static void doubt_names(const struct owcty *d) {
  const struct search *s = d->worker->search;
  const bool has_all =
      s->result->limit == SEARCH_NO_LIMIT && (s->store_kind->has & STORE_EXACT);
  if (s->result->error.kind != SEARCH_NO_ERROR)
    return;
  if (d->check->join.n_twins > 0)
    s->result->internal_error =
        "two states have the same hash value in the search for cycles: choose another --seed";
  else if (d->check->join.n_missing > 0 && has_all)
    s->result->internal_error =
        "the search for cycles has lost a state: this is a fault in Cairn";
}

/* Without the reserve, a search could find all states and then be unable to begin its check. */
static void set_reserve(struct owcty *d, bool is_wanted) {
  struct budget *budget = d->worker->search->budget;
  if (d->has_reserve)
    budget_return(budget, BUDGET_OTHER, CHECK_BYTES);
  d->has_reserve = is_wanted && budget_claim(budget, BUDGET_OTHER, CHECK_BYTES);
}

static void open_check(struct owcty *d) {
  set_reserve(d, false);
  d->check = elimination_open(&d->log, d->worker->search->options->store.scale);
}

/* Takes the steps of a few milliseconds. False after the last. They do not count as work, since
 * a check may be skipped for lack of memory. */
static bool run_slice(struct owcty *d) {
  const uint64_t cost = SLICE_COST / MAX_OF(d->worker->search->options->store.scale, 1u);
  bool goes_on = true;
  for (d->check->blocks.cost = 0; goes_on && d->check->blocks.cost < cost;)
    goes_on = elimination_step(d->check);
  clock_spend(d->check->blocks.cost);
  return goes_on;
}

/* Begins or continues a check, until it is over or the search stops. False if memory or the
 * disk has failed. */
static bool check(struct owcty *d) {
  struct worker *w = d->worker;
  if (d->log.summary.n_arcs == 0)
    return true;
  if (search_defers(w->search))
    w->search->store_kind->deferral->shrink(w->search->store);
  if (d->check == NULL)
    open_check(d);
  while (d->check != NULL && run_slice(d)) {
    w->stats.in_doubt = d->check->size;
    worker_check_limits(w);
    worker_pause(w);
    worker_checkpoint(w);
    if (w->search->stop)
      return true;
  }
  const bool fine = d->check != NULL && elimination_is_sound(d->check) &&
                    (d->check->stage == ELIMINATION_NO_CYCLE || note_cycle(d));
  if (fine && d->is_complete)
    doubt_names(d);
  elimination_close(d->check);
  d->check = NULL;
  set_reserve(d, !d->is_complete);
  w->stats.in_doubt = d->is_complete && !fine ? d->log.summary.n_nodes : 0;
  d->checked_arcs = d->log.summary.n_arcs;
  if (d->log.blocks.has_failed || w->search->disk.has_lost_data)
    search_limit(w->search, SEARCH_MEMORY);
  return fine;
}

/* If memory fails, the states migrate to a more compact store, and the check is repeated. */
static bool check_with_retries(struct owcty *d) {
  struct search *s = d->worker->search;
  while (!check(d))
    if (s->stop || !search_migrate(s, NULL, 0, 0))
      return false;
  return true;
}

/* The verdict does not depend on an early check, so one that fails is left out. */
static void check_early(struct worker *w) {
  struct owcty *d = w->engine_data;
  struct search *s = w->search;
  if (w->stats.visited < d->next_check)
    return;
  engine_explore_flush(w);
  if (s->stop || search_is_decided(s) || !w->order->can_save(w->frontier))
    return;
  while (d->next_check <= w->stats.visited)
    d->next_check *= d->next_check < FEW_STATES ? 2 : 4;
  if (!s->options->keep_going && d->log.summary.n_arcs > d->checked_arcs)
    (void)check_with_retries(d);
}

/* ---- checkpoints ---- */

static void free_old_arcs(struct owcty *d) {
  struct budget *budget = d->worker->search->budget;
  array_free(budget, BUDGET_OTHER, d->old.arc, d->old.arcs_capacity * sizeof(uint32_t));
  array_free(budget, BUDGET_OTHER, d->old.first, d->old.firsts_capacity * sizeof(uint64_t));
  d->old = (struct old_arcs){0};
}

/* Those versions had no fairness here, and only stores that return a state by its number. */
static void log_old_arcs(struct owcty *d) {
  struct worker *w = d->worker;
  struct search *s = w->search;
  const uint32_t *arc = d->old.arc;
  const uint64_t *first = d->old.first;
  uint8_t *row = walk_row(&w->walk, WALK_PARENT), *target = walk_row(&w->walk, WALK_CHILD);
  while (search_is_migrating(s))
    search_advance_migration(s);
  if (!rules_numbers(s->store_kind))
    search_limit(s, SEARCH_MEMORY);
  for (uint64_t i = 0, a = 0; i < w->stats.visited && !s->stop; i++) {
    const uint32_t length = s->store_kind->get(w->store, i, row);
    const struct claim_scc here = component_of(s, row);
    for (; a < (i + 1 < d->old.n ? first[i + 1] : d->old.n_arcs); a++) {
      const uint32_t bytes = s->store_kind->get(w->store, arc[a] & INT32_MAX, target);
      if (here.marks != CLAIM_SCC_NONE && component_of(s, target).id == here.id)
        arc_log_add_arc(&d->log, name_of(s, target, bytes), &(const uint64_t){arc[a] >> 31});
    }
    if (here.marks != CLAIM_SCC_NONE)
      log_node(d, row, length, i);
  }
  free_old_arcs(d);
}

/* An old file begins with the number of its arcs, in place of UINT64_MAX. */
static bool serialize_owcty(struct worker *w, struct sink *sink) {
  struct owcty *d = w->engine_data;
  struct old_arcs *old = &d->old;
  struct budget *budget = w->search->budget;
  uint64_t n_old = UINT64_MAX;
  bool has_check = d->check != NULL;
  sink_pass_number(sink, &n_old);
  if (n_old != UINT64_MAX) {
    old->n_arcs = n_old;
    d->next_check = w->stats.visited + 1;
    return array_load(sink, budget, BUDGET_OTHER, &old->arc, &old->arcs_capacity, n_old,
                      sizeof(uint32_t)) &&
           array_serialize(sink, budget, BUDGET_OTHER, &old->first, &old->firsts_capacity,
                           &old->n, sizeof(uint64_t));
  }
  sink_pass_number(sink, &d->next_check);
  sink_pass_number(sink, &d->checked_arcs);
  sink_pass(sink, &d->is_complete, sizeof d->is_complete);
  sink_pass(sink, &has_check, sizeof has_check);
  if (!arc_log_serialize(&d->log, sink))
    return false;
  if (has_check && sink_is_reading(sink))
    open_check(d);
  return !has_check || (d->check != NULL && elimination_serialize(d->check, sink));
}

/* ---- the engine ---- */

/* A search that is resumed or woken may be within a check. */
static void run_owcty(struct worker *w) {
  struct owcty *d = w->engine_data;
  struct search *s = w->search;
  search_use_disk(s);
  if (d->old.first != NULL)
    log_old_arcs(d);
  if (!d->is_complete && d->check != NULL)
    (void)check(d);
  if (!d->is_complete && !s->stop && !search_is_decided(s)) {
    engine_explore_run(w);
    d->is_complete = !s->stop && !search_is_decided(s);
  }
  if (d->is_complete && !check_with_retries(d) && !s->stop)
    search_limit(s, SEARCH_MEMORY);
}

static void close_owcty(struct worker *w) {
  struct owcty *d = w->engine_data;
  if (d == NULL)
    return;
  watches_remove(&w->watches, d);
  set_reserve(d, false);
  free_old_arcs(d);
  elimination_close(d->check);
  arc_log_close(&d->log);
  fair_close(d->fair);
  budget_free(w->search->budget, BUDGET_OTHER, d, sizeof *d);
  w->engine_data = NULL;
}

static bool open_owcty(struct worker *w) {
  struct search *s = w->search;
  struct owcty *d = budget_alloc(s->budget, BUDGET_OTHER, sizeof *d);
  assert(rules_is_numbered(w->order));
  w->engine_data = d;
  if (d == NULL)
    return false;
  d->worker = w;
  d->next_check = FIRST_CHECK;
  d->fair = fair_open(w, worker_tick);
  search_use_disk(s);
  const bool fine = tapes_open(&d->log.blocks, s->budget, &s->disk, s->options->store.scale);
  arc_log_init(&d->log, d->fair != NULL ? fair_words(d->fair) : 0);
  watches_add(&w->watches, (struct watch){.events = WATCH_FIRED, .context = d, .fired = fired});
  set_reserve(d, true);
  return fine && d->fair != NULL && d->has_reserve;
}

/* It declares one mark because the parallel search, which this name also selects, has no more.
 */
const struct engine engine_owcty = {
    .name = "owcty",
    .summary = "breadth-first search, then elimination of states on no accepting cycle",
    .needs = ENGINE_ORDER | ENGINE_CYCLES | ENGINE_ONE_MARK | ENGINE_AFTER | ENGINE_FAIR,
    .open = open_owcty,
    .close = close_owcty,
    .run = run_owcty,
    .attend = check_early,
    .serialize = serialize_owcty};
