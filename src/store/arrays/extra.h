/* extra.h - the opaque bits that a store keeps for the search, in an array indexed by id.
 *
 * Each state takes whole bytes. No memory is allocated if the search wants no bits.
 */
#ifndef CAIRN_STORE_ARRAYS_EXTRA_H
#define CAIRN_STORE_ARRAYS_EXTRA_H

#include "store/arrays/save.h"

#include <assert.h>
#include <string.h>

struct extra {
  struct segments segments;
  uint32_t bits; /* per state, at most 64 */
};

/* Allocates nothing. */
static inline void extra_init(struct extra *e, struct budget *budget, uint32_t bits) {
  assert(bits <= 64);
  e->bits = bits;
  segments_init(&e->segments, budget, BUDGET_STORE, bits == 0 ? 1 : (bits + 7) / 8, 1024);
}

static inline void extra_free(struct extra *e) {
  segments_free(&e->segments);
}

/* Allocates the bits of a state, which start as zero. False if memory ran out. */
[[nodiscard]] static inline bool extra_reserve(struct extra *e, uint64_t id) {
  return e->bits == 0 || segments_reserve(&e->segments, id) != NULL;
}

/* One and two bytes, the sizes of counters, are special cases here and in extra_set(). A
 * memcpy() of variable length is a call whose result is slow to read back, and a pseudo-root
 * search uses counters on its hot path. */
static inline uint64_t extra_get(const struct extra *e, uint64_t id) {
  if (e->bits == 0)
    return 0;
  const uint8_t *at = segments_at(&e->segments, id);
  if (e->bits <= 16)
    return e->bits <= 8 ? at[0] : at[0] | (uint64_t)at[1] << 8;
  uint64_t bits;
  memcpy(&bits, at, sizeof bits); /* may read into SEGMENTS_SLACK */
  return bits & UINT64_MAX >> (64 - e->bits);
}

static inline void extra_set(struct extra *e, uint64_t id, uint64_t bits) {
  assert(e->bits == 64 || bits >> e->bits == 0);
  if (e->bits == 0)
    return;
  uint8_t *at = segments_at(&e->segments, id);
  if (e->bits <= 8)
    memcpy(at, &bits, 1);
  else if (e->bits <= 16)
    memcpy(at, &bits, 2);
  else
    memcpy(at, &bits, e->segments.item);
}

/* Bytes taken from the budget. extra_used() gives those that n states occupy. */
static inline uint64_t extra_reserved(const struct extra *e) {
  return e->segments.reserved;
}

static inline uint64_t extra_used(const struct extra *e, uint64_t n) {
  return e->bits > 0 ? n * e->segments.item : 0;
}

/* Saves the bits of the first n states; see save.h. */
static inline void extra_save(const struct extra *e, struct sink *sink, uint64_t n) {
  sink_expect(sink, e->bits, "has other bits for each state");
  segments_save(&e->segments, sink, e->bits > 0 ? n : 0);
}

static inline bool extra_load(struct extra *e, struct sink *sink, uint64_t n) {
  sink_expect(sink, e->bits, "has other bits for each state");
  return segments_load(&e->segments, sink, e->bits > 0 ? n : 0);
}

#endif
