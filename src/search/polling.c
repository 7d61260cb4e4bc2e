/* polling.c - the time limit, interruptions, progress reports and pauses.
 *
 * The clock is polled every few thousand events, or more often if events are slow. The interval
 * adapts so that a few milliseconds pass between two polls.
 */
#include "search/polling.h"
#include "search/error/errors.h"

#include "base/clock.h"
#include "search/tree/tree.h"

/* A step is the work, in events and expansions, between two polls of the clock. It doubles if
 * it took less than SHORT_SECONDS, and shrinks if it took more than LONG_SECONDS. */
enum { FIRST_STEP = 64, MIN_STEP = 1, MAX_STEP = 1 << 14 };
static const double PATIENCE_SECONDS = 2, PROGRESS_SECONDS = 0.1, LONG_SECONDS = 0.02,
                    SHORT_SECONDS = 0.002;
/* Optional work continues this long after a limit, so that short work is reproducible. */
static const double GRACE_SECONDS = 0.25;
/* A search that begins after its deadline still gets this long, to write its checkpoint. */
static const double MIN_SECONDS = 0.001;
/* What the work clock is told of a unit of work. */
enum { WORK_NANOSECONDS = 100 };

double search_seconds_until(double deadline) {
  const double left = deadline - clock_now();
  return MAX_OF(left, MIN_SECONDS);
}

void worker_begin_clock(struct worker *w) {
  const struct search_options *options = w->search->options;
  struct worker_clock *clock = &w->clock;
  clock->checked = clock_now();
  clock->next_progress = clock->checked + PROGRESS_SECONDS;
  clock->step = FIRST_STEP;
  clock->next = FIRST_STEP;
  clock->due = options->pause.call == NULL ? UINT64_MAX : 0;
  clock->next_checkpoint =
      clock->checked + options->checkpoint.seconds - options->checkpoint.elapsed;
}

struct search_usage search_own_usage(const struct search *s) {
  return (struct search_usage){budget_used(s->budget, BUDGET_OPEN) - s->foreign.open,
                               budget_used(s->budget, BUDGET_PARENTS) - s->foreign.parents};
}

void search_set_own_usage(struct search *s, struct search_usage own) {
  s->foreign = (struct search_usage){budget_used(s->budget, BUDGET_OPEN) - own.open,
                                     budget_used(s->budget, BUDGET_PARENTS) - own.parents};
}

/* Collects the statistics that the store, the order, the budget and the tree keep themselves. A
 * strategy of partial order reduction that the user disabled is not reported as stopped. */
static void collect_stats(struct search *s, struct search_stats *stats) {
  struct worker *w = s->worker;
  stats->seconds = s->before + (clock_now() - s->began);
  if (s->store != NULL) {
    s->store_kind->usage(s->store, &stats->memory.store);
    if (search_defers(s)) /* it may have resolved some that a limit has left out */
      stats->memory.store.states = stats->stored;
    stats->expected_omissions = s->migration.earlier_omissions + stats->memory.store.omissions;
  }
  tree_report(s, stats);
  const struct search_usage own = search_own_usage(s);
  stats->memory.open = MAX_OF(stats->memory.open, own.open);
  stats->memory.parents = MAX_OF(stats->memory.parents, own.parents);
  stats->memory.parents = MAX_OF(stats->memory.parents, stats->memory.store.link_bytes);
  stats->memory.disk = s->disk.used;
  for (uint32_t g = 0; g < POR_STRATEGIES; g++)
    stats->por.stopped[g] =
        w->reducer.cost_model.strategy[g].stopped && !(s->options->reduce.disabled >> g & 1);
  stats->memory.resident = budget_peak_resident();
  if (w->frontier != NULL)
    w->order->report(w->frontier, stats);
}

void search_report(struct search *s) {
  collect_stats(s, &s->worker->stats);
  s->result->stats = s->worker->stats;
  s->result->work = s->worker->clock.work;
}

/* Stops the search. With checkpoints, it first gets up to PATIENCE_SECONDS to write one.
 * Meanwhile `ending` holds the limit, and `attention` has the main loop write it before the
 * next expansion. The time in a migration does not count, since to end that would lose states.
 */
static void stop_after_checkpoint(struct worker *w, enum search_limit limit, double now) {
  struct worker_clock *clock = &w->clock;
  if (w->search->migration.is_running)
    clock->ends_by = now + PATIENCE_SECONDS;
  if (w->search->options->checkpoint.write == NULL ||
      (clock->ending != SEARCH_NO_LIMIT && now >= clock->ends_by)) {
    search_limit(w->search, limit);
  } else if (clock->ending == SEARCH_NO_LIMIT) {
    clock->ending = limit;
    clock->ends_by = now + PATIENCE_SECONDS;
    w->attention = true;
  }
}

