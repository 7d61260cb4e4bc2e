/* run.c - one search, sequential or parallel, from its options to its result.
 *
 * A search with partitions is handed to parallel/. A sequential one can be suspended in a
 * pause: its engine returns, its parts stay open, and a later call runs the engine again.
 *
 * Before the engine starts, what the model keeps outside the compared state is reset: the
 * memory of embedded C, and unmatched variables (`stateful`).
 */
#include "search/forget/first.h"

#include "search/lifecycle.h"
#include "search/parallel/parallel.h"
#include "search/polling.h"
#include "search/rules_traits.h"
#include "ts/starts.h"

#include "base/clock.h"
#include "base/guard.h"
#include "ts/memory.h"
#include "ts/unmatched.h"

#include <assert.h>

/* A sequential search that can outlive a call. Its parts point to these members. */
struct search_suspended {
  struct search search;
  struct worker worker;
  struct search_result result;
  struct search_usage usage; /* its memory when it was suspended */
};

/* Opens the parts and resets the model. False if the search cannot begin. */
static bool open_search(struct search *s) {
  const struct ts *ts = s->ts;
  struct sink *resume = s->options->checkpoint.resume;
  if (!search_open_parts(s) || (resume != NULL && !sink_commit(resume))) {
    search_give_up(s);
    return false;
  }
  ts_memory_request(ts, TS_MEMORY_BEGIN);
  if (ts->stateful != NULL)
    unmatched_reset(ts->stateful, s->worker->order != NULL && rules_is_path(s->worker->order));
  return true;
}

/* An error after two answers is left to its replay. */
static void record_doubt(struct search *s) {
  const struct ts_external *external = ts_external(s->ts);
  ts_memory_request(s->ts, TS_MEMORY_END);
  if (external != NULL &&
      (external->doubt != TS_DOUBT_TWO_ANSWERS || s->result->error.kind == SEARCH_NO_ERROR))
    s->result->doubt = external->doubt;
  if (!starts_are_listed(s->ts->shape->starts) && s->result->error.kind == SEARCH_NO_ERROR)
    s->result->doubt = TS_DOUBT_UNLISTED;
  s->is_fresh_external = external != NULL && external->doubt == TS_DOUBT_NONE;
}

/* Runs the engine. Meanwhile, worker_must_stop() can abort a long call of the model's own C
 * code (base/guard.h). Afterwards, only model code that has terminated before is run again. */
static void run_engine(struct search *s, bool is_open) {
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = worker_must_stop, .context = s->worker});
  if (is_open || open_search(s)) {
    s->worker->engine->run(s->worker);
    record_doubt(s);
  }
  guard_stop_by(outer);
}

static void run(const struct ts *ts, const struct search_options *options,
                struct budget *budget, struct search_result *result) {
  struct search s;
  struct worker w;
  search_begin(&s, &w, ts, options, budget, result);
  run_engine(&s, false);
  search_conclude(&s);
  search_close_parts(&s);
}

/* Copies the result so far. False if memory ran out. */
static bool suspend(struct search_suspended *held, struct search_result *result) {
  struct search *s = &held->search;
  search_report(s);
  s->before = held->result.stats.seconds;
  held->usage = search_own_usage(s);
  if (!search_result_copy(result, &held->result)) {
    search_result_free(result);
    return false;
  }
  result->verdict = SEARCH_INCONCLUSIVE;
  result->guarantee = SEARCH_PARTIAL;
  result->store = s->store_kind;
  return true;
}

/* Undoes the stop of a suspended search. A depth limit that it has hit remains. */
static void wake(struct search_suspended *held) {
  struct search *s = &held->search;
  s->stop = false;
  held->worker.clock.is_between = false;
  s->began = clock_now();
  held->result.ended_by = SEARCH_NO_LIMIT;
  if (held->result.limit == SEARCH_ABANDONED)
    held->result.limit = SEARCH_NO_LIMIT;
  held->worker.clock.ticks = 0;
  if (search_defers(s))
    search_use_disk(s);
  search_set_own_usage(s, held->usage);
  worker_begin_clock(&held->worker);
}

/* As run(), for a search that may be suspended or that continues. */
static void run_suspendable(const struct ts *ts, const struct search_options *options,
                            struct budget *budget, struct search_result *result) {
  struct search_suspended *held = *options->pause.suspended;
  const bool continues = held != NULL;
  *options->pause.suspended = NULL;
  if (!continues)
    held = budget_alloc(budget, BUDGET_OTHER, sizeof *held);
  if (held == NULL) {
    run(ts, options, budget, result);
    return;
  }
  if (continues)
    wake(held);
  else
    search_begin(&held->search, &held->worker, ts, options, budget, &held->result);
  run_engine(&held->search, continues);
  if (held->worker.clock.is_between && held->result.error.kind == SEARCH_NO_ERROR &&
      suspend(held, result)) {
    *options->pause.suspended = held;
    return;
  }
  search_conclude(&held->search);
  search_close_parts(&held->search);
  *result = held->result;
  budget_free(budget, BUDGET_OTHER, held, sizeof *held);
}

void search_discard(struct search_suspended *held) {
  if (held == NULL)
    return;
  search_close_parts(&held->search);
  search_result_free(&held->result);
  budget_free(held->search.budget, BUDGET_OTHER, held, sizeof *held);
}

/* --forget in-degree needs a preliminary search that counts the events into each state
 * (forget/first.h). */
void search_run(const struct ts *ts, const struct search_options *options,
                struct budget *budget, struct search_result *result) {
  struct first first;
  struct search_result counted;
  assert(options->parallel.partitions == 0 || ts_external(ts) == NULL);
  if (!first_is_needed(options)) {
    if (options->parallel.partitions > 0)
      parallel_run(ts, options, budget, result);
    else if (options->pause.suspended != NULL)
      run_suspendable(ts, options, budget, result);
    else
      run(ts, options, budget, result);
    return;
  }
  if (first_begin(&first, options, budget)) {
    run(ts, &first.options, budget, &counted);
    first_done(&first, &counted);
    search_result_free(&counted);
  }
  run(ts, &first.second, budget, result);
  first_end(&first);
}
