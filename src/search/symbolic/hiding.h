/* hiding.h - which data a coarse run (coarse.h) hides, such as a clock with its deadlines.
 *
 * A *group* is a variable or a field of a channel, with all its elements and in all instances.
 * In the image (view.h) of a state, the cells of a hidden group have their initial values.
 * Instead the group has one range, for all states, that includes every value stored in it.
 *
 * A *class* is a group with many values, and the groups into which its values flow. Classes are
 * hidden one after another, and shown again in the reverse order.
 *
 * Paths (hidden_path.h) find wider ranges and further members of a class. These take effect in
 * hiding_update(), so the view is constant during a search. Until then it is *stale*, and the
 * search proves nothing.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_HIDING_H
#define CAIRN_SEARCH_SYMBOLIC_HIDING_H

#include "search/symbolic/abstraction.h"

/* The most values among which a path may guess, as for an index. A range with more is widened.
 */
enum { HIDING_MAX_VALUES = 64 };

struct hidden_group {
  const struct ts_variable *variable; /* the first */
  struct interval initial, type;      /* the range of its initial values, and of all */
  struct interval range, found;       /* the one in effect; the one with the new values */
  int64_t limit;                      /* the largest constant with which it was compared */
  uint32_t n_restarts;                /* that its range has caused */
  uint32_t class;                     /* 0 if it is visible; classes count from 1 */
  uint32_t refused_as; /* the class that it has begun, and that was shown again; or 0 */
  bool is_seed;        /* it has begun its class */
  bool joins;          /* it is visible, but was given a hidden value */
};

struct hiding {
  struct state_view view;
  const struct ts_stepper *stepper;
  const int32_t *initial; /* by cell */
  struct arena *arena;
  struct hidden_group *group, **of_cell; /* a cell that cannot be hidden has NULL */
  uint32_t n_groups, n_classes;
  uint32_t first_width; /* the values of the seed of class 1 */
  bool is_stale;
};

/* At first, nothing is hidden. */
struct hiding *hiding_open(const struct ts_stepper *, const int32_t *initial, struct arena *);
/* Hides the group with the most values, if it has at least so many, and not far fewer than the
 * first class. A group that was refused is tried again only with other classes before it. */
bool hiding_add_class(struct hiding *, const struct cell_usage *, uint32_t values);
/* Shows the last class again, and refuses its seed. */
void hiding_drop_class(struct hiding *);
/* Applies what the paths have found. True if it was stale. If that restarts a search, ranges
 * are widened sooner. */
bool hiding_update(struct hiding *, bool restarts);

/* These two may make it stale. */
void hiding_note_values(struct hiding *, struct hidden_group *, struct interval);
void hiding_note_flow(struct hiding *, struct hidden_group *);

/* Names the hidden groups. */
const struct search_abstracted *hiding_describe(const struct hiding *);

static inline bool hiding_hides(const struct hiding *h, uint32_t cell) {
  return h->of_cell[cell] != NULL && h->of_cell[cell]->class != 0;
}

#endif
