/* place.h - the layout of the hash index, and the placement of entries in full buckets.
 *
 * This is the layer below index.h, which stores use. The top of index.c explains the
 * arithmetic, the invariants and H, the kept hash bits, which the code calls `top`.
 */
#ifndef CAIRN_STORE_INDEX_PLACE_H
#define CAIRN_STORE_INDEX_PLACE_H

#include "store/index/bucket.h"

#include "base/budget.h"

#define INDEX_REACH 15u /* buckets that an entry may be in: its home and the next 14 */
#define INDEX_NONE  UINT64_MAX

#define PLACE_SPARE (INDEX_REACH - 1) /* buckets after the last home */

struct index_overflow { /* an entry that found no slot within reach */
  uint64_t top;         /* the kept bits of its hash */
  uint64_t id;
};

/* What a narrow index needs in order to become wide. */
struct index_widening {
  uint64_t entries; /* a table with room for this many is widened when it next grows */
  /* Computes the hash of entry `id` again. False if that entry was removed. */
  bool (*rehash)(void *context, uint64_t id, uint64_t *hash);
  void *context;
};

struct index {
  union bucket *bucket; /* `homes` of them, and INDEX_REACH - 1 spare ones */
  uint64_t homes;
  uint32_t id_bits; /* low bits of a slot: id + 1, 0 if free; above them the tag */
  bool narrow;      /* the form of the buckets */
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
  struct index_widening widening;
  struct budget *budget;
  enum budget_purpose purpose;
};

struct place { /* of a slot */
  uint64_t p;  /* its bucket */
  uint32_t i;
};

/* Sets the number of homes, and the members that depend on it and on the form. */
void place_set_homes(struct index *, uint64_t homes);

/* Gives the overflow list a capacity of at least n. False if memory ran out. */
[[nodiscard]] bool place_reserve_overflow(struct index *, uint64_t n);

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

/* Frees a slot, and moves later entries back to restore invariants 1 and 2. */
void place_free_slot(struct index *, struct place hole);

/* The bits of H. */
static inline uint32_t place_top_bits(bool narrow) {
  return narrow ? 31 : 48;
}

static inline uint32_t place_id_bits(uint64_t homes, bool narrow) {
  return (narrow ? 5u : 12u) + 63 - (uint32_t)__builtin_clzll(homes);
}

/* H: the highest bits of a hash. The index ignores the rest. */
static inline uint64_t index_top(uint64_t hash, bool narrow) {
  return hash >> (64 - place_top_bits(narrow));
}

/* Whether a wide index cannot tell these hashes apart. */
static inline bool index_same_top(uint64_t a, uint64_t b) {
  return index_top(a, false) == index_top(b, false);
}

static inline uint64_t index_home(const struct index *index, uint64_t top) {
  if (index->narrow)
    return top * index->homes >> place_top_bits(true);
  return (uint64_t)((unsigned __int128)top * index->homes >> place_top_bits(false));
}

static inline uint64_t place_bytes(uint64_t homes) {
  return (homes + PLACE_SPARE) * sizeof(union bucket);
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
static inline uint64_t place_top(uint64_t slot, uint32_t id_bits, uint64_t base, bool narrow) {
  uint64_t mask = bucket_slot_mask(narrow) >> id_bits;
  return base + (((slot >> id_bits) - base) & mask);
}

static inline uint64_t place_id(const struct index *index, uint64_t slot) {
  return (slot & ((UINT64_C(1) << index->id_bits) - 1)) - 1;
}

static inline uint64_t place_slot(const struct index *index, uint64_t top, uint64_t id) {
  return (top << index->id_bits | (id + 1)) & bucket_slot_mask(index->narrow);
}

static inline uint64_t place_get(const struct index *index, struct place at) {
  return bucket_get(&index->bucket[at.p], at.i, index->narrow);
}

static inline void place_set(struct index *index, struct place at, uint64_t slot) {
  bucket_set(&index->bucket[at.p], at.i, slot, index->narrow);
}

static inline bool place_is_full(const struct index *index, uint64_t p) {
  return bucket_is_full(&index->bucket[p], index->narrow);
}

static inline uint32_t place_used(const struct index *index, uint64_t p) {
  return bucket_used(&index->bucket[p], index->narrow);
}

/* The home of the entry in a slot. */
static inline uint64_t place_home(const struct index *index, struct place at) {
  return index_home(index, place_top(place_get(index, at), index->id_bits,
                                     place_base(index->width, at.p), index->narrow));
}

#endif
