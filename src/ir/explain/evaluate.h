/* evaluate.h - evaluates expressions of the model in a state, for reports.
 *
 * The result is "unknown" for whatever the state does not determine. Private to this folder.
 */
#ifndef CAIRN_IR_EXPLAIN_EVALUATE_H
#define CAIRN_IR_EXPLAIN_EVALUATE_H

#include "ir/ir.h"

#include "ts/describe/explain.h"

/* The context of an evaluation: a state, and the process that evaluates. */
struct evaluation {
  const struct ir_model *model;
  const struct ts_shape *shape;
  const struct ts_stepper *stepper;
  const uint8_t *state;
  const uint8_t *old;                 /* the state before a step, for IR_OLD; NULL: `state` */
  const bool *is_unknown;             /* by slot: the state does not hold its value; or NULL */
  const struct ir_instance *instance; /* the evaluating instance; NULL if there is none */
  uint32_t self;                      /* its process number */
  struct ir_value timeout;            /* as the current statement sees it */
  struct ts_reads *reads;             /* collects the variables that are read; or NULL */
  enum ts_lack *lack;                 /* set by reason_no_channel(); or NULL */
};

/* The result is unknown if evaluation is a model error, or needs more than the state. */
struct ir_value evaluate(const struct evaluation *, const struct ir_expr *);

/* The context of the operand of an IR_OLD. */
static inline struct evaluation evaluation_before(const struct evaluation *e) {
  struct evaluation before = *e;
  before.state = e->old != NULL ? e->old : e->state;
  return before;
}

/* The innermost subexpression whose evaluation is a model error, or NULL. Operands that
 * short-circuit evaluation skips are not examined. */
const struct ir_expr *evaluate_failing(const struct evaluation *, const struct ir_expr *);

/* The first sum, difference or product that wraps around in its evaluation, or NULL. Sets
 * *exact to the true result of that. */
const struct ir_expr *evaluate_wrapping(const struct evaluation *, const struct ir_expr *,
                                        int64_t *exact);

/* The slot of a VARIABLE, ELEMENT or FOREIGN expression. TS_NONE if it is a constant, does
 * not exist, or is of another kind, such as `_priority`. */
uint32_t evaluate_slot(const struct evaluation *, const struct ir_expr *);

/* The live instance that has this process number, or NULL. */
const struct ir_instance *evaluate_instance(const struct evaluation *, uint32_t number);

/* The number of live processes. */
uint32_t evaluate_live(const struct evaluation *);

/* The control location of a process. The instance is NULL in a model without instances. */
uint32_t evaluate_location(const struct evaluation *, const struct ir_process *,
                           const struct ir_instance *);

/* The channel that the expression denotes, as an index into ts_notes.channel, or TS_NONE. */
uint32_t evaluate_channel(const struct evaluation *, const struct ir_expr *number);

/* The position of the message that a receive is known to take from a buffer, or TS_NONE. */
uint32_t evaluate_message(const struct evaluation *, const struct ir_operation *);

#endif
