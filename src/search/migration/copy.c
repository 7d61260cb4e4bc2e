/* copy.c - copies the states of a store in roughly ascending order of their refs.
 *
 * This is the migration from the store `tree` to another exact store (move.c).
 *
 * `tree` drains in hash order, and the automaton of a random subset of the states is many times
 * larger than that of all of them. States with neighbouring refs share a half, so the copy
 * makes one pass over the store for each range of refs, and the automaton stays near its final
 * size. The old store is freed only at the end, so a copy that does not fit loses nothing.
 */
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

/* Where the states go: into a store, or to the engine if `kind` is NULL. */
struct target {
  const struct store_kind *kind;
  struct store_work *work;
};

static bool put_rows(struct search *s, const struct target *to, uint32_t n) {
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

/* Passes the states whose refs are in [first, last] to the target. False if memory ran out or
 * the search was stopped. */
static bool copy_range(struct search *s, const struct target *to, uint64_t first,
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
      if (!(to->kind == NULL ? notify_engine(s, rows->batch.n)
                             : put_rows(s, to, rows->batch.n)))
        return false;
      rows->batch.n = 0;
    }
    if (lists % COPY_POLL == 0)
      worker_check_limits(s->worker);
  }
  return !s->stop;
}

static bool copy_all(struct search *s, const struct target *to) {
  uint64_t last[COPY_PASSES];
  choose_ranges(s, last);
  for (uint32_t i = 0; i < COPY_PASSES; i++) {
    const bool is_empty = i > 0 && last[i] == last[i - 1];
    if (!is_empty && !copy_range(s, to, i == 0 ? 0 : last[i - 1] + 1, last[i]))
      return false;
  }
  return true;
}

bool search_copy_states(struct search *s, const struct store_kind *kind,
                        struct store_work *to) {
  return copy_all(s, &(struct target){kind, to});
}

/* Lists the old store once more at the end, to free its index piece by piece. */
bool search_finish_copy(struct search *s) {
  uint64_t ref[STORE_DRAIN], cursor = 0;
  if (s->worker->engine->state_migrated != NULL && !copy_all(s, &(struct target){NULL, NULL}))
    return false;
  for (uint32_t n; (n = s->store_kind->list(s->worker->store, &cursor, ref, NULL)) > 0;)
    s->store_kind->release(s->worker->store, cursor, n);
  return true;
}
