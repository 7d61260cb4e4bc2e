/* vacant.h - tracks the entries of removed states in a `struct vectors`, and reuses them.
 *
 * With reuse, a store that numbers its states needs only as many entries as its peak number of
 * states.
 */
#ifndef CAIRN_STORE_ARRAYS_VACANT_H
#define CAIRN_STORE_ARRAYS_VACANT_H

#include "store/arrays/segments.h"
#include "store/arrays/vectors.h"

enum { VACANT_LEVELS = 3 };

struct vacant {
  struct budget *budget;
  struct vectors *vectors;
  /* Level 0: a bit per state, set if it is removed. If vectors of fixed size are reused, each
   * higher level has a bit per word of the level below, set if that word is not zero. */
  struct segments marks;
  struct segments *above;                /* the higher levels, or NULL */
  struct segments *level[VACANT_LEVELS]; /* all levels, starting with `marks` */
  uint32_t levels;
  uint64_t top; /* words of the highest level from this one on are zero */
  uint64_t n;   /* vacant entries */
  bool reuses;
  uint64_t *head; /* free lists by size class if sizes vary: the first id + 1, or 0 */
  uint32_t classes;
};

/* `reuses` enables vacant_take(). False if the budget is exhausted; it can still be closed. */
[[nodiscard]] bool vacant_open(struct vacant *, struct vectors *, struct budget *, bool reuses);
void vacant_close(struct vacant *);

/* The bytes to reserve for a new entry that holds a state of this packed size. */
static inline uint32_t vacant_entry_bytes(const struct vacant *v, uint32_t bytes) {
  return v->reuses && !v->vectors->fixed ? (bytes + 15u) & ~15u : bytes;
}

static inline bool vacant_has(const struct vacant *v, uint64_t id) {
  return v->n > 0 && segments_has(&v->marks, id / 64) &&
         (*(const uint64_t *)(void *)segments_at(&v->marks, id / 64) >> (id % 64) & 1);
}

/* The bytes that the bitmaps take. */
uint64_t vacant_bytes(const struct vacant *);

/* Ensures that vacant_add() of this id cannot fail. False if the budget is exhausted. */
[[nodiscard]] bool vacant_reserve(struct vacant *, uint64_t id);
/* Marks a state as removed. False if the budget is exhausted. */
bool vacant_add(struct vacant *, uint64_t id);
/* Takes a vacant entry for a state of this packed size, which the caller then writes at
 * vectors_at(*id). False if there is none. */
bool vacant_take(struct vacant *, uint32_t bytes, uint64_t *id);

/* Checks that each stored state survives unpacking and packing. Returns a message, or NULL. */
const char *vacant_check(const struct vacant *);

#endif
