/* job_search.c - the three steps of a search for a task. See job.h. */
#include "driver/job/state.h"

#include "driver/attempt/widen.h"
#include "driver/config/scale.h"
#include "driver/job/restart.h"
#include "driver/job/shared_results.h"
#include "driver/job/sharing.h"
#include "driver/plan/threads.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "search/parallel/pace.h"
#include "ts/memory.h"

#include <assert.h>
#include <string.h>

/* ---- before a search ---- */

/* A search that is saved has partitions even on one rank, so that it can resume on more. Beside
 * the racers, few ranks look for cycles as few threads do. */
static void divide_ranks(const struct job *job, struct job_request *request) {
  const struct plan *plan = job->plan;
  const bool is_saved = job->checkpoint->write != NULL;
  if (!job->tasks.at[request->task].effort.needs_all_ranks)
    request->lenders = division_lenders(plan->ranks, plan->threads.n, request->spare_cores);
  const uint32_t members = plan->ranks->n - request->lenders;
  const bool finds_cycles = plan_methods(plan, &plan->task[request->task], 2).engine != NULL;
  const bool are_too_few =
      finds_cycles ? members < THREADS_FOR_CYCLES : members == 1 && !is_saved;
  if (request->lenders == 0 || !are_too_few)
    request->partitions = division_partitions(members, is_saved);
}

/* Sets the partitions and the lenders. The automatic plan keeps first searches, probes and
 * turns sequential. So is any nested search under --mpi, because the other ranks are inside the
 * leader's search. */
static void divide(const struct job *job, struct job_request *request) {
  const struct plan *plan = job->plan;
  const bool leads = request->role == ATTEMPT_LEADING;
  const uint32_t partitions = job->tasks.at[request->task].partitions;
  request->partitions = request->lenders = 0;
  if (leads && checkpoint_is_pending(job->checkpoint)) {
    request->partitions = job->checkpoint->partitions;
    return;
  }
  if (partitions == 0 || job->tasks.at[request->task].effort.is_on_disk ||
      (plan->is_automatic && !(leads && request->stage == PLAN_MAIN && !request->only_proves)))
    return;
  if (plan->ranks != NULL) {
    if (leads && !job->settings.is_tied)
      divide_ranks(job, request);
  } else if (request->spare_cores == 0) {
    request->partitions = partitions;
  } else { /* a checkpoint may have had fewer */
    assert(request->spare_cores < plan->threads.n);
    request->partitions = MIN_OF(partitions, plan->threads.n - request->spare_cores);
  }
}

/* A resumed search keeps the riders with which it began, since they decide what it reduces. The
 * probes and the plain search of the leader's task share those that remain. */
static uint64_t riders_of(struct job *job, const struct job_request *request) {
  const struct job_effort *effort = &job->tasks.at[request->task].effort;
  if (request->role == ATTEMPT_LEADING && !checkpoint_is_pending(job->checkpoint))
    TASKS_SET(&job->tasks, request->task, riders,
              sharing_choose(&job->tasks, request->task, request->stage));
  if (request->role == ATTEMPT_LEADING)
    return effort->riders;
  return request->stage != PLAN_MAIN &&
                 job->tasks.leader->task == &job->plan->task[request->task]
             ? sharing_remaining(&job->tasks, request->task, effort->riders)
             : 0;
}

/* Lets the other ranks compile their variant while this rank compiles its own. */
static void prepare_ranks(struct job *job, const struct job_request *request,
                          const struct variant_key *key, uint64_t riders) {
  struct cluster_command command = {
      .verb = CLUSTER_PREPARE,
      .task = request->task,
      .stage = request->stage,
      .division = {request->partitions, request->lenders},
      .patience = job_patience(job, request),
      .key = *key,
      .riders = riders,
      .watched = sharing_remaining(&job->tasks, request->task, riders),
      .distrusted = job->settings.distrusted,
      .is_unreduced = job->settings.is_unreduced,
      .needs_full_store = job->settings.needs_full_store,
      .skips_tree = job->settings.skips_tree,
      .has_cycle = job->tasks.at[request->task].effort.has_cycle != 0,
      .resumes = checkpoint_is_pending(job->checkpoint),
      .retires_first = job->variants.first.is_retired};
  command.seconds = stop_seconds_left(&job->stop);
  const bool is_swarm = job->plan->threads.is_swarm && request->role == ATTEMPT_LEADING;
  if (job->plan->ranks != NULL && (request->partitions > 0 || is_swarm))
    cluster_broadcast(job->plan->ranks, &command);
}

