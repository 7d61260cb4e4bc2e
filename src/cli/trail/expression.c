/* expression.c - expressions that are read once a model runs. See expression.h. */
#include "cli/trail/expression.h"

#include "base/exit_status.h"

#include <string.h>

static bool refuse_hidden(struct loaded *l, const struct ir_variable *v) {
  return loaded_fail(l, EXIT_INVALID,
                     "'%s' is hidden, so the states do not hold its value: remove 'hidden' "
                     "from its declaration",
                     v->name);
}

bool expression_may_read(struct loaded *l, uint32_t variable) {
  for (uint32_t i = 0; l->model != NULL && i < l->model->n_globals; i++)
    if (l->model->global[i]->is_hidden && l->model->global[i]->variable == variable)
      return refuse_hidden(l, l->model->global[i]);
  return true;
}

static const struct expression *reject(struct loaded *l, const struct diag *diag) {
  loaded_print_diag(l, diag);
  l->status = EXIT_INVALID;
  return NULL;
}

/* ---- languages with an IR ---- */

static bool is_condition(const struct ir_expr *x) {
  return ir_operator_is(x->kind, IR_BOOLEAN) || x->kind == IR_AT || x->kind == IR_LOCATED ||
         x->kind == IR_POLL || x->kind == IR_ENABLED || x->kind == IR_STUCK ||
         x->kind == IR_NONPROGRESS;
}

static struct ts_field field_of(const struct ir_expr *x) {
  static const char *const truth[] = {"false", "true"};
  const struct ts_field condition = {.n_values = 2, .values = truth};
  if (x->kind == IR_FOREIGN)
    return field_of(x->b);
  if (ir_is_identity(x->kind) && !ir_is_vast(x))
    return field_of(x->a);
  if (x->kind == IR_OLD)
    return field_of(x->a);
  if (x->kind == IR_COND) {
    const struct ts_field b = field_of(x->b), c = field_of(x->c);
    return x->b->kind == IR_CONST                           ? c
           : x->c->kind == IR_CONST || b.values == c.values ? b
                                                            : (struct ts_field){0};
  }
  if (x->kind != IR_VARIABLE && x->kind != IR_ELEMENT)
    return is_condition(x) ? condition : (struct ts_field){0};
  const struct ir_type *type = x->variable->type;
  if (strcmp(type->name, "bool") == 0)
    return condition;
  return (struct ts_field){
      .n_values = type->n_values, .values = type->values, .is_channel = type->is_channel};
}

static bool is_c(const struct ir_expr *x, const void *) {
  return x->kind == IR_C_EXPR;
}

/* The front end makes room in the state for what an expression reads. It is too late for that,
 * so such an expression is refused. */
static const struct expression *read_ir(struct loaded *l, const struct source *text) {
  struct ir_model *m = l->model;
  struct diag *diag = diag_open(l->arena);
  const bool had_last = m->uses_last, had_priority = m->uses_priority;
  bool *was_hidden = ARENA_ARRAY(l->arena, m->n_globals + 1, bool);
  const uint32_t n_globals = m->n_globals;
  for (uint32_t i = 0; i < n_globals; i++)
    was_hidden[i] = m->global[i]->is_hidden;
  const struct ir_expr *x = (l->language->read_step != NULL ? l->language->read_step
                                                            : l->language->read)(m, diag, text);
  if (x == NULL || diag_errors(diag) > 0)
    return reject(l, diag);
  for (uint32_t i = 0; i < n_globals; i++)
    if (was_hidden[i] && !m->global[i]->is_hidden && !refuse_hidden(l, m->global[i]))
      return NULL;
  const char *lacking = ir_any_subexpr(x, is_c, NULL)      ? "the value of embedded C"
                        : m->uses_last != had_last         ? "_last"
                        : m->uses_priority != had_priority ? "priorities"
                                                           : NULL;
  if (lacking != NULL) {
    loaded_fail(l, EXIT_INVALID, "%s '%.200s': the states of this model do not hold %s",
                text->name, text->text, lacking);
    return NULL;
  }
  loaded_print_diag(l, diag);
  struct expression *e = ARENA_NEW(l->arena, struct expression);
  *e = (struct expression){x, l->ts, field_of(x)};
  return e;
}

/* ---- other languages ---- */

/* The copy has the expression as a measure, for its value, and as its last invariant, which
 * tells whether it can be evaluated. */
static const struct expression *read_in_copy(struct loaded *l, const struct source *text) {
  const struct language_expression both[] = {{text, false}, {text, true}};
  struct diag *diag = diag_open(l->arena);
  struct language_options how = l->how;
  how.n_formulas = how.n_claims = how.n_goals = 0;
  struct expression *e = ARENA_NEW(l->arena, struct expression);
  e->ts = l->language->open(l->arena, diag, l->source, &how, both, COUNT_OF(both));
  return e->ts != NULL ? e : reject(l, diag);
}

const struct expression *expression_read(struct loaded *l, const struct source *text) {
  return loaded_is_compiled(l) ? read_ir(l, text) : read_in_copy(l, text);
}

bool expression_value(const struct expression *e, const uint8_t *state, uint32_t length,
                      const uint8_t *before, int32_t *value) {
  if (e->ir != NULL)
    return ir_query(e->ts->shape, e->ir, state, before, value);
  uint32_t fault = TS_NONE;
  ts_code(e->ts)->violated(e->ts, state, length, e->ts->shape->n_properties - 1, &fault);
  if (fault == TS_NONE)
    *value = ts_code(e->ts)->measure(e->ts, state, length, 0);
  return fault == TS_NONE;
}
