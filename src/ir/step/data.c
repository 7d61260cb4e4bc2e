/* data.c - evaluates and moves values that a path only carries, and may not know. See
 * interpreter.h, and `struct stepper_datum` in ts/stepper.h.
 *
 * Whatever does not come through here is an ordinary read, and so counts as a test. That is
 * always correct, but less precise.
 */
#include "ir/step/interpreter.h"

/* The operation of stepper_path.combine that truncates a value. The others are IR kinds. */
enum { TRUNCATION = IR_EXPR_KINDS };

static int32_t resolve(struct interpreter *in, struct stepper_datum d) {
  return d.origin == 0 ? d.low : in->path->resolve(in->path, d);
}

/* An operand that may make the operator fail, such as a divisor, is resolved. */
static struct stepper_datum compute(struct interpreter *in, const struct ir_expr *x) {
  const struct stepper_datum a = step_datum(in, x->a);
  struct stepper_datum b = x->b == NULL ? a : step_datum(in, x->b);
  int32_t value = 0;
  if (!ir_is_total(x->kind))
    b = stepper_known(resolve(in, b));
  if (!ir_fold(x->kind, a.low, b.low, &value))
    return stepper_known(step_fail(in, x));
  if (a.low == a.high && b.low == b.high)
    return stepper_known(value);
  const struct ir_range r = ir_range_of_operator(x->kind, (struct ir_range){a.low, a.high},
                                                 (struct ir_range){b.low, b.high});
  return in->path->combine(in->path, x->kind, a, b, r.low, r.high);
}

struct stepper_datum step_datum(struct interpreter *in, const struct ir_expr *x) {
  if (in->has_failed)
    return stepper_known(0);
  if (step_is_cell(x)) {
    const uint32_t cell = step_cell(in, x);
    return cell == TS_NONE ? stepper_known(0) : in->path->get(in->path, cell);
  }
  if (x->kind == IR_COND)
    return step_datum(in, step_holds(in, x->a) ? x->b : x->c);
  if (!step_is_hidden(in, x))
    return stepper_known(step_value(in, x));
  return x->kind == IR_MATCH ? step_datum(in, x->a) : compute(in, x);
}

static struct stepper_datum fit(struct interpreter *in, struct stepper_datum d,
                                const struct ir_type *type) {
  const struct ir_range r = ir_type_range(type);
  if (d.low >= r.low && d.high <= r.high)
    return d;
  if (d.low == d.high || in->m->model->forbids_overflow)
    return stepper_known(step_truncate(in, NULL, resolve(in, d), type));
  const struct stepper_datum width =
      stepper_known((type->is_signed ? -1 : 1) * (int32_t)type->bits);
  return in->path->combine(in->path, TRUNCATION, d, width, r.low, r.high);
}

void step_store_datum(struct interpreter *in, const struct ir_expr *target,
                      struct stepper_datum d) {
  const struct ir_variable *v = (target->kind == IR_FOREIGN ? target->b : target)->variable;
  const uint32_t cell = step_cell(in, target);
  in->has_hidden_data |= v->is_hidden;
  if (cell != TS_NONE)
    in->path->put(in->path, cell, fit(in, d, v->type));
}

void step_copy(struct interpreter *in, uint32_t to, uint32_t from) {
  if (in->path->get == NULL)
    step_write(in, to, step_read(in, from));
  else
    in->path->put(in->path, to, in->path->get(in->path, from));
}

/* ---- messages ---- */

bool step_carries(const struct interpreter *in, const struct ir_operation *o) {
  return in->path->get != NULL && in->m->model->trace == NULL && !o->sorted &&
         o->n_values <= STEP_MAX_DATA;
}

void step_compose_data(struct interpreter *in, const struct ir_operation *o,
                       const struct ir_channel *c, struct stepper_datum *message) {
  for (uint32_t f = 0; f < o->n_values; f++)
    message[f] = fit(in, step_datum(in, o->value[f]), c->field[f]);
}

void step_deliver_data(struct interpreter *in, const struct ir_operation *o,
                       const struct stepper_datum *message) {
  for (uint32_t f = 0; f < o->n_values; f++)
    if (!step_is_match(o->value[f]) && o->value[f]->kind != IR_DROP)
      step_store_datum(in, o->value[f], message[f]);
}
