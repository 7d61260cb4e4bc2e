/* job.c - runs one search for a task and keeps its result. See job.h.
 *
 * A search restarts if its model must be recompiled: with more process slots or wider counters,
 * with a pilot's observations, or without statement merging. It also restarts if it finds a
 * cycle while ignoring fairness, or runs out of memory with automatic threads.
 */
#include "driver/job.h"

#include "driver/judge.h"
#include "driver/output/outputs.h"
#include "driver/replay.h"
#include "driver/threads.h"
#include "driver/widen.h"

#include "base/clock.h"

void job_open(struct job *job) {
  struct plan *plan = job->plan;
  struct loaded *l = plan->loaded;
  variants_open(&job->variants, l);
  job->process_slots = job->variants.first.key.places;
  job->task = ARENA_ARRAY(l->arena, plan->n_tasks, struct job_task);
  plan->methods.pilot.wraps = !loaded_is_compiled(l);
  for (uint32_t i = 0; i < plan->n_tasks; i++)
    job->task[i].partitions = threads_partitions(plan, &plan->task[i]);
  for (uint32_t i = 0; i < plan->n_tasks && plan->is_automatic; i++) {
    struct job_task *task = &job->task[i];
    task->reductions = stages_reductions(plan, &plan->task[i]);
    task->will_cover = task->reductions.kind == NULL &&
                       plan_covers(plan_claim(plan, &plan->task[i], l), &plan->search);
  }
}

static void drop(struct job *job, struct attempt *a) {
  if (a == NULL)
    return;
  attempt_close(a, &job->variants);
  budget_free(job->plan->loaded->budget, BUDGET_OTHER, a, sizeof *a);
}

void job_drop_inner(struct job *job) {
  drop(job, job->inner);
  job->inner = NULL;
}

void job_close(struct job *job) {
  job_drop_inner(job);
  drop(job, job->outer);
  for (uint32_t i = 0; job->task != NULL && i < job->plan->n_tasks; i++)
    drop(job, job->task[i].attempt);
  variants_close(&job->variants);
}

bool job_refuse(struct job *job, const char *why) {
  progress_end(&job->progress);
  fprintf(job->plan->o->messages, "error: %s\n", why);
  job->blank.reason = why;
  job->blank.verdict = OUTCOME_REJECTED;
  return false;
}

/* ---- open tasks ---- */

enum search_limit job_stop_reason(const struct job *job) {
  if (job->host_stops || clock_stop_requested())
    return SEARCH_INTERRUPTED;
  return job->deadline > 0 && clock_now() >= job->deadline ? SEARCH_TIME : SEARCH_NO_LIMIT;
}

/* True if the implied safety search is unnecessary. It cannot change a violation or an
 * inconclusive result, and adds nothing to a search that finds every safety error. It always
 * runs if there are invariants, or facts to test with --check. */
static bool is_redundant(const struct job *job, uint32_t implied) {
  const struct plan *plan = job->plan;
  if (plan->n_invariants > 0 || plan->loaded->checked != 0)
    return false;
  for (uint32_t i = 0; i < implied; i++) {
    const struct job_task *task = &job->task[i];
    const struct attempt *a = task->attempt;
    if (task->is_done ? a->result.limit != SEARCH_NO_LIMIT || !a->outcome.is_partial ||
                            (a->outcome.verdict == OUTCOME_VIOLATED && !a->search.keep_going)
                      : task->will_cover || job->ended_by != SEARCH_NO_LIMIT)
      return true;
  }
  return false;
}

bool job_is_open(const struct job *job, uint32_t task) {
  return !job->task[task].is_done &&
         !(job->plan->task[task].is_implied && is_redundant(job, task));
}

uint32_t job_count_open(const struct job *job) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    n += job_is_open(job, i);
  return n;
}

bool job_reduces(const struct job *job, uint32_t task) {
  const struct stages_reductions *r = &job->task[task].reductions;
  return !job->is_unreduced && (r->of_model != 0 || r->kind != NULL);
}

/* ---- before a search ---- */

/* Tasks with the same reductions of the model share a variant, even if only some need the
 * facts for partial order reduction. */
