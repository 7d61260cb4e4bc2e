/* entry.c - describes a change so that harmless edits leave it the same. See entry.h. */
#include "cli/mutate/entry.h"

#include "base/ascii.h"

#include <string.h>
#include <xxhash.h>

enum { TEXT_WIDTH = 1000 };
enum { MAX_NESTING = 3 }; /* of macros and inlines that only print */

/* ---- the context ---- */

/* Blanks do not count. */
static uint64_t hash_text(uint64_t hash, const char *text) {
  for (; *text != '\0'; text++)
    if (*text != ' ' && *text != '\t')
      hash = XXH3_64bits_withSeed(text, 1, hash);
  return XXH3_64bits_withSeed(text, 1, hash);
}

/* The first code from this line on, going up or down; or "". Lines count from 0. */
static const char *code_from(struct arena *arena, const struct source *s, uint32_t line,
                             int step) {
  const char *code = "";
  for (; line < s->n_lines && *code == '\0'; line += (uint32_t)step)
    code = mutant_quote(arena, mutant_lines((struct span){s, s->line[line], s->line[line]}),
                        TEXT_WIDTH);
  return code;
}

uint32_t entry_context(struct arena *arena, const struct source *s, uint32_t line) {
  const uint64_t own = hash_text(0, code_from(arena, s, line, 1)),
                 beside = hash_text(hash_text(0, code_from(arena, s, line - 1, -1)),
                                    code_from(arena, s, line + 1, 1));
  return (uint32_t)((own << 16 & ENTRY_OWN_LINE) | (beside & ENTRY_BESIDE));
}

/* ---- the code ---- */

static bool is_word(const char *at, const char *word) {
  return strncmp(at, word, strlen(word)) == 0 && ascii_word_length(at) == strlen(word);
}

/* The end of a name and of its arguments, if it has any. */
static const char *call_end(const char *at) {
  at += ascii_word_length(at);
  at += strspn(at, " ");
  for (int depth = 0; *at != '\0' && (depth > 0 || *at == '('); at = comments_code_end(at))
    depth += (*at == '(' ? 1 : 0) - (*at == ')' ? 1 : 0);
  return at;
}

static char *code_of(const struct campaign *, struct arena *, const char *text, uint32_t depth);

/* True if this is the name of a print, or of a macro or inline with nothing else in it. */
static bool only_prints(const struct campaign *c, struct arena *arena, const char *at,
                        uint32_t depth) {
  const struct symbols *symbols = &c->suite.at[0].parsed->symbols;
  for (uint32_t i = 0; i < symbols->declared.n && depth < MAX_NESTING; i++) {
    const struct symbol *s = symbols->declared.at[i];
    if ((s->kind != SYMBOL_MACRO && s->kind != SYMBOL_INLINE) || !is_word(at, s->name) ||
        !span_contains(s->extent, s->span))
      continue;
    const char *name = mutant_quote(
        arena, (struct span){s->span.source, s->span.begin, s->extent.end}, TEXT_WIDTH);
    const char *rest = name + ascii_word_length(name);
    const char *body = code_of(
        c, arena, s->kind == SYMBOL_INLINE || *rest == '(' ? call_end(name) : rest, depth + 1);
    return body[strspn(body, "{}")] == '\0';
  }
  return is_word(at, "printf") || is_word(at, "printm");
}

/* A print may also replace a `skip`, or come between a comparison and the `fi` or `od` that was
 * quoted with it. A definition is read only until it does more than print. */
static char *code_of(const struct campaign *c, struct arena *arena, const char *text,
                     uint32_t depth) {
  char *code = arena_printf(arena, "%s", text), *out = code;
  for (const char *at = text;
       *at != '\0' && (depth == 0 || out == code || strchr("{}", out[-1]) != NULL);) {
    const size_t word = ascii_word_length(at), n = word > 0                    ? word
                                                   : strncmp(at, "->", 2) == 0 ? 2
                                                                               : 1;
    const bool is_filler = word > 0
                               ? is_word(at, "skip") || is_word(at, "fi") || is_word(at, "od")
                               : n == 2 || strchr(" \t\r;\\", *at) != NULL;
    if (word > 0 && only_prints(c, arena, at, depth)) {
      at = call_end(at);
      continue;
    }
    for (size_t i = 0; i < n && !is_filler; i++)
      *out++ = at[i];
    at += n;
  }
  *out = '\0';
  return code;
}

char *entry_code(const struct campaign *c, struct arena *arena, const char *text) {
  return code_of(c, arena, text, 0);
}

/* A long text is cut, perhaps within a word. Of a sequence with a directive in it, only the
 * keyword is quoted. */
void entry_set_code(const struct campaign *c, struct baseline_entry *e) {
  struct arena *scratch = arena_open_nested(c->loaded.arena);
  size_t n = strlen(e->text);
  e->is_cut = n > TEXT_WIDTH / 2 && strcmp(e->text + n - strlen("…"), "…") == 0;
  n -= e->is_cut ? strlen("…") : 0;
  while (e->is_cut && n > 0 &&
         (e->text[n - 1] == '-' || ascii_word_length(e->text + n - 1) > 0))
    n--;
  const char *code = entry_code(c, scratch, arena_text(scratch, e->text, n));
  e->code = *code == '\0' ? e->text : arena_printf(c->loaded.arena, "%s", code);
  e->is_cut |= strcmp(code, "atomic") == 0 || strcmp(code, "d_step") == 0;
  arena_close(scratch);
}

static bool begins(const struct baseline_entry *e, const struct baseline_entry *longer) {
  return e->is_cut && strncmp(e->code, longer->code, strlen(e->code)) == 0;
}

bool entry_is_alike(const struct baseline_entry *a, const struct baseline_entry *b) {
  return a->kind == b->kind &&
         (strcmp(a->code, b->code) == 0 || begins(a, b) || begins(b, a)) &&
         strcmp(a->scope, b->scope) == 0;
}

/* ---- the entry of a mutant ---- */

static const char *on_one_line(struct arena *arena, const char *text) {
  char *copy = arena_printf(arena, "%s", text);
  for (char *c = copy; *c != '\0'; c++)
    *c = (unsigned char)*c < ' ' ? ' ' : *c;
  return copy;
}

struct baseline_entry entry_of(const struct campaign *c, const struct mutant *m) {
  struct arena *arena = arena_open_nested(c->loaded.arena);
  const struct mutation *change = m->change;
  const struct symbol *scope = mutant_scope(m);
  const char *text = mutant_quote(arena, mutant_quoted_span(change), TEXT_WIDTH);
  if (change->kind == MUTATION_SWAP)
    text = arena_printf(arena, "%s; %s", text, mutant_quote(arena, change->other, TEXT_WIDTH));
  if (change->kind == MUTATION_DROP)
    text = arena_printf(arena, "%s %s", mutation_text(arena, change->other), text);
  if (change->kind == MUTATION_SPLIT && change->other.source != NULL)
    text = mutant_quote(arena, change->other, TEXT_WIDTH);
  const struct span at = change->subject;
  struct baseline_entry e = {
      .result = m->result,
      .kind = change->kind,
      .file = on_one_line(c->loaded.arena, source_base_name(change->span.source->name)),
      .scope = scope == NULL ? "-" : scope->name,
      .text = on_one_line(c->loaded.arena, text),
      .context = entry_context(arena, at.source, source_line(at.source, at.begin) - 1)};
  arena_close(arena);
  entry_set_code(c, &e);
  return e;
}
