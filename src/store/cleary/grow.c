/* grow.c - grows a Cleary set, or widens its slots, in place.
 *
 * One sweep moves the entries from the last bucket down, into a window of new buckets whose
 * used slots are counted in a ring. index/index.c explains why only buckets that have been read
 * are overwritten. An entry that cannot be placed at once goes to the overflow list. A sweep
 * cannot be undone half-way, so a dry run first counts these entries and the list is reserved.
 * If it is still too short it grows, and if that fails the entry is lost and all later
 * insertions fail.
 */
#include "store/cleary/grow.h"

#include "store/cleary/settle.h"
#include "store/cleary/slots.h"

#define GROW_LARGE      (10 * BUDGET_HUGE) /* from this size on, use whole huge pages */
#define GROW_RING       256u               /* counters for the window; a power of two */
/* The largest growth factor at which the new homes of 16 old buckets, plus the reach, fit the
 * ring. No caller asks for more than 8. */
#define GROW_MAX_FACTOR 12u

#define GROW_INLINE static inline __attribute__((always_inline))

struct sweep {
  struct cleary *set;
  struct cleary_layout old;
  uint64_t front;          /* entries of the buckets below this are moved last */
  uint64_t low;            /* the window of buckets being filled begins here */
  uint64_t overflow;       /* counted by a dry run, which moves nothing */
  uint8_t fill[GROW_RING]; /* used slots of bucket b, at b modulo GROW_RING */
};

/* From bucket `front` on, no entry's new home is below its old bucket, so the sweep overwrites
 * nothing unread. (With n old and m new homes, that home is at least (p - SLOTS_SPARE) * m / n
 * for bucket p, which reaches p at SLOTS_SPARE * m / (m - n); 2 is added for rounding.) */
static void start_sweep(struct sweep *s, struct cleary *set, const struct cleary_layout *old) {
  uint64_t buckets = slots_buckets(old), homes = set->layout.homes;
  uint64_t front = SLOTS_SPARE * homes / (homes - old->homes) + 2;
  *s = (struct sweep){.set = set,
                      .old = *old,
                      .front = MIN_OF(front, buckets),
                      .low = slots_buckets(&set->layout)};
}

/* Extends the window down to bucket `low`, clearing the buckets that enter it. Their old
 * entries have already been read. */
static inline void move_window(struct sweep *s, uint64_t low, bool dry) {
  while (s->low > low) {
    s->fill[--s->low % GROW_RING] = 0;
    if (!dry)
      memset(slots_bucket(s->set, s->low), 0, SLOTS_BUCKET);
  }
}

/* Places one entry. Here and in sweep_bucket(), `set` is a copy of s->set, so that the compiler
 * knows that writing an entry does not change the layout. */
GROW_INLINE void sweep_entry(struct sweep *s, const struct cleary *set,
                             const struct cleary_entry *entry, bool dry) {
  uint64_t home = slots_home(set, entry->key.order);
  for (uint32_t reach = 0; reach < SLOTS_REACH; reach++) {
    uint8_t *fill = &s->fill[(home + reach) % GROW_RING];
    uint8_t used = *fill;
    if (used == set->layout.slots)
      continue;
    *fill = (uint8_t)(used + 1);
    if (!dry)
      slots_put(set, home + reach, used, entry);
    return;
  }
  if (dry)
    s->overflow++;
  else
    cleary_add_overflow(s->set, entry);
}

/* Moves the entries of bucket p of the old layout `l`. The copy has 8 more bytes because slots
 * are read as whole words. */
GROW_INLINE void sweep_bucket(struct sweep *s, const struct cleary *set,
                              const struct cleary_layout *l, uint64_t p, bool dry) {
  uint8_t copy[SLOTS_BUCKET + 8];
  memcpy(copy, slots_bucket(set, p), SLOTS_BUCKET + 8);
  uint64_t base = slots_base(set->total_bits, l->homes, p), value;
  uint64_t low = base * set->layout.homes >> set->total_bits;
  move_window(s, low, dry);
  for (uint32_t i = 0; i < l->slots && (value = slots_read(l, copy, i)) != 0; i++) {
    struct cleary_entry entry = {slots_decode(l, value, base),
                                 slots_read_extra(set, l, copy, i)};
    sweep_entry(s, set, &entry, dry);
  }
}

GROW_INLINE void sweep_down(struct sweep *s, bool dry) {
  const struct cleary set = *s->set;
  const struct cleary_layout old = s->old;
  for (uint64_t p = slots_buckets(&old); p-- > s->front;)
    sweep_bucket(s, &set, &old, p, dry);
}

/* Moves the entries of the first buckets. All must be read before any is written, so they pass
 * through the overflow list. */
static void sweep_front(struct sweep *s) {
  struct cleary *set = s->set;
  const struct cleary_layout *l = &s->old;
  uint64_t value;
  for (uint64_t p = 0; p < s->front; p++) {
    const uint8_t *bucket = slots_bucket(set, p);
    uint64_t base = slots_base(set->total_bits, l->homes, p);
    for (uint32_t i = 0; i < l->slots && (value = slots_read(l, bucket, i)) != 0; i++) {
      struct cleary_entry entry = {slots_decode(l, value, base),
                                   slots_read_extra(set, l, bucket, i)};
      cleary_add_overflow(set, &entry);
    }
  }
  memset(slots_bucket(set, 0), 0, s->low * SLOTS_BUCKET);
  cleary_retry_overflow(set);
}

