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
struct needs_of {
  uint32_t location;
  uint64_t steps;
};

struct needs_known {
  uint64_t *least; /* the locations needed in every state with this key */
  uint64_t *most;  /* those needed in some such state */
  uint64_t open;   /* a bit for each step that may need more than `lower` */
};

enum {
  NEEDS_KEPT = 1024,    /* entries of the direct-mapped cache; a power of two */
  NEEDS_MOST_STEPS = 64 /* locations with more steps are not cached */
};

struct needs_place {
  struct needs_of of; /* location TS_NONE: unused */
  uint64_t open;
};

struct needs {
  const struct related *related;
  const struct conflict *conflict;
  const struct ts_control *control;
  struct budget *budget;
  struct seen *seen;
  const uint32_t *enabled; /* by step: the stamp of the last state in which it was enabled */
  uint32_t words;
  struct needs_place *place; /* the cache, and one more entry for uncached results */
  uint64_t *set; /* two bounds per entry, followed by the three scratch sets below */
  uint64_t *all, *any, *mind;
};

/* NULL if the budget is exhausted. `enabled` is process_view.enabled. */
struct needs *needs_open(const struct conflict *, struct seen *, const uint32_t *enabled,
                         struct budget *);
void needs_close(struct needs *); /* accepts NULL */

/* Computes the bounds into an entry, after a cache miss. */
void needs_fill(struct needs *, struct needs_of, uint32_t place);

/* The bounds for a key, valid until the next call. Inline, since it is called for each process
 * in most states. */
static inline struct needs_known needs_find(struct needs *n, struct needs_of of) {
  uint64_t mixed = (of.steps ^ (uint64_t)of.location << 48) * 0x9E3779B97F4A7C15u;
  uint32_t i = (uint32_t)(mixed >> 54) % NEEDS_KEPT;
  const uint32_t *first = n->control->first_step + of.location;
  if (first[1] - first[0] > NEEDS_MOST_STEPS)
    i = NEEDS_KEPT;
  if (n->place[i].of.location != of.location || n->place[i].of.steps != of.steps)
    needs_fill(n, of, i);
  uint64_t *least = n->set + 2 * (size_t)i * n->words;
  return (struct needs_known){least, least + n->words, n->place[i].open};
}

/* The locations that the `undecided` steps need in the guard cache's current state, whose
 * processes are at the locations in `at`. With the lower bound, this gives the exact set. Valid
 * until the next call; adds to *work. */
const uint64_t *needs_settle(struct needs *, struct needs_of, uint64_t open, const uint64_t *at,
                             uint64_t *work);

#endif
