/* parse.c - a recursive descent parser for LTL formulas.
 *
 *   formula  operand {binary operand}, by precedence; all are left-associative
 *   operand  (! | [] | <> | X) operand | "(" formula ")" | expression
 *
 * An expression belongs to another language and is only delimited here: it extends to the next
 * logical operator outside all brackets. This makes "(" ambiguous. A group is a formula if a
 * logical operator, ")" or the end follows it, as in (p U q) && r. Any other group starts an
 * expression, as in (x + 1) == y. "!" is ambiguous too, because it binds more tightly than the
 * operators of expressions: !p negates an atom, but !x == 1 is one expression.
 */
#include "lang/ltl/parse.h"
#include "base/ascii.h"
#include "lang/ltl/lexer.h"
#include "lang/ltl/mistakes.h"

#include <string.h>

struct parser {
  struct arena *arena;
  struct diag *diag;
  const struct source *source;
  const struct ltl_reader *reader;
  struct ltl_formula *formula;
  struct ltl_token token; /* the lookahead */
  uint32_t end;           /* where the last consumed token ends */
  uint32_t depth;
  enum ltl_mode mode;
  bool has_regrouped; /* Spin's left-to-right grouping differed from the usual one somewhere */
  bool has_hint;      /* the error has one */
  uint64_t enclosed;  /* the atoms that brackets made of a whole group, one bit each */
};

/* True if the reader alone judges what an expression contains. */
static bool trusts_reader(const struct parser *p) {
  return p->mode == LTL_AS_SPIN && p->reader != NULL;
}

static struct span span_of(const struct parser *p, uint32_t begin, uint32_t end) {
  return (struct span){p->source, begin, end};
}

/* True if the reader selects members of the unqualified name that ends here. */
static bool has_members(const struct parser *p, uint32_t end) {
  const char *text = p->source->text;
  uint32_t begin = end;
  while (begin > 0 && ascii_is_name_part(text[begin - 1]))
    begin--;
  uint32_t before = begin;
  while (before > 0 && ascii_is_space(text[before - 1]))
    before--;
  return p->reader != NULL && p->reader->selects != NULL &&
         (before == 0 || text[before - 1] != '.') &&
         p->reader->selects(p->reader->context, text + begin, end - begin);
}

static bool begins_operand(struct ltl_token t) {
  return t.kind == LTL_T_WORD || t.kind == LTL_T_QUOTED || t.kind == LTL_T_OPEN ||
         t.kind == LTL_T_NOT || t.kind == LTL_T_UNARY;
}

/* True if the operator `t`, which follows the offset `from`, is a name to Spin's -f, and cannot
 * be an operator here. */
static bool is_name_to_spin(const struct parser *p, uint32_t from, struct ltl_token t) {
  static const char *const word[] = {"W",       "weakuntil",  "stronguntil", "release",
                                     "implies", "equivalent", "next"};
  bool is_listed = false;
  for (size_t i = 0; i < COUNT_OF(word); i++)
    is_listed |= ltl_token_is(p->source, t, word[i]);
  if (!is_listed)
    return false;
  const char *text = p->source->text;
  const struct ltl_token next = ltl_token_at(p->source, t.end);
  const bool has_right = begins_operand(next) || ltl_token_is(p->source, next, "{") ||
                         (t.kind == LTL_T_UNARY && ltl_token_is(p->source, next, "~"));
  const bool has_left =
      from > 0 &&
      (ascii_is_name_part(text[from - 1]) || strchr(")]}", text[from - 1]) != NULL) &&
      !(from > 1 && text[from - 2] == '[' && text[from - 1] == ']');
  return !has_right || (t.kind == LTL_T_BINARY && !has_left);
}

/* Like ltl_token_at(). If there is no model whose names they could be, G and F before an
 * operand are operators, as in GF a. */
