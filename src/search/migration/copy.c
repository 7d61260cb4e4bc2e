/* copy.c - copies the states of a store in roughly ascending order of their refs.
 *
 * This is the migration from the store `tree` to another exact store.
 *
 * `tree` drains in hash order, and the automaton of a random subset of the states is many times
 * larger than that of all of them. States with neighbouring refs share a half, so the copy
 * makes one pass over the store for each range of refs, and the automaton stays near its final
 * size. The old store is freed only at the end, so a copy that does not fit loses nothing.
 *
 * If the engine holds refs, it is shown the states in as many passes again.
 */
#include "search/migration/estimate.h"
#include "search/migration/migration.h"

#include "base/system/sort.h"

enum {
  COPY_PASSES = 64,
  COPY_SAMPLE = 16 * COPY_PASSES /* refs from which the ranges are chosen */
};

/* In a store with STORE_LISTS, states with close refs are similar. */
bool search_must_copy(const struct search *s, const struct store_kind *kind) {
  return (s->store_kind->has & STORE_LISTS) && (kind->has & STORE_EXACT) && !store_defers(kind);
}

void search_hash_migrating(struct search *s, uint32_t n) {
  struct rows *rows = &s->migration.rows;
  for (uint32_t i = 0; i < n; i++)
    rows->hash[i] =
        hash_finish(hash_raw(s->hash, rows_at(rows, i), rows->batch.edge[i].length));
}

static int compare_refs(const void *a, const void *b) {
  const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
  return (x > y) - (x < y);
}

/* Splits the refs into ranges of about equal size, by the first refs that are listed; last[i]
 * ends range i. A ref of `tree` is a pair of numbers, one for each half of the state. */
static void choose_ranges(const struct search *s, uint64_t last[COPY_PASSES]) {
  uint64_t sample[COPY_SAMPLE + STORE_DRAIN] = {0}, cursor = 0;
  uint32_t n = 0;
  for (uint32_t listed = 1; listed > 0 && n < COPY_SAMPLE; n += listed)
    listed = s->store_kind->list(s->worker->store, &cursor, sample + n, NULL);
  sort_items(sample, n, sizeof *sample, compare_refs);
  for (uint32_t i = 0; i + 1 < COPY_PASSES; i++)
    last[i] = sample[(i + 1) * n / COPY_PASSES];
  last[COPY_PASSES - 1] = UINT64_MAX;
}

static bool put_rows(struct search *s, uint32_t n) {
  const struct migration_target *to = &s->migration.to;
  search_hash_migrating(s, n);
  return to->kind->put(to->work, &s->migration.rows, 0, n) == n;
}

/* Shows the n buffered states to the engine, so that it can replace the refs that it holds. The
 * new ref is given as 0, since the copy did not record it. */
static bool notify_engine(struct search *s, uint32_t n) {
  struct worker *w = s->worker;
  const struct rows *rows = &s->migration.rows;
  for (uint32_t i = 0; i < n; i++) {
    const uint64_t ref = s->migration.old_ref[i];
    const struct engine_migrated state = {ref, 0, s->store_kind->bits(w->store, ref),
                                          rows_at(rows, i), rows->batch.edge[i].length};
    if (!w->engine->state_migrated(w, &state))
      return false;
  }
  return true;
}

static bool is_copying(const struct search *s) {
  return s->migration.pass < COPY_PASSES;
}

/* Goes on with the pass for the refs in [first, last], for about a slice. False if memory ran
 * out. */
