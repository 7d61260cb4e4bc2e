/* before.c - lists and counts the predecessors of a state. See before.h.
 *
 * State forgetting needs only the number of incoming events, which ts_code.n_predecessors()
 * gives without listing them. Counting states is harder, because two events may come from the
 * same state. The model may be able to do it with products of value sets (ts_code.n_sources()).
 * Otherwise the rows are listed, and a small hash table finds the duplicates.
 */
#include "ts/before.h"

#include <string.h>

/* Makes one call of the model's predecessor function, and returns its status. */
static int32_t fill_once(struct list *list, const struct ts *ts, const uint8_t *state,
                         uint32_t length, enum predecessors_kind kind,
                         struct ts_event *cursor) {
  const struct ts_code *code = ts_code(ts);
  return kind == PREDECESSORS_ALL
             ? code->all_predecessors(ts, state, length, cursor, &list->batch)
             : code->predecessors(ts, state, length, cursor, &list->batch);
}

bool predecessors_list_some(struct list *list, const struct ts *ts, const uint8_t *state,
                            uint32_t length, enum predecessors_kind kind) {
  struct ts_event cursor = {0, 0};
  list->batch.n = 0;
  const bool known = fill_once(list, ts, state, length, kind, &cursor) != TS_UNKNOWN;
  list->batch.n = known ? list->batch.n : 0;
  return known;
}

enum predecessors_status predecessors_list(struct list *list, const struct ts *ts,
                                           const uint8_t *state, uint32_t length,
                                           enum predecessors_kind kind) {
  struct ts_event cursor = {0, 0};
  list->batch.n = 0;
  for (;;) {
    const int32_t more = fill_once(list, ts, state, length, kind, &cursor);
    if (more != TS_MORE)
      return more == TS_DONE ? PREDECESSORS_OK : PREDECESSORS_UNKNOWN;
    if (!list_grow(list))
      return PREDECESSORS_NO_MEMORY;
  }
}

static uint64_t hash_of(const uint8_t *row, uint64_t bytes) {
  uint64_t hash = bytes;
  for (uint64_t i = 0; i < bytes; i += 8) {
    uint64_t word;
    memcpy(&word, row + i, sizeof word);
    hash = (hash ^ word) * UINT64_C(0x9E3779B97F4A7C15);
    hash ^= hash >> 32;
  }
  return hash;
}

/* Stores the number of distinct rows in *n. False if the budget is exhausted. A table entry is
 * 1 + the index of a row, or 0 if it is free. Unlike base's, the table is allocated only once,
 * since this runs for each state of a search. */
static bool count_distinct(const struct list *list, uint32_t *n) {
  const struct ts_batch *batch = &list->batch;
  uint64_t size = 8;
  while (size < 2 * (uint64_t)batch->n)
    size *= 2;
  uint32_t *table = budget_alloc(list->budget, BUDGET_OTHER, size * sizeof *table);
  *n = 0;
  for (uint32_t i = 0; i < batch->n && table != NULL; i++) {
    const uint8_t *row = list_row(list, i);
    uint64_t at = hash_of(row, batch->stride) & (size - 1);
    while (table[at] != 0 && memcmp(list_row(list, table[at] - 1), row, batch->stride) != 0)
      at = (at + 1) & (size - 1);
    *n += table[at] == 0 ? 1 : 0;
    table[at] = i + 1;
  }
  if (table == NULL)
    return false;
  budget_free(list->budget, BUDGET_OTHER, table, size * sizeof *table);
  return true;
}

enum predecessors_status predecessors_count(struct list *list, const struct ts *ts,
                                            const uint8_t *state, uint32_t length,
                                            enum predecessors_kind kind,
                                            struct predecessors_totals *out) {
  const struct ts_code *code = ts_code(ts);
  uint32_t n;
  *out = (struct predecessors_totals){0, 0, false};
  if (code->n_sources != NULL && code->n_sources(ts, state, length, kind == PREDECESSORS_ALL,
                                                 &out->states, &out->events) != 0)
    return PREDECESSORS_OK;
  const enum predecessors_status status = predecessors_list(list, ts, state, length, kind);
  if (status != PREDECESSORS_OK)
    return status;
  if (!count_distinct(list, &n))
    return PREDECESSORS_NO_MEMORY;
  *out = (struct predecessors_totals){n, list->batch.n, true};
  return PREDECESSORS_OK;
}
