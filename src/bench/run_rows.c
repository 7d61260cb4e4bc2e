/* run_rows.c - executes the runs of a plan that have no result yet: hashes their inputs, starts
 * them, and reads their output. A run is one repetition of a row.
 *
 * Runs leave their files (builds, verifiers, trails) in one temporary directory. A child
 * inherits the parent's peak memory, so measurements are not kept here but reread for the
 * tables.
 */
#include "bench/run_rows.h"

#include "bench/formula.h"
#include "bench/plan.h"

#include "base/capture.h"
#include "base/clean.h"
#include "base/exit_status.h"
#include "base/file.h"
#include "base/regex.h"
#include "base/system/system.h"
#include "driver/methods/methods.h"

#include <errno.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <xxhash.h>

extern char **environ;

#define BENCH_MESSAGE 8192u /* bytes of a failed run's messages that are kept */
#define BENCH_LINE    300u  /* and of the last line of any other's */

enum build_state { BUILD_PENDING, BUILD_DONE, BUILD_FAILED };

struct worker {
  const struct bench_job *job;
  struct arena *arena; /* lasts for the whole job */
  const struct results *done;
  FILE *file;
  struct text folder;
  char program[4096];
  uint64_t program_hash;
  uint8_t *built; /* enum build_state, by row */
  uint64_t *fingerprint;
  uint64_t n_done, n_all;
  const struct plan_row *row; /* what is running, for the progress line */
  uint32_t repeat;
  bool shown, failed;
};

/* ---- hashes of a run's inputs ---- */

static bool hash_file(XXH3_state_t *state, const char *path) {
  char block[1 << 16];
  FILE *file = fopen(path, "r");
  if (file == NULL)
    return false;
  for (size_t n; (n = fread(block, 1, sizeof block, file)) > 0;)
    XXH3_64bits_update(state, block, n);
  bool ok = !ferror(file);
  fclose(file);
  return ok;
}

/* Hashes the contents of a file. False if it cannot be read. */
static bool fingerprint_file(const char *path, uint64_t *hash) {
  XXH3_state_t *state = XXH3_createState();
  if (state == NULL)
    return false;
  XXH3_64bits_reset(state);
  bool ok = hash_file(state, path);
  *hash = XXH3_64bits_digest(state);
  XXH3_freeState(state);
  return ok;
}

static void hash_text(XXH3_state_t *state, const char *text) {
  if (text != NULL)
    XXH3_64bits_update(state, text, strlen(text) + 1);
}

/* A hash of what a run depends on, except included files; 0 if its model cannot be read.
 * `program_hash` is that of the executable being measured. Hashes the limits, the model's
 * file and the row's arguments or commands. A run of Cairn also depends on Cairn's
 * executable, and a run of another tool on the `figure` lines that extract its measurements.
 * A valid hash has its lowest bit set. */
static uint64_t fingerprint_row(const struct suite *suite, const struct plan_row *row,
                                uint64_t program_hash) {
  XXH3_state_t *state = XXH3_createState();
  if (state == NULL)
    return 0;
  XXH3_64bits_reset(state);
  XXH3_64bits_update(state, &suite->seconds, sizeof suite->seconds);
  XXH3_64bits_update(state, &suite->memory, sizeof suite->memory);
  bool ok = hash_file(state, row->model);
  if (row->line->kind == SUITE_RUN)
    XXH3_64bits_update(state, &program_hash, sizeof program_hash);
  for (char **word = row->argv; word != NULL && *word != NULL; word++)
    hash_text(state, *word);
  for (char **word = row->environment; word != NULL && *word != NULL; word++)
    hash_text(state, *word);
  hash_text(state, row->build);
  hash_text(state, row->command);
  for (uint32_t i = 0; row->line->kind == SUITE_TOOL && i < suite->lines.n; i++) {
    const struct suite_line *line = &suite->lines.at[i];
    for (uint32_t j = 0; line->kind == SUITE_FIGURE && j < line->cells.n; j++)
      hash_text(state, line->cells.at[j].text);
  }
  uint64_t hash = XXH3_64bits_digest(state);
  XXH3_freeState(state);
  return ok ? hash | 1 : 0;
}