static struct ltl_token token_at(const struct parser *p, uint32_t from) {
  const struct ltl_token t = ltl_token_at(p->source, from);
  const char *text = p->source->text + t.begin;
  if (ltl_token_is(p->source, t, "->") && has_members(p, from))
    return (struct ltl_token){LTL_T_JOIN, LTL_TRUE, t.begin, t.end};
  if (p->mode == LTL_AS_SPIN && is_name_to_spin(p, from, t))
    return (struct ltl_token){LTL_T_WORD, LTL_TRUE, t.begin, t.end};
  if (p->reader != NULL || t.kind != LTL_T_WORD || strspn(text, "GFX") != t.end - t.begin ||
      !begins_operand(ltl_token_at(p->source, t.end)))
    return t;
  const enum ltl_op op = *text == 'G' ? LTL_ALWAYS : *text == 'F' ? LTL_EVENTUALLY : LTL_NEXT;
  return (struct ltl_token){LTL_T_UNARY, op, t.begin, t.begin + 1};
}

static void consume(struct parser *p) {
  p->end = p->token.end;
  p->token = token_at(p, p->token.end);
}

static struct ltl_token token_after(const struct parser *p, struct ltl_token t) {
  return token_at(p, t.end);
}

static struct ltl_node *report_expected(struct parser *p, struct ltl_token t,
                                        const char *what) {
  if (t.kind == LTL_T_END)
    diag_error(p->diag, span_of(p, t.begin, t.end), "the formula ends where %s is expected",
               what);
  else
    diag_error(p->diag, span_of(p, t.begin, t.end), "unexpected '%.*s': %s is expected here",
               (int)MIN_OF(t.end - t.begin, 40), p->source->text + t.begin, what);
  return NULL;
}

struct ltl_node *ltl_node_make(struct arena *arena, enum ltl_op op, const struct ltl_node *a,
                               const struct ltl_node *b, struct span span) {
  struct ltl_node *node = ARENA_NEW(arena, struct ltl_node);
  *node = (struct ltl_node){.op = op, .a = a, .b = b, .span = span, .height = 1};
  if (a != NULL)
    node->height = a->height + 1;
  if (b != NULL && b->height >= node->height)
    node->height = b->height + 1;
  return node;
}

/* Makes an operator node that spans from `begin` to the last consumed token. Returns NULL after
 * an error if the tree gets too high. */
static struct ltl_node *make_operator(struct parser *p, enum ltl_op op,
                                      const struct ltl_node *a, const struct ltl_node *b,
                                      uint32_t begin) {
  struct ltl_node *node = ltl_node_make(p->arena, op, a, b, span_of(p, begin, p->end));
  if (node->height <= LTL_HEIGHT)
    return node;
  diag_error(p->diag, node->span, "this formula nests more than %u operators", LTL_NESTING);
  return NULL;
}

/* ---- expressions ---- */

static bool ends_expression(struct ltl_token t) {
  return t.kind == LTL_T_END || t.kind == LTL_T_BINARY || t.kind == LTL_T_CLOSE;
}

/* The binary temporal operators come last in enum ltl_op, from LTL_UNTIL on. */
static bool is_temporal(struct ltl_token t) {
  return t.kind == LTL_T_UNARY || (t.kind == LTL_T_BINARY && t.op >= LTL_UNTIL);
}

/* Advances *t from an opening bracket to the matching closing one. Temporal operators inside
 * are an error unless `may_be_formula`. Returns false after reporting an error. */
static bool skip_group(struct parser *p, bool may_be_formula, struct ltl_token *t) {
  const struct ltl_token open = *t;
  uint32_t depth = 0;
  for (;; *t = token_after(p, *t)) {
    if (is_temporal(*t) && !may_be_formula) {
      diag_error(p->diag, span_of(p, t->begin, t->end),
                 "a temporal operator cannot be used inside an expression");
      return false;
    }
    if (t->kind == LTL_T_END) {
      diag_error(p->diag, span_of(p, open.begin, open.end), "this bracket is not closed");
      return false;
    }
    if (t->kind == LTL_T_OPEN || t->kind == LTL_T_LBRACKET)
      depth++;
    if (t->kind == LTL_T_CLOSE || t->kind == LTL_T_RBRACKET)
      depth--;
    if (depth == 0)
      return true;
  }
}

