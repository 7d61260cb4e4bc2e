/* drain.c - the usual migration: the old store hands out its states, and frees them as it goes.
 *
 * It first frees what only lookups need (the index of `full`, which is larger than all of
 * `tree`), so the migration needs no memory of its own. But it cannot be undone. If a limit
 * cuts it short, and `sorted` cannot take over, states are lost; the search then ends and
 * reports that.
 */
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/reduce/apply.h"

#include <string.h>

enum { DRAIN_POLL = 1 << 14 /* migrated states between two polls of the clock */ };

/* ---- preparation ---- */

/* Whether the memory that the frontier needs for this kind is available, and small enough to
 * leave a gain. A forced migration (--move-after) need not gain. */
static bool is_worthwhile(const struct search *s, const struct store_kind *kind) {
  struct store_usage usage;
  const uint64_t needed = s->worker->order->migration_bytes(s->worker->frontier, kind);
  s->store_kind->usage(s->store, &usage);
  const bool is_forced = s->options->store.migrate_after > 0;
  return needed == 0 ||
         (needed < budget_left(s->budget) && (is_forced || needed < usage.reserved / 2));
}

/* If the engine refuses, the frontier is depth-first and has nothing to undo. That refusal is
 * final, because each attempt may cost a pass over the whole path. */
bool search_prepare_drain(struct search *s, const struct store_kind *kind) {
  struct worker *w = s->worker;
  if (!is_worthwhile(s, kind) || !w->order->migrate(w->frontier, kind))
    return false;
  if (w->engine->begin_migration != NULL && !w->engine->begin_migration(w, kind)) {
    s->migration.refused = kind;
    return false;
  }
  return true;
}

/* Frees what the old store needs only for lookups, and opens the new one. False if memory ran
 * out. */
static bool open_target(struct search *s, struct migration_target *to) {
  struct worker *w = s->worker;
  struct store_usage usage;
  s->store_kind->usage(s->store, &usage);
  const struct store_config config = {.kept_bits = usage.kept_bits,
                                      .states = w->stats.stored,
                                      .available =
                                          usage.reserved + budget_left_nominal(s->budget)};
  if (search_wants_marks(s, to->kind) && w->order->first_open(w->frontier) != STORE_NONE) {
    s->store_has_marks = true;
    s->store_bits = PROVISO_MARK_BITS;
  }
  s->migration.cursor = 0;
  s->store_kind->release(w->store, 0, 0); /* no states yet, only the index */
  return search_open_store(w, to->kind, &config, &to->store, &to->work);
}

/* ---- the states ---- */

/* Turns the queue proviso's own table into marks that the new store keeps as opaque bits. All
 * states from the ref first_open on are still to be expanded. */
static void convert_marks(struct search *s, uint32_t n) {
  const struct worker *w = s->worker;
  const uint64_t first_open = w->order->first_open(w->frontier);
  for (uint32_t i = 0; i < n; i++)
    s->migration.bits[i] =
        queue_proviso_mark(&w->reducer.queue_proviso, s->migration.rows.ref[i], first_open);
}

/* Takes the next states from the old store into migration.rows, with their hashes and bits.
 * Returns their number, which is 0 at the end. */
static uint32_t take_rows(struct search *s) {
  struct search_migration_state *migration = &s->migration;
  const uint32_t n = store_drain(s->store_kind, s->worker->store, &migration->cursor,
                                 &migration->rows, migration->bits);
  if (n == 0)
    return 0;
  migration->rows.batch.n = n;
  if (s->store_kind->has & STORE_GETS) /* any other store hands out only hashes */
    search_hash_migrating(s, n);
  if (s->store_has_marks && (s->store_kind->has & STORE_IDS))
    convert_marks(s, n);
  return n;
}

/* Reports the new ref of row i to the frontier and the engine. False if memory ran out. */
static bool announce_ref(struct search *s, uint32_t i) {
  struct worker *w = s->worker;
  const struct search_migration_state *migration = &s->migration;
  const struct rows *rows = &migration->rows;
  const uint32_t length = rows->batch.edge[i].length;
  if (!w->order->migrated(w->frontier, migration->old_ref[i], rows->ref[i], rows_at(rows, i),
                          length))
    return false;
  const struct engine_migrated state = {migration->old_ref[i], rows->ref[i], migration->bits[i],
                                        rows_at(rows, i), length};
  return w->engine->state_migrated == NULL || w->engine->state_migrated(w, &state);
}

/* Puts migration.rows into the new store. False if memory ran out. */
static bool put_drained(struct search *s, const struct migration_target *to) {
  struct search_migration_state *migration = &s->migration;
  struct rows *rows = &migration->rows;
  const uint32_t n = rows->batch.n;
  const bool moves_bits = s->store_bits > 0 && (to->kind->has & STORE_KEEPS_BITS);
  memcpy(migration->old_ref, rows->ref, n * sizeof *rows->ref);
  if (to->kind->put(to->work, rows, 0, n) < n)
    return false;
  for (uint32_t i = 0; i < n; i++) {
    if (moves_bits && migration->bits[i] != 0)
      to->kind->set_bits(to->work, rows->ref[i], migration->bits[i]);
    if (!announce_ref(s, i))
      return false;
  }
  return true;
}

/* Moves all states into the new store. False if memory ran out or the search was stopped. */
static bool transfer_states(struct search *s, const struct migration_target *to) {
  uint32_t since_poll = 0;
  s->migration.rows.batch.capacity = MIGRATION_ROWS;
  for (uint32_t n = take_rows(s); n > 0; n = take_rows(s)) {
    if (!put_drained(s, to))
      return false;
    since_poll += n;
    if (since_poll >= DRAIN_POLL) {
      since_poll = 0;
      worker_check_limits(s->worker);
      if (s->stop)
        return false;
    }
  }
  return true;
}

/* ---- the outcomes ---- */

/* Ends the migration with the store that is installed, which is not `sorted`. */
static void use_installed(struct search *s, bool has_lost_states) {
  s->result->migration_failed = has_lost_states;
  s->worker->order->use(s->worker->frontier, s->store_kind, s->worker->store);
}

/* The new store could not be opened, so all states are in the old one. True if `sorted` has
 * taken them. */
static bool rescue_unmoved(struct search *s, const struct open_range *range) {
  const bool is_rescued = search_move_to_sorted(s, range, NULL);
  if (!search_defers(s))
    use_installed(s, false);
  return is_rescued;
}

/* The transfer has stopped halfway. True if `sorted` has taken the states of both stores. */
static bool rescue_partial(struct search *s, const struct migration_target *partial,
                           const struct open_range *range) {
  const bool is_rescued = search_move_to_sorted(s, range, partial);
  if (search_defers(s)) {
    search_discard_target(partial);
  } else {
    search_install_target(s, partial);
    use_installed(s, true);
  }
  return is_rescued;
}

bool search_move_by_draining(struct search *s, const struct store_kind *kind,
                             const struct open_range *range) {
  struct migration_target to = {.kind = kind};
  const bool is_open = open_target(s, &to);
  if (is_open && transfer_states(s, &to)) {
    search_install_target(s, &to);
    use_installed(s, false);
    return true;
  }
  const bool is_rescued = is_open ? rescue_partial(s, &to, range) : rescue_unmoved(s, range);
  if (!is_rescued)
    search_limit(s, SEARCH_MEMORY);
  return is_rescued;
}
