/* cleary.c - a compact hash table of 64-byte buckets that grows in place. See cleary.h.
 *
 * With quotienting (Knuth, volume 3, section 6.4, exercise 13; Cleary, Compact hash tables
 * using bidirectional linear probing, 1984), an entry's position determines part of its key,
 * which therefore need not be stored. As in index/index.c, there is any number of buckets, and
 * homes preserve order:
 *   home   floor(order * homes / 2^total_bits), monotone in the order
 *   slot   v + 1 in `width` bits, v being, from the low end, the order modulo 2^T
 *          (T = order_bits), a and b; zero: free. b is always less than
 *          2^b_bits - 1, so v + 1 fits.
 * An entry is in its home bucket or one of the next SLOTS_REACH - 1 ("within reach"). So the
 * orders in one bucket come from an interval of at most ceil(SLOTS_REACH * 2^total_bits /
 * homes) numbers, and 2^T is at least that. A key thus costs its own bits, minus log2 of the
 * number of homes, plus four for the reach. Doubling the table saves a bit in every slot.
 *
 * A bucket holds the low 16 bits of all slots, then their remaining bits, then their opaque
 * bits. A lookup compares all 16-bit parts at once with vector instructions, and extracts the
 * remaining bits only for matches. So slots may have any width, and a bucket holds as many as
 * fit. Slots are as wide as their number allows, which leaves spare bits for a and b to grow.
 *
 * grow.c grows the set, settle.c places entries, and slots.h reads and writes slots.
 *
 * Invariants: (1) the used slots of a bucket come first; (2) all buckets from an entry's home
 * up to its own bucket, exclusive, are full; (3) all buckets within reach of an overflow entry
 * are full.
 */
#include "store/cleary/cleary.h"

#include "store/arrays/save.h"
#include "store/cleary/grow.h"
#include "store/cleary/settle.h"
#include "store/cleary/slots.h"

#include "base/prefetch.h"

#include <assert.h>

/* ---- the table ---- */

uint64_t cleary_reserved(const struct cleary *set) {
  return slots_bytes(set->layout.homes) - set->freed_bytes +
         set->overflow_capacity * sizeof(struct cleary_entry);
}

/* The set grows at a load of 90 percent. */
bool cleary_open(struct cleary *set, struct budget *budget, enum budget_purpose purpose,
                 uint32_t total_bits, uint32_t extra_bits) {
  assert(total_bits <= 32 && extra_bits <= 64);
  *set = (struct cleary){
      .budget = budget, .purpose = purpose, .total_bits = total_bits, .extra_bits = extra_bits};
  set->memory = budget_map(budget, purpose, SLOTS_PAGE, false);
  if (!set->memory)
    return false;
  set->layout = slots_layout(set, slots_homes(SLOTS_PAGE), 0, 1);
  set->grow_at = slots_load(&set->layout, 90);
  return true;
}

void cleary_close(struct cleary *set) {
  budget_unmap(set->budget, set->purpose, set->memory,
               slots_bytes(set->layout.homes) - set->freed_bytes);
  budget_free(set->budget, set->purpose, set->overflow,
              set->overflow_capacity * sizeof *set->overflow);
  *set = (struct cleary){0};
}

static inline bool same_key(struct cleary_key x, struct cleary_key y) {
  return x.order == y.order && x.a == y.a && x.b == y.b;
}

/* Where an entry was found; p is the number of its bucket. */
struct cleary_position {
  uint8_t *bucket; /* NULL: the entry is in the overflow list */
  uint64_t slot;   /* its index in the bucket or the list */
  uint64_t p;
};

static bool find_overflow(const struct cleary *set, struct cleary_key key,
                          struct cleary_position *position) {
  for (uint64_t i = 0; i < set->n_overflow; i++) {
    if (same_key(set->overflow[i].key, key)) {
      *position = (struct cleary_position){NULL, i, 0};
      return true;
    }
  }
  return false;
}

static inline bool find(const struct cleary *set, struct cleary_key key,
                        struct cleary_position *position) {
  const struct cleary_layout *l = &set->layout;
  uint64_t home = slots_home(set, key.order), value = slots_encode(l, key);
  if (!slots_fit(l, key))
    return find_overflow(set, key, position);
  for (uint32_t reach = 0; reach < SLOTS_REACH; reach++) {
    uint8_t *bucket = slots_bucket(set, home + reach);
    for (uint32_t hits = slots_match(bucket, (uint16_t)value, l->slots); hits;
         hits &= hits - 1) {
      uint32_t i = (uint32_t)__builtin_ctz(hits);
      if (slots_read(l, bucket, i) == value) {
        *position = (struct cleary_position){bucket, i, home + reach};
        return true;
      }
    }
    if (!slots_full(l, bucket))
      return false;
  }
  return find_overflow(set, key, position);
}

