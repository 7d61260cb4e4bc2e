/* step.c - fires a state, and submits rows to the store. See step.h.
 *
 * Rows are counted when they are answered, so that at any moment
 *
 *   stored + forgotten + matched = events with a successor + initial states answered.
 */
#include "search/step.h"

#include "search/tree/tree.h"

#include "base/bits.h"
#include "base/clock.h"
#include "ts/describe/profile.h"
#include "ts/product/product.h"

#include <assert.h>
#include <string.h>

/* Most loops here run over the few rows of one state, where vector code costs more than it
 * saves. */
#ifndef __clang__
#pragma GCC optimize("no-tree-vectorize")
#endif

#include "search/error/errors.h"
#include "search/fire.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/reduce/apply.h"
#include "search/reduce/choose.h"

/* Keeps rare cases out of the functions that run for every state. */
#define STEP_COLD __attribute__((noinline, cold))

/* ---- firing ---- */

/* Appends the initial states from the cursor on. True if not all fit. */
static STEP_COLD bool fire_root(struct worker *w, struct open *open) {
  const struct search *s = w->search;
  struct ts_batch *batch = &open->into->batch;
  const struct ts_code *code = ts_code(s->ts);
  uint32_t which = open->cursor.choice;
  for (; which < s->shape->n_initial && batch->n < batch->capacity; which++) {
    uint8_t *row = rows_at(open->into, batch->n);
    memset(row, 0, batch->stride);
    uint32_t length = code->initial(s->ts, which, row);
    open->into->raw[batch->n] = hash_raw(s->hash, row, length);
    open->into->hash[batch->n] = hash_finish(open->into->raw[batch->n]);
    batch->edge[batch->n++] = (struct ts_edge){.event = {TS_NONE, which}, .length = length};
  }
  open->cursor.choice = which;
  return which < s->shape->n_initial;
}

/* Fires the events from *cursor on, except for worker_skip(). True if not all fit. */
static bool fire(struct worker *w, const struct open *open, struct ts_event *cursor) {
  const uint64_t *skip = worker_skip(w, open);
  const uint32_t from = open->into->batch.n;
  bool more = worker_fire(w, open, cursor, skip);
  if (skip != NULL)
    worker_note_skipped(w, &open->into->batch, from);
  return more;
}

/* Continues a partly expanded state. If the order had to discard some of its rows, open->noted
 * is the event up to which it was fired before, and the reduced set that they came from is
 * unknown. Then no event is skipped, and OPEN_REDUCED keeps the secondary reduction from
 * skipping any in the successors. */
static bool fire_rest(struct worker *w, struct open *open) {
  struct ts_batch *batch = &open->into->batch;
  uint32_t from = batch->n;
  bool again = open->noted.action != 0 || open->noted.choice != 0;
  if (!w->reducer.uses_por || !again)
    return fire(w, open, &open->cursor);
  bool more = worker_fire(w, open, &open->cursor, NULL);
  for (uint32_t i = from; i < batch->n; i++)
    batch->edge[i].note = OPEN_REDUCED;
  return more;
}

/* Starts to expand a state. If partial order reduction is tried, this fires a reduced set, and
 * hashes the rows unless one has a fault. */
static bool fire_first(struct worker *w, const struct open *open, struct ts_event *cursor) {
  if (w->reducer.uses_por && worker_tries_por(w, open))
    return worker_fire_reduced(w, open, cursor);
  w->reducer.outcome = POR_UNTRIED;
  return fire(w, open, cursor);
}

/* The outcome is kept in w->ahead until fire_state() takes it over. */
void step_ahead(struct worker *w, struct open *open) {
  struct rows *rows = open->into;
  struct worker_ahead *ahead = &w->ahead;
  ahead->cursor = (struct ts_event){0, 0};
  /* the store is not up to date, so the proviso cannot be checked */
  if (w->reducer.proviso_uses_store) {
    w->reducer.outcome = POR_UNTRIED;
    ahead->more = fire(w, open, &ahead->cursor);
  } else {
    ahead->more = fire_first(w, open, &ahead->cursor);
  }
  ahead->outcome = w->reducer.outcome;
  ahead->n = rows->batch.n;
  ahead->hashed = worker_faults(&rows->batch, 0) == TS_FINE;
  if (!ahead->hashed)
    return;
  if (ahead->outcome == POR_UNTRIED)
    worker_hash(w, open, 0);
  w->search->store_kind->prefetch(w->store, rows->hash, ahead->n);
}