/* ---- the output of a run ---- */

#define BENCH_MAX_OUTPUT ((size_t)64 << 20) /* bytes of a run's output that are read */

/* The NUL-terminated contents, which the caller frees; NULL if the file cannot be read. */
static char *run_output_read(const char *path, size_t *length) {
  FILE *file = fopen(path, "r");
  struct stat info;
  if (file == NULL)
    return NULL;
  char *text = NULL;
  *length = 0;
  if (fstat(fileno(file), &info) == 0 && S_ISREG(info.st_mode)) {
    size_t size = MIN_OF((size_t)info.st_size, BENCH_MAX_OUTPUT);
    text = malloc(size + 1);
    if (text != NULL) {
      *length = fread(text, 1, size, file);
      text[*length] = '\0';
    }
  }
  fclose(file);
  return text;
}

/* Like run_output_read(), without final blanks. */
static char *read_trimmed(const char *path, size_t *length) {
  char *text = run_output_read(path, length);
  while (text != NULL && *length > 0 && (text[*length - 1] == '\n' || text[*length - 1] == ' '))
    text[--*length] = '\0';
  return text;
}

/* Copies the last nonblank line of a file, cut to fit; "" if there is none. */
static void run_output_last_line(const char *path, char *to, size_t size) {
  size_t length;
  char *text = read_trimmed(path, &length);
  const char *line = text == NULL ? NULL : strrchr(text, '\n');
  snprintf(to, size, "%s", line != NULL ? line + 1 : text != NULL ? text : "");
  free(text);
}

/* Copies the whole text of a failed run's file, without its final blanks. If that does not fit,
 * it copies whole lines from the first error on, or else the last ones. */
static void run_output_failure(const char *path, char *to, size_t size) {
  size_t length;
  char *text = read_trimmed(path, &length);
  const char *from = text == NULL ? "" : text;
  if (text != NULL && length >= size) {
    const char *error = strstr(text, "error: "), *tail = strchr(text + length - size, '\n');
    while (error != NULL && error > text && error[-1] != '\n')
      error--;
    from = error != NULL ? error : tail != NULL ? tail + 1 : text + length - size + 1;
  }
  if ((size_t)snprintf(to, size, "%s", from) >= size && strrchr(to, '\n') != NULL)
    *strrchr(to, '\n') = '\0';
  free(text);
}

/* ---- measurements of other tools ---- */

struct found { /* the scope of a `figure` line's formula: `value` and the row's labels */
  const struct plan_row *row;
  double value;
};

static struct formula_value lookup_match(const struct formula_scope *scope, const char *name,
                                         size_t length) {
  const struct found *found = scope->data;
  if (length == 5 && memcmp(name, "value", 5) == 0)
    return (struct formula_value){.kind = FORMULA_NUMBER, .number = found->value};
  const char *label = plan_label(found->row, name, length);
  if (label == NULL)
    return (struct formula_value){0};
  return formula_value_of(label, strlen(label));
}

/* The first line of a tool's output that the pattern matches, or NULL. If a match cannot be
 * decided, *undecided says why. */
static const char *find_line(struct regex *pattern, char *text, const char **undecided) {
  for (char *end; *text != '\0'; text = *end == '\0' ? end : end + 1) {
    end = text + strcspn(text, "\n");
    const char line_end = *end;
    *end = '\0';
    const enum regex_result result = regex_match(pattern, text, 0, true);
    *end = line_end;
    if (result == REGEX_UNDECIDED)
      *undecided = regex_failure(pattern);
    if (result != REGEX_NO_MATCH)
      return result == REGEX_MATCH ? text : NULL;
  }
  return NULL;
}

