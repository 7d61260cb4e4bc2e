/* gain.h - what expanding an open state does for memory, as the order best:pseudo-root is told.
 * Private to this folder. See gain.c.
 */
#ifndef CAIRN_SEARCH_FORGET_GAIN_H
#define CAIRN_SEARCH_FORGET_GAIN_H

#include "search/forget/once.h"

struct gain {
  const struct once *once;
  uint64_t full;      /* the largest counter, as a mask; above it a state's bits are its node */
  uint32_t node;      /* of the state that was closed, */
  struct rows after;  /* its successors, */
  struct rows around; /* and the states before or after one of these */
};

/* `once` has begun and stays where it is. False if the budget is exhausted. It can be ended
 * then, too, and if it is all zeros. */
bool gain_begin(struct gain *, const struct once *once, uint64_t full);
void gain_end(struct gain *);

/* This state, still stored, is closed, and all its events have come: marks it so, and tells the
 * order what has changed for open states. */
void gain_closed(struct gain *, uint64_t ref);

#endif
