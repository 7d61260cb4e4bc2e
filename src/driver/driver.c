/* driver.c - one verification: load, plan, search, report. Read run() first. See driver.h. */
#include "driver/driver.h"

#include "driver/load/headers.h"
#include "driver/observe/flaws.h"
#include "driver/observe/queries.h"
#include "driver/output/outputs.h"
#include "driver/output/print.h"
#include "driver/plan/expect.h"
#include "driver/plan/threads.h"
#include "driver/schedule/schedule.h"
#include "driver/schedule/slices.h"
#include "driver/state.h"
#include "driver/symbolic/session.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/guard.h"
#include "base/system/system.h"
#include "base/terminal.h"
#include "report/trail/why.h"
#include "search/frontier/frontier.h"
#include "ts/memory.h"

#include <stdlib.h>
#include <string.h>

/* Reserved for the buffers that MPI allocates after it has started: a fixed amount, and an
 * amount per rank. */
enum { MPI_BYTES = 1 << 20, MPI_RANK_BYTES = 64 << 10 };

/* From this many states on, the automatic plan is likely to save time. */
enum { LARGE_STATES = 100000 };

/* Stands before the client's callback, to say once that a large model has no plan. */
static bool note_missing_plan(void *context, const struct search_stats *stats) {
  struct driver *d = context;
  if (d->displaces_plan != OPTIONS && stats->stored >= LARGE_STATES) {
    progress_end(&d->job.reporter.line);
    fprintf(d->plan.o->messages,
            "note: --%s turns off the automatic plan and its reductions; %s\n",
            options_entry(d->displaces_plan)->name,
            d->displaces_plan == OPTION_ALL_TRAILS
                ? "add --reduce auto, or use --keep-going --plan auto, which writes one trail"
                : "add --plan auto to turn it on");
    fflush(d->plan.o->messages);
    d->displaces_plan = OPTIONS;
  }
  return d->client.progress == NULL || d->client.progress(d->client.context, stats);
}

static void watch_missing_plan(struct driver *d) {
  const struct options *o = d->plan.o;
  d->displaces_plan = stages_displaced_by(o, &d->loaded);
  if (d->displaces_plan == OPTIONS || o->is_for_spin || o->value[OPTION_QUIET].given ||
      d->checkpoint.resume != NULL || o->value[OPTION_ENGINE].number == OPTIONS_SYMBOLIC)
    return;
  d->client = d->job.reporter.client;
  d->job.reporter.client.progress = note_missing_plan;
  d->job.reporter.client.context = d;
}

/* Why --mpi cannot be used, or NULL. */
static const char *ranks_refusal(const struct driver *d) {
  if (d->plan.ranks != NULL)
    return d->plan.ranks->n > SEARCH_MAX_PARTITIONS ? "--mpi is for at most 65,536 ranks"
                                                    : NULL;
  return d->plan.o->value[OPTION_MPI].given ? d->no_ranks : NULL;
}

static bool reserve_for_ranks(struct driver *d) {
  const struct ranks *ranks = d->plan.ranks;
  return ranks == NULL ||
         budget_claim(d->loaded.budget, BUDGET_OTHER,
                      MPI_BYTES + (uint64_t)ranks->n * MPI_RANK_BYTES) ||
         loaded_exhausted(&d->loaded);
}

/* True if --property excludes acceptance. Claims that Cairn cannot check then do not affect the
 * verdict. */
static bool excludes_acceptance(const struct options *o) {
  const struct option_value *property = &o->value[OPTION_PROPERTY];
  return property->given && (property->number & OPTIONS_ACCEPTANCE) == 0;
}

static void set_options(struct driver *d, const struct options *o) {
  d->plan.o = d->loaded.o = o;
  /* The verdict stays "rejected" until a later step replaces it. */
  *d->outcome = (struct outcome){.version = CAIRN_VERSION,
                                 .model = o->operand[0],
                                 .verdict = OUTCOME_REJECTED,
                                 .ignores_unchecked = excludes_acceptance(o),
                                 .counted_all = options_keep_going(o),
                                 .order = o->value[OPTION_ORDER].text,
                                 .reduce = o->value[OPTION_REDUCE].text,
                                 .forget = o->value[OPTION_FORGET].text,
                                 .progress = o->value[OPTION_PROGRESS].text,
                                 .store = o->value[OPTION_STORE].text};
}

