/* expand.c - `cairn expand`: prints a model as plain Promela. */
#include "cli/command.h"

#include "base/exit_status.h"
#include "driver/load/loader.h"
#include "lang/promela/expand/expand.h"
#include "lang/promela/lower/lower.h"

#include <string.h>

/* Reads the expansion as `cairn check` would, and reports its first error in `diag`. */
static bool parses(struct loaded *l, const char *text, struct diag *diag) {
  const struct language_options how = {.include = l->how.include,
                                       .n_includes = l->how.n_includes,
                                       .as_spin = l->how.as_spin,
                                       .no_suspects = l->how.no_suspects,
                                       .allow_c = true};
  const struct source *source =
      source_make(l->arena, l->source->name, text, (uint32_t)strlen(text));
  struct diag *own = diag_open(l->arena);
  l->language->parse(l->arena, own, source, &how);
  if (diag_errors(own) == 0)
    return true;
  diag_error(diag, (struct span){0},
             "%s cannot be expanded, since the result would be invalid: %s", l->path,
             diag_first_error(own).text);
  return false;
}

/* In Spin, a discarded candidate would be a run that deadlocks. */
static bool discards(const struct ir_model *m, struct diag *diag) {
  if (m->starts.filter.source == NULL)
    return false;
  diag_error(diag, m->starts.filter,
             "cairn expand cannot write a condition that discards a candidate of 'initially'");
  diag_hint(diag, "Spin would report a deadlock there; make only choices that satisfy it");
  return true;
}

static bool print(struct loaded *l) {
  jmp_buf at;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(l->arena, &at);
  struct diag *diag = diag_open(l->arena);
  const char *text =
      discards(l->model, diag) ? NULL : expand_model(lower_of(l->model)->model, diag);
  if (text != NULL && !parses(l, text, diag))
    text = NULL;
  arena_guard(l->arena, NULL);
  loaded_print_diag(l, diag);
  if (text == NULL)
    l->status = EXIT_INVALID;
  else
    fputs(text, stdout);
  return text != NULL;
}

static bool check_language(struct loaded *l, const struct language *language) {
  return language == NULL || strcmp(language->name, "promela") == 0 ||
         loaded_fail(l, EXIT_INVALID, "%s: only Promela models can be expanded", l->path);
}

/* Embedded C is only copied, so it needs no permission. A model written in C would run when it
 * is loaded, so the file's extension is checked first. */
int command_expand(const struct options *o) {
  struct loaded l;
  bool ok = loaded_start(&l, o) && check_language(&l, language_of_file(o->operand[0]));
  l.how.allow_c = ok && language_of_file(o->operand[0]) != NULL;
  ok = ok && loaded_parse(&l, NULL, 0) && check_language(&l, l.language) && print(&l);
  loaded_close(&l);
  return ok ? 0 : l.status;
}
