/* batch.c - `cairn test`, and `cairn check` with several models or several sizes of one: a
 * table, and one exit status.
 *
 * Each is checked in a child process (side_by_side.h), and the reports are assembled from the
 * replies.
 */
#include "cli/check/batch.h"

#include "cli/check/side_by_side.h"
#include "cli/check/sizes.h"
#include "cli/check/test_comments.h"

#include "base/arena.h"
#include "base/clean.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "base/system/sort.h"
#include "base/system/system.h"
#include "base/utf8.h"
#include "driver/config/front_end.h"
#include "driver/load/loader.h"
#include "driver/output/target.h"
#include "lang/lang.h"
#include "options/errors.h"
#include "report/format/json.h"
#include "report/format/number.h"
#include "report/format/outfile.h"
#include "report/format/style.h"
#include "report/result/junit.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>

/* Paths of models, in the order in which they are checked. */
struct several_paths {
  const char **at;
  uint32_t n, capacity;
};

struct batch {
  const struct options *o;
  struct arena *arena;
  struct several_paths paths;
  struct sizes sizes;  /* n is 0 unless they are the rows */
  struct child *reply; /* n_all of them, of which the first n have run */
  uint32_t n, n_all, n_printed;
  uint32_t n_unlisted; /* models in which `cairn test` has found no check */
  int width;           /* the first column's width, once the heading is printed */
};

static inline bool batch_is_test(const struct batch *s) {
  return s->o->command == COMMAND_TEST;
}

static const char how_to_list[] = "add a comment such as /* cairn test: --expect verified */";

/* ---- the models in a directory ---- */

/* The models in a directory.
 *
 * Models are recognised by their extension. C files and shared objects are skipped: few of them
 * are models, and checking one means running it.
 */

static bool is_model(const char *name) {
  const struct language *language = language_of_file(name);
  return language != NULL && !(language->traits & LANGUAGE_IS_PROGRAM);
}

static int by_name(const void *a, const void *b) {
  return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Reads the names in a directory, sorted so that the report is reproducible. False, with errno
 * set, on failure. */
static bool read_names(struct arena *arena, const char *folder, struct several_paths *names) {
  DIR *open = opendir(folder);
  if (open == NULL)
    return false;
  errno = 0;
  for (struct dirent *entry; (entry = readdir(open)) != NULL;)
    if (entry->d_name[0] != '.')
      *ARENA_PUSH(arena, names) = arena_text(arena, entry->d_name, strlen(entry->d_name));
  const int failure = errno;
  closedir(open);
  errno = failure;
  if (names->n > 0)
    sort_items(names->at, names->n, sizeof *names->at, by_name);
  return failure == 0;
}

/* Adds the models in a directory and its subdirectories, sorted by name. Skips
 * hidden files, links to directories, and models that are programs, since those would be run.
 * False, with errno set, if a directory cannot be read. */
static bool folder_models(struct arena *arena, const char *folder,
                          struct several_paths *paths) {
  struct several_paths names = {0};
  if (!read_names(arena, folder, &names))
    return false;
  const size_t length = strlen(folder);
  const char *slash = length > 0 && folder[length - 1] == '/' ? "" : "/";
  for (uint32_t i = 0; i < names.n; i++) {
    const char *path = arena_printf(arena, "%s%s%s", folder, slash, names.at[i]);
    struct stat info;
    if (lstat(path, &info) == 0 && S_ISDIR(info.st_mode)) {
      if (!folder_models(arena, path, paths))
        return false;
    } else if (is_model(path)) {
      *ARENA_PUSH(arena, paths) = path;
    }
  }
  return true;
}

/* ---- the table ---- */

static uint32_t count_vacuous(const struct batch *s) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->n; i++)
    if (s->reply[i].head.is_vacuous)
      n++;
  return n;
}

static uint32_t count_failed(const struct batch *s) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->n; i++)
    if (s->reply[i].head.status != 0)
      n++;
  return n;
}

