/* saturate.h - computes the states that a set reaches, by saturation.
 *
 * A set is *closed*, or saturated, if it is learned (learn.h) and contains its own images under
 * the moves of its level and all lower ones; on level 0, also under `timeout`. Saturation
 * closes the children of a node before it fires the moves of the node's level. It keeps one
 * frame per level instead of recursing, so it can pause, and the garbage collector can find its
 * sets.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_SATURATE_H
#define CAIRN_SEARCH_SYMBOLIC_SATURATE_H

#include "search/symbolic/learn.h"

/* How a child of a frame has grown. */
struct growth {
  int32_t value;
  dd before, after; /* the child with the new states, and its closure */
  /* The new states are an image of `source`, which is the child of `source_value` or, for
   * `timeout`, a set of level 0. DD_EMPTY: they are from the frame's start. */
  dd source, relation;
  int32_t source_value;
  uint32_t source_level;
  bool is_first; /* it is the first growth for this value */
};

struct saturation {
  struct learner *learner;
  /* NULL, or a state at which to end. The frames on the path to it then log their growth. */
  const int32_t *goal;
  struct growth *log;
  uint64_t n_log, log_capacity;
  uint32_t base, depth; /* the level of the first frame, and the number of frames */
  uint32_t turns;
  bool has_goal;
  dd result; /* once the depth is 0 */
  dd stuck;  /* reached states in which no step is executable without `timeout` */
  struct frame *frame;
};

/* Within a step, like the next two. */
void saturation_open(struct saturation *, struct learner *);
/* Works until the set is closed, the goal is found, a fault is learned, or the diagrams have
 * done this much work in all. */
void saturation_continue(struct saturation *, uint64_t work);
/* The states reached so far from a set of level 0. */
dd saturation_reached(struct saturation *);

void saturation_begin(struct saturation *, uint32_t level, dd start);
/* Where the log of the frame on this level begins. */
uint64_t saturation_log_start(const struct saturation *, uint32_t level);
void saturation_roots(struct saturation *);
/* For a set of level 0, without a goal. */
void saturation_archive(struct saturation *, struct archive *);
void saturation_close(struct saturation *);

#endif
