/* suite.c - finds the checks that the mutants get, and runs them on the model. See campaign.h.
 */
#include "cli/check/sizes.h"
#include "cli/check/test_comments.h"
#include "cli/fences/fences.h"
#include "cli/mutate/campaign.h"
#include "options/errors.h"

#include "base/capture.h"
#include "base/characters.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "report/format/outfile.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* A formula may confine the search to a small part of the states, so the search for deadlocks
 * gets only this many times as long, or else this many seconds; and this part of --time. */
static const double DEADLOCK_FACTOR = 10, DEADLOCK_SECONDS = 10, DEADLOCK_PART = 0.25;

/* ---- options ---- */

/* The list of options ends with OPTIONS. */
static void drop_options(struct arena *arena, struct options *o, const enum option *list) {
  const struct option_given *given = o->given, *end = given + o->n_given;
  for (; *list != OPTIONS; list++)
    o->value[*list] = (struct option_value){0};
  o->given = ARENA_ARRAY(arena, o->n_given + 1, struct option_given);
  for (o->n_given = 0; given < end; given++)
    if (o->value[given->option].given)
      o->given[o->n_given++] = *given;
}

static struct options for_safety(struct arena *arena, struct options o) {
  static const enum option claims[] = {OPTION_CLAIM,     OPTION_CLAIM_FILE, OPTION_LTL,
                                       OPTION_REACHABLE, OPTION_FAIRNESS,   OPTION_UNFAIR,
                                       OPTION_CYCLES,    OPTION_PROPERTY,   OPTIONS};
  drop_options(arena, &o, claims);
  o.value[OPTION_PROPERTY] =
      (struct option_value){.given = true, .text = "safety", .number = OPTIONS_SAFETY};
  return o;
}

/* A method that the user has named may not allow threads within one search. */
static void drop_own_options(struct arena *arena, struct options *o) {
  const enum option own[] = {OPTION_MUTANT,
                             OPTION_VERBOSE,
                             OPTION_JSON,
                             OPTION_SKIP,
                             OPTION_KNOWN,
                             OPTION_WRITE_BASELINE,
                             config_resolve(o).plan.is_manual ? OPTION_THREADS : OPTIONS,
                             OPTIONS};
  drop_options(arena, o, own);
}

static void derive_options(struct arena *arena, struct suite_check *k) {
  k->options = k->parsed->options;
  drop_own_options(arena, &k->options);
  mutant_give_files(k->parsed, arena, &k->options, (struct span){0}, NULL);
  k->detecting = for_safety(arena, k->options);
  k->detecting.value[OPTION_NO_DEADLOCK].given = true;
}

static bool is_definition(enum option option) {
  return option == OPTION_DEFINE || option == OPTION_VARY;
}

/* True if the command has the same option, or defines the same macro. */
static bool overrides(const struct options *command, const struct option_given *own) {
  if (!is_definition(own->option))
    return command->value[own->option].given &&
           options_entry(own->option)->kind != OPTION_TEXTS;
  const size_t n = strcspn(own->text, "=(");
  for (const struct option_given *g = command->given; g < command->given + command->n_given;
       g++)
    if (is_definition(g->option) && strcspn(g->text, "=(") == n &&
        strncmp(g->text, own->text, n) == 0)
      return true;
  return false;
}

/* The command's options, and those of a test line that `cairn mutate` takes. */
static struct options with_line(struct arena *arena, const struct options *command,
                                const struct options *line) {
  struct options o = *command;
  o.given = ARENA_ARRAY(arena, command->n_given + line->n_given + 2, struct option_given);
  for (uint32_t i = 0; i < command->n_given; i++)
    o.given[i] = command->given[i];
  for (const struct option_given *g = line->given; g < line->given + line->n_given; g++) {
    const struct option_entry *e = options_entry(g->option);
    if ((e->commands >> COMMAND_MUTATE & 1) && !overrides(command, g))
      options_add(&o, arena_printf(arena, "--%s%s%s", e->name, g->text == NULL ? "" : "=",
                                   g->text == NULL ? "" : g->text));
  }
  /* A check of formulas alone refuses the options about end states. */
  const struct option_value *v = o.value;
  if ((v[OPTION_NO_DEADLOCK].given || v[OPTION_END_QUEUES].given) &&
      (v[OPTION_LTL].given || v[OPTION_CLAIM].given || v[OPTION_PROPERTY].given))
    options_add(&o, "--property=safety");
  return o;
}

