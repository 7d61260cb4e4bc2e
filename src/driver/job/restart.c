/* restart.c - decides whether a finished attempt is repeated. See restart.h. */
#include "driver/job/restart.h"

#include "driver/attempt/judge.h"
#include "driver/attempt/widen.h"
#include "driver/job/state.h"
#include "driver/plan/threads.h"
#include "driver/refine/refinement.h"

#include "search/parallel/pace.h"
#include "search/rules_traits.h"
#include "ts/describe/profile.h"
#include "ts/symmetry.h"

#include <assert.h>
#include <string.h>

/* A search that has run out of memory is repeated if it can then have this part of the budget
 * more. */
enum { WORTHWHILE_PART = 64 };

/* With --keep-going, the first error hides any cycle that was found after it. */
static bool may_have_unfair_cycle(const struct attempt *a) {
  const enum search_error_kind error = a->result.error.kind;
  return a->drops_fairness && (error == SEARCH_ACCEPTANCE || error == SEARCH_NONPROGRESS ||
                               (error != SEARCH_NO_ERROR && a->search.keep_going));
}

/* A stutter closure or a joint claim accepts and follows more runs than the task's claim.
 * Anything that it meets on them, even an error of the model or an endless atomic sequence, may
 * be out of that claim's reach. */
static bool has_admitted_failure(const struct attempt *a) {
  const struct search_result *r = &a->result;
  return (a->uses_closure || a->joint != NULL) &&
         (r->error.kind != SEARCH_NO_ERROR || r->limit == SEARCH_STEP_LIMIT ||
          (r->limit == SEARCH_NO_LIMIT && r->n_statements > 0 &&
           memchr(r->endless, 1, r->n_statements) != NULL));
}

/* Why the search must be repeated without statement merging, or NULL. */
static const char *why_unmerged(const struct attempt *a) {
  return judge_merging(a->variant->loaded, a->system.base->shape->product_of, &a->search,
                       &a->result);
}

static bool suits_sorted(const struct attempt *a) {
  const struct search_options *s = &a->search;
  return s->store.migrates && s->store.may_sort && rules_may_sort(s);
}

/* The stores of several partitions need more memory than a single store, so one thread may get
 * further if the store `sorted` is ruled out. A resumed search is not repeated, because that
 * would overwrite its checkpoint. Nor is a tentative one, which may be abandoned anyway. Ranks
 * that are saved do not give way: the search that replaced theirs in the checkpoint could not
 * resume on more hosts. */
static bool may_fit_one_thread(const struct job *job, const struct job_request *request,
                               const struct attempt *a) {
  const struct plan *plan = job->plan;
  return request->partitions > 0 && plan->threads.is_automatic &&
         threads_have_all_memory(plan) &&
         (plan->ranks == NULL || job->checkpoint->write == NULL) && !request->is_tentative &&
         !suits_sorted(a) && a->search.checkpoint.resume == NULL &&
         a->result.limit == SEARCH_MEMORY;
}

static bool may_fit_full_store(const struct plan *plan, const struct attempt *a) {
  return a->search.store.migrates && ts_external(plan->loaded->ts) == NULL &&
         search_needs_full_store(&a->result, a->system.base->shape);
}

/* True if the states went to `tree` for a disk that had less room than it seemed. */
static bool may_fit_without_tree(const struct plan *plan, const struct attempt *a) {
  const struct search_result *r = &a->result;
  if (r->ended_by != SEARCH_MEMORY || a->search.store.skips_tree ||
      ts_external(plan->loaded->ts) != NULL)
    return false;
  return r->stats.memory.is_sorted && (r->has_drained || r->n_migrations > 1) &&
         r->disk.error > 0 && !r->disk.has_lost_data &&
         r->disk.peak / SEARCH_AMPLE_DISK < budget_limit(plan->loaded->budget);
}

/* A search goes on for a while after it has declined the disk, so its profile knows more now.
 */
static bool has_stopped_growing(const struct job *job, const struct attempt *a) {
  const struct plan *plan = job->plan;
  return a->result.seems_unbounded && !job->settings.ignores_growth &&
         a->result.ended_by == SEARCH_MEMORY && plan->ranks == NULL &&
         plan_allows_restart(plan) &&
         !profile_is_growing(a->search.profile, a->search.profiled);
}

/* True if more memory would have let it go on. */
static bool needs_more_memory(const struct job *job, const struct job_request *request,
                              const struct attempt *a) {
  const struct search_result *r = &a->result;
  return r->limit == SEARCH_MEMORY && !request->is_tentative &&
         ts_external(job->plan->loaded->ts) == NULL &&
         !(r->stats.memory.is_sorted && r->disk.error != 0 && r->disk.peak > 0);
}

static bool is_worthwhile(const struct job *job, uint64_t bytes) {
  return bytes > budget_limit(job->plan->loaded->budget) / WORTHWHILE_PART;
}

