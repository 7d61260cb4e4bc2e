/* several.c - `cairn check` with several models: a table, and one exit status.
 *
 * The models are checked one after the other, each in a child process. So each has the whole
 * memory budget, and neither an invalid model nor a crash stops the rest. The child sends its
 * result through a pipe, and the parent assembles the reports from these.
 */
#include "cli/several.h"

#include "driver/driver.h"
#include "driver/load/loader.h"
#include "driver/output/target.h"
#include "options/errors.h"

#include "base/clock.h"
#include "base/source.h"
#include "base/utf8.h"
#include "report/format/number.h"
#include "report/format/outfile.h"
#include "report/format/style.h"
#include "report/result/junit.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* The texts that follow the header of a child's reply, in this order. */
enum part { SENTENCE, TRAIL_COMMAND, MESSAGES, JSON, JUNIT, TEXTS };

struct head {
  enum outcome_verdict verdict;
  bool searched; /* `stored` and `seconds` are valid */
  uint64_t stored;
  double seconds;
  uint64_t length[TEXTS];
};

struct reply {
  const char *path;
  struct head head;
  const char *text[TEXTS];
};

struct several {
  const struct options *o;
  struct arena *arena;
  struct several_paths paths;
  struct reply *reply; /* n of them */
  uint32_t n;
};

static bool is_folder(const char *path) {
  struct stat info;
  return stat(path, &info) == 0 && S_ISDIR(info.st_mode);
}

bool several_is_requested(const struct options *o) {
  return o->n_operands > 1 || (o->n_operands == 1 && is_folder(o->operand[0]));
}

/* ---- one model, in its own process ---- */

struct texts {
  char *at[TEXTS];
  size_t size[TEXTS];
  FILE *file[TEXTS];
};

static bool texts_open(struct texts *texts) {
  for (uint32_t i = 0; i < TEXTS; i++)
    if ((texts->file[i] = open_memstream(&texts->at[i], &texts->size[i])) == NULL)
      return false;
  return true;
}

static void send_reply(int to, struct head *head, struct texts *texts) {
  FILE *out = fdopen(to, "w");
  for (uint32_t i = 0; i < TEXTS; i++) {
    fclose(texts->file[i]);
    head->length[i] = texts->size[i];
  }
  if (out == NULL)
    return;
  fwrite(head, sizeof *head, 1, out);
  for (uint32_t i = 0; i < TEXTS; i++)
    fwrite(texts->at[i], 1, texts->size[i], out);
  fclose(out);
}

/* Runs in the child: checks the model and sends the reply to `to`. The full report is printed
 * only with --stats. */
static void check_one(const struct several *s, const char *path, int to) {
  struct options o = *s->o;
  struct texts texts = {0};
  if (!texts_open(&texts))
    return;
  o.n_operands = 1;
  o.operand[0] = path;
  o.messages = texts.file[MESSAGES];
  o.value[OPTION_JSON] = o.value[OPTION_JUNIT] = (struct option_value){0};
  const struct driver_request request = {.options = &o,
                                         .host.terminal = isatty(STDERR_FILENO) ? stderr : NULL,
                                         .writes_trail = true};
  clock_watch_signals();
  struct driver *d = driver_run(&request);
  if (d == NULL)
    return;
  const struct outcome *outcome = driver_result(d)->outcome;
  struct head head = {.verdict = outcome->verdict, .searched = outcome->result != NULL};
  if (head.searched) {
    head.stored = outcome->result->stats.stored;
    head.seconds = outcome->totals.search_seconds;
  }
  outcome_print_sentence(outcome, texts.file[SENTENCE]);
  if (outcome->trail_file != NULL)
    fputs(driver_result(d)->trail_command, texts.file[TRAIL_COMMAND]);
  driver_print_json(d, texts.file[JSON]);
  junit_write_suite(outcome, texts.file[JUNIT]);
  if (s->o->value[OPTION_STATS].given)
    driver_print(d, stdout);
  fflush(stdout);
  send_reply(to, &head, &texts);
  driver_close(d);
}

/* ---- replies ---- */