static bool is_operator_word(const struct parser *p, struct ltl_token t) {
  static const char *const word[] = {"and", "or", "not", "imply", "xor", "mod"};
  for (size_t i = 0; i < COUNT_OF(word); i++)
    if (ltl_token_is(p->source, t, word[i]))
      return true;
  return false;
}

static bool is_operand(const struct parser *p, struct ltl_token t) {
  return (t.kind == LTL_T_WORD && !is_operator_word(p, t)) || t.kind == LTL_T_QUOTED;
}

/* Finds the last token of the expression that starts at `t`. *simple is set if the expression
 * is a single name, possibly qualified or indexed. Returns false after reporting an error. */
static bool delimit(struct parser *p, struct ltl_token t, struct ltl_token *last,
                    bool *simple) {
  bool operand = false; /* the previous token ended an operand */
  *simple = is_operand(p, t);
  *last = t;
  for (; !ends_expression(t); t = token_after(p, t)) {
    const bool lacks_operator = t.kind == LTL_T_UNARY || (operand && is_operand(p, t));
    if (t.kind == LTL_T_RBRACKET ||
        (lacks_operator && !trusts_reader(p))) /* it may be a macro */
      return report_expected(p, t, "an operator") != NULL;
    *simple = *simple && t.kind != LTL_T_OTHER && t.kind != LTL_T_NOT &&
              (t.kind != LTL_T_WORD || !is_operator_word(p, t));
    operand = is_operand(p, t) || t.kind == LTL_T_OPEN || t.kind == LTL_T_LBRACKET;
    if ((t.kind == LTL_T_OPEN || t.kind == LTL_T_LBRACKET) &&
        !skip_group(p, trusts_reader(p), &t))
      return false;
    *last = t;
  }
  return true;
}

/* The number of the atom with this text, or n_atoms if it is new. Used without a reader. */
static uint32_t number_of(const struct ltl_formula *f, const char *text) {
  uint32_t i = 0;
  while (i < f->n_atoms && strcmp(f->atom[i], text) != 0)
    i++;
  return i;
}

static struct ltl_node *make_atom(struct parser *p, struct span span) {
  struct ltl_formula *f = p->formula;
  const char *text = source_squeeze(p->arena, span, UINT32_MAX);
  uint32_t number = 0;
  if (p->reader == NULL)
    number = number_of(f, text);
  else if (!p->reader->atom(p->reader->context, p->diag, span, &number))
    return NULL;
  if (number >= LTL_ATOMS && (p->reader == NULL || !p->reader->is_unlimited)) {
    diag_error(p->diag, span, "this formula has more than %u different expressions", LTL_ATOMS);
    return NULL;
  }
  if (number >= f->n_atoms && number < LTL_ATOMS) {
    f->n_atoms = number + 1;
    f->atom[number] = text;
    f->position[number] = span;
  }
  struct ltl_node *node = ltl_node_make(p->arena, LTL_ATOM, NULL, NULL, span);
  node->atom = number;
  return node;
}

/* expression: true | false | 1 | 0 | skip | any expression of the language */
static struct ltl_node *parse_expression(struct parser *p, struct ltl_token last) {
  static const char *const constant[] = {"true", "1", "skip", "false", "0"};
  const struct ltl_token first = p->token;
  p->token = last;
  consume(p);
  for (size_t i = 0; i < COUNT_OF(constant); i++)
    if (first.begin == last.begin && ltl_token_is(p->source, first, constant[i]))
      return ltl_node_make(p->arena, i < 3 ? LTL_TRUE : LTL_FALSE, NULL, NULL,
                           span_of(p, first.begin, last.end));
  return make_atom(p, span_of(p, first.begin, last.end));
}

