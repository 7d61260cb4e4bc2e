/* idle_code.c - reads a file with all branches of its conditions, and without expanding its
 * macros. See idle_code.h. */
#include "cli/mutate/idle_code.h"

#include "base/ascii.h"

#include <string.h>

enum {
  MUTATED = 1,      /* some check has this code */
  OBSERVED = 2,     /* an expression here is no guard, as in an assertion or an initialiser */
  IN_EXPRESSION = 4 /* within parentheses that hold no arguments of a macro */
};

struct token {
  const char *text; /* "->", and each end of a file or of a macro's body, are ";" */
  const char *scope;
  uint32_t line;
  uint32_t inside; /* the index of the open parenthesis around it, or 0 */
  uint32_t close;  /* for a parenthesis: the index of its partner, or 0 */
  unsigned marks;
  bool is_filler; /* entry_code() omits it */
};

struct idle_code {
  struct token *at;
  uint32_t n, capacity;
};

static bool is(const struct token *t, const char *text) {
  return strcmp(t->text, text) == 0;
}

static bool is_among(const struct token *t, const char *signs) {
  return strchr(signs, *t->text) != NULL;
}

/* ---- reading ---- */

struct reader {
  const struct campaign *c;
  const struct source *source;
  const char *text; /* without comments */
  uint8_t *marks;   /* by byte */
  const char *scope;
  uint32_t open; /* the innermost parenthesis, or 0 */
  struct idle_code *code;
};

/* The call of a macro does not cover its arguments, which it may drop. */
static void mark_mutation(const struct reader *r, const struct mutation *m) {
  const bool is_parsed = !m->is_incidental || m->is_property || m->is_macro_call;
  if (!span_contains((struct span){r->source, 0, r->source->length}, m->subject) ||
      m->kind == MUTATION_SWAP)
    return;
  for (uint32_t i = m->subject.begin; i < m->subject.end; i++) {
    if (m->is_macro_call && r->text[i] == '(')
      break;
    r->marks[i] |= is_parsed ? MUTATED : OBSERVED;
  }
}

/* The marks for what stands in parentheses after this token. */
static unsigned marks_after(const struct reader *r, const struct token *name) {
  const struct symbols *symbols = &r->c->suite.at[0].parsed->symbols;
  for (uint32_t i = 0; i < symbols->declared.n; i++) {
    const struct symbol *s = symbols->declared.at[i];
    if (s->kind != SYMBOL_MACRO || !is(name, s->name))
      continue;
    return strstr(s->declaration, "print") != NULL || strstr(s->declaration, "assert") != NULL
               ? OBSERVED
               : 0;
  }
  return IN_EXPRESSION | (is(name, "assert") || is(name, "printf") ? OBSERVED : 0);
}

static void add_separator(struct reader *r) {
  *ARENA_PUSH(r->c->loaded.arena, r->code) = (struct token){.text = ";", .is_filler = true};
}

static void add_token(struct reader *r, const char *text, uint32_t offset) {
  struct arena *arena = r->c->loaded.arena;
  struct token *open = &r->code->at[r->open];
  const struct token *last = &r->code->at[r->code->n - 1];
  struct token t = {.text = text,
                    .line = source_line(r->source, offset),
                    .inside = r->open,
                    .marks = r->marks[offset] | (open->marks & (OBSERVED | IN_EXPRESSION)),
                    .is_filler = *entry_code(r->c, arena, text) == '\0'};
  if (is(last, "proctype") || is(last, "inline") || is(&t, "init") || is(&t, "never") ||
      is(&t, "ltl") || is(&t, "trace") || is(&t, "notrace"))
    r->scope = text;
  if (is(&t, "(")) {
    t.marks |= marks_after(r, last);
    r->open = r->code->n;
  } else if (is(&t, ")")) {
    open->close = r->code->n;
    r->open = open->inside;
  } else if (is(&t, "{") && (t.marks & IN_EXPRESSION) != 0) {
    r->open = 0; /* two branches of an #if have opened the same parenthesis */
  }
  t.scope = r->scope;
  *ARENA_PUSH(arena, r->code) = t;
}

static const char *token_end(const char *at) {
  if (!ascii_is_name_part(*at))
    return strncmp(at, "->", 2) == 0 ? at + 2 : comments_code_end(at);
  return at + ascii_word_length(at);
}

/* Returns what follows the token or blank. */
static const char *read_token(struct reader *r, const char *at) {
  const char *end = token_end(at);
  if (!ascii_is_space(*at) && *at != '\\')
    add_token(r,
              strncmp(at, "->", 2) == 0
                  ? ";"
                  : arena_text(r->c->loaded.arena, at, (size_t)(end - at)),
              (uint32_t)(at - r->text));
  return end;
}