/* Opens the attempt with its riders, in all ranks. NULL on failure, as for job_begin(). */
static struct attempt *begin_shared(struct job *job, const struct job_request *request,
                                    const struct variant_key *key) {
  const uint64_t riders = riders_of(job, request);
  prepare_ranks(job, request, key, riders);
  struct attempt *a = job_begin(job, request, key);
  if (a == NULL)
    return NULL;
  const bool needs_view = /* to go on beside the leader */
      request->is_tentative && job->plan->threads.n > 1 && request->partitions == 0;
  if (needs_view)
    a->view = budget_view(job->plan->loaded->budget);
  if ((a->view != NULL || !needs_view) &&
      sharing_attach(&job->tasks, a, riders,
                     sharing_remaining(&job->tasks, request->task, riders)))
    return a;
  tasks_drop(&job->tasks, a);
  return job_fail(job, request, EXIT_INCONCLUSIVE, LOADED_NO_MEMORY);
}

/* A leader continues the turns of its task if it is sequential, as they are. One that writes
 * checkpoints has to be saved from its start. */
static struct attempt *const *slot_to_continue(const struct job *job,
                                               const struct job_request *request) {
  if (request->is_tentative)
    return request->slot;
  const bool continues_turns = request->stage == PLAN_MAIN && request->partitions == 0 &&
                               job->checkpoint->write == NULL &&
                               !checkpoint_is_pending(job->checkpoint);
  return continues_turns ? &job->tasks.at[request->task].suspended[JOB_TURNS] : NULL;
}

/* A suspended search is useless once its task needs another variant, or has riders that it does
 * not test. It has also lost what it wrote to the untracked memory of embedded C. */
static bool is_useful(struct job *job, const struct job_request *request,
                      const struct variant_key *key, const struct attempt *a) {
  return memcmp(&a->variant->key, key, sizeof *key) == 0 &&
         (riders_of(job, request) & ~a->riders.observer.watched) == 0 &&
         !ts_memory_has_changed(a->system.ts);
}

/* Takes the search that the request continues; NULL if it begins afresh. */
static struct attempt *take_suspended(struct job *job, const struct job_request *request,
                                      const struct variant_key *key) {
  struct attempt *const *slot = slot_to_continue(job, request);
  struct attempt *a = slot == NULL ? NULL : tasks_resume(&job->tasks, slot);
  if (request->role == ATTEMPT_LEADING)
    tasks_discard_stage(&job->tasks, request->task, request->stage);
  if (a == NULL)
    return NULL;
  assert(a->suspended != NULL);
  assert(a->task == &job->plan->task[request->task] && a->stage == request->stage);
  if (!is_useful(job, request, key, a)) {
    tasks_drop(&job->tasks, a);
    return NULL;
  }
  a->role = request->role;
  job_connect(job, a);
  tasks_activate(&job->tasks, a);
  return a;
}

/* Stops the system's C compiler on the first variant if no remaining main search uses it. */
static void retire_first(struct job *job) {
  const struct variant_key first = job->variants.first.key;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const struct variant_key key = job_variant_key(job, i, PLAN_MAIN);
    if (tasks_is_open(&job->tasks, i) && key.reductions == first.reductions &&
        key.control == first.control && key.layout_size == first.layout_size)
      return;
  }
  if (loaded_is_compiled(job->plan->loaded))
    variants_retire(&job->variants, &job->variants.first);
}

/* Sets the pauses, and for a leading search the checkpoints. False after a refusal. If a saved
 * search starts afresh instead of resuming, so does its schedule of pauses. */
