/* derive.c - derives a progress measure for the sweep-line from the model.
 *
 * An event that lowers the progress regresses, and its target may have to be kept as a
 * persistent state.
 *
 * Evangelista and Kristensen ("Search-order independent state caching", section 5.2) use
 * components of the state as progress. Level 0 takes only monotonic ones; levels 1 to 5 add
 * more, as long as at most 1, 2, 5, 10 or 20 % of the events regress. The paper knows the whole
 * state space. Here a sampling search records about 30,000 events: it dives through new states
 * until it is stuck, and then restarts from a random state that it passed over. So it goes both
 * deep and wide, and counts no state twice. Random walks would stay near their start, or get
 * trapped in a cycle and count it repeatedly.
 *
 * For each event and slot, it records whether the value rises or falls. Slots are then added
 * greedily, ascending or descending, by the best ratio of progress to regress among the events
 * that earlier slots leave unchanged, until no more fit.
 *
 * A poor estimate only costs persistent states and rounds; the sweep-line is correct for any
 * measure.
 */
#include "search/measure/derive.h"

#include "base/guard.h"
#include "ts/list.h"
#include "ts/survey.h"

#include <stdckdint.h>
#include <string.h>

/* Limits of the sampling search: sampled events, entries of `rises`, slots of the hash set
 * `seen`, and bytes of `aside`. */
enum { MAX_EDGES = 1 << 15, MAX_CELLS = 8 << 20, SEEN = 1 << 17, ASIDE = 1 << 20 };

struct range {
  int64_t least, most;
};

struct sampler {
  const struct ts *ts;
  struct list list;
  struct list_poll poll;
  struct hash *hash;
  struct survey_seen seen; /* at most one state per recorded edge, and the initial ones */
  uint8_t *row;
  uint8_t *aside;   /* states to dive from later, one per stride */
  uint32_t *length; /* by state of `aside` */
  uint32_t n_aside, aside_capacity;
  struct range *range; /* [slot]: the values seen */
  int8_t *rises;       /* [edge][slot]: the sign of the change */
  uint8_t *decided;
  uint8_t *taken; /* [slot]: it was already chosen */
  uint32_t n_slots, n, capacity;
  size_t bytes;
  uint64_t random;
  struct budget *budget;
};

/* Allocates the arrays in one block. sampler_close() is needed even on failure. */
static bool sampler_open(struct sampler *p, const struct ts *ts, struct budget *budget) {
  const struct ts_shape *shape = ts->shape;
  uint32_t stride = ts_stride(shape), slots = shape->n_slots + (shape->n_slots == 0 ? 1 : 0);
  uint32_t capacity = slots > MAX_CELLS / MAX_EDGES ? MAX_CELLS / slots : MAX_EDGES;
  size_t table = SEEN * sizeof(uint64_t);
  uint32_t aside = ASIDE / stride + 16;
  *p = (struct sampler){.ts = ts,
                        .aside_capacity = aside,
                        .n_slots = shape->n_slots,
                        .capacity = MAX_OF(capacity, 256),
                        .random = UINT64_C(0x9E3779B97F4A7C15),
                        .budget = budget};
  p->bytes = table + slots * sizeof *p->range + aside * (sizeof(uint32_t) + stride) + stride +
             (size_t)p->capacity * slots + p->capacity + slots;
  p->hash = hash_open(shape, 0, budget);
  p->seen =
      (struct survey_seen){p->hash, budget_map(budget, BUDGET_OTHER, p->bytes, false), SEEN};
  if (p->hash == NULL || p->seen.slot == NULL)
    return false;
  p->range = (struct range *)(void *)(p->seen.slot + SEEN);
  for (uint32_t i = 0; i < slots; i++)
    p->range[i] = (struct range){INT64_MAX, INT64_MIN};
  p->length = (uint32_t *)(void *)(p->range + slots);
  p->aside = (uint8_t *)(p->length + aside);
  p->row = p->aside + (size_t)aside * stride;
  p->rises = (int8_t *)p->row + stride;
  p->decided = p->row + stride + (size_t)p->capacity * slots;
  p->taken = p->decided + p->capacity;
  return list_open(&p->list, shape, 64, budget);
}