static void print_row(const struct batch *s, uint32_t i, int width) {
  static const char *const style[] = {[OUTCOME_VERIFIED] = STYLE_GOOD,
                                      [OUTCOME_VIOLATED] = STYLE_BAD,
                                      [OUTCOME_INCONCLUSIVE] = STYLE_WARN,
                                      [OUTCOME_REJECTED] = STYLE_BAD};
  const struct child_head *head = &s->reply[i].head;
  const bool color = config_color(s->o, stdout), varies = s->sizes.n > 0;
  printf("%s%*s  ", s->reply[i].label, width - utf8_width(s->reply[i].label), "");
  if (batch_is_test(s))
    printf("%s%s%s  %-12s", style_on(color, head->status == 0 ? STYLE_GOOD : STYLE_BAD),
           head->status == 0 ? "passed" : "FAILED", style_off(color),
           outcome_verdict_name(head->verdict));
  else
    printf("%s%-12s%s", style_on(color, style[head->verdict]),
           outcome_verdict_name(head->verdict), style_off(color));
  if (head->searched)
    printf("  %13s  %9s",
           (varies && head->largest > head->stored ? number_count(head->largest) : head->states)
               .at,
           number_seconds(head->seconds).at);
  else
    printf("  %13s  %9s", "-", "-");
  if (varies)
    printf("  %10s%s", head->searched ? number_bytes(head->resident).at : "-",
           head->is_reduced ? "  reduced" : "");
  if (batch_is_test(s) && *s->reply[i].words != '\0')
    printf("  %s", s->reply[i].words);
  else if (!batch_is_test(s) && *s->reply[i].text[CHILD_UNMET] != '\0')
    fputs("  unexpected", stdout);
  puts(head->is_vacuous ? "  vacuous" : "");
}

static void print_indented(const char *text) {
  for (const char *line = text; *line != '\0';) {
    const int n = (int)strcspn(line, "\n");
    printf("    %.*s\n", n, line);
    line += n + (line[n] == '\n' ? 1 : 0);
  }
}

static bool is_first_violation(const struct batch *s, uint32_t i) {
  uint32_t first = 0;
  while (first <= i && s->reply[first].head.verdict != OUTCOME_VIOLATED)
    first++;
  return first == i;
}

/* Prints what stands under a row. What makes a pass vacuous is not repeated for each size. */
static void print_details(const struct batch *s, uint32_t i) {
  const struct child *reply = &s->reply[i];
  const char *remarks = reply->text[CHILD_REMARKS];
  const bool fails =
      batch_is_test(s) ? reply->head.status != 0 : reply->head.verdict != OUTCOME_VERIFIED;
  fputs(reply->text[CHILD_UNMET], stdout);
  if (fails && reply->text[CHILD_SENTENCE][0] != '\0')
    printf("    %s\n", reply->text[CHILD_SENTENCE]);
  if (fails && is_first_violation(s, i))
    print_indented(reply->text[CHILD_CAUSE]);
  if (fails && reply->command != NULL)
    printf("    %s\n", reply->command);
  if (fails && reply->text[CHILD_TRAIL_COMMAND][0] != '\0')
    printf("    %s\n", reply->text[CHILD_TRAIL_COMMAND]);
  fputs(reply->text[CHILD_WITNESSES], stdout);
  if (s->sizes.n == 0 || i == 0 || strcmp(remarks, reply[-1].text[CHILD_REMARKS]) != 0)
    fputs(remarks, stdout);
  if (fails || !batch_is_test(s))
    print_indented(reply->text[CHILD_PROFILE]);
}

