/* reporting.c - the sixth stage: completes the outcome, and shows it in the forms that the
 * client asks for. See state.h and driver.h. */
#include "driver/state.h"

#include "driver/output/outputs.h"
#include "driver/output/print.h"
#include "driver/plan/expect.h"
#include "driver/schedule/cpu.h"

void driver_report(struct driver *d) {
  if (d->summary.shown != NULL) {
    cpu_report(&d->scheduler.cpu, d->plan.threads.n, &d->cpu);
    d->outcome->cpu = &d->cpu;
  }
  expect_judge(&d->plan, d->summary.answer, d->summary.n_answers, d->outcome);
}

const struct driver_result *driver_result(const struct driver *d) {
  return &d->result;
}

void driver_print(struct driver *d, FILE *out) {
  const struct guard_stop outer = driver_guard_time(d);
  const struct attempt *shown = d->summary.shown;
  if (d->outcome->verdict != OUTCOME_REJECTED)
    print_report(&d->loaded, d->outcome,
                 shown == NULL                 ? NULL
                 : shown->rerun.loaded != NULL ? &shown->rerun
                                               : &d->rerun,
                 out);
  guard_stop_by(outer);
}

void driver_print_cause(struct driver *d, FILE *out) {
  const struct guard_stop outer = driver_guard_time(d);
  print_only_cause(&d->loaded, d->outcome, out);
  guard_stop_by(outer);
}

void driver_print_json(struct driver *d, FILE *out) {
  const struct guard_stop outer = driver_guard_time(d);
  outcome_write_json(d->outcome, out);
  guard_stop_by(outer);
}

void driver_write_trail(struct driver *d) {
  struct attempt *a = d->summary.shown;
  if (a == NULL || !attempt_has_trail(a))
    return;
  a->numbered.loaded = attempt_shown(a);
  a->numbered.replay = NULL;
  a->numbered.ts = a->system.base;
  numbered_write(&a->numbered, a->result.next_trail, &a->result.error);
}

bool driver_write_reports(struct driver *d) {
  const struct guard_stop outer = driver_guard_time(d);
  const bool fine =
      d->is_accepted && outputs_write_reports(&d->loaded, d->outcome, d->has_refused_output);
  guard_stop_by(outer);
  return fine;
}

/* A search that has run out of memory does not count if another has decided its task. */
static bool has_lacked_memory(const struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (tasks->at[i].attempt != NULL && tasks->at[i].attempt->result.ended_by == SEARCH_MEMORY)
      return true;
  return false;
}

void driver_print_resume(const struct driver *d) {
  enum search_limit limit = d->job.stop.ended_by;
  if (limit == SEARCH_NO_LIMIT && d->checkpoint.has_exhausted &&
      has_lacked_memory(&d->job.tasks))
    limit = SEARCH_MEMORY;
  rerun_print_resume(&d->rerun, &d->checkpoint, limit);
}
