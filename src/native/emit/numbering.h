/* numbering.h - the decisions of the C generator that determine the numbers of events and
 * faults. The interpreter (native/interpret) follows them. */
#ifndef CAIRN_NATIVE_EMIT_NUMBERING_H
#define CAIRN_NATIVE_EMIT_NUMBERING_H

#include "ir/step/interpreter.h"

struct numbering_step { /* as in struct emit_step, if the process initiates it */
  bool cycle, joins, is_final;
};

struct numbering {
  struct pair_map numbers; /* this and the next: as in struct step_log */
  uint32_t first_late;
  struct numbering_step *step; /* by statement */
  uint32_t held, joined; /* HELD of machine.inc and JOINED of join.inc; 0 if they are unused */
  bool may_relay;
};

#endif