static void sampler_close(struct sampler *p) {
  if (p->row != NULL)
    list_free(&p->list);
  if (p->seen.slot != NULL)
    budget_unmap(p->budget, BUDGET_OTHER, p->seen.slot, p->bytes);
  if (p->hash != NULL)
    hash_close(p->hash);
}

/* Marsaglia, "Xorshift RNGs", 2003. The derived measure depends on the sequence, and
 * docs/background/results.md was measured with this generator, not that of base/bits.h. */
static uint32_t draw(struct sampler *p, uint32_t n) {
  p->random ^= p->random << 13;
  p->random ^= p->random >> 7;
  p->random ^= p->random << 17;
  return (uint32_t)((p->random >> 32) * n >> 32);
}

/* Records how an edge changes each slot. */
static void record_edge(struct sampler *p, const uint8_t *from, const uint8_t *to) {
  int8_t *rises = p->rises + (size_t)p->n * p->n_slots;
  for (uint32_t i = 0; i < p->n_slots; i++) {
    const struct ts_slot *slot = &p->ts->shape->slot[i];
    int64_t a = ts_value(slot, from), b = ts_value(slot, to);
    rises[i] = (int8_t)((b > a) - (b < a));
    struct range *range = &p->range[i];
    range->least = MIN_OF(b, range->least);
    range->most = MAX_OF(b, range->most);
  }
  p->n++;
}

/* Keeps a state for a later dive. If the pool is full, it replaces a random one. */
static void put_aside(struct sampler *p, const uint8_t *row, uint32_t length) {
  uint32_t stride = ts_stride(p->ts->shape);
  uint32_t at = p->n_aside < p->aside_capacity ? p->n_aside++ : draw(p, p->n_aside);
  memcpy(p->aside + (size_t)at * stride, row, stride);
  p->length[at] = length;
}

/* Moves a state from the pool into p->row, and returns its length. */
static uint32_t take(struct sampler *p, uint32_t at) {
  uint32_t stride = ts_stride(p->ts->shape), length = p->length[at];
  memcpy(p->row, p->aside + (size_t)at * stride, stride);
  p->n_aside--;
  memmove(p->aside + (size_t)at * stride, p->aside + (size_t)p->n_aside * stride, stride);
  p->length[at] = p->length[p->n_aside];
  return length;
}

/* Follows random new successors from the state in p->row until there is none. The `fresh` ones
 * lie in the pool from index `from` on; if it has overflowed, any of its states is taken. False
 * if memory or time ran out. */
static bool dive(struct sampler *p, uint32_t length) {
  const struct ts_code *code = ts_code(p->ts);
  p->poll.tick = guard_tick;
  p->list.poll = &p->poll;
  while (p->n < p->capacity) {
    if (!list_fill(&p->list, p->ts, code, p->row, length, NULL))
      return false;
    const struct ts_batch *batch = &p->list.batch;
    uint32_t from = p->n_aside, fresh = 0;
    for (uint32_t i = 0; i < batch->n && p->n < p->capacity; i++) {
      if (batch->edge[i].kind == TS_MODEL_ERROR)
        continue;
      const uint8_t *row = list_row(&p->list, i);
      record_edge(p, p->row, row);
      if (survey_mark(&p->seen, row, batch->edge[i].length)) {
        put_aside(p, row, batch->edge[i].length);
        fresh++;
      }
    }
    if (fresh == 0)
      return true;
    length = from + fresh <= p->n_aside ? take(p, from + draw(p, fresh))
                                        : take(p, draw(p, p->n_aside));
  }
  return true;
}

