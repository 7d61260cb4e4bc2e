/* quantifier.c - unrolls Promela's quantifiers into operators.
 *
 *   quantifier  (forall | exists | count | sum | min | max) binder { condition }
 *
 * The copies are joined in a balanced tree, which keeps their order of evaluation, and the
 * passes over expressions from recursing deeply.
 */
#include "lang/promela/parse/parser.h"

#include <assert.h>

static const struct {
  const char *word;
  enum promela_expr_kind joint;
} quantifiers[] = {
    [IR_FORALL] = {"forall", PROMELA_AND},  [IR_EXISTS] = {"exists", PROMELA_OR},
    [IR_COUNT_OF] = {"count", PROMELA_ADD}, [IR_SUM] = {"sum", PROMELA_ADD},
    [IR_LEAST] = {"min", PROMELA_MIN},      [IR_GREATEST] = {"max", PROMELA_MAX}};

struct quantifier {
  enum ir_form_kind kind;
  struct promela_exprs copies;
  struct promela_exprs wheres; /* for min and max, by copy: the condition that it counts */
  bool is_certain;             /* some copy has no condition */
  bool has_values;             /* the binder has some, even if their copies are constant */
  bool is_decided;             /* by a constant copy, so that no later one is evaluated */
};

static struct promela_expr *constant_like(struct promela_parser *p,
                                          const struct promela_expr *like, int32_t value) {
  return promela_number(p, value, promela_position_of(like));
}

/* 1 if the value is not 0. */
static struct promela_expr *truth(struct promela_parser *p, struct promela_expr *e) {
  const bool is_boolean = ir_operator_is(promela_operator(e), IR_BOOLEAN) ||
                          (e->type.base == PROMELA_BIT && e->kind != PROMELA_COND);
  return is_boolean ? e : promela_joint(p, PROMELA_NE, e, constant_like(p, e, 0));
}

/* The operand of the joints for one choice of values. */
static struct promela_expr *operand_of(struct promela_parser *p, enum ir_form_kind kind,
                                       struct promela_expr *where, struct promela_expr *body) {
  if (where == NULL)
    return kind == IR_COUNT_OF ? truth(p, body) : body;
  if (kind == IR_FORALL)
    return promela_joint(p, PROMELA_IMPLIES, where, body);
  if (kind < IR_SUM)
    return promela_joint(p, PROMELA_AND, where, body);
  struct promela_expr *e = promela_joint(p, PROMELA_COND, where, body);
  e->c = constant_like(p, body, ir_operators[quantifiers[kind].joint].neutral);
  return e;
}

/* The brace ends an operand, so it implies a semicolon only where a parenthesis would. */
static bool close_body(struct promela_parser *p) {
  if (promela_at(p, PROMELA_T_ARROW)) {
    if (promela_error(p, p->token.position, "'->' is an implication only in a formula"))
      promela_hint(p, "put the premise into the binder: forall (i : … where premise) { … }");
    return false;
  }
  if (promela_at(p, PROMELA_T_RBRACE)) {
    p->parentheses--;
    p->last = p->last_token = PROMELA_T_RPAREN;
  }
  return promela_expect(p, PROMELA_T_RBRACE, "after the body of the quantifier");
}

static bool check_temporal(struct promela_parser *p, enum ir_form_kind kind,
                           const struct promela_expr *where, const struct promela_expr *body) {
  if (promela_is_temporal(where))
    promela_error(p, promela_position_of(where), "'where' cannot have a temporal operator");
  else if (kind >= IR_COUNT_OF && promela_is_temporal(body))
    promela_error(p, promela_position_of(body), "'%s' cannot enclose a temporal operator",
                  quantifiers[kind].word);
  else if (where != NULL && promela_is_temporal(body) &&
           promela_error(p, promela_position_of(where),
                         "around a temporal operator, 'where' must be constant"))
    promela_hint(p, "move the condition to the state that it is about: [] (condition -> …)");
  return !p->panic;
}

