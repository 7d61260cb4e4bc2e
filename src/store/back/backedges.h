/* backedges.h - for each state, its predecessor and event, and whether it is kept in full.
 *
 * This is the backedge table of the ComBack method (Westergaard, Kristensen, Brodal and Arge
 * 2007, section 6.3). A backedge is the difference between two state ids and the number of an
 * event. States are grouped in blocks of 256, whose fields are as wide as their largest values
 * require. A block starts with the widths that the previous one needed, and only that block is
 * rewritten when a value does not fit.
 *
 * A bit per state marks those kept in full, and each block counts the marked states before it,
 * so that a state's index among them follows from its id.
 */
#ifndef CAIRN_STORE_BACK_BACKEDGES_H
#define CAIRN_STORE_BACK_BACKEDGES_H

#include "base/bits.h"
#include "base/budget.h"
#include "base/sink.h"

#include <assert.h>
#include <string.h>

#define BACKEDGES_NONE UINT64_MAX /* the parent of a state without a backedge */

enum {
  BACKEDGES_BLOCK = 256, /* states */
  BACKEDGES_WORDS = BACKEDGES_BLOCK / 64,
  BACKEDGES_MAX_BITS = 48 /* the most bits of a distance; an event has at most 32 */
};

struct backedges_block {
  uint8_t *at; /* a distance and an event per state, bit-packed */
  /* The bitmap of states kept in full, and their number in all earlier blocks. */
  uint64_t whole[BACKEDGES_WORDS], rank;
  uint8_t distance_bits, event_bits;
};

struct backedges {
  struct budget *budget;
  struct backedges_block *block;
  uint64_t capacity; /* the capacity of the array `block` */
  uint64_t n;        /* states */
  uint64_t whole;    /* states kept in full */
  uint64_t bytes;    /* the size of the blocks' entries */
};

struct backedge {
  uint64_t parent; /* BACKEDGES_NONE: none */
  uint32_t event;
};

/* Allocates nothing. */
void backedges_init(struct backedges *, struct budget *);
void backedges_free(struct backedges *);

/* Reserves memory for the next state to have this backedge. False if memory ran out. */
[[nodiscard]] bool backedges_reserve(struct backedges *, struct backedge);
/* Adds the next state, after backedges_reserve(). */
void backedges_add(struct backedges *, struct backedge, bool whole);
/* Replaces the backedge of a state. False, and nothing changes, if memory ran out. */
bool backedges_set(struct backedges *, uint64_t state, struct backedge);
/* Bytes taken from the budget. */
uint64_t backedges_reserved(const struct backedges *);
/* A description of the first broken invariant, or NULL. */
const char *backedges_check(const struct backedges *);

/* See arrays/save.h. */
void backedges_save(const struct backedges *, struct sink *);
[[nodiscard]] bool backedges_load(struct backedges *, struct sink *);

/* Reads `width` bits, at most 56, from bit `at` on. */
static inline uint64_t backedges_read(const uint8_t *bytes, uint64_t at, uint32_t width) {
  uint64_t word;
  memcpy(&word, bytes + at / 8, sizeof word);
  return word >> at % 8 & bits_lowest(width);
}

static inline struct backedge backedges_get(const struct backedges *b, uint64_t state) {
  assert(state < b->n);
  const struct backedges_block *block = &b->block[state / BACKEDGES_BLOCK];
  uint32_t wide = block->distance_bits, event = block->event_bits;
  uint64_t at = state % BACKEDGES_BLOCK * (wide + event);
  uint64_t code = backedges_read(block->at, at, wide);
  /* 0: no backedge; odd: to a lower id, as is usual; even: to a higher one. */
  uint64_t parent = code & 1 ? state - (code + 1) / 2 : state + code / 2;
  return (struct backedge){code == 0 ? BACKEDGES_NONE : parent,
                           (uint32_t)backedges_read(block->at, at + wide, event)};
}

static inline bool backedges_is_whole(const struct backedges *b, uint64_t state) {
  return bits_test(b->block[state / BACKEDGES_BLOCK].whole, state % BACKEDGES_BLOCK);
}

/* The number of states before this one that are kept in full. */
static inline uint64_t backedges_rank(const struct backedges *b, uint64_t state) {
  const struct backedges_block *block = &b->block[state / BACKEDGES_BLOCK];
  uint32_t bit = state % BACKEDGES_BLOCK, words = bit / 64;
  uint64_t rank = block->rank;
  for (uint32_t i = 0; i < words; i++)
    rank += (uint64_t)__builtin_popcountll(block->whole[i]);
  return rank + (uint64_t)__builtin_popcountll(block->whole[words] & bits_lowest(bit % 64));
}

#endif