static bool run_sampler(struct sampler *p) {
  const struct ts_code *code = ts_code(p->ts);
  uint32_t initial = p->ts->shape->n_initial;
  for (uint32_t which = 0; which < initial && which < p->aside_capacity; which++) {
    memset(p->row, 0, ts_stride(p->ts->shape));
    uint32_t length = code->initial(p->ts, which, p->row);
    if (survey_mark(&p->seen, p->row, length))
      put_aside(p, p->row, length);
  }
  while (p->n_aside > 0 && p->n < p->capacity)
    if (!dive(p, take(p, draw(p, p->n_aside))))
      return false;
  return true;
}

/* How many of the edges that no earlier slot changes would progress and regress by a slot. */
struct effect {
  uint32_t forward, back;
};

static struct effect effect_of(const struct sampler *p, uint32_t slot, bool descending) {
  struct effect effect = {0, 0};
  for (uint32_t i = 0; i < p->n; i++) {
    int rise = p->decided[i] ? 0 : p->rises[(size_t)i * p->n_slots + slot];
    effect.forward += rise > 0 ? 1 : 0;
    effect.back += rise < 0 ? 1 : 0;
  }
  return descending ? (struct effect){effect.back, effect.forward} : effect;
}

/* Prefers fewer regress edges per progress edge, and then more progress edges. */
static bool is_better(struct effect a, struct effect b) {
  uint64_t left = (uint64_t)a.back * (b.forward + 1),
           right = (uint64_t)b.back * (a.forward + 1);
  return left < right || (left == right && a.forward > b.forward);
}

/* Finds the best slot and direction with at most `most` regress edges. False if there is
 * none. */
static bool choose(const struct sampler *p, uint32_t most, uint32_t *slot, bool *descending) {
  struct effect best = {0, 0};
  bool any = false;
  for (uint32_t i = 0; i < p->n_slots; i++) {
    if (p->taken[i])
      continue;
    for (uint32_t side = 0; side < 2; side++) {
      struct effect effect = effect_of(p, i, side == 1);
      if (effect.forward == 0 || effect.back > most || (any && !is_better(effect, best)))
        continue;
      any = true;
      best = effect;
      *slot = i;
      *descending = side == 1;
    }
  }
  return any;
}

/* Marks the edges that a chosen slot changes as decided. Progress is compared
 * lexicographically, so later slots do not affect them. */
static void decide(struct sampler *p, uint32_t slot) {
  for (uint32_t i = 0; i < p->n; i++)
    p->decided[i] |= p->rises[(size_t)i * p->n_slots + slot] != 0;
}

/* Adds a slot with its observed range, widened by half on each side. With their full ranges,
 * few slots would fit in the 64 bits of a progress value. False if this one does not fit. */
static bool add_slot(const struct sampler *p, struct measure *measure, uint32_t slot,
                     bool descending) {
  const struct range *range = &p->range[slot];
  int64_t more = (int64_t)(((uint64_t)range->most - (uint64_t)range->least) / 2);
  int64_t least, most;
  if (ckd_sub(&least, range->least, more))
    least = INT64_MIN;
  if (ckd_add(&most, range->most, more))
    most = INT64_MAX;
  return measure_add_range(measure, slot, descending, least, most);
}

bool derive_progress(struct measure *measure, uint32_t level, struct budget *budget) {
  static const uint32_t percent[] = {0, 1, 2, 5, 10, 20};
  struct sampler p;
  bool fine = sampler_open(&p, measure->ts, budget) && run_sampler(&p), descending;
  uint32_t left = fine ? (uint32_t)((uint64_t)p.n * percent[level] / 100) : 0, slot;
  while (fine && choose(&p, left, &slot, &descending)) {
    p.taken[slot] = 1;
    struct effect effect = effect_of(&p, slot, descending);
    if (!add_slot(&p, measure, slot, descending))
      continue;
    left -= effect.back;
    decide(&p, slot);
  }
  sampler_close(&p);
  return fine;
}