/* step_fire() for a state other than the root, below the depth limit. A deadlock in a noted
 * state is already recorded. */
static bool fire_state(struct worker *w, struct open *open) {
  struct rows *rows = open->into;
  uint32_t from = rows->batch.n;
  bool begins = open_is_unfired(open), more;
  const bool serves = __builtin_expect(w->search->requests != NULL, 0);
  if (serves)
    search_open_requests(w->search);
  if (open->ahead) {
    rows->batch.n = w->ahead.n;
    open->cursor = w->ahead.cursor;
    more = w->ahead.more;
    w->reducer.outcome = w->ahead.outcome;
  } else if (begins) {
    more = fire_first(w, open, &open->cursor);
  } else {
    w->reducer.outcome = POR_UNTRIED;
    more = fire_rest(w, open);
  }
  if (serves)
    search_serve_requests(w->search, open);
  if (w->reducer.uses_por && begins) {
    worker_count_choice(w, w->reducer.outcome, rows->batch.n - from);
    worker_check_choice(w, open, from);
  }
  worker_offer_sample(w, open, from);
  if (rows->batch.n == from) {
    if (begins && !more && !open_is_noted(open) && !worker_any_enabled(w, open))
      worker_note_deadlock(w, open);
    return more;
  }
  if (open->ahead && w->ahead.hashed)
    return more;
  bool faults = worker_faults(&rows->batch, from) != TS_FINE;
  if (faults)
    worker_note_faults(w, open, from);
  if (faults ||
      w->reducer.outcome == POR_UNTRIED) /* otherwise worker_fire_reduced() hashed them */
    worker_hash(w, open, from);
  return more;
}

/* Whether `row` equals one of rows [0, n), which have not been submitted to the store yet. */
static bool is_pending(const struct rows *rows, uint32_t n, uint32_t row) {
  const struct ts_edge *edge = rows->batch.edge;
  for (uint32_t i = 0; i < n; i++)
    if (edge[i].length == edge[row].length &&
        memcmp(rows_at(rows, i), rows_at(rows, row), edge[row].length) == 0)
      return true;
  return false;
}

/* Looks the hashed rows [from, n) up. True if one is a new state. */
static bool has_new_state(struct worker *w, const struct open *open, uint32_t from) {
  struct rows *rows = open->into;
  uint32_t n = rows->batch.n;
  uint64_t ref = rows->has_parents ? tree_ref(w->search, open) : STORE_NONE;
  for (uint32_t i = from; i < n; i++)
    rows->parent[i] = ref;
  w->search->store_kind->find(w->store, rows, from, n);
  for (uint32_t i = from; i < n; i++)
    if (rows->answer[i] == STORE_NEW && !is_pending(rows, from, i))
      return true;
  return false;
}

/* Whether rows [from, n) hold a new state or a fault. A parallel search overrides the lookup,
 * because other workers own some of the states. With STORE_DEFERS, step_resolve() finds out. */
static bool has_new_or_fault(struct worker *w, const struct open *open, uint32_t from) {
  if (worker_faults(&open->into->batch, from) != TS_FINE)
    return true;
  worker_hash(w, open, from);
  if (w->overrides.has_new_state != NULL)
    return w->overrides.has_new_state(w, open, from);
  return !search_defers(w->search) && has_new_state(w, open, from);
}

/* Fires a state at the depth limit. Events that lead to known states count as usual, and the
 * search stays complete. The first batch with a new state or a fault is discarded, records
 * SEARCH_MAX_DEPTH, and ends the expansion. */
static STEP_COLD bool fire_at_depth_limit(struct worker *w, struct open *open) {
  struct rows *rows = open->into;
  uint32_t from = rows->batch.n;
  bool begins = open_is_unfired(open), more = fire(w, open, &open->cursor);
  w->reducer.outcome = POR_UNTRIED;
  if (rows->batch.n > from && has_new_or_fault(w, open, from)) {
    search_limit(w->search, SEARCH_MAX_DEPTH);
    rows->batch.n = from;
    return false;
  }
  if (begins && rows->batch.n == from && !more && !open_is_noted(open) &&
      !worker_any_enabled(w, open))
    worker_note_deadlock(w, open);
  return more;
}

