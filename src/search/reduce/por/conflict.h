/* conflict.h - for each step, the locations from which another process can interfere with it.
 *
 * These sets are computed before the search. An enabled step uses the locations from which
 * another process can reach a conflicting step. A disabled step uses those from which another
 * process can reach a step that may enable it. So testing one bit per other process shows
 * whether a process's steps may be fired on their own.
 *
 * Equal sets are stored once and referred to by number. Most are empty, which is set 0.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_CONFLICT_H
#define CAIRN_SEARCH_REDUCE_POR_CONFLICT_H

#include "search/reduce/por/relations.h"

struct conflict {
  const struct relations *relations;
  const struct ts_control *control;
  struct budget *budget;
  /* By location: its bit in the sets. Locations of a process that are in the same sets, such as
   * those of a cycle, share a bit (coarse_sets.c). */
  uint32_t *bit;
  uint32_t visible_bit; /* the last bit: the step is visible to a property, or closes a cycle */
  uint32_t words;       /* the length of a set */
  uint64_t *set;        /* the distinct sets, the empty one first */
  uint64_t n_sets, capacity;
  /* Set numbers by step, for when it is enabled, disabled, or a receive that does not match the
   * first message. `enabled` also has the rows for elements of relations.h. */
  uint32_t *enabled, *disabled, *mismatch;
  uint32_t *guard;   /* by guard row: the set of locations that can make it true */
  bool is_abandoned; /* the work budget ran out: the sets are incomplete and must not be used */
};

/* NULL if the budget is exhausted. The result may be abandoned; see coarse_sets.h. */
struct conflict *conflict_open(const struct relations *, struct budget *);
void conflict_close(struct conflict *);

static inline const uint64_t *conflict_set(const struct conflict *c, uint32_t set) {
  return c->set + (uint64_t)set * c->words;
}

#endif
