/* uses.c - decides which symbols each name in the files stands for. See index.h. */
#include "lang/promela/index/index.h"

#include <string.h>

enum { MAX_BRACKETS = 32 };

/* Follows a sequence of tokens, to know whose member a name is: that of `a` in a[i].name, and
 * that of P in P[i]@name and P[i]:name. */
struct path {
  const struct symbol *receiver[MAX_BRACKETS]; /* by depth of brackets; NULL: unknown */
  uint32_t depth;
  enum promela_token_kind last;
};

struct resolver {
  struct symbol_index *index;
  struct {
    struct symbol_use *at;
    uint32_t n, capacity;
  } bound; /* what the parser has resolved */
  struct hash_table by_span;
};

static const struct symbol **receiver_of(struct path *path) {
  return &path->receiver[path->depth % MAX_BRACKETS];
}

static void follow(struct path *path, enum promela_token_kind kind,
                   const struct symbol *named) {
  const bool selects = kind == PROMELA_T_DOT || kind == PROMELA_T_AT || kind == PROMELA_T_COLON;
  if (kind == PROMELA_T_LBRACKET)
    path->depth++;
  if (kind == PROMELA_T_RBRACKET && path->depth > 0)
    path->depth--;
  else if (!selects)
    *receiver_of(path) = named;
  path->last = kind;
}

/* The symbol whose member the next name is, or NULL. */
static const struct symbol *selected(struct path *path) {
  const struct symbol *receiver = *receiver_of(path);
  if (receiver == NULL)
    return NULL;
  if (path->last == PROMELA_T_DOT)
    return receiver->type;
  const bool is_remote = path->last == PROMELA_T_AT || path->last == PROMELA_T_COLON;
  return is_remote && receiver->kind == SYMBOL_PROCESS ? receiver : NULL;
}

/* A symbol of this name and owner, or NULL. */
static const struct symbol *member(const struct symbol_index *x, const struct symbol *owner,
                                   const char *name, bool is_label) {
  struct hash_probe probe = index_probe(x, name);
  for (const struct symbol *s; (s = index_next(x, &probe, name)) != NULL;)
    if (s->owner == owner && s->kind != SYMBOL_MACRO && (s->kind == SYMBOL_LABEL) == is_label)
      return s;
  return NULL;
}

/* ---- the names that the parser has consumed ---- */

static bool is_bound(const struct resolver *r, struct span span, const struct symbol *symbol) {
  for (struct hash_probe p = hash_table_probe(&r->by_span, index_hash_span(span));
       hash_table_next(&p);) {
    const struct symbol_use *use = &r->bound.at[p.number];
    if (use->symbol == symbol && use->span.begin == span.begin &&
        span_same_file(use->span, span))
      return true;
  }
  return false;
}

static const struct symbol *meaning(const struct symbol_index *x, struct path *path,
                                    const struct index_token *t) {
  const bool names_label = path->last == PROMELA_T_AT || path->last == PROMELA_T_GOTO;
  if (selected(path) != NULL)
    return member(x, selected(path), t->name->text, names_label);
  if (names_label || path->last == PROMELA_T_DOT)
    return NULL;
  if (t->variable != NULL)
    return index_variable(x, t->variable);
  return t->name->proctype != NULL ? member(x, NULL, t->name->text, false) : NULL;
}

static void bind_consumed(struct resolver *r) {
  const struct symbol_index *x = r->index;
  struct path path = {0};
  for (uint32_t i = 0; i < x->consumed.n; i++) {
    const struct index_token *t = &x->consumed.at[i];
    const struct symbol *symbol = t->name == NULL ? NULL : meaning(x, &path, t);
    const struct span span = t->spelled.source != NULL ? t->spelled : t->span;
    follow(&path, t->kind, symbol);
    if (symbol == NULL || is_bound(r, span, symbol))
      continue;
    hash_table_add(x->arena, &r->by_span, index_hash_span(span), r->bound.n);
    *ARENA_PUSH(x->arena, &r->bound) = (struct symbol_use){span, symbol};
  }
}