static bool load_failed(struct driver *d) {
  d->outcome->reason = d->loaded.why;
  d->outcome->verdict =
      d->loaded.status == EXIT_INCONCLUSIVE ? OUTCOME_INCONCLUSIVE : OUTCOME_REJECTED;
  return false;
}

/* Sets how the model is read. */
static void instruct_loader(struct driver *d) {
  struct loaded *l = &d->loaded;
  if (d->checkpoint.resume != NULL)
    checkpoint_instruct_loader(&d->checkpoint, l);
  else if (!methods_take_pairs(&d->plan.methods, d->plan.o))
    l->how.premises = PREMISES_TRANSLATED;
  if (d->repeated != NULL)
    old_checkpoint_keep_names(&l->how, d->repeated);
  l->how.ignores_assertions = d->plan.mode.omits_assertions;
  l->reserve_slots = IR_MAX_LIVE;
  l->how.is_tolerant |= d->is_tolerant;
  l->needs_unreached |= d->plan.mode.needs_unreached;
}

/* Loads the model and makes the plan. On failure, the outcome holds the reason. A resumed
 * search takes its kind of plan from the checkpoint. Its options may lack a --underlying-net
 * that its writer did not need. */
static bool load(struct driver *d) {
  struct loaded *l = &d->loaded;
  const bool names_underlying = d->plan.o->value[OPTION_UNDERLYING_NET].given;
  bool fine = loaded_start(l, d->plan.o) && reserve_for_ranks(d);
  if (fine) {
    arena_guard_fallback(l->arena, &d->out_of_memory);
    const char *refusal = ranks_refusal(d);
    const char *why =
        refusal != NULL && d->plan.o->value[OPTION_RESUME].given
            ? refusal
            : checkpoint_open(&d->checkpoint, d->plan.o, l, &d->plan.search.checkpoint);
    set_options(d, l->o);
    d->plan.invariant = loaded_invariants(l, d->plan.o, &d->plan.n_invariants);
    if (why == NULL)
      why = methods_read(&d->plan.methods, d->plan.o, l, &d->plan.search);
    if (why == NULL)
      why = refusal;
    if (why != NULL)
      return job_refuse(&d->job, why);
    instruct_loader(d);
    d->outcome->strategy = d->plan.methods.strategy_text;
    d->outcome->reduce = d->plan.methods.reduce_text;
    fine = loaded_parse(l, d->plan.invariant, d->plan.n_invariants) && queries_load(&d->plan);
    why = fine && !driver_is_follower(d) ? outputs_refusal(l, d->checkpoint.write) : NULL;
    if (why != NULL)
      return job_refuse(&d->job, why);
    fine = fine && (names_underlying || flaws_accept_net(l)) &&
           loaded_compile(l, d->plan.o, options_warn_truncation(d->plan.o));
  }
  if (!fine)
    return load_failed(d);
  d->outcome->shape = l->ts->shape;
  if (d->checkpoint.sink != NULL || d->plan.ranks != NULL)
    d->checkpoint.headers = headers_hash(l);
  d->plan.is_automatic =
      d->checkpoint.resume != NULL ? d->checkpoint.stage.plan != 0 : stages_apply(d->plan.o, l);
  checkpoint_set_stage(&d->checkpoint, l, d->plan.is_automatic);
  d->plan.tests_guesses = (d->checkpoint.stage.chosen & BUFFERS_CHOSE_READING) != 0;
  threads_choose(&d->plan);
  d->plan.sets_are_inline = SYSTEM_IS_BROWSER || sets_is_forced("inline");
  watch_missing_plan(d);
  const char *why = plan_choose(&d->plan);
  if (!d->plan.o->value[OPTION_ORDER].given)
    d->outcome->order = plan_methods(&d->plan, &d->plan.task[0], 0).order.kind->name;
  d->rerun.is_name_default = d->plan.mode.is_trail_name_default;
  rerun_prepare(&d->rerun, l, &d->checkpoint);
  if (d->plan.ranks != NULL)
    d->identity = cluster_identify(l, d->checkpoint.headers.value, d->checkpoint.identity);
  why = why != NULL ? why : expect_refusal(&d->plan);
  if (why == NULL && !driver_is_follower(d))
    why = checkpoint_keep_old(&d->checkpoint, l->arena);
  return why == NULL || job_refuse(&d->job, why);
}

