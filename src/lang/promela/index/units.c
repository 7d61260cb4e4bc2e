/* units.c - splits the preprocessed text at the keywords that begin top-level units, and parses
 * each part by itself. See index.h. */
#include "lang/promela/index/index.h"

#include <string.h>

enum { HEAD_WIDTH = 200 };

struct part {
  const struct promela_token *begin, *end;
};

static enum promela_token_kind kind_of(const struct promela_token *t) {
  return t->kind == PROMELA_T_NAME ? promela_keyword(t->text, t->length) : t->kind;
}

static const struct promela_token *find(struct part part, enum promela_token_kind kind) {
  while (part.begin < part.end && kind_of(part.begin) != kind)
    part.begin++;
  return part.begin;
}

/* The brace that closes the first block, or the end. */
static const struct promela_token *closing(struct part part) {
  const struct promela_token *t = find(part, PROMELA_T_LBRACE);
  for (uint32_t depth = 0; t < part.end; t++) {
    if (t->kind == PROMELA_T_LBRACE)
      depth++;
    if (t->kind == PROMELA_T_RBRACE && --depth == 0)
      break;
  }
  return t;
}

static bool is_proctype(enum promela_token_kind kind) {
  return kind == PROMELA_T_PROCTYPE || kind == PROMELA_T_D_PROCTYPE;
}

/* The start of the second unit. Embedded C has keywords of its own. */
static const struct promela_token *next_unit(struct part rest) {
  bool is_active = kind_of(rest.begin) == PROMELA_T_ACTIVE;
  for (const struct promela_token *t = rest.begin; t < rest.end; t++) {
    const enum promela_token_kind kind = kind_of(t);
    if (kind == PROMELA_T_C_DECL || kind == PROMELA_T_C_CODE) {
      const struct promela_token *last = closing((struct part){t, rest.end});
      t = last < rest.end ? last : t;
    } else if (is_active && is_proctype(kind)) {
      is_active = false;
    } else if (t > rest.begin && promela_starts_unit(kind)) {
      return t;
    }
  }
  return rest.end;
}

/* ---- declaring ---- */

/* From the first token to this offset of its source, or to the end of that. */
static struct span reach(struct span first, struct span last, uint32_t end) {
  first.end = last.source == first.source && end >= first.end ? end : first.source->length;
  return first;
}

static enum symbol_kind unit_kind(enum promela_token_kind keyword) {
  return keyword == PROMELA_T_INLINE                              ? SYMBOL_INLINE
         : keyword == PROMELA_T_TYPEDEF                           ? SYMBOL_TYPE
         : keyword == PROMELA_T_LTL || keyword == PROMELA_T_NEVER ? SYMBOL_CLAIM
                                                                  : SYMBOL_PROCESS;
}

/* Unnamed claims are numbered as in lower/claim_selection.c and parse/file.c. */
static const char *default_name(const struct symbol_index *x, enum promela_token_kind keyword) {
  const char *word = promela_keyword_name(keyword);
  uint32_t n = 0;
  if (unit_kind(keyword) != SYMBOL_CLAIM)
    return word;
  for (uint32_t i = 0; i < x->units.n; i++)
    if (x->units.at[i]->kind == SYMBOL_CLAIM && x->units.at[i]->declaration[0] == word[0] &&
        (x->units.at[i]->is_unnamed || keyword == PROMELA_T_NEVER))
      n++;
  return arena_printf(x->arena, "%s_%u", word, n);
}

static void declare_parameters(struct symbol_index *x, struct part head,
                               const struct symbol *owner) {
  struct promela_tokens names = {0};
  for (const struct promela_token *t = find(head, PROMELA_T_LPAREN); t < head.end; t++)
    if (t->kind == PROMELA_T_NAME)
      *ARENA_PUSH(x->arena, &names) = *t;
  index_declare_parameters(x, &names, owner);
}

/* A unit that is not closed extends to the next one. */
static void declare_unit(struct symbol_index *x, struct part part) {
  const struct promela_token *word = part.begin, *brace = find(part, PROMELA_T_LBRACE);
  if (kind_of(word) == PROMELA_T_ACTIVE)
    while (word < brace && !is_proctype(kind_of(word)))
      word++;
  if (word == brace)
    return;
  const struct promela_token *last = closing(part);
  const struct span end = last->position.span;
  const bool is_named = word + 1 < brace && kind_of(word + 1) == PROMELA_T_NAME;
  const enum symbol_kind kind = unit_kind(kind_of(word));
  const bool shows_body = kind == SYMBOL_TYPE || kind_of(word) == PROMELA_T_LTL;
  const struct promela_token *shown = !shows_body ? brace : last + (last < part.end ? 1 : 0);
  const char *head = promela_join(x->arena, part.begin, (uint32_t)(shown - part.begin), false);
  const struct source *text = source_make(x->arena, "", head, (uint32_t)strlen(head));
  struct symbol unit = {
      .kind = kind,
      .name = is_named ? arena_text(x->arena, word[1].text, word[1].length)
                       : default_name(x, kind_of(word)),
      .span = word[is_named ? 1 : 0].position.span,
      .extent = reach(part.begin->position.span, end, last < part.end ? end.end : end.begin),
      .declaration = source_squeeze(x->arena, (struct span){text, 0, text->length}, HEAD_WIDTH),
      .is_unnamed = !is_named};
  struct symbol *declared = index_declare(x, unit);
  *ARENA_PUSH(x->arena, &x->units) = declared;
  if (kind == SYMBOL_INLINE)
    declare_parameters(x, (struct part){word, brace}, declared);
}

/* ---- parsing ---- */

static void note_consumed(struct promela_parser *p) {
  struct symbol_index *x = p->observer;
  const struct promela_token *t = &p->token;
  struct index_token token = {t->kind, NULL, NULL, t->position.span, t->position.spelled};
  if (t->kind == PROMELA_T_NAME) {
    token.name = promela_intern(p, t->text, t->length);
    const struct promela_binding *b = promela_binding_at(token.name, t->position.call);
    token.variable = b != NULL && !b->is_placeholder ? b->variable : NULL;
    if (token.spelled.source != NULL)
      hash_table_add(x->arena, &x->in_macros, index_hash_span(token.span), x->consumed.n);
  }
  *ARENA_PUSH(x->arena, &x->consumed) = token;
}

/* Undoes what a part with an error has left behind. */
static void recover(struct promela_parser *p) {
  for (uint32_t i = 0; i < p->frames.n; i++)
    if (p->frames.at[i].inline_def != NULL)
      p->frames.at[i].inline_def->is_busy = false;
  while (p->scopes.n > 1)
    promela_close_scope(p);
  p->form.text = NULL;
  p->stopped = p->panic = p->in_sequence = false;
  p->token.text = NULL;
}

void index_parse(struct symbol_index *x) {
  struct promela_parser *p = x->parser;
  struct part rest = {p->text.at, p->text.at + p->text.n - 1};
  p->observe = note_consumed;
  p->observer = x;
  while (rest.begin < rest.end) {
    const struct part part = {rest.begin, next_unit(rest)};
    if (promela_starts_unit(kind_of(part.begin)))
      declare_unit(x, part);
    promela_read_tokens(p, part.begin, part.end);
    promela_parse_units(p);
    recover(p);
    rest.begin = part.end;
  }
  promela_parse_formulas(p);
}
