/* migration.h - moves a running search to another store. */
#ifndef CAIRN_SEARCH_MIGRATION_MIGRATION_H
#define CAIRN_SEARCH_MIGRATION_MIGRATION_H

#include "search/core.h"

/* move.c */

/* Allocates the buffers of a migration in advance. False if the budget is exhausted. */
bool search_open_migration(struct search *);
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
/* Between two steps: migrates to `sorted` if it can, because another partition has. */
void search_follow_to_sorted(struct search *);
/* Rows [from, to) were answered by the old store. Replaces their references by those of the new
 * store, and keeps the answers. */
void search_refresh_refs(struct search *, struct rows *, uint32_t from, uint32_t to);
/* Sets migration.check_at, which depends only on the budget and the number of stored states. */
void search_schedule_check(struct search *);
/* The store to migrate to, as things stand; or NULL. */
const struct store_kind *search_next_store(const struct search *);

/* trigger.c */

/* Called when migration.check_at states are stored. Migrates if memory is nearly exhausted, and
 * schedules the next check. */
void search_migrate_if_due(struct search *);
/* If at most `bytes` are left because the C compiler is running, waits briefly for it to
 * finish, and then stops it. */
void search_await_memory(struct search *, uint64_t bytes);

/* to_sorted.c */

/* A store, and a position for its each(). */
struct search_source {
  const struct store_kind *kind;
  struct store_work *work;
  uint64_t cursor;
};

/* Whether the states may still migrate to the store `sorted`. */
bool search_may_sort(const struct search *);
/* If so: that store, or the one to use before it. */
const struct store_kind *search_next_towards_sorted(const struct search *);
/* If they may, claims the memory for that and examines the disk, unless it has. */
void search_hold_reserve(struct search *);
void search_release_reserve(struct search *);
/* Drains the store into a new one of that kind, which the caller must install. The range has
 * the decoded rows that are answered but not settled. `partial`, unless NULL, has the states
 * before migration.cursor, apart from some of migration.rows. NULL if it declines, which is
 * final and leaves the states alone. If they are lost, it sets the limit and
 * `migration_failed`. */
struct store_work *search_sort_states(struct search *, const struct open_range *,
                                      const struct search_source *partial);

/* copy.c */

/* Whether a migration to this kind of store must use search_copy_states(). */
bool search_must_copy(const struct search *, const struct store_kind *);
/* Hashes the first n rows of migration.rows. */
void search_hash_migrating(struct search *, uint32_t n);
/* Copies all states of a store with STORE_LISTS, which stays intact, into another. False if
 * memory ran out or the search was stopped. */
bool search_copy_states(struct search *, const struct store_kind *, struct store_work *to);
/* After that, reports each state to the engine and frees the index of the old store, which can
 * then only return states. False if memory ran out or the search was stopped. */
bool search_finish_copy(struct search *);

/* sample.c */

/* Allocates search.halves if a store may need it. False if memory ran out. */
bool search_open_halves(struct search *);
/* Collects up to `max` reachable states; `max` is a power of two. False if memory ran out, or
 * if that would use up the external state of embedded C. */
bool search_open_sample(struct search *, uint32_t max, struct ts_batch *, size_t *bytes);
void search_close_sample(struct search *, struct ts_batch *, size_t bytes);
/* Opens a store, giving it the shape, the budget and a sample of states. False if memory ran
 * out. */
bool search_open_store(struct worker *, const struct store_kind *, const struct store_config *,
                       struct store **opened, struct store_work **work);

#endif