static bool are_same(const struct options *a, const struct options *b) {
  bool same = a->n_given == b->n_given;
  for (uint32_t i = 0; same && i < a->n_given; i++)
    same = a->given[i].option == b->given[i].option &&
           (a->given[i].text == NULL || strcmp(a->given[i].text, b->given[i].text) == 0);
  return same;
}

/* ---- child processes ---- */

/* True if one check includes a file that another might take for its default trail. */
static bool includes_trail_name(const struct campaign *c) {
  for (const struct parsed_model *p = c->parsed; p != NULL; p = p->earlier)
    for (const struct source *s = p->loaded.is_parsed ? *arena_sources(p->loaded.arena) : NULL;
         s != NULL; s = s->earlier)
      if (outfile_is_trail_name(s->name))
        return true;
  return false;
}

/* `seconds` is a limit beside --time, or 0. The child has no options afterwards. */
static bool run(struct campaign *c, struct child *child, struct options o, double seconds) {
  const double all = c->o->value[OPTION_TIME].seconds;
  if (all > 0)
    seconds = fmin(seconds > 0 ? seconds : all, search_seconds_until(c->began + all));
  if (seconds > 0)
    o.value[OPTION_TIME] = (struct option_value){.given = true, .text = "", .seconds = seconds};
  o.value[OPTION_FORCE].given &= !includes_trail_name(c);
  child->o = &o;
  child->title = child->label = c->loaded.path;
  const bool has_started = child_start(child, NULL);
  if (has_started)
    child_finish(child, c->loaded.arena);
  child->o = NULL;
  return has_started || loaded_fail(&c->loaded, EXIT_INCONCLUSIVE,
                                    "no process could be started: %s", strerror(errno));
}

/* A line with --find-fences stands for the check with the fences that the model needs: new ones
 * for each mutant would repair it. If the search fails, then so does that check. */
static bool add_found_fences(struct campaign *c, struct options *o) {
  struct child search = {.hooks = &fences_hooks, .test_suffix = ".test"};
  struct options own = *o;
  drop_own_options(c->loaded.arena, &own);
  if (!run(c, &search, own, 0))
    return false;
  if (*search.text[CHILD_PROPERTIES] != '\0')
    options_add(o, arena_printf(c->loaded.arena, "--fence=%s", search.text[CHILD_PROPERTIES]));
  return true;
}

/* ---- listing ---- */

/* Warnings are left to the check of the model. Errors are shown only if so wanted. */
static bool parse(struct campaign *c, struct parsed_model *p, bool shows_errors) {
  struct loaded *l = &p->loaded;
  struct capture messages;
  uint32_t n = 0;
  if (!capture_open(&messages))
    return loaded_exhausted(&c->loaded);
  p->options.messages = messages.out;
  bool ok = loaded_start(l, &p->options);
  if (ok) {
    arena_guard_fallback(l->arena, c->on_exhausted);
    l->color = c->loaded.color;
    l->how.mutations = &p->mutations;
    const char *const *invariant = loaded_invariants(l, &n);
    ok = loaded_parse(l, invariant, n) &&
         (l->model != NULL ||
          loaded_fail(l, EXIT_INVALID, "%s: only models in Promela and DVE can be mutated",
                      l->path));
  }
  capture_close(&messages);
  p->options.messages = c->o->messages;
  if (!ok && shows_errors) {
    fwrite(messages.text, 1, messages.size, c->o->messages);
    c->loaded.status = l->status;
  }
  capture_free(&messages);
  return ok;
}

/* False if the model is rejected with these options. */
static bool add_check(struct campaign *c, const struct options *o, const char *line,
                      const char *words) {
  struct arena *arena = c->loaded.arena;
  for (uint32_t i = 0; i < c->suite.n; i++)
    if (are_same(&c->suite.at[i].parsed->options, o))
      return true;
  struct parsed_model *p = ARENA_NEW(arena, struct parsed_model);
  *p = (struct parsed_model){.options = *o, .earlier = c->parsed};
  c->parsed = p;
  if (!parse(c, p, line == NULL)) {
    p->mutations.n = 0;
    return false;
  }
  struct loaded *l = &p->loaded;
  mutation_select(&p->mutations, l->model);
  if (l->language->index != NULL)
    l->language->index(arena_open_nested(l->arena), l->source, &l->how, &p->symbols);
  struct suite_check *k = ARENA_PUSH(arena, &c->suite);
  *k = (struct suite_check){.parsed = p, .line = line, .words = words};
  derive_options(arena, k);
  return true;
}