/* Like load(), but without the messages that an earlier pass has printed. */
static bool load_again(struct driver *d) {
  struct options *o = buffers_options_get(d->pass_options);
  FILE *messages = o->messages;
  o->messages = d->discarded.out != NULL ? d->discarded.out : messages;
  const bool fine = load(d);
  o->messages = messages;
  return fine;
}

/* True if all ranks have the same build, options, model and checkpoint. */
static bool compare_ranks(struct driver *d) {
  struct cluster_failure failure = {0};
  if (d->plan.ranks == NULL)
    return true;
  cluster_broadcast(d->plan.ranks, &(struct cluster_command){.verb = CLUSTER_COMPARE,
                                                             .identity = d->identity});
  if (cluster_agree(d->plan.ranks, &failure))
    return true;
  loaded_fail(&d->loaded, (int)failure.status, "%s", failure.why);
  return load_failed(d);
}

/* Computes the explanation of the counterexample, which is omitted if memory runs out. */
static void explain_error(struct driver *d, const struct attempt *shown) {
  jmp_buf out_of_memory;
  if (setjmp(out_of_memory) == 0) {
    arena_guard(d->loaded.arena, &out_of_memory);
    if (why_find(shown->system.base, &shown->result.error, d->loaded.budget, d->loaded.arena,
                 &d->why))
      d->outcome->why = &d->why;
  }
  arena_guard(d->loaded.arena, NULL);
}

static void record_costs(struct driver *d) {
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
  if (d->summary.native.remark != NULL && !d->plan.o->value[OPTION_QUIET].given)
    fprintf(d->plan.o->messages, "note: %s\n", d->summary.native.remark);
}

/* Returns the attempt to report, or NULL if there is none. */
static struct attempt *summarise(struct driver *d) {
  d->summary = (struct summary){0};
  summary_make(&d->summary, &d->job, &d->sets);
  if (d->summary.shown == NULL)
    return NULL;
  d->result.outcome = d->outcome = &d->summary.shown->outcome;
  d->result.property = d->summary.answer;
  d->result.n_properties = d->summary.n_answers;
  d->result.passes_within_bound = passes_within_bound(d);
  d->result.is_unique = ts_memory_is_unique(d->loaded.ts->memory);
  return d->summary.shown;
}

/* A failed audit in these tests withdraws proofs, and with them the findings about them. */
static void test_vacuity(struct driver *d) {
  schedule_close(&d->scheduler);
  if (d->job.audit.has_withdrawn) {
    d->vacuity.n = 0;
    summarise(d);
    record_costs(d);
  }
  d->outcome->vacuity = d->vacuity;
}

/* After the searches: warnings, the counterexample, the costs and vacuity. Of several passes,
 * only the one that is reported prints its warnings, later. */
static void finish(struct driver *d) {
  struct attempt *shown = summarise(d);
  if (shown == NULL) {
    if (!d->summary.blames_claim) /* the verdict says that */
      loaded_fail(&d->loaded, 3, "%s", d->outcome->reason);
    expect_judge(&d->plan, d->summary.answer, d->summary.n_answers, d->outcome);
    return;
  }
  if (!options_have_weak_memory(d->plan.o))
    driver_print_messages(d);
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
  if (attempt_has_trail(shown)) {
    explain_error(d, shown);
    d->outcome->replayed = shown->system.base;
    d->outcome->budget = d->loaded.budget;
  }
  record_costs(d);
  test_vacuity(d);
  cpu_report(&d->scheduler.cpu, d->plan.threads.n, &d->cpu);
  d->outcome->cpu = &d->cpu;
  expect_judge(&d->plan, d->summary.answer, d->summary.n_answers, d->outcome);
}