static bool set_pauses(struct job *job, const struct job_request *request, struct attempt *a) {
  struct search_options *search = &a->search;
  search->pause = request->pause;
  search->pause.suspended =
      request->slot != NULL || a->suspended != NULL ? &a->suspended : NULL;
  if (a->role == ATTEMPT_NESTED)
    return job_begin_checkpoints(job, a) == NULL;
  const bool was_pending = checkpoint_is_pending(job->checkpoint);
  job->checkpoint->extra[0] =
      a->observers.survey.model == NULL ? NULL : &a->observers.survey.max.in_marking;
  job->checkpoint->extra[1] =
      a->observers.survey.model == NULL ? NULL : &a->observers.survey.max.in_place;
  const char *why = job_begin_checkpoints(job, a);
  if (was_pending && search->checkpoint.resume == NULL)
    TASKS_SET(&job->tasks, request->task, next_round, 0);
  return why == NULL || job_refuse(job, why);
}

/* Lets automatic threads give up if they are slow. A resumed search keeps the setting with
 * which it began, since its threads may have been asked for. */
static void grant_patience(struct job *job, uint32_t task) {
  const struct job_effort *effort = &job->tasks.at[task].effort;
  if (effort->patience == 0 && job->plan->threads.is_automatic &&
      plan_allows_restart(job->plan) && !checkpoint_is_pending(job->checkpoint))
    TASKS_SET(&job->tasks, task, patience, scale_threshold(PACE_PATIENCE));
}

bool job_run_begin(struct job *job, struct job_run *run) {
  struct job_request *request = &run->request;
  const bool leads = request->role == ATTEMPT_LEADING;
  assert(leads || request->role == ATTEMPT_NESTED);
  assert(!request->is_symbolic);
  *run = (struct job_run){.request = *request, .deadline = job->stop.deadline};
  if (leads) {
    progress_search(&job->reporter.line, request->stage == PLAN_MAIN ? "the main search" : NULL,
                    &(struct search_stats){0}, &job->plan->search.limit);
    reporter_show(&job->reporter);
  }
  const struct variant_key key = job_variant_key(job, request->task, request->stage);
  divide(job, request);
  if (leads && request->partitions > 0)
    grant_patience(job, request->task);
  struct attempt *a = take_suspended(job, request, &key);
  if (a == NULL && (a = begin_shared(job, request, &key)) == NULL)
    return false;
  if (request->stage == PLAN_MAIN && leads && !request->only_proves)
    retire_first(job);
  run->end = request->seconds > 0 ? clock_now() + request->seconds : job->stop.deadline;
  if (!set_pauses(job, request, a)) {
    tasks_drop(&job->tasks, a);
    return false;
  }
  run->attempt = a;
  /* The short probes of a task count as one search. */
  const bool has_short_probes = job->tasks.at[request->task].effort.short_probes > 0;
  run->totals.searches =
      a->suspended == NULL && !(request->is_short && has_short_probes) ? 1 : 0;
  return true;
}

/* ---- the search ---- */

/* Adds to the figures of the run, so that one attempt can search several times. */
void job_run_search(struct job_run *run) {
  struct attempt *a = run->attempt;
  const struct search_result *r = &a->result;
  const struct search_stats before = r->stats;
  const uint64_t work = r->work, cost = search_cost(a->system.ts->shape, &before, work);
  const struct budget *budget = attempt_budget(a);
  const uint64_t left = budget_left_nominal(budget) + a->bytes;
  if (run->deadline > 0)
    a->search.limit.seconds = search_seconds_until(run->end);
  run->is_valid = widen_applies(a) ? widen_search(a, run->deadline) : attempt_search(a);
  if (r->error.kind != SEARCH_NO_ERROR || run->request.slot == NULL) {
    search_discard(a->suspended);
    a->suspended = NULL;
  }
  const uint64_t still = budget_left_nominal(budget);
  a->bytes = left > still ? left - still : 0;
  run->totals.states += outcome_reached(&r->stats) - outcome_reached(&before);
  run->totals.events += r->stats.events - before.events;
  run->totals.search_seconds += r->stats.seconds - before.seconds;
  run->spent.work += r->work - work;
  run->spent.cost += search_cost(a->system.ts->shape, &r->stats, r->work) - cost;
  run->spent.stored = r->stats.stored;
  run->spent.has_ended = run->request.slot != NULL && a->suspended == NULL;
}