static struct variant_key key_of(const struct job *job, uint32_t task, enum plan_stage stage) {
  struct variant_key key = job->variants.first.key;
  const unsigned of_model = job->task[task].reductions.of_model;
  key.places = job->process_slots;
  if (stage != PLAN_FIRST && job_reduces(job, task)) {
    key.reductions |= of_model;
    for (uint32_t i = 0; i < job->plan->n_tasks; i++)
      key.control |=
          job->task[i].reductions.of_model == of_model && job->task[i].reductions.kind != NULL;
  }
  if (job->is_unmerged)
    key.reductions &= ~(uint32_t)IR_MERGE;
  return key;
}

/* The automatic plan keeps first searches, probes and turns sequential. So is any search in a
 * pause under --mpi, because the other ranks are inside the outer search. */
static uint32_t partitions_of(const struct job *job, const struct job_request *request) {
  if (job->outer == NULL && checkpoint_is_pending(job->checkpoint))
    return job->checkpoint->partitions;
  if (job->outer != NULL && job->plan->ranks != NULL)
    return 0;
  const bool is_main = request->stage == PLAN_MAIN && job->outer == NULL;
  return is_main || !job->plan->is_automatic ? job->task[request->task].partitions : 0;
}

/* Only the outer search reports its progress. */
static bool show_progress(void *context, const struct search_stats *figures) {
  struct job *job = context;
  if (job->inner == NULL) {
    job->shown = *figures;
    progress_show(&job->progress, figures);
  }
  if (job->host.progress != NULL && !job->host_stops)
    job->host_stops = !job->host.progress(job->host.context, &job->shown);
  return !job->host_stops && !clock_stop_requested();
}

static void stop_compiler(void *job) {
  for (struct variant *v = &((struct job *)job)->variants.first; v != NULL; v = v->next)
    if (v->loaded->native != NULL)
      native_retire(v->loaded->native);
}

static void choose_methods(struct job *job, const struct job_request *request,
                           struct attempt *a) {
  struct plan *plan = job->plan;
  const struct job_task *task = &job->task[request->task];
  struct search_options *search = &a->search;
  plan_begin(plan, a->task, request->partitions);
  *search = plan->search;
  search->store.migrate_after = plan->o->value[OPTION_MOVE_AFTER].number;
  search->seed = plan->o->value[OPTION_SEED].number;
  search->progress = show_progress;
  search->stop_compiler = stop_compiler;
  search->context = job;
  search->pause = request->pause;
  /* One thread may still fit an exact store, so only the sequential retry may become lossy. */
  if (request->partitions > 0 && plan->threads.is_automatic &&
      !checkpoint_is_pending(job->checkpoint))
    search->store.allow_lossy = false;
  if (a->stage != PLAN_FIRST && job_reduces(job, request->task)) {
    const struct loaded *l = a->variant->loaded;
    search->reduce.automatic = true;
    search->reduce.kind = l->ts->shape->control == NULL ? NULL : task->reductions.kind;
    if (task->reductions.drops_fairness && (a->stage == PLAN_PROBE || task->effort.has_cycle))
      search->reduce.kind = NULL;
    a->drops_fairness = task->reductions.drops_fairness && search->reduce.kind != NULL;
    search->fairness = a->drops_fairness ? SEARCH_UNFAIR : search->fairness;
    search->as_found = a->drops_fairness;
    search->shortens = search->reduce.kind != NULL;
    a->outcome.reduce = "auto";
  }
  if (a->stage == PLAN_PROBE)
    stages_make_probe(search, task->effort.probes, task->partitions > 0);
}

/* Records that a search could not begin, and returns NULL. A failure during a pause is ignored,
 * because the task's main search is still to come. */
static struct attempt *fail(struct job *job, uint32_t task, int status, const char *why) {
  if (job->outer != NULL)
    return NULL;
  why = arena_printf(job->plan->loaded->arena, "%s", why);
  if (status == 3)
    job->task[task].failure = why;
  else
    job_refuse(job, why);
  return NULL;
}

