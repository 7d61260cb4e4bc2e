/* recorder.h - a path (stepper.h) that records what it has learned about each cell, and what it
 * does to it. */
#ifndef CAIRN_TS_RECORDER_H
#define CAIRN_TS_RECORDER_H

#include "ts/stepper.h"

#define RECORDER_EXACT INT64_MIN

struct recorder_access {
  int32_t low, high; /* the range of the cell's old value */
  int32_t by;        /* the cell's new value if is_set, else what is added */
  bool is_set, is_touched;
};

struct recorder {
  struct stepper_path path; /* the user sets `choose` and `execute` */
  /* The old value of a cell. Only whether it reaches `bound` matters, unless that is
   * RECORDER_EXACT. NULL: it is in `cells`. */
  int32_t (*sample)(struct recorder *, uint32_t cell, int64_t bound);
  const int32_t *cells;
  const bool *is_variable; /* by cell; reads of the others use `cells` and are not recorded */
  struct recorder_access *access; /* by cell */
  uint32_t *touched, n_touched;
};

void recorder_open(struct recorder *, const struct ts_stepper *, struct arena *);
/* Forgets the last path. */
void recorder_clear(struct recorder *);

/* The new value of a touched cell. */
static inline int32_t recorder_result(const struct recorder_access *a, int32_t old) {
  return a->is_set ? a->by : (int32_t)((uint32_t)old + (uint32_t)a->by);
}

static inline bool recorder_has_read(const struct recorder_access *a) {
  return a->low != INT32_MIN || a->high != INT32_MAX;
}

#endif
