/* move.c - migrates the states to a smaller store when memory is short, so the search can
 * continue.
 *
 * The fastest store comes first: `full`, then `tree`, which is also exact and usually takes a
 * sixth of the memory, and then `sorted` (to_sorted.c). A search that cannot use the last goes
 * on to the lossy stores if the user allows them, or else to `automaton`; and if `tree` is
 * estimated to save it little, a smaller exact store replaces that (estimate.h).
 *
 * The old store first frees what only lookups need (the index of `full`, which is
 * larger than all of `tree`), then frees its states as it hands them out, so a migration needs
 * no memory of its own. The exception is the migration from `tree` to an exact store (copy.c).
 * The rows for a migration are allocated when the search begins.
 *
 * A cycle search migrates only to stores with which it could have started. Its engine is
 * notified of each state (engine.h) and rewrites the refs that it holds.
 *
 * State numbers, the ranks in discovery order by which parents are kept and levels counted, do
 * not change. Refs do. The frontier rewrites those of the open states (frontier.h), and the
 * rows of the current batch are looked up again here.
 *
 * A migration starts when memory is nearly exhausted (trigger.c), or when an allocation for the
 * store, the stack or the parent links fails. If a limit cuts it short, and `sorted` cannot
 * take over, states are lost; the search then ends and reports that.
 */
#include "search/migration/estimate.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/reduce/apply.h"
#include "search/spill.h"
#include "search/tree/tree.h"

#include "base/clock.h"

#include <string.h>

enum {
  MIGRATION_ROWS = 2 * STORE_DRAIN,
  MIGRATION_SHARE = 256,   /* the states between two memory polls take at most this fraction, */
  MIGRATION_STEP = 4096,   /* and number at most this many */
  MIGRATION_POLL = 1 << 14 /* migrated states between two polls of the clock */
};

/* A possible migration. In the table, earlier routes are preferred. */
struct route {
  const char *from, *to;
  bool exact;
};

static const struct route routes[] = {{"full", "tree", true},
                                      {"full", "collapse", true},
                                      {"tree", "compact", false},
                                      {"tree", "automaton", true},
                                      {"compact", "bitline", false}};

/* Whether the search can migrate to this kind. Forced migrations (--move-after) never copy. */
static bool can_follow(const struct search *s, const struct store_kind *kind) {
  return search_allows_store(s, kind) &&
         (!search_must_copy(s, kind) || s->options->store.migrate_after == 0);
}

/* The target of the first permitted route from the current store, or NULL. */
static const struct store_kind *usual_next(const struct search *s) {
  for (uint32_t i = 0; i < sizeof routes / sizeof *routes; i++)
    if (strcmp(routes[i].from, s->store_kind->name) == 0 &&
        (routes[i].exact || s->options->store.allow_lossy) &&
        can_follow(s, store_by_name(routes[i].to)))
      return store_by_name(routes[i].to);
  return NULL;
}

/* Assumes that a state takes its vector and 16 bytes of overhead. Without the rows for a
 * migration, this search never migrates. */
void search_schedule_check(struct search *s) {
  if (s->migration.rows.hash == NULL)
    return;
  const uint64_t stored = s->worker->stats.stored;
  const uint64_t fit = budget_limit(s->budget) / MIGRATION_SHARE / (ts_stride(s->shape) + 16);
  const uint64_t step = fit < MIGRATION_STEP ? fit + 1 : MIGRATION_STEP;
  const uint64_t next = stored - stored % step + step;
  s->migration.check_at = next < s->migration.at ? next : s->migration.at;
}

const struct store_kind *search_next_store(const struct search *s) {
  if (!(s->store_kind->has & STORE_DRAINS) || s->result->n_migrations == SEARCH_MAX_MIGRATIONS)
    return NULL;
  if (search_may_sort(s))
    return search_next_towards_sorted(s);
  if (!s->options->store.allow_lossy && s->result->n_migrations == 0)
    return search_better_store(s, usual_next(s));
  return usual_next(s);
}

/* Chooses the target of the next migration, and the number of states that forces it under
 * --move-after. */
static void choose_next_store(struct search *s) {
  s->migration.next = search_next_store(s);
  s->migration.at = s->migration.next == NULL || s->options->store.migrate_after == 0
                        ? UINT64_MAX
                        : s->worker->stats.stored + s->options->store.migrate_after;
  search_schedule_check(s);
}

/* Allocates one block for the states in transit: four arrays of words (hashes, new refs, old
 * refs, and the bits that methods keep with each state), then the edges, the states and the
 * store's answers. A search with a tree of open states cannot migrate, since that holds
 * refs. */