/* Applies a `figure` line to a tool's output. Its cells are a name, a regular expression whose
 * first group matches the number, and optionally a formula that converts it. False if it yields
 * no number. */
static bool extract_stat(const struct plan_row *row, const struct suite_line *line, char *text,
                         double *number, const char **undecided) {
  const char *found = find_line(line->pattern, text, undecided);
  const struct regex_span group = regex_group(line->pattern, 1);
  if (found == NULL || group.begin == REGEX_UNSET)
    return false;
  struct formula_value v = formula_value_of(found + group.begin, group.end - group.begin);
  struct found what = {row, v.number};
  struct formula_scope scope = {.lookup = lookup_match, .data = &what, .repeats = 1};
  if (v.kind == FORMULA_NUMBER && line->cells.n > 2)
    v = formula_evaluate(line->cells.at[2].text, &scope);
  *number = v.number;
  return v.kind == FORMULA_NUMBER;
}

/* The measurements that the suite's `figure` lines find in a tool's output, as JSON that the
 * caller frees. NULL or empty if the file cannot be read. */
static char *run_output_stats(const struct suite *suite, const struct plan_row *row,
                              const char *path, const char **undecided) {
  size_t length;
  char *text = run_output_read(path, &length);
  struct capture json = {0};
  if (text == NULL || !capture_open(&json)) {
    free(text);
    return NULL;
  }
  FILE *out = json.out;
  const char *comma = "";
  fputc('{', out);
  for (uint32_t i = 0; i < suite->lines.n; i++) {
    double number;
    if (suite->lines.at[i].kind != SUITE_FIGURE ||
        !extract_stat(row, &suite->lines.at[i], text, &number, undecided))
      continue;
    fprintf(out, "%s\"%s\": %.15g", comma, suite->lines.at[i].cells.at[0].text, number);
    comma = ", ";
  }
  fputc('}', out);
  free(text);
  return capture_close(&json);
}

/* ---- progress and messages ---- */

static void clear_progress(struct worker *w) {
  if (w->shown)
    fputs("\r\033[K", stderr);
  w->shown = false;
}

static void show_progress(void *data, double seconds) {
  struct worker *w = data;
  char line[400];
  if (!w->job->terminal)
    return;
  snprintf(line, sizeof line, "[%llu/%llu] %s, run %u of %u, %.0f s",
           (unsigned long long)w->n_done + 1, (unsigned long long)w->n_all, w->row->key,
           w->repeat + 1, w->job->repeat, seconds);
  fprintf(stderr, "\r\033[K%.79s", line);
  fflush(stderr);
  w->shown = true;
}

/* A detail of several lines is indented below the first. */
static void report_failure(struct worker *w, const char *what, const char *detail) {
  clear_progress(w);
  w->failed = true;
  fprintf(stderr, "failed: %s: %s%s", w->row->key, what,
          strchr(detail, '\n') != NULL ? ":\n  "
          : detail[0] != '\0'          ? ": "
                                       : "");
  for (const char *c = detail; *c != '\0'; c++)
    if (*c == '\n')
      fputs("\n  ", stderr);
    else
      fputc(((unsigned char)*c < 32 && *c != '\t') || *c == 127 ? '?' : *c, stderr);
  fputc('\n', stderr);
}

/* ---- one run ---- */

struct paths { /* the files of one row */
  char folder[PATH_MAX], out[PATH_MAX + 8], err[PATH_MAX + 8], json[PATH_MAX + 8];
};

static void make_paths(const struct worker *w, const struct plan_row *row, struct paths *p) {
  snprintf(p->folder, sizeof p->folder, "%s/%u", w->folder.at,
           (unsigned)(row - w->job->plan->rows.at));
  snprintf(p->out, sizeof p->out, "%s/.out", p->folder);
  snprintf(p->err, sizeof p->err, "%s/.err", p->folder);
  snprintf(p->json, sizeof p->json, "%s/.json", p->folder);
  mkdir(p->folder, 0700);
}

