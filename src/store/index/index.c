/* index.c - a hash table of 64-byte buckets that grows in place by any factor. See index.h.
 *
 * A slot holds a tag and an id. A lookup reads one cache line, seldom two. The table must grow
 * without a second copy of itself and without leaving half of its slots empty. Hashing the
 * states again at each step would be slow, and not every store can do it. So an entry's hash
 * must be recoverable from its slot and position.
 *
 * The method is quotienting (Knuth, volume 3, section 6.4, exercise 13; Cleary, Compact hash
 * tables using bidirectional linear probing, 1984), here with any number of buckets. For wide
 * buckets (bucket.h):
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
 * For narrow buckets, H has 31 bits, id_bits = 5 + floor(log2 homes) and T = 40 - id_bits, so
 * the same bound holds with 35 in place of 52. Among n entries, a lookup meets a wrong one with
 * its H with a probability of n / 2^31. Before that gets costly the index becomes wide, once
 * and for good, for which the store must hash all its states again.
 *
 * Invariants: (1) the used slots of a bucket come first; (2) all buckets from an entry's home
 * up to its own bucket, exclusive, are full; (3) all buckets within reach of an overflow entry
 * are full.
 *
 * place.c handles full buckets.
 */
#include "store/index/index.h"

#include "store/arrays/save.h"
#include "store/index/place.h"

#include <assert.h>
#include <string.h>

#define INDEX_PAGE        4096u
/* A table whose size is between these two grows by doubling. */
#define INDEX_DOUBLE_FROM (512u << 10)
#define INDEX_DOUBLE_TO   (4u << 20)

/* ---- growing in place ---- */

/* Grows an index in place.
 *
 * When n homes become m > n, an entry in bucket p gets a new home of at least floor((p - 14) *
 * m / n). From p = 14 m / (m - n) on, this is at least p, so the entry moves to a bucket that
 * has already been read. Entries below that bound (a few hundred buckets at most) wait in a
 * buffer.
 *
 * While the sweep is at p, the new homes lie between those of the old homes p - 14 and p + 1.
 * This window has fewer than 64 buckets, whose used slots are counted in a small ring. A bucket
 * is cleared when it enters the window. So each cache line of the table is
 * read once and written once.
 */

#define GROW_PAGE  4096u
#define GROW_LARGE (10 * BUDGET_HUGE) /* from this size on, use whole huge pages */
#define GROW_RING  64u                /* counters for the window; a power of two */
#define GROW_FRONT 256u               /* buckets that may have to wait in the buffer */

/* The state of a sweep. `index` already has the new number of homes. */
struct sweep {
  struct index *index;
  uint64_t homes; /* this and the next two describe the old layout */
  uint32_t id_bits;
  unsigned __int128 width;
  uint64_t front;          /* entries of the buckets below this wait in the buffer */
  uint64_t low;            /* the first bucket of the window that is being filled */
  uint64_t overflow;       /* counted by a dry run, which moves nothing */
  uint8_t fill[GROW_RING]; /* used slots of bucket b, at b modulo GROW_RING */
};

static void start_sweep(struct sweep *s, struct index *index, const struct index *old) {
  assert(index->homes > old->homes);
  uint64_t buckets = old->homes + PLACE_SPARE;
  uint64_t front = PLACE_SPARE * index->homes / (index->homes - old->homes) + 2;
  *s = (struct sweep){.index = index,
                      .homes = old->homes,
                      .id_bits = old->id_bits,
                      .width = old->width,
                      .front = MIN_OF(front, buckets),
                      .low = index->homes + PLACE_SPARE};
  assert(s->front <= GROW_FRONT);
}

/* Slides the window down to this bucket, clearing the buckets that it takes in or skips. */
static inline void move_window(struct sweep *s, uint64_t low, bool dry) {
  while (s->low > low) {
    s->fill[--s->low % GROW_RING] = 0;
    if (!dry)
      s->index->bucket[s->low] = (union bucket){};
  }
}

/* Places an entry whose new home is full. `id_part` is its id + 1. */
static void sweep_collision(struct sweep *s, uint64_t home, uint64_t top, uint64_t id_part,
                            bool dry) {
  struct index *index = s->index;
  const uint32_t slots = bucket_slots(index->narrow);
  assert(s->fill[home % GROW_RING] == slots);
  for (uint32_t reach = 1; reach < INDEX_REACH; reach++) {
    uint8_t *fill = &s->fill[(home + reach) % GROW_RING];
    if (*fill == slots)
      continue;
    if (!dry)
      place_set(index, (struct place){home + reach, *fill}, top << index->id_bits | id_part);
    (*fill)++;
    return;
  }
  if (dry)
    s->overflow++;
  else
    place_add_overflow(index, top, id_part - 1);
}

