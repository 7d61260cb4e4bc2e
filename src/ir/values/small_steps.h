/* small_steps.h - an action as a list of small steps that can each be executed or undone alone.
 * Private to src/ir.
 *
 * An assignment evaluates an expression and then stores the value. A send evaluates each field
 * and then appends the message, and so on. In between, values are in the action's temporaries,
 * each of which is assigned once. For models with instances, see instance_steps.h.
 */
#ifndef CAIRN_IR_VALUES_SMALL_STEPS_H
#define CAIRN_IR_VALUES_SMALL_STEPS_H

#include "ir/ir.h"

enum small_step_kind {
  SMALL_EVALUATE, /* temporary = expr, truncated to `type` unless that is NULL */
  SMALL_STORE,    /* expr (a variable or element) = temporary, truncated to its type */
  SMALL_MOVE,     /* the process moves to edge->to */
  SMALL_PUT,      /* n temporaries become the last message of the channel */
  SMALL_TAKE,     /* the first message of the channel goes to n temporaries */
  /* Only in models with instances: */
  SMALL_OPERATE, /* `operation` sends n temporaries, or receives into them */
  /* starts a process with n temporaries as arguments; its number goes to the next temporary */
  SMALL_RUN,
  SMALL_END,    /* the process, which is the youngest, terminates */
  SMALL_CREATE, /* for analyses: `process` may start, with n temporaries as arguments */
  /* Only in whole events (ir/backward/paths.c): */
  SMALL_GUARD, /* the event exists only if expr holds */
  SMALL_MATCH  /* the event exists only if expr equals the temporary */
};

struct small_step {
  enum small_step_kind kind;
  uint32_t temporary, n;
  const struct ir_expr *expr;
  const struct ir_type *type;
  const struct ir_process *process;
  const struct ir_edge *edge;
  const struct ir_channel *channel;
  const struct ir_operation *operation;
  const struct ir_effect *run;
  uint32_t number; /* the process that starts or terminates */
  bool is_shared;  /* the target's values must not be tracked per location */
  bool is_opaque;  /* the slots do not determine its value, or which instance starts */
};

struct small_steps {
  uint32_t n, capacity, n_temporaries;
  struct small_step *at;
  uint32_t size;      /* the number of nodes in its expressions */
  bool is_incomplete; /* the action also does something that no step describes */
  bool may_fail;      /* one of its expressions may cause a model error */
};

/* Builds a list of steps. */
struct step_builder {
  struct arena *arena;
  struct small_steps steps;
};

struct small_step *step_builder_add(struct step_builder *, enum small_step_kind);
/* Allocates n temporaries and returns the first. */
uint32_t step_builder_temporaries(struct step_builder *, uint32_t n);
struct small_step *step_builder_evaluate(struct step_builder *, const struct ir_expr *,
                                         const struct ir_type *, uint32_t temporary);
void step_builder_store(struct step_builder *, const struct ir_expr *target,
                        uint32_t temporary);

/* The steps of an action, which must not be the common step of a synchronous system. */
struct small_steps small_steps_of(const struct ir_model *, const struct ir_action *);

/* The largest number of temporaries among n lists, and at least 1. */
uint32_t small_steps_max_temporaries(const struct small_steps *, uint32_t n);

/* As ir_may_fail(), but ignores special kinds, which flatten.h replaces or reports as opaque.
 */
bool small_steps_may_fail(const struct ir_expr *);

#endif