/* ---- after a search ---- */

/* True if the attempt completes its task. A search that was stopped leaves the task open, so
 * that the one that got furthest is reported. So does a tentative search that ends at most
 * other limits. */
static bool is_decisive(const struct job_tasks *tasks, const struct job_request *request,
                        const struct attempt *a) {
  const struct search_result *r = &a->result;
  if (request->only_proves && r->error.kind != SEARCH_NO_ERROR)
    return false;
  /* With unmatched bytes, the main search may reach states that a complete probe has not. */
  if (request->stage == PLAN_PROBE && a->system.ts->stateful != NULL &&
      r->error.kind == SEARCH_NO_ERROR)
    return false;
  if (r->limit == SEARCH_NO_LIMIT || r->limit == SEARCH_ANSWERED ||
      r->limit == SEARCH_MAX_ERRORS)
    return true;
  /* Joining and slicing can shorten the atomic sequences that have exceeded a limit. */
  if (r->limit == SEARCH_STEP_LIMIT && request->stage == PLAN_FIRST &&
      a->role == ATTEMPT_LEADING)
    return r->error.kind != SEARCH_NO_ERROR || !tasks_reduces(tasks, request->task) ||
           !(tasks->at[request->task].reductions.of_model & (REDUCE_JOIN | REDUCE_SLICE));
  if (r->limit == SEARCH_MAX_STATES && r->stats.stored > a->search.limit.states)
    return true; /* resumed with a smaller limit */
  if (r->error.kind != SEARCH_NO_ERROR)
    return !a->search.keep_going || !request->is_tentative ||
           (r->limit == SEARCH_TIME && request->stage == PLAN_FIRST) ||
           r->limit == SEARCH_INTERRUPTED;
  return !request->is_tentative && r->limit != SEARCH_ABANDONED && r->limit != SEARCH_TIME &&
         r->limit != SEARCH_INTERRUPTED;
}

/* Returns the attempt to report: the one that was repeated, if the retry ran out of memory even
 * sooner. It inherits the failure of a disk that only the retry has used. */
static struct attempt *furthest(struct job_tasks *tasks, struct attempt *a) {
  const struct job_task *task = tasks_of(tasks, a);
  const struct attempt *before = task->attempt;
  if (before == NULL || task->is_done || !before->is_repeated ||
      before->result.limit != SEARCH_MEMORY || a->result.limit != SEARCH_MEMORY ||
      a->result.error.kind != SEARCH_NO_ERROR || a->role != ATTEMPT_LEADING ||
      outcome_reached(&a->result.stats) >= outcome_reached(&before->result.stats))
    return a;
  const struct disk disk = a->result.disk;
  tasks_drop(tasks, a);
  tasks_activate(tasks, tasks_take(tasks, attempt_task(before)));
  if (before->has_disk_fallback)
    tasks->active->result.disk = disk;
  return tasks->active;
}

/* A search that only used up its share of the time does not end the job. */
static bool ends_job(const struct job_request *request, enum search_limit limit) {
  return limit == SEARCH_INTERRUPTED || (limit == SEARCH_TIME && request->seconds == 0);
}

/* A tiny search ends before it reads the clock, so thousands of them would overrun a limit.
 * With a checkpoint, only a search can end the job. */
static void end_if_overdue(struct job *job) {
  enum { FEW_TASKS = 64 }; /* so few tiny searches take no noticeable time */
  if (job->plan->n_tasks > FEW_TASKS && job->stop.ended_by == SEARCH_NO_LIMIT &&
      job->checkpoint->write == NULL && stop_is_due(&job->stop) &&
      tasks_count_open(&job->tasks) > FEW_TASKS)
    job->stop.ended_by = stop_reason(&job->stop);
}