/* Suspended searches are freed long before memory runs out, and the symbolic engine is stopped,
 * unless the budget is small or one step takes most of it. A checkpoint does not record this
 * restart, so a chain of jobs would repeat it for ever. */
static bool may_fit_alone(const struct job *job, const struct attempt *a) {
  const struct job_tasks *tasks = &job->tasks;
  const uint64_t of_sets = tasks->sets_budget != NULL ? budget_used_all(tasks->sets_budget) : 0;
  return !job->settings.leads_alone && a->search.checkpoint.resume == NULL &&
         (tasks_suspended_bytes(tasks) > 0 ||
          is_worthwhile(job, of_sets + variants_bytes(&job->variants) - a->variant->bytes));
}

/* A finished task keeps its variant for the report. */
static bool is_kept(const struct job *job, const struct variant *variant) {
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    if (job->tasks.at[i].is_done && job->tasks.at[i].attempt->variant == variant)
      return true;
  return false;
}

/* Riders are first searched on their own, with their reductions. */
static bool may_fit_unreduced(const struct job *job, const struct job_request *request,
                              const struct attempt *a) {
  return tasks_reduces(&job->tasks, request->task) && a->riders.view == NULL &&
         a->search.parallel.ranks == NULL && is_worthwhile(job, a->variant->bytes) &&
         !is_kept(job, a->variant);
}

static uint32_t count_lanes(const struct plan *plan) {
  return plan->ranks != NULL ? plan->ranks->n : plan->threads.n;
}

/* Narrow levels may be only the beginning of a large model. The work becomes the patience of
 * the new threads, so that they get past that part, and each return needs four times as much.
 */
bool restart_wants_threads(const struct job_tasks *tasks, const struct search_stats *stats,
                           uint64_t work) {
  assert(tasks->leader != NULL);
  const struct attempt *a = tasks->leader;
  const struct job_effort *effort = &tasks_of(tasks, a)->effort;
  return effort->slow_threads > 0 && !stats->memory.is_sorted &&
         tasks->plan->threads.is_automatic && count_lanes(tasks->plan) > 1 &&
         a->stage == PLAN_MAIN && a->search.engine == NULL &&
         a->result.error.kind == SEARCH_NO_ERROR && work / 4 >= effort->patience &&
         pace_is_wide(count_lanes(tasks->plan), a->search.parallel.latency, stats->level.begun,
                      work);
}

/* True if the request is for a main search that would have more memory on all ranks. */
static bool has_more_ranks(const struct job *job, const struct job_request *request) {
  const struct plan *plan = job->plan;
  const struct division division = {request->partitions, request->lenders};
  return !threads_have_all_memory(plan) && request->role == ATTEMPT_LEADING &&
         request->stage == PLAN_MAIN && !job->settings.is_tied &&
         !job->tasks.at[request->task].effort.is_on_disk &&
         plan_required_partitions(plan, &plan->task[request->task]) > 0 &&
         division_members(plan->ranks, division) < plan->ranks->n;
}

/* The reasons for another number of threads or ranks. A search in the store `sorted` has too
 * much to lose. */
static enum restart lanes_reason(const struct job *job, const struct job_request *request,
                                 const struct attempt *a) {
  const struct search_result *r = &a->result;
  if (r->stats.memory.is_sorted)
    return RESTART_NONE;
  if (r->is_slow)
    return RESTART_SLOW_THREADS;
  if (r->ended_by == SEARCH_ABANDONED && !job->stop.has_failed_fast &&
      request->wants_more_ranks)
    return RESTART_MORE_RANKS;
  if (r->limit == SEARCH_MEMORY && !request->is_tentative && has_more_ranks(job, request))
    return RESTART_ALL_RANKS;
  if (r->ended_by == SEARCH_ABANDONED && !job->stop.has_failed_fast &&
      restart_wants_threads(&job->tasks, &r->stats, r->work))
    return RESTART_THREADS_AGAIN;
  return RESTART_NONE;
}

/* The reasons that concern only the leading search of an open task. After the last of those for
 * memory, it is what --plan none would have made. */
static enum restart leader_reason(const struct job *job, const struct job_request *request,
                                  const struct attempt *a) {
  if (a->role != ATTEMPT_LEADING || a->result.error.kind != SEARCH_NO_ERROR ||
      !tasks_is_open(&job->tasks, request->task))
    return RESTART_NONE;
  const enum restart for_lanes = lanes_reason(job, request, a);
  const bool lacks_memory = needs_more_memory(job, request, a);
  if (for_lanes != RESTART_NONE)
    return for_lanes;
  if (a->result.ended_by == SEARCH_MEMORY && a->has_disk_fallback && !request->is_tentative)
    return RESTART_ON_DISK;
  if (has_stopped_growing(job, a))
    return RESTART_BOUNDED;
  if (lacks_memory && may_fit_alone(job, a))
    return RESTART_MORE_MEMORY;
  if (!request->is_tentative && may_fit_without_tree(job->plan, a))
    return RESTART_WITHOUT_TREE;
  if (may_fit_full_store(job->plan, a))
    return RESTART_FULL_STORE;
  if (may_fit_one_thread(job, request, a))
    return RESTART_ONE_THREAD;
  return lacks_memory && may_fit_unreduced(job, request, a) ? RESTART_UNREDUCED : RESTART_NONE;
}

