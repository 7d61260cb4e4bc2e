/* mutate_operators.c - see mutate_operators.h.
 *
 * The syntax tree has neither tokens nor the operands that constant folding has removed, so
 * operands are found by splitting the tokens at the operators that bind least.
 */
#include "lang/promela/mutate_operators.h"

#include "lang/promela/text/origin.h"

struct range {
  const struct promela_token *first, *end;
};

struct splitter {
  struct arena *arena;
  struct mutations *out;
};

static bool is_comparison(const struct promela_token *t) {
  return t->kind >= PROMELA_T_LT && t->kind <= PROMELA_T_GE;
}

static int nesting_of(const struct promela_token *t) {
  return (t->kind == PROMELA_T_LPAREN || t->kind == PROMELA_T_LBRACKET ? 1 : 0) -
         (t->kind == PROMELA_T_RPAREN || t->kind == PROMELA_T_RBRACKET ? 1 : 0);
}

/* The first token of a kind outside brackets, or the end. */
static const struct promela_token *find(struct range r, enum promela_token_kind kind) {
  for (int depth = 0; r.first < r.end && (depth > 0 || r.first->kind != kind); r.first++)
    depth += nesting_of(r.first);
  return r.first;
}

/* The bracket that closes the first token, or the end. */
static const struct promela_token *find_closing(struct range r) {
  for (int depth = 0; r.first < r.end && (depth += nesting_of(r.first)) > 0;)
    r.first++;
  return r.first;
}

static void add_in_place(struct splitter s, const struct promela_token *token, bool is_right) {
  const struct span sign = origin_spelling(token);
  const uint32_t at = is_right ? sign.end : sign.begin;
  *ARENA_PUSH(s.arena, s.out) = (struct mutation){.kind = MUTATION_DROP,
                                                  .span = sign,
                                                  .text = "",
                                                  .subject = {sign.source, at, at},
                                                  .other = sign,
                                                  .is_incidental = true};
}

/* An operand can be dropped only if it is written in the same text as its operator. */
static void add_drop(struct splitter s, struct range chain, struct range operand,
                     enum mutation_direction direction) {
  const bool is_right = operand.first > chain.first;
  const struct promela_token *sign = is_right ? operand.first - 1 : operand.end;
  const struct span spelling = origin_spelling(sign),
                    span = is_right ? origin_find(s.arena, sign, operand.end - 1, sign)
                                    : origin_find(s.arena, operand.first, sign, sign);
  if (!span_contains(span, spelling) ||
      (is_right ? span.begin != spelling.begin : span.end != spelling.end) ||
      span.end - span.begin == spelling.end - spelling.begin) {
    add_in_place(s, sign, is_right);
    return;
  }
  const struct span whole = origin_find(s.arena, chain.first, chain.end - 1, sign);
  *ARENA_PUSH(s.arena, s.out) =
      mutation_of_drop(s.arena, span, spelling, whole, sign->kind == PROMELA_T_AND, direction);
}

static void split(struct splitter, struct range, enum mutation_direction);

/* The range has no operator outside brackets that split() knows. */
static void split_brackets(struct splitter s, struct range r,
                           enum mutation_direction direction) {
  for (; r.first < r.end && r.first->kind == PROMELA_T_SEND; r.first++) /* a negation */
    direction = -direction;
  for (const struct promela_token *t = r.first; t < r.end; t++)
    if (nesting_of(t) > 0) {
      const struct range inner = {t + 1, find_closing((struct range){t, r.end})};
      const bool is_whole = t == r.first && inner.end + 1 == r.end;
      split(s, inner, is_whole ? direction : MUTATION_EITHER);
      if (inner.end == r.end)
        return;
      t = inner.end;
    }
}

/* `direction` is how the guard changes if the range becomes weaker. */
static void split(struct splitter s, struct range r, enum mutation_direction direction) {
  static const enum promela_token_kind loosest_first[] = {
      PROMELA_T_COMMA, PROMELA_T_ARROW, PROMELA_T_COLON, PROMELA_T_OR, PROMELA_T_AND};
  for (size_t i = 0; i < sizeof loosest_first / sizeof *loosest_first; i++) {
    const enum promela_token_kind kind = loosest_first[i];
    const bool is_chain = kind == PROMELA_T_OR || kind == PROMELA_T_AND;
    if (find(r, kind) == r.end)
      continue;
    for (struct range part = {r.first, NULL}; part.first < r.end; part.first = part.end + 1) {
      part.end = find((struct range){part.first, r.end}, kind);
      if (is_chain && part.first < part.end)
        add_drop(s, r, part, direction);
      split(s, part, is_chain ? direction : MUTATION_EITHER);
      if (part.end == r.end)
        break;
    }
    return;
  }
  split_brackets(s, r, direction);
}

static void add_comparisons(struct splitter s, struct range r) {
  for (; r.first < r.end; r.first++)
    if (is_comparison(r.first))
      *ARENA_PUSH(s.arena, s.out) = mutation_of_comparison(origin_spelling(r.first));
}

void mutate_operators(struct arena *arena, const struct promela_token *first,
                      const struct promela_token *end, bool is_guard, struct mutations *out) {
  const struct splitter s = {arena, out};
  add_comparisons(s, (struct range){first, end});
  split(s, (struct range){first, end}, is_guard ? MUTATION_WEAKER : MUTATION_EITHER);
}

void mutate_operators_in_place(struct arena *arena, const struct promela_token *first,
                               const struct promela_token *end, struct mutations *out) {
  const struct splitter s = {arena, out};
  add_comparisons(s, (struct range){first, end});
  for (; first < end; first++)
    if (first->kind == PROMELA_T_AND || first->kind == PROMELA_T_OR) {
      add_in_place(s, first, false);
      add_in_place(s, first, true);
    }
}
