/* untracked_chunks.h - copies of the memory of users' C code.
 *
 * The memory is cut into chunks. Each has up to three copies: its *initial* contents, those at
 * a *mark*, and those that are set *aside*. The last two exist only for chunks that have
 * changed.
 */
#ifndef CAIRN_NATIVE_UNTRACKED_CHUNKS_H
#define CAIRN_NATIVE_UNTRACKED_CHUNKS_H

#include "native/untracked_ranges.h"

struct c_chunk {
  uint8_t *at;
  size_t bytes;
  const uint8_t *initial;
  uint8_t *marked, *aside; /* from the budget; NULL: equal to `initial` */
};

struct c_chunks {
  struct c_chunk *at;
  uint32_t n, capacity;
  size_t bytes;
};

/* Takes the current contents of the shared ranges as the initial ones, in their arena. */
struct c_chunks untracked_chunks_of(const struct c_ranges *);
/* True if the memory does not have its initial contents. */
bool untracked_chunks_differ(const struct c_chunks *);
/* Marks the current contents. False if the budget is exhausted. */
bool untracked_chunks_mark(struct c_chunks *, struct budget *);
void untracked_chunks_drop_mark(struct c_chunks *, struct budget *);
/* Writes the marked contents, or without a mark the initial ones, back to the memory. */
void untracked_chunks_restore(const struct c_chunks *);
/* Exchanges the marked contents with those that are set aside. The memory stays as it is. */
void untracked_chunks_swap(struct c_chunks *);

#endif
