/* job_open.c - opens and closes a job, and records its failures. See job.h and state.h. */
#include "driver/job/state.h"

#include "driver/plan/external.h"

#include "base/clean.h"
#include "base/exit_status.h"

#include <assert.h>

void job_init(struct job *job, struct plan *plan, struct checkpoint *checkpoint) {
  job->plan = plan;
  job->checkpoint = checkpoint;
  job->tasks = (struct job_tasks){
      .plan = plan, .stop = &job->stop, .settings = &job->settings, .variants = &job->variants};
  job->reporter =
      (struct reporter){.tasks = &job->tasks, .stop = &job->stop, .costs = &job->costs};
}

void job_open(struct job *job) {
  struct plan *plan = job->plan;
  struct loaded *l = plan->loaded;
  external_prepare(plan);
  variants_open(&job->variants, l);
  job->variants.query = plan->queries.query;
  job->variants.invariant = plan->invariant;
  job->variants.n_invariants = plan->n_invariants;
  job->settings.layout_size = job->variants.first.key.layout_size;
  tasks_init(&job->tasks);
  job->executed = ARENA_ARRAY(l->arena, ts_notes(l->ts->shape)->n_statements + 1, uint8_t);
}

void job_close(struct job *job) {
  tasks_free(&job->tasks);
  variants_close(&job->variants);
}

bool job_refuse(struct job *job, const char *why) {
  assert(why != NULL);
  progress_end(&job->reporter.line);
  fprintf(job->plan->o->messages, "error: %s\n", clean_name(why).at);
  job->stop.is_refused = true;
  job->blank.reason = why;
  job->blank.verdict = OUTCOME_REJECTED;
  return false;
}

static bool precedes_main_search(const struct job_request *request) {
  return request->role == ATTEMPT_ANSWER ||
         (request->role == ATTEMPT_LEADING && request->stage == PLAN_FIRST);
}

struct attempt *job_fail(struct job *job, const struct job_request *request, int status,
                         const char *why) {
  if (request->is_optional || job->tasks.leader != NULL ||
      (status == EXIT_INCONCLUSIVE && precedes_main_search(request)))
    return NULL;
  why = arena_printf(job->plan->loaded->arena, "%s", why);
  if (status == EXIT_INCONCLUSIVE)
    tasks_set_failure(&job->tasks, request->task, why);
  else
    job_refuse(job, why);
  return NULL;
}
