/* several.c - `cairn check` with several models, or several sizes of one: a table, and one exit
 * status.
 *
 * They are checked one after the other, each in a child process (child.h), and the reports are
 * assembled from the replies.
 */
#include "cli/several.h"

#include "cli/child.h"
#include "cli/sizes.h"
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
#include <string.h>
#include <sys/stat.h>

struct several {
  const struct options *o;
  struct arena *arena;
  struct several_paths paths;
  struct sizes sizes;  /* n is 0 without --vary */
  struct child *reply; /* n_all of them, of which the first n have run */
  uint32_t n, n_all, n_printed;
  int width; /* of the first column, once the heading is printed */
};

static bool is_folder(const char *path) {
  struct stat info;
  return stat(path, &info) == 0 && S_ISDIR(info.st_mode);
}

bool several_is_requested(const struct options *o) {
  return o->value[OPTION_VARY].given || o->n_operands > 1 ||
         (o->n_operands == 1 && is_folder(o->operand[0]));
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
  return s->n < s->n_all ? OUTCOME_INCONCLUSIVE : OUTCOME_VERIFIED;
}

static uint32_t count_vacuous(const struct several *s) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->n; i++)
    n += s->reply[i].head.is_vacuous;
  return n;
}

static const char *label_of(const struct several *s, uint32_t i) {
  return s->sizes.n > 0 ? sizes_label(&s->sizes, i) : s->reply[i].title;
}

static void print_row(const struct several *s, uint32_t i, int width) {
  static const char *const style[] = {[OUTCOME_VERIFIED] = STYLE_GOOD,
                                      [OUTCOME_VIOLATED] = STYLE_BAD,
                                      [OUTCOME_INCONCLUSIVE] = STYLE_WARN,
                                      [OUTCOME_REJECTED] = STYLE_BAD};
  const struct child_head *head = &s->reply[i].head;
  const bool color = loaded_color(s->o, stdout), varies = s->sizes.n > 0;
  printf("%s%*s  %s%-12s%s", label_of(s, i), width - utf8_width(label_of(s, i)), "",
         style_on(color, style[head->verdict]), outcome_verdict_name(head->verdict),
         style_off(color));
  if (head->searched)
    printf("  %13s  %9s", number_grouped(varies ? head->largest : head->stored).at,
           number_seconds(head->seconds).at);
  else
    printf("  %13s  %9s", "-", "-");
  if (varies)
    printf("  %10s%s", head->searched ? number_bytes(head->resident).at : "-",
           head->is_reduced ? "  reduced" : "");
  puts(head->is_vacuous ? "  vacuous" : "");
}

/* Prints what stands under a row. What makes a pass vacuous is not repeated for each size. */
static void print_details(const struct several *s, uint32_t i) {
  const struct child *reply = &s->reply[i];
  const char *remarks = reply->text[CHILD_REMARKS];
  const bool fails = reply->head.verdict != OUTCOME_VERIFIED;
  if (fails && reply->text[CHILD_SENTENCE][0] != '\0')
    printf("    %s\n", reply->text[CHILD_SENTENCE]);
  if (fails && reply->text[CHILD_TRAIL_COMMAND][0] != '\0')
    printf("    %s\n", reply->text[CHILD_TRAIL_COMMAND]);
  fputs(reply->text[CHILD_WITNESSES], stdout);
  if (s->sizes.n == 0 || i == 0 || strcmp(remarks, reply[-1].text[CHILD_REMARKS]) != 0)
    fputs(remarks, stdout);
  for (const char *line = reply->text[CHILD_PROFILE]; *line != '\0';) {
    const int n = (int)strcspn(line, "\n");
    printf("    %.*s\n", n, line);
    line += n + (line[n] == '\n');
  }
}

static void print_counts(const struct several *s) {
  static const enum outcome_verdict all[] = {OUTCOME_VERIFIED, OUTCOME_VIOLATED,
                                             OUTCOME_INCONCLUSIVE, OUTCOME_REJECTED};
  const char *mark = ": ";
  printf("\n%u %s%s", s->n_all, s->sizes.n > 0 ? "size" : "model", number_plural(s->n_all));
  for (uint32_t k = 0; k < sizeof all / sizeof *all; k++) {
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->n; i++)
      n += s->reply[i].head.verdict == all[k];
    if (n > 0) {
      printf("%s%u %s", mark, n, outcome_verdict_name(all[k]));
      mark = ", ";
    }
  }
  if (s->n < s->n_all)
    printf("%s%u not checked", mark, s->n_all - s->n);
  if (count_vacuous(s) > 0)
    printf("; %u with a vacuous pass", count_vacuous(s));
  putchar('\n');
}

/* Prints the rows that are new, after the heading if they are the first. */
static void print_rows(struct several *s) {
  const bool varies = s->sizes.n > 0;
  if (s->width == 0) {
    s->width = 5;
    for (uint32_t i = 0; i < (varies ? s->n_all : s->n); i++)
      s->width = utf8_width(label_of(s, i)) > s->width ? utf8_width(label_of(s, i)) : s->width;
    printf("%s%-*s  %-12s  %13s  %9s%s\n", s->o->value[OPTION_STATS].given ? "\n" : "",
           s->width, varies ? "size" : "model", "verdict", "states", "time",
           varies ? "      memory" : "");
  }
  for (; s->n_printed < s->n; s->n_printed++) {
    print_row(s, s->n_printed, s->width);
    if (!s->o->value[OPTION_QUIET].given)
      print_details(s, s->n_printed);
  }
}

