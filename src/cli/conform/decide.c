/* decide.c - checks one log or key under a guard, and writes its trail. See conform.h. */
#include "cli/conform/conform.h"

#include "driver/output/outputs.h"

#include <string.h>

/* False if --trail is a device, and there are several logs. */
static bool name_trail(const struct log_check *c) {
  struct runs *r = c->runs;
  if (r->o->n_operands - 1 > c->n_files)
    return rerun_suffix(&r->rerun, arena_printf(r->loaded.arena, ".log-%u", c->number));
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
  const char *key = r->key == NULL
                        ? ""
                        : arena_printf(c->arena, "key %s: ", lines_printable(c->arena, r->key));
  struct diag *diag = diag_open(c->arena);
  for (const struct next_line *next = r->next; next < r->next + r->n_next; next++) {
    if (next->number == 0 || (next->is_explained && r->n_explained < r->n_lines))
      continue;
    struct source *line =
        source_make(c->arena, next->log, next->text, (uint32_t)strlen(next->text));
    line->n_omitted = next->number - 1;
    diag_error(diag, (struct span){line, 0, line->length}, "%s%s", key, r->message);
  }
  loaded_print_diag(&c->runs->loaded, diag);
}

/* After a mismatch, says to which lines --only was applied, if that may be the cause. */
static void note_selection(const struct log_check *c) {
  const struct conformance *r = c->result;
  if (r->selects_in_log_alone)
    log_warn(c->runs, "note",
             "%s: --only relies on text that was not found in the model's lines, so all "
             "of these count",
             r->log);
  else if (c->only_needs_bound)
    log_warn(c->runs, "note",
             "%s: --only also selects the model's lines, which lack the text that --bind "
             "replaces; select by text that both print",
             r->log);
  else if (r->n_explained == 0 && r->n_alternatives == 0 &&
           c->runs->o->value[OPTION_ONLY_LINES].given)
    log_warn(c->runs, "note",
             "%s: --only also selects the model's lines, and may have left none", r->log);
}

static void note_shortened(struct log_check *c) {
  if (c->shortened == NULL || c->has_noted_shortened)
    return;
  c->has_noted_shortened = true;
  log_warn(c->runs, "note",
           "%s: --ignore also shortens lines that the model prints, such as '%.200s'; what "
           "it removes is not compared",
           c->result->log, c->shortened);
}

void log_decide(struct log_check *c) {
  struct runs *r = c->runs;
  c->cuts = cuts_open(c->arena, c->bindings, c->file, c->n_files);
  c->may_lack_newline = true;
  const struct log_check unchecked = *c;
  const struct conformance blank = *c->result;
  do {
    *c = unchecked;
    *c->result = blank;
    only_match_log(c);
  } while (runs_grow(r));
  const enum conform_verdict verdict = c->result->verdict;
  if (verdict == CONFORM_YES && r->loaded.status == 0)
    note_shortened(c);
  if (verdict < c->least_shown || r->loaded.status != 0)
    return;
  if (verdict == CONFORM_MISMATCH)
    note_selection(c);
  if (verdict >= CONFORM_VIOLATED &&
      r->o->value[OPTION_DIAGNOSTICS].number != OPTIONS_DIAGNOSTICS_TEXT)
    print_diagnostics(c);
  if (c->run.ts != NULL && (verdict != CONFORM_YES || r->o->value[OPTION_TRAIL].given) &&
      name_trail(c))
    write_trail(c);
}

void log_guarded(struct log_check *c, void (*work)(struct log_check *, void *), void *context) {
  struct runs *r = c->runs;
  c->arena = arena_open_nested(r->loaded.arena);
  jmp_buf on_exhausted;
  jmp_buf *const outer = arena_guard_fallback(r->loaded.arena, &on_exhausted);
  if (setjmp(on_exhausted) == 0)
    work(c, context);
  else if (c->result->message == NULL)
    c->result->message = runs_why_jumped(r);
  arena_guard_fallback(r->loaded.arena, outer);
  arena_close(c->arena);
  r->lines.takes_all = false;
}
