/* around.h - the neighbourhood of a counterexample, explored again as an explicit graph.
 *
 * Shortening searches this graph. It has its own exact store, which numbers states in order of
 * discovery, so it does not depend on the store of the search. No arc leads on from an error.
 */
#ifndef CAIRN_SEARCH_SHORTEN_AROUND_H
#define CAIRN_SEARCH_SHORTEN_AROUND_H

#include "search/core.h"

#include "ts/events.h"

#define AROUND_NONE   UINT32_MAX
#define AROUND_MARKED UINT32_C(0x80000000)

struct around_arc {
  uint32_t to; /* the target, plus AROUND_MARKED if the event has the first mark */
  struct ts_event event;
};

/* Of an arc, as in cycles/fairness.h: those that it meets, and those that a cycle through it
 * must. */
struct around_goals {
  uint64_t met, due;
};

struct around {
  /* The caller may set these after around_open(). */
  const uint64_t *skip; /* the actions to leave out */
  bool has_goals;
  struct fair *fair;   /* NULL without fairness */
  uint32_t first_pair; /* the goal of the claim's first pair, after the marks and conditions */
  /* The graph. */
  struct around_goals pairs;  /* the pairs of the state that is being expanded */
  struct around_goals *goals; /* [arc] */
  struct worker *worker;
  const struct store_kind *kind;
  struct store *store;
  struct store_work *work;
  struct rows rows;
  uint8_t *row;
  uint64_t n;      /* states */
  uint64_t fired;  /* states expanded, whose arcs are known */
  uint64_t *first; /* [state]: its first arc; entry `fired` ends the last list */
  struct around_arc *arc;
  uint64_t n_arcs, firsts_capacity, arcs_capacity, goals_capacity;
  uint64_t level_end;        /* the first state of the next level */
  uint32_t level;            /* distance of the next state to expand from the added ones */
  struct search_stats stats; /* only `inner` is counted */
  uint64_t ticks;            /* within the model's calls */
  uint64_t max_cost;         /* no state is expanded beyond this cost */
  bool stopped; /* out of memory, a call of the model took too long, or the user interrupted */
};

/* False if memory ran out; around_close() works even then. */
[[nodiscard]] bool around_open(struct around *, struct worker *, uint64_t max_cost);
void around_close(struct around *);

/* Both return a state's number, or AROUND_NONE. around_add() adds a new state as a starting
 * point, and fails only if there is no space. */
uint32_t around_add(struct around *, const uint8_t *state, uint32_t length);
uint32_t around_find(struct around *, const uint8_t *state, uint32_t length);

/* Continues the breadth-first expansion from the added states, until `fired` states are
 * expanded, or all others are at least `levels` - 1 events away. */
void around_explore(struct around *, uint64_t fired, uint32_t levels);
/* An iterator over the events of the state in a->row, with a->rows as its batch. */
struct ts_events around_events(struct around *, uint32_t length);
/* Like ts_events_next_batch(), but it also stops after twice a->max_cost, since one state can
 * have millions of events. */
bool around_next_batch(struct around *, struct ts_events *);
/* Of the exploration so far, as by search_cost(). */
uint64_t around_cost(const struct around *);
/* True if all states nearer than that have been expanded. */
static inline bool around_is_done(const struct around *a, uint32_t levels) {
  return a->fired == a->n || a->level + 1 >= levels;
}

static inline uint32_t around_to(const struct around *a, uint64_t arc) {
  return a->arc[arc].to & ~AROUND_MARKED;
}

/* The index of a state's first arc. An unexpanded state has an empty list. */
static inline uint64_t around_first(const struct around *a, uint64_t state) {
  return a->first[MIN_OF(state, a->fired)];
}

#endif
