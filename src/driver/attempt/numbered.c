/* numbered.c - numbered trail files. See numbered.h.
 *
 * Every search of a task starts at the same number, so a restarted search overwrites the files
 * of the earlier one.
 */
#include "driver/attempt/numbered.h"

#include "driver/attempt/replay.h"
#include "driver/output/outputs.h"
#include "driver/output/target.h"
#include "options/errors.h"

#include "report/format/number.h"
#include "report/trail/claim_end.h"
#include "ts/memory.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

/* `cairn spin` sets trail_stem, and gets pan's names, such as model.pml3.trail. Otherwise the
 * name derives from that of the ordinary trail, and tasks after the first add ".property-N". */
static void name_file(const struct numbered *n, long number, char path[static PATH_MAX]) {
  const struct driver_mode *mode = &n->plan->mode;
  char infix[48] = "";
  if (mode->trail_stem != NULL) {
    if (number > 0)
      snprintf(infix, sizeof infix, "%ld", number);
    snprintf(path, PATH_MAX, "%s%s.%s", mode->trail_stem, infix, mode->trail_suffix);
    return;
  }
  const int length = n->n_taken > 0 ? snprintf(infix, sizeof infix, "-%u", n->n_taken + 1) : 0;
  if (n->task > 0)
    snprintf(infix + length, sizeof infix - (size_t)length, ".property-%u", n->task + 1);
  rerun_numbered(n->rerun, infix, number, path, PATH_MAX);
}

/* Passes over the names of another check's trails. One check may have any kinds of errors. */
static void choose_file(struct numbered *n, long number, char path[static PATH_MAX]) {
  const struct trailfile trail = outputs_trail(n->plan, n->loaded, n->rerun, n->outcome);
  name_file(n, number, path);
  while (n->plan->mode.trail_stem == NULL && rerun_is_taken(n->rerun, path, &trail)) {
    n->n_taken++;
    name_file(n, number, path);
  }
}

/* Errors of a claim that differ only in the step after the violation have the same trail. */
static bool is_repeated(struct numbered *n, const struct trailfile *t) {
  const struct search_trail *run = &t->error.trail;
  if (t->error.kind != SEARCH_CLAIM || n->plan->mode.trail_stem != NULL ||
      ts_trail_requests(n->ts) != NULL || t->paths.n > 0)
    return false;
  n->seen.budget = n->loaded->budget;
  uint32_t *count = fingerprints_at(&n->seen, (const uint8_t *)run->event,
                                    run->n_events * (uint32_t)sizeof *run->event, run->initial);
  return count != NULL && (*count)++ > 0;
}

/* Writes a trail of `ts`, whose events may refer to paths. The search may still be running, so
 * a model with memory outside its states is not replayed. */
static bool write_file(struct numbered *n, const char *path, const struct ts *ts,
                       const struct search_error *error, struct ts_paths paths,
                       char why[static TARGET_MESSAGE_SIZE]) {
  struct trailfile trail = outputs_trail(n->plan, n->loaded, n->rerun, n->outcome);
  trail.fairness = n->fairness;
  trail.error = *error;
  trail.paths = paths;
  if (ts->memory != NULL || ts->stateful != NULL || ts->is_serial)
    ts = NULL;
  else
    claim_end_trim(ts, &trail.error, n->loaded->budget);
  const bool repeats = is_repeated(n, &trail);
  if (repeats)
    n->n_repeated++;
  if (repeats || outputs_save_trail(path, &trail, ts, n->loaded->budget))
    return true;
  snprintf(why, TARGET_MESSAGE_SIZE, "%.400s: %s", path, strerror(errno));
  return false;
}

/* Writes the trail, as a run of the model without reductions. On failure, returns false with
 * the reason in `why`. */