static inline void set_parents(struct rows *rows, uint32_t from, uint64_t number,
                               uint64_t ref) {
  uint64_t *pred = rows->pred, *parent = rows->parent;
  uint32_t n = rows->batch.n;
  if (!rows->has_parents) {
    for (uint32_t i = from; i < n; i++)
      pred[i] = number;
    return;
  }
  for (uint32_t i = from; i < n; i++) {
    pred[i] = number;
    parent[i] = ref;
  }
}

static uint16_t *times_enabled(struct worker *w, const struct ts_edge *edge) {
  return &w->times_enabled[edge->event.action % WORKER_COUNTED_ACTIONS];
}

/* Depth-first search seldom gets beyond the first few siblings, so only these are sorted. */
static void put_rarest_first(struct worker *w, struct rows *rows, uint32_t from) {
  enum { SORTED = 8 };
  const struct ts_edge *edge = rows->batch.edge;
  const uint32_t n = rows->batch.n;
  for (uint32_t at = from; at + 1 < n && at < from + SORTED; at++) {
    uint32_t best = at;
    for (uint32_t i = at + 1; i < n; i++)
      if (*times_enabled(w, &edge[i]) < *times_enabled(w, &edge[best]))
        best = i;
    rows_swap(rows, at, best, w->walk.rows);
  }
  for (uint32_t i = from; i < n; i++)
    ++*times_enabled(w, &edge[i]);
}

static STEP_COLD void permute_siblings(struct worker *w, struct rows *rows, uint32_t from) {
  const struct search_options *options = w->search->options;
  const uint32_t n = rows->batch.n;
  uint64_t random = options->seed * UINT64_C(0x9E3779B97F4A7C15) + w->clock.work;
  if (options->order.siblings == SEARCH_REVERSED)
    for (uint32_t i = from, k = n; i + 1 < k; i++, k--)
      rows_swap(rows, i, k - 1, w->walk.rows);
  else
    for (uint32_t left = n - from; left > 1; left--)
      rows_swap(rows, n - left, n - left + (uint32_t)(bits_next_random(&random) % left),
                w->walk.rows);
  if (options->order.siblings == SEARCH_RAREST)
    put_rarest_first(w, rows, from);
}

bool step_fire(struct worker *w, struct open *open) {
  struct search *s = w->search;
  struct rows *rows = open->into;
  uint32_t from = rows->batch.n;
  bool root = open->number == STORE_NONE, more = false;
  const bool observes = s->watched != 0 &&
                        (s->watched & s->options->observer->of_events) != 0 && !root &&
                        (open->ahead || open_is_unfired(open));
  if (__builtin_expect(s->options->limit.deep.allows != NULL, 0) && !root)
    search_check_deep(s, w->stats.stored, open->depth);
  if (!root && s->max_depth != 0 && open->depth >= s->max_depth)
    more = fire_at_depth_limit(w, open);
  else
    more = root ? fire_root(w, open) : fire_state(w, open);
  if (observes)
    worker_observe_events(w, open, from, more);
  if (w->reducer.reports_fired && !root)
    worker_reduction_fired(w, open, from, !more);
  if (s->options->order.siblings != SEARCH_AS_FIRED)
    permute_siblings(w, rows, from);
  uint32_t n = rows->batch.n;
  set_parents(rows, from, open->number, rows->has_parents ? tree_ref(s, open) : STORE_NONE);
  if ((w->watches.events & WATCH_FIRED) && !watches_fired(&w->watches, open, from, more))
    search_limit(s, SEARCH_MEMORY);
  w->stats.visited += !root && !more && !open_is_noted(open) ? 1 : 0;
  w->clock.work += n - from + 1;
  return more;
}

bool step_fire_again(struct worker *w, struct open *open, struct refused_set *set) {
  struct rows *rows = open->into;
  rows->batch.n = 0;
  const bool more = set != NULL ? worker_replace_set(w, open, &open->cursor, set)
                                : worker_fire(w, open, &open->cursor, NULL);
  if (worker_faults(&rows->batch, 0) != TS_FINE)
    worker_note_faults(w, open, 0);
  worker_hash(w, open, 0);
  set_parents(rows, 0, open->number, STORE_NONE);
  w->clock.work += rows->batch.n + 1;
  return more;
}

