/* test_boxes.c - sizes of boxes together against each state on its own. */
#include "ir/backward/boxes.h"

#include "base/bits.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

enum { ROUNDS = 4000, SLOTS = 4, VALUES = 5, STATES = VALUES * VALUES * VALUES * VALUES };

static const struct ts_slot slots[SLOTS] = {
    {.offset = 0, .bytes = 1, .bits = 8},
    {.offset = 2, .bytes = 2, .bits = 16, .is_signed = true},
    {.offset = 4, .bytes = 4, .bits = 32, .is_signed = true},
    {.offset = 8, .bytes = 1, .bits = 8}};
static const struct ts_shape shape = {.slot = slots, .n_slots = SLOTS, .max_bytes = 9};

/* Values near those where sets go from bits to intervals. */
static int32_t value_of(uint32_t slot, uint32_t digit) {
  static const int32_t base[SLOTS] = {0, -34, 221, 1};
  return base[slot] + (int32_t)digit;
}

struct made { /* digits of each slot */
  uint32_t group, digits[SLOTS];
};

static bool has(const struct made *m, uint32_t state) {
  bool all = true;
  for (uint32_t i = 0; i < SLOTS; i++, state /= VALUES)
    all &= (m->digits[i] >> state % VALUES & 1) != 0;
  return all;
}

static bool meet(const struct made *a, const struct made *b) {
  bool all = true;
  for (uint32_t i = 0; i < SLOTS; i++)
    all &= (a->digits[i] & b->digits[i]) != 0;
  return all;
}

static void put(struct boxes *boxes, const struct made *m) {
  uint64_t row[2] = {0};
  for (uint32_t i = 0; i < SLOTS; i++)
    if (bits_count(m->digits[i]) == 1)
      ts_write((uint8_t *)row + slots[i].offset, slots[i].bytes,
               (uint32_t)value_of(i, (uint32_t)__builtin_ctz(m->digits[i])));
  boxes_add(boxes, (const uint8_t *)row, m->group);
  for (uint32_t i = 0; i < SLOTS; i++) {
    struct values values = values_empty();
    for (uint32_t d = 0; d < VALUES; d++) {
      const struct values one = values_one(value_of(i, d));
      if (m->digits[i] >> d & 1)
        values_unite(&values, &one);
    }
    if (bits_count(m->digits[i]) != 1)
      boxes_set_unknown(boxes, i, &values);
  }
}

/* One value, or an interval of them: so each set is what it is made of, beyond the bits, too.
 */
static uint32_t random_digits(uint64_t *seed) {
  const uint32_t low = (uint32_t)(bits_next_random(seed) % VALUES);
  const uint32_t n = bits_next_random(seed) % 2 == 0
                         ? 1
                         : 1 + (uint32_t)(bits_next_random(seed) % (VALUES - low));
  return ((1u << n) - 1) << low;
}

static void test_union(void **state) {
  static struct boxes boxes;
  struct made made[8];
  uint64_t seed = 1;
  (void)state;
  for (uint32_t round = 0; round < ROUNDS; round++) {
    const uint32_t n = (uint32_t)(bits_next_random(&seed) % 9);
    uint64_t want = 0, want_sum = 0, states, sum;
    boxes_open(&boxes, &shape);
    for (uint32_t i = 0; i < n; i++) {
      made[i].group = (uint32_t)(bits_next_random(&seed) % 4);
      for (uint32_t s = 0; s < SLOTS; s++)
        made[i].digits[s] = random_digits(&seed);
      for (uint32_t k = 0; k < i; k++)
        if (meet(&made[k], &made[i]) && made[k].group == made[i].group)
          made[i].group = 4 + i; /* those of a group have nothing in common */
      put(&boxes, &made[i]);
    }
    for (uint32_t s = 0; s < STATES; s++) {
      uint32_t times = 0;
      for (uint32_t i = 0; i < n; i++)
        times += has(&made[i], s);
      want += times > 0;
      want_sum += times;
    }
    assert_true(boxes_count(&boxes, &states, &sum));
    assert_int_equal(states, want);
    assert_int_equal(sum, want_sum);
  }
}

/* Products that do not fit, and boxes for which there is no room. */
static void test_limits(void **state) {
  static struct boxes boxes;
  const uint64_t row[2] = {0};
  const struct values byte = values_between(0, 255), all = values_between(INT32_MIN, INT32_MAX);
  uint64_t states, sum;
  (void)state;
  boxes_open(&boxes, &shape);
  assert_true(boxes_count(&boxes, &states, &sum));
  assert_true(states == 0 && sum == 0);
  boxes_add(&boxes, (const uint8_t *)row, 0);
  boxes_set_unknown(&boxes, 2, &all);
  boxes_set_unknown(&boxes, 0, &byte);
  assert_true(boxes_count(&boxes, &states, &sum));
  assert_true(states == UINT64_C(1) << 40 && sum == states);
  boxes_add(&boxes, (const uint8_t *)row, 0);
  boxes_set_unknown(&boxes, 2, &all);
  boxes_set_unknown(&boxes, 1, &all);
  assert_false(boxes_count(&boxes, &states, &sum));
  boxes_open(&boxes, &shape);
  for (uint32_t i = 0; i + 1 < BOXES_MAX; i++) /* one place is for what two have in common */
    boxes_add(&boxes, (const uint8_t *)row, i);
  assert_true(boxes_count(&boxes, &states, &sum));
  assert_true(states == 1 && sum == BOXES_MAX - 1);
  boxes_add(&boxes, (const uint8_t *)row, BOXES_MAX);
  assert_false(boxes_count(&boxes, &states, &sum));
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(test_union),
      cmocka_unit_test(test_limits),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
