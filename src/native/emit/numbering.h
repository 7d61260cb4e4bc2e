/* numbering.h - the decisions that determine the numbers of events and faults. The C generator
 * and the interpreter (native/interpret) both follow them. */
#ifndef CAIRN_NATIVE_EMIT_NUMBERING_H
#define CAIRN_NATIVE_EMIT_NUMBERING_H

#include "ir/model/faults.h"

struct numbering_step { /* as in struct emit_step, if the process initiates it */
  bool cycle, joins, is_final;
  bool is_deterministic; /* it lies on a deterministic loop (dynamic/loops.h) */
};

struct numbering {
  struct ir_faults faults;
  uint32_t *statement;         /* by template: the number of its first statement */
  struct numbering_step *step; /* by statement */
  uint32_t held, joined; /* HELD of machine.inc and JOINED of join.inc; 0 if they are unused */
  bool may_relay;
};

/* Fills in a numbering of which only faults.model and faults.lists_truncations are set. */
void numbering_decide(struct numbering *, const struct ir_actions *, struct ts_shape *);

#endif
