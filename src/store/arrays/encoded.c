/* encoded.c - starts, widens, frees and saves the blocks of encoded states. See encoded.h.
 *
 * Blocks lie back to back in segments. A block that does not fit into the rest of a segment
 * starts the next one.
 */
#include "store/arrays/encoded.h"

#include "store/arrays/save.h"

#include <assert.h>

void encoded_init(struct encoded *e, uint32_t max_bytes, struct budget *budget) {
  assert(max_bytes >> ENCODED_SIZE_BITS == 0);
  *e = (struct encoded){0};
  segments_init(&e->data, budget, BUDGET_STORE, 1, (uint64_t)ENCODED_BLOCK * max_bytes);
  segments_init(&e->blocks, budget, BUDGET_STORE, sizeof(uint64_t), ENCODED_BLOCK);
}

void encoded_free(struct encoded *e) {
  segments_free(&e->data);
  segments_free(&e->blocks);
}

/* The offset after the last block. */
static uint64_t end_of(const struct encoded *e) {
  return e->start + (uint64_t)ENCODED_BLOCK * e->bytes;
}

static uint64_t n_blocks(const struct encoded *e) {
  return (e->n + ENCODED_BLOCK - 1) / ENCODED_BLOCK;
}

/* The states that the block holds already are moved apart, the last one first. */
bool encoded_extend(struct encoded *e, uint32_t bytes) {
  const uint32_t held = e->n % ENCODED_BLOCK;
  uint64_t start = held == 0 ? end_of(e) : e->start;
  bytes = MAX_OF(bytes, e->bytes);
  if (segments_next(&e->data, start) - start < (uint64_t)ENCODED_BLOCK * bytes)
    start = segments_next(&e->data, start);
  assert(segments_next(&e->data, start) - start >= (uint64_t)ENCODED_BLOCK * bytes);
  uint8_t *item = segments_reserve(&e->blocks, e->n / ENCODED_BLOCK);
  uint8_t *at = item == NULL ? NULL : segments_reserve(&e->data, start);
  if (at == NULL)
    return false;
  for (size_t i = held; i-- > 0;) {
    memmove(at + i * bytes, e->at + i * e->bytes, e->bytes);
    memset(at + i * bytes + e->bytes, 0, bytes - e->bytes);
  }
  const uint64_t block = start << ENCODED_SIZE_BITS | bytes;
  memcpy(item, &block, sizeof block);
  e->start = start;
  e->at = at;
  e->bytes = bytes;
  return true;
}

void encoded_release(struct encoded *e, uint64_t i) {
  assert(i / ENCODED_BLOCK < n_blocks(e));
  uint64_t block;
  memcpy(&block, segments_at(&e->blocks, i / ENCODED_BLOCK), sizeof block);
  segments_release(&e->data, block >> ENCODED_SIZE_BITS);
  segments_release(&e->blocks, i / ENCODED_BLOCK);
}

uint64_t encoded_used(const struct encoded *e) {
  return end_of(e) + n_blocks(e) * e->blocks.item;
}

uint64_t encoded_reserved(const struct encoded *e) {
  return e->data.reserved + e->blocks.reserved;
}

void encoded_save(const struct encoded *e, struct sink *sink) {
  sink_section(sink, "encoded");
  sink_put_number(sink, e->n);
  sink_put_number(sink, e->start);
  sink_put_number(sink, e->bytes);
  segments_save(&e->data, sink, end_of(e));
  segments_save(&e->blocks, sink, n_blocks(e));
}

bool encoded_load(struct encoded *e, uint32_t max_bytes, struct sink *sink) {
  assert(e->n == 0);
  sink_section(sink, "encoded");
  e->n = sink_take_count(sink, SAVE_MAX_COUNT);
  e->start = sink_take_count(sink, SAVE_MAX_COUNT);
  e->bytes = (uint32_t)sink_take_count(sink, max_bytes);
  if (!segments_load(&e->data, sink, end_of(e)) ||
      !segments_load(&e->blocks, sink, n_blocks(e)))
    return false;
  e->at = e->bytes == 0 ? NULL : segments_reserve(&e->data, e->start);
  return e->bytes == 0 || e->at != NULL;
}
