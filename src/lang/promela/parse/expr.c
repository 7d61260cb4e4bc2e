/* expr.c - parses Promela's operators by precedence climbing, and folds constants.
 *
 *   condition  expr, but empty full nempty nfull are allowed under && and ||
 *   expr       unary {operator expr}; all operators associate to the left
 *
 * Precedences are those of ir/operators.def. <-> and -> (formulas and the command line) have
 * the lowest, and U W V (formulas) are between && and |. The unary [] <> X bind less tightly
 * than | and all above it: [] x == 1 means [] (x == 1).
 */
#include "lang/comparisons.h"
#include "lang/ltl/mistakes.h"
#include "lang/promela/parse/parser.h"
#include "lang/promela/parse/remark.h"

#include <string.h>

struct binary_op {
  enum promela_expr_kind kind;
  int precedence;
};

static struct binary_op from_table(enum ir_expr_kind kind) {
  return (struct binary_op){(enum promela_expr_kind)kind, ir_operators[kind].precedence};
}

/* The lowest precedence in the operand of [], <> or X: that of `|`, just above U, W and V. */
#define STATE_PRECEDENCE (ir_operators[IR_BOR].precedence)

struct word_op {
  const char *text;
  enum promela_expr_kind kind;
  int precedence;
};

static const struct word_op word_operators[] = {
    {"implies", PROMELA_IMPLIES, 1},
    {"equivalent", PROMELA_EQUIVALENT, 1},
    {"U", PROMELA_UNTIL, 4},
    {"until", PROMELA_UNTIL, 4},
    {"stronguntil", PROMELA_UNTIL, 4},
    {"W", PROMELA_WEAK_UNTIL, 4},
    {"weakuntil", PROMELA_WEAK_UNTIL, 4},
    {"V", PROMELA_RELEASE, 4},
    {"release", PROMELA_RELEASE, 4},
};

/* A leaf of type int, whose source range runs from `begin` to the last consumed token. */
struct promela_expr *promela_new_expr(struct promela_parser *p, enum promela_expr_kind kind,
                                      struct promela_position begin) {
  struct promela_expr *e = ARENA_NEW(p->tree, struct promela_expr);
  e->kind = kind;
  e->span = promela_span_from(p, begin);
  if (p->log.n > 0) {
    const struct promela_token *last = &p->log.at[p->log.n - 1];
    e->is_in_macro = last->use.source != NULL || last->position.spelled.source != NULL;
  }
  e->call = begin.call;
  e->height = 1;
  e->is_unrolled = p->form.text != NULL;
  e->type = (struct promela_type){.base = PROMELA_INT, .bits = 32, .is_signed = true};
  return e;
}

/* Whether the next two tokens are these, with no space between, as in `[]` and `<>`. */
static bool at_pair(struct promela_parser *p, enum promela_token_kind first,
                    enum promela_token_kind second) {
  if (!promela_at(p, first))
    return false;
  const struct promela_token *next = promela_peek(p);
  return next->kind == second && !next->space && !next->newline;
}

/* Recognises a binary operator without consuming it. Returns its length in tokens, or 0. */
static uint32_t binary_operator(struct promela_parser *p, struct binary_op *op) {
  *op = (struct binary_op){0};
  if (p->in_formula || p->is_command_line) {
    if (promela_at(p, PROMELA_T_ARROW)) {
      *op = (struct binary_op){PROMELA_IMPLIES, 1};
      return 1;
    }
    if (at_pair(p, PROMELA_T_LT, PROMELA_T_ARROW)) {
      *op = (struct binary_op){PROMELA_EQUIVALENT, 1};
      return 2;
    }
  }
  if (p->in_formula) {
    if (promela_at(p, PROMELA_T_SLASH) && promela_token_is(promela_peek(p), "\\")) {
      *op = from_table(IR_AND);
      return 2;
    }
    if (promela_token_is(&p->token, "\\") && promela_peek(p)->kind == PROMELA_T_SLASH) {
      *op = from_table(IR_OR);
      return 2;
    }
    if (promela_at(p, PROMELA_T_NAME))
      for (size_t i = 0; i < COUNT_OF(word_operators); i++)
        if (promela_token_is(&p->token, word_operators[i].text)) {
          op->kind = word_operators[i].kind;
          op->precedence = word_operators[i].precedence;
          return 1;
        }
  }
  *op = from_table(promela_binary_operator(p->token.kind));
  return op->precedence > 0;
}

