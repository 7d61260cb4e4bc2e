/* conflicts.c - options that contradict each other or make each other ineffective.
 *
 * These checks need only the command line. search/rules.h checks combinations of methods, and
 * driver/load/applicable.c checks whether an option applies to the model's language.
 */
#include "options/options.h"

#include "base/bits.h"

#include <string.h>

/* ---- files ---- */

/* Options that print to standard output conflict with an output file that is sent there.
 * --quiet prints only with `sim` and `trail`. */
static bool check_stdout(struct options *o) {
  static const enum option file[] = {OPTION_JSON, OPTION_SVG, OPTION_HTML};
  const enum option shown[] = {
      OPTION_INTERACTIVE, OPTION_SEQUENCE, OPTION_COLUMNS, OPTION_STATS,
      o->command == COMMAND_SIM || o->command == COMMAND_TRAIL ? OPTION_QUIET : OPTION_VERBOSE};
  for (uint32_t i = 0; i < COUNT_OF(file); i++)
    for (uint32_t k = 0; k < COUNT_OF(shown); k++)
      if (options_to_stdout(o, file[i]) && o->value[shown[k]].given)
        return options_fail(
            o, "--%s writes to standard output: name a file with --%s instead of -",
            options_entry(shown[k])->name, options_entry(file[i])->name);
  return true;
}

/* Some outputs need a file, and standard input has only one reader. */
static bool check_files(struct options *o) {
  const bool has_logs = o->command == COMMAND_CONFORM;
  if (options_to_stdout(o, OPTION_TRAIL))
    return options_fail(
        o, "--trail needs a file; standard output shows the counterexample anyway");
  if (options_to_stdout(o, OPTION_JUNIT))
    return options_fail(o, "--junit needs a file; standard output shows the verdict");
  if (options_to_stdout(o, OPTION_WRITE_BASELINE))
    return options_fail(o, "--write-baseline needs a file; standard output shows the report");
  if (o->command == COMMAND_MUTATE && o->value[OPTION_OUTPUT].given &&
      !o->value[OPTION_MUTANT].given)
    return options_fail(o, "--output writes one mutant: name it with --mutant N");
  if (!check_stdout(o))
    return false;
  uint32_t n_piped = 0;
  for (uint32_t k = 0; k < o->n_operands && (o->command == COMMAND_TRAIL || has_logs); k++)
    if (strcmp(options_operand(o, k), "-") == 0)
      n_piped++;
  if (n_piped > 1)
    return options_fail(o, "only one of MODEL and %s can come from standard input",
                        o->command == COMMAND_TRAIL ? "FILE" : "the logs");
  if (o->value[OPTION_INTERACTIVE].given && strcmp(o->operand[0], "-") == 0)
    return options_fail(
        o, "--interactive reads standard input, so the model cannot come from there");
  return true;
}

/* ---- values ---- */

