/* queue_proviso.h - marks the states whose chosen events lead to a fully expanded state.
 *
 * The queue proviso accepts a reduced set if one of its successors is open or marked
 * (src/search/reduce/PROOFS.md). A state is marked if it was fully expanded or has a marked
 * chosen successor. A mark is therefore never wrong, but many states that qualify have none.
 *
 * This is a bitmap by state number, for stores that number states in the order of their
 * expansion. Other stores keep an enum queue_proviso_mark with each state instead.
 */
#ifndef CAIRN_SEARCH_REDUCE_PROVISO_QUEUE_PROVISO_H
#define CAIRN_SEARCH_REDUCE_PROVISO_QUEUE_PROVISO_H

#include "base/bits.h"
#include "base/budget.h"
#include "base/sink.h"

enum queue_proviso_mark {
  PROVISO_OPEN,     /* not expanded yet, or fully expanded without an attempt to reduce */
  PROVISO_MARKED,   /* expanded, and known to lead to a fully expanded state */
  PROVISO_UNMARKED, /* reduced, and not known to lead to one */
  PROVISO_MARK_BITS = 2
};

struct queue_proviso {
  uint64_t *bits;
  uint64_t words;
  uint64_t next; /* one more than the last number passed to queue_proviso_advance() */
};

void queue_proviso_free(struct queue_proviso *, struct budget *);

static inline bool queue_proviso_has(const struct queue_proviso *q, uint64_t number) {
  return number / 64 < q->words && (q->bits[number / 64] >> number % 64 & 1) != 0;
}

/* The mark of a state, given that the states from `first_open` on are open. */
static inline enum queue_proviso_mark queue_proviso_mark(const struct queue_proviso *q,
                                                         uint64_t number, uint64_t first_open) {
  if (number >= first_open)
    return PROVISO_OPEN;
  return number >= q->next || queue_proviso_has(q, number) ? PROVISO_MARKED : PROVISO_UNMARKED;
}

/* Call this before trying to reduce a state. The states since the previous call were fully
 * expanded and are marked now, so marking costs nothing while no reduction is tried. */
void queue_proviso_advance(struct queue_proviso *, uint64_t number, struct budget *);
/* Marks a state. If memory runs out it stays unmarked, which only makes the proviso stricter.
 */
void queue_proviso_add(struct queue_proviso *, uint64_t number, struct budget *);

/* Saves the marks, or loads them into an empty set. False if memory ran out or the sink
 * failed. */
[[nodiscard]] bool queue_proviso_serialize(struct queue_proviso *, struct budget *,
                                           struct sink *);

#endif
