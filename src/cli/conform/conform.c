/* conform.c - `cairn conform`: checks each log, and writes its trail. */
#include "cli/conform/conform.h"

#include "cli/command.h"
#include "cli/common/option_file.h"
#include "driver/output/outputs.h"

#include <string.h>

struct all_logs {
  struct runs *runs;
  struct conformance *result;
};

/* Names the trail of log number i, from 1. False if --trail is a device, and there are several.
 */
static bool name_trail(struct runs *r, uint32_t i) {
  if (r->o->n_operands > 2)
    return rerun_suffix(&r->rerun, arena_printf(r->loaded.arena, ".log-%u", i));
  return r->o->value[OPTION_TRAIL].given || rerun_suffix(&r->rerun, ".log");
}

static void write_trail(struct log_check *c) {
  struct runs *r = c->runs;
  struct conformance *result = c->result;
  const char *log = lines_printable(c->arena, result->log, strlen(result->log));
  const char *purpose =
      result->verdict == CONFORM_MISMATCH && c->furthest < c->n
          ? arena_printf(c->arena, "after which the model cannot print %s:%u: %s", log,
                         result->line, result->text)
          : arena_printf(c->arena, "which follows %s%s", log,
                         result->verdict == CONFORM_MISMATCH ? " but cannot end" : "");
  struct trailfile file = runs_trailfile(r, &c->run, &c->fault, purpose);
  for (uint32_t i = 0; i < c->remarks.n; i++)
    c->remarks.at[i].text = arena_printf(c->arena, "%s:%u: %s", source_base_name(log),
                                         spool_get(c->spool, (int32_t)i).number,
                                         log_printable(c, (int32_t)i, c->arena));
  file.remarks = c->remarks;
  result->trail = outputs_offer_trail(&r->loaded, &file, c->run.ts, &r->rerun);
}

static void print_diagnostic(const struct log_check *c) {
  const struct conformance *r = c->result;
  struct source *line = source_make(c->arena, r->log, r->text, (uint32_t)strlen(r->text));
  const struct span span = {line, 0, line->length};
  struct diag *diag = diag_open(c->arena);
  line->n_omitted = r->line - 1;
  diag_error(diag, span, "%s", r->message);
  loaded_print_diag(&c->runs->loaded, diag);
}

static void check_log(struct log_check *c, uint32_t i) {
  struct runs *r = c->runs;
  if (!log_read(c, options_operand(r->o, i)))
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
    print_diagnostic(c);
  if (c->run.ts != NULL && (verdict != CONFORM_YES || r->o->value[OPTION_TRAIL].given) &&
      name_trail(r, i))
    write_trail(c);
}

/* A failure concerns only this log. */
static void check_guarded(struct runs *r, struct conformance *result, uint32_t i) {
  struct loaded *l = &r->loaded;
  const char *path = options_operand(r->o, i);
  struct arena *arena = arena_open_nested(l->arena);
  jmp_buf on_exhausted;
  jmp_buf *const outer = arena_guard_fallback(l->arena, &on_exhausted);
  *result = (struct conformance){strcmp(path, "-") == 0 ? "<stdin>" : path,
                                 .verdict = CONFORM_INCONCLUSIVE};
  r->visited = 0;
  if (setjmp(on_exhausted) == 0)
    check_log(&(struct log_check){r, arena, .must_end = r->o->value[OPTION_COMPLETE].given,
                                  .result = result},
              i);
  else if (result->message == NULL)
    result->message = runs_why_jumped(r);
  arena_guard_fallback(l->arena, outer);
  arena_close(arena);
  result->visited = r->visited;
  if (l->status != 0) {
    result->verdict = l->status == 2 ? CONFORM_REJECTED : CONFORM_INCONCLUSIVE;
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
  runs_begin_json(all->runs, &json, out);
  json_open_array(&json, "logs", false);
  for (uint32_t i = 1; i < all->runs->o->n_operands; i++)
    conformance_write(&all->result[i], &json);
  json_close_array(&json);
  audit_summary_write(&all->runs->audit, &json);
  json_close_object(&json);
  json_end(&json);
}

static int conform(struct runs *r) {
  static const int status[] = {[CONFORM_INCONCLUSIVE] = 3,
                               [CONFORM_VIOLATED] = 1,
                               [CONFORM_MISMATCH] = 1,
                               [CONFORM_REJECTED] = 2};
  struct all_logs all = {r, ARENA_ARRAY(r->loaded.arena, r->o->n_operands, struct conformance)};
  enum conform_verdict worst = CONFORM_YES;
  for (uint32_t i = 1; i < r->o->n_operands; i++) {
    check_guarded(r, &all.result[i], i);
    worst = all.result[i].verdict > worst ? all.result[i].verdict : worst;
  }
  if (r->o->value[OPTION_JSON].given &&
      !write_option_file(&r->loaded, OPTION_JSON, &outfile_json, write_json, &all))
    return r->loaded.status;
  return status[worst];
}

int command_conform(const struct options *o) {
  return runs_main(o, true, conform);
}
