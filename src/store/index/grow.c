/* grow.c - grows an index in place, by one sweep from the last bucket down.
 *
 * When n homes become m > n, an entry in bucket p gets a new home of at least floor((p - 14) *
 * m / n). From p = 14 m / (m - n) on, this is at least p, so the entry moves to a bucket that
 * has already been read. Entries below that bound (a few hundred buckets at most) wait in a
 * buffer.
 *
 * While the sweep is at p, the new homes lie between those of the old homes p - 14 and p + 1.
 * This window has fewer than 64 buckets, whose used slots are counted in a small ring. When a
 * bucket leaves the window, its unused slots are cleared. So each cache line of the table is
 * read once and written once.
 */
#include "store/index/grow.h"

#include <assert.h>
#include <string.h>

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
  uint64_t low, end;       /* the window of buckets being filled */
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
                      .front = front < buckets ? front : buckets,
                      .low = index->homes + PLACE_SPARE,
                      .end = index->homes + PLACE_SPARE};
  assert(s->front <= GROW_FRONT);
}

/* Slides the window down to [low, end), clearing the unused slots of the buckets that it
 * leaves. */
static inline void move_window(struct sweep *s, uint64_t low, uint64_t end, bool dry) {
  while (s->end > end) {
    bool opened = s->end-- > s->low;
    uint64_t *bucket = s->index->bucket[s->end];
    uint32_t used = opened ? s->fill[s->end % GROW_RING] : 0;
    for (uint32_t i = used; !dry && i < INDEX_SLOTS; i++)
      bucket[i] = 0;
    s->low = opened ? s->low : s->end;
  }
  while (s->low > low)
    s->fill[--s->low % GROW_RING] = 0;
  assert(s->end - s->low <= GROW_RING);
}

/* An exclusive upper bound on the new buckets of the entries in old buckets up to p. */
static inline uint64_t end_of(const struct sweep *s, uint64_t p) {
  if (p + 1 >= s->homes)
    return s->index->homes + PLACE_SPARE;
  return index_home(s->index, place_min_top(s->width, p + 1) + 2) + INDEX_REACH;
}

/* Places an entry whose new home is full. `id_part` is its id + 1. */
static void sweep_collision(struct sweep *s, uint64_t home, uint64_t top, uint64_t id_part,
                            bool dry) {
  assert(s->fill[home % GROW_RING] == INDEX_SLOTS);
  struct index *index = s->index;
  for (uint32_t reach = 1; reach < INDEX_REACH; reach++) {
    uint8_t *fill = &s->fill[(home + reach) % GROW_RING];
    if (*fill == INDEX_SLOTS)
      continue;
    if (!dry)
      index->bucket[home + reach][*fill] = top << index->id_bits | id_part;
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
static inline void sweep_bucket(struct sweep *s, uint64_t p, bool dry) {
  uint64_t slot[INDEX_SLOTS], id_mask = (UINT64_C(1) << s->id_bits) - 1;
  uint64_t base = place_base(s->width, p);
  const struct index to = {.homes = s->index->homes, .bucket = s->index->bucket};
  uint32_t old_bits = s->id_bits, new_bits = s->index->id_bits;
  memcpy(slot, s->index->bucket[p], sizeof slot);
  move_window(s, index_home(&to, base), end_of(s, p), dry);
  for (uint32_t i = 0; i < INDEX_SLOTS && slot[i] != 0; i++) {
    uint64_t top = place_top(slot[i], old_bits, base), home = index_home(&to, top);
    uint8_t *fill = &s->fill[home % GROW_RING], used = *fill;
    if (__builtin_expect(used == INDEX_SLOTS, 0)) {
      sweep_collision(s, home, top, slot[i] & id_mask, dry);
      continue;
    }
    *fill = used + 1;
    if (!dry)
      to.bucket[home][used] = top << new_bits | (slot[i] & id_mask);
  }
}

static void sweep_down(struct sweep *s, bool dry) {
  for (uint64_t p = s->homes + PLACE_SPARE; p-- > s->front;)
    sweep_bucket(s, p, dry);
}

/* Moves the entries of the first buckets, which must all be read before any is written. */
static void sweep_front(struct sweep *s) {
  struct index_overflow waiting[GROW_FRONT * INDEX_SLOTS];
  uint32_t n = 0;
  uint64_t id_mask = (UINT64_C(1) << s->id_bits) - 1;
  for (uint64_t p = 0; p < s->front; p++) {
    uint64_t *bucket = s->index->bucket[p];
    for (uint32_t i = 0; i < INDEX_SLOTS && bucket[i] != 0; i++)
      waiting[n++] = (struct index_overflow){
          place_top(bucket[i], s->id_bits, place_base(s->width, p)), (bucket[i] & id_mask) - 1};
    memset(bucket, 0, sizeof *s->index->bucket);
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
  move_window(&s, s.front, s.front, false);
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
    n += s.overflow + s.front * INDEX_SLOTS;
  }
  return place_reserve_overflow(index, n);
}

uint64_t grow_round_size(uint64_t bytes) {
  return bytes >= GROW_LARGE ? bytes / BUDGET_HUGE * BUDGET_HUGE
                             : (bytes + GROW_PAGE - 1) / GROW_PAGE * GROW_PAGE;
}

/* An index that has lost an entry grows no more. */
bool grow_to(struct index *index, uint64_t bytes) {
  if (index->lost > 0)
    return false;
  bytes = grow_round_size(bytes);
  uint64_t homes = bytes / sizeof *index->bucket - PLACE_SPARE;
  /* Refuse steps for which the buffer or the ring would be too small. */
  if (homes < index->homes + index->homes / 16 || homes > 3 * index->homes ||
      !prepare_overflow(index, homes))
    return false;
  void *memory = budget_remap(index->budget, index->purpose, index->bucket,
                              place_bytes(index->homes), bytes, bytes >= BUDGET_HUGE);
  if (!memory)
    return false;
  struct index old = *index;
  index->bucket = memory;
  place_set_homes(index, homes);
  spread(index, &old);
  if (index->lost > 0)
    index->grow_at = 0;
  assert(index->entries + index->lost == old.entries);
  return index->lost == 0;
}