/* Ours, and then the row's names and values. A shell takes the last value of a name. */
static char **environment_of(struct arena *arena, const struct plan_row *row) {
  struct {
    char **at;
    uint32_t n, capacity;
  } all = {0};
  for (char **e = environ; *e != NULL; e++)
    *ARENA_PUSH(arena, &all) = *e;
  for (char *const *e = row->environment; e != NULL && *e != NULL; e += 2)
    *ARENA_PUSH(arena, &all) = arena_printf(arena, "%s=%s", e[0], e[1]);
  *ARENA_PUSH(arena, &all) = NULL;
  return all.at;
}

static struct launch_result launch_shell(struct worker *w, const struct plan_row *row,
                                         const struct paths *p, const char *line,
                                         double seconds, uint64_t memory) {
  char *argv[] = {"/bin/sh", "-c", arena_text(w->arena, line, strlen(line)), NULL};
  char **environment = environment_of(w->arena, row);
  struct launch launch = {argv,    environment, p->folder,     p->out, p->err,
                          seconds, memory,      show_progress, w};
  return launch_run(&launch);
}

static struct launch_result launch_cairn(struct worker *w, const struct plan_row *row,
                                         struct paths *p) {
  const struct suite *suite = w->job->plan->suite;
  uint32_t n = 0, at = 0;
  while (row->argv[n] != NULL)
    n++;
  /* Beside the row's n arguments, there are at most six of ours and a NULL. */
  char **argv = ARENA_ARRAY(w->arena, n + 7, char *);
  argv[at++] = w->program;
  argv[at++] = "check";
  bool plans = false; /* a row measures the methods it names, not the automatic plan */
  for (uint32_t i = 0; i < n; argv[at++] = row->argv[i++])
    plans |= strcmp(row->argv[i], "--plan") == 0 || strncmp(row->argv[i], "--plan=", 7) == 0;
  if (!plans)
    argv[at++] = "--plan=none";
  argv[at++] = "--json";
  argv[at++] = p->json;
  argv[at++] = arena_text(w->arena, row->model, strlen(row->model));
  unlink(p->json);
  struct launch launch = {argv,           NULL,          p->folder,     p->out, p->err,
                          suite->seconds, suite->memory, show_progress, w};
  return launch_run(&launch);
}

static void describe(const struct worker *w, const struct launch_result *result, char *to,
                     size_t size) {
  switch (result->end) {
  case LAUNCH_EXITED:
    snprintf(to, size, "exit status %d", result->status);
    break;
  case LAUNCH_SIGNALLED:
    snprintf(to, size, "ended by signal %d (%s)", result->status, strsignal(result->status));
    break;
  case LAUNCH_TIME:
    snprintf(to, size, "more than %g seconds", w->job->plan->suite->seconds);
    break;
  case LAUNCH_INTERRUPTED:
    snprintf(to, size, "interrupted");
    break;
  case LAUNCH_NOT_STARTED:
    snprintf(to, size, "it could not be started (%s)", strerror(result->status));
    break;
  }
}

/* Runs the row's build command, once. False if it failed or was interrupted. */
static bool build(struct worker *w, const struct plan_row *row, struct paths *p) {
  uint8_t *state = &w->built[row - w->job->plan->rows.at];
  if (*state == BUILD_PENDING && row->line->kind == SUITE_TOOL && row->build[0] != '\0') {
    struct launch_result result = launch_shell(w, row, p, row->build, 0, 0);
    char detail[BENCH_MESSAGE], what[120];
    if (result.end == LAUNCH_INTERRUPTED)
      return false;
    if (result.end != LAUNCH_EXITED || result.status != 0) {
      *state = BUILD_FAILED;
      run_output_failure(p->err, detail, sizeof detail);
      describe(w, &result, what, sizeof what);
      report_failure(w, "its build line failed", detail[0] != '\0' ? detail : what);
    }
  }
  if (*state == BUILD_PENDING)
    *state = BUILD_DONE;
  return *state == BUILD_DONE;
}

