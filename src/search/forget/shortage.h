/* shortage.h - what the pseudo-root method evicts when memory runs low. Private to this folder.
 * See shortage.c. */
#ifndef CAIRN_SEARCH_FORGET_SHORTAGE_H
#define CAIRN_SEARCH_FORGET_SHORTAGE_H

#include "search/forget/cache.h"
#include "search/forget/once.h"

/* A state's bits in the store. Its counter starts at bit SHORTAGE_SHIFT. */
enum shortage_bits {
  SHORTAGE_CLOSED = 1,
  SHORTAGE_FIRED = 2, /* some of its events were fired; only with a tree */
  SHORTAGE_ODD = 4,   /* its depth is odd; only with a tree */
  SHORTAGE_SHIFT = 3
};

struct shortage {
  const struct once *once;
  uint64_t counter_mask; /* mask of a state's counter */
  struct rows rows;
  uint64_t *bits;
  uint32_t cursor; /* for tdtree_next_open() */
  bool by_levels;  /* the order is breadth-first, so depths must be preserved */
  uint64_t level;  /* depth of the state that was fired last */
  bool is_caching; /* it has fallen back to state caching */
  struct cache cache;
};

/* `once` must be initialised and must not move. False if the budget is exhausted;
 * shortage_end() works even then. Without a tree, the module does nothing. */
[[nodiscard]] bool shortage_begin(struct shortage *, const struct once *once,
                                  uint64_t counter_mask);
void shortage_end(struct shortage *);

/* True after the fallback to state caching. From then on, only this module deletes states. */
static inline bool shortage_is_caching(const struct shortage *s) {
  return s->is_caching;
}

/* The initial bits of a state that was just stored. `node` may be STORE_NONE. */
uint64_t shortage_bits(const struct shortage *, uint64_t node);
/* Sets the bits of the open states after a tree was built from them. */
void shortage_note_open(struct shortage *);
/* Records that events of this node have been fired, so that its state can no longer be dropped.
 */
void shortage_note_fired(struct shortage *, uint32_t node);

/* Evicts up to n states and returns how many. Falls back to state caching when no open state
 * can be dropped. */
uint64_t shortage_evict(struct shortage *, uint64_t n);

/* Saves or loads the module's data. False if memory ran out or the file was refused. */
[[nodiscard]] bool shortage_serialize(struct shortage *, struct sink *);

#endif