void cleary_prefetch(const struct cleary *set, uint32_t order) {
  prefetch_read(slots_bucket(set, slots_home(set, order)));
}

bool cleary_has(const struct cleary *set, struct cleary_key key) {
  struct cleary_position position;
  return find(set, key, &position);
}

enum cleary_answer cleary_put(struct cleary *set, struct cleary_key key) {
  assert(set->released == 0);
  assert((uint64_t)key.order >> set->total_bits == 0);
  struct cleary_position found;
  if (find(set, key, &found))
    return CLEARY_OLD;
  if (set->lost > 0)
    return CLEARY_NO_MEMORY;
  if (!slots_fit(&set->layout, key) && !cleary_widen(set, key))
    return CLEARY_NO_MEMORY;
  while (set->entries >= set->grow_at) {
    if (!cleary_raise_capacity(set))
      return CLEARY_NO_MEMORY;
  }
  struct cleary_entry entry = {key, 0};
  if (!cleary_insert_entry(set, &entry)) {
    if (!cleary_reserve_overflow(set, set->n_overflow + 1))
      return CLEARY_NO_MEMORY;
    cleary_add_overflow(set, &entry);
  }
  set->entries++;
  return CLEARY_NEW;
}

bool cleary_remove(struct cleary *set, struct cleary_key key) {
  assert(set->released == 0);
  struct cleary_position position;
  if (!find(set, key, &position))
    return false;
  set->entries--;
  if (!position.bucket) {
    set->overflow[position.slot] = set->overflow[--set->n_overflow];
    return true;
  }
  cleary_free_slot(set, position.p, (uint32_t)position.slot);
  cleary_retry_overflow(set);
  return true;
}

/* 0 if the key is absent. */
uint64_t cleary_extra(const struct cleary *set, struct cleary_key key) {
  struct cleary_position position;
  if (!find(set, key, &position))
    return 0;
  if (!position.bucket)
    return set->overflow[position.slot].extra;
  return slots_read_extra(set, &set->layout, position.bucket, (uint32_t)position.slot);
}

void cleary_set_extra(struct cleary *set, struct cleary_key key, uint64_t extra) {
  assert((extra & ~slots_mask(set->extra_bits)) == 0);
  struct cleary_position position;
  if (!find(set, key, &position))
    return;
  if (position.bucket)
    slots_write_extra(set, position.bucket, (uint32_t)position.slot, extra);
  else
    set->overflow[position.slot].extra = extra;
}

bool cleary_each(const struct cleary *set,
                 bool (*visit)(void *context, const struct cleary_entry *), void *context) {
  assert(set->released == 0);
  for (uint64_t p = 0; p < slots_buckets(&set->layout); p++) {
    uint32_t used = slots_used(&set->layout, slots_bucket(set, p));
    for (uint32_t i = 0; i < used; i++) {
      struct cleary_entry entry = slots_entry(set, p, i);
      if (!visit(context, &entry))
        return false;
    }
  }
  for (uint64_t i = 0; i < set->n_overflow; i++) {
    if (!visit(context, &set->overflow[i]))
      return false;
  }
  return true;
}

/* The length of the run of full buckets just before bucket p, up to SLOTS_REACH + 1. */
static uint64_t full_before(const struct cleary *set, uint64_t p) {
  uint64_t n = 0;
  while (n < p && n <= SLOTS_REACH && slots_full(&set->layout, slots_bucket(set, p - n - 1)))
    n++;
  return n;
}

static const char *check_bucket(const struct cleary *set, uint64_t p) {
  const struct cleary_layout *l = &set->layout;
  uint32_t used = slots_used(l, slots_bucket(set, p));
  uint64_t full = full_before(set, p);
  for (uint32_t i = used; i < l->slots; i++) {
    if (slots_read(l, slots_bucket(set, p), i) != 0 ||
        slots_read_extra(set, l, slots_bucket(set, p), i) != 0)
      return "cleary: a free slot of a bucket is followed by a used one, or not clean";
  }
  for (uint32_t i = 0; i < used; i++) {
    uint64_t home = slots_home(set, slots_entry(set, p, i).key.order);
    if (home > p || p - home >= SLOTS_REACH)
      return "cleary: an entry is out of reach of its home";
    if (p - home > full)
      return "cleary: a bucket between an entry and its home is not full";
  }
  return NULL;
}

