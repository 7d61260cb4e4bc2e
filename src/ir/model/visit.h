/* visit.h - calls a function for each node of a model's expressions. */
#ifndef CAIRN_IR_MODEL_VISIT_H
#define CAIRN_IR_MODEL_VISIT_H

#include "ir/ir.h"

/* `node` is called for a node before its operands, and once for each path that leads to it,
 * except that a shared value is entered once. Assignment targets and the arguments of polls are
 * included. */
struct ir_visitor {
  void (*node)(void *context, struct ir_expr *);
  void *context;
};

/* NULL is allowed. */
void ir_visit_expr(const struct ir_expr *, const struct ir_visitor *);
/* The edges, start effects and `provided` clause of a template. */
void ir_visit_process(const struct ir_process *, const struct ir_visitor *);
/* The expressions outside templates: properties, claims, measures, a trace assertion and the
 * channels of `xr` and `xs`. */
void ir_visit_observers(const struct ir_model *, const struct ir_visitor *);
/* All templates, and the observers. */
void ir_visit_model(const struct ir_model *, const struct ir_visitor *);

#endif