/* ---- the names in the files ---- */

/* How well a symbol fits a name; the best are taken. */
enum fit {
  FIT_NONE,
  FIT_ELSEWHERE, /* a local of another unit, as in an inline that is never called */
  FIT_GLOBAL,
  FIT_LOCAL,
  FIT_MEMBER,
  FIT_MACRO,
  FIT_EARLIER_MACRO, /* a macro earlier in the same file; only the last one counts */
  FIT_BOUND,
  FIT_PARAMETER,
  FIT_DECLARED
};

static enum fit fit_of(const struct resolver *r, struct path *path, struct span span,
                       const struct symbol *s) {
  const bool is_inside = s->owner != NULL && span_contains(s->owner->extent, span);
  const bool names_label = path->last == PROMELA_T_AT || path->last == PROMELA_T_GOTO;
  if (span_contains(s->span, span))
    return FIT_DECLARED;
  if (s->kind == SYMBOL_PARAMETER)
    return is_inside ? FIT_PARAMETER : FIT_NONE;
  if (is_bound(r, span, s))
    return FIT_BOUND;
  if (s->kind == SYMBOL_MACRO)
    return s->span.begin < span.begin && span_same_file(s->span, span) ? FIT_EARLIER_MACRO
                                                                       : FIT_MACRO;
  if ((s->kind == SYMBOL_FIELD) != (path->last == PROMELA_T_DOT) ||
      (s->kind == SYMBOL_LABEL) != names_label || s->kind == SYMBOL_CLAIM)
    return FIT_NONE;
  if (s->owner == NULL)
    return FIT_GLOBAL;
  return s->owner == selected(path) ? FIT_MEMBER : is_inside ? FIT_LOCAL : FIT_ELSEWHERE;
}

/* Adds the uses of a name, and returns one of its symbols or NULL. */
static const struct symbol *resolve(struct resolver *r, struct path *path,
                                    const struct promela_token *t) {
  struct symbol_index *x = r->index;
  const char *name = arena_text(x->arena, t->text, t->length);
  const uint32_t first = x->out->uses.n;
  enum fit best = FIT_ELSEWHERE;
  struct hash_probe probe = index_probe(x, name);
  for (const struct symbol *s; (s = index_next(x, &probe, name)) != NULL;) {
    const enum fit fit = fit_of(r, path, t->position.span, s);
    const bool competes = fit == best && fit == FIT_EARLIER_MACRO;
    if (fit < best || (competes && s->span.begin < x->out->uses.at[first].symbol->span.begin))
      continue;
    x->out->uses.n = fit > best || competes ? first : x->out->uses.n;
    best = fit;
    *ARENA_PUSH(x->arena, &x->out->uses) = (struct symbol_use){t->position.span, s};
  }
  return x->out->uses.n > first ? x->out->uses.at[first].symbol : NULL;
}

static void scan(struct resolver *r, const struct source *source) {
  struct promela_lexer lexer = {.source = source, .arena = r->index->arena, .skipping = true};
  struct path path = {0};
  for (struct promela_token t; (t = promela_lex(&lexer)).kind != PROMELA_T_END;) {
    if (t.kind == PROMELA_T_NAME)
      follow(&path, promela_keyword(t.text, t.length), resolve(r, &path, &t));
    else
      follow(&path, t.kind, NULL);
  }
}

void index_find_uses(struct symbol_index *x, const struct source *model) {
  struct resolver r = {.index = x};
  bind_consumed(&r);
  scan(&r, model);
  for (const struct source *s = *arena_sources(x->arena); s != NULL; s = s->earlier)
    if (source_of_name(x->arena, s->name) == s && strcmp(s->name, model->name) != 0)
      scan(&r, s);
}