/* The kinds in this range are empty, nempty, full and nfull. */
static bool is_channel_test(const struct promela_expr *e) {
  return e->kind >= PROMELA_EMPTY && e->kind <= PROMELA_NFULL;
}

static bool has_channel_test(const struct promela_expr *e) {
  return e->form == NULL && (is_channel_test(e) ||
                             ((e->kind == PROMELA_AND || e->kind == PROMELA_OR) && e->random));
}

/* Rejects an operand that contains empty, nempty, full or nfull. */
static bool check_operand(struct promela_parser *p, const struct promela_expr *e) {
  if (!has_channel_test(e))
    return true;
  if (promela_error(p, promela_position_of(e),
                    "empty, full, nempty and nfull may only be combined by && and ||"))
    promela_hint(p, "instead of !full(q) write nfull(q), instead of !empty(q) write nempty(q)");
  return false;
}

struct promela_expr *promela_number(struct promela_parser *p, int32_t value,
                                    struct promela_position position) {
  struct promela_expr *e = promela_new_expr(p, PROMELA_CONST, position);
  e->value = value;
  return e;
}

bool promela_check_height(struct promela_parser *p, const struct promela_expr *e) {
  if (e->height <= 2 * PROMELA_MAX_DEPTH + 1)
    return true;
  promela_error(p, promela_position_of(e), "this expression has too many operators");
  return promela_stop(p);
}

/* Gives an operator's node its operands, with the height and type that follow. The kinds from
 * ALWAYS on are the operators of formulas. */
static void set_operands(struct promela_expr *e, struct promela_expr *a,
                         struct promela_expr *b) {
  e->a = a;
  e->b = b;
  e->height = 1 + MAX_OF(a->height, b == NULL ? 0 : b->height);
  if (ir_operator_is(promela_operator(e), IR_BOOLEAN) || e->kind >= PROMELA_ALWAYS)
    e->type = (struct promela_type){.base = PROMELA_BIT, .is_bool = true, .bits = 1};
}

struct promela_expr *promela_joint(struct promela_parser *p, enum promela_expr_kind kind,
                                   struct promela_expr *a, struct promela_expr *b) {
  const struct promela_expr *last = b != NULL && b->kind != PROMELA_CONST ? b : a;
  struct promela_expr *e = promela_new_expr(p, kind, promela_position_of(last));
  set_operands(e, a, b);
  e->span = last->span;
  e->is_joint = e->is_unrolled = true;
  return e;
}

static bool is_equality(const struct promela_expr *e) {
  return e->kind == PROMELA_EQ || e->kind == PROMELA_NE;
}

/* `a == b == c` is meant as written if c is a truth value and the others are too. */
bool promela_is_chain(const struct promela_expr *e) {
  if (e->a->parenthesised || e->a->form != NULL)
    return false;
  if (is_equality(e))
    return is_equality(e->a) && e->b->type.base != PROMELA_BIT;
  return ir_is_order(promela_operator(e)) && ir_is_order(promela_operator(e->a));
}

