/* condition.c - evaluates the integer expression of an #if, as in C.
 *
 * `defined` is evaluated before macros are expanded, and the remaining names are 0. Values are
 * 64 bits wide, signed or unsigned. The parameter `evaluated` is false in an operand that
 * short-circuiting skips, where division by zero is no error.
 */
#include "lang/promela/text/preprocess.h"

#include "lang/comparisons.h"

#include <stdlib.h>
#include <string.h>

#define MAX_DEPTH 200u

struct reader {
  struct promela_preprocessor *pp;
  const struct promela_token *begin, *at, *end;
  struct span where; /* the directive, for errors at the end of the line */
  uint32_t depth;
};

struct value {
  int64_t number;
  bool is_unsigned; /* as in C, this makes the other operand unsigned too */
};

static struct value read_conditional(struct reader *r, bool evaluated);

static bool is_at(const struct reader *r, enum promela_token_kind kind) {
  return r->at < r->end && r->at->kind == kind;
}

static struct value signed_value(int64_t at) {
  return (struct value){at, false};
}

static struct value fail(struct reader *r, const char *what) {
  promela_pp_fail(r->pp, r->at < r->end ? r->at->position.span : r->where, "%s", what);
  r->at = r->end;
  return signed_value(0);
}

/* ---- values ---- */

/* As in C, a literal that is too large for a signed value is unsigned. */
static struct value number(struct reader *r) {
  const struct promela_token *token = r->at++;
  const char *text = arena_text(r->pp->arena, token->text, token->length);
  char *end;
  const uint64_t value = strtoull(text, &end, 0);
  if (strspn(end, "uUlL") != strlen(end)) {
    r->at--;
    return fail(r, "this is not an integer");
  }
  return (struct value){(int64_t)value, value > INT64_MAX || strpbrk(end, "uU") != NULL};
}

/* 'c' and the simple escapes. `escapes` holds pairs of a letter and the character that it
 * stands for. */
static struct value character(struct reader *r) {
  const struct promela_token *token = r->at++;
  if (token->length < 3 || token->text[1] != '\\')
    return signed_value(token->length < 3 ? 0 : (unsigned char)token->text[1]);
  static const char escapes[] = "n\nt\tr\rf\f0\0";
  for (size_t i = 0; i + 1 < sizeof escapes; i += 2)
    if (escapes[i] == token->text[2])
      return signed_value(escapes[i + 1]);
  return signed_value((unsigned char)token->text[2]);
}

/* The tokens have their Promela names: SEND is `!`, SORTED_SEND is `!!`, and RECEIVE is `?`. */
static bool is_unary(enum promela_token_kind kind) {
  return kind == PROMELA_T_SEND || kind == PROMELA_T_MINUS || kind == PROMELA_T_PLUS ||
         kind == PROMELA_T_TILDE || kind == PROMELA_T_SORTED_SEND;
}

static struct value apply_unary(enum promela_token_kind kind, struct value a) {
  switch (kind) {
  case PROMELA_T_SEND:
    return signed_value(a.number == 0);
  case PROMELA_T_SORTED_SEND:
    return signed_value(a.number != 0);
  case PROMELA_T_MINUS:
    return (struct value){(int64_t)(0 - (uint64_t)a.number), a.is_unsigned};
  case PROMELA_T_TILDE:
    return (struct value){~a.number, a.is_unsigned};
  default:
    return a;
  }
}

/* The nearest token on one side that is no parenthesis, or NULL. */
static const struct promela_token *neighbour(const struct reader *r,
                                             const struct promela_token *t, int step) {
  while (t != (step < 0 ? r->begin : r->end - 1)) {
    t += step;
    if (t->kind != PROMELA_T_LPAREN && t->kind != PROMELA_T_RPAREN)
      return t;
  }
  return NULL;
}

/* The word with which the name is compared on this side, or NULL. */
static const struct promela_token *compared_word(const struct reader *r,
                                                 const struct promela_token *name, int step) {
  const struct promela_token *sign = neighbour(r, name, step);
  if (sign == NULL || !ir_is_comparison(promela_binary_operator(sign->kind)))
    return NULL;
  const struct promela_token *other = neighbour(r, sign, step);
  return other != NULL && other->kind == PROMELA_T_NAME ? other : NULL;
}

static bool is_same_word(const struct promela_token *name, const struct promela_token *other) {
  return other != NULL && other->length == name->length &&
         memcmp(other->text, name->text, name->length) == 0;
}

/* True if the condition compares this value of a -D with the same word elsewhere, as
 * B || B == true does. Without an alternative, that cannot make up for the 0. */
static bool is_spelled_out(const struct reader *r, const struct promela_token *name) {
  bool has_alternative = false;
  for (const struct promela_token *t = r->begin; t < r->end; t++)
    has_alternative |= t->kind == PROMELA_T_OR;
  for (const struct promela_token *t = r->begin; t < r->end && has_alternative; t++)
    if (t->position.spelled.source == name->position.spelled.source &&
        (is_same_word(name, compared_word(r, t, -1)) ||
         is_same_word(name, compared_word(r, t, 1))))
      return true;
  return false;
}

