/* next_store.c - chooses the store to which a search migrates next, and when it checks for
 * that.
 *
 * The fastest store comes first: `full`, then `tree`, which is also exact and usually takes a
 * sixth of the memory, and then `sorted` (to_sorted.c). A search that cannot use the last stays
 * in `tree`, or takes `collapse` in its place if it needs numbered states.
 */
#include "search/engine.h"
#include "search/migration/migration.h"
#include "search/rules.h"

enum {
  CHECK_SHARE =
      256, /* the states between two checks take at most this fraction of the budget */
  CHECK_STATES = 4096, /* the most states between two checks */
  STATE_OVERHEAD = 16  /* the bytes that a state is assumed to take beside its vector */
};

/* Whether the search could have started with this store. Cycle searches and parallel searches
 * rule some out. */
static bool allows_store(const struct search *s, const struct store_kind *kind) {
  struct search_options options = *s->options;
  if (!(s->worker->engine->needs & ENGINE_CYCLES) && !s->is_partition)
    return true;
  options.store = (struct search_store_options){.kind = kind};
  return search_refusal(&options) == NULL;
}

const struct store_kind *search_next_store(const struct search *s) {
  if (!(s->store_kind->has & STORE_DRAINS) || s->result->n_migrations == SEARCH_MAX_MIGRATIONS)
    return NULL;
  if (search_may_sort(s))
    return search_next_towards_sorted(s);
  if (s->store_kind != store_kinds[0])
    return NULL;
  const struct store_kind *tree = store_by_name("tree"), *collapse = store_by_name("collapse");
  return allows_store(s, tree) ? tree : allows_store(s, collapse) ? collapse : NULL;
}

void search_schedule_check(struct search *s) {
  const bool may_migrate = s->migration.rows.hash != NULL;
  if (!may_migrate)
    return;
  const uint64_t stored = s->worker->stats.stored;
  const uint64_t fit =
      budget_limit(s->budget) / CHECK_SHARE / (ts_stride(s->shape) + STATE_OVERHEAD);
  const uint64_t step = fit < CHECK_STATES ? fit + 1 : CHECK_STATES;
  const uint64_t next = stored - stored % step + step;
  s->migration.check_at = MIN_OF(next, s->migration.at);
}

void search_plan_migration(struct search *s) {
  const uint64_t interval = s->options->store.migrate_after;
  s->migration.next = search_next_store(s);
  const bool is_forced = s->migration.next != NULL && interval > 0;
  s->migration.at = is_forced ? s->worker->stats.stored + interval : UINT64_MAX;
  search_schedule_check(s);
}
