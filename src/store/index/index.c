/* index.c - a hash table of 64-byte buckets that grows in place by any factor. See index.h.
 *
 * A slot holds a tag and an id. A lookup reads one cache line, seldom two, and a matching tag
 * is wrong only once in millions. The table must grow without a second copy of itself and
 * without leaving half of its slots empty. It cannot rehash either, because the store does not
 * know the hash function. So an entry's hash must be recoverable from its slot and position.
 *
 * The method is quotienting (Knuth, volume 3, section 6.4, exercise 13; Cleary, Compact hash
 * tables using bidirectional linear probing, 1984), here with any number of buckets:
 *   H      the highest 48 bits of the hash
 *   home   floor(H * homes / 2^48): monotone in H
 *   slot   id + 1 in the low id_bits = 12 + floor(log2 homes) bits, above them the
 *          tag: H modulo 2^T, T = 64 - id_bits
 * An entry is in its home bucket or one of the next 14 ("within reach"). So an entry in bucket
 * p has one of the 15 homes p-14 .. p, and its H lies in an interval of at most
 *   15 * (2^48 / homes) + 1 <= 15/16 * 2^(52 - floor(log2 homes)) + 1 <= 2^T
 * numbers, of which the tag identifies one. The computed bounds of the interval are up to 2 too
 * low, which the spare sixteenth absorbs. As the table grows, the position determines more bits
 * of H, so tags get shorter and ids may get longer.
 *
 * Invariants: (1) the used slots of a bucket come first; (2) all buckets from an entry's home
 * up to its own bucket, exclusive, are full; (3) all buckets within reach of an overflow entry
 * are full.
 *
 * place.c handles full buckets, and grow.c the growth.
 */
#include "store/index/index.h"
#include "store/index/grow.h"

#include <assert.h>

#define INDEX_PAGE        4096u
/* A table whose size is between these two grows by doubling. */
#define INDEX_DOUBLE_FROM (512u << 10)
#define INDEX_DOUBLE_TO   (4u << 20)

uint64_t index_reserved(const struct index *index) {
  return place_bytes(index->homes) + index->overflow_capacity * sizeof(struct index_overflow);
}

bool index_open(struct index *index, struct budget *budget, enum budget_purpose purpose,
                bool skewed) {
  *index = (struct index){.budget = budget, .purpose = purpose, .skewed = skewed};
#if defined(__x86_64__)
  index->wide = __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi") &&
                __builtin_cpu_supports("bmi2");
#endif
  index->bucket = budget_map(budget, purpose, INDEX_PAGE, false);
  if (!index->bucket)
    return false;
  place_set_homes(index, INDEX_PAGE / sizeof *index->bucket - PLACE_SPARE);
  return true;
}

void index_close(struct index *index) {
  budget_unmap(index->budget, index->purpose, index->bucket, place_bytes(index->homes));
  budget_free(index->budget, index->purpose, index->overflow,
              index->overflow_capacity * sizeof *index->overflow);
  *index = (struct index){0};
}

/* The preferred size after the next growth step. */
static uint64_t next_size(const struct index *index, uint64_t bytes) {
  bool twice = bytes >= INDEX_DOUBLE_FROM && (bytes < INDEX_DOUBLE_TO || bytes < index->ample);
  return index->tight ? bytes / 6 * 7 : twice ? 2 * bytes : bytes / 4 * 5;
}

uint64_t index_bytes_for(const struct index *index, uint64_t entries) {
  struct index then = *index;
  while (then.grow_at < entries)
    place_set_homes(&then, grow_round_size(next_size(index, place_bytes(then.homes))) /
                                   sizeof *index->bucket -
                               PLACE_SPARE);
  return place_bytes(then.homes);
}

/* Raises the capacity. The table grows by a quarter; it doubles at sizes where memory is still
 * cheap but sweeps are not, and a tight index grows by a sixth. If memory is short it grows by
 * 1/15, and failing that it fills up to 15/16. False if nothing helps. An index that `lost`
 * entries for lack of memory during a sweep cannot be helped. */
static bool raise_capacity(struct index *index, uint64_t id) {
  uint64_t bytes = place_bytes(index->homes), full = index->homes * INDEX_SLOTS / 16 * 15;
  if (grow_to(index, next_size(index, bytes)) || grow_to(index, bytes / 15 * 16))
    return true;
  if (index->lost > 0 || index->entries >= full || (id + 1) >> index->id_bits)
    return false;
  uint64_t next = index->entries + index->entries / 64 + 1;
  index->grow_at = next < full ? next : full;
  return true;
}

