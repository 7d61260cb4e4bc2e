/* trigger.c - decides when the states migrate.
 *
 * A migration is due shortly before memory runs out: when the next growth of the store's table
 * would leave too little, because the queue cannot ask for a migration when it finds no memory.
 * One from an exact to a lossy store is put off longest, since the search may yet fit.
 *
 * Equal runs migrate at the same state. Memory is examined at fixed numbers of stored states
 * and judged by budget_left_nominal(). If the system's compiler holds memory that the search is
 * about to need, the search waits a moment and then has it stopped.
 */
#include "search/error/errors.h"
#include "search/migration/estimate.h"
#include "search/migration/migration.h"
#include "search/polling.h"

#include <time.h>

enum {
  TRIGGER_NEAR = 16,     /* the margin is this fraction of the budget */
  TRIGGER_LAST = 64,     /* replaces TRIGGER_NEAR before `sorted` or the first lossy store */
  TRIGGER_MIN_STORE = 8, /* a store below this fraction of the budget does not migrate */
  TRIGGER_COPY = 4,      /* this fraction of the index is added to the margin for a copy */
  TRIGGER_WAITS = 200    /* waits before the compiler is stopped */
};

/* A running compiler claims more BUDGET_CODE than this; the code of a model takes far less. */
static const uint64_t TRIGGER_COMPILER = UINT64_C(128) << 20;
static const struct timespec TRIGGER_WAIT = {.tv_nsec = 5000000};

/* Waits up to about a second. */
void search_await_memory(struct search *s, uint64_t bytes) {
  for (uint32_t waits = 0; budget_left(s->budget) <= bytes &&
                           budget_used(s->budget, BUDGET_CODE) > TRIGGER_COMPILER && !s->stop &&
                           s->worker->clock.ending == SEARCH_NO_LIMIT &&
                           s->options->stop_compiler != NULL && !s->migration.stopped_compiler;
       waits++) {
    nanosleep(&TRIGGER_WAIT, NULL);
    worker_check_limits(s->worker);
    s->migration.stopped_compiler = waits == TRIGGER_WAITS;
    if (s->migration.stopped_compiler)
      s->options->stop_compiler(s->options->context);
  }
}

/* The memory that must be left for the next growth of the store, whose hash table (index) grows
 * by a quarter, and for the migration. The growth is left out before a lossy store, to put that
 * off. */
static uint64_t memory_needed(const struct search *s, const struct store_usage *usage) {
  const struct store_kind *next = s->migration.next;
  const uint64_t growth = next->has & STORE_EXACT ? usage->index_bytes / 4 : 0;
  if (search_must_copy(s, next))
    return growth + usage->index_bytes / TRIGGER_COPY;
  return growth + s->worker->order->migration_bytes(s->worker->frontier, next);
}

/* Whether memory is short enough, and the store large enough, for a migration. The nominal free
 * memory is computed so that it is the same in equal runs; the real one is not. It leaves out
 * compiled code, and counts a fixed allowance for the program's initial size. */
static bool is_memory_short(struct search *s) {
  const uint64_t limit = budget_limit(s->budget);
  const bool turns_lossy = (s->store_kind->has & ~s->migration.next->has & STORE_EXACT) != 0;
  const bool is_late = turns_lossy || store_defers(s->migration.next);
  const uint64_t margin = limit / (is_late ? TRIGGER_LAST : TRIGGER_NEAR);
  struct store_usage usage;
  s->store_kind->usage(s->store, &usage);
  const uint64_t needed = memory_needed(s, &usage);
  search_await_memory(s, needed + margin);
  /* The real free memory decides only if the program is much larger than its allowance. */
  const uint64_t nominal = budget_left_nominal(s->budget), real = budget_left(s->budget);
  /* A copy also replaces the refs in the queue, which may be longer than packed states. */
  const uint64_t affected =
      usage.reserved +
      (search_must_copy(s, s->migration.next) ? budget_used(s->budget, BUDGET_OPEN) : 0);
  return affected > limit / TRIGGER_MIN_STORE &&
         ((nominal <= limit / 2 && nominal <= needed + margin) ||
          (real <= limit / 2 && real <= needed + margin / 2));
}

/* Does nothing until half of the memory is used. Then it prepares for the store `sorted`, or
 * else estimates the stores' sizes, once. It migrates when memory is short. The estimates may
 * take half of the nominal free memory, so it first waits for the compiler unless three
 * quarters of that are really free. */
static void poll_memory(struct search *s) {
  const uint64_t half = budget_limit(s->budget) / 2, nominal = budget_left_nominal(s->budget);
  if (nominal > half && budget_left(s->budget) > half)
    return;
  search_hold_reserve(s);
  if (nominal <= half && !s->migration.estimated && s->result->n_migrations == 0 &&
      !search_may_sort(s)) {
    search_await_memory(s, nominal - nominal / 4);
    (void)search_estimate_stores(s);
  }
  s->migration.next = search_next_store(s);
  if (s->migration.next != NULL && is_memory_short(s))
    search_request_migration(s);
}

void search_migrate_if_due(struct search *s) {
  if (s->worker->stats.stored >= s->migration.at)
    search_request_migration(s);
  else if (!search_is_decided(s))
    poll_memory(s);
  search_schedule_check(s);
}
