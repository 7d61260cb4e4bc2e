/* deferral.h - the further functions of a store with STORE_DEFERS, which detects duplicates
 * only at the end of each level of a breadth-first search.
 *
 * Its put() answers STORE_OLD for every row, and keeps the row as a *candidate*, with its
 * `pred` and its event. Once a level is expanded, resolve() finds the candidates that form the
 * next one. They are numbered in that order. The store is also their queue, and keeps their
 * parent links. find() knows only the states that have been resolved.
 *
 * A function returns false if memory or the disk has failed. All later calls then fail too,
 * except for link(), which works as long as the links can be read.
 */
#ifndef CAIRN_STORE_DEFERRAL_H
#define CAIRN_STORE_DEFERRAL_H

#include "store/store.h"

/* A row may ask for a *revisit*: its state then joins the next level even if it is old. The
 * request is a count from 1 to STORE_MAX_REVISITS in the high byte of the edge's note, which
 * take() returns with that state. Of several requests, the highest holds. */
enum { STORE_MAX_REVISITS = 7, STORE_REVISIT_SHIFT = 8 };

static inline void store_ask_revisit(struct ts_edge *edge, uint32_t count) {
  assert(count >= 1 && count <= STORE_MAX_REVISITS);
  edge->note |= (uint16_t)(count << STORE_REVISIT_SHIFT);
}

static inline uint32_t store_asked_revisit(const struct ts_edge *edge) {
  return edge->note >> STORE_REVISIT_SHIFT;
}

struct store_link {
  uint64_t parent; /* the parent's number; STORE_NONE: this is an initial state */
  struct ts_event event;
};

/* Receives links in the order of their states. False: no more. */
typedef bool store_link_taker(void *context, struct store_link);

struct store_deferral {
  /* With this much free memory and a disk, a store can be opened and adopt any set of states.
   */
  uint64_t (*min_bytes)(const struct ts_shape *);

  /* At least the number of states that resolve() can still yield; 0 if it has nothing to do. */
  uint64_t (*pending)(const struct store *);
  /* Works for a few milliseconds at most, apart from one sort, and adds to *cost. Replaces the
   * rows by some states of the next level, with their links: STORE_NEW for a new one, and
   * STORE_OLD for a revisit. They are not hashed. The current level must have been taken, and
   * no row may be put until nothing is pending. The store can be saved between two calls. */
  bool (*resolve)(struct store *, struct rows *, uint64_t *cost);
  /* Removes the next open state. *revisits is 0 on its first visit. */
  bool (*take)(struct store *, uint8_t *row, uint32_t *length, uint32_t *revisits);
  /* Needs store_config.keeps_links. */
  bool (*link)(struct store *, uint64_t number, struct store_link *);
  /* Frees what only saves time. The store takes it again as it goes on. */
  void (*shrink)(struct store *);

  /* A migration fills a new store with these, in this order, except that the two kinds of
   * states may alternate. Links and open states come in the order of their numbers. Every state
   * is adopted as stored, also an open one, and may be so more than once. The store can be
   * saved between two calls. */
  void (*observe)(struct store *, const uint8_t *row, uint32_t length); /* a typical state */
  bool (*adopt_link)(struct store *, struct store_link);
  bool (*adopt_open)(struct store *, const uint8_t *row, uint32_t length);
  bool (*adopt_stored)(struct store *, const uint8_t *row, uint32_t length);
  bool (*end_adoption)(struct store *);
};

#endif
