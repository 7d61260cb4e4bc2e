/* boundaries.c - decides where packed states are cut into leaves, and into two halves.
 *
 * A part gains from its own table if few of its possible values occur. So leaves end at the
 * boundary of a component, or at least of a slot. The two halves of a pair should vary equally,
 * because the half with more distinct values dominates the cost of a state. How much a slot
 * varies is measured on a sample of states if there is one, and otherwise guessed from its type
 * and the number of actions that write it.
 *
 * If no single cut is good, halves.c assigns the slots to the halves individually. The packed
 * state is then the front bits of all words, followed by the other bits of all words. Nothing
 * else changes.
 */
#include "store/parts/boundaries.h"

#include "store/parts/halves.h"

#include "ts/sets.h"

#include "base/bits.h"

#include <string.h>

#define MAX_LEAF_BITS 64u

/* Computes how many bits of each byte of a row are packed. */
static void count_bits(const struct ts_shape *shape, uint8_t *width) {
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    const struct ts_slot *slot = &shape->slot[i];
    for (uint32_t k = 0; k < (slot->bits + 7u) / 8; k++) {
      uint8_t bits = (uint8_t)MIN_OF(slot->bits - 8 * k, 8);
      uint8_t *at = &width[slot->offset + k];
      *at = (uint8_t)MAX_OF(bits, *at); /* slots may overlap */
    }
  }
}

/* Whether a byte of a row belongs to the back half. */
static bool is_back(const struct boundaries *m, uint32_t byte) {
  return m->front != NULL && (m->front[byte / 8] >> byte % 8 * 8 & 0xFF) == 0;
}

/* Sets before[i] to the bit offset of the row's byte i in the packed state, and before[stride]
 * to the total. */
static void place_bytes(struct boundaries *m, const uint8_t *width, uint32_t stride,
                        uint32_t *before) {
  uint32_t at[2] = {m->header, m->header};
  for (uint32_t i = 0; i < stride; i++)
    at[1] += is_back(m, i) ? 0 : width[i];
  if (m->front != NULL)
    m->middle = at[1];
  for (uint32_t i = 0; i < stride; i++) {
    const uint32_t half = is_back(m, i) ? 1 : 0;
    before[i] = at[half];
    at[half] += width[i];
  }
  before[stride] = m->front == NULL ? at[0] : at[1];
  m->bits = before[stride];
}

/* Marks where a component starts, in each half. */
static void mark_component(struct boundaries *m, const struct ts_component *c,
                           const uint8_t *width, const uint32_t *before) {
  bool marked[2] = {false, false};
  for (uint32_t i = c->offset; i < c->offset + c->bytes; i++) {
    const uint32_t half = is_back(m, i) ? 1 : 0;
    if (width[i] > 0 && !marked[half])
      bits_set(m->component, before[i]);
    marked[half] = marked[half] || width[i] > 0;
  }
}

/* Fills the bitmaps m->slot and m->component with the packed offsets at which these start. */
static void find_boundaries(const struct ts_shape *shape, const uint8_t *width,
                            const uint32_t *before, struct boundaries *m) {
  memset(m->slot, 0, m->marks);
  memset(m->component, 0, m->marks);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    bits_set(m->slot, before[shape->slot[i].offset]);
  for (uint32_t i = 0; i < shape->n_components; i++)
    mark_component(m, &shape->component[i], width, before);
  for (uint32_t i = 0; m->form == PARTS_BYTES && i < ts_stride(shape); i++)
    if (width[i] > 0)
      bits_set(m->component, before[i]);
}

/* The marked bit in [least, most] that is closest to `target`; `target` if there is none. */
static uint32_t nearest(const uint64_t *marks, uint32_t least, uint32_t most, uint32_t target) {
  for (uint32_t d = 0; d <= MAX_LEAF_BITS; d++) {
    if (target + d <= most && bits_test(marks, target + d))
      return target + d;
    if (target >= least + d && bits_test(marks, target - d))
      return target - d;
  }
  return target;
}

uint32_t boundaries_component_end(const struct boundaries *m, uint32_t from) {
  uint32_t end = from < m->header ? m->header + 1 : from + 1;
  while (end < m->bits && !bits_test(m->component, end))
    end++;
  return MIN_OF(end, m->bits);
}

/* The end of the leaf that starts at bit `from` of a range that ends at `limit`. The range gets
 * as few leaves as possible, of about equal size. They end at a component boundary if possible,
 * and otherwise at a slot boundary. An end before `least` would leave more bits than the other
 * leaves can hold. */