enum restart restart_reason(const struct job *job, const struct job_request *request,
                            const struct attempt *a, bool is_valid) {
  if (a->result.is_tied)
    return RESTART_ONE_RANK;
  if (may_have_unfair_cycle(a) || has_admitted_failure(a))
    return RESTART_EXACT;
  if (!is_valid)
    return RESTART_PROCESS_SLOTS;
  if (why_unmerged(a) != NULL)
    return RESTART_UNMERGED;
  if (a->result.covered > 0 && a->result.verdict == SEARCH_VERIFIED &&
      refinement_has_unmatched(a->variant->loaded))
    return RESTART_UNCOVERED;
  if (widen_is_needed(a, job->stop.deadline))
    return RESTART_WIDER_COUNTERS;
  return leader_reason(job, request, a);
}

static void raise_layout_size(struct job_settings *settings, uint32_t slots) {
  if (slots > settings->layout_size)
    settings->layout_size = slots;
}

/* Switches a task between automatic threads and one. The plan's line says so; without a plan, a
 * note does. */
static void change_threads(struct job *job, const struct attempt *a) {
  assert(a == job->tasks.leader);
  const struct options *o = job->plan->o;
  const struct search_parallel *parallel = &a->result.parallel;
  const uint32_t slow = parallel->ranks > 0 ? parallel->ranks : parallel->partitions;
  TASKS_SET(&job->tasks, attempt_task(a), slow_threads, slow);
  tasks_set_partitions(&job->tasks, attempt_task(a), slow > 0 ? 0 : count_lanes(job->plan));
  if (slow == 0)
    TASKS_SET(&job->tasks, attempt_task(a), patience, a->result.work);
  else if (!job->plan->is_automatic && !job->plan->config->output.is_quiet) {
    progress_end(&job->reporter.line);
    fprintf(o->messages, "note: searching again on one thread: %u made poor progress\n", slow);
  }
}

static void note_restart(struct job *job, const char *how) {
  progress_end(&job->reporter.line);
  if (!job->plan->config->output.is_quiet)
    fprintf(job->plan->o->messages, "note: searching again %s\n", how);
}

/* The task's later searches run its claim alone or, if this one did, the claim itself under its
 * fairness. */
static void admit_no_more_runs(struct job *job, const struct attempt *a) {
  if (a->joint != NULL)
    TASKS_SET(&job->tasks, attempt_task(a), is_alone, true);
  else
    TASKS_SET(&job->tasks, attempt_task(a), has_cycle, true);
}

static void stop_merging(struct job *job, const struct attempt *a) {
  const struct options *o = job->plan->o;
  job->settings.is_unmerged = true;
  if (!job->plan->config->output.is_quiet)
    fprintf(o->messages, "note: searching again without statement merging: %s\n",
            why_unmerged(a));
}

static void use_one_rank(struct job *job) {
  job->settings.is_tied = true;
  note_restart(job, "on one rank: embedded C keeps pointers in the state, or data outside it");
}

static void use_all_ranks(struct job *job, const struct attempt *a) {
  tasks_set_partitions(&job->tasks, attempt_task(a), job->plan->ranks->n);
  TASKS_SET(&job->tasks, attempt_task(a), needs_all_ranks, true);
  TASKS_SET(&job->tasks, attempt_task(a), slow_threads, 0);
  note_restart(job, "on all ranks: memory ran out on fewer");
  checkpoint_note_exhausted(job->checkpoint, &a->search);
}

/* The attempt has run out of memory, and is reported if the next one gets less far. */
static void keep_exhausted(struct job *job, struct attempt *a) {
  a->is_repeated = true;
  checkpoint_note_exhausted(job->checkpoint, &a->search);
  job_keep(job, a, false);
  budget_trim();
}

static void use_full_store(struct job *job, struct attempt *a) {
  assert(!job->settings.needs_full_store);
  job->settings.needs_full_store = true;
  note_restart(job, "with --store full: parts of deleted states filled the store tree");
  keep_exhausted(job, a);
}

static void skip_tree(struct job *job, struct attempt *a) {
  char how[160];
  snprintf(how, sizeof how, "without the store tree: the files have failed: %s",
           disk_error_text(&a->result.disk));
  job->settings.skips_tree = true;
  note_restart(job, how);
  keep_exhausted(job, a);
}