/* True if the token cannot occur in the expression that Spin takes for one atom. */
static bool makes_formula(const struct parser *p, struct ltl_token t) {
  if (t.kind == LTL_T_BINARY)
    return !ltl_token_is(p->source, t, "&&") && !ltl_token_is(p->source, t, "||");
  if (t.kind == LTL_T_NOT)
    return !ltl_token_is(p->source, t, "!");
  return t.kind == LTL_T_UNARY || ltl_token_is(p->source, t, "c_expr");
}

/* True if `t` opens a group that is a whole operand, and one atom in this mode. *close is then
 * its closing bracket. */
static bool is_enclosed_atom(const struct parser *p, struct ltl_token t,
                             struct ltl_token *close) {
  const bool is_brace = ltl_token_is(p->source, t, "{");
  bool has_logic = false;
  if (is_brace ? p->mode == LTL_USUAL : t.kind != LTL_T_OPEN || p->mode != LTL_AS_SPIN)
    return false;
  for (uint32_t depth = 1; depth > 0;) {
    t = token_after(p, t);
    if (t.kind == LTL_T_END ||
        (is_brace ? is_temporal(t) && !trusts_reader(p) : makes_formula(p, t)))
      return false;
    has_logic |= t.kind == LTL_T_NOT || t.kind == LTL_T_BINARY;
    if (t.kind == LTL_T_OPEN || t.kind == LTL_T_LBRACKET)
      depth++;
    if (t.kind == LTL_T_CLOSE || t.kind == LTL_T_RBRACKET)
      depth--;
  }
  *close = t;
  return ltl_token_is(p->source, t, is_brace ? "}" : ")") && (is_brace || has_logic) &&
         ends_expression(token_after(p, t));
}

/* Nodes record `is_braced`, and `is_regrouped` below, so that cli/spin/formula.c can rewrite
 * the formula of -f or -F in Promela's syntax, with parentheses. */
static struct ltl_node *parse_enclosed_atom(struct parser *p, struct ltl_token close) {
  const struct ltl_token open = p->token;
  p->token = close;
  consume(p);
  struct ltl_node *node = make_atom(p, span_of(p, open.end, close.begin));
  if (node == NULL)
    return NULL;
  p->enclosed |= node->atom < LTL_ATOMS ? UINT64_C(1) << node->atom : 0;
  node->span = span_of(p, open.begin, close.end);
  node->is_braced = open.kind == LTL_T_LBRACKET;
  return node;
}

/* ---- operators ---- */

static struct ltl_node *parse_operand(struct parser *p);

static int precedence(enum ltl_op op) {
  switch (op) {
  case LTL_IMPLIES:
  case LTL_EQUIVALENT:
    return 1;
  case LTL_OR:
    return 2;
  case LTL_AND:
    return 3;
  default:
    return 4;
  }
}

static struct ltl_node *parse_binary(struct parser *p, int min_precedence) {
  const uint32_t begin = p->token.begin;
  struct ltl_node *left = parse_operand(p);
  while (left != NULL && p->token.kind == LTL_T_BINARY &&
         precedence(p->token.op) >= min_precedence) {
    const enum ltl_op op = p->token.op;
    consume(p);
    const struct ltl_node *right = parse_binary(p, precedence(op) + 1);
    left = right == NULL ? NULL : make_operator(p, op, left, right, begin);
  }
  return left;
}

/* A whole formula, or one in parentheses. Spin takes its Boolean operators from left to right.
 */
static struct ltl_node *parse_formula(struct parser *p) {
  if (p->mode != LTL_AS_SPIN)
    return parse_binary(p, precedence(LTL_IMPLIES));
  const uint32_t begin = p->token.begin;
  struct ltl_node *left = parse_binary(p, precedence(LTL_UNTIL));
  bool is_regrouped = false;
  for (enum ltl_op last = LTL_AND; left != NULL && p->token.kind == LTL_T_BINARY;) {
    is_regrouped |= precedence(p->token.op) > precedence(last);
    last = p->token.op;
    consume(p);
    const struct ltl_node *right = parse_binary(p, precedence(LTL_UNTIL));
    left = right == NULL ? NULL : make_operator(p, last, left, right, begin);
  }
  if (left != NULL && is_regrouped) {
    left->is_regrouped = true;
    p->has_regrouped = true;
  }
  return left;
}

