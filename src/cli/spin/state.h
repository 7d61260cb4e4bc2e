/* state.h - processes, variables and channels of a state, as Spin writes them. */
#ifndef CAIRN_CLI_SPIN_STATE_H
#define CAIRN_CLI_SPIN_STATE_H

#include "ts/describe/explain.h"

struct spin_process {
  const char *type; /* the first `length` bytes */
  int length;
  uint32_t pid;
};

/* Parses one of Cairn's names, such as "P[2]" or "P[2]:x". False if it names no process, as for
 * a claim. */
bool spin_process_of(const char *name, struct spin_process *);
/* True if variable `i` is the location of a process that exists in the state. */
bool spin_is_alive(const struct ts_shape *, uint32_t i, const uint8_t *state);
/* Prints "proc  1 (P:1) file:3", where ":1" is the priority. */
void spin_print_process(const struct spin_process *, const char *priority, struct ts_position);
/* Prints "  7:\tproc  1 (P:1) file:3". */
void spin_print_mover(uint64_t step, const struct spin_process *, struct ts_position);
/* The number of the channel of this name in the state; 0: there is none. */
uint32_t spin_channel_number(const struct ts_shape *, const char *name, const uint8_t *state);
/* A channel's name without its process. */
const char *spin_channel_name(const char *name);

struct spin_values { /* which to print */
  bool globals, locals;
  bool as_pan;
  const char *process;   /* only this process's locals; NULL: those of all */
  const uint8_t *before; /* only what differs from this state; NULL: all */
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
