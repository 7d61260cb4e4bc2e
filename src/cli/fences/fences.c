/* fences.c - `cairn check --find-fences`: loads the model, has the fences chosen, and reports
 * them. The exit status is that of the check with these fences. */
#include "cli/fences/fences.h"

#include "cli/command.h"
#include "cli/common/json_head.h"
#include "cli/common/option_file.h"
#include "options/errors.h"
#include "options/shell_quote.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "report/result/junit.h"
#include "report/result/weak_memory.h"

#include <string.h>

static bool is_added(const struct fence_search *s, uint32_t place) {
  return s->need[place] != FENCE_ABSENT && s->weak->places.at[place].kind != TS_WRITTEN_FENCE;
}

static bool is_doubtful(enum fence_need need) {
  return need == FENCE_FOR_PROOF || need == FENCE_UNDECIDED;
}

static bool is_for_guess(enum fence_need need) {
  return need == FENCE_FOR_GUESS;
}

static bool is_unneeded(enum fence_need need) {
  return need == FENCE_UNNEEDED;
}

static bool is_present(enum fence_need need) {
  return need != FENCE_ABSENT;
}

static uint32_t count_added(const struct fence_search *s) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    n += is_added(s, i) ? 1 : 0;
  return n;
}

/* True if some place lies in an atomic sequence, where no fence was tried. */
static bool skips_sequences(const struct fence_search *s) {
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (s->weak->places.at[i].is_in_sequence)
      return true;
  return false;
}

/* The verdict line without its first word. */
static const char *sentence_of(const struct fence_search *s) {
  const char *result = s->result->child->text[CHILD_SENTENCE];
  const uint32_t n = count_added(s);
  if (fences_has_failed(s->result))
    return arena_printf(s->arena, "no set of fences%s makes the model pass: %s",
                        skips_sequences(s) ? " outside atomic sequences" : "", result);
  if (n == 0)
    return arena_printf(s->arena, "without more fences, %s", result);
  return arena_printf(s->arena, "with %u more fence%s, %s", n, number_plural(n), result);
}

/* ---- text ---- */

static const char *place_text(const struct fence_search *s, uint32_t i) {
  static const char *const remark[] = {
      [FENCE_ABSENT] = "",
      [FENCE_NEEDED] = "",
      [FENCE_FOR_GUESS] = "; needed unless the guesses are right",
      [FENCE_FOR_PROOF] = "; without it there is no proof, but no error was found",
      [FENCE_UNDECIDED] = "; whether it is needed is undecided",
      [FENCE_UNNEEDED] = ""};
  const struct ts_fence_place *place = &s->weak->places.at[i];
  return arena_printf(s->arena, "%s:%u  %s%s  (place %s%s)", place->position.file,
                      place->position.line,
                      place->is_in_sequence ? "the atomic sequence with " : "", place->text,
                      place->name, remark[s->need[i]]);
}

/* The added fences as a value for --fence. */
static const char *added_names(const struct fence_search *s) {
  const char *names = "";
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (is_added(s, i))
      names = arena_printf(s->arena, "%s%s%s", names, *names == '\0' ? "" : ",",
                           s->weak->places.at[i].name);
  return names;
}

/* The short form of the report: a line for each fence to add or to leave out. */
static const char *summary_of(const struct fence_search *s) {
  const char *text = "";
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (is_added(s, i) || is_unneeded(s->need[i]))
      text =
          arena_printf(s->arena, "%s    %s %s\n", text,
                       is_added(s, i) ? "put fence() after" : "not needed:", place_text(s, i));
  return text;
}

static void print_added(const struct fence_search *s) {
  uint32_t n_stores = 0;
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    n_stores +=
        s->weak->places.at[i].kind == TS_AFTER_STORE && !s->weak->places.at[i].is_doubted ? 1
                                                                                          : 0;
  printf("\nthe model has %u store%s; put fence() after:\n", n_stores, number_plural(n_stores));
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (is_added(s, i))
      printf("  %s\n", place_text(s, i));
  printf("--fence %s adds %s without changing the text\n",
         shell_quote(s->arena, added_names(s)), count_added(s) == 1 ? "it" : "them");
}