/* Moves the entries of old bucket p. The loop works on local copies of the layout, because the
 * compiler must assume that a write to a bucket could change the original. */
INDEX_INLINE void sweep_bucket(struct sweep *s, uint64_t p, bool dry, bool narrow) {
  const union bucket from = s->index->bucket[p];
  const uint64_t id_mask = (UINT64_C(1) << s->id_bits) - 1, base = place_base(s->width, p);
  const struct index to = {
      .homes = s->index->homes, .bucket = s->index->bucket, .narrow = narrow};
  const uint32_t old_bits = s->id_bits, new_bits = s->index->id_bits;
  assert(index_home(&to, base) >= p);
  move_window(s, index_home(&to, base), dry);
  for (uint32_t i = 0, n = bucket_used(&from, narrow); i < n; i++) {
    const uint64_t slot = bucket_get(&from, i, narrow);
    const uint64_t top = place_top(slot, old_bits, base, narrow), home = index_home(&to, top);
    assert(home >= s->low && home + INDEX_REACH <= s->low + GROW_RING);
    uint8_t *fill = &s->fill[home % GROW_RING], used = *fill;
    if (__builtin_expect(used == bucket_slots(narrow), 0)) {
      sweep_collision(s, home, top, slot & id_mask, dry);
      continue;
    }
    *fill = used + 1;
    if (!dry)
      bucket_set(&to.bucket[home], used, top << new_bits | (slot & id_mask), narrow);
  }
}

/* The loop is compiled for each form. */
static void sweep_down(struct sweep *s, bool dry) {
  for (uint64_t p = s->homes + PLACE_SPARE; p-- > s->front;) {
    if (s->index->narrow)
      sweep_bucket(s, p, dry, true);
    else
      sweep_bucket(s, p, dry, false);
  }
}

/* Moves the entries of the first buckets, which must all be read before any is written. */
static void sweep_front(struct sweep *s) {
  struct index_overflow waiting[GROW_FRONT * BUCKET_NARROW_SLOTS];
  uint32_t n = 0;
  uint64_t id_mask = (UINT64_C(1) << s->id_bits) - 1;
  for (uint64_t p = 0; p < s->front; p++) {
    for (uint32_t i = 0, used = place_used(s->index, p); i < used; i++) {
      const uint64_t slot = place_get(s->index, (struct place){p, i});
      waiting[n++] = (struct index_overflow){
          place_top(slot, s->id_bits, place_base(s->width, p), s->index->narrow),
          (slot & id_mask) - 1};
    }
    s->index->bucket[p] = (union bucket){};
  }
  for (uint32_t i = 0; i < n; i++) {
    if (!place_put(s->index, waiting[i].top, waiting[i].id))
      place_add_overflow(s->index, waiting[i].top, waiting[i].id);
  }
}

/* Redistributes the entries over the new homes. `index` has the new layout and memory; `old` is
 * a copy of the struct from before. */
static void spread(struct index *index, const struct index *old) {
  struct sweep s;
  start_sweep(&s, index, old);
  sweep_down(&s, false);
  move_window(&s, s.front, false);
  sweep_front(&s);
  place_retry_overflow(index);
}

/* Reserves the overflow entries that a sweep to this many homes may produce. Usually a generous
 * guess will do, since about one entry in a million overflows. Where it might not, a dry run
 * counts them. */
static bool prepare_overflow(struct index *index, uint64_t homes) {
  uint64_t n = index->n_overflow + homes / 4096 + 64;
  /* A small step leaves the table so full that the sweep, which meets high homes first, pushes
   * many entries far from home. */
  bool crowded = homes - index->homes < index->homes / 5;
  if (index->skewed || index->n_overflow > 0 || crowded) {
    struct index next = *index;
    struct sweep s;
    place_set_homes(&next, homes);
    start_sweep(&s, &next, index);
    sweep_down(&s, true);
    n += s.overflow + s.front * bucket_slots(index->narrow);
  }
  return place_reserve_overflow(index, n);
}

/* Rounds a table size to whole pages: up to ordinary ones, or down to huge ones. */
static uint64_t grow_round_size(uint64_t bytes) {
  return bytes >= GROW_LARGE ? bytes / BUDGET_HUGE * BUDGET_HUGE
                             : (bytes + GROW_PAGE - 1) / GROW_PAGE * GROW_PAGE;
}

static uint64_t homes_in(uint64_t bytes) {
  return grow_round_size(bytes) / sizeof(union bucket) - PLACE_SPARE;
}

