/* watch.h - observers of a search.
 *
 * The tree of open states, the parent links, counters and tests are watches. Each declares the
 * events that it subscribes to, and step.c calls the watches in the order in which they were
 * added. Engines and orders therefore need not know about them.
 *
 * Only the tree of open states knows when a state is closed, so a search keeps one if any watch
 * subscribes to WATCH_CLOSED.
 */
#ifndef CAIRN_SEARCH_WATCH_H
#define CAIRN_SEARCH_WATCH_H

#include "search/open.h"

#include <assert.h>

enum watch_event {
  WATCH_FIRED = 1,
  WATCH_ANSWERED = 2,  /* rows that were put */
  WATCH_LOOKED_UP = 4, /* rows that were looked up */
  WATCH_CLOSED = 8
};

struct watch {
  unsigned events; /* enum watch_event; the other callbacks are not called */
  void *context;

  /* Rows [from, n) of open->into are successors of `open`, or initial states if it is the root.
   * They are the last ones unless `more` is set. False if memory ran out. */
  bool (*fired)(void *context, const struct open *, uint32_t from, bool more);
  /* Rows [from, to) were put, or only looked up if `put` is false; in that case the rows that
   * are not STORE_OLD are submitted again later. Returns the first row for which memory ran
   * out, or `to`. It may be called again for the rest once memory was freed. */
  uint32_t (*answered)(void *context, struct rows *, uint32_t from, uint32_t to, bool put);
  /* All events of the state with this number were fired and their targets looked up. */
  bool (*closed)(void *context, uint64_t number);
};

enum { WATCH_MAX = 4 };

struct watches {
  struct watch at[WATCH_MAX];
  uint32_t n;
  unsigned events; /* the union of their subscriptions */
};

static inline void watches_add(struct watches *watches, struct watch watch) {
  assert(watches->n < WATCH_MAX);
  watches->at[watches->n++] = watch;
  watches->events |= watch.events;
}

/* Removes the watches with this context. */
static inline void watches_remove(struct watches *watches, const void *context) {
  struct watches old = *watches;
  *watches = (struct watches){0};
  for (uint32_t i = 0; i < old.n; i++)
    if (old.at[i].context != context)
      watches_add(watches, old.at[i]);
}

static inline bool watches_fired(const struct watches *watches, const struct open *open,
                                 uint32_t from, bool more) {
  bool fine = true;
  for (uint32_t i = 0; i < watches->n; i++)
    if (watches->at[i].events & WATCH_FIRED)
      fine = watches->at[i].fired(watches->at[i].context, open, from, more) && fine;
  return fine;
}

static inline bool watches_closed(const struct watches *watches, uint64_t number) {
  bool fine = true;
  for (uint32_t i = 0; i < watches->n && (watches->events & WATCH_CLOSED); i++)
    if (watches->at[i].events & WATCH_CLOSED)
      fine = watches->at[i].closed(watches->at[i].context, number) && fine;
  return fine;
}

#endif
