/* skip_set.h - the rows of a batch that a reduced set leaves out. Part of choose.c. */
#ifndef CAIRN_SEARCH_REDUCE_SKIP_SET_H
#define CAIRN_SEARCH_REDUCE_SKIP_SET_H

#include "search/core.h"

#include "base/bits.h"

static inline bool has_skipped_action(const struct rows *rows, uint32_t i,
                                      const uint64_t *skip) {
  return skip != NULL && bits_test(skip, rows->batch.edge[i].event.action);
}

/* The rows from `from` on that a choice skips: those whose action is in `actions`, or, if that
 * is NULL, row from + i for each bit i of `rows`. */
struct skip_set {
  const uint64_t *actions;
  uint64_t rows;
};

static inline bool is_skipped(const struct rows *rows, uint32_t from, uint32_t i,
                              const struct skip_set *skipped) {
  return skipped->actions != NULL ? has_skipped_action(rows, i, skipped->actions)
                                  : skipped->rows >> (i - from) % REDUCTION_MAX_EVENTS & 1;
}

static void remove_skipped(struct rows *rows, uint32_t from, const struct skip_set *skipped) {
  uint32_t kept = from;
  for (uint32_t i = from; i < rows->batch.n; i++)
    if (!is_skipped(rows, from, i, skipped))
      rows_move(rows, kept++, i);
  rows->batch.n = kept;
}

#endif