/* The node of a binary operator, or NULL after an error. */
static struct promela_expr *new_binary(struct promela_parser *p, const struct binary_op *op,
                                       struct promela_expr *a, struct promela_expr *b) {
  const bool is_logical = op->kind == PROMELA_AND || op->kind == PROMELA_OR;
  if (!is_logical && (!check_operand(p, a) || !check_operand(p, b)))
    return NULL;
  struct promela_expr *e = promela_new_expr(p, op->kind, promela_position_of(a));
  set_operands(e, a, b);
  if (promela_is_chain(e) && !(is_equality(e) && promela_is_dry(p))) /* which knows no types */
    comparison_report_chain(p->diag, p->model->is_tolerant, e->span, promela_operator(e), "&&");
  /* `random` is unused for AND and OR, so it records whether they contain a channel test. */
  e->random = is_logical && (has_channel_test(a) || has_channel_test(b));
  return promela_check_height(p, e) ? e : NULL;
}

/* A recursion may also end by a later operand, as in `up[i] && k > 0 && …`. */
bool promela_is_always(const struct promela_parser *p, const struct promela_expr *e,
                       bool truth) {
  int32_t value;
  if (promela_fold(e, &value))
    return (value != 0) == truth;
  return p->let != NULL && p->let->is_recursive && e->shared == NULL &&
         e->kind == (truth ? PROMELA_OR : PROMELA_AND) &&
         (promela_is_always(p, e->b, truth) || promela_is_always(p, e->a, truth));
}

/* True if the left operand of &&, || or -> decides the result. */
static bool is_decisive(const struct promela_parser *p, enum promela_expr_kind kind,
                        const struct promela_expr *left) {
  return (kind == PROMELA_AND || kind == PROMELA_OR || kind == PROMELA_IMPLIES) &&
         promela_is_always(p, left, kind == PROMELA_OR);
}

static struct promela_expr *parse_unary(struct promela_parser *);

/* Parses an expression whose binary operators have at least this precedence. */
static struct promela_expr *parse_binary(struct promela_parser *p, int precedence) {
  struct promela_expr *left = parse_unary(p);
  while (left != NULL) {
    struct binary_op op;
    const uint32_t n = binary_operator(p, &op);
    if (n == 0 && p->in_formula && at_pair(p, PROMELA_T_TILDE, PROMELA_T_GT)) {
      if (promela_error(p, p->token.position, "'~>' is not an operator of LTL"))
        ltl_hint_at_leads_to(p->diag);
      return NULL;
    }
    if (n == 0 || op.precedence < precedence)
      return left;
    for (uint32_t i = 0; i < n; i++)
      promela_advance(p);
    /* Under a binder, an operand that is never evaluated is not unrolled. */
    struct promela_expr *right = p->form.text != NULL && is_decisive(p, op.kind, left)
                                     ? promela_skip_operand(p, op.precedence + 1)
                                     : parse_binary(p, op.precedence + 1);
    left = right == NULL ? NULL : new_binary(p, &op, left, right);
  }
  return NULL;
}

struct promela_expr *promela_skip_operand(struct promela_parser *p, int precedence) {
  if (!promela_nest(p))
    return NULL;
  promela_begin_dry(p);
  const struct promela_expr *e = parse_binary(p, precedence);
  promela_end_dry(p);
  p->depth--;
  return e == NULL ? NULL : promela_number(p, 0, promela_position_of(e));
}

struct promela_expr *promela_parse_condition(struct promela_parser *p) {
  if (!promela_nest(p))
    return NULL;
  struct promela_expr *e = parse_binary(p, 1);
  p->depth--;
  return e;
}

struct promela_expr *promela_parse_expr(struct promela_parser *p) {
  struct promela_expr *e = promela_parse_condition(p);
  return e == NULL || !check_operand(p, e) ? NULL : e;
}

/* expr {, expr} */
bool promela_parse_exprs(struct promela_parser *p, struct promela_exprs *list) {
  do {
    struct promela_expr *e = promela_parse_expr(p);
    if (e == NULL)
      return false;
    *ARENA_PUSH(p->tree, list) = e;
  } while (promela_take(p, PROMELA_T_COMMA));
  return true;
}

