/* driver.c - one verification: load, plan, search, report. Read run() first. */
#include "driver/driver.h"

#include "driver/output/outputs.h"
#include "driver/output/print.h"
#include "driver/queries.h"
#include "driver/replay.h"
#include "driver/runner.h"

#include "base/clock.h"
#include "base/guard.h"
#include "report/why.h"

#include <stdlib.h>

struct driver {
  struct loaded loaded;
  struct checkpoint checkpoint;
  struct plan plan;
  struct runner runner;
  struct outcome *outcome; /* the runner's */
  struct rerun rerun;
  struct why why;
  struct driver_result result;
  jmp_buf spent; /* the last resort where an arena has no memory */
  double began;
  bool writes_trail, has_run;
};

/* What a model says of its runs and nobody can check does not matter then. */
static bool asks_of_states_only(const struct options *o) {
  const struct option_value *property = &o->value[OPTION_PROPERTY];
  return property->given && (property->number & OPTIONS_ACCEPTANCE) == 0;
}

static void set_options(struct driver *d, const struct options *o) {
  d->plan.o = d->loaded.o = o;
  d->plan.order = o->value[OPTION_ORDER].text;
  /* Rejected, until there is something better to say. */
  *d->outcome = (struct outcome){.version = CAIRN_VERSION,
                                 .model = o->operand[0],
                                 .verdict = OUTCOME_REJECTED,
                                 .asked = asks_of_states_only(o),
                                 .counted_all = o->value[OPTION_KEEP_GOING].given,
                                 .order = o->value[OPTION_ORDER].text,
                                 .reduce = o->value[OPTION_REDUCE].text,
                                 .forget = o->value[OPTION_FORGET].text,
                                 .progress = o->value[OPTION_PROGRESS].text,
                                 .store = o->value[OPTION_STORE].text};
}

static bool load(struct driver *d) {
  struct loaded *l = &d->loaded;
  bool fine = loaded_start(l, d->plan.o);
  if (fine) {
    arena_guard_last(l->arena, &d->spent);
    const char *why = checkpoint_open(&d->checkpoint, d->plan.o, l, &d->plan.search.checkpoint);
    set_options(d, l->o);
    d->plan.invariant = loaded_invariants(l, d->plan.o, &d->plan.n_invariants);
    if (why == NULL)
      why = methods_read(&d->plan.methods, d->plan.o, l, &d->plan.search);
    if (why != NULL)
      return runner_refuse(&d->runner, why);
    if (d->checkpoint.resume != NULL) {
      l->merging = (enum ts_merging)d->checkpoint.stage.merging;
      l->how.unrevised = l->merging == TS_MERGE_LEGACY;
      l->reductions &= d->checkpoint.stage.merges ? ~0u : ~(unsigned)IR_MERGE;
    }
    d->outcome->strategy = d->plan.methods.strategy_text;
    d->outcome->reduce = d->plan.methods.reduce_text;
    fine = loaded_parse(l, d->plan.invariant, d->plan.n_invariants) &&
           queries_load(&d->plan.queries, l);
    why = fine ? outputs_refusal(l, d->checkpoint.write) : NULL;
    if (why != NULL)
      return runner_refuse(&d->runner, why);
    fine = fine && loaded_compile(l, d->plan.o, options_warn_truncation(d->plan.o));
  }
  if (!fine)
    return runner_load_failed(&d->runner);
  d->outcome->shape = l->ts->shape;
  const char *why = plan_choose(&d->plan);
  d->outcome->order = d->plan.order;
  rerun_prepare(&d->rerun, l, &d->checkpoint);
  if (why == NULL)
    why = checkpoint_keep_old(&d->checkpoint, l->arena);
  return why == NULL || runner_refuse(&d->runner, why);
}

/* Whether the run ended in an error that can be shown. */
static bool has_trail(const struct driver *d) {
  return d->outcome->verdict == OUTCOME_VIOLATED &&
         d->runner.now.result.error.kind != SEARCH_NO_ERROR &&
         d->runner.now.result.error.trail.initial != TS_NONE;
}

/* Without memory for it the counterexample is shown without its reasons. */
static void find_why(struct driver *d) {
  jmp_buf spent;
  if (setjmp(spent) == 0) {
    arena_guard(d->loaded.arena, &spent);
    if (why_find(d->runner.now.system.base, &d->runner.now.result.error, d->loaded.budget,
                 d->loaded.arena, &d->why))
      d->outcome->why = &d->why;
  }
  arena_guard(d->loaded.arena, NULL);
}