static void print_table(struct several *s) {
  print_rows(s);
  if (s->sizes.n > 0)
    sizes_print_estimate(&s->sizes, s->reply, s->n);
  print_counts(s);
}

static void write_objects(const struct several *s, FILE *out) {
  fprintf(out, "{\n  \"format\": 1,\n  \"cairn\": \"%s\",\n  \"verdict\": \"%s\",\n",
          CAIRN_VERSION, outcome_verdict_name(verdict_of_all(s)));
  if (s->sizes.n > 0)
    sizes_write(&s->sizes, s->reply, s->n, out);
  fprintf(out, "  \"not_checked\": %u,\n  \"models\": [\n", s->n_all - s->n);
  const char *comma = "";
  for (uint32_t i = 0; i < s->n; i++)
    if (s->reply[i].text[CHILD_JSON][0] != '\0') {
      fprintf(out, "%s%s", comma, s->reply[i].text[CHILD_JSON]);
      comma = ",\n";
    }
  fputs("  ]\n}\n", out);
}

/* A model without a reply appears as an error. Sizes after the last that ran do not appear. */
static void write_suites(const struct several *s, FILE *out) {
  junit_begin(out);
  for (uint32_t i = 0; i < (s->sizes.n > 0 && s->n > 0 ? s->n : s->n_all); i++) {
    const struct outcome lost = {.model = s->reply[i].title,
                                 .verdict = OUTCOME_INCONCLUSIVE,
                                 .reason = i < s->n ? s->reply[i].text[CHILD_SENTENCE]
                                                    : "not checked"};
    if (i < s->n && s->reply[i].text[CHILD_JUNIT][0] != '\0')
      fputs(s->reply[i].text[CHILD_JUNIT], out);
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

static int write_reports(struct several *s, struct outfile *out) {
  int status = outcome_verdict_status(verdict_of_all(s));
  if (status != 2 && s->o->value[OPTION_FAIL_VACUOUS].given && count_vacuous(s) > 0)
    status = 1;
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

/* Lists the checks, each with its own options. */
static void list_checks(struct several *s) {
  s->n_all = s->sizes.n > 0 ? s->sizes.n : s->paths.n;
  s->reply = ARENA_ARRAY(s->arena, s->n_all, struct child);
  for (uint32_t i = 0; i < s->n_all; i++) {
    struct options *own = ARENA_NEW(s->arena, struct options);
    *own = *s->o;
    own->n_operands = 1;
    own->operand[0] = s->paths.at[s->sizes.n > 0 ? 0 : i];
    s->reply[i] = (struct child){.o = own, .title = own->operand[0]};
    if (s->sizes.n > 0) {
      sizes_apply(&s->sizes, i, own);
      s->reply[i].title = arena_printf(s->arena, "%s %s", own->operand[0], label_of(s, i));
    }
  }
}

/* Makes the next check. Sizes of one model usually have the same warnings, which are shown
 * once. False if no process could be started. */
static bool check_next(struct several *s) {
  struct child *reply = &s->reply[s->n];
  if (s->o->value[OPTION_STATS].given)
    printf("%s%s:\n", s->n > 0 ? "\n" : "", reply->title);
  if (!child_run(reply, s->arena))
    return false;
  if (s->sizes.n == 0 || s->n == 0 ||
      strcmp(reply->text[CHILD_MESSAGES], reply[-1].text[CHILD_MESSAGES]) != 0)
    child_show_messages(reply);
  s->n++;
  if (s->sizes.n > 0 && !s->o->value[OPTION_STATS].given &&
      !options_to_stdout(s->o, OPTION_JSON))
    print_rows(s); /* the next size may take much longer */
  return true;
}

/* Sizes end at the first that is not verified. */
static bool goes_on(const struct several *s) {
  return s->n < s->n_all && !clock_stop_requested() &&
         (s->sizes.n == 0 || s->n == 0 || s->reply[s->n - 1].head.verdict == OUTCOME_VERIFIED);
}

static int check_all(struct several *s) {
  struct outfile out[N_REPORTS] = {{0}};
  int status = 0;
  list_checks(s);
  for (uint32_t i = 0; i < N_REPORTS && status == 0; i++)
    status = open_report(s, &reports[i], &out[i]);
  clock_watch_signals();
  while (status == 0 && goes_on(s))
    if (!check_next(s))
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
      return fail_with(2, "standard input cannot be %s: name a file",
                       s->o->n_operands > 1 ? "one of several models" : "read for each size");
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
  const bool varies = o->value[OPTION_VARY].given;
  if (varies && (o->n_operands > 1 || is_folder(o->operand[0])))
    return fail_with(2, "--vary applies to a single model: name one file");
  for (uint32_t i = varies; i < sizeof alone / sizeof *alone; i++) /* one size can fail */
    if (o->value[alone[i]].given)
      return fail_with(2,
                       varies ? "--%s applies to a single size: leave it out, or use -D"
                              : "--%s applies to a single model: leave it out, or check this "
                                "model alone",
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
      status = sizes_read(&s.sizes, o, s.arena);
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
