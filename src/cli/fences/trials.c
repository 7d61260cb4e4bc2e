/* trials.c - checks the model with given sets of fences. See fences.h. */
#include "cli/fences/fences.h"

#include "cli/check/side_by_side.h"
#include "driver/driver.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "report/result/junit.h"
#include "report/result/weak_memory.h"
#include "report/trail/why.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* ---- in the child ---- */

/* CHILD_PROPERTIES gets the strength, '?' if an error rests on a guess or else a blank, and a
 * digit with the rating of each place. */
static void describe(const struct child *child, struct driver *d, FILE *const *text) {
  const struct driver_result *result = driver_result(d);
  const struct outcome *outcome = result->outcome;
  const struct ts_weak *weak = outcome_weak_memory(outcome);
  const uint8_t *rating = outcome->why == NULL ? NULL : outcome->why->reordering.rating;
  uint32_t strength = outcome->verdict == OUTCOME_VERIFIED ? FENCES_PROVED : 0;
  if (result->passes_within_bound)
    strength = weak->bound;
  fprintf(text[CHILD_PROPERTIES], "%u%c", strength, outcome->guess_option != NULL ? '?' : ' ');
  for (uint32_t i = 0; rating != NULL && i < weak->places.n; i++)
    fputc('0' + rating[i], text[CHILD_PROPERTIES]);
  if (!child->is_trial)
    driver_print(d, text[CHILD_REPORT]);
  if (child->wants_json)
    driver_print_json(d, text[CHILD_JSON]);
  struct outcome titled = *outcome;
  titled.model = child->title;
  junit_write_suite(&titled, text[CHILD_JUNIT]);
}

static const struct child_hooks hooks = {.describe = describe};

/* ---- in the parent ---- */

/* --time is for the whole command. A trial that comes too late gets a moment. */
static const struct options *options_for(struct fence_search *s, const bool *set,
                                         bool is_trial) {
  static const double MOMENT = 0.001;
  const struct ts_weak *weak = s->weak;
  struct options *o = ARENA_NEW(s->arena, struct options);
  *o = *s->o;
  const size_t most_added = (size_t)weak->places.n + 1; /* with --fail-fast */
  o->given = ARENA_ARRAY(s->arena, o->n_given + most_added, struct option_given);
  memcpy(o->given, s->o->given, o->n_given * sizeof *o->given);
  options_remove(o, OPTION_FIND_FENCES);
  options_remove(o, OPTION_QUIET);
  if (is_trial) {
    options_remove(o, OPTION_TRAIL);
    options_remove(o, OPTION_EXPECT);
  }
  if (!o->value[OPTION_FAIL_FAST].given && !o->value[OPTION_EXPECT].given)
    options_add(o, "--fail-fast");
  for (uint32_t i = 0; i < weak->places.n; i++)
    if (set[i] != weak->places.at[i].is_fenced)
      options_add(o, arena_printf(s->arena, "--%s=%s", set[i] ? "fence" : "no-fence",
                                  weak->places.at[i].name));
  struct option_value *time = &o->value[OPTION_TIME];
  if (time->seconds > 0) {
    time->seconds -= clock_now() - s->began;
    time->seconds = MAX_OF(time->seconds, MOMENT);
  }
  /* A child copies its options, but not this list, before it frees s->arena. */
  options_give_sources(o, s->loaded.arena, *arena_sources(s->loaded.arena));
  return o;
}

/* A pass in JUnit must not be taken for one of the model as it is. */
static const char *title_for(const struct fence_search *s, const bool *set) {
  const char *title = s->asked != NULL ? s->asked->title : s->loaded.path;
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (set[i] && !s->weak->places.at[i].is_fenced)
      title = arena_printf(s->arena, "%s --fence %s", title, s->weak->places.at[i].name);
  return title;
}

static struct child child_for(struct fence_search *s, const bool *set, bool is_trial) {
  return (struct child){
      .o = options_for(s, set, is_trial),
      .title = title_for(s, set),
      .label = s->loaded.path,
      .hooks = &hooks,
      .is_trial = is_trial,
      .test_suffix = s->asked == NULL || is_trial ? NULL : s->asked->test_suffix,
      .wants_json = s->asked != NULL ? s->asked->wants_json : s->o->value[OPTION_JSON].given};
}

static bool omits_initial_fence(const struct fence_search *s, const bool *set) {
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (s->weak->places.at[i].is_fenced && !set[i])
      return true;
  return false;
}

/* NULL after a message. Some constructs are refused unless a fence comes before them, and a
 * trial without that fence is only undecided. */
static const struct fence_trial *read_reply(struct fence_search *s, const struct child *child,
                                            const bool *set) {
  if (child->head.verdict == OUTCOME_REJECTED && !omits_initial_fence(s, set)) {
    loaded_fail(&s->loaded, EXIT_INVALID, "%s", child->text[CHILD_SENTENCE]);
    return NULL;
  }
  struct fence_trial *trial = ARENA_NEW(s->arena, struct fence_trial);
  char *digits = NULL;
  *trial = (struct fence_trial){
      .set = set,
      .verdict = child->head.verdict,
      .strength = (uint32_t)strtoul(child->text[CHILD_PROPERTIES], &digits, 10),
      .child = child};
  trial->rests_on_guess = *digits == '?';
  if (strlen(digits) == s->weak->places.n + (size_t)1) {
    uint8_t *rating = ARENA_ARRAY(s->arena, s->weak->places.n + 1, uint8_t);
    for (uint32_t i = 0; i < s->weak->places.n; i++)
      rating[i] = (uint8_t)(digits[i + 1] - '0');
    trial->rating = rating;
  }
  *ARENA_PUSH(s->arena, &s->trials) = trial;
  return trial;
}

static bool run_all(struct fence_search *s, struct child *child, const bool *const *set,
                    uint32_t n, const struct fence_trial **trial) {
  struct side_by_side *checks =
      side_by_side_open(s->o, (struct children){child, n, n}, SIDE_BY_SIDE_ALL, s->arena);
  bool fine = true;
  for (uint32_t i = 0; i < n && fine; i++) {
    trial[i] = NULL;
    if (side_by_side_next(checks))
      trial[i] = read_reply(s, &child[i], set[i]);
    else
      loaded_fail(&s->loaded, EXIT_INCONCLUSIVE, "no process could be started: %s",
                  strerror(errno));
    fine = trial[i] != NULL;
  }
  side_by_side_close(checks);
  return fine;
}

bool fences_try(struct fence_search *s, const bool *const *set, uint32_t n,
                const struct fence_trial **trial) {
  struct child *child = ARENA_ARRAY(s->arena, n + 1, struct child);
  for (uint32_t i = 0; i < n; i++)
    child[i] = child_for(s, set[i], true);
  return run_all(s, child, set, n, trial);
}

const struct fence_trial *fences_show(struct fence_search *s, const bool *set) {
  struct child *child = ARENA_NEW(s->arena, struct child);
  const struct fence_trial *trial = NULL;
  *child = child_for(s, set, false);
  return run_all(s, child, &set, 1, &trial) ? trial : NULL;
}