void step_check_deadlock(struct worker *w, struct open *open) {
  struct ts_batch *batch = &open->into->batch;
  bool begins = open_is_unfired(open);
  batch->n = 0;
  bool more = fire(w, open, &open->cursor);
  if (begins && batch->n == 0 && !more && !worker_any_enabled(w, open))
    worker_note_deadlock(w, open);
  batch->n = 0;
}

/* ---- submitting rows ---- */

/* The store guesses without comparing states. */
uint32_t step_guess(struct worker *w, struct open_range *range) {
  struct rows *rows = range->rows;
  uint32_t i = range->from;
  w->search->store_kind->guess(w->store, rows, range->from, range->to);
  range->guessed = true;
  while (i < range->to && rows->ref[i] != STORE_NONE)
    i++;
  return i;
}

/* Passes rows [from, to) of the range to the watches. Returns the first row for which memory
 * ran out even after a migration, or `to`. */
static uint32_t notify_watches(struct worker *w, struct open_range *range, uint32_t from,
                               uint32_t to) {
  struct watches *watches = &w->watches;
  bool put = range->request == OPEN_PUT;
  unsigned event = put ? WATCH_ANSWERED : WATCH_LOOKED_UP;
  uint32_t first_failed = to;
  for (uint32_t i = 0; i < watches->n; i++) {
    struct watch *watch = &watches->at[i];
    if (!(watch->events & event))
      continue;
    uint32_t at = watch->answered(watch->context, range->rows, from, to, put);
    while (at < to && put && search_migrate(w->search, range->rows, range->from, to))
      at = watch->answered(watch->context, range->rows, at, to, put);
    first_failed = MIN_OF(at, first_failed);
  }
  return first_failed;
}

/* Checks the properties of the new states among rows [from, to), until an error ends the
 * search. */
static void check_states(struct worker *w, const struct open_range *range, uint32_t from,
                         uint32_t to) {
  const struct rows *rows = range->rows;
  uint64_t errors = w->stats.errors;
  for (uint32_t i = from; i < to; i++) {
    if (rows->answer[i] != STORE_NEW)
      continue;
    worker_check_state(w, rows, i, tree_depth(w->search, rows->pred[i], range->depth));
    if (w->stats.errors > errors && search_is_decided(w->search))
      return;
  }
}

/* Passes the states that are due to the profile. `fresh` of the rows from `from` on are new,
 * and w->found includes them. */
static STEP_COLD void sample(struct worker *w, struct rows *rows, uint32_t from,
                             uint32_t fresh) {
  const struct search *s = w->search;
  struct profile *profile = s->options->profile;
  for (uint64_t i = from, found = w->found - fresh; found < w->found; i++) {
    if (rows->answer[i] != STORE_NEW || ++found < w->next_sample)
      continue;
    if (rows->encoded != NULL)
      rows_decode(rows, (uint32_t)i, s->codec);
    const uint8_t *row = rows_at(rows, (uint32_t)i);
    const uint64_t gap = profile_gap(profile, w->sampled);
    profile_add(profile, s->shape->product_of != NULL ? ts_product_system(row) : row, gap);
    w->sampled += gap;
    w->next_sample = found + gap;
  }
}

/* Counts the new states among rows [from, to), of which there are `fresh`, checks them and
 * notifies the watches. Returns the first row for which a watch ran out of memory, or `to`. */
static inline uint32_t admit(struct worker *w, struct open_range *range, uint32_t from,
                             uint32_t to, uint32_t fresh) {
  struct search *s = w->search;
  struct search_stats *stats = &w->stats;
  struct rows *rows = range->rows;
  stats->stored += fresh;
  stats->peak.stored = MAX_OF(stats->peak.stored, stats->stored);
  w->found += fresh;
  if (rows->encoded != NULL &&
      (s->shape->n_properties > 0 || s->watched != 0 || s->options->visit != NULL))
    for (uint32_t i = from; i < to; i++)
      if (rows->answer[i] == STORE_NEW)
        rows_decode(rows, i, s->codec);
  if (__builtin_expect(w->found >= w->next_sample, 0))
    sample(w, rows, from, fresh);
  if (s->shape->n_properties > 0)
    check_states(w, range, from, to);
  if (s->watched != 0)
    worker_observe(w, rows, from, to);
  if (w->reducer.uses_por && w->reducer.cost_model.n_notes > 0)
    worker_note_reached(w, rows, from, to);
  return w->watches.events & WATCH_ANSWERED ? notify_watches(w, range, from, to) : to;
}

