/* view.h - how a space (space.h) sees the states of the model, if not as they are.
 *
 * A *view* maps each state to its *image*. The space holds only images, and follows paths
 * (ts/stepper.h) from them through a *follower*, which stands between the stepper and the
 * recorder. There are two views: ranges and sets of messages (abstraction.h), and hidden data
 * (hiding.h). Images may have steps that the real states lack, so only their lack of errors
 * counts.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_VIEW_H
#define CAIRN_SEARCH_SYMBOLIC_VIEW_H

#include "ts/recorder.h"

struct interval {
  int64_t low, high;
};

struct path_request {
  const struct ts_condition *leaf; /* the condition to test; NULL: a step of the process */
  uint32_t process;
  bool timeout;
};

/* It serves one thread, and is the first member of a view's own data for a path. */
struct follower {
  struct stepper_path path; /* what the stepper sees */
  const struct ts_stepper *stepper;
  /* NULL if the stepper sees the recorder itself. */
  enum stepper_end (*follow)(struct follower *, struct path_request);
  /* Of the current path, so far. */
  struct recorder *outer;
  bool has_guessed; /* it has chosen an answer that the image does not determine */
};

struct state_view {
  struct follower *(*open_follower)(struct state_view *, struct arena *);
  /* Replaces the cells of a state by their image. False if it has none. */
  bool (*apply)(const struct state_view *, int32_t *cells);
  /* The reverse, at random. `row` has the same state as the cells. */
  void (*draw)(const struct state_view *, const uint8_t *row, int32_t *cells, uint64_t *random);
};

/* The view may be NULL, for the states as they are. */
struct follower *view_follower(struct state_view *, const struct ts_stepper *, struct arena *);
/* The recorder must be clear. */
enum stepper_end follower_follow(struct follower *, struct path_request, struct recorder *);

/* ---- for the views ---- */

/* A follower that passes `choose` and `execute` on to the recorder. */
struct follower follower_make(struct stepper_path, const struct ts_stepper *,
                              enum stepper_end (*follow)(struct follower *,
                                                         struct path_request));
/* Runs the stepper on the follower's path. */
enum stepper_end follower_run(struct follower *, struct path_request);

static inline struct stepper_path *follower_outer(const struct follower *f) {
  return &f->outer->path;
}

/* A random value of the range, often at one of its ends. */
int32_t view_draw_value(struct interval, uint64_t *random);
/* The values that the cell of a slot with bits can have. */
struct interval view_type_range(const struct ts_slot *);
/* True if the state has this cell: its variable exists, or its buffer has such a message. */
bool view_has_cell(const struct ts_shape *, const uint8_t *row, uint32_t cell);
/* True if the variable holds the model's own data: it is no location, length or the like. */
bool view_is_data(const struct ts_shape *, const struct ts_variable *);

#endif
