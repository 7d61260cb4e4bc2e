/* bench.c - `cairn bench`: runs a suite of models and methods, and shows the results. */
#include "cli/command.h"
#include "driver/load/loader.h"
#include "driver/output/target.h"
#include "options/errors.h"

#include "base/clean.h"
#include "base/exit_status.h"
#include "base/source.h"
#include "bench/model_suite.h"
#include "bench/run_rows.h"
#include "bench/show.h"
#include "report/format/outfile.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct bench {
  const struct options *o;
  struct budget *budget;
  struct arena *arena;
  struct suite *suite;
  struct bench_plan *plan;
  const char *results;  /* path of the results file */
  const char *baseline; /* NULL: none */
  uint32_t repeat;
};

/* The absolute path of a file's directory. */
static const char *folder_of(struct arena *arena, const char *path) {
  const char *slash = strrchr(path, '/');
  const char *folder = strcmp(path, "-") == 0 || slash == NULL ? "."
                       : slash == path ? "/"
                                       : arena_text(arena, path, (size_t)(slash - path));
  char *full = realpath(folder, NULL);
  if (full == NULL)
    return folder;
  const char *copy = arena_text(arena, full, strlen(full));
  free(full);
  return copy;
}

/* The suite's base name with the extension .jsonl, in the current directory. */
static const char *default_results(struct arena *arena, const char *suite) {
  const char *base = strcmp(suite, "-") == 0 ? "suite" : source_base_name(suite);
  const char *dot = strrchr(base, '.');
  size_t n = dot == NULL || dot == base ? strlen(base) : (size_t)(dot - base);
  return arena_printf(arena, "%.*s.jsonl", (int)n, base);
}

/* True if some row has the label run=`name`; otherwise false, after a message. */
static bool has_run(const struct bench *b, const char *name) {
  const char *closest = NULL,
             **names = ARENA_ARRAY(b->arena, b->plan->rows.n + 1, const char *);
  for (uint32_t i = 0; i < b->plan->rows.n; i++) {
    names[i] = plan_label(&b->plan->rows.at[i], "run", 3);
    if (strcmp(names[i], name) == 0)
      return true;
  }
  closest = diag_closest(name, names, b->plan->rows.n);
  fail_with(EXIT_INVALID,
            closest == NULL ? "there is no run named '%.80s'"
                            : "there is no run named '%.80s'; did you mean '%s'?",
            name, closest);
  return false;
}

/* Reads the suite and makes its rows. Returns 0, or the exit status. */
static int prepare(struct bench *b) {
  const char *path = b->o->operand[0], *why = NULL, **only;
  uint32_t cursor = 0, n_only = 0;
  const bool has_models = model_suite_is_requested(b->o);
  const enum option misplaced = has_models ? OPTIONS : model_suite_option(b->o);
  if (misplaced != OPTIONS)
    return fail_with(EXIT_INVALID,
                     "--%s applies only to models: a suite specifies its own search options",
                     options_entry(misplaced)->name);
  if (!has_models && b->o->n_operands > 1)
    return fail_with(EXIT_INVALID, "unexpected '%s': a suite must be the only operand",
                     b->o->operand[1]);
  const struct source *source =
      has_models ? model_suite_make(b->arena, b->o, &why) : source_read(b->arena, path, &why);
  if (source == NULL && has_models)
    return fail_with(EXIT_INVALID, "%s", why);
  if (source == NULL)
    return fail_with(EXIT_INVALID, "%s cannot be read: %s", path, why);
  struct diag *diag = diag_open(b->arena);
  only = ARENA_ARRAY(b->arena, b->o->n_given + 1, const char *);
  while ((only[n_only] = options_next(b->o, OPTION_ONLY, &cursor)) != NULL)
    n_only++;
  b->suite = suite_parse(b->arena, diag, source, folder_of(b->arena, has_models ? "-" : path));
  struct bench_plan *plan = plan_make(b->arena, diag, b->suite, only, n_only);
  b->plan = plan;
  diag_print(diag, stderr, config_color(b->o, stderr));
  if (diag_errors(diag) > 0)
    return EXIT_INVALID;
  if (plan->rows.n == 0)
    return fail_with(EXIT_INVALID,
                     n_only > 0 ? "%s: no row matches --only" : "%s: there is nothing to run",
                     path);
  const struct option_value *value = b->o->value;
  b->results = value[OPTION_RESULTS].given ? value[OPTION_RESULTS].text
                                           : default_results(b->arena, path);
  b->baseline = value[OPTION_BASELINE].given ? value[OPTION_BASELINE].text : b->suite->baseline;
  b->repeat =
      value[OPTION_REPEAT].given ? (uint32_t)value[OPTION_REPEAT].number : b->suite->repeat;
  return b->baseline == NULL || has_run(b, b->baseline) ? EXIT_OK : EXIT_INVALID;
}

