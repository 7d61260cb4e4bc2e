/* gain.h - scores open states for the order best:pseudo-root, by the memory that expanding them
 * frees. Private to this folder. See gain.c. */
#ifndef CAIRN_SEARCH_FORGET_GAIN_H
#define CAIRN_SEARCH_FORGET_GAIN_H

#include "search/forget/once.h"

struct gain {
  const struct once *once;
  uint64_t full;          /* mask of a state's counter; the bits above it hold its node */
  uint32_t node;          /* of the state that was just closed */
  struct rows successors; /* its successors */
  struct rows neighbours; /* the predecessors or successors of one of those */
};

/* `once` must be initialised and must not move. False if the budget is exhausted. gain_end()
 * works even then, and on a zeroed struct. */
bool gain_begin(struct gain *, const struct once *once, uint64_t full);
void gain_end(struct gain *);

/* Marks a stored state as closed, after all its events have arrived, and updates the gains of
 * the open states that this affects. */
void gain_closed(struct gain *, uint64_t ref);

#endif