static struct ltl_node *parse_group(struct parser *p) {
  consume(p);
  struct ltl_node *node = parse_formula(p);
  if (node == NULL)
    return NULL;
  if (p->token.kind != LTL_T_CLOSE)
    return report_expected(p, p->token, "an operator or ')'");
  consume(p);
  node->grouped = true;
  return node;
}

static bool is_name(const struct parser *p, struct ltl_token t) {
  return t.kind == LTL_T_WORD && !ascii_is_digit(p->source->text[t.begin]);
}

/* True if the balanced group at `t` is a conditional expression, (condition -> value : value).
 * A ':' between two names, or between an index and a name, is part of a remote reference. */
static bool is_conditional(const struct parser *p, struct ltl_token t) {
  struct ltl_token last = t;
  bool arrow = false;
  for (uint32_t depth = 0;; last = t, t = token_after(p, t)) {
    if (t.kind == LTL_T_OPEN || t.kind == LTL_T_LBRACKET)
      depth++;
    if (t.kind == LTL_T_CLOSE || t.kind == LTL_T_RBRACKET)
      depth--;
    if (depth == 0)
      return false;
    if (depth > 1)
      continue;
    arrow |= t.kind == LTL_T_BINARY && t.op == LTL_IMPLIES;
    const bool joins =
        (is_name(p, last) || last.kind == LTL_T_RBRACKET) && is_name(p, token_after(p, t));
    if (arrow && t.kind == LTL_T_JOIN && p->source->text[t.begin] == ':' && !joins)
      return true;
  }
}

/* Sets *formula to whether the group that `t` opens is a formula. Returns false after reporting
 * an error. */
static bool classify_group(struct parser *p, struct ltl_token t, bool *formula) {
  const struct ltl_token open = t;
  if (!skip_group(p, true, &t))
    return false;
  *formula = ends_expression(token_after(p, t)) && !is_conditional(p, open);
  return true;
}

/* Rejects a unary operator that is also a name of the model, unless what follows can only be
 * its operand. `next - 1` could be either. */
static bool check_operator_word(struct parser *p) {
  const struct ltl_token t = p->token, next = token_after(p, t);
  if (p->reader == NULL || p->reader->declares == NULL ||
      !ascii_is_name_part(p->source->text[t.begin]) ||
      (begins_operand(next) && next.kind != LTL_T_OPEN))
    return true;
  const char *word = arena_text(p->arena, p->source->text + t.begin, t.end - t.begin);
  if (!p->reader->declares(p->reader->context, word, next.kind == LTL_T_OPEN))
    return true;
  diag_error(p->diag, span_of(p, t.begin, t.end), LTL_DECLARED, word);
  ltl_hint_at_reserved(p->diag, word, t.end - t.begin);
  p->has_hint = true;
  return false;
}

/* Rejects the operand of X that begins at `t` and has just been parsed, if it is an expression
 * in which a variable follows the first parentheses. The author of `X(n) >= n` means the next
 * value of n. */
static bool check_next_operand(struct parser *p, struct ltl_token t, uint32_t begin) {
  if (p->reader == NULL || p->reader->varies == NULL || t.kind != LTL_T_OPEN)
    return true;
  skip_group(p, true, &t);
  for (; t.begin < p->end; t = token_after(p, t)) {
    const char *text = p->source->text + t.begin;
    if (is_operand(p, t) && !ascii_is_digit(*text) &&
        p->reader->varies(p->reader->context, arena_text(p->arena, text, t.end - t.begin))) {
      diag_error(p->diag, span_of(p, begin, p->end), LTL_NO_NEXT_VALUE);
      ltl_hint_at_old(p->diag);
      p->has_hint = true;
      return false;
    }
  }
  return true;
}

