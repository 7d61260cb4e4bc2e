/* execute.h - executes the statements of an event on a copy of the state, for reports. Private
 * to this folder. */
#ifndef CAIRN_IR_EXPLAIN_EXECUTE_H
#define CAIRN_IR_EXPLAIN_EXECUTE_H

#include "ir/explain/evaluate.h"

#include "ts/describe/explain.h"

/* What ts_explain.model points to. */
struct explain_model {
  const struct ir_model *model;
  const struct ir_actions *actions;
  const struct ts_stepper *stepper;
};

/* Called before a statement, with a NULL effect, and then before each of its effects, with a
 * NULL move. Returns true to stop the execution. */
typedef bool execute_check(void *context, const struct evaluation *, const struct ir_move *,
                           const struct ir_effect *);

struct execute_request {
  const struct ts_explain *explain;
  const uint8_t *before;
  const struct ts_event_prefix *steps; /* NULL: the initialisers of the initial processes */
  const struct ts_observer *observer;  /* may be NULL */
  execute_check *check;                /* may be NULL */
  void *context;                       /* passed to `check` */
};

/* Executes the steps, up to the first model error. */
void execute(const struct execute_request *, void *scratch);
/* The size of `scratch`, which must be aligned to 8 bytes. */
size_t execute_bytes(const struct ts_shape *);

#endif