/* True if taking the name as 0 makes it equal to a different word, or makes `true` false. */
static bool is_misread(const struct reader *r, const struct promela_token *name) {
  const struct promela_token *other = compared_word(r, name, -1);
  if (other == NULL)
    other = compared_word(r, name, 1);
  if (other == NULL)
    return (promela_token_is(name, "true") || promela_token_is(name, "True") ||
            promela_token_is(name, "TRUE")) &&
           !is_spelled_out(r, name);
  return !is_same_word(name, other);
}

/* Reports a value of --vary or -D that a condition cannot tell from other words. It is an error
 * if that gives the wrong answer. */
static void check_word(const struct reader *r, const struct promela_token *name,
                       bool evaluated) {
  struct promela_preprocessor *pp = r->pp;
  *ARENA_PUSH(pp->arena, &pp->tested) = arena_text(pp->arena, name->text, name->length);
  for (uint32_t i = 0; i < pp->options.n_defines; i++) {
    const struct promela_macro *macro = pp->command_line[i];
    if (macro == NULL || !(macro->is_fixed || pp->options.needs_defines) ||
        macro->definition.source != name->position.spelled.source)
      continue;
    const bool is_error = pp->options.needs_defines && evaluated && is_misread(r, name);
    pp->failed |= is_error;
    diag_add(pp->diag, is_error ? DIAG_ERROR : DIAG_WARNING, name->position.span,
             "'%.*s' is no macro, so #if takes this value of %s as 0, like any other word",
             (int)name->length, name->text, macro->name);
    diag_hint(pp->diag, "#define each word of %s as a different number",
              macro->is_fixed ? "--vary" : "-D");
  }
}

/* unary: ( conditional ) | (- | + | ! | ~) unary | number | character | name */
static struct value read_unary(struct reader *r, bool evaluated) {
  if (r->at == r->end)
    return fail(r, "expected a value in this condition");
  if (r->depth++ > MAX_DEPTH)
    return fail(r, "this condition is nested too deep");
  const enum promela_token_kind kind = r->at->kind;
  struct value value = signed_value(0);
  if (kind == PROMELA_T_NUMBER) {
    value = number(r);
  } else if (kind == PROMELA_T_CHAR) {
    value = character(r);
  } else if (kind == PROMELA_T_NAME) {
    check_word(r, r->at, evaluated);
    r->at++;
  } else if (kind == PROMELA_T_LPAREN) {
    r->at++;
    value = read_conditional(r, evaluated);
    if (is_at(r, PROMELA_T_RPAREN))
      r->at++;
    else
      fail(r, "expected ')' in this condition");
  } else if (is_unary(kind)) {
    r->at++;
    value = apply_unary(kind, read_unary(r, evaluated));
  } else {
    fail(r, "expected a value in this condition");
  }
  r->depth--;
  return value;
}

/* ---- operators ---- */

static struct value divide(struct reader *r, bool is_mod, struct value a, struct value b,
                           bool evaluated) {
  const bool is_unsigned = a.is_unsigned || b.is_unsigned;
  int64_t at;
  if (b.number == 0)
    return evaluated ? fail(r, "division by zero in this condition") : signed_value(0);
  if (is_unsigned)
    at = (int64_t)(is_mod ? (uint64_t)a.number % (uint64_t)b.number
                          : (uint64_t)a.number / (uint64_t)b.number);
  else if (b.number == -1)
    at = is_mod ? 0 : (int64_t)(0 - (uint64_t)a.number);
  else
    at = is_mod ? a.number % b.number : a.number / b.number;
  return (struct value){at, is_unsigned};
}

/* A negative count shifts in the other direction. The result has the type of the left
 * operand. */
static struct value shift(struct value a, bool left, struct value b) {
  int64_t n = b.number;
  if (n < 0 && !b.is_unsigned) {
    left = !left;
    n = n < -64 ? 64 : -n;
  }
  const bool all = n < 0 || n > 63;
  if (left)
    a.number = all ? 0 : (int64_t)((uint64_t)a.number << n);
  else if (a.is_unsigned)
    a.number = all ? 0 : (int64_t)((uint64_t)a.number >> n);
  else if (all)
    a.number = a.number < 0 ? -1 : 0;
  else
    a.number >>= n;
  return a;
}

static unsigned outcome(struct value a, struct value b) {
  const bool is_less = a.is_unsigned || b.is_unsigned ? (uint64_t)a.number < (uint64_t)b.number
                                                      : a.number < b.number;
  return is_less ? IR_LESS : a.number == b.number ? IR_EQUAL : IR_GREATER;
}

static int64_t compute(enum promela_token_kind kind, uint64_t a, uint64_t b) {
  switch (kind) {
  case PROMELA_T_BOR:
    return (int64_t)(a | b);
  case PROMELA_T_BXOR:
    return (int64_t)(a ^ b);
  case PROMELA_T_BAND:
    return (int64_t)(a & b);
  case PROMELA_T_PLUS:
    return (int64_t)(a + b);
  case PROMELA_T_MINUS:
    return (int64_t)(a - b);
  default:
    return (int64_t)(a * b);
  }
}