static bool copy_range(struct search *s, uint64_t first, uint64_t last, bool *is_done) {
  struct search_migration_state *m = &s->migration;
  struct rows *rows = &m->rows;
  uint64_t ref[STORE_DRAIN];
  rows->batch.n = 0;
  for (uint64_t left = COPY_PASSES * search_slice_states(s); left > 0;) {
    const uint32_t n = s->store_kind->list(s->worker->store, &m->cursor, ref, NULL);
    for (uint32_t i = 0; i < n; i++) {
      /* Outside the range; a ref below `first` wraps around. */
      if (ref[i] - first > last - first)
        continue;
      const uint32_t at = rows->batch.n++;
      m->old_ref[at] = ref[i];
      rows->batch.edge[at].length =
          s->store_kind->get(s->worker->store, ref[i], rows_at(rows, at));
    }
    *is_done = n == 0;
    left = n == 0 || n >= left ? 0 : left - n;
    if (rows->batch.n >= STORE_DRAIN || left == 0) {
      if (!(is_copying(s) ? put_rows(s, rows->batch.n) : notify_engine(s, rows->batch.n)))
        return false;
      rows->batch.n = 0;
    }
  }
  return true;
}

/* False if memory ran out or the search has stopped. */
static bool copy_slice(struct search *s) {
  struct search_migration_state *m = &s->migration;
  const uint64_t i = m->pass % COPY_PASSES;
  uint64_t last[COPY_PASSES];
  choose_ranges(s, last);
  bool is_done = i > 0 && last[i] == last[i - 1];
  if (s->stop || (!is_done && !copy_range(s, i == 0 ? 0 : last[i - 1] + 1, last[i], &is_done)))
    return false;
  if (is_done) {
    m->pass++;
    m->cursor = 0;
  }
  return true;
}

/* Whether the frontier, prepared for this kind, fits into the memory of the store's index and
 * `spare` bytes. */
static bool frontier_fits(const struct search *s, const struct store_kind *kind,
                          uint64_t spare) {
  struct store_usage usage;
  s->store_kind->usage(s->store, &usage);
  return s->worker->order->migration_bytes(s->worker->frontier, kind) <
         usage.index_bytes + spare;
}

bool search_may_copy(const struct search *s, const struct store_kind *kind) {
  return frontier_fits(s, kind, budget_left_nominal(s->budget));
}

static bool prepare_engine(struct search *s) {
  struct worker *w = s->worker;
  return w->engine->begin_migration == NULL ||
         w->engine->begin_migration(w, s->migration.to.kind);
}

/* Frees the index of the old store piece by piece, which provides the memory for the frontier.
 * That store can then only return states. */
static bool prepare_frontier(struct search *s) {
  struct worker *w = s->worker;
  uint64_t ref[STORE_DRAIN], cursor = 0;
  for (uint32_t n; (n = s->store_kind->list(w->store, &cursor, ref, NULL)) > 0;)
    s->store_kind->release(w->store, cursor, n);
  return w->order->migrate(w->frontier, s->migration.to.kind);
}

static void install_copy(struct search *s, bool has_engine_followed) {
  struct worker *w = s->worker;
  const bool is_prepared = has_engine_followed && prepare_frontier(s);
  search_install_target(s);
  if (!w->order->use(w->frontier, s->store_kind, w->store) || !is_prepared)
    search_fail_migration(s, s->store_kind);
}

static void abandon_copy(struct search *s) {
  struct migration_target *to = &s->migration.to;
  search_correct_estimate(s, to->kind, to->store);
  search_discard_target(to);
  s->migration.copy_failed_in = budget_limit(s->budget);
}

void search_begin_copying(struct search *s, const struct store_kind *kind) {
  s->migration.to = (struct migration_target){.kind = kind};
  if (!search_open_target(s))
    s->migration.refused = kind;
}

void search_continue_copying(struct search *s) {
  const struct store_kind *kind = s->migration.to.kind;
  const bool was_copying = is_copying(s);
  bool fine = copy_slice(s);
  if (fine && was_copying && !is_copying(s))
    fine = frontier_fits(s, kind, budget_left(s->budget)) && prepare_engine(s);
  const uint64_t passes = s->worker->engine->state_migrated == NULL ? 1 : 2;
  if (!fine && was_copying)
    abandon_copy(s);
  else if (!fine || s->migration.pass == passes * COPY_PASSES)
    install_copy(s, fine);
}

bool search_reopen_copying(struct search *s) {
  return search_open_target(s) && (is_copying(s) || prepare_engine(s));
}