/* The formats after OPTIONS_AUT are those of automata. */
static bool check_values(struct options *o) {
  const struct option_value *format = &o->value[OPTION_FORMAT];
  const uint64_t warn = o->value[OPTION_WARN].number;
  const bool checks = o->command == COMMAND_CHECK || o->command == COMMAND_MUTATE;
  if (o->value[OPTION_VARY_ALL].given && !o->value[OPTION_VARY].given)
    return options_fail(o, "--vary-all has no effect without --vary");
  if (checks && o->value[OPTION_UNFAIR].given && !o->value[OPTION_FAIRNESS].given &&
      !o->value[OPTION_RESUME].given)
    return options_fail(o, "--unfair has no effect without --fairness: add --fairness weak");
  if (o->command == COMMAND_COVER &&
      (!o->value[OPTION_FOLDER].given || options_to_stdout(o, OPTION_FOLDER)))
    return options_fail(o, "name a folder for the runs with -o FOLDER");
  if (o->command == COMMAND_COVER && !o->value[OPTION_LINES].given &&
      (o->value[OPTION_ONLY_LINES].given || o->value[OPTION_IGNORE].given))
    return options_fail(o, "--only and --ignore have no effect without --lines");
  if (o->command == COMMAND_GRAPH && format->number > OPTIONS_AUT)
    return options_fail(o, "--format %s is for cairn automaton; cairn graph writes dot or aut",
                        format->text);
  if (o->command == COMMAND_GRAPH && format->number == OPTIONS_AUT &&
      o->value[OPTION_AROUND].given)
    return options_fail(o, "--around needs --format dot, because --format aut numbers states "
                           "consecutively from 0");
  if (o->command == COMMAND_AUTOMATON && format->given && format->number == OPTIONS_AUT)
    return options_fail(
        o, "--format aut is for cairn graph; cairn automaton writes dot, never or hoa");
  if (o->value[OPTION_NO_DEADLOCK].given &&
      (o->value[OPTION_PROPERTY].number & OPTIONS_DEADLOCK) != 0)
    return options_fail(o, "--no-deadlock and --property deadlock contradict each other");
  if (o->value[OPTION_QUERIES].given && (o->value[OPTION_PROPERTY].number & OPTIONS_TERMINAL))
    return options_fail(o, "--queries cannot be combined with --property sound, live or "
                           "reversible: check them in a separate run");
  if ((warn & OPTIONS_WARN_SPIN) && (warn & OPTIONS_WARN_NO_SPIN))
    return options_fail(o, "--warn spin and --warn no-spin contradict each other");
  if ((warn & OPTIONS_TRUNCATION) && !checks)
    return options_fail(o, "--warn truncation has no effect with this command");
  if ((warn & OPTIONS_WARN_NO_VACUITY) && !checks)
    return options_fail(o, "--warn no-vacuity has no effect with this command");
  if ((warn & OPTIONS_WARN_NO_VACUITY) && o->value[OPTION_FAIL_VACUOUS].given)
    return options_fail(o, "--fail-vacuous and --warn no-vacuity contradict each other");
  if (o->value[OPTION_QUERIES].given && o->value[OPTION_REACHABLE].given)
    return options_fail(o, "--queries cannot be combined with --reachable: check it in a "
                           "separate run");
  return true;
}

/* Errors can be numbered only within one whole search. */
static bool check_numbering(struct options *o) {
  static const enum option other[] = {OPTION_CHECKPOINT, OPTION_RESUME, OPTION_RUNS,
                                      OPTION_QUERIES};
  const struct option_value *v = o->value;
  const enum option own = v[OPTION_ALL_TRAILS].given ? OPTION_ALL_TRAILS : OPTION_MAX_ERRORS;
  for (uint32_t i = 0; i < COUNT_OF(other) && v[own].given; i++)
    if (v[other[i]].given)
      return options_fail(o, "--%s numbers the errors of one whole search: leave out --%s",
                          options_entry(own)->name, options_entry(other[i])->name);
  const bool plans = v[OPTION_PLAN].given && v[OPTION_PLAN].number == OPTIONS_PLAN_AUTO;
  if (v[OPTION_ALL_TRAILS].given && plans)
    return options_fail(
        o,
        "--all-trails needs a single search, and --plan auto makes several: use --reduce auto");
  return true;
}

static bool is_chosen(const struct options *o, enum option option, const char *choice) {
  return o->value[option].given && strcmp(o->value[option].text, choice) == 0;
}

bool options_may_merge_values(const struct options *o) {
  return is_chosen(o, OPTION_MEMORY_MODEL, "ra") && !is_chosen(o, OPTION_FAIRNESS, "strong");
}

/* A trail or a checkpoint may supply the memory model. With an explicit `sc`, a script can run
 * one command under all of them. */
