/* steps.c - parses and checks the parts of a property of steps.
 *
 *   old        old ( condition )
 *   unchanged  unchanged ( operand {, operand} )
 *   operand    condition | a whole array, a row of one, or a struct
 *
 * An argument of a `let` may end up below an `old` in its body. So the rules for a whole
 * formula are checked on its finished tree.
 */
#include "lang/promela/parse/parser.h"

/* ---- parsing ---- */

/* Outside a formula or `let`, a free name before a parenthesis is an error anyway. */
bool promela_at_step_word(struct promela_parser *p) {
  if ((!promela_at_word(p, "old") && !promela_at_word(p, "unchanged")) ||
      promela_peek(p)->kind != PROMELA_T_LPAREN)
    return false;
  const struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  return name->let == NULL && (p->in_formula || p->let != NULL ||
                               (name->binding == NULL && promela_find_bound(p) == NULL &&
                                promela_other_meaning(name) == NULL));
}

static const char *word_of(enum promela_expr_kind kind) {
  return kind == PROMELA_OLD ? "old" : "unchanged";
}

static bool check_place(struct promela_parser *p, const char *word) {
  if (!promela_allow_form(p, arena_printf(p->arena, "'%s'", word)))
    return false;
  if (p->in_formula && (!p->is_of_state || p->is_of_step))
    return true;
  if (promela_error(p, p->token.position, "'%s' can only be used in a formula [] (p)", word))
    promela_hint(p, p->is_command_line
                        ? "this is a condition on one state; give a property of steps to --ltl"
                        : "write a property of steps as ltl name { [] (x >= old(x)) }");
  return false;
}

static struct promela_expr *parse_operand(struct promela_parser *p,
                                          enum promela_expr_kind kind) {
  p->at_operand = kind == PROMELA_UNCHANGED && promela_at(p, PROMELA_T_NAME);
  struct promela_expr *e = promela_parse_condition(p);
  p->at_operand = false;
  return e;
}

struct promela_expr *promela_parse_step_word(struct promela_parser *p) {
  const struct promela_position begin = p->token.position;
  const enum promela_expr_kind kind =
      promela_at_word(p, "old") ? PROMELA_OLD : PROMELA_UNCHANGED;
  struct promela_exprs operands = {0};
  uint32_t height = 0;
  if (!check_place(p, word_of(kind)))
    return NULL;
  promela_advance(p);
  promela_advance(p);
  do {
    struct promela_expr *operand = parse_operand(p, kind);
    if (operand == NULL)
      return NULL;
    *ARENA_PUSH(p->tree, &operands) = operand;
    height = MAX_OF(operand->height, height);
  } while (kind == PROMELA_UNCHANGED && promela_take(p, PROMELA_T_COMMA));
  if (!promela_expect(p, PROMELA_T_RPAREN,
                      kind == PROMELA_OLD ? "after the argument of 'old'"
                                          : "after the arguments of 'unchanged'"))
    return NULL;
  struct promela_expr *e = promela_new_expr(p, kind, begin);
  e->height = height + 1;
  if (kind == PROMELA_OLD) {
    e->a = operands.at[0];
  } else {
    e->arguments = operands;
    e->type = (struct promela_type){.base = PROMELA_BIT, .is_bool = true, .bits = 1};
  }
  return promela_check_height(p, e) ? e : NULL;
}

/* ---- the rules for a formula ---- */

typedef bool expr_test(const struct promela_expr *);

static bool passes(const struct promela_expr *e, const void *test) {
  return (*(expr_test *const *)test)(e);
}

static const struct promela_expr *find(const struct promela_expr *e, expr_test *test) {
  return promela_find(e, passes, &test);
}

static bool is_step_word(const struct promela_expr *e) {
  return e->kind == PROMELA_OLD || e->kind == PROMELA_UNCHANGED;
}

static bool is_temporal_operator(const struct promela_expr *e) {
  return e->kind >= PROMELA_ALWAYS && e->kind <= PROMELA_RELEASE;
}

static bool encloses_step_word(const struct promela_expr *e) {
  bool encloses = is_step_word(e) && find(e->a, is_step_word) != NULL;
  for (uint32_t i = 0; is_step_word(e) && i < e->arguments.n; i++)
    encloses |= find(e->arguments.at[i], is_step_word) != NULL;
  return encloses;
}

static bool is_hidden(const struct promela_expr *e) {
  return e->kind == PROMELA_VARIABLE && e->variable != NULL &&
         e->variable->visibility == PROMELA_HIDDEN;
}

static bool is_unsupported(const struct promela_expr *e) {
  return e->kind == PROMELA_C_EXPR || e->kind == PROMELA_TIMEOUT || e->kind == PROMELA_ENABLED;
}

/* The part of a conjunction that is not of the form [] (p), or NULL. */
static const struct promela_expr *find_misshapen(const struct promela_expr *e) {
  if (e->kind == PROMELA_ALWAYS)
    return find(e->a, is_temporal_operator);
  if (e->kind != PROMELA_AND || !promela_is_temporal(e))
    return e;
  const struct promela_expr *found = find_misshapen(e->a);
  return found != NULL ? found : find_misshapen(e->b);
}

static bool refuse(struct promela_parser *p, const struct promela_expr *e, const char *message,
                   const char *hint) {
  if (promela_error(p, promela_position_of(e), "%s", message))
    promela_hint(p, "%s", hint);
  return false;
}

bool promela_is_of_steps(const struct promela_expr *formula) {
  return find(formula, is_step_word) != NULL;
}

bool promela_check_steps(struct promela_parser *p, const struct promela_expr *formula) {
  const struct promela_expr *word = find(formula, is_step_word), *e;
  if (word == NULL)
    return true;
  if (!p->is_of_step && (e = find_misshapen(formula)) != NULL)
    return refuse(p, e,
                  arena_printf(p->arena,
                               "a formula with '%s' must be [] (p), without further temporal "
                               "operators",
                               word_of(word->kind)),
                  "put all of p in parentheses, and state the rest in a formula of its own");
  if ((e = find(formula, encloses_step_word)) != NULL)
    return refuse(
        p, e,
        arena_printf(p->arena, "'%s' cannot enclose another 'old' or 'unchanged'",
                     word_of(e->kind)),
        "all of its argument, indices included, is already evaluated before the step");
  if ((e = find(formula, is_hidden)) != NULL)
    return refuse(p, e,
                  arena_printf(p->arena,
                               "a property of steps cannot read '%s', which is hidden",
                               e->variable->name),
                  "remove 'hidden' from its declaration, so that it is part of the state");
  if ((e = find(formula, is_unsupported)) != NULL)
    return refuse(p, e,
                  arena_printf(p->arena, "a property of steps cannot use %s",
                               e->kind == PROMELA_C_EXPR    ? "embedded C"
                               : e->kind == PROMELA_TIMEOUT ? "timeout"
                                                            : "enabled()"),
                  "state the condition with variables, channels and labels");
  return true;
}
