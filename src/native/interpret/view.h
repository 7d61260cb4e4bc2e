/* view.h - the interpreter of the IR on a row, and the declarations that this folder shares. */
#ifndef CAIRN_NATIVE_INTERPRET_VIEW_H
#define CAIRN_NATIVE_INTERPRET_VIEW_H

#include "native/emit/numbering.h"

#include "ir/step/interpreter.h"

struct interpreted {
  const struct step_model *m;
  struct numbering numbering;
  uint32_t failed_start; /* as in struct native_options */
};

struct view {
  struct stepper_path path; /* must be first */
  struct interpreter in;
  struct step_log log;
  const struct ts_slot *slot;
  const struct ts_variable *variable;
  uint8_t *row;
  uint32_t length;
  uint64_t changed; /* as in struct ts_edge */
  uint8_t *reached; /* as in struct ts_batch */
};

/* The row is written only if effects are executed. */
void view_open(struct view *, const struct interpreted *, const uint8_t *row);
/* Turns to another row, and forgets faults and changes. */
void view_turn(struct view *, const uint8_t *row);
/* The number of the model error, or TS_NONE. The view then forgets it. */
uint32_t view_take_fault(struct view *);
void view_clear_hidden(const struct step_model *, uint8_t *row);

/* Members of struct ts_code: for DVE (fixed.c), and for Promela (instances.c). */
typedef int32_t interpret_successors(const struct ts *, const uint8_t *state, uint32_t length,
                                     struct ts_event *cursor, const uint64_t *skip,
                                     struct ts_batch *out);
interpret_successors interpret_interleaved, interpret_synchronous, interpret_instances;
uint32_t interpret_steps(const struct ts *, const uint8_t *state, uint32_t length,
                         struct ts_event, uint32_t *action, uint32_t capacity);
int32_t interpret_ends(const struct ts *, const uint8_t *state, uint32_t length);

#endif
