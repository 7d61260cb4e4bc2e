/* copy.c - copies the states of a store in roughly ascending order of their refs.
 *
 * This is the migration from the store `tree` to another exact store.
 *
 * `tree` drains in hash order, and the automaton of a random subset of the states is many times
 * larger than that of all of them. States with neighbouring refs share a half, so the copy
 * makes one pass over the store for each range of refs, and the automaton stays near its final
 * size. The old store is freed only at the end, so a copy that does not fit loses nothing.
 */
#include "search/migration/estimate.h"
#include "search/migration/migration.h"
#include "search/polling.h"

#include "base/system/sort.h"

enum {
  COPY_PASSES = 64,
  COPY_SAMPLE = 16 * COPY_PASSES, /* refs from which the ranges are chosen */
  COPY_POLL = 1 << 10             /* calls of list() between two polls of the clock */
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

static bool put_rows(struct search *s, const struct migration_target *to, uint32_t n) {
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

/* Passes the states whose refs are in [first, last] to the target, or to the engine if that is
 * NULL. False if memory ran out or the search was stopped. */
static bool copy_range(struct search *s, const struct migration_target *to, uint64_t first,
                       uint64_t last) {
  struct rows *rows = &s->migration.rows;
  uint64_t ref[STORE_DRAIN], cursor = 0;
  rows->batch.n = 0;
  for (uint32_t n = 1, lists = 1; n > 0 && !s->stop; lists++) {
    n = s->store_kind->list(s->worker->store, &cursor, ref, NULL);
    for (uint32_t i = 0; i < n; i++) {
      /* Outside the range; a ref below `first` wraps around. */
      if (ref[i] - first > last - first)
        continue;
      const uint32_t at = rows->batch.n++;
      s->migration.old_ref[at] = ref[i];
      rows->batch.edge[at].length =
          s->store_kind->get(s->worker->store, ref[i], rows_at(rows, at));
    }
    if (rows->batch.n >= STORE_DRAIN || n == 0) {
      if (!(to == NULL ? notify_engine(s, rows->batch.n) : put_rows(s, to, rows->batch.n)))
        return false;
      rows->batch.n = 0;
    }
    if (lists % COPY_POLL == 0)
      worker_check_limits(s->worker);
  }
  return !s->stop;
}

static bool copy_all(struct search *s, const struct migration_target *to) {
  uint64_t last[COPY_PASSES];
  choose_ranges(s, last);
  for (uint32_t i = 0; i < COPY_PASSES; i++) {
    const bool is_empty = i > 0 && last[i] == last[i - 1];
    if (!is_empty && !copy_range(s, to, i == 0 ? 0 : last[i - 1] + 1, last[i]))
      return false;
  }
  return true;
}

/* After the copy, reports each state to the engine, and frees the index of the old store piece
 * by piece. That store can then only return states. False if memory ran out or the search was
 * stopped. */
static bool retire_old_store(struct search *s) {
  uint64_t ref[STORE_DRAIN], cursor = 0;
  if (s->worker->engine->state_migrated != NULL && !copy_all(s, NULL))
    return false;
  for (uint32_t n; (n = s->store_kind->list(s->worker->store, &cursor, ref, NULL)) > 0;)
    s->store_kind->release(s->worker->store, cursor, n);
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

/* Copies the states, and returns whether the frontier and the engine can follow. */
static bool fill_target(struct search *s, const struct migration_target *to) {
  struct worker *w = s->worker;
  if (!copy_all(s, to) || !frontier_fits(s, to->kind, budget_left(s->budget)))
    return false;
  return w->engine->begin_migration == NULL || w->engine->begin_migration(w, to->kind);
}

/* Builds the new store beside the old one. If that fails, nothing is left of it. */
static bool build_target(struct search *s, struct migration_target *to) {
  const struct store_config config = {0};
  if (!search_open_store(s->worker, to->kind, &config, &to->store, &to->work))
    return false;
  if (fill_target(s, to))
    return true;
  search_correct_estimate(s, to->kind, to->store);
  search_discard_target(to);
  return false;
}

/* Freeing the old index provides the memory for the frontier. */
bool search_move_by_copying(struct search *s, const struct store_kind *kind) {
  struct worker *w = s->worker;
  const struct store_config old_config = s->store_config;
  struct migration_target to = {.kind = kind};
  if (!build_target(s, &to)) {
    s->store_config = old_config;
    s->migration.refused = kind;
    return false;
  }
  const bool is_prepared = retire_old_store(s) && w->order->migrate(w->frontier, kind);
  search_install_target(s, &to);
  const bool is_in_use = w->order->use(w->frontier, kind, to.work);
  s->result->migration_failed = !is_prepared || !is_in_use;
  if (s->result->migration_failed)
    search_limit(s, SEARCH_MEMORY);
  return !s->result->migration_failed;
}
