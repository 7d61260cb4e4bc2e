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

enum { RECALL_KINDS = SEARCH_GRADES - SEARCH_GRADE_CLUSTER };

/* A word of the state vector, and those of its bits that give the processes' locations. */
struct recall_part {
  uint32_t word;
  uint64_t mask;
};

struct recall_where {
  uint32_t next; /* in the hash chain */
  /* Its processes with local steps, as a range of `pool`; n_local is TS_NONE until they are
   * known. */
  uint32_t guess, n_guesses;
};

/* A list of events under one control. */
struct recall_events {
  uint32_t next, where, n;
  uint32_t action;             /* where its n actions begin in `pool` */
  uint32_t root[RECALL_KINDS]; /* by strategy: the decision tree */
};

struct recall_node {
  uint32_t question; /* enum guard_query; GUARD_QUERY_NONE in a leaf */
  uint32_t answer;   /* to the parent's query */
  uint32_t next;     /* the next sibling */
  uint32_t first;    /* the first child; in a leaf, the index of the choice */
};

/* Recent lookups and hits of one part of the cache. */
struct recall_rate {
  uint32_t asked, known;
  bool off;
};

struct recall {
  const struct ts_shape *shape;
  struct budget *budget;
  struct seen *seen;
  struct recall_part *part;
  uint32_t n_parts;
  uint32_t n_wheres, n_events, n_nodes, n_choices, n_numbers; /* in use */
  uint32_t most_wheres;
  uint64_t *key; /* n_words words for each control */
  struct recall_where *wheres;
  struct recall_events *events;
  struct recall_node *node;
  struct reduction_choice *choice;
  uint32_t *number; /* lists of actions and of processes */
  uint32_t *by_where, *by_events;
  struct recall_rate rate[1 + RECALL_KINDS]; /* of controls, then by strategy */
  /* The current state: */
  uint32_t where, at; /* links to its control and its events */
  bool has_events;    /* its events were looked up */
};

/* The shape's slots must be numbered as in its control. False if the budget is exhausted; the
 * cache must be closed even then. */
bool recall_open(struct recall *, const struct ts_shape *, struct seen *, struct budget *);
void recall_close(struct recall *); /* accepts a zeroed cache */

/* Begins the guard cache's current state, of `length` bytes: finds or adds its control. */
void recall_look(struct recall *, uint32_t length);
/* The *n processes that have only local steps under this control, or NULL if they are not
 * cached. */
const uint32_t *recall_guesses(const struct recall *, uint32_t *n);
void recall_keep_guesses(struct recall *, const uint32_t *guess, uint32_t n);

/* Given all events of the state, returns a strategy's cached first choice. A miss returns NULL
 * and may start logging queries; choice_cache_add() then files the computed choice under
 * them. */
const struct reduction_choice *recall_find(struct recall *, enum search_grade,
                                           const struct ts_edge *, uint32_t n);
void recall_keep(struct recall *, enum search_grade, const struct reduction_choice *);

#endif