/* Whether the token after this one may begin an operand of a formula. */
static bool may_begin_operand(struct promela_parser *p) {
  const enum promela_token_kind kind = promela_peek(p)->kind;
  return kind != PROMELA_T_RPAREN && kind != PROMELA_T_RBRACKET && kind != PROMELA_T_ARROW &&
         (kind == PROMELA_T_MINUS || kind == PROMELA_T_LT ||
          promela_binary_operator(kind) == IR_CONST);
}

/* A bound name is never an operator. Nor is a declared one in a `let`, which statements may
 * call too, or in a condition on one state. */
static bool is_own_name(struct promela_parser *p) {
  const struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  return promela_find_bound(p) != NULL ||
         ((p->let != NULL || p->is_of_state) &&
          (name->binding != NULL || name->let != NULL || name->symbol != NULL));
}

/* Recognises a unary operator without consuming it. Returns its length in tokens, or 0. The
 * token of `!` is SEND, and that of `!!`, a double negation in a formula, is SORTED_SEND. Kinds
 * from PROMELA_ALWAYS on occur only in formulas. */
static uint32_t unary_operator(struct promela_parser *p, enum promela_expr_kind *kind) {
  *kind = PROMELA_NOT;
  if (promela_at(p, PROMELA_T_SEND) || (p->in_formula && promela_at(p, PROMELA_T_SORTED_SEND)))
    return 1;
  *kind = promela_at(p, PROMELA_T_MINUS) ? PROMELA_NEG : PROMELA_CPL;
  if (promela_at(p, PROMELA_T_MINUS) || promela_at(p, PROMELA_T_TILDE))
    return 1;
  if (!p->in_formula)
    return 0;
  *kind = PROMELA_ALWAYS;
  if (at_pair(p, PROMELA_T_LBRACKET, PROMELA_T_RBRACKET))
    return 2;
  *kind = PROMELA_EVENTUALLY;
  if (at_pair(p, PROMELA_T_LT, PROMELA_T_GT))
    return 2;
  if (!promela_at(p, PROMELA_T_NAME) || is_own_name(p))
    return 0;
  if (promela_token_is(&p->token, "eventually"))
    return 1;
  *kind = PROMELA_ALWAYS;
  if (promela_token_is(&p->token, "always"))
    return 1;
  *kind = PROMELA_NEXT;
  if (!promela_token_is(&p->token, "next"))
    return promela_token_is(&p->token, "X");
  /* The formula of Spin's -f may have a variable of this name. */
  return !p->model->is_tolerant || may_begin_operand(p);
}

static bool is_declared(const struct promela_parser *p, const struct promela_name *name) {
  for (uint32_t i = 0; i < p->model->proctypes.n; i++)
    for (uint32_t k = 0; k < p->model->proctypes.at[i]->variables.n; k++)
      if (strcmp(p->model->proctypes.at[i]->variables.at[k]->name, name->text) == 0)
        return true;
  return name->binding != NULL || name->symbol != NULL || name->proctype != NULL;
}

/* Rejects a unary operator that is also a name of the model, unless what follows can only be
 * its operand. `next - 1` could be either, and so could any call of a `let`. */
static bool check_operator_word(struct promela_parser *p) {
  if (!promela_at(p, PROMELA_T_NAME))
    return true;
  const struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  if (name->let == NULL && (p->model->is_tolerant || promela_peek(p)->kind != PROMELA_T_MINUS ||
                            !is_declared(p, name)))
    return true;
  if (promela_error(p, p->token.position, LTL_DECLARED, name->text))
    ltl_hint_at_reserved(p->diag, name->text, name->length);
  return false;
}

/* A temporal operator takes a whole comparison. In `X(n) >= n`, the author means the next value
 * of n instead. */
