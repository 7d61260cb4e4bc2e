/* take.c - drains a Cleary set, from its last bucket to its first.
 *
 * States migrate to another store when memory is short, so the set frees its memory as its
 * entries are taken out.
 */
#include "store/cleary/cleary.h"
#include "store/cleary/slots.h"

#include <assert.h>

/* Bytes freed at once. This is small, because the target store is growing meanwhile. */
#define TAKE_BYTES (4 * SLOTS_PAGE)

/* Frees the released buckets at the end, once they amount to TAKE_BYTES. */
static void shrink(struct cleary *set) {
  uint64_t all = slots_bytes(set->layout.homes), has = all - set->freed_bytes;
  uint64_t needs = all - set->released * SLOTS_BUCKET;
  if (has - needs < TAKE_BYTES)
    return;
  needs = (needs + SLOTS_PAGE - 1) / SLOTS_PAGE * SLOTS_PAGE;
  if (needs >= has)
    return;
  set->memory = budget_remap(set->budget, set->purpose, set->memory, has, needs, false);
  set->freed_bytes = all - needs;
}

/* *cursor counts the buckets done, from the last one down, and then the overflow entries. */
uint32_t cleary_list(const struct cleary *set, uint64_t *cursor, struct cleary_entry *entry) {
  assert(*cursor >= set->released);
  assert(set->layout.slots <= CLEARY_LISTED);
  uint32_t n = 0;
  uint64_t buckets = slots_buckets(&set->layout);
  while (n == 0 && *cursor < buckets) {
    uint64_t p = buckets - ++*cursor;
    uint32_t used = slots_used(&set->layout, slots_bucket(set, p));
    for (; n < used; n++)
      entry[n] = slots_entry(set, p, n);
  }
  for (; n < CLEARY_LISTED && *cursor >= buckets && *cursor - buckets < set->n_overflow; n++)
    entry[n] = set->overflow[(*cursor)++ - buckets];
  return n;
}

void cleary_release(struct cleary *set, uint64_t cursor, uint32_t n) {
  assert(cursor >= set->released);
  assert(n <= set->entries);
  uint64_t buckets = slots_buckets(&set->layout);
  set->released = cursor < buckets ? cursor : buckets;
  set->entries -= n;
  shrink(set);
}
