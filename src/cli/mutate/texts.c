/* texts.c - the texts of mutants, and the words for them. See campaign.h. */
#include "cli/mutate/campaign.h"

#include <string.h>

const char *mutant_kind_name(enum mutation_kind kind) {
  static const char *const name[MUTATION_KINDS] = {"remove", "weaken", "boundary",
                                                   "split",  "swap",   "drop"};
  return name[kind];
}

const char *mutant_result_name(enum mutant_result result) {
  static const char *const name[MUTANT_RESULTS] = {
      "unnoticed", "noticed",  "undecided", "restricts", "bookkeeping", "printing",
      "no-effect", "accepted", "known",     "skipped",   "invalid"};
  return name[result];
}

/* Within a macro, the line ends keep their backslashes. */
const char *mutant_edit(struct arena *arena, struct span whole, struct span part,
                        const char *text) {
  const char *old = whole.source->text;
  const bool has_lines = strchr(text, '\n') != NULL;
  for (uint32_t i = part.begin; i < part.end && !has_lines; i++)
    if (old[i] == '\n')
      text = arena_printf(arena, "%s%s\n", text, old[i - 1] == '\\' ? " \\" : "");
  return arena_printf(arena, "%.*s%s%.*s", (int)(part.begin - whole.begin), old + whole.begin,
                      text, (int)(whole.end - part.end), old + part.end);
}

struct span mutant_lines(struct span span) {
  span.begin = span.source->line[source_line(span.source, span.begin) - 1];
  span.end += (uint32_t)strcspn(span.source->text + span.end, "\n");
  return span;
}

void mutant_give_files(const struct parsed_model *p, struct arena *arena, struct options *o,
                       struct span span, const char *text) {
  const struct source *sources = *arena_sources(p->loaded.arena);
  struct given_file *file = options_give_sources(o, arena, sources);
  for (const struct source *s = sources; s != NULL; s = s->earlier, file++)
    if (span.source != NULL && source_same_file(s->name, span.source->name)) {
      file->text = mutant_edit(arena, (struct span){s, 0, s->length}, span, text);
      file->length = (uint32_t)strlen(file->text);
    }
}

/* The backslashes that continue a macro go too. */
const char *mutant_quote(struct arena *arena, struct span span, uint32_t width) {
  const uint32_t n = span.end - span.begin;
  char *text = arena_text(arena, span.source->text + span.begin, n);
  for (uint32_t i = 0; i < n; i++)
    if (text[i] == '\\' && (i + 1 == n || text[i + 1] == '\n'))
      text[i] = ' ';
  return source_squeeze(arena, (struct span){source_make(arena, "", text, n), 0, n}, width);
}

static int nesting_of(char c) {
  return c == '(' ? 1 : c == ')' ? -1 : 0;
}

/* A comparison operator with its operands, as far as they are on its line. */
static struct span with_operands(struct span s) {
  const char *text = s.source->text, *const stops = "&|;:,{}=<>\n";
  for (int depth = 0; s.begin > 0 && (depth > 0 || strchr(stops, text[s.begin - 1]) == NULL);
       s.begin--) {
    depth -= nesting_of(text[s.begin - 1]);
    if (depth < 0)
      break;
  }
  for (int depth = 0; text[s.end] != '\0' && (depth > 0 || strchr(stops, text[s.end]) == NULL);
       s.end++) {
    depth += nesting_of(text[s.end]);
    if (depth < 0 || strncmp(text + s.end, "->", 2) == 0)
      break;
  }
  return s;
}

struct span mutant_quoted_span(const struct mutation *m) {
  return m->kind == MUTATION_BOUNDARY ? with_operands(m->subject) : m->subject;
}

bool mutant_is_in(const struct mutant *m, const struct symbol *s) {
  return (s->kind == SYMBOL_PROCESS || s->kind == SYMBOL_INLINE || s->kind == SYMBOL_LET ||
          s->kind == SYMBOL_MACRO) &&
         span_contains(s->extent, m->change->subject);
}

const struct symbol *mutant_scope(const struct mutant *m) {
  const struct symbol *scope = NULL;
  for (uint32_t i = 0; i < m->parsed->symbols.declared.n; i++) {
    const struct symbol *s = m->parsed->symbols.declared.at[i];
    if (mutant_is_in(m, s) && (scope == NULL || span_contains(scope->extent, s->extent)))
      scope = s;
  }
  return scope;
}

const char *mutant_description(struct arena *arena, const struct mutant *mutant) {
  const struct mutation *m = mutant->change;
  const struct symbol *scope = mutant_scope(mutant);
  const char *subject = mutant_quote(arena, mutant_quoted_span(m), MUTANT_QUOTE_WIDTH),
             *within = "";
  if (scope != NULL && scope->kind != SYMBOL_PROCESS)
    within = arena_printf(arena, " in the %s %s",
                          scope->kind == SYMBOL_MACRO ? "macro"
                          : scope->kind == SYMBOL_LET ? "let"
                                                      : "inline",
                          scope->name);
  switch (m->kind) {
  case MUTATION_REMOVE:
    return arena_printf(arena, "remove '%s'%s", subject, within);
  case MUTATION_WEAKEN:
    return arena_printf(arena, "weaken '%s' to true%s", subject, within);
  case MUTATION_BOUNDARY:
    return arena_printf(arena, "move the boundary of '%s' to '%s'%s", subject, m->text, within);
  case MUTATION_SPLIT:
    return arena_printf(arena,
                        mutant->parsed->loaded.model->has_instances
                            ? "split the %s sequence%s"
                            : "split at the committed state '%s'%s",
                        subject, within);
  case MUTATION_DROP:
    return arena_printf(arena, "drop the operand '%s' of '%s'%s", subject,
                        mutation_text(arena, m->other), within);
  default:
    return arena_printf(arena, "swap '%s' and '%s'%s", subject,
                        mutant_quote(arena, m->other, MUTANT_QUOTE_WIDTH), within);
  }
}