static struct value apply(struct reader *r, enum promela_token_kind kind, struct value a,
                          struct value b, bool evaluated) {
  const enum ir_expr_kind op = promela_binary_operator(kind);
  if (ir_is_comparison(op))
    return signed_value(ir_operator_is(op, outcome(a, b)));
  switch (kind) {
  case PROMELA_T_OR:
    return signed_value(a.number != 0 || b.number != 0);
  case PROMELA_T_AND:
    return signed_value(a.number != 0 && b.number != 0);
  case PROMELA_T_SHL:
  case PROMELA_T_SHR:
    return shift(a, kind == PROMELA_T_SHL, b);
  case PROMELA_T_SLASH:
  case PROMELA_T_PERCENT:
    return divide(r, kind == PROMELA_T_PERCENT, a, b, evaluated);
  default:
    return (struct value){compute(kind, (uint64_t)a.number, (uint64_t)b.number),
                          a.is_unsigned || b.is_unsigned};
  }
}

/* The precedence of the next token if it is a binary operator of C, or else 0. */
static int precedence_at(const struct reader *r) {
  const enum ir_expr_kind op = r->at < r->end ? promela_binary_operator(r->at->kind) : IR_CONST;
  return ir_operator_is(op, IR_IN_C) ? ir_operators[op].precedence : 0;
}

/* binary: unary {operator binary}, for operators of at least this precedence */
static struct value read_binary(struct reader *r, int precedence, bool evaluated) {
  struct value value = read_unary(r, evaluated);
  bool was_order = false;
  for (int own; !r->pp->failed && (own = precedence_at(r)) >= precedence;) {
    const enum promela_token_kind kind = r->at->kind;
    const bool is_order = ir_is_order(promela_binary_operator(kind));
    if (was_order && is_order && r->pp->options.needs_defines) {
      comparison_report_chain(r->pp->diag, false, r->at->position.span,
                              promela_binary_operator(kind), "&&");
      r->pp->failed = true;
    }
    was_order = is_order;
    r->at++;
    const bool decided = (kind == PROMELA_T_AND && value.number == 0) ||
                         (kind == PROMELA_T_OR && value.number != 0);
    const struct value right = read_binary(r, own + 1, evaluated && !decided);
    value = apply(r, kind, value, right, evaluated);
  }
  return value;
}

/* conditional: binary [? conditional : conditional] */
static struct value read_conditional(struct reader *r, bool evaluated) {
  struct value value = read_binary(r, 1, evaluated);
  if (is_at(r, PROMELA_T_RECEIVE)) {
    const bool holds = value.number != 0;
    r->at++;
    if (r->depth++ > MAX_DEPTH)
      return fail(r, "this condition is nested too deep");
    const struct value yes = read_conditional(r, evaluated && holds);
    if (!is_at(r, PROMELA_T_COLON))
      return fail(r, "expected ':' in this condition");
    r->at++;
    const struct value no = read_conditional(r, evaluated && !holds);
    value = (struct value){holds ? yes.number : no.number, yes.is_unsigned || no.is_unsigned};
    r->depth--;
  }
  return value;
}

/* Copies the line, replacing `defined X` and `defined (X)` by 0 or 1. */
static void replace_defined(struct promela_preprocessor *pp, const struct promela_token *at,
                            uint32_t n, struct promela_tokens *out) {
  for (uint32_t i = 0; i < n; i++) {
    struct promela_token token = at[i];
    if (token.kind == PROMELA_T_NAME && promela_token_is(&token, "defined")) {
      const bool open = i + 1 < n && at[i + 1].kind == PROMELA_T_LPAREN;
      const uint32_t name = i + 1 + (open ? 1 : 0);
      if (name >= n || at[name].kind != PROMELA_T_NAME ||
          (open && (name + 1 >= n || at[name + 1].kind != PROMELA_T_RPAREN))) {
        promela_pp_fail(pp, token.position.span, "'defined' needs the name of a macro");
        return;
      }
      token.kind = PROMELA_T_NUMBER;
      token.text = promela_pp_is_defined(pp, &at[name]) ? "1" : "0";
      token.length = 1;
      i = name + (open ? 1 : 0);
    }
    *ARENA_PUSH(pp->arena, out) = token;
  }
}

bool promela_pp_condition(struct promela_preprocessor *pp, const struct promela_token *at,
                          uint32_t n, struct span where) {
  struct promela_tokens replaced = {0};
  struct promela_tokens line = {0};
  replace_defined(pp, at, n, &replaced);
  promela_pp_expand(pp, replaced.at, replaced.n, &line);
  if (pp->failed)
    return false;
  for (uint32_t i = 0; pp->options.conditions != NULL && i < line.n; i++)
    *ARENA_PUSH(pp->options.origins, pp->options.conditions) = line.at[i];
  struct reader r = {pp, line.at, line.at, line.n == 0 ? line.at : line.at + line.n, where, 0};
  const struct value value = read_conditional(&r, true);
  if (r.at < r.end)
    fail(&r, "this does not belong to the condition");
  return !pp->failed && value.number != 0;
}
