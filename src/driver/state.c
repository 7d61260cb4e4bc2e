/* state.c - opens a driver, connects its parts, and closes it. See state.h. */
#include "driver/state.h"

#include "driver/load/headers.h"
#include "driver/observe/queries.h"
#include "driver/schedule/activity.h"
#include "driver/schedule/slices.h"
#include "driver/symbolic/session.h"

#include "base/clock.h"
#include "base/exit_status.h"

#include <stdlib.h>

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

void driver_take_options(struct driver *d) {
  const struct config *config = &d->loaded.config;
  d->plan.o = d->loaded.o;
  *d->outcome = (struct outcome){.version = CAIRN_VERSION,
                                 .model = d->plan.o->operand[0],
                                 .verdict = OUTCOME_REJECTED,
                                 .ignores_unchecked = config->properties.omits_acceptance,
                                 .counted_all = config->limits.keeps_going,
                                 .order = config->methods.order,
                                 .forget = config->methods.forget,
                                 .progress = config->methods.progress,
                                 .store = config->methods.store};
}

/* All passes of a check share its time limit. */
static void set_limits(struct job_stop *stop, const struct driver_pass *pass, double seconds) {
  stop->began = pass->earlier != NULL ? pass->earlier->job.stop.began : clock_now();
  stop->deadline = seconds > 0 ? stop->began + seconds : 0;
  if (pass->deadline > 0 && (stop->deadline == 0 || pass->deadline < stop->deadline))
    stop->deadline = pass->deadline;
  stop->ends_at_overflow = pass->ends_at_overflow;
}

struct driver *driver_open(const struct driver_request *request) {
  const struct options *o = request->options;
  struct driver *d = calloc(1, sizeof *d);
  if (d == NULL)
    return NULL;
  d->loaded = (struct loaded){.o = o, .config = config_resolve(o)};
  d->pass = request->pass != NULL ? *request->pass : (struct driver_pass){0};
  d->plan = (struct plan){.mode = request->mode,
                          .config = &d->loaded.config,
                          .loaded = &d->loaded,
                          .cluster = request->cluster,
                          .ranks = request->cluster == NULL ? NULL : request->cluster->ranks};
  d->checkpoint.ranks = d->plan.ranks;
  d->checkpoint.stage.chosen = d->pass.chosen;
  d->no_ranks = request->no_ranks;
  connect_parts(d);
  d->job.writes_trail = request->writes_trail;
  d->job.reporter.client = request->client;
  if (request->client.log == NULL)
    d->job.reporter.client.log = reporter_log_for(o, &request->client);
  set_limits(&d->job.stop, &d->pass, d->loaded.config.limits.seconds);
  d->nets.answers = request->answers;
  d->result.outcome = d->outcome = &d->job.blank;
  driver_take_options(d);
  return d;
}

static bool is_time_up(void *driver) {
  const struct driver *d = driver;
  return stop_is_cut_off(&d->job.stop);
}

struct guard_stop driver_guard_time(struct driver *d) {
  return guard_stop_by((struct guard_stop){.must_stop = is_time_up, .context = d});
}

bool driver_run_muted(struct driver *d, bool (*step)(struct driver *)) {
  struct options *o = d->pass.options == NULL ? NULL : buffers_options_get(d->pass.options);
  if (o == NULL || d->pass.earlier == NULL)
    return step(d);
  FILE *messages = o->messages;
  o->messages = buffers_options_discard(d->pass.options);
  const bool fine = step(d);
  o->messages = messages;
  return fine;
}

bool driver_fail_as_loader(struct driver *d) {
  d->outcome->reason = d->loaded.why;
  d->outcome->verdict =
      d->loaded.status == EXIT_INCONCLUSIVE ? OUTCOME_INCONCLUSIVE : OUTCOME_REJECTED;
  return false;
}

void driver_abandon(struct driver *d) {
  slices_cancel(&d->scheduler, TS_NONE);
  d->result = (struct driver_result){.outcome = &d->job.blank};
  d->outcome = &d->job.blank;
  d->outcome->reason = "the memory budget was reached";
  d->outcome->verdict = OUTCOME_INCONCLUSIVE;
  if (d->plan.answer != NULL)
    queries_report(&d->plan, &d->job.audit, d->outcome);
}

void driver_end(struct driver *d) {
  progress_close(&d->job.reporter.line);
  if (d->loaded.arena != NULL)
    arena_guard_fallback(d->loaded.arena, NULL);
  d->outcome->diag = d->loaded.diag;
  d->outcome->peak_resident = budget_peak_resident();
}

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

void driver_close(struct driver *d) {
  if (d == NULL)
    return;
  session_close(&d->sets);
  session_drop_snapshots(&d->sets);
  job_close(&d->job);
  checkpoint_close(&d->checkpoint);
  loaded_close(&d->loaded);
  free(d->plain_sentence);
  buffers_options_close(d->pass.options);
  driver_close(d->resumed);
  free(d);
}
