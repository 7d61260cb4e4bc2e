/* job.c - opens and closes a job, and says which of its tasks still need a search. See job.h.
 */
#include "driver/job/job.h"

#include "driver/job/witness.h"
#include "driver/nets/queries.h"
#include "driver/plan/external.h"
#include "driver/plan/threads.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "ts/memory.h"

#include <assert.h>

static const double REPORT_SECONDS = 0.1;

/* Chooses each task's partitions and, under the automatic plan, its reductions. */
void job_open(struct job *job) {
  struct plan *plan = job->plan;
  struct loaded *l = plan->loaded;
  external_prepare(plan);
  variants_open(&job->variants, l);
  job->variants.query = plan->queries.query;
  job->layout_size = job->variants.first.key.layout_size;
  job->task = ARENA_ARRAY(l->arena, plan->n_tasks, struct job_task);
  job->executed = ARENA_ARRAY(l->arena, ts_notes(l->ts->shape)->n_statements + 1, uint8_t);
  /* What a pilot observes is compiled into the model, or else added by a wrapper. */
  plan->methods.pilot.wraps = !loaded_is_compiled(l);
  for (uint32_t i = 0; i < plan->n_tasks; i++)
    job->task[i].partitions = threads_partitions(plan, &plan->task[i]);
  for (uint32_t i = 0; i < plan->n_tasks && plan->is_automatic; i++) {
    struct job_task *task = &job->task[i];
    task->reductions = stages_reductions(plan, &plan->task[i]);
    const struct search_options search = plan_methods(plan, &plan->task[i], 0);
    task->will_cover =
        task->reductions.kind == NULL &&
        plan_covers(plan_claim_for(plan, &plan->task[i], l, search.engine), &search);
  }
}

void job_activate(struct job *job, struct attempt *a) {
  assert(a != job->active);
  assert(a->role != ATTEMPT_LEADING || job->leader == NULL);
  a->beneath = job->active;
  job->active = a;
  if (a->role == ATTEMPT_LEADING)
    job->leader = a;
}

void job_deactivate(struct job *job, struct attempt *a) {
  if (job->active == a)
    job->active = a->beneath;
  if (job->leader == a)
    job->leader = NULL;
}

void job_drop(struct job *job, struct attempt *a) {
  if (a == NULL)
    return;
  job_deactivate(job, a);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    witness_free(job->plan->loaded->budget, a->riders.witness[i]);
  attempt_close(a, &job->variants);
  budget_free(job->plan->loaded->budget, BUDGET_OTHER, a, sizeof *a);
}

void job_unwind(struct job *job, const struct attempt *a) {
  while (job->active != a && job->active != NULL)
    job_drop(job, job->active);
  assert(job->active == a);
}

void job_reopen(struct job *job, uint32_t task) {
  struct job_task *t = &job->task[task];
  assert(t->is_done && t->rank < job->n_done);
  assert(t->attempt != job->violation);
  job_drop(job, t->attempt);
  t->attempt = NULL;
  t->is_done = false;
  t->effort.is_shared = 0;
  job->n_done--;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    if (job->task[i].rank > t->rank)
      job->task[i].rank--;
}

void job_drop_witness(struct job *job, uint32_t task) {
  struct job_task *t = &job->task[task];
  assert(t->witness == NULL || job->n_witnesses > 0);
  witness_free(job->plan->loaded->budget, t->witness);
  if (t->witness != NULL)
    job->n_witnesses--;
  t->witness = NULL;
}

void job_discard_stage(struct job *job, uint32_t task, enum plan_stage stage) {
  struct attempt **slot = job->task[task].suspended;
  for (uint32_t k = 0; k < JOB_ACCOUNTS; k++)
    if (slot[k] != NULL && slot[k]->stage == stage) {
      job_drop(job, slot[k]);
      slot[k] = NULL;
    }
}

