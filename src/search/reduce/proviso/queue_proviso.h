/* queue_proviso.h - marks the states whose chosen events lead to a fully expanded state.
 *
 * The queue proviso accepts a reduced set if one of its successors is open or marked
 * (docs/methods/por.md). A state is marked if it was fully expanded or has a marked chosen
 * successor. A mark is therefore never wrong, but many states that qualify have none.
 *
 * This is a bitmap by state number, for stores that number states in the order of their
 * expansion. Other stores keep an enum queue_proviso_mark with each state instead.
 */
#ifndef CAIRN_SEARCH_REDUCE_PROVISO_QUEUE_PROVISO_H
#define CAIRN_SEARCH_REDUCE_PROVISO_QUEUE_PROVISO_H

#include "base/bits.h"
#include "base/budget.h"
#include "base/sink.h"

enum onward_mark {
  ONWARD_OPEN,    /* not expanded yet, or fully expanded without an attempt to reduce */
  ONWARD_LEADS,   /* expanded, and known to lead to a fully expanded state */
  ONWARD_UNKNOWN, /* reduced, and not known to lead to one */
  ONWARD_MARK_BITS = 2
};

struct onward {
  uint64_t *bits;
  uint64_t words;
  uint64_t next; /* one more than the last number passed to queue_proviso_advance() */
};

void onward_free(struct onward *, struct budget *);

static inline bool onward_has(const struct onward *o, uint64_t number) {
  return number / 64 < o->words && (o->bits[number / 64] >> number % 64 & 1) != 0;
}

/* The mark of a state, given that the states from `first_open` on are open. */
static inline enum onward_mark onward_mark(const struct onward *o, uint64_t number,
                                           uint64_t first_open) {
  if (number >= first_open)
    return ONWARD_OPEN;
  return number >= o->next || onward_has(o, number) ? ONWARD_LEADS : ONWARD_UNKNOWN;
}

/* Call this before trying to reduce a state. The states since the previous call were fully
 * expanded and are marked now, so marking costs nothing while no reduction is tried. */
void onward_come_to(struct onward *, uint64_t number, struct budget *);
/* Marks a state. If memory runs out it stays unmarked, which is safe. */
void onward_add(struct onward *, uint64_t number, struct budget *);

/* Saves the marks, or loads them into an empty set. False if memory ran out or the sink
 * failed. */
bool onward_pass(struct onward *, struct budget *, struct sink *);

#endif
