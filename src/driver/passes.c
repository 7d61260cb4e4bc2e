/* passes.c - the checks that take several runs of the driver.
 *
 * Under weak memory, each reading has passes until one decides (buffers.h), and readings.c
 * combines the readings. A resumed search may need a fresh one to confirm it.
 */
#include "driver/state.h"

#include "base/bits.h"
#include "base/clock.h"

/* The check without weak memory may take this long, or as long as the one with it did. */
static const double PLAIN_SECONDS = 10;

/* How much a pass has to say, least first. Of equals, the later one is reported. */
enum pass_rank { PASS_WITHOUT_RESULT, PASS_CUT_SHORT, PASS_WITHIN_BOUND, PASS_DECISIVE };

static enum pass_rank rank_of_pass(const struct driver *d) {
  if (d->outcome->verdict == OUTCOME_VERIFIED || d->outcome->verdict == OUTCOME_VIOLATED)
    return PASS_DECISIVE;
  if (d->result.passes_within_bound)
    return PASS_WITHIN_BOUND;
  if (d->outcome->result == NULL || d->job.stop.has_overflowed)
    return PASS_WITHOUT_RESULT;
  return PASS_CUT_SHORT;
}

static struct buffers_pass choose_next_pass(const struct options *o, const struct driver *d,
                                            struct buffers_pass pass) {
  const bool is_over = stop_is_cut_off(&d->job.stop);
  if (is_over || d->outcome->verdict == OUTCOME_VERIFIED ||
      !(d->job.stop.has_overflowed || d->result.passes_within_bound ||
        pass.when_full == TS_FULL_MERGES))
    return (struct buffers_pass){0};
  return buffers_next(o, pass, d->outcome->verdict == OUTCOME_VIOLATED);
}

struct passes {
  struct driver_request request; /* without the options that the passes choose */
  driver_runner *run;
  struct driver *resumed; /* stays open, since its arena has the options; or NULL */
};

static void discard(const struct passes *p, struct driver *d) {
  if (d != p->resumed)
    driver_close(d);
}

/* Runs the request with the options of a pass. NULL if memory ran out. */
static struct driver *run_with(const struct passes *p, struct driver_request request,
                               struct buffers_pass options, struct driver_pass pass) {
  pass.options = buffers_options_open(request.options, options,
                                      pass.earlier == NULL ? NULL : pass.earlier->loaded.arena);
  if (pass.options == NULL)
    return NULL;
  if (pass.earlier != NULL && request.cluster != NULL && !driver_is_follower(pass.earlier))
    cluster_broadcast(request.cluster->ranks,
                      &(struct cluster_command){.verb = CLUSTER_PASS, .pass = options});
  pass.chosen = buffers_chosen(request.options, options);
  request.options = buffers_options_get(pass.options);
  request.writes_trail &= options.omits_trails == 0;
  request.pass = &pass;
  struct driver *d = p->run(&request);
  if (d == NULL)
    buffers_options_close(pass.options);
  /* cppcheck-suppress returnDanglingLifetime; the driver copies the request and its pass */
  return d;
}

/* A pass ends at a full buffer, unless it is the only one of its reading. */
static struct driver *run_pass(const struct passes *p, struct buffers_pass pass,
                               const struct driver *earlier) {
  const bool has_next = buffers_next(p->request.options, pass, false).bound != 0;
  const bool has_earlier =
      earlier != NULL && earlier->plan.config->model.reading == pass.reading;
  return run_with(
      p, p->request, pass,
      (struct driver_pass){.earlier = earlier, .ends_at_overflow = has_next || has_earlier});
}

static struct buffers_pass pass_after(const struct passes *p, const struct driver *d,
                                      struct buffers_pass pass) {
  return driver_is_follower(d) ? d->next_pass : choose_next_pass(p->request.options, d, pass);
}

/* Runs the passes that follow that of `best`, and returns the driver of the one to report.
 * Ranks other than 0 serve all readings here. */
static struct driver *finish_reading(const struct passes *p, struct driver *best,
                                     struct buffers_pass pass) {
  if (best == NULL)
    return NULL;
  for (pass = pass_after(p, best, pass); pass.bound != 0;) {
    struct driver *d = run_pass(p, pass, best);
    if (d == NULL)
      break;
    pass = pass_after(p, d, pass);
    const bool is_better = rank_of_pass(d) >= rank_of_pass(best);
    if (!is_better)
      driver_print_resume(d);
    discard(p, is_better ? best : d);
    best = is_better ? d : best;
  }
  if (best->plan.tests_guesses && readings_has_run(best))
    readings_blame_guesses(best);
  return best;
}

/* A checkpoint of a later reading stands for a proof in all earlier ones. */
static struct driver *test_guesses(const struct passes *p, struct driver *d,
                                   enum ts_reading reading) {
  while (readings_have_work(d)) {
    reading = ts_next_reading(d->loaded.model->weak, reading);
    if (reading == TS_READINGS)
      break;
    struct buffers_pass pass = buffers_first(p->request.options);
    pass.reading = reading;
    pass.omits_trails = readings_has_run(d);
    pass.omits_checkpoints = readings_has_run(d) || d->outcome->verdict != OUTCOME_VERIFIED;
    struct driver *tested = finish_reading(p, run_pass(p, pass, d), pass);
    struct driver *reported = readings_combine(d, tested);
    discard(p, reported == d ? tested : d);
    d = reported;
  }
  return d;
}