static bool check_temporal_operand(struct promela_parser *p, const struct promela_expr *e) {
  const struct promela_expr *a = e->a, *first = a;
  bool reads_more = false;
  int32_t value;
  for (; !first->parenthesised && first->form == NULL && ir_arity(promela_operator(first)) == 2;
       first = first->a)
    reads_more |= !promela_evaluate(first->b, PROMELA_NO_PID, &value);
  if (e->kind == PROMELA_NEXT && first->parenthesised && !first->is_bound && reads_more &&
      !p->model->is_tolerant) {
    if (promela_error(p, promela_position_of(e), LTL_NO_NEXT_VALUE))
      ltl_hint_at_old(p->diag);
    return false;
  }
  if (first != a && !p->is_command_line && !a->is_unrolled)
    promela_remark(p->model, p->diag, e->span,
                   "this operator applies to the whole comparison; Spin applies it to the "
                   "first operand only",
                   "put the comparison in parentheses");
  return true;
}

/* unary: (- | ~ | !) unary | ([] | <> | X) expr, with operators above U | primary */
static struct promela_expr *parse_unary(struct promela_parser *p) {
  enum promela_expr_kind kind;
  const struct promela_token sign = p->token;
  const uint32_t n = unary_operator(p, &kind);
  if (n == 0)
    return p->grammar->primary(p);
  const bool twice = promela_at(p, PROMELA_T_SORTED_SEND);
  if (!check_operator_word(p) || !promela_nest(p))
    return NULL;
  for (uint32_t i = 0; i < n; i++)
    promela_advance(p);
  const char *operand = promela_at(p, PROMELA_T_NAME) ? NULL : p->token.text;
  p->negated = kind == PROMELA_NEG ? p->token.text : NULL;
  struct promela_expr *a =
      kind >= PROMELA_ALWAYS ? parse_binary(p, STATE_PRECEDENCE) : parse_unary(p);
  p->depth--;
  if (a == NULL && sign.kind == PROMELA_T_NAME && p->token.text == operand)
    ltl_hint_at_reserved(p->diag, sign.text, sign.length);
  if (a == NULL || !check_operand(p, a))
    return NULL;
  struct promela_expr *e = a;
  for (uint32_t i = 0; i < (twice ? 2u : 1u); i++) {
    e = promela_new_expr(p, kind, sign.position);
    set_operands(e, a, NULL);
    if (!promela_check_height(p, e))
      return NULL;
    a = e;
  }
  return kind < PROMELA_ALWAYS || check_temporal_operand(p, e) ? e : NULL;
}

/* ---- constants ---- */

static bool is_arithmetic(const struct promela_expr *e) {
  return e == NULL || e->form != NULL ||
         (e->kind != PROMELA_COND && !ir_operator_is(promela_operator(e), IR_BOOLEAN) &&
          is_arithmetic(e->a) && is_arithmetic(e->b));
}

bool promela_fold_as_spin(const struct promela_expr *e, int32_t *value) {
  return promela_fold(e, value) && is_arithmetic(e);
}

bool promela_is_constant(const struct promela_parser *p, const struct promela_expr *e,
                         int32_t *value) {
  return p->model->is_plain ? promela_fold_as_spin(e, value) : promela_fold(e, value);
}

/* constant: an expression of numbers | one scalar with a constant initial value */
bool promela_parse_const(struct promela_parser *p, const char *what, int32_t *value,
                         bool *is_name) {
  struct promela_expr *e = promela_parse_expr(p);
  *is_name = false;
  if (e == NULL)
    return false;
  if (promela_is_constant(p, e, value))
    return promela_evaluate_noting(e, value, &p->model->misfit);
  if (e->kind == PROMELA_VARIABLE && e->a == NULL && !e->variable->is_array) {
    *is_name = true;
    *value = 0;
    if (e->variable->initial == NULL || promela_is_constant(p, e->variable->initial, value))
      return true;
  }
  promela_error(p, promela_position_of(e), "%s must be a constant", what);
  return false;
}