/* Lets the time limit or an interrupt stop a long call of the model's own code, even outside a
 * search. */
static bool is_time_up(void *driver) {
  const struct driver *d = driver;
  return stop_is_cut_off(&d->job.stop);
}

static void record_out_of_memory(struct driver *d) {
  d->result = (struct driver_result){.outcome = &d->job.blank};
  d->outcome = &d->job.blank;
  d->outcome->reason = "the memory budget was reached";
  d->outcome->verdict = OUTCOME_INCONCLUSIVE;
  if (d->plan.answer != NULL)
    queries_report(&d->plan, &d->job.audit, d->outcome);
}

void driver_revise(struct driver *d, void (*change)(struct driver *, const struct driver *),
                   const struct driver *other) {
  if (setjmp(d->out_of_memory) != 0) {
    record_out_of_memory(d);
    d->summary = (struct summary){0};
  } else {
    arena_guard_fallback(d->loaded.arena, &d->out_of_memory);
    change(d, other);
    summarise(d);
    record_costs(d);
    d->outcome->vacuity = (struct outcome_vacuity){0};
    d->outcome->cpu = &d->cpu;
    expect_judge(&d->plan, d->summary.answer, d->summary.n_answers, d->outcome);
  }
  arena_guard_fallback(d->loaded.arena, NULL);
  d->outcome->diag = d->loaded.diag;
  d->outcome->peak_resident = budget_peak_resident();
}

/* The progress line must not overwrite a model that is being typed. */
static void run(struct driver *d) {
  const bool is_typed = strcmp(d->outcome->model, "-") == 0 && terminal_is(stdin);
  const struct progress_client *client = &d->job.reporter.client;
  FILE *out = client->log != NULL ? client->log : client->terminal;
  progress_open(&d->job.reporter.line, is_typed ? NULL : out, client->log != NULL,
                d->job.stop.began, d->job.stop.deadline);
  if (setjmp(d->out_of_memory) != 0) {
    slices_cancel(&d->scheduler, TS_NONE);
    record_out_of_memory(d);
  } else if ((d->pass_options != NULL ? load_again(d) : load(d)) && compare_ranks(d) &&
             runner_run(&d->scheduler)) {
    finish(d);
  }
  progress_close(&d->job.reporter.line);
  if (d->loaded.arena != NULL)
    arena_guard_fallback(d->loaded.arena, NULL);
  d->outcome->diag = d->loaded.diag;
  d->has_run = true;
}

/* The deadline of a rank other than 0 is a little later than that of rank 0. */
static bool open_to_follow(struct driver *d) {
  if (setjmp(d->out_of_memory) != 0) {
    record_out_of_memory(d);
    return false;
  }
  d->job.stop.deadline += d->job.stop.deadline > 0 ? FOLLOW_DELAY : 0;
  if (d->plan.o->problem[0] != '\0') {
    d->outcome->reason = d->plan.o->problem;
    return false;
  }
  if (!load(d))
    return false;
  job_open(&d->job);
  return true;
}

/* The counterpart of run() in ranks other than 0. */
static void follow(struct driver *d) {
  const bool is_open = open_to_follow(d);
  if (d->loaded.arena != NULL)
    arena_guard_fallback(d->loaded.arena, NULL);
  d->next_pass = follow_run(&d->job, is_open ? &d->identity : NULL);
}

static void collect_sets(void *scheduler) {
  activity_symbolic.update(scheduler);
}

