/* untracked.h - the memory of embedded C that is not part of the state. */
#ifndef CAIRN_NATIVE_UNTRACKED_H
#define CAIRN_NATIVE_UNTRACKED_H

#include "native/compile/users.h"

#include "ts/memory.h"

struct untracked;

/* Setup, in this order and in the model's arena: start with the code's static variables, add
 * regions to them or remove regions, and record the initial contents. */
struct untracked *untracked_open(const struct ir_model *, const struct users_code *,
                                 struct budget *);
void untracked_region(void *untracked, const void *at, size_t bytes, int add);
void untracked_snapshot(struct untracked *);
void untracked_close(struct untracked *);

/* Checks for a change after a fragment has run. */
void untracked_after_call(struct untracked *, uint32_t fragment);

struct ts_memory *untracked_interface(struct untracked *);

#endif
