/* place.h - the layout of the hash index, and the placement of entries in full buckets.
 *
 * This is the layer below index.h, which stores use. The top of index.c explains the
 * arithmetic, the invariants and H, the kept hash bits, which the code calls `top`.
 */
#ifndef CAIRN_STORE_INDEX_PLACE_H
#define CAIRN_STORE_INDEX_PLACE_H

#include "base/budget.h"

#define INDEX_SLOTS 8u  /* per bucket, of eight bytes: one cache line */
#define INDEX_REACH 15u /* buckets that an entry may be in: its home and the next 14 */
#define INDEX_NONE  UINT64_MAX

#define PLACE_SPARE   (INDEX_REACH - 1) /* buckets after the last home */
#define PLACE_TOP     48u               /* bits of H */
#define PLACE_ID_BASE 12u               /* id_bits minus floor(log2 homes) */

struct index_overflow { /* an entry that found no slot within reach */
  uint64_t top;         /* the kept bits of its hash */
  uint64_t id;
};

struct index {
  uint64_t (*bucket)[INDEX_SLOTS]; /* `homes` of them, and INDEX_REACH - 1 spare ones */
  uint64_t homes;
  uint32_t id_bits; /* low bits of a slot: id + 1, 0 if free; above them the tag */
  bool simd;        /* the processor has the instructions for INDEX_SIMD */
  bool skewed;      /* the hashes may be far from uniform */
  uint64_t ample;   /* double while smaller than this: more memory, less work */
  bool tight;       /* grow by only a sixth at a time: less memory, more work */
  uint64_t entries; /* including the overflow list */
  uint64_t grow_at; /* the number of entries at which the table grows */
  uint64_t lost;    /* entries dropped for lack of memory while growing */
  uint64_t n_overflow, overflow_capacity;
  struct index_overflow *overflow;
  unsigned __int128 width; /* values of H per home, times 2^64 */
  struct budget *budget;
  enum budget_purpose purpose;
};

/* Sets the number of homes and the members that depend on it. */
void place_set_homes(struct index *, uint64_t homes);

/* Gives the overflow list a capacity of at least n. False if memory ran out. */
bool place_reserve_overflow(struct index *, uint64_t n);

/* Appends an entry to the overflow list. If memory runs out, which can only happen while
 * growing, the entry is lost. All later insertions then fail, so the lost state is never
 * reported as new. */
void place_add_overflow(struct index *, uint64_t top, uint64_t id);

/* Moves overflow entries into the table where that has become possible. */
void place_retry_overflow(struct index *);

/* Puts an entry into the first bucket within reach that is not full; false if there is none. */
bool place_put(struct index *, uint64_t top, uint64_t id);

/* Shifts entries towards the end of a run of full buckets until a slot within reach is free,
 * and puts the entry there. False if that is impossible or the run is too long. */
bool place_displace(struct index *, uint64_t top, uint64_t id);

/* Frees a slot of bucket p, and moves later entries back to restore invariants 1 and 2. */
void place_free_slot(struct index *, uint64_t p, uint64_t *hole);

/* H: the highest 48 bits of a hash. The index ignores the rest. */
static inline uint64_t index_top(uint64_t hash) {
  return hash >> 16;
}

static inline uint64_t index_home(const struct index *index, uint64_t top) {
  return (uint64_t)((unsigned __int128)(top << 16) * index->homes >> 64);
}

/* The number of used slots in a bucket that is not full. */
static inline uint32_t index_used(const uint64_t *bucket) {
  uint32_t used = bucket[3] != 0 ? 4 : 0;
  used += bucket[used + 1] != 0 ? 2 : 0;
  return used + (bucket[used] != 0 ? 1 : 0);
}

static inline uint64_t place_bytes(uint64_t homes) {
  return (homes + PLACE_SPARE) * INDEX_SLOTS * sizeof(uint64_t);
}

/* A lower bound, at most 2 too low, on the H values with this home. */
static inline uint64_t place_min_top(unsigned __int128 width, uint64_t home) {
  return (uint64_t)(width * home >> 64);
}

/* A lower bound on the H of any entry in bucket p. */
static inline uint64_t place_base(unsigned __int128 width, uint64_t p) {
  return p <= PLACE_SPARE ? 0 : place_min_top(width, p - PLACE_SPARE);
}

/* Recovers an entry's H from its slot and the place_base() of its bucket. */
static inline uint64_t place_top(uint64_t slot, uint32_t id_bits, uint64_t base) {
  uint64_t mask = UINT64_MAX >> id_bits;
  return base + (((slot >> id_bits) - base) & mask);
}

static inline uint64_t place_id(const struct index *index, uint64_t slot) {
  return (slot & ((UINT64_C(1) << index->id_bits) - 1)) - 1;
}

static inline uint64_t place_slot(const struct index *index, uint64_t top, uint64_t id) {
  return top << index->id_bits | (id + 1);
}

static inline bool place_is_full(const uint64_t *bucket) {
  return bucket[INDEX_SLOTS - 1] != 0;
}

static inline uint32_t place_used(const uint64_t *bucket) {
  uint32_t used = 0;
  while (used < INDEX_SLOTS && bucket[used] != 0)
    used++;
  return used;
}

/* The home of slot i in bucket p. */
static inline uint64_t place_home(const struct index *index, uint64_t p, uint32_t i) {
  uint64_t top = place_top(index->bucket[p][i], index->id_bits, place_base(index->width, p));
  return index_home(index, top);
}

#endif