static void print_test_counts(const struct batch *s) {
  printf("\n%u check%s: %u passed", s->n_all, number_plural(s->n_all), s->n - count_failed(s));
  if (count_failed(s) > 0)
    printf(", %u failed", count_failed(s));
  if (s->n < s->n_all)
    printf(", %u not run", s->n_all - s->n);
  if (count_vacuous(s) > 0)
    printf("; %u with a vacuous pass", count_vacuous(s));
  if (s->n_unlisted > 0)
    printf("; %u model%s no check", s->n_unlisted, s->n_unlisted == 1 ? " lists" : "s list");
  putchar('\n');
}

/* True if only a violation or a limit at one size keeps the larger ones from being checked. */
static bool lacks_vary_all(const struct batch *s) {
  const struct option_value *v = s->o->value;
  return s->sizes.n > 0 && !v[OPTION_VARY_ALL].given && !v[OPTION_FAIL_FAST].given &&
         !clock_stop_requested();
}

static void print_counts(const struct batch *s) {
  static const enum outcome_verdict all[] = {OUTCOME_VERIFIED, OUTCOME_VIOLATED,
                                             OUTCOME_INCONCLUSIVE, OUTCOME_REJECTED};
  const char *mark = ": ";
  printf("\n%u %s%s", s->n_all, s->sizes.n > 0 ? "size" : "model", number_plural(s->n_all));
  for (uint32_t k = 0; k < COUNT_OF(all); k++) {
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->n; i++)
      if (s->reply[i].head.verdict == all[k])
        n++;
    if (n > 0) {
      printf("%s%u %s", mark, n, outcome_verdict_name(all[k]));
      mark = ", ";
    }
  }
  if (s->n < s->n_all)
    printf("%s%u not checked%s", mark, s->n_all - s->n,
           lacks_vary_all(s) ? " (--vary-all goes on)" : "");
  if (count_vacuous(s) > 0)
    printf("; %u with a vacuous pass", count_vacuous(s));
  if (s->o->value[OPTION_EXPECT].given)
    printf("; %u as expected", s->n - count_failed(s));
  putchar('\n');
}

/* Prints the rows that are new, after the heading if they are the first. */
static void batch_print_rows(struct batch *s) {
  const bool varies = s->sizes.n > 0, is_test = batch_is_test(s);
  if (s->width == 0) {
    s->width = 5;
    for (uint32_t i = 0; i < s->n_all; i++)
      s->width = MAX_OF(s->width, utf8_width(s->reply[i].label));
    printf("%s%-*s  %s%-12s  %13s  %9s%s\n", s->o->value[OPTION_STATS].given ? "\n" : "",
           s->width,
           varies    ? "size"
           : is_test ? "check"
                     : "model",
           is_test ? "result  " : "", "verdict", "states", "time",
           varies    ? "      memory"
           : is_test ? "  options"
                     : "");
  }
  for (; s->n_printed < s->n; s->n_printed++) {
    print_row(s, s->n_printed, s->width);
    if (!s->o->value[OPTION_QUIET].given)
      print_details(s, s->n_printed);
  }
}

/* Prints the remaining rows and the sums. */
static void batch_print_table(struct batch *s) {
  batch_print_rows(s);
  if (s->sizes.n > 0)
    sizes_print_estimate(&s->sizes, s->reply, s->n);
  (batch_is_test(s) ? print_test_counts : print_counts)(s);
}

/* ---- the checks ---- */

static bool is_folder(const char *path) {
  struct stat info;
  return stat(path, &info) == 0 && S_ISDIR(info.st_mode);
}

static bool has_several_models(const struct options *o) {
  return o->n_operands > 1 || (o->n_operands == 1 && is_folder(o->operand[0]));
}

/* An option that needs a single check, or OPTIONS. Sizes end at a violation, so they can share
 * the file of --trail. */
static enum option single_option(const struct options *o) {
  static const enum option single[] = {OPTION_TRAIL, OPTION_CHECKPOINT, OPTION_RESUME,
                                       OPTION_QUERIES, OPTION_ALL_TRAILS};
  for (uint32_t i = has_several_models(o) ? 0 : 1; i < COUNT_OF(single); i++)
    if (o->value[single[i]].given)
      return single[i];
  return OPTIONS;
}