static struct ltl_node *parse_unary(struct parser *p, enum ltl_op op) {
  const uint32_t begin = p->token.begin;
  if (!check_operator_word(p))
    return NULL;
  consume(p);
  const struct ltl_token first = p->token;
  const struct ltl_node *a = parse_operand(p);
  if (a == NULL || (op == LTL_NEXT && !check_next_operand(p, first, begin)))
    return NULL;
  return make_operator(p, op, a, NULL, begin);
}

/* The text after a run of "!" decides whether they negate a formula or start an expression. */
static struct ltl_node *parse_not(struct parser *p) {
  struct ltl_token t = p->token;
  struct ltl_token last;
  bool formula = true;
  while (t.kind == LTL_T_NOT)
    t = token_after(p, t);
  if (is_enclosed_atom(p, t, &last))
    return parse_unary(p, LTL_NOT);
  if (t.kind == LTL_T_OPEN && !classify_group(p, t, &formula))
    return NULL;
  if (t.kind != LTL_T_OPEN && t.kind != LTL_T_UNARY && !ends_expression(t) &&
      !delimit(p, t, &last, &formula))
    return NULL;
  if (formula)
    return parse_unary(p, LTL_NOT);
  return delimit(p, p->token, &last, &formula) ? parse_expression(p, last) : NULL;
}

static struct ltl_node *parse_by_token(struct parser *p) {
  struct ltl_token last;
  bool formula = false;
  if (is_enclosed_atom(p, p->token, &last))
    return parse_enclosed_atom(p, last);
  switch (p->token.kind) {
  case LTL_T_UNARY:
    return parse_unary(p, p->token.op);
  case LTL_T_NOT:
    return parse_not(p);
  case LTL_T_OPEN:
    if (!classify_group(p, p->token, &formula))
      return NULL;
    if (formula)
      return parse_group(p);
    break;
  case LTL_T_END:
  case LTL_T_BINARY:
  case LTL_T_CLOSE:
  case LTL_T_RBRACKET:
    return report_expected(p, p->token, "an operand");
  default:
    break;
  }
  return delimit(p, p->token, &last, &formula) ? parse_expression(p, last) : NULL;
}

static struct ltl_node *parse_operand(struct parser *p) {
  const bool is_operator = p->token.kind == LTL_T_UNARY || p->token.kind == LTL_T_NOT;
  if (p->depth >= (is_operator ? LTL_NESTING : LTL_NESTING + 2)) { /* or an atom in brackets */
    diag_error(p->diag, span_of(p, p->token.begin, p->token.end),
               "this formula nests more than %u operators", LTL_NESTING);
    return NULL;
  }
  p->depth++;
  struct ltl_node *node = parse_by_token(p);
  p->depth--;
  return node;
}

/* LTL_AND or LTL_OR for these operators, also as words of an expression; otherwise LTL_TRUE. */
static enum ltl_op junction_of(const struct parser *p, struct ltl_token t) {
  if (t.kind == LTL_T_BINARY && (t.op == LTL_AND || t.op == LTL_OR))
    return t.op;
  return ltl_token_is(p->source, t, "and")  ? LTL_AND
         : ltl_token_is(p->source, t, "or") ? LTL_OR
                                            : LTL_TRUE;
}

/* Rejects "and" and "or" in one pair of brackets, unless an arrow or a temporal operator stands
 * between them. The formula has been parsed, so its brackets match. */
static bool check_grouping(const struct parser *p) {
  struct {
    enum ltl_op *at;
    uint32_t n, capacity;
  } last = {0}; /* by depth */
  *ARENA_PUSH(p->arena, &last) = LTL_TRUE;
  for (struct ltl_token t = token_at(p, 0); t.kind != LTL_T_END; t = token_after(p, t)) {
    const enum ltl_op op = junction_of(p, t), before = last.at[last.n - 1];
    if (op != LTL_TRUE && before != LTL_TRUE && op != before) {
      diag_error(p->diag, span_of(p, t.begin, t.end), LTL_MIXED);
      ltl_hint_at_grouping(p->diag);
      return false;
    }
    if (t.kind == LTL_T_OPEN || t.kind == LTL_T_LBRACKET)
      *ARENA_PUSH(p->arena, &last) = LTL_TRUE;
    else if ((t.kind == LTL_T_CLOSE || t.kind == LTL_T_RBRACKET) && last.n > 1)
      last.n--;
    else if (op != LTL_TRUE || t.kind == LTL_T_BINARY || t.kind == LTL_T_UNARY ||
             ltl_token_is(p->source, t, "imply"))
      last.at[last.n - 1] = op;
  }
  return true;
}

