/* labels.h - the labels (learn.h) by which fairness tells the steps of a model apart.
 *
 * Label k is that of the steps which take condition k (cycles/fairness.h). If the model states
 * its fairness, a further one is for the steps that enable it. Otherwise the conditions are the
 * components, and one label serves for both.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_LABELS_H
#define CAIRN_SEARCH_SYMBOLIC_LABELS_H

#include "ts/fairness.h"

static inline uint32_t labels_conditions(const struct ts_shape *shape) {
  return shape->fairness != NULL ? shape->fairness->n_conditions : shape->n_components;
}

static inline uint32_t labels_enabling(const struct ts_shape *shape, uint32_t condition) {
  return shape->fairness != NULL ? shape->fairness->n_conditions + condition : condition;
}

static inline uint32_t labels_count(const struct ts_shape *shape) {
  return labels_enabling(shape, labels_conditions(shape));
}

/* Passes each label of a mover (ts/movers.h) to add(). */
static inline void labels_of(const struct ts_shape *shape, const struct ts_mover *mover,
                             void (*add)(void *context, uint32_t label), void *context) {
  if (shape->fairness == NULL && !mover->is_exempt)
    add(context, mover->component);
  for (uint32_t i = 0; i < mover->n_taken; i++)
    add(context, mover->condition[i]);
  for (uint32_t i = 0; i < mover->n_enabled; i++)
    add(context, labels_enabling(shape, mover->condition[i]));
}

#endif