bool batch_has_several(const struct options *o) {
  bool has_several_sizes = false;
  uint32_t cursor = 0;
  for (const char *text; (text = options_next(o, OPTION_VARY, &cursor)) != NULL;)
    has_several_sizes |= front_end_single_size(text) == 0;
  return has_several_models(o) || has_several_sizes;
}

/* A single size has a table too, unless that rules out the model, an option or the browser. */
bool batch_is_requested(const struct options *o) {
  return batch_has_several(o) ||
         (o->value[OPTION_VARY].given && !SYSTEM_IS_BROWSER && single_option(o) == OPTIONS &&
          !o->value[OPTION_MPI].given && strcmp(o->operand[0], "-") != 0);
}

/* ---- the combined report ---- */

/* Rejected takes precedence over violated, and that over inconclusive. */
static enum outcome_verdict verdict_of_all(const struct batch *s) {
  static const enum outcome_verdict order[] = {OUTCOME_REJECTED, OUTCOME_VIOLATED,
                                               OUTCOME_INCONCLUSIVE};
  for (uint32_t k = 0; k < COUNT_OF(order); k++)
    for (uint32_t i = 0; i < s->n; i++)
      if (s->reply[i].head.verdict == order[k])
        return order[k];
  return s->n < s->n_all ? OUTCOME_INCONCLUSIVE : OUTCOME_VERIFIED;
}

/* Likewise for the statuses. */
static int status_of_all(const struct batch *s) {
  static const int order[] = {EXIT_INVALID, EXIT_VIOLATED, EXIT_INCONCLUSIVE};
  for (uint32_t k = 0; k < COUNT_OF(order); k++)
    for (uint32_t i = 0; i < s->n; i++)
      if (s->reply[i].head.status == order[k])
        return order[k];
  return s->n < s->n_all ? EXIT_INCONCLUSIVE : EXIT_OK;
}

/* Writes the member "checks", with a comma. It has an entry for each element of "models". */
static void write_checks(const struct batch *s, FILE *out) {
  struct json json;
  fputs("  \"checks\": ", out);
  json_begin(&json, out);
  json_open_array(&json, NULL, true);
  for (uint32_t i = 0; i < s->n; i++) {
    json_open_object(&json, NULL, true);
    json_put_string(&json, "position", s->reply[i].label);
    json_put_string(&json, "options", s->reply[i].words);
    json_put_bool(&json, "passed", s->reply[i].head.status == 0);
    json_close_object(&json);
  }
  json_close_array(&json);
  fputs(",\n", out);
}

static void write_objects(const struct batch *s, FILE *out) {
  fprintf(out, "{\n  \"format\": %d,\n  \"cairn\": \"%s\",\n  \"verdict\": \"%s\",\n",
          JSON_FORMAT, CAIRN_VERSION, outcome_verdict_name(verdict_of_all(s)));
  if (s->sizes.n > 0)
    sizes_write(&s->sizes, s->reply, s->n, out);
  if (batch_is_test(s))
    write_checks(s, out);
  fprintf(out, "  \"not_checked\": %u,\n  \"models\": [\n", s->n_all - s->n);
  for (uint32_t i = 0; i < s->n; i++)
    fprintf(out, "%s%s", i > 0 ? ",\n" : "", s->reply[i].text[CHILD_JSON]);
  fputs("  ]\n}\n", out);
}

/* A model without a reply appears as an error. Sizes after the last that ran do not appear. */
static void write_suites(const struct batch *s, FILE *out) {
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
  void (*write)(const struct batch *, FILE *);
} reports[] = {{OPTION_JSON, &outfile_json, write_objects},
               {OPTION_JUNIT, &outfile_junit, write_suites}};
enum { N_REPORTS = COUNT_OF(reports) };