void job_discard(struct job *job, uint32_t task) {
  for (enum plan_stage stage = PLAN_FIRST; stage <= PLAN_PROBE; stage++)
    job_discard_stage(job, task, stage);
}

void job_drop_snapshots(struct job *job) {
  for (uint32_t i = 0; i < SYMBOLIC_SNAPSHOTS; i++)
    record_blob_free(&job->sets.snapshot[i]);
}

void job_close(struct job *job) {
  assert(job->beside == NULL);
  symbolic_close(job->symbolic);
  job_drop_snapshots(job);
  job_unwind(job, NULL);
  for (uint32_t i = 0; job->task != NULL && i < job->plan->n_tasks; i++) {
    job_drop(job, job->task[i].attempt);
    job_drop_witness(job, i);
    job_discard(job, i);
  }
  assert(job->leader == NULL);
  assert(job->n_witnesses == 0);
  variants_close(&job->variants);
}

bool job_refuse(struct job *job, const char *why) {
  assert(why != NULL);
  progress_end(&job->progress);
  fprintf(job->plan->o->messages, "error: %s\n", why);
  job->blank.reason = why;
  job->blank.verdict = OUTCOME_REJECTED;
  return false;
}

struct attempt *job_fail(struct job *job, uint32_t task, int status, const char *why) {
  if (job->leader != NULL)
    return NULL;
  why = arena_printf(job->plan->loaded->arena, "%s", why);
  if (status == EXIT_INCONCLUSIVE)
    job->task[task].failure = why;
  else
    job_refuse(job, why);
  return NULL;
}

/* ---- open tasks ---- */

enum search_limit job_stop_reason(const struct job *job) {
  if (job->client_stops || clock_stop_requested())
    return SEARCH_INTERRUPTED;
  if (job->deadline > 0 && clock_now() >= job->deadline)
    return SEARCH_TIME;
  if (job->has_overflowed && job->ends_at_overflow)
    return SEARCH_SMALL_BUFFERS;
  return job->has_failed_fast ? SEARCH_FAILED_FAST : SEARCH_NO_LIMIT;
}

/* True if the implied safety search is unnecessary. It cannot change a violation or an
 * inconclusive result, and adds nothing to a search that finds every safety error. It always
 * runs if there are invariants, facts to test with --check, or expectations that include it. */
static bool is_redundant(const struct job *job, uint32_t implied) {
  assert(implied == job->plan->n_tasks - 1);
  const struct plan *plan = job->plan;
  if (plan->n_invariants > 0 || plan->loaded->checked != 0 || plan->expects_safety)
    return false;
  for (uint32_t i = 0; i < implied; i++) {
    const struct job_task *task = &job->task[i];
    const struct attempt *a = task->attempt;
    if (plan->loaded->ts->shape->claim[plan->task[i].claim].goal != NULL)
      continue;
    if (task->is_done ? a->result.limit != SEARCH_NO_LIMIT || !a->outcome.is_partial ||
                            (a->outcome.verdict == OUTCOME_VIOLATED && !a->search.keep_going)
                      : task->will_cover || job->ended_by != SEARCH_NO_LIMIT)
      return true;
  }
  return false;
}

bool job_is_open(const struct job *job, uint32_t task) {
  assert(task < job->plan->n_tasks);
  if (plan_answers_queries(job->plan, &job->plan->task[task]))
    return !job->task[task].is_done &&
           queries_need(job->plan, &job->plan->task[task], job->task[task].effort.first > 0);
  return !job->task[task].is_done &&
         !(job->plan->task[task].is_implied && is_redundant(job, task));
}

bool job_is_pending(const struct job *job, uint32_t task) {
  return !job_is_refused(job) && job->ended_by == SEARCH_NO_LIMIT && job_is_open(job, task) &&
         job->task[task].failure == NULL;
}

/* The search for all queries, with the walks and proofs in its pauses, works for the tasks of
 * single queries too, and keeps three quarters of their time. */
