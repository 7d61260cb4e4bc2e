/* untracked_chunks.c - see untracked_chunks.h. */
#include "native/untracked_chunks.h"

#include "base/bits.h"

#include <string.h>

enum { CHUNK_BYTES = 4096 };

/* Chunks of zeros share this copy. */
static const uint8_t zeros[CHUNK_BYTES];

struct c_chunks untracked_chunks_of(const struct c_ranges *ranges) {
  struct c_chunks all = {0};
  for (uint32_t i = 0; i < ranges->shared.n; i++) {
    const struct c_range r = ranges->shared.at[i];
    for (uintptr_t at = r.begin; at < r.end; at += CHUNK_BYTES) {
      struct c_chunk c = {(uint8_t *)at, MIN_OF(r.end - at, CHUNK_BYTES), zeros, NULL, NULL};
      if (memcmp(c.at, zeros, c.bytes) != 0)
        c.initial = memcpy(arena_alloc(ranges->arena, c.bytes), c.at, c.bytes);
      *ARENA_PUSH(ranges->arena, &all) = c;
      all.bytes += c.bytes;
    }
  }
  return all;
}

bool untracked_chunks_differ(const struct c_chunks *all) {
  for (uint32_t i = 0; i < all->n; i++)
    if (memcmp(all->at[i].at, all->at[i].initial, all->at[i].bytes) != 0)
      return true;
  return false;
}

bool untracked_chunks_mark(struct c_chunks *all, struct budget *budget) {
  for (uint32_t i = 0; i < all->n; i++) {
    struct c_chunk *c = &all->at[i];
    if (c->marked == NULL && memcmp(c->at, c->initial, c->bytes) == 0)
      continue;
    if (c->marked == NULL)
      c->marked = budget_alloc(budget, BUDGET_OTHER, c->bytes);
    if (c->marked == NULL)
      return false;
    memcpy(c->marked, c->at, c->bytes);
  }
  return true;
}

void untracked_chunks_drop_mark(struct c_chunks *all, struct budget *budget) {
  for (uint32_t i = 0; i < all->n; i++) {
    struct c_chunk *c = &all->at[i];
    if (c->marked != NULL)
      budget_free(budget, BUDGET_OTHER, c->marked, c->bytes);
    c->marked = NULL;
  }
}

/* Unchanged chunks are not written: they may be untouched pages, or code of libtcc. */
void untracked_chunks_restore(const struct c_chunks *all) {
  for (uint32_t i = 0; i < all->n; i++) {
    const struct c_chunk *c = &all->at[i];
    const uint8_t *wanted = c->marked != NULL ? c->marked : c->initial;
    if (memcmp(c->at, wanted, c->bytes) != 0)
      memcpy(c->at, wanted, c->bytes);
  }
}

void untracked_chunks_swap(struct c_chunks *all) {
  for (uint32_t i = 0; i < all->n; i++) {
    struct c_chunk *c = &all->at[i];
    uint8_t *marked = c->marked;
    c->marked = c->aside;
    c->aside = marked;
  }
}