/* The models and checks whose inputs no output may overwrite. */
static struct target_batch inputs_of(const struct batch *s) {
  struct target_check *check = ARENA_ARRAY(s->arena, s->n_all, struct target_check);
  for (uint32_t i = 0; i < s->n_all; i++)
    check[i] = (struct target_check){s->reply[i].o, s->reply[i].title};
  return (struct target_batch){s->paths.at, s->paths.n, check, s->n_all};
}

/* Refuses a --trail that some check may include. Returns 0, or the exit status. */
static int check_trail_target(const struct batch *s) {
  const struct target target = {OPTION_TRAIL, s->o->value[OPTION_TRAIL].text, &outfile_trail,
                                s->o->value[OPTION_FORCE].given};
  if (target.path == NULL)
    return 0;
  const struct target_batch inputs = inputs_of(s);
  const char *why = target_refusal_by_includes(&target, &inputs, s->arena);
  return why == NULL ? 0 : fail_with(EXIT_INVALID, "%s", why);
}

/* Lets --force hold for the reports alone, if a trail might replace an include. */
static void withhold_force(struct batch *s) {
  if (!s->o->value[OPTION_FORCE].given)
    return;
  const struct target_batch inputs = inputs_of(s);
  if (!target_batch_includes_trail(&inputs))
    return;
  for (struct child *c = s->reply; c < s->reply + s->n_all; c++) {
    struct options *own = ARENA_NEW(s->arena, struct options);
    *own = *c->o;
    own->value[OPTION_FORCE].given = false;
    c->o = own;
  }
}

/* Opens a report's file, if it was requested; refuses to overwrite a model. Returns 0, or the
 * exit status. */
static int open_report(const struct batch *s, const struct report *report,
                       struct outfile *out) {
  const char *path = s->o->value[report->option].text;
  const char *name = options_entry(report->option)->name;
  const struct target target = {report->option, path, report->kind,
                                s->o->value[OPTION_FORCE].given};
  if (path == NULL)
    return 0;
  const struct target_batch inputs = inputs_of(s);
  const char *why = target_refusal_by_batch(&target, &inputs, s->arena);
  if (why != NULL)
    return fail_with(EXIT_INVALID, "%s", why);
  return outfile_open(out, path)
             ? 0
             : fail_with(EXIT_INVALID, "--%s %s: %s", name, path, strerror(errno));
}

static int write_reports(struct batch *s, struct outfile *out) {
  int status = status_of_all(s);
  if (!options_to_stdout(s->o, OPTION_JSON))
    batch_print_table(s);
  for (uint32_t i = 0; i < N_REPORTS; i++) {
    if (out[i].file == NULL)
      continue;
    reports[i].write(s, out[i].file);
    if (out[i].file == stdout || outfile_commit(&out[i]))
      continue;
    fail_with(EXIT_INVALID, "--%s %s: %s", options_entry(reports[i].option)->name,
              s->o->value[reports[i].option].text, strerror(errno));
    status = status == 0 ? EXIT_INCONCLUSIVE : status;
  }
  return status;
}

/* Lists the checks of `cairn test`. Returns 0, or the exit status. */
static int list_tests(struct batch *s) {
  struct children all = {0};
  for (uint32_t i = 0; i < s->paths.n; i++) {
    const char *path = s->paths.at[i];
    const uint32_t before = all.n;
    const char *why = test_comments_read(s->arena, s->o, path, &all);
    if (why != NULL)
      return fail_with(EXIT_INVALID, "%s: %s", path, why);
    if (all.n == before)
      s->n_unlisted++;
    for (uint32_t k = 0; all.n == before && k < s->o->n_operands; k++)
      if (options_operand(s->o, k) == path)
        return fail_with(EXIT_INVALID, "%s lists no check: %s", path, how_to_list);
  }
  s->reply = all.at;
  s->n_all = all.n;
  return all.n > 0
             ? 0
             : fail_with(EXIT_INVALID, "none of these models lists a check: %s", how_to_list);
}

