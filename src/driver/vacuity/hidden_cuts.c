/* hidden_cuts.c - finds the notes that a reduced proof has missed. See vacuity.h.
 *
 * Slicing drops the variables that no condition reads, and neither symmetry reduction nor the
 * symbolic engine yields cuts (src/ir/PROOFS.md). The plain first search does, but it is
 * breadth-first, and a value tends to wrap late. So a short depth-first one follows the proof.
 */
#include "driver/vacuity/vacuity.h"

#include "base/bits.h"
#include "search/frontier/frontier.h"

enum {
  MIN_COST = 30000000, /* in nanoseconds of search_cost(), which a user does not notice */
  COST_PART = 200,     /* or this part of the job's cost per thread */
  STATES_FACTOR = 4,   /* times the states of a first search */
  COST_WORK = 1024     /* the work between two looks at the cost */
};

static bool may_hide_cuts(const struct job_task *task) {
  const struct attempt *a = task->attempt;
  return task->is_done && a->result.error.kind == SEARCH_NO_ERROR &&
         (a->result.stats.sets.is_used || (attempt_assumptions(a) & REDUCE_SYMMETRY) ||
          (a->variant->loaded->model->applied & (REDUCE_SLICE | REDUCE_CALLS | REDUCE_STAY)));
}

static bool is_worthwhile(const struct job_sets *sets) {
  const struct plan *plan = sets->plan;
  const struct ts_shape *shape = plan->loaded->ts->shape;
  bool has_cuts = false, hides = false;
  if (!plan->is_automatic || plan->loaded->model == NULL || loaded_runs_c(plan->loaded) ||
      sets->tasks->violation != NULL || stop_is_due(sets->stop))
    return false;
  for (uint32_t i = 0; i < shape->n_truncations; i++)
    has_cuts |= !shape->truncation[i].is_quiet;
  for (uint32_t i = 0; i < plan->n_tasks; i++)
    hides |= may_hide_cuts(&sets->tasks->at[i]);
  return has_cuts && hides;
}

static void search(const struct job_sets *sets, struct variant *plain) {
  const uint64_t threads = MAX_OF(sets->plan->threads.n, 1);
  const uint64_t cost = MAX_OF(sets->costs->cost / COST_PART / threads, MIN_COST);
  const uint64_t first = MIN_OF(sets->plan->config->plan.first_states, INT32_MAX);
  struct attempt *a =
      job_begin_aside(sets->job, plain, "notes",
                      (struct search_options){.order = {.kind = frontier_by_name("dfs"),
                                                        .siblings = SEARCH_SHUFFLED},
                                              .store = {.kind = store_kinds[0]},
                                              .limit.states = STATES_FACTOR * first + 1,
                                              .ignores_assertions = true,
                                              .as_found = true});
  if (a == NULL)
    return;
  attempt_allow(a, cost, COST_WORK);
  a->search.pause.ticks = attempt_ticks(cost);
  attempt_search(a, true);
}

void hidden_cuts_search(const struct job_sets *sets) {
  struct job_tasks *tasks = sets->tasks;
  if (!is_worthwhile(sets))
    return;
  const struct variant_key key = {
      .layout_size = MAX_OF(sets->saved.layout_size, tasks->settings->layout_size)};
  struct variant *const plain = variants_take(tasks->variants, key, NULL);
  if (plain == NULL)
    return;
  jmp_buf out_of_memory;
  jmp_buf *const outer = arena_guard(sets->plan->loaded->arena, &out_of_memory);
  if (setjmp(out_of_memory) == 0)
    search(sets, plain);
  tasks_unwind(tasks, NULL); /* which lists the cuts of the attempt */
  variants_release(tasks->variants, plain);
  arena_guard(sets->plan->loaded->arena, outer);
}