const char *cleary_check(const struct cleary *set) {
  uint64_t found = set->n_overflow;
  for (uint64_t p = 0; p < slots_buckets(&set->layout); p++) {
    const char *broken = check_bucket(set, p);
    if (broken)
      return broken;
    found += slots_used(&set->layout, slots_bucket(set, p));
  }
  for (uint64_t i = 0; i < set->n_overflow; i++) {
    if (full_before(set, slots_home(set, set->overflow[i].key.order) + SLOTS_REACH) <
        SLOTS_REACH)
      return "cleary: a stray has a place within reach";
  }
  return found == set->entries ? NULL : "cleary: the number of entries is wrong";
}

/* ---- draining ---- */

/* Drains a Cleary set, from its last bucket to its first.
 *
 * States migrate to another store when memory is short, so the set frees its memory as its
 * entries are taken out.
 */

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
  set->draining = true;
  set->released = MIN_OF(cursor, buckets);
  set->entries -= n;
  shrink(set);
}

/* ---- saving and loading ---- */

void cleary_save(const struct cleary *set, struct sink *sink) {
  sink_section(sink, "cleary");
  sink_put_number(sink, set->layout.homes);
  sink_put_number(sink, set->layout.a_bits);
  sink_put_number(sink, set->layout.b_bits);
  if (set->draining) {
    sink_put_number(sink, set->released);
    sink_put_number(sink, set->freed_bytes);
  }
  sink_put_number(sink, set->entries);
  sink_put_number(sink, set->grow_at);
  sink_put_number(sink, set->lost);
  sink_put_number(sink, set->n_overflow);
  sink_put_number(sink, set->overflow_capacity);
  sink_put(sink, set->overflow, set->n_overflow * sizeof *set->overflow);
  sink_put(sink, set->memory, slots_bytes(set->layout.homes) - set->freed_bytes);
}

/* Resizes the table for this layout, less the freed bytes, without moving entries. */
static bool resize_table(struct cleary *set, const struct cleary_layout *layout,
                         uint64_t freed_bytes) {
  uint64_t bytes = slots_bytes(layout->homes) - freed_bytes;
  uint8_t *memory = budget_remap(set->budget, set->purpose, set->memory,
                                 slots_bytes(set->layout.homes), bytes, bytes >= BUDGET_HUGE);
  if (!memory)
    return false;
  set->memory = memory;
  set->layout = *layout;
  set->freed_bytes = freed_bytes;
  return true;
}

static bool load_overflow(struct cleary *set, struct sink *sink) {
  uint64_t n = sink_take_count(sink, SAVE_MAX_COUNT),
           capacity = sink_take_count(sink, SAVE_MAX_COUNT);
  if (capacity < n)
    sink_refuse(sink, "has more entries in a set than there is room for");
  if (!sink_is_ok(sink))
    return false;
  if (capacity > 0) {
    set->overflow = budget_alloc(set->budget, set->purpose, capacity * sizeof *set->overflow);
    if (!set->overflow)
      return false;
    set->overflow_capacity = capacity;
  }
  set->n_overflow = n;
  sink_take(sink, set->overflow, n * sizeof *set->overflow);
  return sink_is_ok(sink);
}

bool cleary_load(struct cleary *set, struct sink *sink) {
  sink_section(sink, "cleary");
  uint64_t homes = sink_take_count(sink, SAVE_MAX_COUNT);
  uint32_t a_bits = (uint32_t)sink_take_count(sink, 32);
  uint32_t b_bits = (uint32_t)sink_take_count(sink, 33);
  if (homes < set->layout.homes)
    sink_refuse(sink, "has a set without a table");
  set->released = set->draining ? sink_take_count(sink, SAVE_MAX_COUNT) : 0;
  const uint64_t freed_bytes = set->draining ? sink_take_count(sink, slots_bytes(homes)) : 0;
  if (!sink_is_ok(sink))
    return false;
  struct cleary_layout layout = slots_layout(set, homes, a_bits, b_bits);
  if (!resize_table(set, &layout, freed_bytes))
    return false;
  set->entries = sink_take_number(sink);
  set->grow_at = sink_take_number(sink);
  set->lost = sink_take_number(sink);
  if (!load_overflow(set, sink))
    return false;
  sink_take(sink, set->memory, slots_bytes(homes) - freed_bytes);
  return sink_is_ok(sink);
}