/* True if the run ended properly: another tool with success, and Cairn with any verdict. */
static bool is_good(const struct plan_row *row, const struct launch_result *result) {
  if (result->end != LAUNCH_EXITED)
    return false;
  if (row->line->kind == SUITE_TOOL)
    return result->status == 0;
  return result->status == EXIT_OK || result->status == EXIT_VIOLATED ||
         result->status == EXIT_INCONCLUSIVE;
}

static double load_now(void) {
  double load[1];
  return getloadavg(load, 1) == 1 ? load[0] : 0;
}

/* Appends the result of a run to the results file, with Cairn's JSON report or the numbers
 * extracted from another tool's output. */
static enum bench_status record(struct worker *w, const struct plan_row *row, struct paths *p,
                                const struct launch_result *result, double load) {
  char message[BENCH_MESSAGE], what[120];
  size_t length;
  const char *undecided = NULL;
  char *stats = row->line->kind == SUITE_TOOL
                    ? run_output_stats(w->job->plan->suite, row, p->out, &undecided)
                    : run_output_read(p->json, &length);
  const bool good = is_good(row, result) && undecided == NULL;
  if (good) {
    run_output_last_line(p->err, message, BENCH_LINE);
  } else if (is_good(row, result)) {
    snprintf(message, sizeof message, "%s; simplify the expression", undecided);
    report_failure(w, "a figure's pattern cannot be matched", message);
  } else {
    run_output_failure(p->err, message, sizeof message);
    describe(w, result, what, sizeof what);
    report_failure(w, what, message);
  }
  struct results_line line = {row->key,
                              w->repeat,
                              w->fingerprint[row - w->job->plan->rows.at],
                              good,
                              *result,
                              load,
                              message[0] != '\0' ? message : NULL,
                              stats != NULL && stats[0] == '{' ? stats : "{}"};
  bool written = results_write(w->file, &line);
  int error = errno;
  free(stats);
  if (written)
    return BENCH_DONE;
  clear_progress(w);
  fprintf(stderr, "error: %s cannot be written: %s\n", w->job->results, strerror(error));
  return BENCH_STOPPED;
}

/* True if `check` would refuse the row's combination of methods, so that it need not be run. */
static bool is_refused(struct worker *w, const struct plan_row *row) {
  uint32_t n = 0;
  if (row->line->kind != SUITE_RUN)
    return false;
  while (row->argv[n] != NULL)
    n++;
  char **argv = ARENA_ARRAY(w->arena, n + 4, char *);
  argv[0] = w->program;
  argv[1] = arena_text(w->arena, "check", 5);
  memcpy(argv + 2, row->argv, n * sizeof *argv);
  argv[n + 2] = arena_text(w->arena, row->model, strlen(row->model));
  struct methods_judged judged;
  methods_judge(w->arena, (int)n + 3, argv, &judged);
  if (judged.broken != NULL && w->repeat == 0)
    report_failure(w, "refused", judged.why);
  return judged.broken != NULL;
}

/* Does one run. If it fails, that sets w->failed, but BENCH_DONE still lets the others go on.
 */
static enum bench_status run_row(struct worker *w, const struct plan_row *row) {
  const struct suite *suite = w->job->plan->suite;
  struct paths p;
  if (is_refused(w, row))
    return BENCH_DONE;
  make_paths(w, row, &p);
  show_progress(w, 0);
  if (!build(w, row, &p))
    return launch_stop_requested() ? BENCH_INTERRUPTED : BENCH_DONE;
  double load = load_now();
  struct launch_result result =
      row->line->kind == SUITE_TOOL
          ? launch_shell(w, row, &p, row->command, suite->seconds, suite->memory)
          : launch_cairn(w, row, &p);
  if (result.end == LAUNCH_INTERRUPTED)
    return BENCH_INTERRUPTED;
  return record(w, row, &p, &result, load);
}

