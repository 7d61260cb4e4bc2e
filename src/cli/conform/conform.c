/* conform.c - `cairn conform`: checks each log, and writes its trail. */
#include "cli/conform/conform.h"

#include "cli/command.h"
#include "cli/common/json_head.h"
#include "cli/common/option_file.h"
#include "driver/output/outputs.h"

#include "base/exit_status.h"
#include "report/format/number.h"

#include <string.h>

struct all_logs {
  struct runs *runs;
  struct log_format format;
  uint32_t n, n_files; /* logs, and the files of each */
  struct conformance *result;
};

/* Names the trail of log number i, from 1. False if --trail is a device, and there are several.
 */
static bool name_trail(const struct all_logs *all, uint32_t i) {
  struct runs *r = all->runs;
  if (all->n > 1)
    return rerun_suffix(&r->rerun, arena_printf(r->loaded.arena, ".log-%u", i));
  return r->o->value[OPTION_TRAIL].given || rerun_suffix(&r->rerun, ".log");
}

static const char *purpose_of(const struct log_check *c) {
  const struct conformance *result = c->result;
  const char *log = lines_printable(c->arena, result->log);
  if (c->violation.kind != NULL)
    return lines_printable(c->arena,
                           arena_printf(c->arena, "which follows %s and violates %s%s", log,
                                        c->violation.kind, c->violation.text));
  if (result->verdict != CONFORM_MISMATCH)
    return arena_printf(c->arena, "which follows %s", log);
  if (c->furthest == c->n)
    return arena_printf(c->arena, "which follows %s but cannot end", log);
  if (result->is_merged)
    return arena_printf(c->arena, "after which the model can print no next line of %s", log);
  return arena_printf(c->arena, "after which the model cannot print %s:%u: %s", log,
                      result->next->number, result->next->text);
}

static void write_trail(struct log_check *c) {
  struct runs *r = c->runs;
  struct trailfile file = runs_trailfile(r, &c->run, &c->fault, purpose_of(c));
  int32_t *next = ARENA_ARRAY(c->arena, c->n_files, int32_t);
  for (uint32_t i = 0; i < c->remarks.n; i++) {
    const struct log_file *from = &c->file[c->file_of[i]];
    const struct log_line line = spool_get(from->spool, next[c->file_of[i]]++);
    char *text = arena_printf(c->arena, "%s:%u: %s", source_base_name(from->name), line.number,
                              line.original);
    c->remarks.at[i].text = lines_make_printable(text);
  }
  file.remarks = c->remarks;
  c->result->trail = outputs_offer_trail(&r->loaded, &file, c->run.ts, &r->rerun);
}

/* One error at each next line; if all lines are explained, at each last one. */
static void print_diagnostics(const struct log_check *c) {
  const struct conformance *r = c->result;
  struct diag *diag = diag_open(c->arena);
  for (const struct next_line *next = r->next; next < r->next + r->n_next; next++) {
    if (next->number == 0 || (next->is_explained && r->n_explained < r->n_lines))
      continue;
    struct source *line =
        source_make(c->arena, next->log, next->text, (uint32_t)strlen(next->text));
    line->n_omitted = next->number - 1;
    diag_error(diag, (struct span){line, 0, line->length}, "%s", r->message);
  }
  loaded_print_diag(&c->runs->loaded, diag);
}

/* Logs are numbered from 1, like the operands of their first files. */
static void check_log(const struct all_logs *all, struct log_check *c, uint32_t i) {
  struct runs *r = c->runs;
  if (!log_read(c, i))
    return;
  const struct log_check unchecked = *c;
  const struct conformance blank = *c->result;
  do {
    *c = unchecked;
    *c->result = blank;
    match_log(c);
  } while (runs_grow(r));
  const enum conform_verdict verdict = c->result->verdict;
  if (verdict >= CONFORM_VIOLATED &&
      r->o->value[OPTION_DIAGNOSTICS].number != OPTIONS_DIAGNOSTICS_TEXT)
    print_diagnostics(c);
  if (c->run.ts != NULL && (verdict != CONFORM_YES || r->o->value[OPTION_TRAIL].given) &&
      name_trail(all, i))
    write_trail(c);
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
static void check_guarded(const struct all_logs *all, uint32_t i) {
  struct runs *r = all->runs;
  struct loaded *l = &r->loaded;
  struct conformance *result = &all->result[i];
  *result = (struct conformance){
      .log = names_of(all, i), .is_merged = all->n_files > 1, .verdict = CONFORM_INCONCLUSIVE};
  struct arena *arena = arena_open_nested(l->arena);
  jmp_buf on_exhausted;
  jmp_buf *const outer = arena_guard_fallback(l->arena, &on_exhausted);
  r->visited = 0;
  if (setjmp(on_exhausted) == 0)
    check_log(all,
              &(struct log_check){.runs = r,
                                  .arena = arena,
                                  .format = &all->format,
                                  .n_files = all->n_files,
                                  .must_end = r->o->value[OPTION_COMPLETE].given,
                                  .result = result},
              i);
  else if (result->message == NULL)
    result->message = runs_why_jumped(r);
  arena_guard_fallback(l->arena, outer);
  arena_close(arena);
  result->visited = r->visited;
  if (l->status != 0) {
    result->verdict = l->status == EXIT_INVALID ? CONFORM_REJECTED : CONFORM_INCONCLUSIVE;
    result->message = arena_printf(l->arena, "%s", l->why);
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
  audit_summary_write(&all->runs->exploration.job.audit, &json);
  json_close_object(&json);
  json_end(&json);
}

/* False after a message. */
static bool open_format(struct loaded *l, struct log_format *format) {
  uint32_t cursor = 0;
  if (!lines_compile(l, OPTION_BIND, &format->bound))
    return false;
  for (uint32_t i = 0; i < format->bound.n; i++) {
    const char *text = options_next(l->o, OPTION_BIND, &cursor);
    if (regexec(&format->bound.at[i], "", 0, NULL, 0) == 0)
      return loaded_fail(l, EXIT_INVALID,
                         "--bind '%.200s' matches the empty text; write + in place of *", text);
  }
  if (!l->o->value[OPTION_FIELDS].given)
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
  if (!open_format(&r->loaded, &all->format))
    return r->loaded.status;
  enum conform_verdict worst = CONFORM_YES;
  for (uint32_t i = 1; i <= all->n; i++) {
    check_guarded(all, i);
    worst = all->result[i].verdict > worst ? all->result[i].verdict : worst;
  }
  note_omissions(all);
  if (r->o->value[OPTION_JSON].given &&
      !write_option_file(&r->loaded, OPTION_JSON, &outfile_json, write_json, all))
    return r->loaded.status;
  return status[worst];
}

int command_conform(const struct options *o) {
  return runs_main(o, true, conform);
}
