/* queue_proviso.h - states from which what was chosen leads to a state that was fired in full.
 *
 * A bit for each number of a state, where the order counts states as the store does. A state
 * is added when it was fired in full itself, or an event that was chosen leads to one that is
 * there; so it never is where that is not so, and often is not where it is.
 *
 * A store that does not number its states in that order keeps a mark with each state instead.
 */
#ifndef CAIRN_SEARCH_REDUCE_PROVISO_QUEUE_PROVISO_H
#define CAIRN_SEARCH_REDUCE_PROVISO_QUEUE_PROVISO_H

#include "base/bits.h"
#include "base/budget.h"
#include "base/sink.h"

enum onward_mark {
  ONWARD_OPEN,    /* not expanded yet, or fully expanded without an attempt to reduce */
  ONWARD_LEADS,   /* expanded, and known to lead to a fully expanded state */
  ONWARD_UNKNOWN, /* reduced, and not known to */
  ONWARD_MARK_BITS = 2
};

struct onward {
  uint64_t *bits;
  uint64_t words;
  uint64_t next; /* the number after the last one that was come to */
};

void onward_free(struct onward *, struct budget *);

static inline bool onward_has(const struct onward *o, uint64_t number) {
  return number / 64 < o->words && (o->bits[number / 64] >> number % 64 & 1) != 0;
}

/* The mark of a state, where those from `first_open` on are open. */
static inline enum onward_mark onward_mark(const struct onward *o, uint64_t number,
                                           uint64_t first_open) {
  if (number >= first_open)
    return ONWARD_OPEN;
  return number >= o->next || onward_has(o, number) ? ONWARD_LEADS : ONWARD_UNKNOWN;
}

/* A choice is tried in this state. Those before it in which none was were fired in full, and
 * are added now, so that they take no time as long as nothing is tried. */
void onward_come_to(struct onward *, uint64_t number, struct budget *);
/* Without memory for it, it is as if it was not known. */
void onward_add(struct onward *, uint64_t number, struct budget *);

/* Saves it, or loads it into an empty one. False if memory ran out or the sink refused. */
bool onward_pass(struct onward *, struct budget *, struct sink *);

#endif
