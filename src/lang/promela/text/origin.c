/* origin.c - see origin.h. */
#include "lang/promela/text/origin.h"

enum { MAX_ORIGINS = 32 }; /* of one side of a token; further ones are ignored */

struct promela_origin {
  const struct promela_origin *earlier,
      *outer; /* those of the token, and of the one replaced */
  struct span span;
  bool is_in_macro;
  enum origin_side side;
};

struct origin_list {
  struct promela_origin at[MAX_ORIGINS];
  uint32_t n;
};

static struct promela_origin origin_of(const struct promela_token *token,
                                       enum origin_side side) {
  return (struct promela_origin){NULL, token->origin, origin_spelling(token),
                                 token->position.spelled.source != NULL, side};
}

void origin_inherit(struct arena *arena, struct promela_token *token,
                    const struct promela_token *replaced, enum origin_side side) {
  if (arena == NULL)
    return;
  struct promela_origin *origin = ARENA_NEW(arena, struct promela_origin);
  *origin = origin_of(replaced, side);
  origin->earlier = token->origin;
  token->origin = origin;
}

/* The innermost come first. */
static void collect(const struct promela_origin *o, enum origin_side side,
                    struct origin_list *list) {
  if (o == NULL)
    return;
  collect(o->earlier, side, list);
  if (o->side == side && list->n < MAX_ORIGINS) {
    list->at[list->n++] = *o;
    collect(o->outer, side, list);
  }
}

/* True if the brackets in the span are balanced, and it neither enters nor leaves a directive.
 */
static bool is_whole(struct arena *arena, struct span span, bool is_in_macro) {
  struct promela_lexer lexer = {.source = span.source,
                                .arena = arena,
                                .diag = diag_open(arena),
                                .at = span.begin,
                                .last_end = span.begin,
                                .skipping = true};
  for (int depth = 0; depth >= 0;) {
    const struct promela_token t = promela_lex(&lexer);
    if (t.kind == PROMELA_T_END || t.position.span.begin >= span.end)
      return depth == 0 && t.kind != PROMELA_T_PASTE;
    if (t.newline && t.position.span.begin > span.begin &&
        (is_in_macro || t.kind == PROMELA_T_HASH))
      break;
    depth += (t.kind == PROMELA_T_LPAREN || t.kind == PROMELA_T_LBRACE) -
             (t.kind == PROMELA_T_RPAREN || t.kind == PROMELA_T_RBRACE);
  }
  return false;
}

struct span origin_find(struct arena *arena, const struct promela_token *first,
                        const struct promela_token *last, const struct promela_token *anchor) {
  const struct promela_origin begin = origin_of(first, ORIGIN_BEGIN),
                              end = origin_of(last, ORIGIN_END);
  struct origin_list begins = {.n = 0}, ends = {.n = 0};
  struct span found = {0};
  collect(&begin, ORIGIN_BEGIN, &begins);
  collect(&end, ORIGIN_END, &ends);
  for (const struct promela_origin *b = begins.at; b < begins.at + begins.n; b++)
    for (const struct promela_origin *e = ends.at; e < ends.at + ends.n; e++) {
      const struct span span = {b->span.source, b->span.begin, e->span.end};
      if (e->span.source != span.source || span.begin >= span.end ||
          b->is_in_macro != e->is_in_macro || !is_whole(arena, span, b->is_in_macro))
        continue;
      found = span;
      if (anchor != NULL && span_contains(span, origin_spelling(anchor)))
        return span;
    }
  return found;
}