static bool has_eventually(const struct ltl_node *f) {
  return f != NULL && (f->op == LTL_EVENTUALLY || has_eventually(f->a) || has_eventually(f->b));
}

/* The `[] p` in the left side of an implication for ltl_report_implication(), or NULL. The left
 * side of an inner implication is checked with that one. */
static const struct ltl_node *find_bare_always(const struct ltl_node *f) {
  if (f->grouped || f->b == NULL)
    return !f->grouped && f->op == LTL_ALWAYS && !has_eventually(f) ? f : NULL;
  const struct ltl_node *found = find_bare_always(f->b);
  return found != NULL || f->op == LTL_IMPLIES ? found : find_bare_always(f->a);
}

/* False after an error. */
static bool check_implications(const struct parser *p, const struct ltl_node *f) {
  const bool is_tolerant = p->reader == NULL || !p->reader->refuses_slips;
  if (f == NULL)
    return true;
  if (f->op == LTL_ALWAYS && f->a->op == LTL_IMPLIES && f->a->a->op == LTL_ALWAYS &&
      f->a->b->op == LTL_EVENTUALLY)
    return check_implications(p, f->a->a) && check_implications(p, f->a->b);
  const struct ltl_node *always = f->op == LTL_IMPLIES ? find_bare_always(f->a) : NULL;
  if (always != NULL)
    ltl_report_implication(p->diag, is_tolerant, f->span, always->span);
  return (always == NULL || is_tolerant) && check_implications(p, f->a) &&
         check_implications(p, f->b);
}

/* Warns of likely mistakes: Spin's grouping and, if no model checks the atoms, one that looks
 * like a formula in another notation, such as a & b. */
static void warn(const struct parser *p) {
  if (p->has_regrouped)
    diag_warning(p->diag, (struct span){0},
                 "as in Spin, -f and -F group && || -> and <-> from left to right: add "
                 "parentheses if you mean their usual precedence");
  for (uint32_t i = 0; i < p->formula->n_atoms && p->reader == NULL; i++)
    if ((p->enclosed >> i & 1) == 0)
      ltl_warn_other_notation(p->diag, p->formula->atom[i], p->formula->position[i]);
}

struct ltl_formula *ltl_parse(struct arena *arena, struct diag *diag,
                              const struct source *source, const struct ltl_reader *reader) {
  return ltl_parse_as(LTL_USUAL, arena, diag, source, reader);
}

struct ltl_formula *ltl_parse_as(enum ltl_mode mode, struct arena *arena, struct diag *diag,
                                 const struct source *source, const struct ltl_reader *reader) {
  struct parser p = {
      .arena = arena, .diag = diag, .source = source, .reader = reader, .mode = mode};
  if (source->length > LTL_BYTES) {
    diag_error(diag, (struct span){source, 0, 0}, "this formula is longer than %u bytes",
               LTL_BYTES);
    return NULL;
  }
  p.formula = ARENA_NEW(arena, struct ltl_formula);
  p.token = token_at(&p, 0);
  struct ltl_node *root = parse_formula(&p);
  if (root != NULL && p.token.kind != LTL_T_END)
    root = report_expected(&p, p.token, "an operator");
  if (root == NULL) {
    if (!p.has_hint && !ltl_hint_at_arrows(diag, source) && reader != NULL)
      ltl_hint_at_words(diag, source);
    return NULL;
  }
  if (reader != NULL && reader->is_flat && !check_grouping(&p))
    return NULL;
  if (!trusts_reader(&p) && !check_implications(&p, root))
    return NULL;
  warn(&p);
  p.formula->root = root;
  return p.formula;
}
