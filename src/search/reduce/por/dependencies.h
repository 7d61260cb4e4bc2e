/* dependencies.h - the processes that a process set must include along with a given process.
 *
 * The answer is a set of locations (conflict.h): the union of the sets of the process's current
 * steps. It depends mostly on the location and on which steps are enabled there, so a lower and
 * an upper bound are cached under that key. The exact set is computed only if the difference
 * matters. It also depends on which array elements the steps index, which guards are false, and
 * which channels have a message.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_DEPENDENCIES_H
#define CAIRN_SEARCH_REDUCE_POR_DEPENDENCIES_H

#include "search/reduce/por/conflict.h"
#include "search/reduce/por/guard_cache.h"

/* A process's location, and a bit for each enabled step there. If the location has more than 64
 * steps, dependencies.enabled is used instead. */
struct dependency_key {
  uint32_t location;
  uint64_t steps;
};

struct dependency_bounds {
  uint64_t *lower;    /* the locations needed in every state with this key */
  uint64_t *upper;    /* the locations needed in some state with this key */
  uint64_t undecided; /* a bit for each step that may need more than `lower` */
};

enum {
  DEPENDENCY_ENTRIES = 1024, /* entries of the direct-mapped cache; a power of two */
  DEPENDENCY_MAX_STEPS = 64  /* locations with more steps are not cached */
};

struct dependency_entry {
  struct dependency_key key; /* location TS_NONE: unused */
  uint64_t undecided;
};

struct dependencies {
  const struct relations *relations;
  const struct conflict *conflict;
  const struct ts_control *control;
  struct budget *budget;
  struct guard_cache *guards;
  const uint32_t *enabled; /* by step: the stamp of the last state in which it was enabled */
  uint32_t words;
  struct dependency_entry *entry; /* the cache, and one more entry for uncached results */
  uint64_t *set; /* two bounds per entry, followed by the three scratch sets below */
  uint64_t *all, *any, *result;
};

/* NULL if the budget is exhausted. `enabled` is process_view.enabled. */
struct dependencies *dependencies_open(const struct conflict *, struct guard_cache *,
                                       const uint32_t *enabled, struct budget *);
void dependencies_close(struct dependencies *); /* accepts NULL */

/* Computes the bounds into an entry, after a cache miss. */
void dependencies_fill(struct dependencies *, struct dependency_key, uint32_t entry);

/* The bounds for a key, valid until the next call. Inline, since it is called for each process
 * in most states. */
static inline struct dependency_bounds dependencies_bounds(struct dependencies *n,
                                                           struct dependency_key key) {
  uint64_t mixed = (key.steps ^ (uint64_t)key.location << 48) * 0x9E3779B97F4A7C15u;
  uint32_t i = (uint32_t)(mixed >> 54) % DEPENDENCY_ENTRIES;
  const uint32_t *first = n->control->first_step + key.location;
  if (first[1] - first[0] > DEPENDENCY_MAX_STEPS)
    i = DEPENDENCY_ENTRIES;
  if (n->entry[i].key.location != key.location || n->entry[i].key.steps != key.steps)
    dependencies_fill(n, key, i);
  uint64_t *lower = n->set + 2 * (size_t)i * n->words;
  return (struct dependency_bounds){lower, lower + n->words, n->entry[i].undecided};
}

/* The locations that the `undecided` steps need in the guard cache's current state, whose
 * processes are at the locations in `at`. With the lower bound, this gives the exact set. Valid
 * until the next call; adds to *work. */
const uint64_t *dependencies_resolve(struct dependencies *, struct dependency_key,
                                     uint64_t undecided, const uint64_t *at, uint64_t *work);

#endif
