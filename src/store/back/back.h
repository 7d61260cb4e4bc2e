/* back.h - the states of the ComBack store: backedges, and the few states kept in full.
 *
 * A state is "known" if its packed form is in memory. That holds for states without a backedge,
 * for anchors (states kept in full to shorten the paths of others), and for those in the
 * window: the open states, which will be needed soon anyway. Any other state is reconstructed
 * by following backedges to a known state and firing the events of that path (rebuild.h).
 */
#ifndef CAIRN_STORE_BACK_BACK_H
#define CAIRN_STORE_BACK_BACK_H

#include "store/arrays/vectors.h"
#include "store/back/backedges.h"
#include "store/back/events.h"

#include "ts/hash.h"
#include "ts/pack.h"
#include "ts/ts.h"

struct index;

struct back {
  const struct ts *ts; /* fires events again; NULL: all states are kept in full */
  struct budget *budget;
  struct pack *pack;
  struct events events;
  struct backedges edges;
  struct vectors whole;  /* the states kept in full, in the order of their ids */
  struct vectors window; /* the most recent states, in BUDGET_OPEN */
  uint64_t window_from;  /* id of the window's item 0 */
  uint64_t window_first; /* first id still in the window; UINT64_MAX: there is no window */
  uint64_t work_bytes;   /* taken by all workers for reconstruction */
  uint64_t fired;        /* events fired or undone for reconstruction */
  uint64_t anchor_gap;   /* events from one anchor to the next; 0: no anchors */
  /* What choices.h needs to distinguish the outcomes of an action. If `hash` is NULL, backedges
   * record the exact choice instead. */
  const struct hash *hash;
  const struct index *index;
  uint64_t hash_mask;
};

/* False if the budget is exhausted; it can still be closed. */
[[nodiscard]] bool back_open(struct back *, const struct ts_shape *, const struct ts *,
                             struct budget *);
void back_close(struct back *);

/* How a state was reached. If `parent` is BACKEDGES_NONE, it gets no backedge. */
struct back_origin {
  uint64_t parent;
  struct ts_event event;
};

/* A state is added in two steps. back_reserve() fills this struct and reserves memory for a
 * state of this packed size; it returns false if memory ran out. back_add() then cannot
 * fail. */
struct back_next {
  struct backedge edge;
  bool whole;
};
[[nodiscard]] bool back_reserve(struct back *, struct back_origin, uint32_t bytes,
                                struct back_next *);
void back_add(struct back *, const struct back_next *, const uint8_t *packed, uint32_t bytes);

/* Advances the window, or opens it on the first call. It keeps the states from id `first` on,
 * and some just before, which are matched more often than older ones. */
void back_shed(struct back *, uint64_t first);

/* The number of backedges from a state to the nearest one kept in full, up to `max`. The window
 * does not count. */
uint64_t back_distance(const struct back *, uint64_t state, uint64_t max);

/* The packed form of a known state; NULL if it is not known. */
static inline const uint8_t *back_known(const struct back *b, uint64_t state) {
  if (state >= b->window_first)
    return vectors_at(&b->window, state - b->window_from);
  if (backedges_is_whole(&b->edges, state))
    return vectors_at(&b->whole, backedges_rank(&b->edges, state));
  return NULL;
}

/* Whether a known state equals this packed state. */
static inline bool back_same(const struct back *b, const uint8_t *known, const uint8_t *packed,
                             uint32_t bytes) {
  uint32_t header = b->whole.header;
  return vectors_equal(known, packed, header) &&
         vectors_equal(known + header, packed + header, bytes - header);
}

/* Bytes taken from BUDGET_STORE, which excludes the window. */
uint64_t back_reserved(const struct back *);
const char *back_check(const struct back *);

/* See arrays/save.h. */
void back_save(const struct back *, struct sink *);
[[nodiscard]] bool back_load(struct back *, struct sink *);

#endif
