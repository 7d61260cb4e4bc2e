/* origin.c - see origin.h. */
#include "lang/promela/text/origin.h"

enum { MAX_ORIGINS = 32 }; /* of one side of a token; further ones are ignored */

struct promela_origin {
  const struct promela_origin *earlier; /* the origins that the token had before this one */
  const struct promela_origin *outer;   /* the origins of the token that it replaced */
  struct span span;
  bool is_in_macro;
  enum origin_side side;
  bool is_call; /* the origin is a macro call */
};

struct origin_list {
  struct promela_origin at[MAX_ORIGINS];
  uint32_t n;
};

static struct promela_origin origin_of(const struct promela_token *token,
                                       enum origin_side side) {
  return (struct promela_origin){.outer = token->origin,
                                 .span = origin_spelling(token),
                                 .is_in_macro = token->position.spelled.source != NULL,
                                 .side = side};
}

static void inherit(struct arena *arena, struct promela_token *token,
                    const struct promela_token *replaced, enum origin_side side, bool is_call) {
  if (arena == NULL)
    return;
  struct promela_origin *origin = ARENA_NEW(arena, struct promela_origin);
  *origin = origin_of(replaced, side);
  origin->is_call = is_call;
  origin->earlier = token->origin;
  token->origin = origin;
}

void origin_inherit(struct arena *arena, struct promela_token *token,
                    const struct promela_token *replaced, enum origin_side side) {
  inherit(arena, token, replaced, side, false);
}

void origin_inherit_call(struct arena *arena, struct promela_token *token,
                         const struct promela_token *replaced, enum origin_side side) {
  inherit(arena, token, replaced, side, true);
}

/* The innermost come first. ORIGIN_BEFORE_END includes ORIGIN_END. */
static void collect(const struct promela_origin *o, enum origin_side side,
                    struct origin_list *list) {
  if (o == NULL)
    return;
  collect(o->earlier, side, list);
  const bool fits = o->side == side || (o->side == ORIGIN_END && side == ORIGIN_BEFORE_END);
  if (fits && list->n < MAX_ORIGINS) {
    list->at[list->n++] = *o;
    collect(o->outer, side, list);
  }
}

struct promela_lexer origin_lexer(struct arena *arena, const struct source *source,
                                  uint32_t at) {
  return (struct promela_lexer){.source = source,
                                .arena = arena,
                                .diag = diag_open(arena),
                                .at = at,
                                .last_end = at,
                                .skipping = true};
}

static int nesting_change(const struct promela_token *t) {
  if (t->kind == PROMELA_T_LPAREN || t->kind == PROMELA_T_LBRACE)
    return 1;
  return t->kind == PROMELA_T_RPAREN || t->kind == PROMELA_T_RBRACE ? -1 : 0;
}

/* True if the parentheses and braces in the span are balanced, and it neither enters nor leaves
 * a directive. No ## may follow it, since its last token would be only a part of a word. */
static bool is_whole(struct arena *arena, struct span span, bool is_in_macro) {
  struct promela_lexer lexer = origin_lexer(arena, span.source, span.begin);
  for (int depth = 0; depth >= 0;) {
    const struct promela_token t = promela_lex(&lexer);
    if (t.kind == PROMELA_T_END || t.position.span.begin >= span.end)
      return depth == 0 && t.kind != PROMELA_T_PASTE;
    if (t.newline && t.position.span.begin > span.begin &&
        (is_in_macro || t.kind == PROMELA_T_HASH))
      break;
    depth += nesting_change(&t);
  }
  return false;
}

/* True if the span is one word, with at most one list in parentheses after it. */
static bool is_one_call(struct arena *arena, struct span span) {
  struct promela_lexer lexer = origin_lexer(arena, span.source, span.begin);
  struct promela_token t = promela_lex(&lexer);
  for (int depth = 0; t.kind != PROMELA_T_END && t.position.span.end < span.end;) {
    t = promela_lex(&lexer);
    if (t.kind == PROMELA_T_LPAREN)
      depth++;
    else if (t.kind == PROMELA_T_RPAREN)
      depth--;
    if (depth == 0)
      return t.kind == PROMELA_T_RPAREN && t.position.span.end == span.end;
  }
  return t.position.span.end == span.end;
}

/* True if text lies from `b` to `e` in one source, and both or neither are in a macro. */
static bool encloses_text(const struct promela_origin *b, const struct promela_origin *e) {
  return b->span.source == e->span.source && b->span.begin < e->span.end &&
         b->is_in_macro == e->is_in_macro;
}

static struct span find(struct arena *arena, const struct promela_token *first,
                        const struct promela_token *last, const struct promela_token *anchor,
                        bool wants_call) {
  const struct promela_origin begin = origin_of(first, ORIGIN_BEGIN),
                              end = origin_of(last, ORIGIN_END);
  struct origin_list begins = {.n = 0}, ends = {.n = 0};
  struct span found = {0};
  collect(&begin, ORIGIN_BEGIN, &begins);
  collect(&end, wants_call ? ORIGIN_BEFORE_END : ORIGIN_END, &ends);
  for (const struct promela_origin *b = begins.at; b < begins.at + begins.n; b++)
    for (const struct promela_origin *e = ends.at; e < ends.at + ends.n; e++) {
      const struct span span = {b->span.source, b->span.begin, e->span.end};
      if (!encloses_text(b, e))
        continue;
      if (wants_call && !(b->is_call && e->is_call && is_one_call(arena, span)))
        continue;
      if (!is_whole(arena, span, b->is_in_macro))
        continue;
      found = span;
      if (anchor != NULL && span_contains(span, origin_spelling(anchor)))
        return span;
    }
  return found;
}

struct span origin_find(struct arena *arena, const struct promela_token *first,
                        const struct promela_token *last, const struct promela_token *anchor) {
  return find(arena, first, last, anchor, false);
}

struct span origin_find_call(struct arena *arena, const struct promela_token *first,
                             const struct promela_token *last) {
  return find(arena, first, last, NULL, true);
}