/* The rows whose inputs no output may overwrite. */
static struct target_suite inputs_of(const struct bench *b) {
  struct target_row *row = ARENA_ARRAY(b->arena, b->plan->rows.n, struct target_row);
  for (uint32_t i = 0; i < b->plan->rows.n; i++)
    row[i] = (struct target_row){b->plan->rows.at[i].model, b->plan->rows.at[i].argv};
  return (struct target_suite){row, b->plan->rows.n};
}

/* True if the results file has lines, but none of them is a result. */
static bool holds_no_results(const struct bench *b) {
  const struct results *results = results_read(b->arena, b->results, false);
  return results != NULL && results->runs.n == 0 && results->damaged > 0;
}

/* The comment that ends a file of tables, or NULL if their format has no comments. */
static const char *mark_of_tables(const struct bench *b) {
  const enum table_format format = (enum table_format)b->o->value[OPTION_TABLE].number;
  return format == TABLE_TEXT       ? OUTFILE_MARK ".\n"
         : format == TABLE_MARKDOWN ? OUTFILE_MARK_XML
                                    : NULL;
}

/* Refuses outputs that would overwrite an input or an unrelated file. Returns 0, or the exit
 * status. */
static int check_targets(const struct bench *b) {
  const struct option_value *v = b->o->value;
  const struct target target[] = {
      {OPTION_RESULTS, b->results, NULL, false},
      {OPTION_OUTPUT, v[OPTION_OUTPUT].text,
       mark_of_tables(b) != NULL ? &outfile_tables : &outfile_unmarked, v[OPTION_FORCE].given},
      {OPTION_CHART, v[OPTION_CHART].text, &outfile_chart, v[OPTION_FORCE].given}};
  const struct target_suite inputs = inputs_of(b);
  for (uint32_t i = 0; i < COUNT_OF(target); i++) {
    if (target[i].path == NULL)
      continue;
    const bool may_be_included = target[i].option == OPTION_RESULTS
                                     ? holds_no_results(b)
                                     : access(target[i].path, F_OK) == 0;
    const char *why = target_refusal_by_suite(&target[i], &inputs, may_be_included, b->arena);
    if (why != NULL)
      return fail_with(EXIT_INVALID, "%s", why);
  }
  if (!v[OPTION_FORCE].given && holds_no_results(b))
    return fail_with(EXIT_INVALID,
                     "--results %s exists and is not a results file: name another file, or "
                     "append to it with --force",
                     b->results);
  return EXIT_OK;
}

static int list_rows(const struct bench *b) {
  for (uint32_t i = 0; i < b->plan->rows.n; i++) {
    const struct plan_row *row = &b->plan->rows.at[i];
    printf("%s\t", clean_name(row->key).at);
    if (row->command != NULL)
      fputs(row->command, stdout);
    else
      printf("cairn check");
    for (char **word = row->argv; word != NULL && *word != NULL; word++)
      printf(" %s", clean_name(*word).at);
    printf(row->command != NULL ? "\n" : " %s\n", clean_name(row->model).at);
  }
  return EXIT_OK;
}