/* A value of --expect that is not for a proof, or NULL. */
static const char *other_expectation(const struct options *o) {
  uint32_t cursor = 0;
  const char *text = NULL;
  while ((text = options_next(o, OPTION_EXPECT, &cursor)) != NULL &&
         strcmp(options_expected_verdict(text), "verified") == 0)
    continue;
  return text;
}

static struct options no_options(const struct campaign *c) {
  return (struct options){.program = c->o->program,
                          .given = ARENA_NEW(c->loaded.arena, struct option_given)};
}

/* A pipe could not be read a second time. */
static struct children read_lines(struct campaign *c) {
  static const enum option properties[] = {OPTION_CLAIM,     OPTION_CLAIM_FILE,
                                           OPTION_LTL,       OPTION_REACHABLE,
                                           OPTION_INVARIANT, OPTION_PROPERTY};
  const struct options none = no_options(c);
  struct children lines = {0};
  if (!options_any_given(c->o, properties, COUNT_OF(properties)))
    test_comments_read(c->loaded.arena, &none, c->loaded.path, &lines);
  return lines;
}

static const char *definitions_of(struct arena *arena, const struct options *o) {
  struct characters text = {0};
  for (uint32_t i = 0; i < o->n_given; i++)
    if (is_definition(o->given[i].option))
      characters_printf(arena, &text, "\n%s", o->given[i].text);
  return characters_text(&text);
}

/* A line that cannot be read may have further macros after its mistake. */
static void note_unusable(struct campaign *c, const struct child *line) {
  struct arena *arena = c->loaded.arena;
  const char *definitions = line->words;
  if (line->o->problem[0] == '\0') {
    const struct options o = with_line(arena, c->loaded.o, line->o);
    definitions = definitions_of(arena, &o);
  } else if (strstr(line->words, "-D") == NULL && strstr(line->words, "--define") == NULL &&
             strstr(line->words, "--vary") == NULL) {
    definitions = definitions_of(arena, c->loaded.o);
  }
  *ARENA_PUSH(arena, &c->failed) = (struct failed_line){line->label, definitions};
}

/* False, after an error, if there is a baseline: a gate must not get weaker unseen. */
static bool leave_out(struct campaign *c, const char *line, const char *why, bool is_wrong) {
  if (is_wrong && (c->o->value[OPTION_KNOWN].given || c->o->value[OPTION_WRITE_BASELINE].given))
    return loaded_fail(&c->loaded, EXIT_INVALID,
                       "%s: a baseline needs this test line to pass: %s", line, why);
  fprintf(c->o->messages, "%s: warning: this test line is left out: %s\n", line, why);
  return true;
}

static const char partly_proved[] = "it expects a proof of only some of its properties";
static const char refines[] = "cairn mutate does not support --refines";

/* Adds the checks of the lines, or without lines that of the command, for each size. The lines
 * with which the model is rejected get a `problem`. */
static bool add_checks(struct campaign *c, const struct children *lines, const char **problem) {
  struct arena *arena = c->loaded.arena;
  struct sizes sizes = {0};
  const char *why = sizes_read(&sizes, c->loaded.o, arena);
  if (why != NULL)
    return loaded_fail(&c->loaded, EXIT_INVALID, "%s", why);
  for (uint32_t size = 0; size == 0 || size < sizes.n; size++) {
    struct options command = *c->loaded.o;
    const char *values = sizes.n > 1 ? sizes_label(&sizes, size) : "";
    if (sizes.n > 1)
      sizes_apply(&sizes, size, &command);
    if (lines == NULL && !add_check(c, &command, NULL, values))
      return false;
    for (uint32_t i = 0; lines != NULL && i < lines->n; i++) {
      const struct child *line = &lines->at[i];
      const char *other = other_expectation(line->o);
      if (line->o->problem[0] != '\0') {
        problem[i] = line->o->problem;
      } else if (line->o->value[OPTION_REFINES].given) {
        problem[i] = other == NULL ? refines : NULL;
      } else if (other != NULL) {
        problem[i] = strchr(other, '=') == NULL ? NULL : partly_proved;
      } else {
        struct options o = with_line(arena, &command, line->o);
        if (line->o->value[OPTION_FIND_FENCES].given && options_have_weak_memory(&o) &&
            !add_found_fences(c, &o))
          return false;
        const char *words =
            sizes.n > 1 ? arena_printf(arena, "%s (%s)", line->words, values) : line->words;
        if (!add_check(c, &o, line->label, words))
          problem[i] = "the model is rejected with its options; cairn test shows why";
      }
    }
  }
  return true;
}

