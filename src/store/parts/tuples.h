/* tuples.h - an array of bit-packed tuples of component numbers, indexed by id.
 *
 * A field has as many bits as its largest number so far needs. When a number outgrows its
 * field, a new epoch starts: later tuples have the wider field, and earlier ones stay as they
 * are. Ids ascend, so a tuple's epoch follows from its id. There are at most as many epochs as
 * a tuple has bits, and nothing is ever rewritten.
 *
 * Callers hold a "working tuple": an array of words in the layout of the last epoch.
 */
#ifndef CAIRN_STORE_PARTS_TUPLES_H
#define CAIRN_STORE_PARTS_TUPLES_H

#include "base/budget.h"
#include "base/prefetch.h"
#include "base/sink.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>

struct tuples_epoch {
  uint64_t first;  /* id of its first tuple */
  uint64_t offset; /* where its first tuple begins in the data */
  uint32_t bytes;  /* the size of each tuple */
};

struct tuples_field {
  uint32_t at, width; /* first bit, and number of bits */
};

struct tuples_ones { /* the mask of a field in a tuple of two words */
  uint64_t word[2];
};

struct tuples {
  struct budget *budget;
  uint32_t fields;
  uint64_t n;
  uint8_t *data; /* all tuples */
  uint64_t end, capacity;
  struct tuples_epoch *epoch;
  uint8_t *width; /* bits of each field, by epoch; at most 32 */
  uint32_t epochs, epoch_capacity;
  struct tuples_epoch last;   /* a copy of the last epoch */
  struct tuples_field *field; /* the fields of the last epoch */
  struct tuples_ones *ones;   /* the fields' masks, for tuples of at most TUPLES_PAIR words */
  uint32_t words;             /* the length of a working tuple */
  uint64_t mask;              /* the used bits of its last word */
};

/* False if the budget is exhausted; there is then nothing to close. */
[[nodiscard]] bool tuples_open(struct tuples *, struct budget *, uint32_t fields);
void tuples_close(struct tuples *);
/* Bytes taken from the budget, and bytes in use. */
uint64_t tuples_reserved(const struct tuples *);
uint64_t tuples_used(const struct tuples *);

/* The words to allocate for a working tuple, enough for any epoch. */
static inline size_t tuples_max_words(const struct tuples *t) {
  return (size_t)t->fields / 2 + 3;
}

/* Starts an epoch with fields of at least these widths. Working tuples become invalid. False,
 * and nothing changes, if memory ran out. */
[[nodiscard]] bool tuples_begin(struct tuples *, const uint8_t *width);
/* Reserves memory for one more tuple; false if memory ran out. There must be an epoch. */
[[nodiscard]] bool tuples_reserve(struct tuples *);
/* Computes `ones` from `field`. */
void tuples_find_ones(struct tuples *);
/* Appends a tuple, after tuples_reserve(). */
void tuples_add(struct tuples *, const uint64_t *tuple);

/* Unpacks a tuple: field k goes to number[position[k]]. */
void tuples_numbers(const struct tuples *, uint64_t id, const uint32_t *position,
                    uint32_t *number);
/* Loads a tuple of an earlier epoch in the layout of the last one. */
void tuples_load_old(const struct tuples *, uint64_t id, uint64_t *tuple);

/* See arrays/save.h. */
void tuples_save(const struct tuples *, struct sink *);
bool tuples_restore(struct tuples *, struct sink *);

/* A description of the first broken invariant, or NULL. */
const char *tuples_check(const struct tuples *);

static inline bool tuples_is_last(const struct tuples *t, uint64_t id) {
  return __builtin_expect(id >= t->last.first, 1);
}

/* The address of a tuple of the last epoch. */
static inline const uint8_t *tuples_at(const struct tuples *t, uint64_t id) {
  assert(tuples_is_last(t, id));
  return t->data + t->last.offset + (id - t->last.first) * t->last.bytes;
}

/* Prefetches a tuple if it belongs to the last epoch. */
static inline void tuples_prefetch(const struct tuples *t, uint64_t id) {
  if (!tuples_is_last(t, id))
    return;
  const uint8_t *at = tuples_at(t, id);
  prefetch_read(at);
  prefetch_read(at + t->last.bytes - 1);
}

/* Loads a working tuple, followed by a zero word. */
static inline void tuples_load(const struct tuples *t, uint64_t id, uint64_t *tuple) {
  assert(id < t->n);
  tuple[t->words] = 0;
  if (!tuples_is_last(t, id)) {
    tuples_load_old(t, id, tuple);
    return;
  }
  const uint8_t *at = tuples_at(t, id);
  for (uint32_t i = 0; i < t->words; i++)
    memcpy(&tuple[i], at + 8 * i, sizeof *tuple);
  tuple[t->words - 1] &= t->mask;
}

/* Most tuples have at most this many words, and are handled in registers. Below, `scratch` is a
 * buffer for one working tuple. */
#define TUPLES_PAIR 2u
typedef unsigned __int128 tuples_pair;

static inline tuples_pair tuples_as_pair(const uint64_t *tuple) {
  return tuple[0] | (tuples_pair)tuple[1] << 64;
}

static inline tuples_pair tuples_load_pair(const struct tuples *t, uint64_t id,
                                           uint64_t *scratch) {
  assert(t->words <= TUPLES_PAIR);
  uint64_t low, high;
  if (!tuples_is_last(t, id)) {
    tuples_load_old(t, id, scratch);
    return tuples_as_pair(scratch);
  }
  const uint8_t *at = tuples_at(t, id);
  memcpy(&low, at, sizeof low);
  if (t->words < TUPLES_PAIR)
    return low & t->mask;
  memcpy(&high, at + sizeof low, sizeof high);
  return low | (tuples_pair)(high & t->mask) << 64;
}

/* A mask of the field's width. */
static inline uint64_t tuples_ones(struct tuples_field field) {
  return (UINT64_C(1) << field.width) - 1;
}

static inline uint32_t tuples_pair_get(tuples_pair tuple, struct tuples_field field) {
  return (uint32_t)((uint64_t)(tuple >> field.at % 128) & tuples_ones(field));
}

/* Reads a field of a working tuple. */
static inline uint32_t tuples_get(const uint64_t *tuple, struct tuples_field field) {
  const uint64_t *word = tuple + field.at / 64;
  uint32_t from = field.at % 64;
  uint64_t bits = word[0] >> from | word[1] << 1 << (63 - from);
  return (uint32_t)(bits & tuples_ones(field));
}

/* Sets a field, which must be 0. */
static inline void tuples_set(uint64_t *tuple, struct tuples_field field, uint32_t number) {
  uint64_t *word = tuple + field.at / 64;
  uint32_t from = field.at % 64;
  word[0] |= (uint64_t)number << from;
  word[1] |= (uint64_t)number >> 1 >> (63 - from);
}

static inline void tuples_clear(uint64_t *tuple, struct tuples_field field) {
  uint64_t *word = tuple + field.at / 64, mask = tuples_ones(field);
  uint32_t from = field.at % 64;
  word[0] &= ~(mask << from);
  word[1] &= ~(mask >> 1 >> (63 - from));
}

/* Whether the stored tuple `id` equals this working tuple. */
static inline bool tuples_same(const struct tuples *t, uint64_t id, const uint64_t *tuple,
                               uint64_t *scratch) {
  uint64_t differs = 0;
  tuples_load(t, id, scratch);
  for (uint32_t i = 0; i < t->words; i++)
    differs |= scratch[i] ^ tuple[i];
  return differs == 0;
}

#endif