struct attempt *job_begin(struct job *job, const struct job_request *request,
                          const struct variant_key *key) {
  struct variant *variant =
      variants_take(&job->variants, *key, job->plan->methods.pilot.observed);
  if (variant == NULL)
    return fail(job, request->task, job->variants.status, job->variants.why);
  struct attempt *a = budget_alloc(variant->loaded->budget, BUDGET_OTHER, sizeof *a);
  const char *refusal = NULL;
  if (a == NULL) {
    variants_release(&job->variants, variant);
    return fail(job, request->task, 3, LOADED_NO_MEMORY);
  }
  *a = (struct attempt){.plan = job->plan,
                        .task = &job->plan->task[request->task],
                        .stage = request->stage,
                        .variant = variant,
                        .outcome = job->blank,
                        .numbered = {.rerun = job->rerun, .is_wanted = job->writes_trail}};
  choose_methods(job, request, a);
  if (attempt_open(a, &refusal))
    return a;
  fail(job, request->task, refusal == NULL ? 3 : 2,
       refusal == NULL ? LOADED_NO_MEMORY : refusal);
  drop(job, a);
  return NULL;
}

/* Lets the other ranks compile their variant while this rank compiles its own. */
static void prepare_ranks(struct job *job, const struct job_request *request,
                          const struct variant_key *key) {
  struct cluster_command command = {.verb = CLUSTER_PREPARE,
                                    .task = request->task,
                                    .stage = request->stage,
                                    .key = *key,
                                    .is_unreduced = job->is_unreduced,
                                    .has_cycle = job->task[request->task].effort.has_cycle != 0,
                                    .resumes = checkpoint_is_pending(job->checkpoint),
                                    .retires_first = job->variants.first.is_retired};
  command.seconds = job->deadline > 0 ? search_seconds_until(job->deadline) : 0;
  if (job->plan->ranks != NULL && request->partitions > 0)
    cluster_broadcast(job->plan->ranks, &command);
}

/* Stops the system's C compiler on the first variant if no remaining main search uses it. */
static void retire_first(struct job *job) {
  const struct variant_key first = job->variants.first.key;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const struct variant_key key = key_of(job, i, PLAN_MAIN);
    if (job_is_open(job, i) && key.reductions == first.reductions &&
        key.control == first.control && key.places == first.places &&
        job->plan->methods.pilot.observed == NULL)
      return;
  }
  if (loaded_is_compiled(job->plan->loaded))
    variants_retire(&job->variants, &job->variants.first);
}

/* Sets the time limit, and for an outer search the checkpoints. False after a refusal. */
static bool set_limits(struct job *job, const struct job_request *request, struct attempt *a) {
  struct search_options *search = &a->search;
  const double end = request->seconds > 0 ? clock_now() + request->seconds : job->deadline;
  if (job->deadline > 0)
    search->limit.seconds = search_seconds_until(end);
  if (job->outer != NULL) {
    search->checkpoint = (struct search_checkpoint_options){0};
    return true;
  }
  const bool was_pending = checkpoint_is_pending(job->checkpoint);
  job->progress.limit = &search->limit;
  job->checkpoint->extra[0] = a->net.model == NULL ? NULL : &a->net.max.in_marking;
  job->checkpoint->extra[1] = a->net.model == NULL ? NULL : &a->net.max.in_place;
  const char *why =
      checkpoint_begin(job->checkpoint, a->variant->loaded, a->system.ts->shape, search);
  if (was_pending && search->checkpoint.resume == NULL)
    job->task[request->task].effort.pause = 0;
  return why == NULL || job_refuse(job, why);
}

/* ---- after a search ---- */

/* A completed attempt that found the same error in the system (not in a claim), or NULL. */
static const struct attempt *same_violation(const struct job *job, const struct attempt *a) {
  const struct search_error *error = &a->result.error;
  for (uint32_t i = 0; i < job->plan->n_tasks && judge_is_of_system(a->outcome.system, error);
       i++) {
    const struct attempt *b = job->task[i].is_done ? job->task[i].attempt : NULL;
    if (b != NULL && attempt_has_trail(b) && b->result.error.kind == error->kind &&
        b->result.error.index == error->index &&
        b->result.error.in_last_event == error->in_last_event)
      return b;
  }
  return NULL;
}

/* Replays the counterexample and writes its trail. False if memory ran out. */
static bool publish(struct job *job, struct attempt *a) {
  const struct plan *plan = job->plan;
  const bool writes = job->writes_trail || plan->o->value[OPTION_TRAIL].given;
  const struct attempt *same = same_violation(job, a);
  if (same != NULL)
    a->outcome.trail_file = same->outcome.trail_file;
  if (same != NULL || (job->violation != NULL && !writes))
    return true;
  if (!replay_unreduced(a, &job->variants))
    return false;
  a->rerun = *job->rerun;
  const struct claim *claim = a->outcome.shape->product_of;
  if (job->violation != NULL && !rerun_name(&a->rerun, claim == NULL ? NULL : claim->name,
                                            (uint32_t)(a->task - plan->task) + 1))
    return true;
  if (writes && attempt_has_trail(a))
    outputs_write_trail(plan, attempt_shown(a), &a->rerun, &a->outcome);
  return true;
}