void cleary_spread(struct cleary *set, const struct cleary_layout *old) {
  struct sweep s;
  start_sweep(&s, set, old);
  sweep_down(&s, false);
  sweep_front(&s);
}

/* Shrinks the overflow list again after a sweep. */
static void trim_overflow(struct cleary *set) {
  uint64_t capacity = set->n_overflow + set->n_overflow / 2;
  if (capacity == 0) {
    budget_free(set->budget, set->purpose, set->overflow,
                set->overflow_capacity * sizeof *set->overflow);
    set->overflow = NULL;
    set->overflow_capacity = 0;
    return;
  }
  struct cleary_entry *list =
      budget_realloc(set->budget, set->purpose, set->overflow,
                     set->overflow_capacity * sizeof *list, capacity * sizeof *list);
  if (list) {
    set->overflow = list;
    set->overflow_capacity = capacity;
  }
}

/* Reserves the overflow entries that a sweep to this layout produces. */
static bool prepare_overflow(struct cleary *set, const struct cleary_layout *layout) {
  struct cleary next = *set;
  struct sweep s;
  next.layout = *layout;
  start_sweep(&s, &next, &set->layout);
  sweep_down(&s, true);
  return cleary_reserve_overflow(set,
                                 set->n_overflow + s.overflow + s.front * set->layout.slots);
}

static uint64_t round_size(uint64_t bytes) {
  uint64_t unit = bytes >= GROW_LARGE ? BUDGET_HUGE : SLOTS_PAGE;
  return (bytes + unit - 1) / unit * unit;
}

/* Grows the table to this size, with these widths of a and b. False if the step is out of range
 * or memory ran out. */
static bool grow_to(struct cleary *set, uint64_t bytes, uint32_t a_bits, uint32_t b_bits) {
  struct cleary_layout old = set->layout;
  struct cleary_layout layout = slots_layout(set, slots_homes(bytes), a_bits, b_bits);
  if (set->lost > 0 || layout.homes < old.homes + old.homes / 16 ||
      layout.homes > old.homes * GROW_MAX_FACTOR || layout.homes >> 31 != 0 ||
      layout.order_bits + a_bits + b_bits > 64 || set->entries >= slots_load(&layout, 95) ||
      !prepare_overflow(set, &layout))
    return false;
  void *memory = budget_remap(set->budget, set->purpose, set->memory, slots_bytes(old.homes),
                              bytes, bytes >= BUDGET_HUGE);
  if (!memory) {
    trim_overflow(set);
    return false;
  }
  set->memory = memory;
  set->layout = layout;
  set->grow_at = slots_load(&layout, 90);
  cleary_spread(set, &old);
  trim_overflow(set);
  return set->lost == 0;
}

bool cleary_raise_capacity(struct cleary *set) {
  const struct cleary_layout *l = &set->layout;
  uint64_t bytes = slots_bytes(l->homes), full = slots_load(l, 95);
  if (grow_to(set, round_size(bytes / 5 * 6), l->a_bits, l->b_bits) ||
      grow_to(set, round_size(bytes / 14 * 15), l->a_bits, l->b_bits))
    return true;
  if (set->lost > 0 || set->entries >= full)
    return false;
  uint64_t next = set->entries + set->entries / 64 + 1;
  set->grow_at = MIN_OF(next, full);
  return true;
}

/* Re-encodes all entries with new widths of a and b, in slots of unchanged width. */
static void reencode(struct cleary *set, uint32_t a_bits, uint32_t b_bits) {
  struct cleary_layout old = set->layout;
  set->layout.a_bits = a_bits;
  set->layout.b_bits = b_bits;
  for (uint64_t p = 0; p < slots_buckets(&old); p++) {
    uint8_t *bucket = slots_bucket(set, p);
    uint64_t value;
    for (uint32_t i = 0; i < old.slots && (value = slots_read(&old, bucket, i)) != 0; i++)
      slots_write(&old, bucket, i, slots_encode(&set->layout, slots_decode(&old, value, 0)));
  }
}

/* b must stay below all ones (hence + 2), because a slot stores its value + 1. */
bool cleary_widen(struct cleary *set, struct cleary_key key) {
  const struct cleary_layout *l = &set->layout;
  uint32_t a_bits = bits_for((uint64_t)key.a + 1), b_bits = bits_for((uint64_t)key.b + 2);
  a_bits = MAX_OF(l->a_bits, a_bits);
  b_bits = MAX_OF(l->b_bits, b_bits);
  if (l->order_bits + a_bits + b_bits <= l->width) {
    reencode(set, a_bits, b_bits);
    return true;
  }
  /* Add buckets to make up for the fewer slots in each, and then a fourteenth more. */
  uint64_t bytes = slots_bytes(l->homes);
  struct cleary_layout next = slots_layout(set, l->homes, a_bits, b_bits);
  uint64_t needed = bytes * l->slots / next.slots;
  if (set->entries < slots_load(&next, 80))
    needed = bytes;
  return grow_to(set, round_size(needed / 14 * 15 + SLOTS_PAGE), a_bits, b_bits);
}