static int write_tables(const struct bench *b, const struct show *show) {
  const char *path = b->o->value[OPTION_OUTPUT].given ? b->o->value[OPTION_OUTPUT].text : "-";
  struct outfile out;
  if (!outfile_open(&out, path))
    return fail_with(EXIT_INCONCLUSIVE, "%s cannot be written: %s", path, strerror(errno));
  show_tables(show, (enum table_format)b->o->value[OPTION_TABLE].number, out.file);
  if (mark_of_tables(b) != NULL)
    outfile_append_mark(&out, mark_of_tables(b));
  return outfile_commit(&out)
             ? 0
             : fail_with(EXIT_INCONCLUSIVE, "%s cannot be written: %s", path, strerror(errno));
}

static int write_chart(const struct bench *b, const struct show *show) {
  const char *path = b->o->value[OPTION_CHART].text;
  struct outfile out;
  if (!b->o->value[OPTION_CHART].given)
    return EXIT_OK;
  if (!outfile_open(&out, path))
    return fail_with(EXIT_INCONCLUSIVE, "%s cannot be written: %s", path, strerror(errno));
  enum chart_status status = show_charts(show, out.file);
  if (status != CHART_DONE) {
    outfile_abandon(&out);
    return fail_with(
        EXIT_INCONCLUSIVE,
        status == CHART_NO_GNUPLOT
            ? "no chart was drawn: gnuplot is not installed (the tables are complete)"
            : "no chart was drawn: gnuplot failed (the tables are complete)");
  }
  outfile_append_mark(&out, outfile_chart.suffix[0]);
  return outfile_commit(&out)
             ? 0
             : fail_with(EXIT_INCONCLUSIVE, "%s cannot be written: %s", path, strerror(errno));
}

static int show_all(const struct bench *b) {
  const struct results *results = results_read(b->arena, b->results, true);
  if (results == NULL)
    return fail_with(EXIT_INCONCLUSIVE, "%s cannot be read: %s", b->results, strerror(errno));
  if (results->damaged > 0)
    fprintf(stderr, "warning: %s: %u damaged line%s left out\n", clean_name(b->results).at,
            results->damaged, results->damaged == 1 ? "" : "s");
  struct show *show = show_open(b->arena, b->plan, results, b->repeat, b->baseline);
  int tables = write_tables(b, show), chart = write_chart(b, show);
  uint32_t failed = show_failed_expectations(show), incomplete = show_count_incomplete(show);
  if (incomplete > 0)
    fprintf(stderr, "%u of %u rows lack successful runs\n", incomplete, b->plan->rows.n);
  if (tables != EXIT_OK)
    return tables;
  if (chart != EXIT_OK)
    return chart;
  return failed > 0 || incomplete > 0 ? EXIT_VIOLATED : EXIT_OK;
}

static int run_bench(struct bench *b) {
  const struct option_value *value = b->o->value;
  int status = prepare(b);
  if (status != EXIT_OK || b->plan == NULL)
    return status;
  if (value[OPTION_LIST].given)
    return list_rows(b);
  status = check_targets(b);
  if (status != EXIT_OK)
    return status;
  if (!value[OPTION_SHOW].given) {
    struct bench_job job = {b->plan,
                            b->budget,
                            b->results,
                            b->repeat,
                            value[OPTION_FRESH].given,
                            isatty(STDERR_FILENO) == 1};
    enum bench_status end = run_rows(&job);
    if (end == BENCH_STOPPED)
      return EXIT_INCONCLUSIVE;
    if (end == BENCH_INTERRUPTED)
      return fail_with(EXIT_INCONCLUSIVE,
                       "interrupted; run the same command again to continue");
  }
  return show_all(b);
}

int command_bench(const struct options *o) {
  struct bench b = {.o = o, .budget = budget_open(0)};
  jmp_buf on_exhausted;
  int status = EXIT_INCONCLUSIVE;
  b.arena = b.budget == NULL ? NULL : arena_open(b.budget, BUDGET_OTHER);
  if (b.arena == NULL) {
    budget_close(b.budget);
    return fail_with(EXIT_INCONCLUSIVE, "out of memory");
  }
  if (setjmp(on_exhausted) == 0) {
    arena_guard(b.arena, &on_exhausted);
    status = run_bench(&b);
  } else {
    fail_with(EXIT_INCONCLUSIVE, "out of memory");
  }
  arena_guard(b.arena, NULL);
  arena_close(b.arena);
  budget_close(b.budget);
  return status;
}
