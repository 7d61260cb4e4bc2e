/* judging.c - the fourth stage: from the results of the tasks to one outcome. See state.h.
 *
 * Each result has passed gate_verdict() when its search ended (job/job_keep.c).
 */
#include "driver/state.h"

#include "driver/output/print.h"
#include "driver/plan/expect.h"
#include "driver/refine/refinement.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "ts/memory.h"

/* Computes the explanation of the counterexample, which is omitted if memory runs out. */
static void explain_error(struct driver *d, const struct attempt *shown) {
  jmp_buf out_of_memory;
  if (setjmp(out_of_memory) == 0) {
    arena_guard(d->loaded.arena, &out_of_memory);
    if (why_find(shown->system.base, &shown->result.error, shown->search.fairness,
                 d->loaded.budget, d->loaded.arena, &d->why))
      d->outcome->why = &d->why;
  }
  arena_guard(d->loaded.arena, NULL);
}

void driver_record_costs(struct driver *d) {
  const struct budget *budget = d->loaded.budget;
  struct outcome *outcome = d->outcome;
  outcome->parse_seconds = d->job.variants.parse_seconds;
  outcome->compile_seconds = d->job.variants.compile_seconds;
  outcome->audit = d->job.audit;
  outcome->totals = d->job.costs.totals;
  outcome->totals.seconds += clock_now() - d->job.stop.began;
  if (outcome->totals.seconds < outcome->totals.search_seconds) /* resumed */
    outcome->totals.seconds =
        outcome->totals.search_seconds + outcome->parse_seconds + outcome->compile_seconds;
  outcome->memory_limit = budget_limit(budget);
  const struct cluster *cluster = d->plan.cluster;
  if (cluster != NULL && cluster->has_host && budget_peak_resident() <= cluster->memory)
    outcome->memory_limit = cluster->memory; /* it has borrowed none */
  outcome->model_bytes = budget_used(budget, BUDGET_MODEL);
  outcome->code_bytes = budget_used(budget, BUDGET_CODE);
}

/* True if every property holds, at least up to the bound on the buffers. */
static bool passes_within_bound(const struct driver *d) {
  for (uint32_t i = 0; i < d->summary.n_answers; i++)
    if (d->summary.answer[i].verdict != OUTCOME_VERIFIED && !d->summary.answer[i].is_bounded)
      return false;
  return d->outcome->is_bounded;
}

/* The outcome of the search for safety, if that has found no error; else NULL. */
static const struct outcome *proof_of_safety(const struct driver *d) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++) {
    const struct job_task *task = &d->job.tasks.at[i];
    if (d->plan.task[i].claim == TS_NONE && task->is_done &&
        task->attempt->outcome.verdict == OUTCOME_VERIFIED)
      return &task->attempt->outcome;
  }
  return NULL;
}

void driver_print_messages(struct driver *d) {
  print_warnings(&d->job.variants, d->summary.shown->variant->loaded, d->outcome,
                 proof_of_safety(d));
  if (d->summary.native.remark != NULL && !d->plan.config->output.is_quiet)
    fprintf(d->plan.o->messages, "note: %s\n", d->summary.native.remark);
}

struct attempt *driver_summarise(struct driver *d) {
  d->summary = (struct summary){0};
  summary_make(&d->summary, &d->job, &d->sets);
  if (d->summary.shown == NULL)
    return NULL;
  d->result.outcome = d->outcome = &d->summary.shown->outcome;
  d->outcome->implies_labels = d->plan.config->properties.implies_labels &&
                               (d->loaded.language->supports & LANGUAGE_SPIN);
  if (d->loaded.refinement != NULL)
    d->outcome->refinement = refinement_report(d->loaded.refinement, proof_of_safety(d));
  d->result.property = d->summary.answer;
  d->result.n_properties = d->summary.n_answers;
  d->result.passes_within_bound = passes_within_bound(d);
  d->result.is_unique = ts_memory_is_unique(d->loaded.ts->memory);
  return d->summary.shown;
}

/* Finds the first trail that was written, unless the reported search has one. */
static void collect_trails(struct driver *d, const struct attempt *shown) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++) {
    struct attempt *a = tasks_for_report(&d->job.tasks, i);
    if (a == NULL)
      continue;
    numbered_report(&a->numbered);
    if (attempt_has_trail(a) && a->outcome.trail_file != NULL &&
        (a == shown || d->result.trail_command == NULL)) {
      d->result.trail_command = a->rerun.trail_command;
      d->result.with_trail = &a->outcome;
    }
  }
}

/* Of several passes, only the one that is reported prints its warnings, later. */
void driver_judge(struct driver *d) {
  struct attempt *shown = driver_summarise(d);
  if (shown == NULL) {
    if (!d->summary.blames_claim) /* the verdict says that */
      loaded_fail(&d->loaded, EXIT_INCONCLUSIVE, "%s", d->outcome->reason);
    return;
  }
  if (d->plan.config->model.memory_model == TS_SC)
    driver_print_messages(d);
  collect_trails(d, shown);
  if (attempt_has_trail(shown)) {
    explain_error(d, shown);
    d->outcome->replayed = shown->system.base;
    d->outcome->budget = d->loaded.budget;
  }
}

void driver_revise(struct driver *d, void (*change)(struct driver *, const struct driver *),
                   const struct driver *other) {
  if (setjmp(d->out_of_memory) != 0) {
    driver_abandon(d);
    d->summary = (struct summary){0};
  } else {
    arena_guard_fallback(d->loaded.arena, &d->out_of_memory);
    change(d, other);
    driver_summarise(d);
    driver_record_costs(d);
    d->outcome->vacuity = (struct outcome_vacuity){0};
    d->outcome->cpu = &d->cpu;
    expect_judge(&d->plan, d->summary.answer, d->summary.n_answers, d->outcome);
  }
  driver_end(d);
}