/* Counts the events of the answered rows [from, to), and goes on as admit(). The answers can be
 * summed, because STORE_OLD is 0 and STORE_NEW is 1. */
static uint32_t settle(struct worker *w, struct open_range *range, uint32_t from, uint32_t to) {
  const struct rows *rows = range->rows;
  uint32_t n = to - from, fresh = 0;
  for (uint32_t i = from; i < to; i++)
    fresh += rows->answer[i];
  const bool root = n > 0 && rows->pred[from] == STORE_NONE;
  w->stats.matched += n - fresh;
  w->stats.events += root ? 0 : n;
  return admit(w, range, from, to, fresh);
}

/* How many more states may be stored, under the state limit and the size of the cache. A full
 * cache evicts a state if it can, to allow one more. */
static uint64_t capacity_left(struct worker *w) {
  const struct search_options *options = w->search->options;
  uint64_t states = options->limit.states == 0 ? UINT64_MAX : options->limit.states;
  uint64_t stored = w->stats.stored;
  if (stored >= states)
    return search_defers(w->search) ? UINT64_MAX : 0; /* candidates are not stored yet */
  uint64_t capacity = tree_capacity_left(w->search);
  return MIN_OF(capacity, states - stored);
}

/* Puts rows [at, end), or only looks them up if the capacity is 0. Returns the first row that
 * was not answered. store_was_handled() is true of a matched row that an earlier, interrupted
 * put has already dealt with. */
static uint32_t put_some(struct worker *w, struct rows *rows, uint32_t at, uint32_t end,
                         uint64_t capacity) {
  const struct store_kind *kind = w->search->store_kind;
  if (store_was_handled(rows, at))
    return at + 1;
  if (capacity > 0)
    return kind->put(w->store, rows, at, end);
  kind->find(w->store, rows, at, end);
  return rows->answer[at] == STORE_OLD ? end : at;
}

/* Puts the rows of a range, migrating to a more compact store or forgetting states when the
 * store is full. Once no more states may be stored, the first new row ends the search;
 * SEARCH_TREE means that the cache is full of states that must be kept. The store tells a
 * forgetting method of matched rows through on_match. Rows below on_match.notified were already
 * seen by a put that ran out of memory, and are retried one at a time. */
static void put(struct worker *w, struct open_range *range) {
  struct search *s = w->search;
  struct rows *rows = range->rows;
  uint32_t at = range->from, to = range->to;
  rows->on_match = w->on_match;
  while (at < to) {
    uint64_t capacity = capacity_left(w);
    bool again = at < rows->on_match.notified;
    uint32_t end = capacity == 0 || again ? at + 1
                   : capacity < to - at   ? at + (uint32_t)capacity
                                          : to;
    uint32_t answered = put_some(w, rows, at, end, capacity);
    at = settle(w, range, at, answered);
    if (at < answered) {
      search_limit(s, SEARCH_MEMORY);
      break;
    }
    if (answered < end && (capacity == 0 || !(search_migrate(s, rows, range->from, answered) ||
                                              tree_free_memory(s)))) {
      uint64_t max_states = s->options->limit.states;
      bool is_at_limit = max_states != 0 && w->stats.stored >= max_states;
      search_limit(s, capacity > 0  ? SEARCH_MEMORY
                      : is_at_limit ? SEARCH_MAX_STATES
                                    : SEARCH_TREE);
      break;
    }
  }
  w->rows_settled += to - range->from;
  w->clock.work++;
  range->to = at;
}

/* Looks rows up, counts the stored ones, and sets range->first to the first new one.
 * OPEN_SKIP_OLD cuts the range there. The order submits the new rows again later. */