static bool read_all(int from, void *to, uint64_t bytes) {
  for (char *at = to; bytes > 0;) {
    const ssize_t n = read(from, at, bytes);
    if (n == 0 || (n < 0 && errno != EINTR))
      return false;
    if (n > 0) {
      at += n;
      bytes -= (uint64_t)n;
    }
  }
  return true;
}

static bool receive(struct arena *arena, int from, struct reply *reply) {
  if (!read_all(from, &reply->head, sizeof reply->head))
    return false;
  for (uint32_t i = 0; i < TEXTS; i++) {
    char *text = arena_alloc(arena, reply->head.length[i] + 1);
    if (!read_all(from, text, reply->head.length[i]))
      return false;
    text[reply->head.length[i]] = '\0';
    reply->text[i] = text;
  }
  return true;
}

/* Fills in the reply of a child that ended without sending one. */
static void set_missing_reply(struct arena *arena, struct reply *reply, int status) {
  reply->head = (struct head){.verdict = OUTCOME_INCONCLUSIVE};
  for (uint32_t i = 0; i < TEXTS; i++)
    reply->text[i] = "";
  reply->text[SENTENCE] =
      WIFSIGNALED(status)
          ? arena_printf(arena, "the check was killed by signal %d: check this model alone",
                         WTERMSIG(status))
          : "the check ended unexpectedly: check this model alone";
}

/* Prints the child's messages, with the model's path before those that lack a position. */
static void show_messages(const struct reply *reply) {
  static const char *const kind[] = {"error: ", "warning: ", "note: "};
  for (const char *line = reply->text[MESSAGES]; *line != '\0';) {
    const size_t n = strcspn(line, "\n");
    for (uint32_t i = 0; i < sizeof kind / sizeof *kind; i++)
      if (strncmp(line, kind[i], strlen(kind[i])) == 0 &&
          strncmp(line + strlen(kind[i]), reply->path, strlen(reply->path)) != 0)
        fprintf(stderr, "%s: ", reply->path);
    fprintf(stderr, "%.*s\n", (int)n, line);
    line += n + (line[n] == '\n');
  }
}

/* Checks one model in a child process. False if none could be started. */
static bool check_in_child(struct several *s, const char *path) {
  struct reply *reply = &s->reply[s->n];
  int ends[2], status = 0;
  if (pipe(ends) != 0)
    return false;
  if (s->o->value[OPTION_STATS].given)
    printf("%s%s:\n", s->n > 0 ? "\n" : "", path);
  fflush(NULL);
  const pid_t child = fork();
  if (child == 0) {
    close(ends[0]);
    check_one(s, path, ends[1]);
    _exit(0);
  }
  close(ends[1]);
  reply->path = path;
  const bool received = child > 0 && receive(s->arena, ends[0], reply);
  close(ends[0]);
  while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR)
    ;
  if (child > 0 && !received)
    set_missing_reply(s->arena, reply, status);
  if (child > 0) {
    show_messages(reply);
    s->n++;
  }
  return child > 0;
}

/* ---- the combined report ---- */

/* Rejected takes precedence over violated, and that over inconclusive. */
static enum outcome_verdict verdict_of_all(const struct several *s) {
  static const enum outcome_verdict order[] = {OUTCOME_REJECTED, OUTCOME_VIOLATED,
                                               OUTCOME_INCONCLUSIVE};
  for (uint32_t k = 0; k < sizeof order / sizeof *order; k++)
    for (uint32_t i = 0; i < s->n; i++)
      if (s->reply[i].head.verdict == order[k])
        return order[k];
  return s->n < s->paths.n ? OUTCOME_INCONCLUSIVE : OUTCOME_VERIFIED;
}

static void print_row(const struct reply *reply, int width, bool color) {
  static const char *const style[] = {[OUTCOME_VERIFIED] = STYLE_GOOD,
                                      [OUTCOME_VIOLATED] = STYLE_BAD,
                                      [OUTCOME_INCONCLUSIVE] = STYLE_WARN,
                                      [OUTCOME_REJECTED] = STYLE_BAD};
  const struct head *head = &reply->head;
  printf("%s%*s  %s%-12s%s", reply->path, width - utf8_width(reply->path), "",
         style_on(color, style[head->verdict]), outcome_verdict_name(head->verdict),
         style_off(color));
  if (head->searched)
    printf("  %13s  %9s\n", number_grouped(head->stored).at, number_seconds(head->seconds).at);
  else
    printf("  %13s  %9s\n", "-", "-");
}

