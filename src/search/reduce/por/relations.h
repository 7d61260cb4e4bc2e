/* relations.h - static relations between steps, as bit matrices with one column per step.
 *
 * They are computed before the search, for process sets (conflict.c) and stubborn sets
 * (stubborn.c). A row is a set of steps: those that conflict with a step, that may enable a
 * step, that may make a guard true, that lead to a location, or that are reachable from it.
 *
 * If a step or guard indexes an array by a slot plus a constant, it also has one row for each
 * element, and the state determines which row applies (guard_cache.h). This is sound because
 * the step reads that slot, so every step that changes the index is in the row too.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_RELATIONS_H
#define CAIRN_SEARCH_REDUCE_POR_RELATIONS_H

#include "base/budget.h"
#include "ts/control.h"

/* n rows of relations.words words each. */
struct related_rows {
  uint64_t *at;
  uint32_t n;
};

enum {
  RELATED_KEYS = 2,
  RELATED_WORK = 60000000 /* operations for computing all rows; beyond that, they are dropped */
};

/* The array indices that select the row of a step or guard. Each is the value of `slot` plus
 * `offset`, into an array of `length` elements. */
struct related_keys {
  uint32_t n;
  struct related_key {
    uint32_t slot;
    int32_t offset;
    uint32_t length;
  } key[RELATED_KEYS];
  uint32_t first; /* the first of the rows for elements */
};

struct related {
  const struct ts_shape *shape;
  const struct ts_control *control;
  struct budget *budget;
  uint32_t words; /* of a row; 0: there are no rows, as they take too much memory or work */
  uint64_t work;  /* spent on the rows */
  struct related_keys *step_keys, *guard_keys;
  uint32_t n_meets, n_guards;      /* including the rows for elements */
  struct related_rows meets;       /* by step: the steps that do not accord with it */
  struct related_rows waits;       /* by step: those that may enable it, whatever blocks it */
  struct related_rows filled;      /* by receive: the same, if its channel is not empty */
  struct related_rows guard;       /* by guard: the steps that may make it true */
  struct related_rows into;        /* by location: the steps that lead there */
  struct related_rows ahead;       /* by location: the steps reachable from there */
  uint32_t *first_action, *action; /* by step: its actions */
  /* By step, even without rows: for a receive, the slot that is nonzero while its channel has a
   * message; otherwise TS_NONE. */
  uint32_t *channel;
};

/* Computes all but the dependence and enabling rows, which accord_make() adds. NULL if the
 * budget is exhausted. */
struct related *related_open(const struct ts_shape *, struct budget *);
void related_close(struct related *); /* accepts NULL */

/* Frees all rows; dependence is then decided from the accessed items alone. */
void related_drop_rows(struct related *);

/* Allocates n empty rows, which relations_close() frees. False if the budget is exhausted. */
bool related_open_rows(struct related *, struct related_rows *, uint32_t n);

static inline const uint64_t *related_row(const struct related *r,
                                          const struct related_rows *rows, uint32_t i) {
  return rows->at + (size_t)i * r->words;
}

/* The number of guards of all steps. */
static inline uint32_t related_guards(const struct ts_control *c) {
  return c->first_guard == NULL ? 0 : c->first_guard[c->n_steps];
}

/* The number of a step's first guard. Its guards end where those of step + 1 begin. */
static inline uint32_t related_first_guard(const struct ts_control *c, uint32_t step) {
  return c->first_guard == NULL ? 0 : c->first_guard[step];
}

/* The number of rows for elements: the product of the arrays' lengths, or 0 without keys. */
static inline uint32_t related_elements(const struct related_keys *keys) {
  uint32_t n = keys->n > 0;
  for (uint32_t i = 0; i < keys->n; i++)
    n *= keys->key[i].length;
  return n;
}

#endif
