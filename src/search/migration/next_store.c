/* next_store.c - chooses the store to which a search migrates next, and when it checks for
 * that.
 *
 * The fastest store comes first: `full`, then `tree`, which is also exact and usually takes a
 * sixth of the memory, and then `sorted` (to_sorted.c). A search that cannot use the last goes
 * on to the lossy stores if the user allows them, or else to `automaton`. If `tree` is
 * estimated to save it little, the first lossy store or a smaller exact one replaces that
 * (estimate.h).
 *
 * A cycle search migrates only to stores with which it could have started.
 */
#include "search/migration/estimate.h"
#include "search/migration/migration.h"

#include <string.h>

enum {
  CHECK_SHARE =
      256, /* the states between two checks take at most this fraction of the budget */
  CHECK_STATES = 4096, /* the most states between two checks */
  STATE_OVERHEAD = 16  /* the bytes that a state is assumed to take beside its vector */
};

/* A possible migration. In the table, earlier routes are preferred. */
struct route {
  const char *from, *to;
  bool exact;
};

static const struct route routes[] = {
    {"full", "tree", true},     {"full", "compact", false},  {"full", "collapse", true},
    {"tree", "compact", false}, {"tree", "automaton", true}, {"compact", "bitline", false}};

/* Whether the search can migrate to this kind. Forced migrations (--move-after) never copy. */
static bool can_follow(const struct search *s, const struct store_kind *kind) {
  return search_allows_store(s, kind) &&
         (!search_must_copy(s, kind) || s->options->store.migrate_after == 0);
}

/* The target of the first permitted route from the current store, or NULL. */
static const struct store_kind *usual_next(const struct search *s) {
  const struct search_store_options *o = &s->options->store;
  for (uint32_t i = 0; i < COUNT_OF(routes); i++) {
    if (strcmp(routes[i].from, s->store_kind->name) != 0)
      continue;
    const struct store_kind *to = store_by_name(routes[i].to);
    const bool is_allowed = o->allow_lossy
                                ? !routes[i].exact || (!o->skips_tree && search_may_gain(s, to))
                                : routes[i].exact;
    if (is_allowed && can_follow(s, to))
      return to;
  }
  return NULL;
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
