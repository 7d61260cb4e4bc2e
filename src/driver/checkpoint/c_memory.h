/* c_memory.h - whether the states of a checkpoint mean the same in another run.
 *
 * They do not if embedded C has changed its memory outside them or has external state, or if
 * they hold pointers. The search must then start again, since it would miss errors.
 */
#ifndef CAIRN_DRIVER_CHECKPOINT_C_MEMORY_H
#define CAIRN_DRIVER_CHECKPOINT_C_MEMORY_H

#include "ts/ts.h"

#include <stdio.h>

/* Stored in checkpoints. */
enum c_memory {
  C_MEMORY_UNKNOWN,  /* the writer did not test it */
  C_MEMORY_OWN_KEPT, /* it tested neither shared libraries nor external state */
  C_MEMORY_LOST,
  C_MEMORY_KEPT
};

/* Call before a search that may be saved. */
void c_memory_watch(const struct ts *);
/* The answer now, given the one so far. Warns when it changes. */
enum c_memory c_memory_update(enum c_memory, const struct ts *, FILE *messages);
/* True if a checkpoint with this answer cannot be resumed. */
bool c_memory_is_lost(enum c_memory, const struct ts *);
void c_memory_explain_restart(FILE *messages);

#endif