bool index_insert(struct index *index, uint64_t hash, uint64_t id) {
  assert(id != INDEX_NONE);
  uint64_t top = index_top(hash);
  while (index->entries >= index->grow_at || (id + 1) >> index->id_bits) {
    if (!raise_capacity(index, id))
      return false;
  }
  if (!place_put(index, top, id) && !place_displace(index, top, id)) {
    if (!place_reserve_overflow(index, index->n_overflow + 1))
      return false;
    place_add_overflow(index, top, id);
  }
  index->entries++;
  return true;
}

/* For INDEX_NONE, to + 1 is 0. ComBack under state caching (search/nodes/rebuilt.c) changes an
 * id when it starts to keep that state in full. */
bool index_rename(struct index *index, uint64_t hash, uint64_t id, uint64_t to) {
  assert(id != INDEX_NONE);
  uint64_t top = index_top(hash), home = index_home(index, top);
  uint64_t slot = place_slot(index, top, id);
  if (((id + 1) | (to + 1)) >> index->id_bits)
    return false;
  for (uint64_t p = home; p < home + INDEX_REACH; p++) {
    for (uint32_t i = 0; i < INDEX_SLOTS; i++) {
      if (index->bucket[p][i] != slot)
        continue;
      if (to != INDEX_NONE) {
        index->bucket[p][i] = place_slot(index, top, to);
        return true;
      }
      index->entries--;
      place_free_slot(index, p, &index->bucket[p][i]);
      place_retry_overflow(index);
      return true;
    }
    if (!place_is_full(index->bucket[p]))
      return false;
  }
  for (uint64_t i = 0; i < index->n_overflow; i++) {
    if (index->overflow[i].top != top || index->overflow[i].id != id)
      continue;
    index->overflow[i].id = to;
    if (to == INDEX_NONE) {
      index->overflow[i] = index->overflow[--index->n_overflow];
      index->entries--;
    }
    return true;
  }
  return false;
}

bool index_each(const struct index *index, bool (*visit)(void *context, uint64_t id),
                void *context) {
  for (uint64_t p = 0; p < index->homes + PLACE_SPARE; p++) {
    for (uint32_t i = 0; i < INDEX_SLOTS && index->bucket[p][i] != 0; i++) {
      if (!visit(context, place_id(index, index->bucket[p][i])))
        return false;
    }
  }
  for (uint64_t i = 0; i < index->n_overflow; i++) {
    if (!visit(context, index->overflow[i].id))
      return false;
  }
  return true;
}

/* The length of the run of full buckets just before bucket p, up to INDEX_REACH + 1. */
static uint64_t full_before(const struct index *index, uint64_t p) {
  uint64_t n = 0;
  while (n < p && n <= INDEX_REACH && place_is_full(index->bucket[p - n - 1]))
    n++;
  return n;
}

static const char *check_bucket(const struct index *index, uint64_t p) {
  uint32_t used = place_used(index->bucket[p]);
  uint64_t full = full_before(index, p);
  for (uint32_t i = used; i < INDEX_SLOTS; i++) {
    if (index->bucket[p][i] != 0)
      return "index: a used slot follows a free one";
  }
  for (uint32_t i = 0; i < used; i++) {
    uint64_t home = place_home(index, p, i);
    if (home > p || p - home >= INDEX_REACH)
      return "index: an entry is out of reach of its home";
    if (p - home > full)
      return "index: a bucket between an entry and its home is not full";
  }
  return NULL;
}

const char *index_check(const struct index *index) {
  uint64_t found = index->n_overflow;
  for (uint64_t p = 0; p < index->homes + PLACE_SPARE; p++) {
    const char *broken = check_bucket(index, p);
    if (broken)
      return broken;
    found += place_used(index->bucket[p]);
  }
  for (uint64_t i = 0; i < index->n_overflow; i++) {
    uint64_t home = index_home(index, index->overflow[i].top);
    if (full_before(index, home + INDEX_REACH) < INDEX_REACH)
      return "index: a stray has a place within reach";
  }
  return found == index->entries ? NULL : "index: the number of entries is wrong";
}
