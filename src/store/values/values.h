/* values.h - a compact set of 64-bit hashes, of which only the highest bits are kept.
 *
 * Values cannot be removed, except by draining the whole set. They should be uniformly
 * distributed. See values.c.
 */
#ifndef CAIRN_STORE_VALUES_VALUES_H
#define CAIRN_STORE_VALUES_VALUES_H

#include "store/values/line.h"

#include "base/budget.h"
#include "base/prefetch.h"
#include "base/sink.h"

#include <assert.h>

enum {
  VALUES_MAX_WIDTH = 64,
  VALUES_MIN_HOMES = 112,  /* two pages; at least 64, so that a slot's rest fits a word */
  VALUES_MAX_DIVISOR = 16, /* the smallest growth step is 1/16 */
  VALUES_OVERFLOW = 64
};

struct hash_set {
  struct budget *budget;
  struct line_layout layout;
  uint8_t *lines; /* homes + LINE_REACH - 1 lines */
  size_t bytes;
  uint64_t entries; /* including the overflow list */
  uint64_t grow_at; /* the number of entries at which the table counts as full */
  uint64_t kept;    /* mask of the bits that are kept */
  bool draining;    /* values_release() has been called */
  bool broken;      /* an entry was lost, so nothing more may be added */
  uint32_t n_overflow;
  uint64_t overflow[VALUES_OVERFLOW]; /* values that found no slot within reach */
};

/* False if the budget is exhausted; there is then nothing to close. */
[[nodiscard]] bool values_open(struct hash_set *, struct budget *, uint32_t width);
void values_close(struct hash_set *);

/* Adds a value that is not in the set. In all functions, `t` must be masked with `kept`. */
void values_add(struct hash_set *, uint64_t t);
/* Whether the capacity must be raised before a value is added. */
static inline bool values_is_full(const struct hash_set *v) {
  return v->entries >= v->grow_at || v->n_overflow == VALUES_OVERFLOW;
}
/* Grows the table by 1/part, with part at most VALUES_MAX_DIVISOR. False, and nothing changes,
 * if memory ran out or there would be too many homes for the width. */
[[nodiscard]] bool values_grow(struct hash_set *, uint32_t part);
/* Drops low bits until a line has a sixth more slots, in the same memory. Values may merge.
 * False, and nothing changes, if fewer than `min_width` bits would be left. */
bool values_narrow(struct hash_set *, uint32_t min_width);
/* Allows some more entries in the same memory, at the cost of speed. False at a load of 95
 * percent, or if the overflow list is full. */
bool values_overfill(struct hash_set *);

/* Iterates over the values; *cursor starts at 0. Writes at most `max` values, which must be at
 * least the slots of a line. Returns the count, or 0 at the end. */
uint32_t values_list(const struct hash_set *, uint64_t *cursor, uint64_t *t, uint32_t max);
/* Discards the values listed up to this cursor, and gradually frees their memory. Afterwards
 * the set can only be listed from there on, released further and closed. */
void values_release(struct hash_set *, uint64_t cursor);

/* A description of the first broken invariant, or NULL. */
const char *values_check(const struct hash_set *);

/* The set to load into must be freshly opened. With `fixed`, the saved width must equal its
 * own. Loading returns false if memory ran out or the file was refused. */
void values_save(const struct hash_set *, struct sink *);
[[nodiscard]] bool values_load(struct hash_set *, struct sink *, bool fixed);

static inline bool values_has(const struct hash_set *set, uint64_t t) {
  assert((t & ~set->kept) == 0);
  const struct line_layout *l = &set->layout;
  struct line_value v = line_value(l, t);
  const uint8_t *line = set->lines + v.home * LINE;
  uint64_t rest = v.remainder >> 8 << LINE_DISTANCE_BITS;
  for (uint32_t distance = 0; distance < LINE_REACH; distance++, line += LINE) {
    for (uint64_t hits = line_hits(l, line, v.remainder & 0xFF); hits; hits &= hits - 1)
      if (line_rest(l, line, (uint32_t)__builtin_ctzll(hits)) == (rest | distance))
        return true;
    if (__builtin_expect(line[LINE_COUNT] < l->slots, 1))
      return false;
  }
  for (uint32_t i = 0; i < set->n_overflow; i++)
    if (set->overflow[i] == t)
      return true;
  return false;
}

static inline void values_prefetch(const struct hash_set *set, uint64_t t) {
  prefetch_read(set->lines + line_value(&set->layout, t).home * LINE);
}

#endif
