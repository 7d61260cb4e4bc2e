/* parents.h - parent links for counterexamples, in little more than a byte per state.
 *
 * This needs an order that expands states in order of discovery. Each state records its parent,
 * and which of the parent's successors it was, so its path can be recomputed from the initial
 * state without the store. See parents.c.
 */
#ifndef CAIRN_SEARCH_ERROR_PARENTS_H
#define CAIRN_SEARCH_ERROR_PARENTS_H

#include "base/budget.h"
#include "base/disk.h"
#include "base/sink.h"

#include <assert.h>
#include <stdint.h>

struct parents_far { /* a successor index that does not fit in a byte */
  uint64_t id;
  uint32_t nth;
};

struct parents_file { /* the start of an array, and the page of it that was last read */
  struct disk_file file;
  uint64_t page_number; /* from 1; 0: none */
  uint8_t page[DISK_PAGE];
};

struct parents {
  uint64_t n;             /* states */
  uint64_t initial;       /* number of initial states, which come first */
  uint64_t last;          /* parent of the last state */
  uint64_t end, capacity; /* bits in use and allocated */
  uint64_t *bit;
  uint8_t *nth; /* [id]: its successor index; 255 if that is in `far` */
  uint64_t nth_capacity;
  struct parents_far *far; /* by ascending id */
  uint64_t n_far, far_capacity;
  struct budget *budget;
  /* After parents_spill(): two files, with the bits and indices before these two. The arrays
   * and their capacities count from there. */
  struct parents_file *spilled;
  uint64_t first_bit, first_nth;
};

/* How a state was first reached. */
struct parents_step {
  uint64_t parent; /* UINT64_MAX for an initial state */
  uint32_t nth;    /* index among the parent's successors, or among the initial states */
};

void parents_init(struct parents *, struct budget *);
void parents_free(struct parents *);

/* Keeps all but the latest links on this disk from now on; they cannot be saved then. False if
 * it or the budget fails, which loses nothing. */
[[nodiscard]] bool parents_spill(struct parents *, struct disk *);

/* Saves the links, or loads them into an empty struct. False if memory ran out or the file was
 * refused. */
[[nodiscard]] bool parents_serialize(struct parents *, struct sink *);

/* Slow paths of parents_add. */
bool parents_extend(struct parents *, uint64_t end);
bool parents_add_far(struct parents *, uint32_t nth);

/* Adds the next state. Its parent must not be lower than that of the previous state. False,
 * with nothing changed, if the budget is exhausted. */
[[nodiscard]] static inline bool parents_add(struct parents *p, uint64_t parent, uint32_t nth) {
  assert(parent >= p->last);
  uint64_t at = p->end + (parent - p->last);
  if ((at - p->first_bit >= p->capacity || p->n - p->first_nth == p->nth_capacity) &&
      !parents_extend(p, at))
    return false;
  if (nth >= 255 && !parents_add_far(p, nth))
    return false;
  p->nth[p->n++ - p->first_nth] = (uint8_t)MIN_OF(nth, 255);
  p->bit[(at - p->first_bit) / 64] |= UINT64_C(1) << (at % 64);
  p->end = at + 1;
  p->last = parent;
  return true;
}

/* Adds an initial state. All of them must come first. */
bool parents_add_initial(struct parents *, uint32_t nth);

/* The position of a backward scan by parents_get(); starts as {0}. */
struct parents_cursor {
  bool begun;
  uint64_t word, ones; /* a word of `bit`, and the number of ones before it */
};

/* The position of a forward scan over states 0, 1, 2 … by parents_next(); starts as {0}. */
struct parents_walk {
  uint64_t id, bit;
};

struct parents_step parents_next(const struct parents *, struct parents_walk *);

/* The link of a state. Successive calls with one cursor must have decreasing ids. */
struct parents_step parents_get(const struct parents *, struct parents_cursor *, uint64_t id);

#endif
