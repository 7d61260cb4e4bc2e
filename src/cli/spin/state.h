/* state.h - processes, variables and channels of a state, as Spin writes them. */
#ifndef CAIRN_CLI_SPIN_STATE_H
#define CAIRN_CLI_SPIN_STATE_H

#include "ts/describe/explain.h"

/* True if variable `i` is the location of a process that exists in the state. */
bool spin_is_alive(const struct ts_shape *, uint32_t i, const uint8_t *state);
/* Prints "proc  1 (P:1) file:3", where ":1" is the priority. */
void spin_print_process(const struct ts_owner *, const char *priority, struct ts_position);
/* Prints "  7:\tproc  1 (P:1) file:3". */
void spin_print_mover(uint64_t step, const struct ts_owner *, struct ts_position);

struct spin_values { /* which values to print */
  bool globals, locals;
  bool as_pan;
  const struct ts_owner *process; /* only this process's locals; NULL: those of all */
  const uint8_t *before;          /* only what differs from this state; NULL: all */
};

void spin_print_values(const struct ts_shape *, const uint8_t *state, struct spin_values);
/* Prints the globals and the processes at the end of a run. The waiters are those of the state.
 */
void spin_print_final(const struct ts_shape *, const uint8_t *state, uint64_t step,
                      struct ts_waiters, bool locals);
/* The same with all locals, as pan -r does. */
void spin_print_pan_final(const struct ts_shape *, const uint8_t *state, uint64_t step,
                          struct ts_waiters);

#endif
