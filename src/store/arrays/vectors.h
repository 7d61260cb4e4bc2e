/* vectors.h - an array of packed states, indexed by id, in memory that never moves.
 *
 * If states have a fixed length, the address follows from the id. Short states of varying
 * length are padded to the maximum, which most states of most models reach anyway. Long or
 * sparsely packed states are stored back to back; then the offset of every sixteenth state is
 * recorded, and each state's distance from that offset, in two bytes if these suffice.
 */
#ifndef CAIRN_STORE_ARRAYS_VECTORS_H
#define CAIRN_STORE_ARRAYS_VECTORS_H

#include "store/arrays/segments.h"
#include "ts/pack.h"

#include <assert.h>
#include <string.h>

#define VECTORS_BLOCK 16u /* states per recorded offset */

struct vectors {
  const struct pack *pack;
  uint32_t bytes;   /* size of a packed state; the maximum if sizes vary */
  uint32_t header;  /* leading bytes that give a state's size; 0: fixed length */
  bool fixed;       /* every state takes `bytes` bytes */
  uint8_t distance; /* size of a distance: 2 or 4 */
  uint64_t n;
  uint64_t end;            /* first unused item of `data` */
  uint8_t *at;             /* the address of item `end` */
  uint64_t left;           /* items from there to the end of the segment */
  uint8_t *block_offsets;  /* the item of `offsets` for the block being filled */
  struct segments data;    /* items are states if `fixed`, otherwise bytes */
  struct segments offsets; /* per block: an 8-byte offset into `data`, then the distances */
};

void vectors_init(struct vectors *, const struct pack *, struct budget *);
void vectors_free(struct vectors *);

/* Slow path of vectors_reserve(): starts a new segment or block. */
bool vectors_extend(struct vectors *, uint32_t bytes);

/* The address for the next state, with `bytes` + 8 writable bytes; NULL if memory ran out.
 * vectors_commit() then adds the state, with id n. */
static inline uint8_t *vectors_reserve(struct vectors *v, uint32_t bytes) {
  bool fits = v->fixed ? v->left > 0 : v->left >= bytes && v->n % VECTORS_BLOCK != 0;
  return __builtin_expect(fits, 1) || vectors_extend(v, bytes) ? v->at : NULL;
}

void vectors_commit_distance(struct vectors *);

static inline void vectors_commit(struct vectors *v, uint32_t bytes) {
  assert(v->left >= (v->fixed ? 1 : bytes));
  if (!v->fixed)
    vectors_commit_distance(v);
  v->end += v->fixed ? 1 : bytes;
  v->left -= v->fixed ? 1 : bytes;
  v->at += v->fixed ? v->bytes : bytes;
  v->n++;
}

/* Writes a packed state to a reserved address. It may write whole words, since nothing follows
 * it yet. */
static inline void vectors_write(uint8_t *at, const uint8_t *packed, uint32_t bytes) {
  enum { LONG = 128 };
  if (__builtin_expect(bytes > LONG, 0))
    memcpy(at, packed, bytes);
  for (uint32_t i = 0; i < bytes && bytes <= LONG; i += 8)
    memcpy(at + i, packed + i, 8);
}

/* Frees the segments that hold only states before id i. Those states must not be read again. */
void vectors_release(struct vectors *, uint64_t i);

uint64_t vectors_used(const struct vectors *);
uint64_t vectors_reserved(const struct vectors *);

static inline const uint8_t *vectors_at(const struct vectors *v, uint64_t i) {
  if (v->fixed)
    return segments_at(&v->data, i);
  const uint8_t *block = segments_at(&v->offsets, i / VECTORS_BLOCK);
  const uint8_t *distance = block + 8 + i % VECTORS_BLOCK * v->distance;
  uint64_t start;
  uint32_t wide;
  uint16_t narrow;
  memcpy(&start, block, sizeof start);
  if (v->distance == sizeof wide) {
    memcpy(&wide, distance, sizeof wide);
    return segments_at(&v->data, start + wide);
  }
  memcpy(&narrow, distance, sizeof narrow);
  return segments_at(&v->data, start + narrow);
}

static inline bool vectors_equal(const uint8_t *a, const uint8_t *b, uint32_t n) {
  uint64_t x, y;
  uint32_t u, w, i = 0;
  if (n >= 8) {
    for (; i + 8 < n; i += 8) {
      memcpy(&x, a + i, 8);
      memcpy(&y, b + i, 8);
      if (x != y)
        return false;
    }
    memcpy(&x, a + n - 8, 8);
    memcpy(&y, b + n - 8, 8);
    return x == y;
  }
  if (n < 4) {
    while (i < n && a[i] == b[i])
      i++;
    return i == n;
  }
  memcpy(&u, a, 4);
  memcpy(&w, b, 4);
  if (u != w)
    return false;
  memcpy(&u, a + n - 4, 4);
  memcpy(&w, b + n - 4, 4);
  return u == w;
}

/* Whether state i equals this packed state. */
static inline bool vectors_same(const struct vectors *v, uint64_t i, const uint8_t *packed,
                                uint32_t bytes) {
  assert(i < v->n);
  assert(bytes >= v->header);
  const uint8_t *at = vectors_at(v, i);
  /* Compare the headers first: a shorter state may be at the end of its segment. */
  return vectors_equal(at, packed, v->header) &&
         vectors_equal(at + v->header, packed + v->header, bytes - v->header);
}

#endif
