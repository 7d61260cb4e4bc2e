/* pairs_search.h - the working state of the pair analysis, shared by pairs.c and
 * pairs_execute.c. */
#ifndef CAIRN_IR_VALUES_PAIRS_SEARCH_H
#define CAIRN_IR_VALUES_PAIRS_SEARCH_H

#include "ir/values/partial_state.h"
#include "ir/values/small_steps.h"

enum { PAIRS_MAX_DEPTH = 24 }; /* the most nested assumptions */

struct pairs;

struct pairs_temporary {
  int32_t value;
  bool known;
};

struct read_rows { /* the table rows that an action read when it last ran */
  uint64_t *row;
  uint32_t done; /* the round of that run; 0: never */
};

struct pairs_search {
  struct pairs *p;
  const struct ir_model *model;
  const struct ir_action *action;
  const struct small_steps *steps;
  const struct ts_shape *shape;
  struct partial_state state;
  uint64_t *compatible; /* [depth]: the set of values compatible with all assumptions */
  const uint64_t *uncommitted;
  uint32_t depth;
  uint32_t branches; /* the remaining budget for branching */
  struct pairs_temporary *temporary;
  uint32_t *written, n_written; /* numbers of tracked slots */
  bool *is_written;
  uint64_t work;
  uint32_t round;          /* executions of actions so far */
  uint32_t *grew;          /* [table row]: the last round in which it grew */
  struct read_rows *reads; /* of the current action */
};

/* Executes `action` on every branch that the table allows, adds the resulting pairs, and
 * records in `reads` the rows that it read. */
void pairs_execute(struct pairs_search *);

#endif