static void print_table(const struct several *s) {
  static const enum outcome_verdict all[] = {OUTCOME_VERIFIED, OUTCOME_VIOLATED,
                                             OUTCOME_INCONCLUSIVE, OUTCOME_REJECTED};
  const bool quiet = s->o->value[OPTION_QUIET].given, color = loaded_color(s->o, stdout);
  int width = 5;
  for (uint32_t i = 0; i < s->n; i++)
    width = utf8_width(s->reply[i].path) > width ? utf8_width(s->reply[i].path) : width;
  if (s->o->value[OPTION_STATS].given)
    putchar('\n');
  printf("%-*s  %-12s  %13s  %9s\n", width, "model", "verdict", "states", "time");
  for (uint32_t i = 0; i < s->n; i++) {
    const struct reply *reply = &s->reply[i];
    print_row(reply, width, color);
    if (quiet || reply->head.verdict == OUTCOME_VERIFIED)
      continue;
    if (reply->text[SENTENCE][0] != '\0')
      printf("    %s\n", reply->text[SENTENCE]);
    if (reply->text[TRAIL_COMMAND][0] != '\0')
      printf("    %s\n", reply->text[TRAIL_COMMAND]);
  }
  printf("\n%u model%s", s->paths.n, number_plural(s->paths.n));
  const char *mark = ": ";
  for (uint32_t k = 0; k < sizeof all / sizeof *all; k++) {
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->n; i++)
      n += s->reply[i].head.verdict == all[k];
    if (n > 0) {
      printf("%s%u %s", mark, n, outcome_verdict_name(all[k]));
      mark = ", ";
    }
  }
  if (s->n < s->paths.n)
    printf("%s%u not checked", mark, s->paths.n - s->n);
  putchar('\n');
}

static void write_objects(const struct several *s, FILE *out) {
  fprintf(out, "{\n  \"format\": 1,\n  \"cairn\": \"%s\",\n  \"verdict\": \"%s\",\n",
          CAIRN_VERSION, outcome_verdict_name(verdict_of_all(s)));
  fprintf(out, "  \"not_checked\": %u,\n  \"models\": [\n", s->paths.n - s->n);
  const char *comma = "";
  for (uint32_t i = 0; i < s->n; i++)
    if (s->reply[i].text[JSON][0] != '\0') {
      fprintf(out, "%s%s", comma, s->reply[i].text[JSON]);
      comma = ",\n";
    }
  fputs("  ]\n}\n", out);
}

/* A model without a reply appears as an error. */
static void write_suites(const struct several *s, FILE *out) {
  junit_begin(out);
  for (uint32_t i = 0; i < s->paths.n; i++) {
    const struct outcome lost = {.model = s->paths.at[i],
                                 .verdict = OUTCOME_INCONCLUSIVE,
                                 .reason =
                                     i < s->n ? s->reply[i].text[SENTENCE] : "not checked"};
    if (i < s->n && s->reply[i].text[JUNIT][0] != '\0')
      fputs(s->reply[i].text[JUNIT], out);
    else
      junit_write_suite(&lost, out);
  }
  junit_end(out);
}

static const struct report {
  enum option option;
  const struct outfile_kind *kind;
  void (*write)(const struct several *, FILE *);
} reports[] = {{OPTION_JSON, &outfile_json, write_objects},
               {OPTION_JUNIT, &outfile_junit, write_suites}};
enum { N_REPORTS = sizeof reports / sizeof *reports };

/* Opens a report's file, if it was requested; refuses to overwrite a model. Returns 0, or the
 * exit status. */
