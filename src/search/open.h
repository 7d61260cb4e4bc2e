/* open.h - what a search order hands to the engine: an open state to expand, or a range of rows
 * to look up in the store.
 *
 * The root is a pseudo-state whose successors are the initial states.
 */
#ifndef CAIRN_SEARCH_OPEN_H
#define CAIRN_SEARCH_OPEN_H

#include "store/store.h"

struct open {
  /* its rank in discovery order, or its node if a tree is kept; STORE_NONE for the root */
  uint64_t number;
  uint64_t ref; /* in the store; valid only if into->has_parents */
  const uint8_t *row;
  uint32_t length;
  uint64_t raw;           /* its hash before hash_finish() */
  bool hashed;            /* raw is known */
  uint64_t depth;         /* events from an initial state; UINT64_MAX for the root */
  struct ts_event cursor; /* the next event to fire */
  /* earlier events were fired once before, so their errors are already recorded; nearly always
   * {0, 0} */
  struct ts_event noted;
  /* the event that discovered it; its action is TS_NONE for an initial state; undefined for the
   * root */
  struct ts_event by;
  bool by_reduced;   /* `by` belongs to a reduced set: OPEN_REDUCED */
  bool ahead;        /* already fired by step_ahead() */
  uint32_t revisits; /* the result of store_deferral.take() */
  /* Receives the successors. */
  struct rows *into;
};

/* The number of a state if the order keeps none, as in depth-first search without a tree. */
#define OPEN_UNKNOWN (STORE_NONE - 1)

/* Clears an open state and sets the rows for its successors. It assigns member by member,
 * because compilers zero a whole struct with a string instruction that takes longer than the
 * rest of handing out a state. */
static inline void open_clear(struct open *open, struct rows *into) {
  open->number = 0;
  open->ref = 0;
  open->row = NULL;
  open->length = 0;
  open->raw = 0;
  open->depth = 0;
  open->hashed = false;
  open->by_reduced = false;
  open->ahead = false;
  open->revisits = 0;
  open->cursor = (struct ts_event){0, 0};
  open->noted = (struct ts_event){0, 0};
  open->by = (struct ts_event){0, 0};
  open->into = into;
}

static inline void open_copy(struct open *to, const struct open *from) {
  to->number = from->number;
  to->ref = from->ref;
  to->row = from->row;
  to->length = from->length;
  to->raw = from->raw;
  to->hashed = from->hashed;
  to->depth = from->depth;
  to->cursor.action = from->cursor.action;
  to->cursor.choice = from->cursor.choice;
  to->noted.action = from->noted.action;
  to->noted.choice = from->noted.choice;
  to->by.action = from->by.action;
  to->by.choice = from->by.choice;
  to->by_reduced = from->by_reduced;
  to->ahead = from->ahead;
  to->revisits = from->revisits;
  to->into = from->into;
}

/* True if none of its events has been fired yet. */
static inline bool open_is_unfired(const struct open *open) {
  return open->cursor.action == 0 && open->cursor.choice == 0;
}

/* True if all its events were fired once before, and their errors recorded. */
static inline bool open_is_noted(const struct open *open) {
  return open->noted.action == TS_NONE;
}

/* A bit in an edge's note: the event belongs to a reduced set of partial order reduction. */
enum { OPEN_REDUCED = 0x80 };

static inline bool open_edge_is_reduced(const struct ts_edge *edge) {
  return (edge->note & OPEN_REDUCED) != 0;
}

/* The fixed order of a state's events. */
static inline bool open_before(struct ts_event a, struct ts_event b) {
  return a.action < b.action || (a.action == b.action && a.choice < b.choice);
}

/* How the store treats a range. A row that was only looked up and not found is submitted again
 * later. */
enum open_request {
  OPEN_PUT,     /* store all new rows */
  OPEN_FIRST,   /* look up all rows, and store the first new one */
  OPEN_SKIP_OLD /* look up rows, and cut the range at the first new one */
};

/* Rows [from, to) that are ready for the store. With OPEN_PUT and OPEN_FIRST they all have the
 * same depth. */
struct open_range {
  struct rows *rows;
  uint32_t from, to;
  enum open_request request;
  bool guessed;   /* step_guess() has just been called; not with OPEN_PUT */
  uint32_t first; /* output, except with OPEN_PUT: the first new row, or `to` */
  uint64_t depth; /* events from an initial state */
};

/* An answer in addition to the store's: the state is new, but it is scheduled by other
 * means. */
#define OPEN_LATER 2

#endif
