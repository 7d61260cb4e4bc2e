/* encoded.h - an array of encoded states (ts/codec.h), in memory that rarely moves.
 *
 * An encoding only grows by trailing zeros. So the states of a block all get the size of the
 * longest, and a state's address follows from its block's. Only the last block can change.
 */
#ifndef CAIRN_STORE_ARRAYS_ENCODED_H
#define CAIRN_STORE_ARRAYS_ENCODED_H

#include "store/arrays/vectors.h"
#include "ts/codec.h"

#include <assert.h>

enum {
  ENCODED_BLOCK = 256,   /* states */
  ENCODED_SIZE_BITS = 16 /* the low bits of an item of `blocks` */
};

struct encoded {
  uint64_t n;
  /* The last block: its offset in `data`, its address, and the size of its states. */
  uint64_t start;
  uint8_t *at;
  uint32_t bytes;
  struct segments data;   /* bytes */
  struct segments blocks; /* by block: its offset, above the size of its states */
};

/* Allocates nothing. No state may be longer than `max_bytes`. */
void encoded_init(struct encoded *, uint32_t max_bytes, struct budget *);
void encoded_free(struct encoded *);

/* Slow path of encoded_reserve(): starts a block, or widens the last one. */
bool encoded_extend(struct encoded *, uint32_t bytes);

/* Reserves space for a state of this size. False if memory ran out. */
[[nodiscard]] static inline bool encoded_reserve(struct encoded *e, uint32_t bytes) {
  return __builtin_expect(e->n % ENCODED_BLOCK != 0 && bytes <= e->bytes, 1) ||
         encoded_extend(e, bytes);
}

/* Appends a state for which space was reserved. */
static inline void encoded_add(struct encoded *e, struct codec_state state) {
  assert(e->at != NULL && state.bytes <= e->bytes);
  uint8_t *at = e->at + e->n++ % ENCODED_BLOCK * e->bytes;
  vectors_write(at, state.at, state.bytes);
  if (__builtin_expect(state.bytes < e->bytes, 0))
    memset(at + state.bytes, 0, e->bytes - state.bytes);
}

static inline struct codec_state encoded_at(const struct encoded *e, uint64_t i) {
  assert(i < e->n);
  uint64_t block;
  memcpy(&block, segments_at(&e->blocks, i / ENCODED_BLOCK), sizeof block);
  const uint32_t bytes = block & ((1u << ENCODED_SIZE_BITS) - 1);
  const uint8_t *first = segments_at(&e->data, block >> ENCODED_SIZE_BITS);
  return (struct codec_state){first + i % ENCODED_BLOCK * bytes, bytes};
}

/* Whether two encodings, perhaps of different ages, are of the same state. */
static inline bool encoded_equal(struct codec_state a, struct codec_state b) {
  const struct codec_state longer = a.bytes > b.bytes ? a : b;
  uint32_t i = MIN_OF(b.bytes, a.bytes);
  if (!vectors_equal(a.at, b.at, i))
    return false;
  while (i < longer.bytes && longer.at[i] == 0)
    i++;
  return i == longer.bytes;
}

/* Frees the segments that hold only states before i. Those states must not be read again. */
void encoded_release(struct encoded *, uint64_t i);

uint64_t encoded_used(const struct encoded *);
uint64_t encoded_reserved(const struct encoded *);

/* For checkpoints. Loading returns false if memory ran out or the file was refused. */
void encoded_save(const struct encoded *, struct sink *);
[[nodiscard]] bool encoded_load(struct encoded *, uint32_t max_bytes, struct sink *);

#endif
