/* symbolic.h - the symbolic engine: answers questions (task.h) on sets of states.
 *
 * It needs a stepper (ts/stepper.h), and, unless it is inline, runs on threads of its own,
 * whose stacks suit the depth of its diagrams. It does not name errors: it gives a lasso, or
 * the path to a state from which a small explicit search finds one. See
 * src/search/symbolic/README.md.
 *
 * One thread, the *caller*, opens, starts, awaits, stops and closes it, and owns its report
 * while it is not running. Any thread may call the other functions while it is open.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_SYMBOLIC_H
#define CAIRN_SEARCH_SYMBOLIC_SYMBOLIC_H

#include "search/symbolic/task.h"

/* A unit of work takes about this many nanoseconds. */
enum { SYMBOLIC_WORK_COST = 100 };

struct symbolic;

/* The options must outlive it. NULL if memory ran out. */
struct symbolic *symbolic_open(const struct ts *, const struct symbolic_options *,
                               struct budget *);
/* Accepts NULL, and stops it first. */
void symbolic_close(struct symbolic *);

/* Lets it run until it has ended or has done about this much more work, and, if it is awaited,
 * until it has a new answer. It stays paused until one of the next two has reported its
 * answers. */
void symbolic_start(struct symbolic *, uint64_t work, bool is_awaited);
/* Waits until it is not running. `goes_on` is called at this interval, and false interrupts it.
 */
void symbolic_wait(struct symbolic *, double seconds, bool (*goes_on)(void *), void *context);
/* True if it is not running. If it has a new answer, it is awaited from now on. */
bool symbolic_has_paused(struct symbolic *);
/* True if it has some that these have not reported. */
bool symbolic_has_answers(struct symbolic *);
/* Saves the work on a late question. */
void symbolic_withdraw(struct symbolic *, uint32_t question);
/* Tells a tentative engine how much work a state of the explicit search is worth. */
void symbolic_compete(struct symbolic *, uint64_t work);
/* Ends it for good, and waits for that. */
void symbolic_stop(struct symbolic *);
/* Likewise, but if it `saves`, the racers renew their snapshots as they leave. */
void symbolic_interrupt(struct symbolic *);
/* If memory is no longer plentiful, frees all that only saves time. */
void symbolic_economize(struct symbolic *);
/* If it `saves`: renews the snapshots of its options, and calls `use` before it goes on. */
void symbolic_save(struct symbolic *, void (*use)(void *context), void *context);
/* Its latest statistics, also while it runs. */
struct search_stats symbolic_progress(struct symbolic *);

/* How many racers may run at once from now on, at least 1; 1 at first. May be called at any
 * time; a lower number takes effect within milliseconds. */
void symbolic_set_cores(struct symbolic *, uint32_t cores);
/* How many cores it could keep busy now (live racers, or open late questions), at least 1. */
uint32_t symbolic_wanted_cores(struct symbolic *);
/* The CPU seconds of all its threads so far; and those of its busiest racer, which is its
 * critical path. */
struct symbolic_cpu {
  double all, busiest;
};
struct symbolic_cpu symbolic_cpu(struct symbolic *);
/* Its share of the budget, which is closed with it. */
const struct budget *symbolic_budget(const struct symbolic *);

/* The next two are valid while it is not running. */
struct symbolic_report *symbolic_report(struct symbolic *);
/* Whether a row is in the set of all reachable states, which needs report->reached. */
bool symbolic_contains(struct symbolic *, const uint8_t *row);

#endif