/* One search that meets a full buffer shows that the whole job cannot end in a proof. */
static void note_overflow(struct job_stop *stop, const struct attempt *a) {
  const struct ts_shape *shape = a->system.ts->shape;
  const struct search_result *r = &a->result;
  const struct ts_weak *weak = ts_notes(shape)->weak;
  const bool is_full = r->limit == SEARCH_STEP_LIMIT && r->limit_fault < shape->n_faults &&
                       shape->fault[r->limit_fault].is_overflow;
  const bool may_be_spurious =
      weak != NULL && weak->adds_runs && r->error.kind != SEARCH_NO_ERROR;
  if (is_full || may_be_spurious)
    stop_note_overflow(stop);
}

/* Hands the last attempt of a search to the job, or suspends it. */
static void conclude(struct job *job, const struct job_request *request, struct attempt *a) {
  if (a->role == ATTEMPT_LEADING && ends_job(request, a->result.ended_by))
    job->stop.ended_by = a->result.ended_by;
  note_overflow(&job->stop, a);
  bool decides = is_decisive(&job->tasks, request, a);
  if (a->role == ATTEMPT_LEADING && a->result.ended_by == SEARCH_MEMORY)
    checkpoint_note_exhausted(job->checkpoint, &a->search);
  if (!decides && a->stage == PLAN_FIRST && a->role == ATTEMPT_LEADING &&
      request->seconds > 0 && a->riders.all != 0 && sharing_release_slow(&job->tasks, a)) {
    search_discard(a->suspended);
    a->suspended = NULL;
  }
  if (decides && a->riders.view != NULL && a->result.limit != SEARCH_NO_LIMIT &&
      a->result.error.kind == SEARCH_NO_ERROR) {
    /* Each task may be reduced enough on its own to stay within the limit. */
    sharing_dissolve(&job->tasks, request->task, a->riders.all);
    decides = false;
  }
  shared_results_copy(job, a, decides);
  if (a->suspended == NULL) {
    job_keep(job, decides ? furthest(&job->tasks, a) : a, decides);
  } else {
    assert(a->result.error.kind == SEARCH_NO_ERROR);
    tasks_suspend(&job->tasks, a, request->slot);
    if (!tasks_may_suspend(&job->tasks))
      tasks_discard_all(&job->tasks);
  }
  shared_results_confirm(job);
  if (request->role == ATTEMPT_LEADING)
    end_if_overdue(job);
}

static void add_totals(struct job_costs *costs, const struct job_run *run) {
  costs->totals.searches += run->totals.searches;
  if (costs->totals.states < UINT64_MAX)
    costs->totals.states += run->totals.states;
  costs->totals.events += run->totals.events;
  costs->totals.search_seconds += run->totals.search_seconds;
  costs->cost += run->spent.cost;
}

/* Drops an attempt that failed in some rank, or could not read its checkpoint. */
static bool has_failed(struct job *job, const struct job_run *run) {
  struct attempt *a = run->attempt;
  if (a->failure.status == 0 && a->result.limit != SEARCH_UNREADABLE)
    return false;
  tasks_deactivate(&job->tasks, a);
  if (a->failure.status != 0)
    job_fail(job, &run->request, (int)a->failure.status, a->failure.why);
  else
    job_refuse(job, sink_why(job->checkpoint->sink));
  tasks_drop(&job->tasks, a);
  return true;
}

bool job_run_end(struct job *job, struct job_run *run) {
  struct attempt *a = run->attempt;
  assert(a == job->tasks.active);
  attempt_close_view(a);
  add_totals(&job->costs, run);
  sharing_collect(&job->tasks, a);
  if (has_failed(job, run)) {
    run->spent = (struct job_spent){0};
    return true;
  }
  enum restart reason = restart_reason(job, &run->request, a, run->is_valid);
  if (reason == RESTART_NONE && !job_vouch(job, a))
    reason = RESTART_AUDIT;
  if (reason != RESTART_NONE) {
    restart_prepare(job, reason, a);
    return false;
  }
  conclude(job, &run->request, a);
  return true;
}