bool search_open_migration(struct search *s) {
  struct search_migration_state *migration = &s->migration;
  s->migration.at = UINT64_MAX;
  s->migration.check_at = UINT64_MAX;
  if (!s->options->store.migrates || !(s->worker->order->traits & FRONTIER_MIGRATES) ||
      tree_holds_refs(s))
    return true;
  size_t stride = ts_stride(s->shape);
  migration->bytes = MIGRATION_ROWS * (stride + sizeof(struct ts_edge) + 4 * sizeof(uint64_t)) +
                     MIGRATION_ROWS;
  uint64_t *at = budget_map(s->budget, BUDGET_OTHER, migration->bytes, false);
  if (at == NULL)
    return false;
  struct ts_edge *edge = (struct ts_edge *)(void *)(at + 4 * MIGRATION_ROWS);
  uint8_t *row = (uint8_t *)(edge + MIGRATION_ROWS);
  migration->rows = (struct rows){.batch = {.rows = row, .edge = edge, .stride = stride},
                                  .hash = at,
                                  .ref = at + MIGRATION_ROWS,
                                  .answer = row + MIGRATION_ROWS * stride};
  migration->old_ref = at + 2 * MIGRATION_ROWS;
  migration->bits = at + 3 * MIGRATION_ROWS;
  memset(edge, 0, MIGRATION_ROWS * sizeof *edge);
  choose_next_store(s);
  return true;
}

void search_close_migration(struct search *s) {
  search_release_reserve(s);
  if (s->migration.rows.hash != NULL)
    budget_unmap(s->budget, BUDGET_OTHER, s->migration.rows.hash, s->migration.bytes);
}

static bool notify_engine(struct search *s, uint32_t i) {
  const struct search_migration_state *migration = &s->migration;
  const struct engine_migrated state = {migration->old_ref[i], migration->rows.ref[i],
                                        migration->bits[i], rows_at(&migration->rows, i),
                                        migration->rows.batch.edge[i].length};
  const struct engine *engine = s->worker->engine;
  return engine->state_migrated == NULL || engine->state_migrated(s->worker, &state);
}

/* Puts the drained rows into the store `to`, and notifies the frontier and the engine of their
 * new refs. False if memory ran out. */
static bool put_drained(struct search *s, const struct store_kind *kind,
                        struct store_work *to) {
  struct search_migration_state *migration = &s->migration;
  struct rows *rows = &migration->rows;
  uint32_t n = rows->batch.n;
  memcpy(migration->old_ref, rows->ref, n * sizeof *rows->ref);
  if (kind->put(to, rows, 0, n) < n)
    return false;
  for (uint32_t i = 0; i < n; i++) {
    if (s->store_bits > 0 && (kind->has & STORE_KEEPS_BITS) && migration->bits[i] != 0)
      kind->set_bits(to, rows->ref[i], migration->bits[i]);
    if (!s->worker->order->migrated(s->worker->frontier, migration->old_ref[i], rows->ref[i],
                                    rows_at(rows, i), rows->batch.edge[i].length) ||
        !notify_engine(s, i))
      return false;
  }
  return true;
}

/* Turns the queue proviso's own table into marks that the new store keeps as opaque bits. All
 * states from the ref first_open on are still to be expanded. */
static void convert_marks(struct search *s, uint32_t n) {
  const struct worker *w = s->worker;
  const uint64_t first_open = w->order->first_open(w->frontier);
  for (uint32_t i = 0; i < n; i++)
    s->migration.bits[i] =
        queue_proviso_mark(&w->reducer.queue_proviso, s->migration.rows.ref[i], first_open);
}

/* Drains all states into the store `to`. False if memory ran out or the search was stopped. */
static bool transfer_states(struct search *s, const struct store_kind *kind,
                            struct store_work *to) {
  struct search_migration_state *migration = &s->migration;
  bool keeps_states = (s->store_kind->has & STORE_GETS) != 0;
  uint32_t n, since_poll = 0;
  migration->rows.batch.capacity = MIGRATION_ROWS;
  while ((n = store_drain(s->store_kind, s->worker->store, &migration->cursor, &migration->rows,
                          migration->bits)) > 0) {
    migration->rows.batch.n = n;
    if (keeps_states)
      search_hash_migrating(s, n);
    if (s->store_has_marks && (s->store_kind->has & STORE_IDS))
      convert_marks(s, n);
    if (!put_drained(s, kind, to))
      return false;
    since_poll += n;
    if (since_poll >= MIGRATION_POLL) {
      since_poll = 0;
      worker_check_limits(s->worker);
      if (s->stop)
        return false;
    }
  }
  return true;
}

