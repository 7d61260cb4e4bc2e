/* settle.c - inserts entries into the buckets of a Cleary set, and removes them.
 *
 * An entry goes to the first bucket within reach that is not full. If there is none, other
 * entries are displaced to free a slot, and if that fails it goes to the overflow list. The
 * invariants are at the top of cleary.c.
 */
#include "store/cleary/settle.h"

#include "store/cleary/slots.h"

#define SETTLE_SEARCH 256u /* buckets after the home that are searched for a free slot */

static void clear_slot(struct cleary *set, uint64_t p, uint32_t i) {
  slots_write(&set->layout, slots_bucket(set, p), i, 0);
  slots_write_extra(set, slots_bucket(set, p), i, 0);
}

bool cleary_reserve_overflow(struct cleary *set, uint64_t n) {
  if (n <= set->overflow_capacity)
    return true;
  uint64_t capacity = n + n / 2;
  struct cleary_entry *list =
      budget_realloc(set->budget, set->purpose, set->overflow,
                     set->overflow_capacity * sizeof *list, capacity * sizeof *list);
  if (!list)
    return false;
  set->overflow = list;
  set->overflow_capacity = capacity;
  return true;
}

void cleary_add_overflow(struct cleary *set, const struct cleary_entry *entry) {
  if (set->n_overflow == set->overflow_capacity &&
      !cleary_reserve_overflow(set, set->n_overflow + 1)) {
    set->lost++;
    set->entries--;
    return;
  }
  set->overflow[set->n_overflow++] = *entry;
}

/* Puts an entry into the first bucket within reach that is not full; false if there is none. */
static bool place_entry(struct cleary *set, const struct cleary_entry *entry) {
  uint64_t home = slots_home(set, entry->key.order);
  for (uint64_t p = home; p < home + SLOTS_REACH; p++) {
    uint32_t used = slots_used(&set->layout, slots_bucket(set, p));
    if (used < set->layout.slots) {
      slots_put(set, p, used, entry);
      return true;
    }
  }
  return false;
}

/* Finds an entry of bucket q whose home is in [low, high]. */
static bool find_mover(const struct cleary *set, uint64_t q, uint64_t low, uint64_t high,
                       struct cleary_entry *mover, uint32_t *slot) {
  uint32_t used = slots_used(&set->layout, slots_bucket(set, q));
  for (*slot = 0; *slot < used; ++*slot) {
    *mover = slots_entry(set, q, *slot);
    uint64_t home = slots_home(set, mover->key.order);
    if (home >= low && home <= high)
      return true;
  }
  return false;
}

/* Finds an entry after bucket p, in its run of full buckets, that may move back to p. */
static bool find_backward_move(const struct cleary *set, uint64_t p, struct cleary_entry *mover,
                               uint64_t *from, uint32_t *slot) {
  uint64_t end = slots_buckets(&set->layout);
  for (uint64_t q = p + 1; q < end && q - p < SLOTS_REACH; q++) {
    *from = q;
    if (find_mover(set, q, 0, p, mover, slot))
      return true;
    if (!slots_full(&set->layout, slots_bucket(set, q)))
      break;
  }
  return false;
}

/* A lookup stops at the first bucket that is not full, so entries that had passed p are moved
 * back first. The last used slot then fills the hole. */
void cleary_free_slot(struct cleary *set, uint64_t p, uint32_t hole) {
  struct cleary_entry mover;
  uint64_t from;
  uint32_t slot;
  while (slots_full(&set->layout, slots_bucket(set, p)) &&
         find_backward_move(set, p, &mover, &from, &slot)) {
    slots_put(set, p, hole, &mover);
    p = from;
    hole = slot;
  }
  uint32_t last = slots_used(&set->layout, slots_bucket(set, p)) - 1;
  mover = slots_entry(set, p, last);
  slots_put(set, p, hole, &mover);
  clear_slot(set, p, last);
}

/* Finds the earliest entry before bucket p that may move forward to p. */
static bool find_forward_move(const struct cleary *set, uint64_t p, struct cleary_entry *mover,
                              uint64_t *from, uint32_t *slot) {
  for (uint64_t q = p - SLOTS_SPARE; q < p; q++) {
    *from = q;
    if (find_mover(set, q, p - SLOTS_SPARE, p, mover, slot))
      return true;
  }
  return false;
}

/* Shifts entries towards the end of a run of full buckets until a slot within reach is free, as
 * in hopscotch hashing, and puts the entry there. False if that is impossible or the run is too
 * long. */
static bool displace(struct cleary *set, const struct cleary_entry *entry) {
  uint64_t home = slots_home(set, entry->key.order), p = home + SLOTS_REACH;
  uint64_t end = home + SETTLE_SEARCH, from;
  uint32_t slot, hole;
  struct cleary_entry mover;
  end = MIN_OF(end, slots_buckets(&set->layout));
  while (p < end && slots_full(&set->layout, slots_bucket(set, p)))
    p++;
  if (p >= end)
    return false;
  hole = slots_used(&set->layout, slots_bucket(set, p));
  bool moved = false;
  while (p - home >= SLOTS_REACH) {
    if (!find_forward_move(set, p, &mover, &from, &slot)) {
      if (moved)
        cleary_free_slot(set, p, hole);
      return false;
    }
    slots_put(set, p, hole, &mover);
    moved = true;
    p = from;
    hole = slot;
  }
  slots_put(set, p, hole, entry);
  return true;
}

bool cleary_insert_entry(struct cleary *set, const struct cleary_entry *entry) {
  return place_entry(set, entry) || displace(set, entry);
}

void cleary_retry_overflow(struct cleary *set) {
  uint64_t kept = 0;
  for (uint64_t i = 0; i < set->n_overflow; i++) {
    struct cleary_entry entry = set->overflow[i];
    if (!cleary_insert_entry(set, &entry))
      set->overflow[kept++] = entry;
  }
  set->n_overflow = kept;
}
