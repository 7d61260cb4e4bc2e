/* dropped.h - under --full-buffer merge, the set of each cell's values that are as old as the
 * bound or older. src/ir/weak/README.md has the argument.
 */
#ifndef CAIRN_IR_WEAK_DROPPED_H
#define CAIRN_IR_WEAK_DROPPED_H

#include "ir/weak/build.h"

/* The sets of one variable's cells. Each member has the shape of that variable. */
struct weak_dropped {
  uint32_t capacity;
  struct ir_variable *count;  /* capacity + 1: the set has overflowed */
  struct ir_variable **value; /* ascending, and then zeros */
};

/* False if some event may load from a view that it has acquired itself. If merging has left
 * that too old, no arrival can make up for it. */
bool weak_may_merge(struct weak *);

struct weak_dropped weak_dropped_open(struct weak *, const struct ir_variable *of);

/* Adds a value to the set at this index. `is_new` is a scratch flag. */
void weak_dropped_add(struct weak_builder *, const struct weak_dropped *, struct ir_expr *index,
                      struct ir_expr *value, struct ir_expr *is_new);

/* Empties that set unless the condition holds. */
void weak_dropped_keep_if(struct weak_builder *, const struct weak_dropped *, uint32_t index,
                          struct ir_expr *condition);

/* Makes the edge one that assigns member k of that set to the target, and raises the fault of a
 * full buffer if the set has overflowed. */
void weak_dropped_choose(struct weak_builder *, const struct weak_dropped *, uint32_t index,
                         uint32_t k, const struct ir_expr *target);

#endif
