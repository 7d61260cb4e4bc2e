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
struct step_matrix {
  uint64_t *at;
  uint32_t n;
};

enum {
  MAX_INDEX_KEYS = 2,
  RELATIONS_MAX_STEPS = 4096, /* with more there are no rows, since their size is quadratic */
  RELATIONS_MAX_WORDS = RELATIONS_MAX_STEPS / 64 + 1, /* the longest row */
  RELATIONS_MAX_WORK =
      60000000 /* operations for computing all rows; beyond that, they are dropped */
};

/* The array indices that select the row of a step or guard. Each is the value of `slot` plus
 * `offset`, into an array of `length` elements. */
struct index_keys {
  uint32_t n;
  struct index_key {
    uint32_t slot;
    int32_t offset;
    uint32_t length;
  } key[MAX_INDEX_KEYS];
  uint32_t first; /* the first of the rows for elements */
};

struct relations {
  const struct ts_shape *shape;
  const struct ts_control *control;
  struct budget *budget;
  uint32_t words; /* a row's length; 0: no rows, as they take too much memory or work */
  uint64_t work;  /* spent on the rows */
  struct index_keys *step_keys, *guard_keys;
  uint32_t n_conflict_rows, n_guard_rows; /* including the rows for elements */
  struct step_matrix conflicts;           /* by step: the steps that do not accord with it */
  /* By step: those that may enable it, whatever blocks it. Empty for a timeout step. */
  struct step_matrix enablers;
  struct step_matrix mismatch_enablers; /* by receive: `enablers` if its channel is not empty */
  struct step_matrix guard_enablers;    /* by guard: the steps that may make it true */
  struct step_matrix incoming;          /* by location: the steps that lead there */
  struct step_matrix reachable;         /* by location: the steps reachable from there */
  /* By process: if it can end, the steps that start it. Only in a model that has such steps. */
  struct step_matrix restarts;
  uint32_t *first_action, *action; /* by step: its actions */
  /* By step, even without rows: for a receive from a statically known channel, the slot that is
   * nonzero while that has a message; otherwise TS_NONE. */
  uint32_t *channel;
};

/* Computes all but the dependence and enabling rows, which accord_make() adds. NULL if the
 * budget is exhausted. */
struct relations *relations_open(const struct ts_shape *, struct budget *);
void relations_close(struct relations *); /* accepts NULL */

/* Frees all rows; dependence is then decided from the accessed items alone. */
void relations_drop_rows(struct relations *);

/* Allocates n empty rows, which relations_close() frees. False if the budget is exhausted. */
[[nodiscard]] bool relations_open_rows(struct relations *, struct step_matrix *, uint32_t n);

static inline const uint64_t *relations_row(const struct relations *r,
                                            const struct step_matrix *rows, uint32_t i) {
  return rows->at + (size_t)i * r->words;
}

/* The number of guards of all steps. */
static inline uint32_t relations_n_guards(const struct ts_control *c) {
  return c->first_guard == NULL ? 0 : c->first_guard[c->n_steps];
}

/* The number of a step's first guard. Its guards end where those of step + 1 begin. */
static inline uint32_t relations_first_guard(const struct ts_control *c, uint32_t step) {
  return c->first_guard == NULL ? 0 : c->first_guard[step];
}

/* The number of rows for elements: the product of the arrays' lengths, or 0 without keys. */
static inline uint32_t index_keys_rows(const struct index_keys *keys) {
  uint32_t n = keys->n > 0 ? 1 : 0;
  for (uint32_t i = 0; i < keys->n; i++)
    n *= keys->key[i].length;
  return n;
}

#endif