static bool check_weak_memory(struct options *o) {
  static const enum option detail[] = {OPTION_FIND_FENCES, OPTION_FENCE,       OPTION_NO_FENCE,
                                       OPTION_GHOST,       OPTION_STRONG,      OPTION_DELAYED,
                                       OPTION_BUFFER,      OPTION_FULL_BUFFER, OPTION_LOCKED,
                                       OPTION_BARRIER,     OPTION_READING};
  static const enum option single[] = {OPTION_CHECKPOINT, OPTION_RESUME,     OPTION_MPI,
                                       OPTION_STATS,      OPTION_ALL_TRAILS, OPTION_NO_PARENTS};
  const struct option_value *v = o->value;
  const bool may_have_model = v[OPTION_MEMORY_MODEL].given || o->command == COMMAND_TRAIL ||
                              v[OPTION_RESUME].given || v[OPTION_FROM].given;
  for (uint32_t i = 0; i < COUNT_OF(detail) && !may_have_model; i++)
    if (v[detail[i]].given)
      return options_fail(o, "--%s has no effect without weak memory: add --memory-model tso",
                          options_entry(detail[i])->name);
  if (is_chosen(o, OPTION_FULL_BUFFER, "merge") && !v[OPTION_RESUME].given &&
      (!options_may_merge_values(o) ||
       !(options_entry(OPTION_EXPECT)->commands & 1u << o->command)))
    return options_fail(o, "--full-buffer merge is for checks under --memory-model ra without "
                           "strong fairness: leave it out");
  if (v[OPTION_VALUES].given && options_have_weak_memory(o))
    return options_fail(o, "--values is not for weak memory: ask for a value with --reachable");
  if (v[OPTION_FIND_FENCES].given && !options_have_weak_memory(o))
    return options_fail(o, "--find-fences needs --memory-model tso, pso or ra");
  for (uint32_t i = 0; i < COUNT_OF(single) && v[OPTION_FIND_FENCES].given; i++)
    if (v[single[i]].given)
      return options_fail(o, "--find-fences makes many checks: leave out --%s",
                          options_entry(single[i])->name);
  return true;
}

static bool check_refinement(struct options *o) {
  static const enum option unsupported[] = {OPTION_CHECKPOINT, OPTION_RESUME, OPTION_MPI};
  const struct option_value *v = o->value;
  const enum option selects = v[OPTION_ONLY_LINES].given ? OPTION_ONLY_LINES : OPTION_IGNORE;
  if (o->command == COMMAND_CHECK && v[selects].given && !v[OPTION_REFINES].given)
    return options_fail(o, "--%s selects the lines for --refines: add that, or leave it out",
                        options_entry(selects)->name);
  for (uint32_t i = 0; i < COUNT_OF(unsupported) && v[OPTION_REFINES].given; i++)
    if (v[unsupported[i]].given)
      return options_fail(o, "--refines does not support --%s: leave that out",
                          options_entry(unsupported[i])->name);
  return true;
}

/* The names of properties are checked once the model is loaded (driver/plan/expect.c). */
static bool check_expectations(struct options *o) {
  const char *overall = NULL;
  uint32_t cursor = 0;
  if (o->value[OPTION_EXPECT].given && o->value[OPTION_QUERIES].given)
    return options_fail(o,
                        "--queries has answers, and no verdict to expect: compare those that "
                        "cairn check prints");
  for (const char *text; (text = options_next(o, OPTION_EXPECT, &cursor)) != NULL;) {
    const char *verdict = options_expected_verdict(text);
    if (strcmp(verdict, "verified") != 0 && strcmp(verdict, "violated") != 0 &&
        strcmp(verdict, "inconclusive") != 0)
      return options_fail(o,
                          "--expect must be verified, violated or inconclusive, or NAME= and "
                          "one of these, not '%.60s'",
                          text);
    if (verdict == text && overall != NULL && strcmp(overall, text) != 0)
      return options_fail(o, "--expect %s and --expect %s contradict each other", overall,
                          text);
    if (verdict == text)
      overall = text;
    else if (o->value[OPTION_FAIL_FAST].given)
      return options_fail(
          o, "--expect %.60s needs a verdict for each property: leave out --fail-fast", text);
  }
  return true;
}

/* Refuses the pairs in which option a makes option b pointless, and then runs the other
 * checks. */
