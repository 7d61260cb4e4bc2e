/* segments.h - a growing array whose items never move.
 *
 * The items are spread over separately allocated segments, which get larger as the array does.
 * With n = i + 2^shift for item i, each range 2^k <= n < 2^(k+1) is divided into 16 equal
 * segments. So at most about a sixteenth of the memory is unused, and the segment follows from
 * the leading bits of n. Segments are allocated on demand, in any order, and start as zeros.
 * SEGMENTS_SLACK bytes after an item may be read and written too, which allows whole-word
 * accesses.
 */
#ifndef CAIRN_STORE_ARRAYS_SEGMENTS_H
#define CAIRN_STORE_ARRAYS_SEGMENTS_H

#include "base/budget.h"

#include <assert.h>

#define SEGMENTS_PARTS 4u /* log2 of the segments per doubling */
#define SEGMENTS_SLACK 8u
#define SEGMENTS_MAX   (48u << SEGMENTS_PARTS)

struct segments {
  struct budget *budget;
  enum budget_purpose purpose;
  uint32_t item;  /* bytes */
  uint32_t shift; /* log2 of the number of items in the first 16 segments together */
  uint64_t first; /* 2^shift */
  uint32_t bias;  /* subtracted so that segments are numbered from 0 */
  /* Bytes taken from the budget. */
  uint64_t reserved;
  uint8_t *base[SEGMENTS_MAX]; /* NULL: not allocated */
};

struct segments_position {
  uint32_t segment;
  uint64_t offset, items; /* the item's index in the segment, and the segment's length */
};

/* Allocates nothing. Each segment will have at least `min_bytes` bytes. */
void segments_init(struct segments *, struct budget *, enum budget_purpose, uint32_t item,
                   uint64_t min_bytes);
void segments_free(struct segments *);

/* Frees the segments before the one that holds item i. */
void segments_release(struct segments *, uint64_t i);

/* The address of item i, whose segment is allocated if necessary. NULL if memory ran out. */
uint8_t *segments_reserve(struct segments *, uint64_t i);

static inline struct segments_position segments_position(const struct segments *s, uint64_t i) {
  uint64_t n = i + s->first;
  uint32_t cut = (63u ^ (uint32_t)__builtin_clzll(n)) - SEGMENTS_PARTS;
  uint64_t part = n >> cut; /* the leading one and the next four bits */
  return (struct segments_position){(uint32_t)part + (cut << SEGMENTS_PARTS) - s->bias,
                                    n - (part << cut), UINT64_C(1) << cut};
}

/* The address of item i, whose segment must exist. */
static inline uint8_t *segments_at(const struct segments *s, uint64_t i) {
  struct segments_position place = segments_position(s, i);
  assert(s->base[place.segment] != NULL);
  return s->base[place.segment] + place.offset * s->item;
}

/* The first item of the segment after that of item i. */
static inline uint64_t segments_next(const struct segments *s, uint64_t i) {
  struct segments_position place = segments_position(s, i);
  return i - place.offset + place.items;
}

static inline bool segments_has(const struct segments *s, uint64_t i) {
  return s->base[segments_position(s, i).segment] != NULL;
}

#endif
