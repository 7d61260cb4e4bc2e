/* conform.c - `cairn conform`: checks each log, and writes the reports. */
#include "cli/conform/conform.h"

#include "cli/command.h"
#include "cli/common/json_head.h"
#include "cli/common/option_file.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "report/format/number.h"
#include "report/result/junit.h"

#include <string.h>

struct all_logs {
  struct runs *runs;
  struct log_format format;
  struct level_facts level;
  uint32_t n, n_files; /* logs, and the files of each */
  struct conformance *result;
};

static void check_log(struct log_check *c, void *) {
  if (log_read(c))
    (c->keys != NULL ? split_check : log_decide)(c);
}

static const char *names_of(const struct all_logs *all, uint32_t first) {
  const struct options *o = all->runs->o;
  size_t length = 0;
  for (uint32_t i = first; i < first + all->n_files; i++)
    length += strlen(log_name(options_operand(o, i))) + sizeof ", ";
  char *names = arena_alloc(all->runs->loaded.arena, length), *end = names;
  for (uint32_t i = first; i < first + all->n_files; i++)
    end = stpcpy(stpcpy(end, i == first ? "" : ", "), log_name(options_operand(o, i)));
  return names;
}

/* A failure concerns only this log. */
static void check_guarded(struct all_logs *all, uint32_t i) {
  struct runs *r = all->runs;
  struct loaded *l = &r->loaded;
  struct conformance *result = &all->result[i];
  *result = (struct conformance){
      .log = names_of(all, i), .is_merged = all->n_files > 1, .verdict = CONFORM_INCONCLUSIVE};
  struct log_check c = {.runs = r,
                        .format = &all->format,
                        .level = &all->level,
                        .number = i,
                        .n_files = all->n_files,
                        .must_end = r->o->value[OPTION_COMPLETE].given,
                        .result = result};
  const double start = clock_now();
  r->visited = 0;
  log_guarded(&c, check_log, NULL);
  result->visited = r->visited;
  result->seconds = clock_now() - start;
  if (result->verdict == CONFORM_YES && c.is_cut_off && c.must_end) {
    result->verdict = CONFORM_INCONCLUSIVE;
    result->message = "the model can end before the last record, but that is cut off";
  }
  if (l->status != 0) {
    result->verdict = l->status == EXIT_INVALID ? CONFORM_REJECTED : CONFORM_INCONCLUSIVE;
    result->message = arena_printf(l->arena, "%s", l->why);
    result->is_error = true;
  } else if (!options_to_stdout(r->o, OPTION_JSON)) {
    conformance_print(r, result);
    fflush(stdout);
  }
  l->status = 0;
}

static void write_json(void *context, FILE *out) {
  const struct all_logs *all = context;
  struct json json;
  json_begin_with_head(&json, out, all->runs->loaded.path);
  json_open_array(&json, "logs", false);
  for (uint32_t i = 1; i <= all->n; i++)
    conformance_write(&all->result[i], &json);
  json_close_array(&json);
  json_open_array(&json, "unchecked", true);
  for (uint32_t i = 0; i < all->runs->invariants.unchecked.n; i++)
    json_put_string(&json, NULL, all->runs->invariants.unchecked.at[i]);
  json_close_array(&json);
  audit_summary_write(exploration_audit(&all->runs->exploration), &json);
  json_close_object(&json);
  json_end(&json);
}

static void write_junit(void *tests, FILE *out) {
  junit_write_claims(tests, out);
}

/* False after a message. */
static bool open_format(struct loaded *l, struct log_format *format) {
  uint32_t cursor = 0;
  if (!patterns_compile(l, OPTION_BIND, &format->bound))
    return false;
  for (uint32_t i = 0; i < format->bound.n; i++) {
    const char *text = options_next(l->o, OPTION_BIND, &cursor);
    if (pattern_matches(format->bound.at[i], ""))
      return loaded_fail(l, EXIT_INVALID,
                         "--bind '%.200s' matches the empty text; write + in place of *", text);
  }
  if (l->o->value[OPTION_SPLIT_LOG].given && !fields_have_key(l->o)) {
    format->key = pattern_compile(l, OPTION_SPLIT_LOG, l->o->value[OPTION_SPLIT_LOG].text);
    if (format->key == NULL || !pattern_use_for_keys(format->key))
      return false;
  }
  if (!l->o->value[OPTION_FIELDS].given && !fields_have_key(l->o))
    return true;
  format->fields = fields_open(l);
  return format->fields != NULL;
}

/* Says what the verdicts leave open, even under --quiet. */
static void note_omissions(const struct all_logs *all) {
  const struct runs *r = all->runs;
  const struct fields *fields = all->format.fields;
  const char *names = "";
  for (uint32_t i = 0; fields != NULL && fields_missing(fields, i) != NULL; i++)
    log_warn(r, "note", "no record has the field {%s}", fields_missing(fields, i));
  if (all->n > 1)
    log_warn(r, "note",
             "each log was checked alone; if they are parts of one run, add --merge");
  for (uint32_t i = 0; i < r->invariants.unchecked.n; i++)
    names = arena_printf(r->loaded.arena, "%s%s%s", names, i == 0 ? "" : ", ",
                         r->invariants.unchecked.at[i]);
  if (*names != '\0')
    log_warn(
        r, "note",
        "not checked: the model's claim%s %s; --claim NAME checks a formula [] p along the log",
        number_plural(r->invariants.unchecked.n), names);
}

static int conform(struct runs *r) {
  static const int status[] = {[CONFORM_INCONCLUSIVE] = EXIT_INCONCLUSIVE,
                               [CONFORM_VIOLATED] = EXIT_VIOLATED,
                               [CONFORM_MISMATCH] = EXIT_VIOLATED,
                               [CONFORM_REJECTED] = EXIT_INVALID};
  const uint32_t n_files = r->o->n_operands - 1;
  const bool merges = r->o->value[OPTION_MERGE_LOGS].given;
  struct all_logs *all = ARENA_NEW(r->loaded.arena, struct all_logs);
  *all = (struct all_logs){.runs = r,
                           .n = merges ? 1 : n_files,
                           .n_files = merges ? n_files : 1,
                           .result =
                               ARENA_ARRAY(r->loaded.arena, n_files + 1, struct conformance)};
  const bool has_junit = r->o->value[OPTION_JUNIT].given;
  if (!open_format(&r->loaded, &all->format) ||
      (has_junit && !write_option_file(&r->loaded, OPTION_JUNIT, &outfile_junit, NULL, NULL)))
    return r->loaded.status;
  enum conform_verdict worst = CONFORM_YES;
  for (uint32_t i = 1; i <= all->n; i++) {
    check_guarded(all, i);
    worst = MAX_OF(all->result[i].verdict, worst);
  }
  note_omissions(all);
  if (all->n > 1 && !options_to_stdout(r->o, OPTION_JSON))
    summary_print(all->result + 1, all->n);
  if (r->o->value[OPTION_JSON].given &&
      !write_option_file(&r->loaded, OPTION_JSON, &outfile_json, write_json, all))
    return r->loaded.status;
  if (has_junit && !write_option_file(&r->loaded, OPTION_JUNIT, &outfile_junit, write_junit,
                                      summary_tests(r, all->result + 1, all->n)))
    return r->loaded.status;
  return status[worst];
}

int command_conform(const struct options *o) {
  return runs_main(o, true, conform);
}
