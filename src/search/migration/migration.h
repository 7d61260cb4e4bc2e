/* migration.h - moves a running search to another store.
 *
 * Each of the two methods has a function that begins it, and one that continues it for a
 * slice of a few milliseconds. It is under way as long as migration.to is open. If it ends with
 * states lost, it sets the limit and `migration_failed`, and the store must not be used again.
 * A third function repeats the beginning on the empty parts of a resumed search, so that these
 * have the form in which they were saved.
 */
#ifndef CAIRN_SEARCH_MIGRATION_MIGRATION_H
#define CAIRN_SEARCH_MIGRATION_MIGRATION_H

#include "search/core.h"

enum { MIGRATION_ROWS = 2 * STORE_DRAIN /* the capacity of migration.rows */ };

/* move.c */

/* Allocates the buffers of a migration in advance. False if the budget is exhausted. */
[[nodiscard]] bool search_open_migration(struct search *);
void search_close_migration(struct search *);
/* Migrates all states to the next store. Rows [from, to), if any, have been answered but not
 * yet passed to the order. Returns false if no migration is possible, which changes nothing, or
 * if states were lost, which sets the limit. It spills if that is all that can free memory. */
bool search_migrate(struct search *, struct rows *, uint32_t from, uint32_t to);
/* Called when the order or the engine runs out of memory. As search_migrate(), for the range
 * that is being settled, if any. */
bool worker_reclaim(struct worker *);
/* As worker_reclaim(), for a queue in any state: it migrates only to `sorted`, or spills. */
bool worker_relieve_queue(struct worker *);
/* Between two steps: as search_migrate(), except that a search which writes checkpoints only
 * sets migration.due. */
void search_request_migration(struct search *);
/* Likewise for the store `sorted`, because another partition has migrated to it. */
void search_follow_to_sorted(struct search *);
/* Whether a migration is due or running. */
static inline bool search_is_migrating(const struct search *s) {
  return s->migration.due != NULL || s->migration.is_running;
}
/* Begins or continues that for one slice. The search must be at a point where it can be saved,
 * and may then only be saved until the migration is over. If it has stopped, this ends it. */
void search_advance_migration(struct search *);
/* Opens migration.to, whose kind and configuration are those of a checkpoint, when all other
 * parts are open and empty. False if memory ran out. */
[[nodiscard]] bool search_reopen_migration(struct search *);

/* next_store.c */

/* Sets migration.check_at, which depends only on the budget and the number of stored states. */
void search_schedule_check(struct search *);
/* The store to migrate to, as things stand; or NULL. */
const struct store_kind *search_next_store(const struct search *);
/* Sets migration.next, and the number of states that forces that migration under --move-after.
 * Schedules the next check. */
void search_plan_migration(struct search *);

/* trigger.c */

/* Called when migration.check_at states are stored. Migrates if memory is nearly exhausted, and
 * schedules the next check. */
void search_migrate_if_due(struct search *);
/* If at most `bytes` are left because the C compiler is running, waits briefly for it to
 * finish, and then stops it. */
void search_await_memory(struct search *, uint64_t bytes);

/* drain.c */

/* Prepares the frontier and the engine for draining. False if either refuses. */
[[nodiscard]] bool search_prepare_drain(struct search *, const struct store_kind *);
/* Drains the store into a new one of this kind, or into `sorted` if that does not fit. */
void search_begin_draining(struct search *, const struct store_kind *,
                           const struct open_range *);
void search_continue_draining(struct search *, const struct open_range *);
bool search_reopen_draining(struct search *);

/* to_sorted.c */

/* Whether the states may still migrate to the store `sorted`. */
bool search_may_sort(const struct search *);
/* If so: that store, or the one to use before it. */
const struct store_kind *search_next_towards_sorted(const struct search *);
/* If they may, claims the memory for that and examines the disk, unless it has. */
void search_hold_reserve(struct search *);
void search_release_reserve(struct search *);
/* Drains the store into a new one of that kind. The range has the decoded rows that are
 * answered but not settled. `partial`, unless NULL, has the states before migration.cursor,
 * apart from some of migration.rows. Nothing begins if `partial` cannot return its states, or
 * if the search may not sort or declines to, which is final and leaves the states alone. */
void search_begin_sorting(struct search *, const struct open_range *,
                          const struct migration_target *partial);
void search_continue_sorting(struct search *, const struct open_range *,
                             const struct migration_target *partial);
bool search_reopen_sorting(struct search *);

/* old_copy.c */

/* Whether the running migration is a copy that an earlier release began. */
bool search_is_old_copy(const struct search *);
bool search_reopen_old_copy(struct search *);
void search_end_old_copy(struct search *);

/* target.c */

/* Opens migration.to with its kind and configuration. False if memory ran out. */
[[nodiscard]] bool search_open_target(struct search *);
/* Closes the search's store, puts migration.to in its place, and records the migration. */
void search_install_target(struct search *);
/* Closes a target that will not be installed, if it is open. */
void search_discard_target(struct migration_target *);
/* Records that states were lost on their way to this kind of store, which ends the search. */
void search_fail_migration(struct search *, const struct store_kind *);
/* The number of states that migrate in one slice. */
uint64_t search_slice_states(const struct search *);
/* Rows [from, to) were answered by the old store. Replaces their references by those of the new
 * store, and keeps the answers. */
void search_refresh_refs(struct search *, struct rows *, uint32_t from, uint32_t to);

/* sample.c */

/* Allocates search.halves if a store may need it. False if memory ran out. */
[[nodiscard]] bool search_open_halves(struct search *);
/* Collects up to `max` reachable states; `max` is a power of two. False if memory ran out, or
 * if that would use up the external state of embedded C. */
[[nodiscard]] bool search_open_sample(struct search *, uint32_t max, struct ts_batch *,
                                      size_t *bytes);
void search_close_sample(struct search *, struct ts_batch *, size_t bytes);
/* Opens a store, giving it the shape, the budget and a sample of states. False if memory ran
 * out. */
[[nodiscard]] bool search_open_store(struct worker *, const struct store_kind *,
                                     const struct store_config *, struct store **opened,
                                     struct store_work **work);

#endif
