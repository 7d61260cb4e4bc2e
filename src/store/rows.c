/* rows.c - allocates and saves batches of successors. See rows.h.
 *
 * The rows and all their arrays are in one block that is allocated once, so the main loop
 * allocates nothing per state.
 */
#include "store/rows.h"

#include <assert.h>

uint32_t rows_batch_size(const struct ts_shape *shape) {
  enum { MAX_ROWS = 112, MIN_ROWS = 32, BYTES = 48 << 10 };
  uint32_t stride = ts_stride(shape);
  uint32_t rows = stride == 0 ? MAX_ROWS : BYTES / stride;
  return rows < MIN_ROWS ? MIN_ROWS : MIN_OF(MAX_ROWS, rows);
}

uint32_t rows_max_events(const struct ts_shape *shape) {
  enum { MAX_ROWS = 128 };
  uint32_t n = shape->max_events;
  return n < 1 ? 1 : MIN_OF(MAX_ROWS, n);
}

/* Takes `bytes` from the block, keeping the 64-byte alignment that vector instructions
 * prefer. */
static void *carve(uint8_t **at, size_t bytes) {
  uint8_t *piece = *at;
  *at += (bytes + 63) & ~(size_t)63;
  return piece;
}

size_t rows_bytes(const struct ts_shape *shape, uint32_t capacity) {
  /* WORDS of the ARRAYS carved below have 64-bit items. Each array may need padding. */
  enum { WORDS = 6, ARRAYS = 9 };
  const size_t per_row =
      ts_stride(shape) + sizeof(struct ts_edge) + WORDS * sizeof(uint64_t) + 1;
  return capacity * per_row + ARRAYS * (size_t)64;
}

bool rows_open(struct rows *rows, const struct ts_shape *shape, struct budget *budget,
               uint32_t capacity) {
  const size_t stride = ts_stride(shape), n = capacity, bytes = rows_bytes(shape, capacity);
  uint8_t *at = budget_map(budget, BUDGET_OPEN, bytes, false);
  if (at == NULL)
    return false;
  *rows = (struct rows){.bytes = bytes};
  rows->batch.rows = carve(&at, n * stride);
  rows->batch.edge = carve(&at, n * sizeof *rows->batch.edge);
  rows->raw = carve(&at, n * sizeof(uint64_t));
  rows->hash = carve(&at, n * sizeof(uint64_t));
  rows->parent = carve(&at, n * sizeof(uint64_t));
  rows->ref = carve(&at, n * sizeof(uint64_t));
  rows->number = carve(&at, n * sizeof(uint64_t));
  rows->pred = carve(&at, n * sizeof(uint64_t));
  rows->answer = carve(&at, n);
  assert(at <= rows->batch.rows + bytes);
  rows->batch.stride = stride;
  rows->batch.capacity = capacity;
  return true;
}

void rows_close(struct rows *rows, struct budget *budget) {
  if (rows->batch.rows != NULL)
    budget_unmap(budget, BUDGET_OPEN, rows->batch.rows, rows->bytes);
  *rows = (struct rows){0};
}

void rows_serialize(struct rows *rows, struct sink *sink) {
  assert(rows->batch.n <= rows->batch.capacity);
  uint64_t n = rows->batch.n;
  uint64_t *const word[] = {rows->raw, rows->hash,   rows->parent,
                            rows->ref, rows->number, rows->pred};
  sink_pass_count(sink, &n, rows->batch.capacity);
  rows->batch.n = (uint32_t)n;
  sink_pass(sink, rows->batch.rows, n * rows->batch.stride);
  sink_pass(sink, rows->batch.edge, n * sizeof *rows->batch.edge);
  for (uint32_t i = 0; i < COUNT_OF(word); i++)
    sink_pass(sink, word[i], n * sizeof *word[i]);
  sink_pass(sink, rows->answer, n);
}
