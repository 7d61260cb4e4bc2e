/* drain.c - the usual migration: the old store hands out its states, and frees them as it goes.
 *
 * It first frees what only lookups need (the index of `full`, which is usually larger than all
 * of `tree`), so the migration needs no memory of its own. But it cannot be undone. If a limit
 * cuts it short, and `sorted` cannot take over, states are lost; the search then ends and
 * reports that.
 *
 * A search that is resumed from a checkpoint of 2.0.0 or earlier may also be draining into
 * `automaton` or a lossy store, or out of `compact`.
 */
#include "search/migration/migration.h"
#include "search/reduce/apply.h"

#include <string.h>

/* ---- preparation ---- */

/* If the engine refuses, the frontier is depth-first and has nothing to undo. That refusal is
 * final, because each attempt may cost a pass over the whole path. */
bool search_prepare_drain(struct search *s, const struct store_kind *kind) {
  struct worker *w = s->worker;
  if (!w->order->migrate(w->frontier, kind))
    return false;
  if (w->engine->begin_migration != NULL && !w->engine->begin_migration(w, kind)) {
    s->migration.refused = kind;
    return false;
  }
  return true;
}

/* Frees what the old store needs only for lookups, and opens the new one. False if memory ran
 * out. */
static bool open_target(struct search *s) {
  struct worker *w = s->worker;
  if (!s->store_has_marks && search_wants_marks(s, s->migration.to.kind) &&
      w->order->first_open(w->frontier) != STORE_NONE) {
    s->migration.adds_marks = s->store_has_marks = true;
    s->store_bits = PROVISO_MARK_BITS;
  }
  s->store_kind->release(w->store, 0, 0); /* no states yet, only the index */
  return search_open_target(s);
}

bool search_reopen_draining(struct search *s) {
  return search_prepare_drain(s, s->migration.to.kind) && open_target(s);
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

static void hash_rows(struct search *s, uint32_t n) {
  struct rows *rows = &s->migration.rows;
  for (uint32_t i = 0; i < n; i++)
    rows->hash[i] =
        hash_finish(hash_raw(s->hash, rows_at(rows, i), rows->batch.edge[i].length));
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
    hash_rows(s, n);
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

/* ---- the outcomes ---- */

/* Ends the migration with the store that is installed, which is not `sorted`. */
static void use_installed(struct search *s) {
  s->worker->order->use(s->worker->frontier, s->store_kind, s->worker->store);
}

/* The new store could not be opened, so all states are in the old one. But that can no longer
 * look them up. */
static void rescue_unmoved(struct search *s, const struct open_range *range) {
  const struct store_kind *kind = s->migration.to.kind;
  search_begin_sorting(s, range, NULL);
  if (s->migration.to.store != NULL || search_defers(s))
    return;
  use_installed(s);
  search_fail_migration(s, kind);
}

/* The transfer has stopped halfway. A checkpoint cannot hold three stores, so `sorted` takes
 * the states of both in one go. */
static void rescue_partial(struct search *s, const struct open_range *range) {
  struct search_migration_state *m = &s->migration;
  struct migration_target partial = m->to;
  m->to.store = NULL;
  search_begin_sorting(s, range, &partial);
  while (m->to.store != NULL)
    search_continue_sorting(s, range, &partial);
  if (search_defers(s)) {
    search_discard_target(&partial);
    return;
  }
  m->to = partial;
  search_install_target(s);
  use_installed(s);
  search_fail_migration(s, partial.kind);
}

void search_begin_draining(struct search *s, const struct store_kind *kind,
                           const struct open_range *range) {
  s->result->has_drained = true;
  s->migration.to =
      (struct migration_target){.kind = kind, .config.states = s->worker->stats.stored};
  if (!open_target(s))
    rescue_unmoved(s, range);
}

void search_continue_draining(struct search *s, const struct open_range *range) {
  s->migration.rows.batch.capacity = MIGRATION_ROWS;
  for (uint64_t moved = 0; moved < search_slice_states(s); moved += s->migration.rows.batch.n) {
    if (!s->stop && take_rows(s) == 0) {
      search_install_target(s);
      use_installed(s);
      return;
    }
    if (s->stop || !put_drained(s, &s->migration.to)) {
      rescue_partial(s, range);
      return;
    }
  }
}