/* Only the body of a #define has code. Returns the directive's end. */
static const char *read_directive(const struct reader *r, const char *at) {
  const char *end = at + 1;
  while (*end != '\0' && (*end != '\n' || end[-1] == '\\'))
    end++;
  at += 1 + strspn(at + 1, " \t");
  if (strncmp(at, "define", strlen("define")) != 0)
    return end;
  const char *name = token_end(at) + strspn(token_end(at), " \t");
  if (!ascii_is_name_part(*name))
    return end;
  struct reader body = *r;
  at = token_end(name);
  body.scope = arena_text(r->c->loaded.arena, name, (size_t)(at - name));
  add_separator(&body);
  for (at += *at == '(' ? strcspn(at, ")") + 1 : 0; at < end;)
    at = read_token(&body, at);
  add_separator(&body);
  return end;
}

const struct idle_code *idle_code_open(const struct campaign *c, const struct source *s) {
  struct arena *arena = c->loaded.arena;
  struct reader r = {.c = c,
                     .source = s,
                     .text = comments_blank(arena, s),
                     .marks = ARENA_ARRAY(arena, s->length + 1, uint8_t),
                     .scope = "-",
                     .code = ARENA_NEW(arena, struct idle_code)};
  for (uint32_t i = 0; i < c->suite.n; i++) {
    const struct mutations *list = &c->suite.at[i].parsed->mutations;
    for (uint32_t k = 0; k < list->n; k++)
      mark_mutation(&r, &list->at[k]);
  }
  add_separator(&r);
  for (const char *at = r.text; *at != '\0';)
    at = *at == '#' ? read_directive(&r, at) : read_token(&r, at);
  add_separator(&r);
  return r.code;
}

/* ---- finding ---- */

/* The last token of the code if it begins at `t`, and no token has one of these marks; or NULL.
 */
static const struct token *match(const struct idle_code *all, const struct token *t,
                                 const char *code, unsigned marks) {
  for (; t < all->at + all->n - 1; t++) {
    if (t->is_filler) {
      if (ascii_is_name_part(*t->text) && t[1].close != 0 && t[1].line == t->line)
        t = &all->at[t[1].close];
      continue;
    }
    if ((t->marks & marks) != 0 || strncmp(code, t->text, strlen(t->text)) != 0)
      return NULL;
    code += strlen(t->text);
    if (*code == '\0')
      return t;
  }
  return NULL;
}

static bool begins_statement(const struct token *t) {
  const struct token *before = t - 1;
  if ((before->marks & IN_EXPRESSION) != 0 && !is(before, ")"))
    return false;
  if (is_among(before, t->inside != 0 ? ";:{}(," : ";:{}"))
    return true;
  return before->line < t->line &&
         (ascii_is_name_part(*before->text) || is_among(before, ")]") ||
          (is_among(before, "+-") && is(before - 1, before->text)));
}

static bool ends_statement(const struct token *t) {
  const struct token *after = t + 1;
  return is_among(after, after->inside != 0 ? ";:{})," : ";:{}") ||
         ascii_is_name_part(*after->text) || is(t, "}") ||
         (after->line > t->line && is_among(after, "(!"));
}

/* True if the tokens are all that such a change quotes, and no part of something longer. */
static bool is_whole(const struct baseline_entry *e, const struct token *first,
                     const struct token *last) {
  if (e->kind == MUTATION_DROP && first[-1].text[0] != *e->text && last[1].text[0] != *e->text)
    return false;
  if (e->kind == MUTATION_DROP || e->kind == MUTATION_BOUNDARY)
    return (begins_statement(first) || is_among(first - 1, "(&|=")) &&
           (ends_statement(last) || is_among(last + 1, ")&|"));
  while (is(first - 1, "(") && is(last + 1, ")") && !begins_statement(first)) {
    first--;
    last++;
  }
  return begins_statement(first) && (e->is_cut || ends_statement(last));
}

uint32_t idle_code_next(const struct idle_code *all, const struct baseline_entry *e,
                        bool in_own_scope, uint32_t *cursor) {
  const bool is_expression =
      e->kind == MUTATION_WEAKEN || e->kind == MUTATION_BOUNDARY || e->kind == MUTATION_DROP;
  const char *code = e->code + (e->kind == MUTATION_DROP ? strspn(e->code, "&|") : 0);
  while (*cursor < all->n) {
    const struct token *first = &all->at[(*cursor)++];
    if (first->is_filler || *first->text != *code)
      continue;
    const struct token *last =
        match(all, first, code, MUTATED | (is_expression ? OBSERVED : 0));
    if (last != NULL && is_whole(e, first, last) &&
        (!in_own_scope || strcmp(first->scope, e->scope) == 0))
      return first->line;
  }
  return 0;
}
