/* sets.c - see sets.h. */
#include "driver/job/sets.h"

#include "driver/plan/threads.h"

#include "base/bits.h"
#include "base/clock.h"

#include <assert.h>

static const double PROGRESS_SECONDS = 0.05, JUGGLING_SECONDS = 0.0002;
enum { RESERVE_PART = 16 }; /* the part of the budget that is kept to confirm answers */

/* As `winner` in struct symbolic_options. */
static uint32_t forced_winner(void) {
  static const char *const words[] = {"winner=0", "winner=1", "winner=2",
                                      "winner=3", "winner=4", "winner=coarse"};
  for (uint32_t i = 0; i < COUNT_OF(words); i++)
    if (sets_is_forced(words[i]))
      return 1 + i;
  return 0;
}

struct symbolic_options sets_options(const struct plan *plan, const struct loaded *l) {
  const uint64_t left = budget_left(plan->loaded->budget);
  return (struct symbolic_options){.collects_always = sets_is_forced("collect"),
                                   .reorders_always = sets_is_forced("reorder"),
                                   .is_eager = sets_is_forced("eager"),
                                   .guides_always = sets_is_forced("guide"),
                                   .forces_ranges = sets_is_forced("ranges"),
                                   .forces_sets = sets_is_forced("sets"),
                                   .forces_hiding = sets_is_forced("hide"),
                                   .skips_rings = sets_is_forced("retrace"),
                                   .is_crowded = sets_is_forced("crowd"),
                                   .winner = forced_winner(),
                                   .is_inline = plan->sets_are_inline,
                                   .max_bytes = left - left / RESERVE_PART,
                                   .stack_bytes = threads_stack_bytes(l)};
}

struct waiting {
  struct reporter *reporter; /* shows the engine that is awaited */
  double deadline;           /* 0: there is none */
  bool (*goes_on)(void *context);
  void *context;
  uint64_t random;
};

/* For tests: gives the engine any number of the cores that it could use. */
static bool juggle(void *waiting) {
  struct waiting *w = waiting;
  struct symbolic *engine = w->reporter->engine;
  const uint32_t cores = w->reporter->tasks->plan->threads.n;
  const uint32_t most = MIN_OF(symbolic_wanted_cores(engine), cores);
  const struct symbolic_cpu cpu = symbolic_cpu(engine);
  assert(cpu.busiest >= 0 && cpu.busiest <= cpu.all);
  (void)cpu;
  symbolic_set_cores(engine, 1 + (uint32_t)(bits_next_random(&w->random) % most));
  return w->goes_on(w->context);
}

void sets_wait(struct reporter *reporter, struct symbolic *engine, bool (*goes_on)(void *),
               void *context) {
  struct symbolic *const outer = reporter->engine;
  struct waiting w = {reporter, 0, goes_on, context, reporter->costs->cost};
  reporter->engine = engine;
  if (sets_is_forced("juggle"))
    symbolic_wait(engine, JUGGLING_SECONDS, juggle, &w);
  else
    symbolic_wait(engine, PROGRESS_SECONDS, goes_on, context);
  reporter->engine = outer;
}

static bool has_time(void *waiting) {
  const struct waiting *w = waiting;
  reporter_update_now(w->reporter);
  return !stop_is_due(w->reporter->stop) && (w->deadline == 0 || clock_now() <= w->deadline);
}

void sets_work(struct reporter *reporter, struct symbolic *engine, uint64_t work,
               double deadline) {
  symbolic_start(engine, work, true);
  sets_wait(reporter, engine, has_time,
            &(struct waiting){.reporter = reporter, .deadline = deadline});
}