/* One poll: adapts the step, checks the limits on revisits and time, and calls the progress
 * callback, which may interrupt the search. */
void worker_check_limits(struct worker *w) {
  struct search *s = w->search;
  const struct search_options *options = s->options;
  struct worker_clock *clock = &w->clock;
  if (clock->work >= clock->next)
    clock_spend(WORK_NANOSECONDS * clock->step);
  double now = clock_now(), passed = now - clock->checked;
  clock->checked = now;
  if (passed > LONG_SECONDS)
    clock->step = MIN_STEP + (uint64_t)((double)clock->step * LONG_SECONDS / passed / 2);
  else if (passed < SHORT_SECONDS && 2 * clock->step <= MAX_STEP)
    clock->step *= 2;
  clock->next = clock->work + clock->step;
  if (tree_too_many_visits(w))
    search_limit(s, SEARCH_REVISITS);
  if (options->limit.seconds > 0 && now - s->began >= options->limit.seconds)
    stop_after_checkpoint(w, SEARCH_TIME, now);
  if (options->progress != NULL && now >= clock->next_progress) {
    clock->next_progress = now + PROGRESS_SECONDS;
    search_report(s);
    if (!options->progress(options->context, &s->result->stats))
      stop_after_checkpoint(w, SEARCH_INTERRUPTED, now);
  }
}

bool search_check_deep(struct search *s, uint64_t stored, uint64_t depth) {
  const struct search_deep_limit *deep = &s->options->limit.deep;
  if (depth <= deep->depth || deep->allows(deep->context, stored, depth))
    return false;
  if (deep->continues)
    s->max_depth = deep->depth;
  else
    search_limit(s, SEARCH_MAX_STATES);
  return !deep->continues;
}

/* Pauses are skipped while the search is waiting to write its last checkpoint. */
void worker_pause(struct worker *w) {
  struct search *s = w->search;
  const struct search_pause_options *pause = &s->options->pause;
  if (pause->call == NULL || s->stop || search_is_decided(s) ||
      w->clock.ending != SEARCH_NO_LIMIT)
    return;
  const double began = clock_now();
  const struct search_usage own = search_own_usage(s);
  w->clock.is_between = !pause->call(pause->context, &w->stats, w->clock.work, &w->clock.due);
  if (w->clock.is_between)
    search_limit(s, SEARCH_ABANDONED);
  search_set_own_usage(s, own);
  const double passed = clock_now() - began;
  s->before -= passed;
  w->clock.checked += passed;
}

enum search_limit search_reached_limit(const struct search *s) {
  const double seconds = s->options->limit.seconds;
  if (seconds > 0 && clock_now() - s->began >= seconds)
    return SEARCH_TIME;
  return clock_stop_requested() ? SEARCH_INTERRUPTED : SEARCH_NO_LIMIT;
}

/* Runs in a signal handler, so it may only read and set plain numbers. */
bool worker_must_stop(void *worker) {
  struct worker *w = worker;
  const enum search_limit limit = search_reached_limit(w->search);
  if (limit == SEARCH_NO_LIMIT)
    return false;
  stop_after_checkpoint(w, limit, clock_now());
  w->was_aborted = w->search->stop;
  return w->was_aborted;
}

/* A search cannot pause within an event, so a caller that bounds its effort sets pause.ticks.
 */
int32_t worker_tick(void *worker) {
  struct worker *w = worker;
  clock_spend(CLOCK_TICK_NANOSECONDS);
  worker_check_limits(w);
  w->clock.ticks++;
  if (w->clock.ticks == w->search->options->pause.ticks && w->clock.ending == SEARCH_NO_LIMIT)
    search_limit(w->search, SEARCH_ABANDONED);
  return w->search->stop;
}

static void bring_forward(struct worker_clock *clock, double seconds) {
  const double at = clock_now() + seconds;
  if (clock->overdue_at == 0 || at < clock->overdue_at)
    clock->overdue_at = at;
}

/* GRACE_SECONDS count from when the time limit or a signal is first seen here. */
int32_t worker_is_overdue(void *worker) {
  struct worker *w = worker;
  struct worker_clock *clock = &w->clock;
  if (search_reached_limit(w->search) != SEARCH_NO_LIMIT)
    bring_forward(clock, GRACE_SECONDS);
  return clock->overdue_at > 0 && clock_now() >= clock->overdue_at;
}

void worker_ration_time(struct worker *w, double share) {
  const double limit = w->search->options->limit.seconds;
  const double seconds = share * (w->search->began + limit - clock_now());
  if (limit > 0)
    bring_forward(&w->clock, MAX_OF(seconds, GRACE_SECONDS));
}

int32_t worker_tick_overdue(void *worker) {
  clock_spend(CLOCK_TICK_NANOSECONDS);
  return worker_is_overdue(worker);
}