/* Lists the checks of `cairn check`, each with its own options. */
static void list_checks(struct batch *s) {
  s->n_all = s->sizes.n > 0 ? s->sizes.n : s->paths.n;
  s->reply = ARENA_ARRAY(s->arena, s->n_all, struct child);
  for (uint32_t i = 0; i < s->n_all; i++) {
    struct options *own = ARENA_NEW(s->arena, struct options);
    *own = *s->o;
    own->n_operands = 1;
    own->operand[0] = s->paths.at[s->sizes.n > 0 ? 0 : i];
    const char *name = arena_printf(s->arena, "%s", clean_name(own->operand[0]).at);
    s->reply[i] = (struct child){.o = own, .title = name, .label = name};
    if (s->sizes.n > 0) {
      sizes_apply(&s->sizes, i, own);
      s->reply[i].label = sizes_label(&s->sizes, i);
      s->reply[i].title = arena_printf(s->arena, "%s %s", name, s->reply[i].label);
    }
  }
}

/* Takes the next reply. The checks of one model usually have the same warnings, which are shown
 * once. False if no process could be started. */
static bool check_next(struct batch *s, struct side_by_side *checks) {
  const struct child *reply = &s->reply[s->n];
  if (s->o->value[OPTION_STATS].given)
    printf("%s%s:\n", s->n > 0 ? "\n" : "", reply->title);
  if (!side_by_side_next(checks))
    return false;
  const bool repeats_models = s->sizes.n > 0 || batch_is_test(s);
  if (!repeats_models || s->n == 0 ||
      strcmp(reply->o->operand[0], reply[-1].o->operand[0]) != 0 ||
      strcmp(reply->text[CHILD_MESSAGES], reply[-1].text[CHILD_MESSAGES]) != 0)
    child_show_messages(reply);
  s->n++;
  if (repeats_models && !s->o->value[OPTION_STATS].given &&
      !options_to_stdout(s->o, OPTION_JSON))
    batch_print_rows(s); /* the next check may take much longer */
  return true;
}

/* By default, sizes end at the first that is not verified, or not as expected. */
static bool goes_on(const struct batch *s, const struct side_by_side *checks) {
  const struct option_value *v = s->o->value;
  if (s->n == s->n_all || (clock_stop_requested() && !side_by_side_has_begun(checks)))
    return false;
  if (s->n == 0)
    return true;
  const struct child_head *last = &s->reply[s->n - 1].head;
  if (s->sizes.n > 0 && !v[OPTION_VARY_ALL].given &&
      (v[OPTION_EXPECT].given ? last->status != 0 : last->verdict != OUTCOME_VERIFIED))
    return false;
  return !v[OPTION_FAIL_FAST].given ||
         (batch_is_test(s) ? last->status == 0 : last->status != EXIT_VIOLATED);
}

static enum side_by_side_end end_of(const struct batch *s) {
  if (s->sizes.n > 0 && !s->o->value[OPTION_VARY_ALL].given)
    return SIDE_BY_SIDE_GROWING;
  return s->o->value[OPTION_FAIL_FAST].given ? SIDE_BY_SIDE_ANY : SIDE_BY_SIDE_ALL;
}

/* Returns 0, or the exit status. */
static int take_replies(struct batch *s) {
  for (uint32_t i = 0; i < s->n_all; i++)
    s->reply[i].wants_json = s->o->value[OPTION_JSON].given;
  struct side_by_side *checks = side_by_side_open(
      s->o, (struct children){.at = s->reply, .n = s->n_all}, end_of(s), s->arena);
  int status = 0;
  clock_watch_signals();
  while (status == 0 && goes_on(s, checks))
    if (!check_next(s, checks))
      status = fail_with(EXIT_INCONCLUSIVE, "no process could be started: %s", strerror(errno));
  side_by_side_close(checks);
  return status;
}

