/* untracked.h - the memory of embedded C that is not part of the state. */
#ifndef CAIRN_NATIVE_UNTRACKED_H
#define CAIRN_NATIVE_UNTRACKED_H

#include "native/journal.h"
#include "native/untracked_ranges.h"

#include "ts/memory.h"

struct untracked;

/* Records the contents of the memory as the initial ones, in the model's arena. The journal may
 * be NULL. */
struct untracked *untracked_open(const struct ir_model *, const struct users_code *,
                                 const struct imports *, untracked_regions *, struct journal *,
                                 struct budget *);
/* The same for a model written in C, whose memory is watched but never restored. */
struct untracked *untracked_open_statics(struct arena *, const struct users_code *);
/* Replaces the initial contents by the current ones, and forgets that there was a change. */
void untracked_snapshot(struct untracked *);
/* Restores the contents that untracked_open() found. untracked_snapshot() must follow. */
void untracked_reload(struct untracked *);
void untracked_close(struct untracked *);

/* Checks for a change after a call of the code, on the thread that made it. `blocks_before` is
 * what object_heap_blocks() returned before the call. A model in C has no fragments. */
void untracked_after_call(struct untracked *, uint32_t fragment, int64_t blocks_before);
/* Whether some word in these bytes of a state may be a pointer. */
bool untracked_has_address(const struct untracked *, const uint8_t *bytes, size_t n);

struct ts_memory *untracked_interface(struct untracked *);

#endif