static bool check_conflicts(struct options *o) {
  static const struct {
    enum command command;
    enum option a, b;
    const char *why;
  } clash[] = {
      {COMMAND_CHECK, OPTION_NO_PARENTS, OPTION_TRAIL,
       "a trail cannot be built without parent pointers"},
      {COMMAND_CHECK, OPTION_NO_PARENTS, OPTION_ALL_TRAILS,
       "a trail cannot be built without parent pointers"},
      {COMMAND_TRAIL, OPTION_QUIET, OPTION_FULL, "only the model's own output is shown"},
      {COMMAND_TRAIL, OPTION_QUIET, OPTION_SEQUENCE, "only the model's own output is shown"},
      {COMMAND_TRAIL, OPTION_QUIET, OPTION_COLUMNS, "only the model's own output is shown"},
      {COMMAND_SIM, OPTION_QUIET, OPTION_COLUMNS, "only the model's own output is shown"},
      {COMMAND_TRAIL, OPTION_COLUMNS, OPTION_FULL, "a table shows only its columns"},
      {COMMAND_TRAIL, OPTION_COLUMNS, OPTION_SEQUENCE, "a run is shown in one form"},
      {COMMAND_SIM, OPTION_COLUMNS, OPTION_SEQUENCE, "a run is shown in one form"},
      {COMMAND_SIM, OPTION_INTERACTIVE, OPTION_SEED,
       "an interactive simulation makes no random choices"},
      {COMMAND_SIM, OPTION_INTERACTIVE, OPTION_STEPS,
       "an interactive simulation runs until you quit"},
      {COMMAND_SIM, OPTION_INTERACTIVE, OPTION_QUIET,
       "an interactive simulation must show the choices"},
      {COMMAND_SIM, OPTION_QUIET, OPTION_SEQUENCE, "only the model's own output is shown"},
      {COMMAND_CHECK, OPTION_QUIET, OPTION_STATS, "only the verdict is printed"},
      {COMMAND_CHECK, OPTION_QUERIES, OPTION_FAIL_VACUOUS,
       "queries are answered, not verified"},
      {COMMAND_CHECK, OPTION_QUERIES, OPTION_FAIL_FAST, "queries are answered, not verified"},
      {COMMAND_CHECK, OPTION_VARY_ALL, OPTION_TRAIL, "each size gets a trail of its own"},
      {COMMAND_MUTATE, OPTION_MUTANT, OPTION_TRAIL, "write the mutant with -o, and check that"},
      {COMMAND_MUTATE, OPTION_WRITE_BASELINE, OPTION_KNOWN, "all findings are written"},
      {COMMAND_MUTATE, OPTION_WRITE_BASELINE, OPTION_MUTANT, "a baseline needs all mutants"},
      {COMMAND_MUTATE, OPTION_WRITE_BASELINE, OPTION_FAIL_FAST, "a baseline needs all mutants"},
      {COMMAND_MUTATE, OPTION_OUTPUT, OPTION_KNOWN, "the mutant is written, and not checked"},
      {COMMAND_MUTATE, OPTION_QUIET, OPTION_VERBOSE, "only the last line is printed"},
      {COMMAND_MUTATE, OPTION_OUTPUT, OPTION_JSON, "the mutant is written, and not checked"},
      {COMMAND_TRAIL, OPTION_SEQUENCE, OPTION_FULL, "a chart does not show states"},
      {COMMAND_TRAIL, OPTION_SVG, OPTION_FULL, "a chart does not show states"},
      {COMMAND_TRAIL, OPTION_HTML, OPTION_FULL, "the page always includes whole states"},
      {COMMAND_INFO, OPTION_CODE, OPTION_JSON, "the C code is not printed as JSON"},
      {COMMAND_BENCH, OPTION_SHOW, OPTION_FRESH, "there would be nothing to show"},
      {COMMAND_BENCH, OPTION_LIST, OPTION_SHOW, "only rows are listed"},
  };
  for (uint32_t i = 0; i < COUNT_OF(clash); i++)
    if (o->command == clash[i].command && o->value[clash[i].a].given &&
        o->value[clash[i].b].given)
      return options_fail(o, "--%s has no effect with --%s: %s",
                          options_entry(clash[i].b)->name, options_entry(clash[i].a)->name,
                          clash[i].why);
  return check_files(o) && check_values(o) && check_numbering(o) && check_weak_memory(o) &&
         check_refinement(o) && check_expectations(o);
}

bool options_parse(struct options *o, int argc, char **argv, struct option_given *buffer) {
  return options_read(o, argc, argv, buffer) && (o->wants_help || check_conflicts(o));
}
