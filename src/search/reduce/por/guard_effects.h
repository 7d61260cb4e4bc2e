/* guard_effects.h - whether a step may make a guard true, or false.
 *
 * For example, a step that sets `x` to 1 cannot make `x == 0` true. This is decided before the
 * search, by evaluating the guard on all relevant values, given the range that the step may
 * write. If there are too many combinations, the answer is yes.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_GUARD_EFFECTS_H
#define CAIRN_SEARCH_REDUCE_POR_GUARD_EFFECTS_H

#include "ts/control.h"

enum { EFFECTS_MAX_SLOTS = 4, EFFECTS_MAX_CONSTS = 6, EFFECTS_MAX_KNOWN = 2 };

/* The analysis of one guard. Slots that serve as array indices may be given fixed values. */
struct guard_effects {
  const struct ts_shape *shape;
  const struct ts_guard *guard;
  uint64_t *work; /* counts the terms and accesses examined */
  uint32_t n_known, known_slot[EFFECTS_MAX_KNOWN];
  int32_t known_value[EFFECTS_MAX_KNOWN];
  /* Set by guard_effects_open(): */
  bool is_analysed; /* the guard's slots are known and few; otherwise any step may change it */
  bool is_simple;   /* the guard compares slots only with constants */
  uint32_t n, slot[EFFECTS_MAX_SLOTS];
  uint32_t n_consts;
  int32_t constant[EFFECTS_MAX_CONSTS];
};

/* Collects the guard's slots and constants. The caller sets the members up to `known_value`. */
void guard_effects_open(struct guard_effects *);

/* True if the step may change the guard's value from !to to `to`. */
bool guard_effects_may_become(const struct guard_effects *, uint32_t step, bool to);

#endif