void job_keep(struct job *job, struct attempt *a, bool is_decisive) {
  struct job_task *task = &job->task[a->task - job->plan->task];
  struct attempt **running = job->inner == a ? &job->inner : &job->outer;
  *running = a;
  is_decisive &= !task->is_done;
  if (is_decisive)
    attempt_judge(a);
  if (is_decisive && attempt_has_trail(a) && !publish(job, a)) {
    is_decisive = running == &job->outer; /* else the main search will find it again */
    if (is_decisive)
      fputs("warning: too little memory is left to show the counterexample\n",
            job->plan->o->messages);
  }
  *running = NULL;
  const bool is_further =
      a->stage != PLAN_PROBE && a->result.error.kind == SEARCH_NO_ERROR &&
      (task->attempt == NULL || a->result.work > task->attempt->result.work);
  if (!is_decisive && (task->is_done || !is_further)) {
    drop(job, a);
    return;
  }
  drop(job, task->attempt);
  task->attempt = a;
  task->is_done = is_decisive;
  task->rank = job->n_done;
  job->n_done += is_decisive;
  if (is_decisive && job->violation == NULL && a->outcome.verdict == OUTCOME_VIOLATED)
    job->violation = a;
  if (job->violation != NULL && job->violation != a)
    search_result_trim(&a->result);
}

void job_announce(struct job *job) {
  FILE *out = job->plan->o->messages;
  const uint32_t left = job_count_open(job);
  for (uint32_t i = 0; i < job->plan->n_tasks && left > 0; i++) {
    struct job_task *task = &job->task[i];
    if (!task->is_done || task->is_announced ||
        task->attempt->outcome.verdict != OUTCOME_VIOLATED)
      continue;
    task->is_announced = true;
    progress_end(&job->progress);
    fputs("note: ", out);
    outcome_print_verdict(&task->attempt->outcome, out, false);
    fputs("note: ", out);
    if (task->attempt->outcome.trail_file != NULL)
      fprintf(out, "written to %s; ", task->attempt->outcome.trail_file);
    fprintf(out, "the search goes on for %u more %s\n", left,
            left == 1 ? "property" : "properties");
    fflush(out);
  }
}

static void add_totals(struct outcome_totals *totals, const struct search_result *result) {
  totals->searches++;
  totals->states += outcome_reached(&result->stats);
  totals->events += result->stats.events;
  totals->search_seconds += result->stats.seconds;
}

/* True if the search must restart; the job's settings are then changed for the next attempt. */
static bool needs_restart(struct job *job, struct attempt *a, bool is_valid) {
  const struct loaded *l = a->variant->loaded;
  const enum search_error_kind error = a->result.error.kind;
  if (a->drops_fairness && (error == SEARCH_ACCEPTANCE || error == SEARCH_NONPROGRESS ||
                            (error != SEARCH_NO_ERROR && a->search.keep_going)))
    job->task[a->task - job->plan->task].effort.has_cycle = true;
  else if (is_valid && judge_merging(l, &a->search, &a->result))
    job->is_unmerged = true;
  else if (is_valid)
    return widen_counters(a, job->deadline, &job->process_slots);
  else if (a->result.limit == SEARCH_PROCESS_SLOTS &&
           native_more_slots(l->model) > job->process_slots)
    job->process_slots = native_more_slots(l->model);
  if (loaded_is_compiled(l) &&
      (a->variant->assumed != NULL || a->result.limit == SEARCH_PROCESS_SLOTS))
    variants_retire(&job->variants, a->variant);
  return true;
}

/* True if the attempt completes its task. A search that was stopped leaves the task open, so
 * that the one that got furthest is reported. */
