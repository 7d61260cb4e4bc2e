/* list.h - a batch that grows to hold all successors of one state. */
#ifndef CAIRN_TS_LIST_H
#define CAIRN_TS_LIST_H

#include "ts/ts.h"

#include "base/budget.h"

/* Lets the limits of a search end the work on lists. All zero: nothing does. */
struct list_poll {
  int32_t (*tick)(void *context); /* as in a batch */
  void *context;
  uint64_t work;   /* expansions and events so far */
  bool is_stopped; /* `tick` asked to stop */
};

/* Takes over the tick of a search's batch, and forgets an earlier stop. */
void list_poll_begin(struct list_poll *, const struct ts_batch *);
/* Counts work, and calls the tick now and then. True if the search is to stop. */
bool list_poll_stops(struct list_poll *, uint64_t work);

struct list {
  struct ts_batch batch;
  struct budget *budget;
  struct list_poll *poll; /* may be set after list_open(), and shared by several lists */
};

/* False if the budget is exhausted. The list is then empty, and may still be freed. */
[[nodiscard]] bool list_open(struct list *, const struct ts_shape *, uint32_t capacity,
                             struct budget *);
void list_free(struct list *);

/* Replaces the contents with the successors of a state, omitting the actions in `skip`, which
 * may be NULL. Rows are first filled with noise, to expose bytes that the model fails to write.
 * False if the budget is exhausted, if the poll stops, or if the code wrongly reports a full
 * batch. */
[[nodiscard]] bool list_fill(struct list *, const struct ts *, const struct ts_code *,
                             const uint8_t *state, uint32_t length, const uint64_t *skip);

/* Doubles the capacity and keeps the contents. False if the budget is exhausted. */
[[nodiscard]] bool list_grow(struct list *);

static inline const uint8_t *list_row(const struct list *list, uint32_t i) {
  return list->batch.rows + i * list->batch.stride;
}

#endif
