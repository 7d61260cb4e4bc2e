/* weak.h - rewrites a Promela model so that it runs under a weak memory model.
 *
 * The pass adds only ordinary variables, expressions, locations and edges, so the engines and
 * the reductions treat the result like any other model. docs/internals/weak-memory.md has the
 * construction and the argument for it; weak.c lists the stages.
 */
#ifndef CAIRN_IR_WEAK_WEAK_H
#define CAIRN_IR_WEAK_WEAK_H

#include "ir/ir.h"

#include "base/diag.h"
#include "ts/weak.h"

struct weak_words {
  const char *const *at;
  uint32_t n;
};

struct weak_options {
  enum ts_memory_model model;
  uint32_t bound;       /* as in struct ts_weak; at least 1 */
  bool stops_when_full; /* a store beyond the bound raises a fault with `is_overflow` */
  struct weak_words role[TS_PRIVATE]; /* the variables that are given each other role */
  struct weak_words fence, no_fence;  /* names of places, or "all" */
};

/* Call it once, when the model has all its claims, and before ir_layout(). The model must have
 * instances. False after an error in the diag. */
bool ir_add_weak_memory(struct ir_model *, const struct weak_options *, struct diag *);

#endif