static void look_up(struct worker *w, struct open_range *range) {
  const struct store_kind *kind = w->search->store_kind;
  struct rows *rows = range->rows;
  uint32_t old = 0, from = range->from, first = range->to;
  (range->guessed ? kind->confirm : kind->find)(w->store, rows, from, first);
  for (uint32_t i = range->to; i-- > from;) {
    bool is_old = rows->answer[i] == STORE_OLD;
    first = is_old ? first : i;
    old += is_old ? 1 : 0;
  }
  range->first = first;
  if (range->request == OPEN_SKIP_OLD) {
    range->to = first;
    old = first - from;
  }
  bool root = range->to > from && rows->pred[from] == STORE_NONE;
  w->stats.matched += old;
  w->stats.events += root ? 0 : old;
  if ((w->watches.events & WATCH_LOOKED_UP) &&
      notify_watches(w, range, from, range->to) < range->to)
    search_limit(w->search, SEARCH_MEMORY);
}

/* Puts the first new row, unless the search has to stop. */
static void put_first(struct worker *w, struct open_range *range) {
  uint32_t first = range->first;
  struct open_range one = {.rows = range->rows,
                           .from = first,
                           .to = first + 1,
                           .request = OPEN_PUT,
                           .depth = range->depth};
  if (first == range->to)
    return;
  if (w->search->stop)
    one.to = first;
  else
    put(w, &one);
  if (one.to == first)
    range->to = first;
}

/* A migration invalidates the references that the lookup returned. */
void step_submit(struct worker *w, struct open_range *range) {
  if (range->request == OPEN_PUT) {
    put(w, range);
    return;
  }
  const uint32_t migrations = w->search->result->n_migrations;
  look_up(w, range);
  if (range->request == OPEN_FIRST)
    put_first(w, range);
  if (__builtin_expect(w->search->result->n_migrations != migrations, 0))
    search_refresh_refs(w->search, range->rows, range->from, range->to);
}

/* ---- delayed duplicate detection ---- */

/* Cuts the resolved rows at the limits on depth and states. Returns how many are new. */
static uint32_t cut_at_limits(struct search *s, struct open_range *range, uint64_t max_stored) {
  uint32_t fresh = 0;
  if (range->to > 0 && s->max_depth != 0 && range->depth > s->max_depth) {
    search_limit(s, SEARCH_MAX_DEPTH);
    range->to = 0;
  }
  for (uint32_t i = 0; i < range->to; i++) {
    if (range->rows->answer[i] != STORE_NEW)
      continue;
    if (s->worker->stats.stored + fresh < max_stored) {
      fresh++;
    } else {
      search_limit(s, SEARCH_MAX_STATES);
      range->to = i;
    }
  }
  return fresh;
}

/* Candidates were counted as matched. For the order, a revisit is a new state. */
static uint64_t resolve_batch(struct worker *w, uint64_t max_stored) {
  struct search *s = w->search;
  struct rows *rows = &s->resolved;
  uint64_t cost = 0;
  rows->batch.n = 0;
  if (search_pending(s) > 0 && !s->store_kind->deferral->resolve(s->store, rows, &cost)) {
    search_limit(s, SEARCH_MEMORY);
    return cost;
  }
  struct open_range range = {.rows = rows, .to = rows->batch.n, .depth = w->stats.level.begun};
  const uint32_t fresh = cut_at_limits(s, &range, max_stored), n = range.to;
  for (uint32_t i = 0; i < n && w->reducer.cost_model.n_notes > 0; i++)
    rows->raw[i] = hash_raw(s->hash, rows_at(rows, i), rows->batch.edge[i].length);
  w->stats.matched -= n;
  const bool is_admitted = admit(w, &range, 0, n, fresh) == n;
  w->found += n - fresh;
  w->stats.por.revisits += n - fresh;
  w->rows_settled += n;
  memset(rows->answer, STORE_NEW, n);
  if (!is_admitted || !w->order->settled(w->frontier, &range))
    search_limit(s, SEARCH_MEMORY);
  return cost;
}

/* The work stays as it is, since the cost of merging depends on the free memory. */
void step_resolve(struct worker *w, uint64_t max_stored) {
  enum { SLICE_COST = 20000000 };
  struct search *s = w->search;
  const uint32_t scale = s->options->store.scale;
  uint64_t cost = 0;
  do
    cost += resolve_batch(w, max_stored);
  while (cost * (scale > 0 ? scale : 1) < SLICE_COST && search_pending(s) > 0 && !s->stop &&
         !search_is_decided(s));
  clock_spend(cost);
  if (search_pending(s) > 0) {
    worker_check_limits(w);
    w->attention = true;
  }
}