static uint32_t leaf_end(const struct boundaries *m, uint32_t from, uint32_t limit) {
  uint32_t rest = limit - from, parts = (rest + MAX_LEAF_BITS - 1) / MAX_LEAF_BITS;
  if (parts <= 1)
    return limit;
  uint32_t target = from + rest / parts, most = from + MAX_LEAF_BITS, least = from + 1;
  if (rest > (parts - 1) * MAX_LEAF_BITS)
    least = limit - (parts - 1) * MAX_LEAF_BITS;
  if (most >= limit)
    most = limit - 1;
  uint32_t end = nearest(m->component, least, most, target);
  return bits_test(m->component, end) ? end : nearest(m->slot, least, most, target);
}

/* Guesses how much each slot varies, in bits: its width, but at most the logarithm of the
 * number of actions that write it, and so 0 if none does. */
static void weigh_slots(const struct ts_shape *shape, uint32_t *weight) {
  const struct ts_rows *writes = &shape->writes;
  struct sets_walk walk;
  struct ts_range range;
  /* Record only the ends of each range; the prefix sums below give the counts. */
  for (uint32_t a = 0; writes->start != NULL && a < shape->n_actions; a++)
    for (sets_begin(&walk, shape, writes, a); sets_next(&walk, &range);) {
      weight[range.first]++;
      if (range.first + range.n < shape->n_slots)
        weight[range.first + range.n]--;
    }
  for (uint32_t i = 0, writers = 0; i < shape->n_slots; i++) {
    writers += weight[i];
    uint32_t bits = shape->slot[i].bits, log = bits_for((uint64_t)writers + 1);
    weight[i] = writes->start == NULL || bits < log ? bits : log;
  }
}

/* The slot boundary that best balances the weights of the two halves. */
static uint32_t middle_by_weight(const struct ts_shape *shape, const uint32_t *before,
                                 const struct boundaries *m, uint32_t *weight) {
  uint64_t sum = 0, front = 0, best = UINT64_MAX;
  uint32_t middle = m->bits / 2;
  weigh_slots(shape, weight);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    sum += weight[i];
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    uint32_t at = before[shape->slot[i].offset];
    uint64_t off = 2 * front > sum ? 2 * front - sum : sum - 2 * front;
    if (off < best && at > m->header && at < m->bits) {
      best = off;
      middle = at;
    }
    front += weight[i];
  }
  return middle;
}

enum {
  SAMPLE_FIRST = 512, /* states of the sample that are used */
  SAMPLE_SET = 2048   /* slots of the hash set */
};

/* Counts the distinct values among the n values number[i] ^ (other[i] & flip). If these are the
 * hashes of the front half and of the whole state, a `flip` of 0 counts the front halves, and
 * one of all ones the back halves. Bit 0 is set so that no value looks like a free slot. */
static uint32_t count_distinct(const uint64_t *number, uint64_t flip, const uint64_t *other,
                               uint32_t n, uint64_t *set) {
  uint32_t count = 0;
  memset(set, 0, SAMPLE_SET * sizeof *set);
  for (uint32_t i = 0; i < n; i++) {
    uint64_t value = (number[i] ^ (other[i] & flip)) | 1, at = value >> 32;
    while (set[at % SAMPLE_SET] != 0 && set[at % SAMPLE_SET] != value)
      at++;
    count += set[at % SAMPLE_SET] == 0 ? 1 : 0;
    set[at % SAMPLE_SET] = value;
  }
  return count;
}

/* XORs a hash of slot i into the sum of each row of the sample. */
static void add_slot(const struct ts_shape *shape, const struct ts_batch *sample, uint32_t n,
                     uint32_t i, uint64_t *sum) {
  const struct ts_slot *slot = &shape->slot[i];
  for (uint32_t r = 0; r < n; r++) {
    uint32_t value = 0;
    memcpy(&value, sample->rows + r * sample->stride + slot->offset, slot->bytes);
    uint64_t mixed = (value + 1) * UINT64_C(0x9E3779B97F4A7C15) ^ (uint64_t)i << 32;
    sum[r] ^= bits_next_random(&mixed);
  }
}

/* The slot boundary that minimises the number of distinct values of the more varied half, and
 * then of the other. A cut in the middle compresses poorly if nearly all the variation is in
 * one half. A small sample is enough to find the boundary. */