/* Frees what the old store needs only for lookups, which release() does when given 0 and 0, and
 * opens the new store. */
static bool open_target(struct search *s, const struct store_kind *kind, struct store **target,
                        struct store_work **work) {
  struct store_usage usage;
  s->store_kind->usage(s->store, &usage);
  uint64_t available = usage.reserved + budget_left_nominal(s->budget);
  struct store_config config = {
      .kept_bits = usage.kept_bits, .states = s->worker->stats.stored, .available = available};
  if (search_wants_marks(s, kind) &&
      s->worker->order->first_open(s->worker->frontier) != STORE_NONE) {
    s->store_has_marks = true;
    s->store_bits = PROVISO_MARK_BITS;
  }
  s->migration.cursor = 0;
  s->store_kind->release(s->worker->store, 0, 0);
  return search_open_store(s->worker, kind, &config, target, work);
}

void search_refresh_refs(struct search *s, struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++) {
    const uint8_t answer = rows->answer[i];
    s->store_kind->find(s->worker->store, rows, i, i + 1);
    rows->answer[i] = answer;
  }
}

/* Closes the old store and installs the new one. The search reports earlier_omissions plus
 * those of the current store, and that sum is kept unchanged here. */
static void replace(struct search *s, const struct store_kind *kind, struct store *to,
                    struct store_work *work) {
  struct store_usage before, after;
  s->store_kind->usage(s->store, &before);
  kind->usage(to, &after);
  s->migration.earlier_omissions += before.omissions - after.omissions;
  s->store_kind->end(s->worker->store);
  s->store_kind->close(s->store);
  queue_proviso_free(&s->worker->reducer.queue_proviso, s->budget);
  budget_trim();
  if (!(kind->has & STORE_KEEPS_BITS)) {
    s->store_bits = 0;
    s->store_has_marks = false;
  }
  s->store_kind = kind;
  s->store = to;
  s->worker->store = work;
  s->result->migration[s->result->n_migrations++] =
      (struct search_migration){kind, s->worker->stats.stored, clock_now() - s->began};
}

/* Whether the memory that the frontier needs for this kind is available, and small enough to
 * leave a gain. */
static bool is_worthwhile(struct search *s, const struct store_kind *kind) {
  struct store_usage usage;
  uint64_t needs = s->worker->order->migration_bytes(s->worker->frontier, kind);
  s->store_kind->usage(s->store, &usage);
  return needs == 0 || (needs < budget_left(s->budget) &&
                        (s->options->store.migrate_after > 0 || needs < usage.reserved / 2));
}

/* True if the frontier and the engine allow migration. A depth-first frontier has nothing to
 * undo. The engine's refusal is final, because each attempt may cost a pass over the whole
 * path. */
static bool prepare_migration(struct search *s, const struct store_kind *kind) {
  struct worker *w = s->worker;
  if (!is_worthwhile(s, kind) || !w->order->migrate(w->frontier, kind))
    return false;
  if (w->engine->begin_migration == NULL || w->engine->begin_migration(w, kind))
    return true;
  s->migration.refused = kind;
  return false;
}

/* True if the states have migrated to the store `sorted`. */
static bool move_to_sorted(struct search *s, const struct open_range *range,
                           const struct search_source *partial) {
  const struct search_options *o = s->options;
  struct store_work *work = s->stop ? NULL : search_sort_states(s, range, partial);
  if (work == NULL)
    return false;
  replace(s, store_by_name("sorted"), work->store, work);
  s->worker->stats.memory.is_sorted = true;
  if (o->sorted != NULL && !s->stop)
    o->sorted(o->context, o, s->worker->stats.stored);
  return !s->result->migration_failed;
}

/* Drains the store into a new one, or into `sorted` if that does not fit. False if states were
 * lost. */
