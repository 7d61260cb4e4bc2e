/* run.c - one search, sequential or parallel, from its options to its result.
 *
 * The search is handed to parallel/ if the states are divided among partitions (threads or MPI
 * ranks). Otherwise its parts are opened, restored from a checkpoint if it resumes, and run by
 * an engine, which is the search algorithm.
 *
 * `ts` is the model as a transition system, and `budget` the memory that may be used. The parts
 * include the store of visited states and the search order; the worker holds what belongs to
 * one thread. Before the engine starts, what the model keeps outside the compared state is
 * reset: the memory of embedded C, and unmatched variables (`stateful`).
 */
#include "search/core.h"
#include "search/forget/first.h"
#include "search/parallel/parallel.h"
#include "search/rules_traits.h"

#include "base/guard.h"
#include "ts/memory.h"
#include "ts/unmatched.h"

/* A sequential search. While it runs, worker_must_stop() can abort a long call of the model's
 * own C code (base/guard.h). */
static void run(const struct ts *ts, const struct search_options *options,
                struct budget *budget, struct search_result *result) {
  struct search s;
  struct worker w;
  search_begin(&s, &w, ts, options, budget, result);
  const struct guard_stop outer = guard_stop_by((struct guard_stop){worker_must_stop, &w});
  struct sink *resume = options->checkpoint.resume;
  if (search_open_parts(&s) && (resume == NULL || sink_commit(resume))) {
    ts_memory_request(ts, TS_MEMORY_RESET);
    if (ts->stateful != NULL)
      unmatched_reset(ts->stateful, w.order != NULL && rules_is_path(w.order));
    w.engine->run(&w);
  } else {
    search_give_up(&s);
  }
  /* from here on, only model code that has terminated before is run again */
  guard_stop_by(outer);
  search_conclude(&s);
  search_close_parts(&s);
}

/* Runs a search and fills *result. --forget in-degree, which deletes a state after the last
 * transition into it, needs a preliminary search that counts those transitions
 * (forget/first.h). */
void search_run_once(const struct ts *ts, const struct search_options *options,
                     struct budget *budget, struct search_result *result) {
  struct first first;
  struct search_result counted;
  if (!first_is_needed(options)) {
    (options->parallel.partitions > 0 ? parallel_run : run)(ts, options, budget, result);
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
