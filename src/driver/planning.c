/* planning.c - the second stage: the tasks of a loaded model, and their methods. See state.h.
 */
#include "driver/state.h"

#include "driver/load/headers.h"
#include "driver/plan/expect.h"
#include "driver/plan/threads.h"
#include "driver/symbolic/session.h"

#include "base/system/system.h"
#include "search/frontier/frontier.h"

/* From this many states on, the automatic plan is likely to save time. */
enum { LARGE_STATES = 100000 };

/* Stands before the client's callback, to say once that a large model has no plan. */
static bool note_missing_plan(void *context, const struct search_stats *stats) {
  struct driver *d = context;
  if (d->displaces_plan != NULL && stats->stored >= LARGE_STATES) {
    progress_end(&d->job.reporter.line);
    fprintf(d->plan.o->messages,
            "note: --%s turns off the automatic plan and its reductions; %s\n",
            d->displaces_plan,
            d->plan.config->output.writes_all_trails
                ? "add --reduce auto, or use --keep-going --plan auto, which writes one trail"
                : "add --plan auto to turn it on");
    fflush(d->plan.o->messages);
    d->displaces_plan = NULL;
  }
  return d->client.progress == NULL || d->client.progress(d->client.context, stats);
}

static void watch_missing_plan(struct driver *d) {
  const struct config *config = d->plan.config;
  d->displaces_plan = stages_displaced_by(&d->loaded);
  if (d->displaces_plan == NULL || d->checkpoint.resume != NULL || config->plan.is_symbolic)
    return;
  d->client = d->job.reporter.client;
  d->job.reporter.client.progress = note_missing_plan;
  d->job.reporter.client.context = d;
}

/* A resumed search keeps its kind of plan. */
static void choose_kind(struct driver *d) {
  struct plan *p = &d->plan;
  struct checkpoint *c = &d->checkpoint;
  p->is_automatic = c->resume != NULL ? c->stage.plan != 0 : stages_apply(&d->loaded);
  checkpoint_set_stage(c, &d->loaded, p->is_automatic);
  p->tests_guesses = (c->stage.chosen & BUFFERS_CHOSE_READING) != 0;
  p->sets_are_inline = SYSTEM_IS_BROWSER || sets_is_forced("inline");
  threads_choose(p);
  watch_missing_plan(d);
}

/* Records what checkpoints, other ranks and later commands recognise this job by. */
static void identify(struct driver *d) {
  struct loaded *l = &d->loaded;
  struct checkpoint *c = &d->checkpoint;
  if (c->sink != NULL || d->plan.ranks != NULL)
    c->headers = headers_hash(l);
  d->rerun.is_name_default = d->plan.mode.is_trail_name_default;
  rerun_prepare(&d->rerun, l, c);
  if (d->plan.ranks != NULL)
    d->identity = cluster_identify(l, c->headers.value, c->identity);
}

static bool plan(struct driver *d) {
  struct plan *p = &d->plan;
  choose_kind(d);
  const char *why = plan_choose(p);
  if (!p->config->methods.names_order)
    d->outcome->order = plan_methods(p, &p->task[0], 0).order.kind->name;
  identify(d);
  if (why == NULL)
    why = expect_refusal(p);
  if (why == NULL && !driver_is_follower(d))
    why = checkpoint_keep_old(&d->checkpoint, d->loaded.arena);
  return why == NULL || job_refuse(&d->job, why);
}

bool driver_plan(struct driver *d) {
  return driver_run_muted(d, plan);
}