static uint32_t middle_by_sample(const struct ts_shape *shape, const uint32_t *before,
                                 const struct boundaries *m, const struct ts_batch *sample) {
  uint64_t set[SAMPLE_SET], front[SAMPLE_FIRST] = {0}, all[SAMPLE_FIRST] = {0};
  uint32_t n = MIN_OF(sample->n, SAMPLE_FIRST);
  uint64_t best = UINT64_MAX;
  uint32_t middle = m->bits / 2, last = 0;
  for (uint32_t i = 0; i < shape->n_slots; i++)
    add_slot(shape, sample, n, i, all);
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    uint32_t at = before[shape->slot[i].offset];
    if (at > last && at > m->header && at < m->bits) {
      uint64_t a = count_distinct(front, 0, all, n, set);
      uint64_t b = count_distinct(front, UINT64_MAX, all, n, set);
      uint64_t cost = a > b ? a << 32 | b : b << 32 | a;
      if (cost < best) {
        best = cost;
        middle = at;
      }
      last = at;
    }
    add_slot(shape, sample, n, i, front);
  }
  return middle;
}

/* No leaf crosses the end of a component or, for a pair, m->middle. A pair of less than 64 bits
 * is one leaf. */
uint32_t boundaries_next(const struct boundaries *m, uint32_t from) {
  if (m->form != PARTS_PAIR)
    return leaf_end(m, from, boundaries_component_end(m, from));
  if (m->bits < MAX_LEAF_BITS)
    return m->bits;
  return leaf_end(m, from, from < m->middle ? m->middle : m->bits);
}

uint32_t boundaries_count(const struct boundaries *m) {
  uint32_t n = 1, at = 0;
  while ((at = boundaries_next(m, at)) < m->bits)
    n++;
  return n;
}

/* Starts from the cut at the middle, and sets m->front if halves_choose() finds a better
 * split. */
static void choose_halves(struct boundaries *m, const struct store_config *config,
                          const uint32_t *before, uint64_t *front) {
  const struct ts_shape *shape = config->shape;
  for (uint32_t i = 0; i < ts_stride(shape); i++)
    if (before[i] < m->middle)
      front[i / 8] |= UINT64_C(0xFF) << i % 8 * 8;
  if (halves_choose(shape, config->sample, config->budget, front))
    m->front = front;
}

/* One block holds the two bitmaps, `front`, `before`, `weight` and `width`. */
bool boundaries_open(struct boundaries *m, const struct store_config *config, uint32_t header,
                     enum parts_form form) {
  const struct ts_shape *shape = config->shape;
  size_t stride = ts_stride(shape), marks = (stride * 8 + 8 * header) / 64 * 8 + 8;
  size_t size = 2 * marks + stride + (stride + 1 + shape->n_slots) * sizeof(uint32_t) + stride;
  uint64_t *block = budget_alloc(config->budget, BUDGET_OTHER, size);
  if (!block)
    return false;
  uint64_t *front = block + 2 * marks / sizeof *block;
  uint32_t *before = (uint32_t *)(front + stride / 8), *weight = before + stride + 1;
  uint8_t *width = (uint8_t *)(weight + shape->n_slots);
  *m = (struct boundaries){.form = form, .header = 8 * header, .slot = block, .size = size};
  m->component = block + marks / sizeof *block;
  m->marks = marks;
  count_bits(shape, width);
  place_bytes(m, width, (uint32_t)stride, before);
  struct store_halves *halves = form == PARTS_PAIR ? config->halves : NULL;
  if (halves != NULL && halves->is_fixed) {
    m->middle = MIN_OF(halves->middle, m->bits);
    m->front = halves->has_front ? memcpy(front, halves->front, stride) : NULL;
  } else {
    bool sampled = config->sample && config->sample->n > 16;
    m->middle = sampled ? middle_by_sample(shape, before, m, config->sample)
                        : middle_by_weight(shape, before, m, weight);
    if (sampled && form == PARTS_PAIR && m->bits >= MAX_LEAF_BITS)
      choose_halves(m, config, before, front);
  }
  if (halves != NULL) {
    halves->middle = m->middle;
    halves->has_front = m->front != NULL;
    memcpy(halves->front, front, stride);
  }
  if (m->front != NULL)
    place_bytes(m, width, (uint32_t)stride, before);
  find_boundaries(shape, width, before, m);
  return true;
}

void boundaries_close(struct boundaries *m, struct budget *budget) {
  budget_free(budget, BUDGET_OTHER, m->slot, m->size);
  *m = (struct boundaries){0};
}
