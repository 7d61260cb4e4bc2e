/* limits.c - the time limit, interruptions, progress reports and pauses.
 *
 * The clock is polled every few thousand events, or more often if events are slow. The interval
 * adapts so that a few milliseconds pass between two polls.
 */
#include "search/core.h"

#include "base/clock.h"
#include "search/tree/tree.h"

enum { FIRST_STEP = 64, LEAST_STEP = 1, MOST_STEP = 1 << 14 };
static const double PATIENCE_SECONDS = 2, PROGRESS_SECONDS = 0.1, LONG_SECONDS = 0.02,
                    SHORT_SECONDS = 0.002;
/* Optional work continues this long after a limit, so that short work is reproducible. */
static const double GRACE_SECONDS = 0.25;
/* A search that begins after its deadline still gets this long, to write its checkpoint. */
static const double LEAST_SECONDS = 0.001;

double search_seconds_until(double deadline) {
  const double left = deadline - clock_now();
  return left > LEAST_SECONDS ? left : LEAST_SECONDS;
}

void worker_begin_clock(struct worker *w) {
  const struct search_options *options = w->search->options;
  struct worker_clock *clock = &w->clock;
  clock->checked = clock_now();
  clock->next_progress = clock->checked + PROGRESS_SECONDS;
  clock->step = clock->next = FIRST_STEP;
  clock->due = options->pause.call == NULL ? UINT64_MAX : 0;
  clock->next_checkpoint =
      clock->checked + options->checkpoint.seconds - options->checkpoint.elapsed;
}

/* Collects the statistics that the store, the tree, the order and the budget keep
 * themselves. */
static void ask_parts(struct search *s, struct search_figures *figures) {
  struct worker *w = s->worker;
  figures->seconds = s->before + (clock_now() - s->began);
  if (s->store != NULL) {
    s->store_kind->usage(s->store, &figures->memory.store);
    figures->expected_wrong_matches =
        s->moving.wrong_before + figures->memory.store.wrong_matches;
  }
  tree_report(s, figures);
  uint64_t open = budget_used(s->budget, BUDGET_OPEN);
  uint64_t parents = budget_used(s->budget, BUDGET_PARENTS);
  figures->memory.open = open > figures->memory.open ? open : figures->memory.open;
  figures->memory.parents =
      parents > figures->memory.parents ? parents : figures->memory.parents;
  for (uint32_t g = 0; g < SEARCH_GRADES; g++)
    figures->choice.stopped[g] =
        w->reducer.worth.grade[g].stopped && !(s->options->reduce.without >> g & 1);
  figures->memory.resident = budget_peak_resident();
  if (w->frontier != NULL)
    w->order->report(w->frontier, figures);
}

void search_report(struct search *s) {
  ask_parts(s, &s->worker->figures);
  s->result->figures = s->worker->figures;
  s->result->work = s->worker->clock.work;
}

/* Stops the search. With checkpoints, it first gets up to PATIENCE_SECONDS to write one. */
static void end(struct worker *w, enum search_limit limit, double now) {
  struct worker_clock *clock = &w->clock;
  if (w->search->options->checkpoint.write == NULL ||
      (clock->ending != SEARCH_NO_LIMIT && now >= clock->ends_by)) {
    search_limit(w->search, limit);
  } else if (clock->ending == SEARCH_NO_LIMIT) {
    clock->ending = limit;
    clock->ends_by = now + PATIENCE_SECONDS;
    w->attention = true;
  }
}

void worker_check_limits(struct worker *w) {
  struct search *s = w->search;
  const struct search_options *options = s->options;
  struct worker_clock *clock = &w->clock;
  double now = clock_now(), passed = now - clock->checked;
  clock->checked = now;
  if (passed > LONG_SECONDS)
    clock->step = LEAST_STEP + (uint64_t)((double)clock->step * LONG_SECONDS / passed / 2);
  else if (passed < SHORT_SECONDS && 2 * clock->step <= MOST_STEP)
    clock->step *= 2;
  clock->next = clock->work + clock->step;
  if (tree_is_revisited(w))
    search_limit(s, SEARCH_REVISITS);
  if (options->limit.seconds > 0 && now - s->began >= options->limit.seconds)
    end(w, SEARCH_TIME, now);
  if (options->progress != NULL && now >= clock->next_progress) {
    clock->next_progress = now + PROGRESS_SECONDS;
    search_report(s);
    if (!options->progress(options->context, &s->result->figures))
      end(w, SEARCH_INTERRUPTED, now);
  }
}

/* Pauses are skipped while the search is waiting to write its last checkpoint. */
void worker_pause(struct worker *w) {
  struct search *s = w->search;
  const struct search_pause_options *pause = &s->options->pause;
  if (pause->call == NULL || s->stop || search_is_decided(s) ||
      w->clock.ending != SEARCH_NO_LIMIT)
    return;
  const double began = clock_now();
  if (!pause->call(pause->context, &w->figures, w->clock.work, &w->clock.due))
    search_limit(s, SEARCH_ABANDONED);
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
bool worker_asks_to_stop(void *worker) {
  struct worker *w = worker;
  const enum search_limit limit = search_reached_limit(w->search);
  if (limit == SEARCH_NO_LIMIT)
    return false;
  end(w, limit, clock_now());
  w->is_cut = w->search->stop;
  return w->is_cut;
}

int32_t worker_tick(void *worker) {
  struct worker *w = worker;
  worker_check_limits(w);
  return w->search->stop;
}

int32_t worker_is_overdue(void *worker) {
  struct worker *w = worker;
  struct worker_clock *clock = &w->clock;
  if (clock->overdue_at == 0 && search_reached_limit(w->search) != SEARCH_NO_LIMIT)
    clock->overdue_at = clock_now() + GRACE_SECONDS;
  return clock->overdue_at > 0 && clock_now() >= clock->overdue_at;
}