static bool is_decisive(const struct job_request *request, const struct attempt *a) {
  const struct search_result *r = &a->result;
  if (r->limit == SEARCH_NO_LIMIT || r->limit == SEARCH_ANSWERED ||
      r->limit == SEARCH_MAX_ERRORS)
    return true;
  if (r->limit == SEARCH_STEP_LIMIT && request->stage == PLAN_FIRST)
    return true;
  if (r->limit == SEARCH_MAX_STATES && r->stats.stored > a->search.limit.states)
    return true; /* resumed with a smaller limit */
  if (r->error.kind != SEARCH_NO_ERROR)
    return !a->search.keep_going || !request->is_tentative ||
           (r->limit == SEARCH_TIME && request->stage == PLAN_FIRST) ||
           r->limit == SEARCH_INTERRUPTED;
  return !request->is_tentative && r->limit != SEARCH_ABANDONED && r->limit != SEARCH_TIME &&
         r->limit != SEARCH_INTERRUPTED;
}

/* True if the task, which is then made sequential, should be searched again. Partitions need
 * more memory than one store, so one thread may get further. A resumed search is not repeated,
 * because that would overwrite its checkpoint. */
static bool retries_sequentially(struct job *job, const struct job_request *request,
                                 const struct attempt *a) {
  const struct plan *plan = job->plan;
  if (request->partitions == 0 || request->is_tentative || !plan->threads.is_automatic ||
      a->search.checkpoint.resume != NULL || a->result.limit != SEARCH_MEMORY ||
      a->result.error.kind != SEARCH_NO_ERROR || !job_is_open(job, request->task))
    return false;
  job->task[request->task].partitions = 0;
  progress_end(&job->progress);
  if (!plan->o->value[OPTION_QUIET].given)
    fprintf(plan->o->messages, "note: searching again on one thread: memory ran out with %u\n",
            request->partitions);
  return true;
}

/* Returns the attempt to report: the parallel one, if the sequential retry ran out of memory
 * even sooner. */
static struct attempt *furthest(struct job *job, struct attempt *a) {
  struct job_task *task = &job->task[a->task - job->plan->task];
  struct attempt *before = task->attempt;
  if (before == NULL || task->is_done || before->search.parallel.partitions == 0 ||
      before->result.limit != SEARCH_MEMORY || a->result.limit != SEARCH_MEMORY ||
      a->result.error.kind != SEARCH_NO_ERROR || job->inner != NULL ||
      a->result.stats.stored >= before->result.stats.stored)
    return a;
  task->attempt = NULL;
  job->outer = before;
  drop(job, a);
  return before;
}

/* Records a limit that ends the whole job. The depth limit masks the limit that ended the
 * search, so the clock is polled too. */
static void record_ending(struct job *job, const struct job_request *request,
                          enum search_limit limit) {
  if (limit == SEARCH_INTERRUPTED || (limit == SEARCH_TIME && request->seconds == 0))
    job->ended_by = limit;
  else if (limit == SEARCH_MAX_DEPTH && job_stop_reason(job) != SEARCH_NO_LIMIT)
    job->ended_by = job_stop_reason(job);
}

uint64_t job_search(struct job *job, const struct job_request *original) {
  struct job_request chosen = *original;
  const struct job_request *request = &chosen;
  const bool is_outer = job->outer == NULL;
  struct attempt **running = is_outer ? &job->outer : &job->inner;
  for (;;) {
    const struct variant_key key = key_of(job, request->task, request->stage);
    chosen.partitions = partitions_of(job, request);
    prepare_ranks(job, request, &key);
    struct attempt *a = job_begin(job, request, &key);
    if (a == NULL)
      return 0;
    if (request->stage == PLAN_MAIN && is_outer)
      retire_first(job);
    bool fine = set_limits(job, request, a);
    *running = a;
    const bool is_valid = fine && widen_search(a, request->is_tentative, job->deadline);
    fine &= a->failure.status == 0;
    if (fine && a->result.limit == SEARCH_UNREADABLE)
      fine = job_refuse(job, sink_why(job->checkpoint->sink));
    add_totals(&job->totals, &a->result);
    if (fine && !needs_restart(job, a, is_valid)) {
      const uint64_t work = a->result.work;
      if (retries_sequentially(job, request, a)) {
        job_keep(job, a, false);
        budget_trim();
        continue;
      }
      if (is_outer)
        record_ending(job, request, a->result.limit);
      const bool decides = is_decisive(request, a);
      job_keep(job, decides ? furthest(job, a) : a, decides);
      return work;
    }
    *running = NULL;
    if (a->failure.status != 0)
      fail(job, request->task, (int)a->failure.status, a->failure.why);
    drop(job, a);
    if (!fine)
      return 0;
  }
}