uint32_t job_helped_shares(const struct job *job, uint32_t task) {
  const struct plan *plan = job->plan;
  uint32_t shares = 0;
  for (uint32_t i = 0; i < plan->n_tasks && plan_is_for_queries(plan, &plan->task[task]); i++)
    shares += plan->task[i].query != NULL && job_is_open(job, i) ? 3 : 0;
  return shares;
}

uint32_t job_count_open(const struct job *job) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    if (job_is_open(job, i))
      n++;
  return n;
}

void job_show_progress(struct job *job, struct symbolic *engine) {
  const struct plan *plan = job->plan;
  if (job->client.terminal == NULL)
    return;
  struct progress_job all = {.properties = plan->queries.n,
                             .memory = budget_limit(plan->loaded->budget),
                             .states = job->totals.states};
  if (plan->threads.n > 1 && (plan->is_automatic || engine != NULL))
    all.cores = job->busy;
  for (uint32_t i = 0; i < plan->queries.n; i++)
    if (plan->queries.query[i].answer != NET_UNKNOWN)
      all.decided++;
  for (uint32_t i = 0; i < plan->n_tasks && plan->queries.n == 0; i++) {
    const struct job_task *task = &job->task[i];
    if (task->is_done || job_is_open(job, i))
      all.properties++;
    if (task->is_done && task->attempt->outcome.verdict != OUTCOME_INCONCLUSIVE)
      all.decided++;
  }
  const struct search_stats sets = engine != NULL ? symbolic_progress(engine) : job->sets.stats;
  progress_show(&job->progress, all, engine != NULL ? &sets : NULL);
}

void job_report_now(struct job *job, struct symbolic *engine) {
  job->next_report = clock_real() + REPORT_SECONDS;
  job_show_progress(job, engine);
  if (job->client.progress != NULL && !job->client_stops)
    job->client_stops = !job->client.progress(job->client.context, &job->shown);
}

void job_report_progress(struct job *job) {
  if (clock_real() >= job->next_report)
    job_report_now(job, job->symbolic);
}

bool job_reduces(const struct job *job, uint32_t task) {
  const struct stages_reductions *r = &job->task[task].reductions;
  return !job->is_unreduced && (r->of_model != 0 || r->kind != NULL);
}

bool job_has_more_ranks(const struct job *job, const struct job_request *request) {
  const struct plan *plan = job->plan;
  const struct division division = {request->partitions, request->lenders};
  return !threads_have_all_memory(plan) && request->role == ATTEMPT_LEADING &&
         request->stage == PLAN_MAIN && !job->is_tied &&
         plan_required_partitions(plan, &plan->task[request->task]) > 0 &&
         division_members(plan->ranks, division) < plan->ranks->n;
}

/* Ranks that are saved do not give way: the search that replaced theirs in the checkpoint could
 * not resume on more hosts. */
bool job_may_use_one_thread(const struct job *job, const struct job_request *request) {
  const struct plan *plan = job->plan;
  return request->partitions > 0 && plan->threads.is_automatic &&
         threads_have_all_memory(plan) &&
         (plan->ranks == NULL || job->checkpoint->write == NULL);
}

bool job_allows_restart(const struct job *job) {
  const struct option_value *v = job->plan->o->value;
  return v[OPTION_RUNS].number == 1 && job->plan->methods.pilot.stage == PILOT_NONE &&
         !v[OPTION_CHECK].given && !v[OPTION_SELF_CHECK].given &&
         ts_external(job->plan->loaded->ts) == NULL;
}

/* Nesting is impossible with methods that take all available memory or share state between
 * searches, and if the model keeps a table of its own (`stateful`) or writes trails itself. */
bool job_allows_nesting(const struct job *job) {
  const struct search_options *search = &job->plan->search;
  const struct ts *ts = job->plan->loaded->ts;
  return job_allows_restart(job) && search->forget.kind == NULL && !search->store.kind->sized &&
         search->order.measure == NULL && ts_trail_requests(ts) == NULL && ts->stateful == NULL;
}
