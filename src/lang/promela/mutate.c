/* mutate.c - finds statements in the syntax tree, and their text by its tokens. See mutate.h.
 */
#include "lang/promela/mutate.h"

#include "lang/mutation.h"
#include "lang/promela/text/origin.h"
#include "lang/promela/text/token.h"

enum { MAX_STATEMENTS = 256 }; /* of a macro whose calls are removed */

struct lister {
  struct arena *arena;
  const struct promela_token *token; /* all that the parser has consumed */
  struct mutations *out;
  bool *is_analysed; /* by token: in a print, an inline's call, or a statement with listed
                        operators */
  bool is_property, is_init, is_incidental;
  bool only_prints, is_let;
  const struct promela_stmt *atomic; /* the outermost atomic or d_step, or NULL */
};

/* ---- operators ---- */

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
  return (t->kind == PROMELA_T_LPAREN || t->kind == PROMELA_T_LBRACKET ||
                  t->kind == PROMELA_T_LBRACE
              ? 1
              : 0) -
         (t->kind == PROMELA_T_RPAREN || t->kind == PROMELA_T_RBRACKET ||
                  t->kind == PROMELA_T_RBRACE
              ? 1
              : 0);
}

/* The first token of a kind outside brackets, or the end. */
static const struct promela_token *find_operator(struct range r, enum promela_token_kind kind) {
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

/* The `where` of a binder outside brackets, or the end. It follows an operand, as no variable
 * of that name can. */
static const struct promela_token *find_where(struct range r) {
  int depth = 0;
  for (const struct promela_token *t = r.first; t < r.end; depth += nesting_of(t++))
    if (depth == 0 && t > r.first && promela_token_is(t, "where") &&
        (t[-1].kind == PROMELA_T_NAME || t[-1].kind == PROMELA_T_NUMBER ||
         nesting_of(t - 1) < 0))
      return t;
  return r.end;
}

/* `direction` is how the guard changes if the range becomes weaker. */
static void split(struct splitter s, struct range r, enum mutation_direction direction) {
  static const enum promela_token_kind loosest_first[] = {
      PROMELA_T_COMMA, PROMELA_T_ARROW, PROMELA_T_COLON, PROMELA_T_OR, PROMELA_T_AND};
  if (find_where(r) < r.end)
    r.first = find_where(r) + 1;
  for (size_t i = 0; i < COUNT_OF(loosest_first); i++) {
    const enum promela_token_kind kind = loosest_first[i];
    const bool is_chain = kind == PROMELA_T_OR || kind == PROMELA_T_AND;
    if (find_operator(r, kind) == r.end)
      continue;
    for (struct range part = {r.first, NULL}; part.first < r.end; part.first = part.end + 1) {
      part.end = find_operator((struct range){part.first, r.end}, kind);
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

/* The tokens are expressions, with commas between them. */
static void mutate_operators(struct arena *arena, const struct promela_token *first,
                             const struct promela_token *end, bool is_guard,
                             struct mutations *out) {
  const struct splitter s = {arena, out};
  add_comparisons(s, (struct range){first, end});
  split(s, (struct range){first, end}, is_guard ? MUTATION_WEAKER : MUTATION_EITHER);
}

/* The tokens may be anything, so each && and || gives two incidental uses without operands. */
static void mutate_operators_in_place(struct arena *arena, const struct promela_token *first,
                                      const struct promela_token *end, struct mutations *out) {
  const struct splitter s = {arena, out};
  add_comparisons(s, (struct range){first, end});
  for (; first < end; first++)
    if (first->kind == PROMELA_T_AND || first->kind == PROMELA_T_OR) {
      add_in_place(s, first, false);
      add_in_place(s, first, true);
    }
}

/* ---- statements ---- */

static void keep_token(struct promela_parser *p) {
  *ARENA_PUSH(p->tree, (struct promela_tokens *)p->observer) = p->token;
}

void promela_mutate_prepare(struct promela_parser *p) {
  p->origins = p->tree;
  p->observe = keep_token;
  p->observer = ARENA_NEW(p->tree, struct promela_tokens);
}

static void add(struct lister l, struct mutation m, uint32_t first, uint32_t end) {
  m.first = first;
  m.end = end;
  if (l.atomic != NULL) {
    m.atomic_first = l.atomic->first_token;
    m.atomic_end = l.atomic->end_token;
    m.is_deterministic = l.atomic->kind == PROMELA_D_STEP;
  }
  m.is_property = l.is_property;
  m.changes_control |= l.is_let; /* no edge has its tokens, so its impact is not analysed */
  m.is_incidental |= l.is_incidental;
  *ARENA_PUSH(l.arena, l.out) = m;
}

/* An assignment or a send has expressions before and after its `sign`; or else that is NULL. */
static void add_operators(struct lister l, uint32_t first, uint32_t end,
                          const struct promela_token *sign, bool is_guard) {
  struct mutations found = {0};
  if (l.is_property || l.is_incidental) {
    mutate_operators_in_place(l.arena, l.token + first, l.token + end, &found);
  } else if (sign == NULL) {
    mutate_operators(l.arena, l.token + first, l.token + end, is_guard, &found);
  } else {
    mutate_operators(l.arena, l.token + first, sign, false, &found);
    mutate_operators(l.arena, sign + 1, l.token + end, false, &found);
  }
  for (uint32_t i = 0; i < found.n; i++)
    add(l, found.at[i], first, end);
}

/* The statement's first token with a kind in this range, or NULL. */
static const struct promela_token *find(struct lister l, const struct promela_stmt *s,
                                        enum promela_token_kind low,
                                        enum promela_token_kind high) {
  for (uint32_t i = s->first_token; i < s->end_token; i++)
    if (l.token[i].kind >= low && l.token[i].kind <= high)
      return l.token + i;
  return NULL;
}

static bool has(struct lister l, const struct promela_stmt *s, enum promela_token_kind kind) {
  return find(l, s, kind, kind) != NULL;
}

/* The tokens of a call are followed by those of the inline's body. Embedded C has none. */
static struct span text_of(struct lister l, const struct promela_stmt *s,
                           const struct promela_token *anchor) {
  const struct promela_token *end = s->inlined != NULL
                                        ? find(l, s, PROMELA_T_LBRACE, PROMELA_T_LBRACE)
                                        : &l.token[s->end_token];
  if (end[-1].kind == PROMELA_T_C_EXPR)
    return (struct span){0};
  return origin_find(l.arena, &l.token[s->first_token], end - 1, anchor);
}

/* True if only the statement's closing brace separates it from the next one. */
static bool lacks_separator(struct lister l, const struct promela_stmt *s) {
  const struct promela_token *next = &l.token[s->end_token];
  return next->implied && (!next->newline || next->joins_line);
}

static bool is_assignment(const struct promela_stmt *s) {
  return (s->kind == PROMELA_ASSIGN && s->a->kind != PROMELA_RUN) ||
         s->kind == PROMELA_INCREMENT || s->kind == PROMELA_DECREMENT;
}

static bool is_guard(struct lister l, const struct promela_stmt *s) {
  return s->kind == PROMELA_EXPR && s->a->kind != PROMELA_CONST && !s->is_generated &&
         !has(l, s, PROMELA_T_RUN);
}

static struct mutation removal_of(struct span span, bool separates) {
  return (struct mutation){.kind = MUTATION_REMOVE,
                           .span = span,
                           .text = separates ? "skip;" : "skip",
                           .detector = separates ? "assert(false);" : "assert(false)",
                           .detected = span,
                           .subject = span};
}

static bool jumps(struct lister l, const struct promela_stmt *s) {
  return has(l, s, PROMELA_T_GOTO) || has(l, s, PROMELA_T_BREAK) || has(l, s, PROMELA_T_DO);
}

static void add_removal(struct lister l, const struct promela_stmt *s,
                        const struct promela_token *anchor) {
  const struct span span = text_of(l, s, anchor);
  struct mutation m = removal_of(span, lacks_separator(l, s));
  if (span.source == NULL)
    return;
  m.changes_control = jumps(l, s);
  if (s->kind == PROMELA_ASSIGN && anchor != NULL &&
      span_contains(span, origin_spelling(anchor))) {
    const struct span sign = origin_spelling(anchor);
    m.detector =
        arena_printf(l.arena, "assert(%s==(%s))",
                     mutation_text(l.arena, (struct span){span.source, span.begin, sign.begin}),
                     mutation_text(l.arena, (struct span){span.source, sign.end, span.end}));
  }
  add(l, m, s->first_token, s->end_token);
}

/* A macro for a condition may have other uses, so it is its call that becomes true. */
static void add_weakening(struct lister l, const struct promela_stmt *s) {
  const struct span span = text_of(l, s, NULL);
  if (span.source != NULL)
    add(l,
        (struct mutation){.kind = MUTATION_WEAKEN,
                          .span = span,
                          .text = "true",
                          .detector =
                              arena_printf(l.arena, "assert(%s)", mutation_text(l.arena, span)),
                          .detected = span,
                          .subject = span},
        s->first_token, s->end_token);
}

static void add_split(struct lister l, const struct promela_stmt *s) {
  const struct span keyword = origin_spelling(&l.token[s->first_token]);
  struct mutation m = {.kind = MUTATION_SPLIT, .span = keyword, .text = "", .subject = keyword};
  m.other = text_of(l, s, &l.token[s->first_token]);
  if (keyword.source->text[keyword.end] == ' ')
    m.span.end++;
  add(l, m, s->first_token, s->end_token);
}

/* True for an assignment, also one in braces or an inline, and if so wanted for a guard. */
static bool is_access(struct lister l, const struct promela_stmt *s, bool may_block) {
  while (s->kind >= PROMELA_ATOMIC && s->kind <= PROMELA_BLOCK && s->body->n == 1 &&
         !s->is_generated && s->body->at[0]->labels.n == 0)
    s = s->body->at[0];
  return is_assignment(s) || (may_block && is_guard(l, s));
}

/* Both must be written side by side, and not in different macros. */
static void add_swap(struct lister l, const struct promela_stmt *s,
                     const struct promela_stmt *next) {
  const struct span a = text_of(l, s, NULL), b = text_of(l, next, NULL);
  if (a.source == NULL || a.source != b.source || a.end > b.begin)
    return;
  struct promela_lexer lexer = origin_lexer(l.arena, a.source, a.end);
  struct promela_token after = promela_lex(&lexer);
  while (after.kind == PROMELA_T_SEMICOLON || after.kind == PROMELA_T_ARROW)
    after = promela_lex(&lexer);
  struct mutation m = mutation_of_swap(
      l.arena, a, b, lacks_separator(l, s) || lacks_separator(l, next) ? ";" : "");
  m.middle = next->first_token;
  if (after.position.span.begin == b.begin)
    add(l, m, s->first_token, next->end_token);
}

/* True if the statement consists of guards, assertions and prints. */
static bool only_tests(const struct promela_stmt *s) {
  for (uint32_t i = 0; i <= s->options.n; i++) {
    const struct promela_sequence *q = i < s->options.n ? s->options.at[i] : s->body;
    for (uint32_t k = 0; q != NULL && k < q->n; k++)
      if (!only_tests(q->at[k]))
        return false;
  }
  return s->kind == PROMELA_EXPR || s->kind == PROMELA_ELSE || s->kind == PROMELA_ASSERT ||
         s->kind == PROMELA_PRINTF || s->kind == PROMELA_IF ||
         (s->kind >= PROMELA_ATOMIC && s->kind <= PROMELA_BLOCK);
}

/* True for the guard in `bad -> assert(false)`, and for an `if` or an atomic sequence that only
 * decides what to assert. */
static bool is_check(struct lister l, const struct promela_sequence *q, uint32_t i) {
  if (!is_guard(l, q->at[i]))
    return q->at[i]->kind != PROMELA_BLOCK && only_tests(q->at[i]) &&
           has(l, q->at[i], PROMELA_T_ASSERT);
  while (++i < q->n && q->at[i]->kind == PROMELA_PRINTF)
    continue;
  return i < q->n && q->at[i]->kind == PROMELA_ASSERT && q->at[i]->a->kind == PROMELA_CONST &&
         q->at[i]->a->value == 0;
}

static bool is_skip(const struct promela_stmt *s) {
  return s->kind == PROMELA_EXPR && s->a->kind == PROMELA_CONST && s->a->value != 0;
}

/* True if the statement never blocks, and does nothing but choose what to print. */
static bool only_prints(struct lister l, const struct promela_stmt *s) {
  bool may_block = s->kind == PROMELA_IF;
  for (uint32_t i = 0; i <= s->options.n; i++) {
    const bool is_option = i < s->options.n;
    const struct promela_sequence *q = is_option ? s->options.at[i] : s->body;
    for (uint32_t k = 0; q != NULL && k < q->n; k++) {
      const struct promela_stmt *inner = q->at[k];
      if (inner->labels.n > 0 ||
          !(only_prints(l, inner) || (is_option && k == 0 && is_guard(l, inner))))
        return false;
      may_block &= k > 0 || is_guard(l, inner);
    }
  }
  return is_skip(s) || s->kind == PROMELA_ELSE || s->kind == PROMELA_PRINTF ||
         s->kind == PROMELA_PRINTM || (s->kind == PROMELA_IF && !may_block) ||
         (s->kind >= PROMELA_ATOMIC && s->kind <= PROMELA_BLOCK);
}

/* The call of a macro that expands to the statements from `first` to `last`. It may have the
 * separator after them. */
static struct mutation removal_of_call(struct lister l, const struct promela_stmt *first,
                                       const struct promela_stmt *last) {
  const struct promela_token *next = &l.token[last->end_token],
                             *end = last->inlined != NULL
                                        ? find(l, last, PROMELA_T_LBRACE, PROMELA_T_LBRACE)
                                        : next;
  const struct span span = origin_find_call(l.arena, &l.token[first->first_token], end - 1);
  if (span.source == NULL)
    return (struct mutation){0};
  struct promela_lexer lexer = origin_lexer(l.arena, span.source, span.end);
  const enum promela_token_kind written = promela_lex(&lexer).kind;
  return removal_of(span, written != PROMELA_T_SEMICOLON && written != PROMELA_T_ARROW &&
                              next->kind != PROMELA_T_UNLESS);
}

/* Adds the macro calls that begin with statement i. A lone guard is weakened instead. Later
 * statements may need a declaration or a label. */
static void add_calls(struct lister l, const struct promela_sequence *q, uint32_t i,
                      const bool *has_property) {
  bool is_idle = true, changes_control = false;
  if (l.token[q->at[i]->first_token].origin == NULL || q->at[i]->kind == PROMELA_ELSE)
    return;
  for (uint32_t k = i; k < q->n && k < i + MAX_STATEMENTS; k++) {
    const struct promela_stmt *s = q->at[k];
    if (s->kind == PROMELA_DECLARE || s->kind == PROMELA_EXCLUSIVE || s->is_implied ||
        s->is_generated || (k > i && s->labels.n > 0))
      return;
    l.is_property |= has_property[k];
    is_idle &= only_prints(l, s);
    changes_control |= jumps(l, s);
    struct mutation m = removal_of_call(l, q->at[i], s);
    m.changes_control = changes_control;
    m.is_macro_call = true;
    m.is_incidental =
        is_idle || (k == i && s->kind == PROMELA_EXPR && !has(l, s, PROMELA_T_RUN));
    if (m.span.source != NULL)
      add(l, m, q->at[i]->first_token, s->end_token);
  }
}

static bool list_sequence(struct lister, const struct promela_sequence *, bool is_option);

/* This and the next return true if there is an assertion or a label of a property within. */
static bool list_statement(struct lister l, const struct promela_stmt *s) {
  struct lister inner = l;
  if (l.atomic == NULL && (s->kind == PROMELA_ATOMIC || s->kind == PROMELA_D_STEP))
    inner.atomic = s;
  inner.only_prints |= s->kind == PROMELA_IF && only_prints(l, s) &&
                       find(l, s, PROMELA_T_PRINTF, PROMELA_T_PRINTM) != NULL;
  bool has_property = list_sequence(inner, s->body, false);
  has_property |= list_sequence(inner, s->escape, true);
  for (uint32_t i = 0; i < s->options.n; i++)
    has_property |= list_sequence(inner, s->options.at[i], true);
  has_property |= s->kind == PROMELA_ASSERT;
  if (s->is_generated)
    return has_property;
  if (inner.atomic == s &&
      !(l.is_init && has(l, s, PROMELA_T_RUN))) /* which sets the system up */
    add_split(inner, s);
  l.is_property |= has_property;
  const struct promela_token *sign = s->kind >= PROMELA_ASSIGN && s->kind <= PROMELA_DECREMENT
                                         ? find(l, s, PROMELA_T_ASSIGN, PROMELA_T_DECREMENT)
                                     : s->kind == PROMELA_SEND
                                         ? find(l, s, PROMELA_T_SEND, PROMELA_T_SORTED_SEND)
                                         : NULL;
  if (s->inlined != NULL)
    add_removal(l, s, &l.token[s->first_token]);
  else if (is_assignment(s) || s->kind == PROMELA_SEND)
    add_removal(l, s, sign);
  else if (is_guard(l, s))
    add_weakening(l, s);
  const uint32_t end =
      s->inlined != NULL ? (uint32_t)(find(l, s, PROMELA_T_LBRACE, PROMELA_T_LBRACE) - l.token)
      : s->kind <= PROMELA_SEND ? s->end_token
                                : 0;
  for (uint32_t i = s->first_token; i < end; i++)
    l.is_analysed[i] = true;
  if (s->kind <= PROMELA_ASSERT || s->kind == PROMELA_SEND)
    add_operators(l, s->first_token, s->end_token, sign, is_guard(l, s));
  for (uint32_t i = 0; i < s->labels.n; i++)
    has_property |= s->labels.at[i]->is_accept || s->labels.at[i]->is_progress;
  return has_property;
}

/* The guard of an option stays first. */
static bool list_sequence(struct lister l, const struct promela_sequence *q, bool is_option) {
  if (q == NULL)
    return false;
  bool has_any = false, *has_property = ARENA_ARRAY(l.arena, q->n + 1, bool);
  for (uint32_t i = 0; i < q->n; i++) {
    const struct promela_stmt *s = q->at[i];
    struct lister own = l;
    own.is_property = l.is_property || is_check(l, q, i);
    if ((own.is_property || l.only_prints) && (is_guard(l, s) || s->kind == PROMELA_ELSE))
      pair_map_add(l.arena, &l.out->guards, s->first_token,
                   own.is_property ? MUTATION_GUARD_CHECKS : MUTATION_GUARD_PRINTS, 0);
    const bool is_within = list_statement(own, s);
    has_any |= is_within;
    has_property[i] = is_within || own.is_property;
    const bool may_block = i > 1 || !is_option;
    if (i > 0 && l.atomic == NULL && is_access(l, q->at[i - 1], may_block) &&
        is_access(l, s, true))
      add_swap(own, q->at[i - 1], s);
  }
  for (uint32_t i = 0; i < q->n; i++)
    add_calls(l, q, i, has_property);
  return has_any;
}

/* A macro's operator also changes in declarations, receives, `provided` clauses and the heads
 * of `for` and `select`. */
static void list_incidental(struct lister l, uint32_t n_tokens) {
  l.is_property = false;
  l.is_incidental = true;
  for (uint32_t i = 0; i < n_tokens; i++)
    if (!l.is_analysed[i])
      add_operators(l, i, i + 1, NULL, false);
}

static bool names_let(const struct promela_model *m, const struct promela_tokens *tokens) {
  for (uint32_t i = 0; i < tokens->n; i++)
    for (uint32_t k = 0; k < m->lets.n; k++)
      if (promela_token_is(&tokens->at[i], m->lets.at[k]->name))
        return true;
  return false;
}

/* If the command line calls a `let`, any of them may be part of a property. */
static void list_lets(struct lister l, const struct promela_model *m,
                      const struct promela_tokens *later) {
  const bool is_named = names_let(m, later);
  l.is_let = true;
  for (uint32_t i = 0; i < m->lets.n; i++) {
    const struct promela_let *let = m->lets.at[i];
    l.is_property = is_named || let->is_in_property;
    if (l.is_property || let->is_in_process)
      add_operators(l, let->first_token, let->end_token, NULL, false);
  }
}

void promela_mutate(const struct promela_parser *p, const struct promela_tokens *later,
                    struct mutations *out) {
  const struct promela_tokens *tokens = p->observer;
  struct lister l = {.arena = p->arena,
                     .token = tokens->at,
                     .out = out,
                     .is_analysed = ARENA_ARRAY(p->arena, tokens->n + 1, bool)};
  for (uint32_t i = 0; i < p->model->proctypes.n; i++) {
    l.is_property = p->model->proctypes.at[i]->kind >= PROMELA_NEVER;
    l.is_init = p->model->proctypes.at[i]->kind == PROMELA_INIT;
    list_sequence(l, &p->model->proctypes.at[i]->body, false);
  }
  list_lets(l, p->model, later);
  list_incidental(l, tokens->n);
  l.is_property = true;
  for (uint32_t i = 0; i <= p->formulas.n; i++) {
    const struct promela_tokens *formula = i < p->formulas.n ? &p->formulas.at[i] : later;
    l.token = formula->at;
    if (formula->n > 0)
      add_operators(l, 0, formula->n, NULL, false);
  }
}