static bool drain(struct search *s, const struct store_kind *kind,
                  const struct open_range *range) {
  struct store *store;
  struct store_work *work;
  const bool opened = open_target(s, kind, &store, &work);
  const bool fits = opened && transfer_states(s, kind, work);
  const bool fine =
      fits || move_to_sorted(s, range, opened ? &(struct search_source){kind, work, 0} : NULL);
  if (!search_defers(s)) {
    if (opened)
      replace(s, kind, store, work);
    s->result->migration_failed = opened && !fits;
    s->worker->order->use(s->worker->frontier, s->store_kind, s->worker->store);
  } else if (opened) {
    kind->end(work);
    kind->close(store);
    budget_trim();
  }
  if (!fine)
    search_limit(s, SEARCH_MEMORY);
  return fine;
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

/* Builds the new store beside the old one, which stays in use if that fails. Freeing the old
 * index then provides the memory for the frontier. */
static bool copy(struct search *s, const struct store_kind *kind) {
  struct worker *w = s->worker;
  const struct store_config old_config = s->store_config, config = {0};
  struct store *store;
  struct store_work *work;
  const bool opened = search_open_store(w, kind, &config, &store, &work);
  if (!opened || !search_copy_states(s, kind, work) ||
      !frontier_fits(s, kind, budget_left(s->budget)) ||
      (w->engine->begin_migration != NULL && !w->engine->begin_migration(w, kind))) {
    if (opened) {
      search_correct_estimate(s, kind, store);
      kind->end(work);
      kind->close(store);
      budget_trim();
    }
    s->store_config = old_config;
    s->migration.refused = kind;
    return false;
  }
  const bool prepared = search_finish_copy(s) && w->order->migrate(w->frontier, kind);
  replace(s, kind, store, work);
  s->result->migration_failed = !w->order->use(w->frontier, kind, work) || !prepared;
  if (s->result->migration_failed)
    search_limit(s, SEARCH_MEMORY);
  return !s->result->migration_failed;
}

static bool move_to(struct search *s, const struct store_kind *kind,
                    const struct open_range *range) {
  if (store_defers(kind))
    return move_to_sorted(s, range, NULL);
  const bool fine = search_must_copy(s, kind) ? copy(s, kind) : drain(s, kind, range);
  if (fine && !search_defers(s) && range->rows != NULL)
    search_refresh_refs(s, range->rows, range->from, range->to);
  return fine;
}

/* The store `sorted` makes better use of the disk. */
static bool spill(struct search *s, bool is_for_migration) {
  return !search_may_sort(s) && search_spill(s, is_for_migration);
}

/* Whether the frontier and the engine are ready for this kind. */
static bool prepare(struct search *s, const struct store_kind *kind) {
  if (store_defers(kind))
    return true;
  if (!search_must_copy(s, kind))
    return prepare_migration(s, kind);
  if (!frontier_fits(s, kind, budget_left_nominal(s->budget)))
    (void)spill(s, true);
  return frontier_fits(s, kind, budget_left_nominal(s->budget));
}

/* The range may be empty, and then needs no rows. */
static bool migrate(struct search *s, const struct store_kind *kind, struct open_range range) {
  if (kind == NULL || kind == s->migration.refused || s->migration.is_running || s->stop ||
      !prepare(s, kind))
    return false;
  for (uint32_t i = 0; range.rows != NULL && i < range.rows->batch.n; i++)
    rows_decode(range.rows, i, s->codec); /* the next store needs them */
  s->migration.is_running = true;
  const bool fine = move_to(s, kind, &range);
  s->migration.is_running = false;
  choose_next_store(s);
  return fine;
}

/* True if that has freed memory. To decline frees the reserve. */
static bool try_sorted(struct search *s, struct open_range range) {
  return search_may_sort(s) &&
         (migrate(s, store_by_name("sorted"), range) || s->migration.declines_sorting);
}

bool search_migrate(struct search *s, struct rows *rows, uint32_t from, uint32_t to) {
  const struct open_range range = {.rows = rows, .from = from, .to = to};
  const struct store_kind *next = s->migration.next;
  const bool had_spilled = s->has_spilled;
  if ((next != NULL && !store_defers(next) && migrate(s, next, range)) || try_sorted(s, range))
    return true;
  (void)spill(s, false);
  return !had_spilled && s->has_spilled && s->disk.error == 0 && !s->stop;
}

static struct open_range unsettled(const struct worker *w) {
  return w->settling != NULL ? *w->settling : (struct open_range){.rows = NULL};
}

bool worker_reclaim(struct worker *w) {
  const struct open_range range = unsettled(w);
  return search_migrate(w->search, range.rows, range.from, range.to);
}

bool worker_relieve_queue(struct worker *w) {
  return try_sorted(w->search, unsettled(w)) || spill(w->search, false);
}

void search_follow_to_sorted(struct search *s) {
  if (s->migration.follows_others)
    return;
  s->migration.follows_others = true;
  s->migration.declines_sorting = false;
  (void)try_sorted(s, unsettled(s->worker));
}
