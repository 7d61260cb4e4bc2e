/* shared_results.c - answers the tasks that rode on another's search. See shared_results.h.
 *
 * Each rider gets an attempt on the product with its own claim, so that judging, reports and
 * checkpoints treat it like any other.
 *
 * A rider that was never refuted takes the carrier's result, if that has no error. A refuted
 * one has a witness, the path to a state in which its claim stops waiting. A small search of
 * the product continues from there. So it is the claim that decides whether an error follows,
 * and which. If none does, the task stays open for a search of its own.
 */
#include "driver/job/shared_results.h"

#include "driver/attempt/continuation.h"
#include "driver/job/sharing.h"
#include "driver/job/state.h"

#include "base/bits.h"
#include "report/trail/cycle.h"

/* ---- riders that were not refuted ---- */

/* Gives the task a copy of the carrier's result, which completes it if `is_decisive`. */
static void copy_to(struct job *job, uint32_t task, const struct attempt *carrier,
                    bool is_decisive) {
  struct attempt *a =
      job_begin_copy(job, (struct job_request){.task = task, .stage = carrier->stage}, carrier);
  if (a == NULL)
    return;
  TASKS_SET(&job->tasks, task, is_unaudited, !job->plan->config->checks.audits);
  TASKS_SET(&job->tasks, task, is_shared, is_decisive && a->result.limit == SEARCH_NO_LIMIT);
  job_keep(job, a, is_decisive);
}

/* A proof of a joint claim is one of its other copies too. */
static void copy_to_copies(struct job *job, const struct attempt *a) {
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    if (job->tasks.at[i].joint_task == 1 + attempt_task(a) && tasks_is_open(&job->tasks, i))
      copy_to(job, i, a, true);
}

/* If the carrier's first search is complete, the model is small, and each rider makes its own.
 * If it is suspended, the carrier gets a copy too, to report if the job ends. */
void shared_results_copy(struct job *job, const struct attempt *a, bool is_decisive) {
  const uint32_t carrier = attempt_task(a);
  const uint64_t riders = sharing_remaining(&job->tasks, carrier, a->riders.observer.watched);
  if (a->joint != NULL && is_decisive && a->result.verdict == SEARCH_VERIFIED &&
      a->result.internal_error == NULL)
    copy_to_copies(job, a);
  if (a->result.error.kind != SEARCH_NO_ERROR || a->result.internal_error != NULL ||
      (a->stage == PLAN_FIRST && is_decisive == (a->role == ATTEMPT_LEADING)) ||
      (a->stage == PLAN_PROBE && !is_decisive))
    return;
  if (a->suspended != NULL)
    copy_to(job, carrier, a, false);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (riders >> i & 1)
      copy_to(job, sharing_task(&job->tasks, carrier, i), a, is_decisive);
}

/* ---- refuted riders ---- */

/* Makes the statistics those of the shared search, plus the continuation from its last state.
 * Both have stored that state, hence the - 1. */
static void add_shared_stats(struct search_result *r, const struct search_stats *shared) {
  const struct search_stats own = r->stats;
  struct search_stats *all = &r->stats;
  *all = *shared;
  all->errors = 1;
  if (shared->sets.is_used)
    return;
  all->stored += own.stored - 1;
  all->memory.store.states += own.stored - 1;
  all->visited += own.visited;
  all->events += own.events;
  all->matched += own.matched;
  all->peak.stored = MAX_OF(all->stored, all->peak.stored);
  const uint64_t depth = r->error.trail.n_events - (r->error.in_last_event ? 1 : 0);
  all->depth = MAX_OF(depth, all->depth);
  all->deadlocks = 0;
  all->level.known = false;
}

/* True if the attempt then has a confirmed counterexample. */
static bool complete(struct attempt *a, struct sharing_witness *w) {
  struct search_result *r = &a->result;
  a->has_result = true;
  if (!continuation_search(a, &w->trail, w->is_of_product, r))
    return false;
  search_result_trim(r);
  add_shared_stats(r, &w->stats);
  r->store = a->search.store.kind;
  a->search.shortens = w->shortens;
  return continuation_adopt(a, r, w->shortens);
}

/* True if the lasso replays, is accepted and is fair. */
static bool adopt_lasso(struct job *job, struct attempt *a, const struct sharing_witness *w) {
  const struct loaded *l = a->variant->loaded;
  const struct ts *product = a->system.base;
  struct search_result *r = &a->result;
  a->has_result = true;
  r->verdict = SEARCH_VIOLATED;
  r->guarantee = SEARCH_EXACT;
  r->store = a->search.store.kind;
  r->error = (struct search_error){.kind = search_cycle_error(product->shape->product_of),
                                   .index = TS_NONE};
  struct cycle cycle = {.excluded_by = SEARCH_UNFAIR};
  const bool is_checked =
      continuation_prepend(r, &w->trail) && continuation_adopt(a, r, w->paths.n == 0) &&
      ((a->search.fairness == SEARCH_UNFAIR && ts_assumed_fairness(product->shape) == NULL) ||
       r->error.trail.n_cycle == 0 ||
       cycle_analyse(product, &r->error.trail, l->budget, l->arena, false, &cycle));
  const bool is_wrong =
      r->internal_error == search_no_replay || !cycle_is_fair(&cycle, a->search.fairness);
  if (is_wrong)
    job_dispute(job, "the compiled model does not confirm a cycle");
  add_shared_stats(r, &w->stats);
  return is_checked && !is_wrong;
}

static void confirm(struct job *job, uint32_t task) {
  struct sharing_witness *w = job->tasks.at[task].witness;
  const struct job_request request = {
      .task = task, .stage = w->stage, .is_symbolic = w->stats.sets.is_used};
  struct attempt *a = job_begin(job, &request, &w->key);
  if (a == NULL)
    return;
  a->search.limit.seconds = stop_seconds_left(&job->stop);
  if (!attempt_follow_paths(a, w->paths) ||
      !(w->trail.n_cycle > 0 ? adopt_lasso(job, a, w) : complete(a, w))) {
    tasks_drop(&job->tasks, a);
    return;
  }
  a->outcome.digits = w->digits;
  job_keep(job, a, true);
  TASKS_SET(&job->tasks, task, is_shared, job->tasks.at[task].is_done && !request.is_symbolic);
}

void shared_results_confirm(struct job *job) {
  for (uint32_t i = 0; i < job->plan->n_tasks && job->tasks.n_witnesses > 0; i++) {
    if (job->tasks.at[i].witness != NULL && !job->tasks.at[i].is_done)
      confirm(job, i);
    tasks_set_witness(&job->tasks, i, NULL);
  }
}