static void use_one_thread(struct job *job, struct attempt *a) {
  char how[80];
  snprintf(how, sizeof how, "on one thread: memory ran out with %u",
           a->search.parallel.partitions);
  tasks_set_partitions(&job->tasks, attempt_task(a), 0);
  note_restart(job, how);
  keep_exhausted(job, a);
}

static void go_to_disk(struct job *job, struct attempt *a) {
  const bool drops_symmetry = symmetry_moves_goals(a->system.base->shape->renamings,
                                                   a->search.fairness != SEARCH_UNFAIR);
  char how[120];
  snprintf(how, sizeof how, "with --cycles owcty%s, which can use the disk%s: memory is full",
           a->search.parallel.partitions > 0 ? " on one thread" : "",
           drops_symmetry ? " but not the symmetry" : "");
  TASKS_SET(&job->tasks, attempt_task(a), is_on_disk, true);
  tasks_set_partitions(&job->tasks, attempt_task(a), 0);
  job->costs.has_freed_memory = true;
  note_restart(job, how);
  keep_exhausted(job, a);
}

static void ignore_growth(struct job *job, struct attempt *a) {
  assert(!job->settings.ignores_growth);
  job->settings.ignores_growth = true;
  note_restart(job, "with the disk: the variable that seemed unbounded has stopped growing");
  keep_exhausted(job, a);
}

/* The attempt of an open task only shows how far that has come. */
void restart_clear_memory(struct job *job) {
  job->settings.suspends_none = true;
  tasks_discard_all(&job->tasks);
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const struct job_task *task = &job->tasks.at[i];
    if (!task->is_done && task->attempt != NULL && task->attempt->variant->bytes > 0 &&
        (!task->attempt->is_repeated || task->effort.is_unreduced))
      tasks_drop(&job->tasks, tasks_take(&job->tasks, i));
  }
  variants_close_unused(&job->variants);
  budget_trim();
}

/* Probes go deep, so they may have needed more process slots than the leader will. */
void restart_without_reductions(struct job *job) {
  job->settings.is_unreduced = true;
  job->settings.layout_size = job->variants.first.key.layout_size;
}

static void lead_alone(struct job *job, const struct attempt *a, bool is_unreduced) {
  if (is_unreduced) {
    TASKS_SET(&job->tasks, attempt_task(a), is_unreduced, true);
    restart_without_reductions(job);
    note_restart(job, "without reductions, whose data leave too little memory");
  }
  job->settings.leads_alone = true;
  checkpoint_note_exhausted(job->checkpoint, &a->search);
}

/* No later search uses a variant that has too few process slots. */
static void drop_attempt(struct job *job, struct attempt *a) {
  if (loaded_is_compiled(a->variant->loaded) && a->result.limit == SEARCH_PROCESS_SLOTS)
    variants_retire(&job->variants, a->variant);
  tasks_drop(&job->tasks, a);
}

void restart_prepare(struct job *job, enum restart reason, struct attempt *a) {
  assert(reason != RESTART_NONE);
  assert(a == job->tasks.active);
  switch (reason) {
  case RESTART_NONE:
  case RESTART_AUDIT:      /* job_distrust() has ruled out the reduction */
  case RESTART_MORE_RANKS: /* the next division has them */
    break;
  case RESTART_ALL_RANKS:
    use_all_ranks(job, a);
    break;
  case RESTART_ONE_RANK:
    use_one_rank(job);
    break;
  case RESTART_EXACT:
    admit_no_more_runs(job, a);
    break;
  case RESTART_PROCESS_SLOTS:
    raise_layout_size(&job->settings, native_more_slots(a->variant->loaded->model));
    break;
  case RESTART_UNMERGED:
    stop_merging(job, a);
    break;
  case RESTART_UNCOVERED:
    job->settings.covers_none = true;
    break;
  case RESTART_WIDER_COUNTERS:
    raise_layout_size(&job->settings, widen_next_bits(a));
    break;
  case RESTART_MORE_MEMORY:
  case RESTART_UNREDUCED:
    lead_alone(job, a, reason == RESTART_UNREDUCED);
    break;
  case RESTART_SLOW_THREADS:
  case RESTART_THREADS_AGAIN:
    change_threads(job, a);
    break;
  case RESTART_ONE_THREAD:
    use_one_thread(job, a);
    return;
  case RESTART_ON_DISK:
    go_to_disk(job, a);
    return;
  case RESTART_BOUNDED:
    ignore_growth(job, a);
    return;
  case RESTART_FULL_STORE:
    use_full_store(job, a);
    return;
  case RESTART_WITHOUT_TREE:
    skip_tree(job, a);
    return;
  }
  drop_attempt(job, a);
}
