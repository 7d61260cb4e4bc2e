/* walk.h - replays trails, in a small batch of scratch rows. */
#ifndef CAIRN_SEARCH_ERROR_WALK_H
#define CAIRN_SEARCH_ERROR_WALK_H

#include "search/core.h"

/* The batch has WALK_ROWS rows, followed by two for the current state and its successor. */
enum { WALK_ROWS = 16, WALK_PARENT = WALK_ROWS, WALK_CHILD, WALK_ALL_ROWS };

static inline uint8_t *walk_row(const struct ts_batch *walk, uint32_t i) {
  return walk->rows + i * walk->stride;
}

/* Allocates the batch and the two extra rows. False if the budget is exhausted. */
[[nodiscard]] bool walk_open(struct ts_batch *walk, size_t *bytes, const struct ts_shape *,
                             struct budget *);
void walk_close(struct ts_batch *walk, size_t bytes, struct budget *);
/* Allocates worker.walk early, while memory is available. False if the budget is exhausted. */
[[nodiscard]] bool worker_open_walk(struct worker *);
void worker_close_walk(struct worker *);

/* Like search_walk_open(), but borrows the two extra rows of a batch, and does not mark the
 * memory of embedded C. The walk need not be closed. */
void walk_begin(struct search_walk *, const struct ts *, const struct search_trail *,
                const struct ts_batch *rows);

#endif