/* The command's own check takes over if all lines fail, so its mutants need numbers too. */
static void parse_without_lines(struct campaign *c) {
  const uint32_t n = c->suite.n;
  const char *problem = NULL;
  const struct options none = no_options(c);
  struct child empty = {.o = &none, .label = "", .words = ""};
  add_checks(c, &(struct children){&empty, 1, 1}, &problem);
  c->suite.n = n;
}

bool suite_read(struct campaign *c) {
  const struct children lines = read_lines(c);
  const char **problem = ARENA_ARRAY(c->loaded.arena, lines.n + 1, const char *);
  if (!add_checks(c, &lines, problem))
    return false;
  if (c->suite.n > 0)
    parse_without_lines(c);
  else if (!add_checks(c, NULL, NULL))
    return false;
  for (uint32_t i = 0; i < lines.n; i++) {
    const bool is_wrong =
        problem[i] != NULL && problem[i] != partly_proved && problem[i] != refines;
    if (is_wrong)
      note_unusable(c, &lines.at[i]);
    if (problem[i] != NULL && !leave_out(c, lines.at[i].label, problem[i], is_wrong))
      return false;
  }
  return true;
}

/* ---- the model's own verdict ---- */

static bool shows_verdicts(const struct campaign *c) {
  return !options_to_stdout(c->o, OPTION_JSON) && !c->o->value[OPTION_QUIET].given;
}

/* True unless the deadlocks of the last check's model are errors that no check looks for. */
static bool covers_deadlocks(struct arena *arena, const struct check_suite *passed) {
  const struct options own = for_safety(arena, passed->at[passed->n - 1].options);
  for (const struct suite_check *k = passed->at; k < passed->at + passed->n; k++) {
    const struct options other = for_safety(arena, k->options);
    if (!k->model.head.skips_deadlocks && are_same(&own, &other))
      return true;
  }
  return false;
}

/* A mutant's deadlock is new only if the model has none. */
static bool add_deadlocks(struct campaign *c, struct check_suite *passed) {
  struct suite_check k = passed->at[passed->n - 1];
  const double all = c->o->value[OPTION_TIME].seconds,
               seconds = fmax(DEADLOCK_SECONDS, DEADLOCK_FACTOR * k.model.head.elapsed);
  k.options = for_safety(c->loaded.arena, k.options);
  k.options.value[OPTION_TRAIL] = k.options.value[OPTION_FAIL_VACUOUS] =
      (struct option_value){0};
  k.is_for_deadlocks = true;
  k.model = (struct child){.hooks = &mutant_hooks, .skips_shortening = true};
  if (!run(c, &k.model, k.options, all > 0 ? fmin(seconds, DEADLOCK_PART * all) : seconds))
    return false;
  if (k.model.head.verdict != OUTCOME_VERIFIED) {
    fprintf(c->o->messages,
            "note: new deadlocks are not looked for, since with --property safety the model is "
            "%s: %s\n",
            outcome_verdict_name(k.model.head.verdict), k.model.text[CHILD_SENTENCE]);
    return true;
  }
  k.model.text[CHILD_PROPERTIES] = PROPERTY_DEADLOCKS "\n";
  *ARENA_PUSH(c->loaded.arena, passed) = k;
  if (shows_verdicts(c))
    puts("    the model has no deadlock, so a new one counts as noticed");
  return true;
}

static void print_title(const struct suite_check *k) {
  if (k->line != NULL)
    printf("%s: cairn test:%s%s\n", k->line, *k->words == '\0' ? "" : " ", k->words);
  else if (*k->words != '\0')
    printf("%s\n", k->words);
}

/* Most warnings concern the model, whatever the check. */
static void show_messages(const struct suite_check *k, const struct check_suite *passed) {
  for (uint32_t i = 0; i < passed->n; i++)
    if (strcmp(passed->at[i].model.text[CHILD_MESSAGES], k->model.text[CHILD_MESSAGES]) == 0)
      return;
  child_show_messages(&k->model);
}

static bool fail(struct campaign *c, const struct suite_check *k) {
  const int status = k->model.head.status;
  if (!options_to_stdout(c->o, OPTION_JSON) && k->model.head.verdict != OUTCOME_VERIFIED) {
    print_title(k);
    fputs(k->model.text[CHILD_REPORT], stdout);
  }
  fflush(stdout);
  c->loaded.status = EXIT_INVALID;
  return status != EXIT_INVALID &&
         loaded_fail(&c->loaded, status == EXIT_INCONCLUSIVE ? EXIT_INCONCLUSIVE : EXIT_INVALID,
                     "%s must pass %s before it can be mutated%s", c->loaded.path,
                     k->line == NULL ? "cairn check" : "its test lines",
                     k->line == NULL ? "" : "; to do without them, name a property");
}

