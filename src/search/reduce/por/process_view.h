/* process_view.h - a state as partial order reduction sees it: the live processes, their
 * locations and their enabled steps.
 *
 * A set of processes is one word, with a "process bit" for each member. If the sets of
 * locations (conflict.h) fit into a word, a process's bit is that of its location, so masking a
 * set of locations with the occupied ones gives a set of processes. Otherwise the view is
 * "wide", and the live processes are numbered in each state. Either way the youngest has the
 * lowest bit.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_PROCESS_VIEW_H
#define CAIRN_SEARCH_REDUCE_POR_PROCESS_VIEW_H

#include "search/reduce/por/conflict.h"

#include "base/bits.h"

#include <string.h>

enum { PROCESS_BITS = 64 }; /* the last one is reserved for visibility */

/* Reads one of several processes that differ in their tag, so that at most one is live. */
struct location_reader {
  uint32_t begin, end;    /* the range of processes that it reads */
  uint32_t process;       /* the one that was live last, to which the other members apply */
  bool is_plain;          /* the members below suffice to read the location */
  bool is_long;           /* the location has two bytes */
  uint32_t offset, first; /* the location is `first` plus the number at `offset` */
  uint32_t live, number;  /* live if the byte at `live` exceeds `number` */
  uint32_t tag_at, tag;   /* the byte at `tag_at` must also be `tag`; TS_NONE: no condition */
};

struct view_step { /* one step of an action */
  uint32_t step, process, from;
  uint32_t location_bit; /* the bit of `from`; unless the view is wide, the process bit */
  uint64_t bit;          /* the step's bit among those of its location; 0 beyond the first 64 */
};

struct view_process {
  uint64_t steps; /* a bit for each enabled step of its location */
  uint32_t count; /* its enabled events */
};

struct process_view {
  const struct ts_shape *shape;
  const struct ts_control *control;
  const struct conflict *conflict;
  struct budget *budget;
  bool *is_local; /* by location: all its steps are local (local_steps.h) */
  struct location_reader *reader;
  uint32_t n_readers;
  struct view_step *step; /* parallel to the lists of steps by action in ts_control */
  size_t n_steps;
  bool is_static; /* no process ever moves, as with the transitions of a net */
  bool is_wide;   /* the sets of locations are longer than a word */
  /* The current state: */
  uint32_t stamp;     /* identifies it */
  uint32_t n_live;    /* live processes; unless wide or static, set by process_view_live() */
  uint32_t *location; /* by process; TS_NONE: it is not live */
  struct view_process *process; /* by process */
  uint32_t *local;              /* the processes at local locations, youngest first */
  uint32_t n_local;
  uint32_t *enabled;     /* by step: the stamp of the last state in which it was enabled */
  uint64_t *occupied;    /* the occupied locations, in the bits of conflict.h */
  uint32_t *process_bit; /* if wide: by occupied location bit, the process bit */
  uint64_t visible;      /* the pseudo-process that visible steps depend on */
  uint64_t all;          /* the live processes */
  uint64_t active;       /* the processes that have an enabled event */
  uint32_t process_of[PROCESS_BITS]; /* by process bit */
  uint32_t *live;                    /* the result of process_view_live() */
};

/* False if the budget is exhausted; the view must be closed even then. */
[[nodiscard]] bool process_view_open(struct process_view *, const struct conflict *,
                                     struct budget *);
void process_view_close(struct process_view *); /* accepts a zeroed view */

/* Begins a new state, which invalidates all stamps. True if the stamp has wrapped around; the
 * caller must then zero its own copies of earlier stamps. A valid stamp is never 0. */
static inline bool process_view_begin(struct process_view *p) {
  p->stamp++;
  if (p->stamp != 0)
    return false;
  memset(p->enabled, 0, p->control->n_steps * sizeof *p->enabled);
  p->stamp = 1;
  return true;
}
/* Reads the processes and their locations from the state. No event is known to be enabled
 * yet. */
void process_view_read(struct process_view *, const uint8_t *row);
/* Records that these events are enabled in the state. */
void process_view_add_events(struct process_view *, const struct ts_edge *, uint32_t n);
/* Lists the live processes, youngest first unless the view is static, and sets n_live. */
const uint32_t *process_view_live(struct process_view *);

/* True if every live process has a process bit, so that process sets can be computed. Never
 * true of a static view. */
static inline bool process_view_has_bits(const struct process_view *p) {
  return !p->is_static && (!p->is_wide || p->n_live < PROCESS_BITS);
}

/* The set of processes that are at a location of `set`, with `visible` if that has the visible
 * bit. */
static inline uint64_t process_view_at(const struct process_view *p, const uint64_t *set) {
  if (!p->is_wide)
    return set[0] & (p->occupied[0] | p->visible);
  uint64_t processes = bits_test(set, p->conflict->visible_bit) ? p->visible : 0;
  for (uint32_t w = 0; w < p->conflict->words; w++)
    for (uint64_t rest = set[w] & p->occupied[w]; rest != 0; rest &= rest - 1)
      processes |= UINT64_C(1) << p->process_bit[64 * w + (uint32_t)__builtin_ctzll(rest)];
  return processes;
}

#endif
