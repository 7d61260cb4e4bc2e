/* changes.c - finds the parts of a property of steps that some writes cannot affect. See
 * interpreter.h. */
#include "ir/step/interpreter.h"

static bool has_any(const bool *is_written, struct ts_range cells) {
  for (uint32_t i = 0; i < cells.n; i++)
    if (is_written[cells.first + i])
      return true;
  return false;
}

static struct ts_range cells_of(const struct ir_expr *x) {
  const struct ir_variable *v = x->variable;
  if (x->kind == IR_ELEMENT && x->a->kind == IR_CONST && (uint32_t)x->a->value < v->length)
    return (struct ts_range){v->first_slot + (uint32_t)x->a->value, 1};
  return (struct ts_range){v->first_slot, v->length};
}

/* Starting or removing a process writes its location. */
static bool writes_remote(const struct step_model *m, const struct ir_expr *x,
                          const bool *is_written) {
  const bool is_fixed = x->a != NULL && x->a->kind == IR_CONST;
  for (uint32_t i = 0; i < m->stepper.n_processes; i++)
    if (m->process[i].process == x->process &&
        (!is_fixed || m->process[i].number == (uint32_t)x->a->value) &&
        has_any(is_written, m->stepper.own[i]))
      return true;
  return false;
}

bool step_may_change(const struct step_model *m, const struct ir_expr *x,
                     const bool *is_written) {
  if (x == NULL || x->kind == IR_CONST || x->kind == IR_OLD)
    return false;
  switch (x->kind) {
  case IR_VARIABLE:
  case IR_ELEMENT:
    return (step_is_cell(x) && has_any(is_written, cells_of(x))) ||
           step_may_change(m, x->a, is_written);
  case IR_FOREIGN:
  case IR_NUMBER:
  case IR_ALIVE:
  case IR_LOCATED:
    return writes_remote(m, x, is_written) || step_may_change(m, x->a, is_written) ||
           (x->b != NULL && step_may_change(m, x->b->a, is_written));
  default:
    return (!ir_is_operator(x->kind) && x->kind != IR_CHECKED) || ir_is_vast(x) ||
           step_may_change(m, x->a, is_written) || step_may_change(m, x->b, is_written) ||
           step_may_change(m, ir_third(x), is_written);
  }
}