/* Resizes the table to this many homes of this form, without moving entries. */
static bool resize_table(struct index *index, uint64_t homes, bool narrow) {
  uint64_t bytes = place_bytes(homes);
  union bucket *bucket = budget_remap(index->budget, index->purpose, index->bucket,
                                      place_bytes(index->homes), bytes, bytes >= BUDGET_HUGE);
  if (!bucket)
    return false;
  index->bucket = bucket;
  index->narrow = narrow;
  place_set_homes(index, homes);
  return true;
}

/* Grows the table and keeps its form. False if the step is too small or too large for the
 * buffer and the ring, or memory ran out. */
static bool sweep_to(struct index *index, uint64_t homes) {
  if (homes < index->homes + index->homes / 16 || homes > 3 * index->homes ||
      !prepare_overflow(index, homes))
    return false;
  const struct index old = *index;
  if (!resize_table(index, homes, index->narrow))
    return false;
  spread(index, &old);
  return true;
}

/* ---- widening ---- */

static bool is_due_to_widen(const struct index *index) {
  return index->narrow && index->grow_at >= index->widening.entries;
}

/* Grows a narrow table into a wide one, and enters the ids below `ids` again. It takes some at
 * a time, so that their cache misses overlap. False if memory ran out. */
static bool widen_to(struct index *index, uint64_t homes, uint64_t ids) {
  enum { CHUNK = 64 };
  const uint64_t old_bytes = place_bytes(index->homes);
  if (!resize_table(index, homes, false))
    return false;
  memset(index->bucket, 0, old_bytes);
  index->n_overflow = 0;
  for (uint64_t id = 0; id < ids;) {
    struct index_overflow entry[CHUNK];
    uint32_t n = 0;
    for (uint64_t hash; n < CHUNK && id < ids; id++) {
      if (!index->widening.rehash(index->widening.context, id, &hash))
        continue;
      index_prefetch(index, hash);
      entry[n++] = (struct index_overflow){index_top(hash, false), id};
    }
    for (uint32_t i = 0; i < n; i++) {
      if (!place_put(index, entry[i].top, entry[i].id) &&
          !place_displace(index, entry[i].top, entry[i].id))
        place_add_overflow(index, entry[i].top, entry[i].id);
    }
  }
  return true;
}

/* ---- the table ---- */

uint64_t index_reserved(const struct index *index) {
  return place_bytes(index->homes) + index->overflow_capacity * sizeof(struct index_overflow);
}

