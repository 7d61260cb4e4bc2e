/* place.c - places entries in an index whose buckets are full.
 *
 * The load factor of wide buckets is 0.84 before growing by a quarter and 0.672 after, so they
 * cost 9.5 to 11.9 bytes per entry. Narrow ones have more slots, and so bear a load of 0.88;
 * they cost 6.1 to 7.6 bytes. At such loads, runs of full buckets are often longer than the
 * reach. An entry without a free slot within reach therefore displaces others towards the end
 * of the run, as in hopscotch hashing (Herlihy, Shavit, Tzafrir, DISC 2008). That fails only
 * where the backlog exceeds 14 buckets, which for a uniform hash has a probability of about
 * e^-37 per bucket. The entry then goes to the overflow list, which a lookup scans when all
 * buckets within reach are full.
 *
 * The sweep that grows the index (index.c) also puts entries that it cannot place at once
 * (about one in a million) on that list, and places them at the end. The list is reserved
 * before anything moves; for skewed hashes, a dry run counts how long it must be. If it is
 * still too short it grows, and if that fails the entry is lost and all later insertions fail.
 */
#include "store/index/place.h"

#include <assert.h>

#define PLACE_SEARCH 256u /* buckets after the home that are searched for a free slot */

/* 21/25 and 22/25 are the loads of 0.84 and 0.88. */
void place_set_homes(struct index *index, uint64_t homes) {
  assert(homes > 0);
  index->homes = homes;
  const bool narrow = index->narrow;
  index->id_bits = place_id_bits(homes, narrow);
  index->width = ((unsigned __int128)1 << (place_top_bits(narrow) + 64)) / homes;
  index->grow_at = homes * bucket_slots(narrow) / 25 * (narrow ? 22 : 21);
}

bool place_reserve_overflow(struct index *index, uint64_t n) {
  if (n <= index->overflow_capacity)
    return true;
  uint64_t capacity = n + n / 2;
  struct index_overflow *entry =
      budget_realloc(index->budget, index->purpose, index->overflow,
                     index->overflow_capacity * sizeof *entry, capacity * sizeof *entry);
  if (!entry)
    return false;
  index->overflow = entry;
  index->overflow_capacity = capacity;
  return true;
}

void place_add_overflow(struct index *index, uint64_t top, uint64_t id) {
  if (index->n_overflow == index->overflow_capacity &&
      !place_reserve_overflow(index, index->n_overflow + 1)) {
    index->lost++;
    index->entries--;
    return;
  }
  index->overflow[index->n_overflow++] = (struct index_overflow){top, id};
}

bool place_put(struct index *index, uint64_t top, uint64_t id) {
  assert(top >> place_top_bits(index->narrow) == 0);
  assert((id + 1) >> index->id_bits == 0);
  uint64_t home = index_home(index, top);
  for (uint64_t p = home; p < home + INDEX_REACH; p++) {
    if (place_is_full(index, p))
      continue;
    place_set(index, (struct place){p, place_used(index, p)}, place_slot(index, top, id));
    return true;
  }
  return false;
}

/* Finds a slot after bucket p, in its run of full buckets, whose entry may move back to p. */
static bool find_backward_move(const struct index *index, uint64_t p, struct place *from) {
  uint64_t end = index->homes + PLACE_SPARE;
  for (uint64_t q = p + 1; q < end && q - p < INDEX_REACH; q++) {
    for (uint32_t i = 0, used = place_used(index, q); i < used; i++) {
      *from = (struct place){q, i};
      if (place_home(index, *from) <= p)
        return true;
    }
    if (!place_is_full(index, q))
      break;
  }
  return false;
}

/* A lookup stops at the first bucket that is not full, so entries that had passed the hole are
 * moved back first. The last used slot then fills the hole. */
void place_free_slot(struct index *index, struct place hole) {
  assert(place_get(index, hole) != 0);
  for (struct place mover;
       place_is_full(index, hole.p) && find_backward_move(index, hole.p, &mover); hole = mover)
    place_set(index, hole, place_get(index, mover));
  const struct place last = {hole.p, place_used(index, hole.p) - 1};
  place_set(index, hole, place_get(index, last));
  place_set(index, last, 0);
}

/* Finds the earliest slot before bucket p whose entry may move forward to p. */
static bool find_forward_move(const struct index *index, uint64_t p, struct place *from) {
  assert(p >= PLACE_SPARE);
  for (uint64_t q = p - PLACE_SPARE; q < p; q++) {
    for (uint32_t i = 0; i < bucket_slots(index->narrow); i++) {
      *from = (struct place){q, i};
      if (place_home(index, *from) + PLACE_SPARE >= p)
        return true;
    }
  }
  return false;
}

/* Finds a free slot further on, and moves entries into it until the hole is within reach. If
 * that fails, the hole is closed again. */
bool place_displace(struct index *index, uint64_t top, uint64_t id) {
  assert(place_is_full(index, index_home(index, top) + PLACE_SPARE));
  uint64_t home = index_home(index, top), p = home + INDEX_REACH, end = home + PLACE_SEARCH;
  end = MIN_OF(end, index->homes + PLACE_SPARE);
  while (p < end && place_is_full(index, p))
    p++;
  if (p >= end)
    return false;
  struct place hole = {p, place_used(index, p)};
  for (struct place mover; hole.p - home >= INDEX_REACH; hole = mover) {
    if (!find_forward_move(index, hole.p, &mover)) {
      if (place_get(index, hole) != 0)
        place_free_slot(index, hole);
      return false;
    }
    place_set(index, hole, place_get(index, mover));
  }
  place_set(index, hole, place_slot(index, top, id));
  return true;
}

void place_retry_overflow(struct index *index) {
  uint64_t kept = 0;
  for (uint64_t i = 0; i < index->n_overflow; i++) {
    struct index_overflow entry = index->overflow[i];
    if (!place_put(index, entry.top, entry.id) && !place_displace(index, entry.top, entry.id))
      index->overflow[kept++] = entry;
  }
  index->n_overflow = kept;
}
