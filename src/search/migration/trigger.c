/* trigger.c - decides when the states migrate.
 *
 * A migration is due shortly before memory runs out: when the next growth of the store's table
 * would leave too little, because the queue cannot ask for a migration when it finds no memory.
 *
 * Equal runs migrate at the same state. Memory is examined at fixed numbers of stored states
 * and judged by budget_left_nominal(). If the system's compiler holds memory that the search is
 * about to need, the search waits a moment and then has it stopped.
 */
#include "search/error/errors.h"
#include "search/migration/migration.h"
#include "search/polling.h"

#include <time.h>

enum {
  TRIGGER_NEAR = 16,     /* the margin is this fraction of the budget */
  TRIGGER_LAST = 64,     /* replaces TRIGGER_NEAR before `sorted` */
  TRIGGER_MIN_STORE = 8, /* a store below this fraction of the budget does not migrate */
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

/* Whether memory is short enough, and the store large enough, for a migration. The nominal free
 * memory is computed so that it is the same in equal runs; the real one is not. It leaves out
 * compiled code, and counts a fixed allowance for the program's initial size. */
static bool is_memory_short(struct search *s) {
  const uint64_t limit = budget_limit(s->budget);
  const uint64_t margin =
      limit / (store_defers(s->migration.next) ? TRIGGER_LAST : TRIGGER_NEAR);
  struct store_usage usage;
  s->store_kind->usage(s->store, &usage);
  const uint64_t needed = usage.index_bytes / 4; /* for the next growth of the hash table */
  search_await_memory(s, needed + margin);
  /* The real free memory decides only if the program is much larger than its allowance. */
  const uint64_t nominal = budget_left_nominal(s->budget), real = budget_left(s->budget);
  return usage.reserved > limit / TRIGGER_MIN_STORE &&
         ((nominal <= limit / 2 && nominal <= needed + margin) ||
          (real <= limit / 2 && real <= needed + margin / 2));
}

/* Does nothing until half of the memory is used. Then it prepares for the store `sorted`, and
 * migrates when memory is short. */
static void poll_memory(struct search *s) {
  const uint64_t half = budget_limit(s->budget) / 2, nominal = budget_left_nominal(s->budget);
  if (nominal > half && budget_left(s->budget) > half)
    return;
  search_hold_reserve(s);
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