/* Prints the fences of the text that have such a need. */
static void print_written(const struct fence_search *s, const char *heading,
                          bool (*is_listed)(enum fence_need)) {
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (is_listed(s->need[i]) && !is_added(s, i)) {
      fputs(heading, stdout);
      heading = "";
      printf("  %s\n", place_text(s, i));
    }
}

static const char *after_first_line(const char *text) {
  const char *end = strchr(text, '\n');
  return end == NULL ? "" : end + 1;
}

/* A violation is followed by the whole report, for the model with every fence. */
static void print_result(const struct fence_search *s) {
  const struct child *child = s->result->child;
  outcome_print_word(s->result->verdict, stdout, config_color(s->o, stdout));
  printf("%s\n", sentence_of(s));
  if (s->result->verdict != OUTCOME_VIOLATED || s->o->value[OPTION_QUIET].given)
    fputs(child->text[CHILD_UNMET], stdout);
  fputs(child->text[CHILD_REMARKS], s->o->value[OPTION_QUIET].given ? stderr : stdout);
  if (s->o->value[OPTION_QUIET].given)
    return;
  if (fences_has_failed(s->result)) {
    fputs(after_first_line(child->text[CHILD_REPORT]), stdout);
    return;
  }
  if (count_added(s) > 0)
    print_added(s);
  print_written(s, "\nthese fences are not needed under this memory model:\n", is_unneeded);
  print_written(s, "\nthese fences are needed unless the guesses are right:\n", is_for_guess);
  print_written(s, "\nthese fences may not be needed:\n", is_doubtful);
  if (s->result->strength != 0 && s->result->strength != FENCES_PROVED)
    fputs("\nfences that only keep the buffers short may give a proof, for a program that has "
          "them: try --fence all\n",
          stdout);
  printf("\nchecks      %u in %.2f s", s->trials.n, clock_now() - s->began);
  if (s->n_skipped > 0)
    printf(", and %u more decided by earlier counterexamples", s->n_skipped);
  putchar('\n');
  weak_memory_print(s->weak, stdout);
}

/* ---- JSON ---- */

static void write_places(const struct fence_search *s, struct json *json, const char *key,
                         bool are_added, bool (*is_listed)(enum fence_need)) {
  json_open_array(json, key, false);
  for (uint32_t i = 0; i < s->weak->places.n; i++)
    if (is_added(s, i) == are_added && is_listed(s->need[i]))
      weak_memory_write_place(&s->weak->places.at[i], json);
  json_close_array(json);
}

static void write_json(void *search, FILE *out) {
  const struct fence_search *s = search;
  struct json json;
  json_begin_with_head(&json, out, s->loaded.path);
  json_put_string(&json, "verdict", outcome_verdict_name(s->result->verdict));
  json_put_string(&json, "message", sentence_of(s));
  write_places(s, &json, "fences", true, is_present);
  write_places(s, &json, "doubtful_fences", true, is_doubtful);
  write_places(s, &json, "fences_for_guesses", true, is_for_guess);
  write_places(s, &json, "needed_for_guesses", false, is_for_guess);
  write_places(s, &json, "unneeded", false, is_unneeded);
  write_places(s, &json, "maybe_unneeded", false, is_doubtful);
  json_put_unsigned(&json, "checks", s->trials.n);
  json_put_document(&json, "check", s->result->child->text[CHILD_JSON]);
  json_close_object(&json);
  json_end(&json);
}

/* ---- JUnit ---- */

static void write_junit(void *search, FILE *out) {
  const struct fence_search *s = search;
  const char *suite = s->result->child->text[CHILD_JUNIT];
  const struct outcome lost = {
      .model = s->loaded.path, .verdict = OUTCOME_INCONCLUSIVE, .reason = sentence_of(s)};
  junit_begin(out);
  fputs(suite, out);
  if (*suite == '\0')
    junit_write_suite(&lost, out);
  junit_end(out);
}

/* ---- the reply of a child process ---- */

static void reply_with_result(const struct fence_search *s) {
  static const enum child_text kept[] = {CHILD_UNMET,   CHILD_TRAIL_COMMAND, CHILD_WITNESSES,
                                         CHILD_REMARKS, CHILD_JSON,          CHILD_JUNIT};
  s->asked->head = s->result->child->head;
  s->asked->head.seconds = s->asked->head.elapsed = clock_now() - s->began;
  fputs(sentence_of(s), s->reply[CHILD_SENTENCE]);
  fputs(summary_of(s), s->reply[CHILD_REMARKS]);
  fputs(added_names(s), s->reply[CHILD_PROPERTIES]);
  for (size_t i = 0; i < COUNT_OF(kept); i++)
    fputs(s->result->child->text[kept[i]], s->reply[kept[i]]);
}