bool index_open(struct index *index, struct budget *budget, enum budget_purpose purpose,
                bool skewed) {
  *index = (struct index){.budget = budget, .purpose = purpose, .skewed = skewed};
#if defined(__x86_64__)
  index->simd = __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi") &&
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

void index_make_narrow(struct index *index, struct index_widening widening) {
  assert(index->entries == 0);
  assert(widening.entries <= INDEX_NARROW_ENTRIES);
  index->narrow = true;
  index->widening = widening;
  place_set_homes(index, index->homes);
}

/* The size from which the next step grows. If that widens the table, it is the size of a wide
 * one with the same capacity. */
static uint64_t present_size(const struct index *index) {
  const uint64_t bytes = place_bytes(index->homes);
  return is_due_to_widen(index) ? bytes / 7 * 11 : bytes;
}

/* The preferred size after the next growth step. */
static uint64_t next_size(const struct index *index) {
  const uint64_t bytes = present_size(index);
  bool twice = bytes >= INDEX_DOUBLE_FROM && (bytes < INDEX_DOUBLE_TO || bytes < index->ample);
  return index->tight ? bytes / 6 * 7 : twice ? 2 * bytes : bytes / 4 * 5;
}

/* Grows the table to about this size, before `id` is added. If it fails, either nothing has
 * changed or entries were lost (index->lost). An index that has lost an entry grows no more. */
static bool grow_to(struct index *index, uint64_t bytes, uint64_t id) {
  [[maybe_unused]] const uint64_t entries = index->entries;
  if (index->lost > 0 || !(is_due_to_widen(index) ? widen_to(index, homes_in(bytes), id)
                                                  : sweep_to(index, homes_in(bytes))))
    return false;
  if (index->lost > 0)
    index->grow_at = 0;
  assert(index->entries + index->lost == entries);
  return index->lost == 0;
}

/* Raises the capacity. The table grows by a quarter; it doubles at sizes where memory is still
 * cheap but sweeps are not, and a tight index grows by a sixth. If memory is short it grows by
 * 1/15, and failing that it fills up to 15/16. False if nothing helps. An index that `lost`
 * entries for lack of memory during a sweep cannot be helped. */
static bool raise_capacity(struct index *index, uint64_t id) {
  const uint64_t full = index->homes * bucket_slots(index->narrow) / 16 * 15;
  if (grow_to(index, next_size(index), id) || grow_to(index, present_size(index) / 15 * 16, id))
    return true;
  if (index->lost > 0 || index->entries >= full || (id + 1) >> index->id_bits)
    return false;
  uint64_t next = index->entries + index->entries / 64 + 1;
  index->grow_at = MIN_OF(next, full);
  return true;
}

bool index_insert(struct index *index, uint64_t hash, uint64_t id) {
  assert(id != INDEX_NONE);
  while (index->entries >= index->grow_at || (id + 1) >> index->id_bits) {
    if (!raise_capacity(index, id))
      return false;
  }
  const uint64_t top = index_top(hash, index->narrow);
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
  uint64_t top = index_top(hash, index->narrow), home = index_home(index, top);
  uint64_t slot = place_slot(index, top, id);
  if (((id + 1) | (to + 1)) >> index->id_bits)
    return false;
  for (uint64_t p = home; p < home + INDEX_REACH; p++) {
    for (struct place at = {p, 0}; at.i < bucket_slots(index->narrow); at.i++) {
      if (place_get(index, at) != slot)
        continue;
      if (to != INDEX_NONE) {
        place_set(index, at, place_slot(index, top, to));
        return true;
      }
      index->entries--;
      place_free_slot(index, at);
      place_retry_overflow(index);
      return true;
    }
    if (!place_is_full(index, p))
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
    const uint32_t used = place_used(index, p);
    for (uint32_t i = 0; i < used; i++) {
      if (!visit(context, place_id(index, place_get(index, (struct place){p, i}))))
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
  while (n < p && n <= INDEX_REACH && place_is_full(index, p - n - 1))
    n++;
  return n;
}

static const char *check_bucket(const struct index *index, uint64_t p) {
  uint32_t used = place_used(index, p);
  uint64_t full = full_before(index, p);
  for (uint32_t i = 0; i < bucket_slots(index->narrow); i++) {
    if ((place_get(index, (struct place){p, i}) != 0) != (i < used))
      return "index: a used slot follows a free one";
  }
  for (uint32_t i = 0; i < used; i++) {
    uint64_t home = place_home(index, (struct place){p, i});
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
    found += place_used(index, p);
  }
  for (uint64_t i = 0; i < index->n_overflow; i++) {
    uint64_t home = index_home(index, index->overflow[i].top);
    if (full_before(index, home + INDEX_REACH) < INDEX_REACH)
      return "index: a stray has a place within reach";
  }
  return found == index->entries ? NULL : "index: the number of entries is wrong";
}

/* ---- saving and loading ---- */

void index_save(const struct index *index, struct sink *sink) {
  sink_section(sink, "index");
  sink_put_number(sink, index->homes);
  sink_put_number(sink, index->id_bits);
  sink_put_number(sink, index->entries);
  sink_put_number(sink, index->grow_at);
  sink_put_number(sink, index->lost);
  sink_put_number(sink, index->n_overflow);
  sink_put_number(sink, index->overflow_capacity);
  sink_put(sink, index->overflow, index->n_overflow * sizeof *index->overflow);
  sink_put(sink, index->bucket, place_bytes(index->homes));
}

static bool load_overflow(struct index *index, struct sink *sink) {
  uint64_t n = sink_take_count(sink, SAVE_MAX_COUNT),
           capacity = sink_take_count(sink, SAVE_MAX_COUNT);
  if (capacity < n)
    sink_refuse(sink, "has more entries in an index than there is room for");
  if (!sink_is_ok(sink))
    return false;
  if (capacity > 0) {
    index->overflow =
        budget_alloc(index->budget, index->purpose, capacity * sizeof *index->overflow);
    if (!index->overflow)
      return false;
    index->overflow_capacity = capacity;
  }
  index->n_overflow = n;
  sink_take(sink, index->overflow, n * sizeof *index->overflow);
  return sink_is_ok(sink);
}

/* The table keeps the form in which it was saved, which its id_bits tell. */
bool index_load(struct index *index, struct sink *sink) {
  sink_section(sink, "index");
  const uint64_t homes = sink_take_count(sink, SAVE_MAX_COUNT),
                 id_bits = sink_take_number(sink);
  if (homes < index->homes)
    sink_refuse(sink, "has an index without a table");
  if (!sink_is_ok(sink))
    return false;
  const bool narrow = index->narrow && id_bits == place_id_bits(homes, true) && id_bits < 32;
  if (id_bits != place_id_bits(homes, narrow))
    sink_refuse(sink, "has an index of another form");
  if (!sink_is_ok(sink) || !resize_table(index, homes, narrow))
    return false;
  index->entries = sink_take_number(sink);
  index->grow_at = sink_take_number(sink);
  index->lost = sink_take_number(sink);
  if (!load_overflow(index, sink))
    return false;
  sink_take(sink, index->bucket, place_bytes(homes));
  return sink_is_ok(sink);
}
