/* table.h - the bit table that the bitstate and bitline stores share.
 *
 * The estimate of omissions uses the table's actual fill, not the formula for a randomly filled
 * table. Each kind computes the probability p that a new state looks visited, and each stored
 * state then accounts for p / (1 - p) expected omissions (src/search/forget/PROOFS.md).
 *
 * The system clears a page when it is first used, and a few thousand states touch every huge
 * page of a table. So a large table begins *sparse*: the lines in use are kept side by side
 * elsewhere, until they would fill a fixed part of it. The bits, and so the results, are the
 * same.
 */
#ifndef CAIRN_STORE_BITS_TABLE_H
#define CAIRN_STORE_BITS_TABLE_H

#include "store/store.h"

#include "ts/hash.h"

#define BITS_MAX_K 64u /* bits set per state */
#define BITS_BATCH 32u /* rows whose cache lines are prefetched at once */

enum { BITS_LINE = 512, BITS_LINE_WORDS = BITS_LINE / 64 };

struct bits_sparse {
  uint64_t *word;   /* the lines in use; NULL once the table itself has them */
  uint64_t *number; /* by place among those: the line's number in the table */
  uint32_t *index;  /* open addressing by line number: 1 + its place, or 0 */
  uint32_t n, capacity;
};

/* The first member of the `struct store` of both kinds. */
struct bits_table {
  struct store_work work; /* shared by all workers */
  struct budget *budget;
  size_t store_bytes; /* size of the enclosing store */
  uint64_t *word;
  struct bits_sparse sparse;
  uint64_t bits, lines; /* size of the whole table, in bits and in cache lines */
  uint64_t allocated;   /* lines allocated so far; the rest are allocated on demand */
  size_t bytes;         /* the size of the allocated lines */
  uint32_t k;           /* bits set for each state */
  /* States stored, and bits set. */
  uint64_t states, ones;
  /* The expected number of omitted states. */
  double omissions;
  double collision;   /* probability that two given states have the same hash */
  uint64_t hash_mask; /* for tests; 0: all bits */
  uint64_t kept;      /* mask of the bits of a hash that are known */
};

/* Allocates a zeroed store of `bytes` bytes and opens the table at its start. With `grows`, a
 * table that states migrate into is allocated only in part. NULL if the budget is exhausted. */
struct store *bits_open(const struct store_config *, bool grows, size_t bytes);
/* These serve directly as functions of a store_kind. */
void bits_close(struct store *);
struct store_work *bits_begin(struct store *);
void bits_end(struct store_work *);
const char *bits_check(struct store_work *);

/* Extends the allocated part to at least `lines` lines. False if memory ran out. */
[[nodiscard]] bool bits_reserve(struct bits_table *, uint64_t lines);

/* `chance` is the probability that all bits of a new state are already set. */
void bits_usage(const struct bits_table *, double chance, struct store_usage *);

/* Loading gives the table its saved size. */
void bits_table_save(const struct bits_table *, struct sink *);
[[nodiscard]] bool bits_table_load(struct bits_table *, struct sink *);

const uint64_t *bits_sparse_read(const struct bits_table *, uint64_t line);
uint64_t *bits_sparse_write(struct bits_table *, uint64_t line);

/* The words of an allocated line. They stay in place until the next bits_write(). */
static inline const uint64_t *bits_read(const struct bits_table *t, uint64_t line) {
  return t->sparse.word == NULL ? t->word + line * BITS_LINE_WORDS : bits_sparse_read(t, line);
}

static inline uint64_t *bits_write(struct bits_table *t, uint64_t line) {
  return t->sparse.word == NULL ? t->word + line * BITS_LINE_WORDS : bits_sparse_write(t, line);
}

/* How many bits of a line are set. */
static inline uint32_t bits_ones(const uint64_t *line) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < BITS_LINE_WORDS; i++)
    n += (uint32_t)__builtin_popcountll(line[i]);
  return n;
}

static inline double bits_power(double base, uint32_t exponent) {
  double result = 1;
  while (exponent-- > 0)
    result *= base;
  return result;
}

static inline uint64_t bits_hash(const struct bits_table *t, uint64_t hash) {
  return store_hash(t->hash_mask, hash) & t->kept;
}

/* Maps a 64-bit value to [0, n), preserving order. */
static inline uint64_t bits_scale(uint64_t g, uint64_t n) {
  return (uint64_t)((unsigned __int128)g * n >> 64);
}

/* Derives a further hash from `hash`, a different one for each `which`. */
static inline uint64_t bits_mixed(uint64_t hash, uint64_t which) {
  return hash_finish(hash ^ (which + 1) * UINT64_C(0xA24BAED4963EE407));
}

/* The probability that a new state looks visited: because its bits are set, which has
 * probability `bits`, or because a stored state has the same hash. */
static inline double bits_chance(const struct bits_table *t, double bits) {
  double collisions = (double)t->states * t->collision;
  return 1 - (1 - bits) * (1 - MIN_OF(collisions, 1));
}

/* Counts a state about to be stored, and its share of omissions; `bits` as above. */
static inline void bits_table_count(struct bits_table *t, double bits) {
  double p = bits_chance(t, bits);
  if (p < 1)
    t->omissions += p / (1 - p);
  t->states++;
}

#endif
