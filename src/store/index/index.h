/* index.h - a hash table that maps a hash to the ids of the entries that may have it.
 *
 * The index holds no keys. index_find() calls a function of the store, which the compiler
 * inlines, to test whether entry `id` is the one sought. index.c describes the structure and
 * how it grows.
 */
#ifndef CAIRN_STORE_INDEX_INDEX_H
#define CAIRN_STORE_INDEX_INDEX_H

#include "store/index/place.h"

#include "base/prefetch.h"
#include "base/sink.h"

#include <assert.h>

/* A narrow index of this many entries finds a wrong one in an eighth of its failing lookups. */
#define INDEX_NARROW_ENTRIES (UINT64_C(1) << 28)

/* Starts with one page. `skewed` says that hashes may be far from uniform, which makes growing
 * slower and can fill the overflow list. False if the budget is exhausted. */
[[nodiscard]] bool index_open(struct index *, struct budget *, enum budget_purpose,
                              bool skewed);
void index_close(struct index *);

/* Makes an empty index narrow, so that it takes a third less memory. Entries must then be added
 * in the order of their ids, and not be renamed. */
void index_make_narrow(struct index *, struct index_widening);

/* Bytes taken from the budget. */
uint64_t index_reserved(const struct index *);

/* Adds an entry that index_find() did not find. False, with the entry not added, if memory ran
 * out. Once an entry has been lost while growing, it always fails. */
[[nodiscard]] bool index_insert(struct index *, uint64_t hash, uint64_t id);

/* Changes an entry's id to `to`, or removes the entry if that is INDEX_NONE. False, and nothing
 * changes, if no entry has this hash and id, or `to` is too large for a table of this size. */
bool index_rename(struct index *, uint64_t hash, uint64_t id, uint64_t to);

/* Removes an entry; false if none has this hash and id. */
static inline bool index_remove(struct index *index, uint64_t hash, uint64_t id) {
  return index_rename(index, hash, id, INDEX_NONE);
}

/* See arrays/save.h. */
void index_save(const struct index *, struct sink *);
[[nodiscard]] bool index_load(struct index *, struct sink *);

/* A description of the first broken invariant, or NULL. */
const char *index_check(const struct index *);

/* Calls `visit` with the id of every entry until it returns false. */
bool index_each(const struct index *, bool (*visit)(void *context, uint64_t id), void *context);

/* Prefetches the bucket `reach` after the home. */
static inline void index_prefetch_at(const struct index *index, uint64_t hash, uint32_t reach) {
  prefetch_read(&index->bucket[index_home(index, index_top(hash, index->narrow)) + reach]);
}

static inline void index_prefetch(const struct index *index, uint64_t hash) {
  index_prefetch_at(index, hash, 0);
}

/* The first id with this hash's tag in the bucket `reach` after the home, or INDEX_NONE. Sets
 * *further if the search must continue in the next bucket. It is branch-free. */
INDEX_INLINE uint64_t index_peek(const struct index *index, uint64_t hash, uint32_t reach,
                                 bool simd, bool *further) {
  const bool narrow = index->narrow;
  uint64_t top = index_top(hash, narrow), want = top << index->id_bits;
  const union bucket *bucket = &index->bucket[index_home(index, top) + reach];
  uint32_t hits = bucket_hits(bucket, want, index->id_bits, narrow, simd);
  uint32_t first = (uint32_t)__builtin_ctz(hits | 1u << (bucket_slots(narrow) - 1));
  *further = !hits & bucket_is_full(bucket, narrow);
  return hits ? bucket_id(bucket, first, want, narrow) : INDEX_NONE;
}

/* The id of the entry with this hash for which `same` holds, or INDEX_NONE. In that case *end
 * is the first bucket within reach that is not full, or NULL if there is none. */
INDEX_INLINE uint64_t index_find(const struct index *index, uint64_t hash,
                                 bool (*same)(const void *, uint64_t id), const void *context,
                                 bool simd, union bucket **end) {
  const bool narrow = index->narrow;
  uint64_t top = index_top(hash, narrow), home = index_home(index, top);
  uint64_t want = top << index->id_bits;
  *end = NULL;
  for (uint32_t reach = 0; reach < INDEX_REACH; reach++) {
    union bucket *bucket = &index->bucket[home + reach];
    for (uint32_t hits = bucket_hits(bucket, want, index->id_bits, narrow, simd); hits;
         hits &= hits - 1) {
      uint64_t id = bucket_id(bucket, (uint32_t)__builtin_ctz(hits), want, narrow);
      if (__builtin_expect(id != INDEX_NONE && same(context, id), 1))
        return id;
    }
    if (__builtin_expect(!bucket_is_full(bucket, narrow), 1)) {
      *end = bucket;
      return INDEX_NONE;
    }
  }
  for (uint64_t i = 0; i < index->n_overflow; i++) {
    if (index->overflow[i].top == top && same(context, index->overflow[i].id))
      return index->overflow[i].id;
  }
  return INDEX_NONE;
}

/* A faster index_insert() after a failed index_find(), given the `end` that it set. */
static inline bool index_insert_at(struct index *index, uint64_t hash, uint64_t id,
                                   union bucket *end) {
  if (!end || index->entries >= index->grow_at || (id + 1) >> index->id_bits)
    return index_insert(index, hash, id);
  const bool narrow = index->narrow;
  assert(!bucket_is_full(end, narrow));
  bucket_set(end, bucket_first_free(end, narrow),
             index_top(hash, narrow) << index->id_bits | (id + 1), narrow);
  index->entries++;
  return true;
}

#endif
