/* variable_uses.h - which template uses each variable, and whether the variable is ever
 * read. */
#ifndef CAIRN_IR_MODEL_VARIABLE_USES_H
#define CAIRN_IR_MODEL_VARIABLE_USES_H

#include "ir/ir.h"

enum { USES_NONE = 0, USES_MANY = UINT32_MAX };

struct variable_uses {
  const struct ir_model *model;
  /* by variable of the shape: 1 + the only template that uses it, USES_NONE or USES_MANY */
  uint32_t *user;
  bool *read;                       /* by variable of the shape: it is read somewhere */
  const struct ir_process *process; /* the template being scanned, or NULL */
};

/* Analyses all variables; call it after ir_layout(). A variable that a property, claim or
 * measure refers to gets USES_MANY. */
void uses_find(struct variable_uses *, const struct ir_model *, const struct ts_shape *);

/* True if the variable is in the state vector, and so has a number in the shape. */
bool uses_in_vector(const struct ir_model *, const struct ir_variable *);

#endif
