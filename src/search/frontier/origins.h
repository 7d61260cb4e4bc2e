/* origins.h - the action that discovered each open state of a breadth-first queue.
 *
 * Reductions need it. States are numbered in order of insertion, and those from `head` on are
 * open, so the actions fit in a ring buffer indexed by state number. An entry takes two bytes
 * if the model has few enough actions, else four. Its top bit is set if the parent's expansion
 * was reduced.
 */
#ifndef CAIRN_SEARCH_FRONTIER_ORIGINS_H
#define CAIRN_SEARCH_FRONTIER_ORIGINS_H

#include "search/frontier/frontier.h"

struct origins {
  void *at;          /* uint16_t, or uint32_t if wide; NULL if origins are not needed */
  uint64_t capacity; /* a power of two */
  uint64_t end;      /* number of the next state */
  bool wide;
  struct budget *budget;
};

/* False if the budget is exhausted. */
[[nodiscard]] bool origins_open(struct origins *, const struct ts_shape *, struct budget *);
void origins_free(struct origins *);

/* Records the actions of the new states in an answered range. False if the budget is
 * exhausted. */
[[nodiscard]] bool origins_add(struct origins *, const struct open_range *, uint64_t head);

/* Saves the ring, or loads it into one that was just opened. False if memory ran out or the
 * file was refused. */
[[nodiscard]] bool origins_serialize(struct origins *, uint64_t head, struct sink *);

/* action masks; all ones mark an initial state */
enum { ORIGINS_NARROW = 0x7FFF, ORIGINS_WIDE = 0x7FFFFFFF };

/* The entry of the open state with this number. */
static inline uint32_t origins_at(const struct origins *o, uint64_t number) {
  uint64_t i = number & (o->capacity - 1);
  return o->wide ? ((const uint32_t *)o->at)[i] : ((const uint16_t *)o->at)[i];
}

/* Decodes that entry into *open. */
static inline void origins_of(const struct origins *o, uint64_t number, struct open *open) {
  uint32_t none = o->wide ? ORIGINS_WIDE : ORIGINS_NARROW, kept = origins_at(o, number);
  open->by.action = (kept & none) == none ? TS_NONE : kept & none;
  open->by_reduced = (kept & ~none) != 0;
}

#endif