static bool parse_body(struct promela_parser *p, const struct promela_copy *copy,
                       void *context) {
  struct quantifier *q = context;
  int32_t value;
  if (q->is_decided)
    return true;
  if (!promela_expect(p, PROMELA_T_LBRACE, "before the body of the quantifier"))
    return false;
  struct promela_expr *body = promela_parse_condition(p);
  if (body == NULL || !close_body(p))
    return false;
  if (copy->is_dry)
    return true;
  q->has_values = true;
  if (!check_temporal(p, q->kind, copy->where, body))
    return false;
  struct promela_expr *where = copy->where;
  q->is_certain |= where == NULL;
  if (q->kind >= IR_LEAST) {
    where = where == NULL ? NULL : promela_share(p, where);
    *ARENA_PUSH(p->tree, &q->wheres) =
        where == NULL ? constant_like(p, body, 1) : promela_copy_expr(p, where);
  }
  struct promela_expr *e = operand_of(p, q->kind, where, body);
  if (q->kind < IR_LEAST && promela_evaluate_noting(e, &value, &p->model->misfit)) {
    if ((value != 0) == (q->kind == IR_FORALL))
      return true;
    q->is_decided = q->kind < IR_COUNT_OF;
  }
  *ARENA_PUSH(p->tree, &q->copies) = promela_with_form(p, e, IR_COPY, copy->values);
  return true;
}

static struct promela_expr *join(struct promela_parser *p, enum promela_expr_kind joint,
                                 struct promela_expr *const *copy, uint32_t n) {
  if (n == 1)
    return copy[0];
  struct promela_expr *left = join(p, joint, copy, n / 2);
  return promela_joint(p, joint, left, join(p, joint, copy + n / 2, n - n / 2));
}

static void join_list(struct promela_parser *p, enum promela_expr_kind joint,
                      struct promela_exprs *list, uint32_t first, uint32_t capacity) {
  if (list->n <= first)
    return;
  struct promela_expr *e = join(p, joint, list->at + first, list->n - first);
  if (capacity > 0) {
    assert(list->n - first == capacity);
    e = promela_joint(p, PROMELA_OVER, e, NULL);
    e->value = (int32_t)joint;
    e->capacity = (uint16_t)capacity;
  }
  list->at[first] = e;
  list->n = first + 1;
}

/* See struct promela_binder. */
static uint32_t join_copies(struct promela_parser *p, void *context, uint32_t first,
                            uint32_t capacity) {
  struct quantifier *q = context;
  join_list(p, quantifiers[q->kind].joint, &q->copies, first, capacity);
  join_list(p, PROMELA_OR, &q->wheres, first, capacity);
  return q->copies.n;
}

static struct promela_expr *result_of(struct promela_parser *p, struct quantifier *q,
                                      struct promela_position begin) {
  const bool is_empty = join_copies(p, q, 0, 0) == 0;
  struct promela_expr *e =
      is_empty ? promela_number(p, q->kind == IR_FORALL, begin) : q->copies.at[0];
  if (q->kind < IR_COUNT_OF)
    return truth(p, e);
  if (q->kind < IR_LEAST || q->is_certain)
    return e;
  return promela_joint(p, PROMELA_SOME, e,
                       is_empty ? promela_number(p, 0, begin) : q->wheres.at[0]);
}

bool promela_at_quantifier(struct promela_parser *p, enum ir_form_kind *kind) {
  for (*kind = 0; *kind < COUNT_OF(quantifiers); ++*kind)
    if (promela_at_binder(p, quantifiers[*kind].word))
      return true;
  return false;
}

/* Line ends within a quantifier imply no semicolons, as within parentheses. */
struct promela_expr *promela_parse_quantifier(struct promela_parser *p,
                                              enum ir_form_kind kind) {
  const struct promela_position begin = p->token.position;
  const uint32_t first = p->log.n;
  const bool allows_struct = p->allow_struct;
  struct quantifier q = {.kind = kind};
  p->parentheses++;
  p->allow_struct = false;
  promela_begin_value(p);
  const bool ok = promela_unroll(
      p, &(struct promela_binder){quantifiers[kind].word, false, parse_body, &q, join_copies});
  promela_end_value(p);
  p->allow_struct = allows_struct;
  if (!ok)
    return NULL;
  if (promela_is_dry(p))
    return promela_unknown(p, begin, quantifiers[kind].word);
  struct promela_expr *e = promela_with_form(p, result_of(p, &q, begin), kind,
                                             promela_show_part(p, first, NULL).shown);
  e->span = promela_span_from(p, begin);
  e->call = begin.call;
  if (p->in_assertion)
    promela_note_asserted(p->model, e->span, q.has_values);
  return promela_check_height(p, e) ? e : NULL;
}