/* Checks the model of an earlier driver from its start, without weak memory and without output,
 * in this process alone. `deadline` may be 0. NULL if memory ran out. */
static struct driver *check_aside(const struct passes *p, const struct options *o,
                                  const struct driver *earlier, double deadline) {
  const struct driver_request request = {.options = o,
                                         .mode.skips_cycles = earlier->plan.mode.skips_cycles,
                                         .mode.skips_shortening = true,
                                         .mode.max_cores = earlier->plan.mode.max_cores,
                                         .mode.is_short_of_cores =
                                             earlier->plan.mode.is_short_of_cores};
  const struct driver_pass pass = {
      .earlier = earlier, .repeats_earlier = true, .deadline = deadline};
  return run_with(p, request, (struct buffers_pass){0}, pass);
}

/* Finds out whether the model fails without weak memory too. */
static void check_plainly(const struct passes *p, struct driver *weak) {
  const double now = clock_now(), spent = now - weak->job.stop.began;
  struct driver *d =
      check_aside(p, p->request.options, weak, now + MAX_OF(spent, PLAIN_SECONDS));
  if (d == NULL)
    return;
  weak->plain_sentence = outcome_text(d->outcome, outcome_print_sentence);
  if (weak->plain_sentence != NULL)
    weak->outcome->plain = (struct outcome_plain){weak->plain_sentence, d->outcome->verdict};
  if (d->outcome->verdict == OUTCOME_VIOLATED && !weak->why.reordering.is_direct)
    weak->why.reordering.sentence = NULL; /* it may have no part in the error */
  driver_close(d);
}

/* Runs all that follows the first pass, and returns the driver to report. */
static struct driver *finish_check(const struct passes *p, struct driver *first) {
  const struct buffers_pass pass = buffers_pass_of(first->plan.o);
  struct driver *d = finish_reading(p, first, pass);
  if (buffers_pass_of(p->request.options).reading == TS_READ_USUAL)
    d = test_guesses(p, d, (enum ts_reading)pass.reading);
  if (p->resumed != NULL && d != p->resumed)
    d->resumed = p->resumed;
  if (d->summary.shown == NULL || d->outcome->result == NULL)
    return d;
  driver_print_messages(d);
  if (d != p->resumed)
    d->outcome->totals.seconds = clock_now() - d->job.stop.began;
  if (d->outcome->verdict == OUTCOME_VIOLATED && !p->request.mode.skips_plain_check &&
      p->resumed == NULL)
    check_plainly(p, d);
  return d;
}

static void withdraw_unconfirmed(struct driver *d, const struct driver *) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++)
    if (d->job.tasks.at[i].is_done &&
        d->job.tasks.at[i].attempt->result.verdict == SEARCH_VERIFIED)
      tasks_doubt(&d->job.tasks, i,
                  "no error was found under the rules of the version that began the "
                  "search, but today's do not confirm that: leave out --resume");
}

/* Withdraws the proofs of a resumed search if they need a fresh check, and that disagrees. */
static void confirm_old_rules(const struct passes *p, struct driver *d) {
  if (d->summary.shown == NULL || d->job.tasks.n_done == 0 ||
      !old_checkpoint_has_old_rules(d->loaded.model, d->loaded.ts->shape))
    return;
  struct driver *fresh = check_aside(p, d->plan.o, d, 0);
  if (fresh == NULL || fresh->outcome->verdict != OUTCOME_VERIFIED)
    driver_revise(d, withdraw_unconfirmed, NULL);
  driver_close(fresh);
}

/* A checkpoint holds the options of its pass, so only the load tells whether others follow. */
static struct driver *resume(struct passes *p) {
  struct driver_request request = p->request;
  request.pass = &(struct driver_pass){0};
  p->resumed = p->run(&request);
  if (p->resumed == NULL)
    return NULL;
  confirm_old_rules(p, p->resumed);
  if (p->resumed->plan.config->model.memory_model == TS_SC)
    /* cppcheck-suppress returnDanglingLifetime; the driver copies the request and its pass */
    return p->resumed;
  struct buffers_options *typed = buffers_options_restore(
      p->resumed->plan.o, (unsigned)p->resumed->checkpoint.stage.chosen);
  if (typed == NULL) {
    driver_close(p->resumed);
    return NULL;
  }
  p->request.options = buffers_options_get(typed);
  struct driver *d = finish_check(p, p->resumed);
  buffers_options_close(typed);
  return d;
}

bool passes_are_needed(const struct driver_request *request) {
  const struct config config = config_resolve(request->options);
  return request->pass == NULL && request->options->problem[0] == '\0' &&
         (config.output.resume != NULL || config.model.memory_model != TS_SC);
}

struct driver *passes_run(const struct driver_request *request, driver_runner *run) {
  struct passes p = {.request = *request, .run = run};
  if (config_resolve(request->options).output.resume != NULL)
    return resume(&p);
  struct driver *first = run_pass(&p, buffers_first(request->options), NULL);
  return first == NULL ? NULL : finish_check(&p, first);
}