static int open_report(const struct several *s, const struct report *report,
                       struct outfile *out) {
  const char *path = s->o->value[report->option].text;
  const char *name = options_entry(report->option)->name;
  char why[TARGET_MESSAGE_SIZE];
  const struct target target = {report->option, path, report->kind,
                                s->o->value[OPTION_FORCE].given};
  if (path == NULL)
    return 0;
  for (uint32_t i = 0; i < s->paths.n; i++)
    if (source_same_file(path, s->paths.at[i]))
      return fail_with(2, "--%s names the model %s itself", name, path);
  if (target_refused(&target, NULL, why))
    return fail_with(2, "%s", why);
  return outfile_open(out, path) ? 0 : fail_with(2, "--%s %s: %s", name, path, strerror(errno));
}

static int write_reports(const struct several *s, struct outfile *out) {
  int status = outcome_verdict_status(verdict_of_all(s));
  if (!options_to_stdout(s->o, OPTION_JSON))
    print_table(s);
  for (uint32_t i = 0; i < N_REPORTS; i++) {
    if (out[i].file == NULL)
      continue;
    reports[i].write(s, out[i].file);
    if (out[i].file == stdout || outfile_commit(&out[i]))
      continue;
    fail_with(2, "--%s %s: %s", options_entry(reports[i].option)->name,
              s->o->value[reports[i].option].text, strerror(errno));
    status = status == 0 ? 3 : status;
  }
  return status;
}

static int check_all(struct several *s) {
  struct outfile out[N_REPORTS] = {{0}};
  int status = 0;
  for (uint32_t i = 0; i < N_REPORTS && status == 0; i++)
    status = open_report(s, &reports[i], &out[i]);
  s->reply = ARENA_ARRAY(s->arena, s->paths.n, struct reply);
  clock_watch_signals();
  for (uint32_t i = 0; i < s->paths.n && status == 0 && !clock_stop_requested(); i++)
    if (!check_in_child(s, s->paths.at[i]))
      status = fail_with(3, "no process could be started: %s", strerror(errno));
  if (status == 0)
    return write_reports(s, out);
  for (uint32_t i = 0; i < N_REPORTS; i++)
    if (out[i].file != NULL)
      outfile_abandon(&out[i]);
  return status;
}

/* Collects the files named, and the models in the directories named. Returns 0, or the exit
 * status. */
static int find_models(struct several *s) {
  for (uint32_t i = 0; i < s->o->n_operands; i++) {
    const char *path = options_operand(s->o, i);
    const uint32_t before = s->paths.n;
    if (strcmp(path, "-") == 0)
      return fail_with(2, "standard input cannot be one of several models: name a file");
    if (!is_folder(path))
      *ARENA_PUSH(s->arena, &s->paths) = path;
    else if (!folder_models(s->arena, path, &s->paths))
      return fail_with(2, "%s: %s", path, strerror(errno));
    else if (s->paths.n == before)
      return fail_with(
          2, "%s: this directory has no models: expected files ending in .pml, .dve or .pnml",
          path);
  }
  return 0;
}

/* Refuses options that need a single model. Returns 0, or the exit status. */
static int check_options(const struct options *o) {
  static const enum option alone[] = {OPTION_TRAIL, OPTION_CHECKPOINT, OPTION_RESUME,
                                      OPTION_QUERIES, OPTION_ALL_TRAILS};
  for (uint32_t i = 0; i < sizeof alone / sizeof *alone; i++)
    if (o->value[alone[i]].given)
      return fail_with(
          2, "--%s applies to a single model: leave it out, or check this model alone",
          options_entry(alone[i])->name);
  return 0;
}

int several_check(const struct options *o) {
  struct budget *budget = budget_open(0);
  struct several s = {.o = o,
                      .arena = budget == NULL ? NULL : arena_open(budget, BUDGET_OTHER)};
  jmp_buf on_exhausted;
  int status = 3;
  if (s.arena != NULL && setjmp(on_exhausted) == 0) {
    arena_guard(s.arena, &on_exhausted);
    status = check_options(o);
    if (status == 0)
      status = find_models(&s);
    if (status == 0)
      status = check_all(&s);
  } else {
    status = fail_with(3, "out of memory"); /* replaces any status set before the jump */
  }
  if (s.arena != NULL) {
    arena_guard(s.arena, NULL);
    arena_close(s.arena);
  }
  budget_close(budget);
  return status;
}