/* ---- all runs ---- */

/* True if row i needs no run for this repetition: there is a result with the same fingerprint,
 * or the fingerprint is 0 because the model cannot be read. */
static bool is_done(const struct worker *w, uint32_t i, uint32_t repeat) {
  return w->fingerprint[i] == 0 ||
         results_find(w->done, w->job->plan->rows.at[i].key, repeat, w->fingerprint[i]) != NULL;
}

static enum bench_status run_all(struct worker *w) {
  const struct bench_plan *plan = w->job->plan;
  for (uint32_t repeat = 0; repeat < w->job->repeat; repeat++)
    for (uint32_t i = 0; i < plan->rows.n; i++)
      if (!is_done(w, i, repeat))
        w->n_all++;
  for (w->repeat = 0; w->repeat < w->job->repeat; w->repeat++)
    for (uint32_t i = 0; i < plan->rows.n; i++) {
      w->row = &plan->rows.at[i];
      if (is_done(w, i, w->repeat) || w->built[i] == BUILD_FAILED)
        continue;
      enum bench_status end = launch_stop_requested() ? BENCH_INTERRUPTED : run_row(w, w->row);
      if (end != BENCH_DONE)
        return end;
      w->n_done++;
    }
  return w->failed ? BENCH_FAILED : BENCH_DONE;
}

/* Finds and hashes the running executable, which is the one to be measured. */
static bool find_program(struct worker *w) {
  return system_own_path(w->program) && fingerprint_file(w->program, &w->program_hash);
}

static void take_fingerprints(struct worker *w) {
  const struct bench_plan *plan = w->job->plan;
  w->built = ARENA_ARRAY(w->arena, plan->rows.n, uint8_t);
  w->fingerprint = ARENA_ARRAY(w->arena, plan->rows.n, uint64_t);
  for (uint32_t i = 0; i < plan->rows.n; i++) {
    w->row = &plan->rows.at[i];
    w->fingerprint[i] = fingerprint_row(plan->suite, w->row, w->program_hash);
    if (w->fingerprint[i] == 0)
      report_failure(w, "its model cannot be read", w->row->model);
  }
}

static enum bench_status begin(struct worker *w) {
  const char *path = w->job->results;
  switch (results_append(path, w->job->fresh, &w->file)) {
  case RESULTS_IN_USE:
    fprintf(stderr, "error: another suite is writing to %s\n", clean_name(path).at);
    return BENCH_STOPPED;
  case RESULTS_FAILED:
    fprintf(stderr, "error: %s cannot be written: %s\n", clean_name(path).at, strerror(errno));
    return BENCH_STOPPED;
  case RESULTS_OK:
    break;
  }
  w->done = results_read(w->arena, path, false);
  enum bench_status end = BENCH_STOPPED;
  text_init(&w->folder, w->job->budget, BUDGET_OTHER);
  if (w->done == NULL || !find_program(w)) {
    fprintf(stderr, "error: %s cannot be read: %s\n",
            w->done == NULL ? path : "the program's own file", strerror(errno));
  } else if (!file_make_folder(&w->folder)) {
    fprintf(stderr, "error: no temporary folder can be made: %s; set TMPDIR\n",
            strerror(errno));
  } else {
    take_fingerprints(w);
    end = run_all(w);
    clear_progress(w);
    file_remove_folder(w->folder.at);
  }
  text_free(&w->folder);
  fclose(w->file);
  return end;
}

enum bench_status run_rows(const struct bench_job *job) {
  struct worker w = {.job = job, .arena = arena_open(job->budget, BUDGET_OTHER)};
  if (w.arena == NULL) {
    fprintf(stderr, "error: out of memory\n");
    return BENCH_STOPPED;
  }
  launch_block_signals();
  enum bench_status end = begin(&w);
  arena_close(w.arena);
  return end;
}