static int check_all(struct batch *s) {
  struct outfile out[N_REPORTS] = {{0}};
  int status = 0;
  if (batch_is_test(s))
    status = list_tests(s);
  else
    list_checks(s);
  if (status == 0)
    status = check_trail_target(s);
  for (uint32_t i = 0; i < N_REPORTS && status == 0; i++)
    status = open_report(s, &reports[i], &out[i]);
  if (status == 0) {
    withhold_force(s);
    status = take_replies(s);
  }
  if (status == 0)
    return write_reports(s, out);
  for (uint32_t i = 0; i < N_REPORTS; i++)
    if (out[i].file != NULL)
      outfile_abandon(&out[i]);
  return status;
}

/* Collects the files named, and the models in the directories named. Returns 0, or the exit
 * status. */
static int find_models(struct batch *s) {
  for (uint32_t i = 0; i < s->o->n_operands || i == 0; i++) {
    const char *path = s->o->n_operands == 0 ? "." : options_operand(s->o, i);
    const uint32_t before = s->paths.n;
    if (strcmp(path, "-") == 0 && s->o->value[OPTION_MPI].given)
      return fail_with(EXIT_INVALID, "standard input cannot be read under --mpi: name a file");
    if (!is_folder(path))
      *ARENA_PUSH(s->arena, &s->paths) = path;
    else if (!folder_models(s->arena, path, &s->paths))
      return fail_with(EXIT_INVALID, "%s: %s", path, strerror(errno));
    else if (s->paths.n == before)
      return fail_with(
          EXIT_INVALID,
          "%s: this directory has no models: expected files ending in .pml, .dve or .pnml",
          path);
  }
  for (uint32_t i = 0; s->o->n_operands == 0 && i < s->paths.n; i++)
    s->paths.at[i] += strlen("./");
  return 0;
}

/* Reads the sizes, and refuses options that need a single check. Returns 0, or the exit status.
 * With several models, a single size applies to each. */
static int check_options(struct batch *s) {
  const char *why = sizes_read(&s->sizes, s->o, s->arena);
  const enum option single = single_option(s->o);
  if (why != NULL)
    return fail_with(EXIT_INVALID, "%s", why);
  if (has_several_models(s->o) && s->sizes.n > 1)
    return fail_with(EXIT_INVALID,
                     "--vary applies to a single model: name one file, or give one value");
  s->sizes.n = has_several_models(s->o) ? 0 : s->sizes.n;
  if (single == OPTIONS)
    return 0;
  return fail_with(EXIT_INVALID,
                   s->sizes.n > 0
                       ? "--%s applies to a single size: leave it out, or give --vary one value"
                       : "--%s applies to a single model: leave it out, or check this "
                         "model alone",
                   options_entry(single)->name);
}

int batch_check(const struct options *o) {
  if (SYSTEM_IS_BROWSER)
    return fail_with(
        EXIT_INVALID,
        "the browser checks one model at one size; for more, " SYSTEM_BROWSER_HINT);
  struct budget *budget = budget_open(0);
  struct batch s = {.o = o, .arena = budget == NULL ? NULL : arena_open(budget, BUDGET_OTHER)};
  jmp_buf on_exhausted;
  int status = EXIT_INCONCLUSIVE;
  if (s.arena != NULL && setjmp(on_exhausted) == 0) {
    arena_guard(s.arena, &on_exhausted);
    status = check_options(&s);
    if (status == 0)
      status = find_models(&s);
    if (status == 0)
      status = check_all(&s);
  } else {
    status = fail_with(EXIT_INCONCLUSIVE,
                       "out of memory"); /* replaces any status set before the jump */
  }
  if (s.arena != NULL) {
    arena_guard(s.arena, NULL);
    arena_close(s.arena);
  }
  budget_close(budget);
  return status;
}