/* Gives each owner the parts of the job that it uses. */
static void connect_parts(struct driver *d) {
  struct job *job = &d->job;
  job_init(job, &d->plan, &d->checkpoint);
  job->rerun = &d->rerun;
  job->threads = &d->scheduler.cpu.threads;
  d->nets = (struct job_nets){.job = job,
                              .plan = &d->plan,
                              .tasks = &job->tasks,
                              .stop = &job->stop,
                              .reporter = &job->reporter,
                              .audit = &job->audit,
                              .rerun = &d->rerun,
                              .collect = collect_sets,
                              .context = &d->scheduler};
  d->sets = (struct job_sets){.job = job,
                              .plan = &d->plan,
                              .checkpoint = &d->checkpoint,
                              .tasks = &job->tasks,
                              .stop = &job->stop,
                              .costs = &job->costs,
                              .reporter = &job->reporter,
                              .audit = &job->audit,
                              .nets = &d->nets};
  d->scheduler = (struct scheduler){.job = job,
                                    .plan = &d->plan,
                                    .checkpoint = &d->checkpoint,
                                    .tasks = &job->tasks,
                                    .stop = &job->stop,
                                    .costs = &job->costs,
                                    .reporter = &job->reporter,
                                    .sets = &d->sets,
                                    .nets = &d->nets,
                                    .vacuity = &d->vacuity};
}

struct driver *driver_open(const struct driver_request *request, double began) {
  const double seconds = request->options->value[OPTION_TIME].seconds;
  struct driver *d = calloc(1, sizeof *d);
  if (d == NULL)
    return NULL;
  d->plan.loaded = &d->loaded;
  d->plan.mode = request->mode;
  d->plan.cluster = request->cluster;
  d->plan.ranks = d->checkpoint.ranks =
      request->cluster == NULL ? NULL : request->cluster->ranks;
  d->no_ranks = request->no_ranks;
  connect_parts(d);
  d->job.writes_trail = request->writes_trail;
  d->job.reporter.client = request->client;
  d->job.stop.began = began;
  d->job.stop.deadline = seconds > 0 ? began + seconds : 0;
  d->nets.answers = request->answers;
  d->result.outcome = d->outcome = &d->job.blank;
  set_options(d, request->options);
  return d;
}

struct driver *driver_drive(struct driver *d) {
  if (d == NULL)
    return NULL;
  const struct options *o = d->plan.o;
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = is_time_up, .context = d});
  if (driver_is_follower(d))
    follow(d);
  else if (o->problem[0] != '\0')
    d->outcome->reason = o->problem;
  else if (o->value[OPTION_FIND_FENCES].given)
    job_refuse(&d->job, "--find-fences works only on the command line, with one model");
  else if (outputs_probe(o, d->outcome))
    run(d);
  guard_stop_by(outer);
  d->outcome->peak_resident = budget_peak_resident();
  return d;
}

/* ---- the results ---- */

struct arena *driver_inputs(struct driver *d) {
  struct loaded *l = &d->loaded;
  jmp_buf out_of_memory;
  if (l->arena == NULL || l->ts == NULL)
    return l->arena;
  if (setjmp(out_of_memory) != 0) {
    arena_guard(d->loaded.arena, NULL);
    return NULL;
  }
  arena_guard(l->arena, &out_of_memory);
  headers_read(l);
  arena_guard(l->arena, NULL);
  return l->arena;
}

const struct driver_result *driver_result(const struct driver *d) {
  return &d->result;
}

void driver_print(struct driver *d, FILE *out) {
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = is_time_up, .context = d});
  const struct attempt *shown = d->summary.shown;
  if (d->outcome->verdict != OUTCOME_REJECTED)
    print_report(&d->loaded, d->outcome,
                 shown == NULL                 ? NULL
                 : shown->rerun.loaded != NULL ? &shown->rerun
                                               : &d->rerun,
                 out);
  guard_stop_by(outer);
}

void driver_print_json(struct driver *d, FILE *out) {
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = is_time_up, .context = d});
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
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = is_time_up, .context = d});
  const bool fine = d->has_run && outputs_write_reports(&d->loaded, d->outcome);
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

void driver_close(struct driver *d) {
  if (d == NULL)
    return;
  session_close(&d->sets);
  session_drop_snapshots(&d->sets);
  job_close(&d->job);
  pilot_close(&d->plan.methods.pilot);
  checkpoint_close(&d->checkpoint);
  loaded_close(&d->loaded);
  capture_free(&d->discarded);
  free(d->plain_sentence);
  buffers_options_close(d->pass_options);
  driver_close(d->resumed);
  free(d);
}
