/* choice_cache.h - reuses the reduced set chosen in an earlier, equivalent state.
 *
 * A choice depends on three things: the locations of the processes (the "control"), the enabled
 * events, and the answers to its queries about guards and indices (guard_cache.h). The cache
 * looks these up in turn: the first two in hash tables, and the answers in a decision tree,
 * since earlier answers determine the next query. A hit costs one comparison per control word,
 * event and query. The cache never changes what is chosen.
 *
 * It is cleared when full, and switched off if most lookups miss. With a budget below about 40
 * MB it is off from the start.
 *
 * Links between entries are indices plus 1, and 0 means none.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_CHOICE_CACHE_H
#define CAIRN_SEARCH_REDUCE_POR_CHOICE_CACHE_H

#include "search/reduce/por/guard_cache.h"
#include "search/reduce/reduce.h"

enum { CACHED_STRATEGIES = POR_STRATEGIES - POR_CLUSTER };

/* A word of the state vector, and those of its bits that give the processes' locations. */
struct control_word {
  uint32_t word;
  uint64_t mask;
};

struct cached_control {
  uint32_t next; /* the next control in the hash chain */
  /* Its processes with local steps, as a range of `pool`; n_local is TS_NONE until they are
   * known. */
  uint32_t first_local, n_local;
};

/* A list of events under one control. */
struct cached_events {
  uint32_t next, control, n;
  uint32_t action;                  /* where its n actions begin in `pool` */
  uint32_t root[CACHED_STRATEGIES]; /* by strategy: the decision tree */
};

struct decision_node {
  uint32_t query;  /* enum guard_query; GUARD_QUERY_NONE in a leaf */
  uint32_t answer; /* the answer to the parent's query */
  uint32_t next;   /* the next sibling */
  uint32_t first;  /* the first child; in a leaf, the index of the choice */
};

/* Recent lookups and hits of one part of the cache. */
struct hit_rate {
  uint32_t lookups, hits;
  bool off;
};

struct choice_cache {
  const struct ts_shape *shape;
  struct budget *budget;
  struct guard_cache *guards;
  struct control_word *word;
  uint32_t n_words;
  uint32_t n_controls, n_events, n_nodes, n_choices, n_pooled; /* the entries in use */
  uint32_t max_controls;
  uint64_t *key; /* n_words words for each control */
  struct cached_control *controls;
  struct cached_events *events;
  struct decision_node *node;
  struct reduction_choice *choice;
  uint32_t *pool; /* lists of actions and of processes */
  uint32_t *control_table, *events_table;
  struct hit_rate rate[1 + CACHED_STRATEGIES]; /* the rate for controls, then by strategy */
  /* The current state: */
  uint32_t this_control, this_events; /* links to its control and its events */
  bool has_events;                    /* its events were looked up */
};

/* The shape's slots must be numbered as in its control. False if the budget is exhausted; the
 * cache must be closed even then. */
[[nodiscard]] bool choice_cache_open(struct choice_cache *, const struct ts_shape *,
                                     struct guard_cache *, struct budget *);
void choice_cache_close(struct choice_cache *); /* accepts a zeroed cache */

/* Begins the guard cache's current state, of `length` bytes: finds or adds its control. */
void choice_cache_begin(struct choice_cache *, uint32_t length);
/* The *n processes that have only local steps under this control, or NULL if they are not
 * cached. choice_cache_add_local() caches them if the pool has space. */
const uint32_t *choice_cache_local(const struct choice_cache *, uint32_t *n);
void choice_cache_add_local(struct choice_cache *, const uint32_t *local, uint32_t n);

/* Given all events of the state, returns a strategy's cached first choice. A miss returns NULL
 * and may start logging queries; choice_cache_add() then files the computed choice under
 * them. */
const struct reduction_choice *choice_cache_find(struct choice_cache *, enum por_strategy,
                                                 const struct ts_edge *, uint32_t n);
void choice_cache_add(struct choice_cache *, enum por_strategy,
                      const struct reduction_choice *);

#endif
