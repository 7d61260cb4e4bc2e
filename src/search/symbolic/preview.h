/* preview.h - estimates what a view (view.h) would save, from the states that a space without
 * one has reached.
 *
 * Fewer states need not make a smaller diagram, since a rule ties its cell to its key. So the
 * measure is the factor by which the diagram shrinks if its states are replaced by their
 * images. These functions give 0 if they fail. The space must have been counted.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_PREVIEW_H
#define CAIRN_SEARCH_SYMBOLIC_PREVIEW_H

#include "search/symbolic/dead_rules.h"
#include "search/symbolic/space.h"

struct preview_gain {
  double factor;
  double merged; /* the logarithm of the mean number of states that have the same image */
};

/* If the work runs out, it is the gain of the rules that were applied. */
struct preview_gain preview_zeroing(struct space *, const struct dead_rules *);
/* `is_hidden` is by cell. */
double preview_hiding(struct space *, const bool *is_hidden);

#endif