/* After the searches: warnings, the counterexample and the costs. */
static void finish(struct driver *d) {
  d->result.property = d->runner.answer;
  d->result.n_properties = d->plan.n_tasks;
  struct budget *budget = d->loaded.budget;
  print_warnings(&d->loaded, d->outcome);
  if (d->runner.native.remark != NULL && !d->plan.o->value[OPTION_QUIET].given)
    fprintf(d->plan.o->messages, "note: %s\n", d->runner.native.remark);
  if (has_trail(d))
    replay_unreduced(&d->loaded, &d->runner.now.system, d->outcome);
  if (has_trail(d)) {
    if (d->writes_trail || d->plan.o->value[OPTION_TRAIL].given)
      outputs_write_trail(&d->plan, &d->rerun, d->outcome);
    d->result.trail_command = d->rerun.trail_command;
    find_why(d);
    d->outcome->replayed = d->runner.now.system.base;
    d->outcome->budget = budget;
  }
  d->outcome->parse_seconds = d->loaded.parse_seconds;
  d->outcome->compile_seconds = d->loaded.compile_seconds;
  d->outcome->memory_limit = budget_limit(budget);
  d->outcome->model_bytes = budget_used(budget, BUDGET_MODEL);
  d->outcome->code_bytes = budget_used(budget, BUDGET_CODE);
}

/* Before and after searches, too, a call of the model's own code that lasts has its limit. */
static bool is_time_up(void *driver) {
  const struct driver *d = driver;
  const double seconds = d->plan.o->value[OPTION_TIME].seconds;
  return clock_stop_requested() || (seconds > 0 && clock_now() >= d->began + seconds);
}

static void run(struct driver *d) {
  if (setjmp(d->spent) != 0) {
    d->outcome->result = NULL;
    d->outcome->reason = "the memory budget was reached";
    d->outcome->verdict = OUTCOME_INCONCLUSIVE;
  } else if (load(d) && runner_run(&d->runner)) {
    finish(d);
  }
  if (d->loaded.arena != NULL)
    arena_guard_last(d->loaded.arena, NULL);
  d->outcome->diag = d->loaded.diag;
  d->has_run = true;
}

struct driver *driver_run(const struct driver_request *request) {
  const struct options *o = request->options;
  struct driver *d = calloc(1, sizeof *d);
  if (d == NULL)
    return NULL;
  d->began = clock_now();
  d->writes_trail = request->writes_trail;
  d->plan.loaded = &d->loaded;
  d->runner = (struct runner){.plan = &d->plan,
                              .loaded = &d->loaded,
                              .checkpoint = &d->checkpoint,
                              .host = request->host};
  d->result.outcome = d->outcome = &d->runner.now.outcome;
  set_options(d, o);
  const struct guard_stop outer = guard_stop_by((struct guard_stop){is_time_up, d});
  if (o->problem[0] != '\0')
    d->outcome->reason = o->problem;
  else if (outputs_probe_json(o, d->outcome))
    run(d);
  guard_stop_by(outer);
  d->outcome->peak_resident = budget_peak_resident();
  return d;
}

const struct driver_result *driver_result(const struct driver *d) {
  return &d->result;
}

void driver_print(struct driver *d, FILE *out) {
  const struct guard_stop outer = guard_stop_by((struct guard_stop){is_time_up, d});
  if (d->outcome->verdict != OUTCOME_REJECTED)
    print_report(&d->loaded, d->outcome, &d->rerun, out);
  guard_stop_by(outer);
}

void driver_print_json(struct driver *d, FILE *out) {
  const struct guard_stop outer = guard_stop_by((struct guard_stop){is_time_up, d});
  outcome_write_json(d->outcome, out);
  guard_stop_by(outer);
}

bool driver_write_json(struct driver *d) {
  const struct guard_stop outer = guard_stop_by((struct guard_stop){is_time_up, d});
  const bool fine = d->has_run && outputs_write_json(&d->loaded, d->outcome);
  guard_stop_by(outer);
  return fine;
}

void driver_print_resume(const struct driver *d) {
  rerun_print_resume(&d->rerun, &d->checkpoint, d->runner.now.result.limit);
}

void driver_close(struct driver *d) {
  if (d == NULL)
    return;
  runner_close(&d->runner);
  pilot_close(&d->plan.methods.pilot);
  checkpoint_close(&d->checkpoint);
  loaded_close(&d->loaded);
  free(d);
}
