/* move.c - migrates the states to a smaller store when memory is short, so the search can
 * continue.
 *
 * A migration starts when memory is nearly exhausted (trigger.c), or when an allocation for the
 * store, the stack or the parent links fails. Its target is chosen in next_store.c. The states
 * get there by draining the old store (drain.c), or by handing everything to the store `sorted`
 * (to_sorted.c). If neither is possible, the queue may still spill to disk. The rows for a
 * migration are allocated when the search begins.
 *
 * A migration takes several times as long as a checkpoint. So a search that writes checkpoints
 * begins one only where it can be saved, and can be saved between any two of its slices. One
 * that a failed allocation begins within a step is completed first, even after a limit.
 *
 * State numbers, the ranks in discovery order by which parents are kept and levels counted, do
 * not change. Refs do. The frontier rewrites those of the open states (frontier.h), the engine
 * those that it holds (engine.h), and the rows of the current batch are looked up again.
 */
#include "search/error/errors.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/spill.h"
#include "search/tree/tree.h"

#include "base/clock.h"

#include <string.h>

enum { STATE_NANOSECONDS = 300 }; /* charged to the work clock for each migrated state */

/* ---- the rows in transit ---- */

/* Allocates one block: four arrays of words (hashes, new refs, old refs, and the bits that
 * methods keep with each state), then the edges, the states and the store's answers. */
static bool allocate_rows(struct search *s) {
  struct search_migration_state *migration = &s->migration;
  const size_t stride = ts_stride(s->shape);
  migration->bytes =
      MIGRATION_ROWS * (4 * sizeof(uint64_t) + sizeof(struct ts_edge) + stride + 1);
  uint64_t *word = budget_map(s->budget, BUDGET_OTHER, migration->bytes, false);
  if (word == NULL)
    return false;
  struct ts_edge *edge = (struct ts_edge *)(void *)(word + 4 * MIGRATION_ROWS);
  uint8_t *row = (uint8_t *)(edge + MIGRATION_ROWS);
  migration->rows = (struct rows){.batch = {.rows = row, .edge = edge, .stride = stride},
                                  .hash = word,
                                  .ref = word + MIGRATION_ROWS,
                                  .answer = row + MIGRATION_ROWS * stride};
  migration->old_ref = word + 2 * MIGRATION_ROWS;
  migration->bits = word + 3 * MIGRATION_ROWS;
  memset(edge, 0, MIGRATION_ROWS * sizeof *edge);
  return true;
}

/* A search with a tree of open states cannot migrate, since that holds refs. */
bool search_open_migration(struct search *s) {
  s->migration.at = UINT64_MAX;
  s->migration.check_at = UINT64_MAX;
  if (!s->options->store.migrates || !(s->worker->order->traits & FRONTIER_MIGRATES) ||
      tree_holds_refs(s))
    return true;
  if (!allocate_rows(s))
    return false;
  search_plan_migration(s);
  return true;
}

void search_close_migration(struct search *s) {
  search_discard_target(&s->migration.to);
  search_release_reserve(s);
  if (s->migration.rows.hash != NULL)
    budget_unmap(s->budget, BUDGET_OTHER, s->migration.rows.hash, s->migration.bytes);
}

/* ---- one migration ---- */

/* Spills the queue to disk, unless the store `sorted` may make better use of that. */
static bool spill(struct search *s) {
  return !search_may_sort(s) && search_spill(s, false);
}

/* Polls the clock after a slice, and ends the migration if its target is no longer open. */
static void end_slice(struct search *s) {
  struct search_migration_state *m = &s->migration;
  worker_check_limits(s->worker);
  if (m->to.store != NULL)
    return;
  m->is_running = m->adds_marks = false;
  m->cursor = 0;
  search_plan_migration(s);
}

/* False if the search does not allow it, which changes nothing. The range may be empty, and
 * then needs no rows. */
static bool begin(struct search *s, const struct store_kind *kind,
                  const struct open_range *range) {
  if (kind == s->migration.refused || s->migration.is_running || s->stop ||
      (!store_defers(kind) && !search_prepare_drain(s, kind)))
    return false;
  for (uint32_t i = 0; range->rows != NULL && i < range->rows->batch.n; i++)
    rows_decode(range->rows, i, s->codec); /* the next store needs them */
  s->migration.is_running = true;
  if (store_defers(kind))
    search_begin_sorting(s, range, NULL);
  else
    search_begin_draining(s, kind, range);
  end_slice(s);
  return true;
}