/* The parsed model lacks weak memory, so a copy finds the statements that the options name. */
static bool find_marks(struct campaign *c, struct parsed_model *p) {
  struct loaded original = p->loaded, copy;
  struct weak_marks marks = {0};
  if (original.weak.fence.n + original.weak.no_fence.n + original.weak.locked.n == 0)
    return true;
  original.how.mutations = NULL;
  original.weak.noted = &marks;
  const bool ok = loaded_copy(&copy, &original, true);
  for (uint32_t i = 0; ok && i < marks.n; i++)
    *ARENA_PUSH(c->loaded.arena, &p->marks) = marks.at[i];
  loaded_close_copy(&copy);
  return ok || loaded_fail(&c->loaded, copy.status, "%s", copy.why);
}

/* Appends the check to `passed`, unless it is that of a test line that fails. */
static bool verify(struct campaign *c, struct suite_check k, struct check_suite *passed) {
  k.model =
      (struct child){.hooks = &model_hooks, .test_suffix = k.line == NULL ? NULL : ".test"};
  if (!run(c, &k.model, k.options, 0))
    return false;
  const enum outcome_verdict verdict = c->verdict = k.model.head.verdict;
  if (k.line != NULL && (verdict == OUTCOME_VIOLATED || verdict == OUTCOME_REJECTED)) {
    *ARENA_PUSH(c->loaded.arena, &c->failed) =
        (struct failed_line){k.line, definitions_of(c->loaded.arena, &k.options)};
    return leave_out(c, k.line,
                     arena_printf(c->loaded.arena, "the model is %s: %s%s",
                                  outcome_verdict_name(verdict), k.model.text[CHILD_SENTENCE],
                                  verdict == OUTCOME_REJECTED ? "; cairn test shows why" : ""),
                     true);
  }
  show_messages(&k, passed);
  if (shows_verdicts(c) && verdict == OUTCOME_VERIFIED) {
    print_title(&k);
    outcome_print_word(OUTCOME_VERIFIED, stdout, config_color(c->o, stdout));
    printf("%s\n%s%s", k.model.text[CHILD_SENTENCE], k.model.text[CHILD_WITNESSES],
           k.model.text[CHILD_REMARKS]);
  }
  if (k.model.head.status != 0)
    return fail(c, &k);
  if (!find_marks(c, k.parsed))
    return false;
  *ARENA_PUSH(c->loaded.arena, passed) = k;
  return covers_deadlocks(c->loaded.arena, passed) || add_deadlocks(c, passed);
}

bool suite_verify(struct campaign *c) {
  struct check_suite passed = {0};
  for (uint32_t i = 0; i < c->suite.n; i++)
    if (!verify(c, c->suite.at[i], &passed))
      return false;
  c->suite = passed;
  if (passed.n == 0) /* so they were test lines */
    return add_checks(c, NULL, NULL) && suite_verify(c);
  c->verdict = OUTCOME_VERIFIED;
  if (shows_verdicts(c))
    putchar('\n');
  fflush(stdout);
  return true;
}

/* Fewer properties cannot hide an unnoticed change, but other macros may select other code. */
bool suite_is_complete(struct campaign *c) {
  for (uint32_t i = 0; i < c->failed.n; i++) {
    bool is_covered = false;
    for (uint32_t k = 0; k < c->suite.n; k++)
      is_covered |= strcmp(c->failed.at[i].definitions,
                           definitions_of(c->loaded.arena, &c->suite.at[k].options)) == 0;
    if (!is_covered)
      return loaded_fail(&c->loaded, EXIT_INCONCLUSIVE,
                         "%s: no change was checked with the macros of this test line: correct "
                         "it, or name a property",
                         c->failed.at[i].line);
  }
  return true;
}

void suite_close(struct campaign *c) {
  for (uint32_t i = 0; i < c->suite.n; i++)
    for (uint32_t k = 0; k < c->suite.at[i].n_trails; k++)
      free(c->suite.at[i].trail[k]);
  for (struct parsed_model *p = c->parsed; p != NULL; p = p->earlier)
    loaded_close(&p->loaded);
}
