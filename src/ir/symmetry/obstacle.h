/* obstacle.h - what the searches of obstacle.c and options.c share. Each lists the model as
 * *items*, and looks for the first one that ends the symmetry. */
#ifndef CAIRN_IR_SYMMETRY_OBSTACLE_H
#define CAIRN_IR_SYMMETRY_OBSTACLE_H

#include "ir/symmetry/group.h"

struct item {
  /* ITEM_CODE is a node in obstacle.c, and an option with its copies in options.c. */
  enum item_kind { ITEM_CODE, ITEM_SHOWN, ITEM_PROPERTY, ITEM_FAIRNESS, ITEM_CLAIM } kind;
  uint32_t index; /* of the process, the property or the claim */
  uint32_t step;  /* of an option: its first copy */
  /* Of a node, whose `index` is the first of the similar processes and stands for all: */
  uint32_t location;
  const struct ir_edge *scan; /* with which it counts an id or an index; or NULL */
  bool is_in_conflict;        /* it is among those that together end the symmetry */
};

struct items {
  struct item *at;
  uint32_t n, capacity;
};

/* Appends the invariants, and the preserved claims with their fairness. */
void obstacle_list_properties(const struct network *, struct preserved, struct items *);
/* These two take any item but ITEM_CODE. `is_own` is as in struct preserved. */
void obstacle_encode(struct encoding *, struct item, bool is_own);
/* Says that the item tells `what` apart, such as "the processes". */
struct ts_obstacle obstacle_blame(const struct ir_model *, struct item, const char *what);

#endif