static bool save(struct numbered *n, const char *path, const struct search_error *error,
                 char why[static TARGET_MESSAGE_SIZE]) {
  const struct plan *plan = n->plan;
  const struct target target = {
      OPTIONS, path, plan->mode.trail_stem != NULL ? &outfile_pan_trail : &outfile_trail,
      plan->config->output.forces};
  if (error->trail.initial == TS_NONE) {
    snprintf(why, TARGET_MESSAGE_SIZE, "the search could not rebuild the run");
    return false;
  }
  if (plan->mode.keeps_trails && access(path, F_OK) == 0) {
    snprintf(why, TARGET_MESSAGE_SIZE, "%.400s exists", path);
    return false;
  }
  if (target_refused(&target, plan->loaded->arena, why))
    return false;
  if (n->replay == NULL || !replay_is_needed(n->replay))
    return write_file(n, path, n->ts, error, n->outcome->paths, why);
  struct replay replay = {.variants = n->replay->variants,
                          .searched = n->replay->searched,
                          .claim = n->replay->claim,
                          .found = error};
  struct search_result result = {.error = *error};
  bool is_written = false;
  snprintf(why, TARGET_MESSAGE_SIZE, "the run does not replay without reductions");
  replay_hand_over(n->replay, &replay);
  if (replay_translate(&replay, n->ts, &error->trail) == REPLAY_FINE) {
    replay_swap(&replay, &result);
    is_written = write_file(n, path, replay.system.base, &result.error, replay.paths, why);
    replay_swap(&replay, &result);
  }
  replay_hand_over(&replay, n->replay);
  replay_close(&replay);
  return is_written;
}

/* Only the first failure causes a warning here. */
void numbered_write(void *context, long number, const struct search_error *error) {
  struct numbered *n = context;
  char path[PATH_MAX], why[TARGET_MESSAGE_SIZE];
  const long n_repeated = n->n_repeated;
  if (n->plan->mode.withheld_trail != NULL) {
    *n->plan->mode.withheld_trail = true;
    return;
  }
  number -= n_repeated;
  choose_file(n, number, path);
  if (!save(n, path, error, why)) {
    if (n->lost++ > 0)
      return;
    fputs("warning: a trail is not written: ", n->plan->o->messages);
    fail_print_clean(n->plan->o->messages, why);
    fputc('\n', n->plan->o->messages);
    return;
  }
  if (n->n_repeated > n_repeated)
    return;
  n->min = n->written == 0 || number < n->min ? number : n->min;
  n->max = n->written == 0 || number > n->max ? number : n->max;
  n->written++;
  if (n->plan->mode.trail_written != NULL)
    n->plan->mode.trail_written(n->plan->mode.context, path);
}

static void note_error(void *context, const struct search_error *error, uint64_t depth) {
  const struct numbered *n = context;
  n->plan->mode.error_found(n->plan->mode.context, n->ts->shape, error, depth);
}

void numbered_attach(struct numbered *n, struct search_options *search) {
  const struct config *config = n->plan->config;
  n->fairness = n->plan->search.fairness;
  if (n->is_wanted || config->output.writes_all_trails || config->output.trail != NULL ||
      n->plan->mode.trail_stem != NULL)
    search->trails =
        (struct search_trail_options){numbered_write, n, config->output.writes_all_trails,
                                      n->plan->mode.error_found == NULL ? NULL : note_error};
  if (n->plan->mode.search_begins != NULL)
    n->plan->mode.search_begins(n->plan->mode.context);
}

static void print_name(const struct numbered *n, const char *before, long number) {
  char path[PATH_MAX];
  name_file(n, number, path);
  fputs(before, n->plan->o->messages);
  fail_print_clean(n->plan->o->messages, path);
}

void numbered_report(const struct numbered *n) {
  const struct options *o = n->plan->o;
  if (n->lost > 1)
    fprintf(o->messages, "warning: %s trails were not written\n", number_grouped(n->lost).at);
  if (n->written == 0 || n->plan->mode.trail_stem != NULL || n->plan->config->output.is_quiet)
    return;
  print_name(n, "note: wrote ", n->min);
  if (n->max > n->min)
    print_name(n, " to ", n->max);
  fputc('\n', o->messages);
}