static void run_slice(struct search *s, const struct open_range *range) {
  const struct store_kind *kind = s->migration.to.kind;
  if (store_defers(kind))
    search_continue_sorting(s, range, NULL);
  else if (search_is_old_copy(s))
    search_end_old_copy(s);
  else
    search_continue_draining(s, range);
  clock_spend(STATE_NANOSECONDS * search_slice_states(s));
  end_slice(s);
}

bool search_reopen_migration(struct search *s) {
  const struct store_kind *kind = s->migration.to.kind;
  if (s->migration.rows.hash == NULL) {
    sink_refuse(s->options->checkpoint.resume, "was written for another store");
    return false;
  }
  return store_defers(kind)      ? search_reopen_sorting(s)
         : search_is_old_copy(s) ? search_reopen_old_copy(s)
                                 : search_reopen_draining(s);
}

/* A whole migration. True if all states have migrated. */
static bool migrate(struct search *s, const struct store_kind *kind, struct open_range range) {
  const uint32_t before = s->result->n_migrations;
  if (!begin(s, kind, &range))
    return false;
  while (s->migration.is_running)
    run_slice(s, &range);
  if (s->result->n_migrations == before || s->result->migration_failed)
    return false;
  if (!search_defers(s) && range.rows != NULL) /* `sorted` has no refs */
    search_refresh_refs(s, range.rows, range.from, range.to);
  return true;
}

/* ---- the ways to free memory; each returns true if it has ---- */

static bool try_next_store(struct search *s, struct open_range range) {
  const struct store_kind *next = s->migration.next;
  return next != NULL && !store_defers(next) && migrate(s, next, range);
}

static bool try_sorted(struct search *s, struct open_range range) {
  if (!search_may_sort(s))
    return false;
  if (migrate(s, store_by_name("sorted"), range))
    return true;
  return s->migration.declines_sorting; /* that frees the reserve */
}

/* ---- entry points ---- */

bool search_migrate(struct search *s, struct rows *rows, uint32_t from, uint32_t to) {
  const struct open_range range = {.rows = rows, .from = from, .to = to};
  const bool had_spilled = s->has_spilled;
  if (try_next_store(s, range) || try_sorted(s, range))
    return true;
  (void)spill(s);
  const bool has_begun_to_spill = !had_spilled && s->has_spilled;
  return has_begun_to_spill && s->disk.error == 0 && !s->stop;
}

/* The range that the worker is settling, or an empty one. */
static struct open_range unsettled(const struct worker *w) {
  return w->settling != NULL ? *w->settling : (struct open_range){.rows = NULL};
}

bool worker_reclaim(struct worker *w) {
  const struct open_range range = unsettled(w);
  return search_migrate(w->search, range.rows, range.from, range.to);
}

bool worker_relieve_queue(struct worker *w) {
  return try_sorted(w->search, unsettled(w)) || spill(w->search);
}

static bool is_saved(const struct search *s) {
  return s->options->checkpoint.write != NULL;
}

void search_request_migration(struct search *s) {
  if (!is_saved(s))
    (void)search_migrate(s, NULL, 0, 0);
  else if (s->migration.due == NULL)
    s->migration.due = s->migration.next;
  s->worker->attention |= s->migration.due != NULL;
}

void search_follow_to_sorted(struct search *s) {
  if (s->migration.follows_others)
    return;
  s->migration.follows_others = true;
  s->migration.declines_sorting = false;
  if (!is_saved(s))
    (void)try_sorted(s, unsettled(s->worker));
  else if (search_may_sort(s))
    s->migration.due = store_by_name("sorted");
}

/* Loading a checkpoint has needed the reserve's memory. */
static void advance(struct search *s) {
  struct search_migration_state *m = &s->migration;
  if (m->regains_reserve)
    search_hold_reserve(s);
  m->regains_reserve = false;
  run_slice(s, &(struct open_range){.rows = NULL});
}

/* A failed allocation may have caused another migration since this one became due. */
void search_advance_migration(struct search *s) {
  const struct open_range none = {.rows = NULL};
  const struct store_kind *due = s->migration.due;
  s->migration.due = NULL;
  if (s->migration.is_running) {
    advance(s);
    return;
  }
  if (due == NULL || search_is_decided(s) || (due != s->migration.next && !store_defers(due)))
    return;
  if ((store_defers(due) || !begin(s, due, &none)) && search_may_sort(s))
    (void)begin(s, store_by_name("sorted"), &none);
}