static void reply_with_failure(const struct fence_search *s, int status) {
  const struct outcome failed = {
      .version = CAIRN_VERSION,
      .model = s->loaded.path,
      .verdict = status == EXIT_INVALID ? OUTCOME_REJECTED : OUTCOME_INCONCLUSIVE,
      .reason = s->loaded.why != NULL ? s->loaded.why : search_limit_text(SEARCH_MEMORY)};
  s->asked->head = (struct child_head){.verdict = failed.verdict, .status = status};
  fputs(failed.reason, s->reply[CHILD_SENTENCE]);
  outcome_write_json(&failed, s->reply[CHILD_JSON]);
}

/* ---- the command ---- */

/* Without a result, it only tests that the files can be written. */
static bool write_files(struct fence_search *s) {
  const struct option_value *v = s->o->value;
  return (!v[OPTION_JSON].given ||
          write_option_file(&s->loaded, OPTION_JSON, &outfile_json,
                            s->result == NULL ? NULL : write_json, s)) &&
         (!v[OPTION_JUNIT].given ||
          write_option_file(&s->loaded, OPTION_JUNIT, &outfile_junit,
                            s->result == NULL ? NULL : write_junit, s));
}

/* Trials ignore --expect, so the result gets a check with it. False after a message. */
static bool check_expectations(struct fence_search *s) {
  if (s->o->value[OPTION_EXPECT].given && s->result->child->is_trial)
    s->result = fences_show(s, s->result->set);
  return s->result != NULL;
}

static int find_fences(struct fence_search *s) {
  struct loaded *l = &s->loaded;
  uint32_t n = 0;
  const char *const *invariant = loaded_invariants(l, &n);
  if (!loaded_parse(l, invariant, n) || !write_files(s))
    return l->status;
  s->weak = l->model->weak;
  if (!fences_choose(s) || !check_expectations(s))
    return l->status;
  if (s->asked != NULL)
    reply_with_result(s);
  else if (!options_to_stdout(s->o, OPTION_JSON))
    print_result(s);
  fflush(stdout);
  if (!write_files(s))
    return l->status;
  return s->result->child->head.status;
}

static int find_guarded(struct fence_search *s) {
  jmp_buf on_exhausted;
  if (s->arena == NULL || setjmp(on_exhausted) != 0)
    return fail_with(EXIT_INCONCLUSIVE, "%s", search_limit_text(SEARCH_MEMORY));
  arena_guard_fallback(s->loaded.arena, &on_exhausted);
  arena_guard(s->arena, &on_exhausted);
  const int status = find_fences(s);
  arena_guard(s->arena, NULL);
  arena_guard_fallback(s->loaded.arena, NULL);
  return status;
}

static int run_search(struct fence_search s) {
  s.began = clock_now();
  clock_watch_signals();
  const bool has_started = loaded_start(&s.loaded, s.o);
  s.arena = has_started ? arena_open(s.loaded.budget, BUDGET_OTHER) : NULL;
  const int status = has_started ? find_guarded(&s) : s.loaded.status;
  if (s.asked != NULL && ftell(s.reply[CHILD_SENTENCE]) == 0)
    reply_with_failure(&s, status);
  if (s.arena != NULL)
    arena_close(s.arena);
  loaded_close(&s.loaded);
  return status;
}

int command_find_fences(const struct options *o) {
  return run_search((struct fence_search){.o = o});
}

static bool search_in_child(struct child *child, FILE *const *text) {
  struct options o = *child->o;
  o.messages = text[CHILD_MESSAGES];
  o.value[OPTION_JSON] = o.value[OPTION_JUNIT] = (struct option_value){0};
  o.cluster = NULL;
  run_search((struct fence_search){.o = &o, .asked = child, .reply = text});
  child->head.was_stopped = clock_stop_requested();
  return true;
}

const struct child_hooks fences_hooks = {.prepare = search_in_child};
