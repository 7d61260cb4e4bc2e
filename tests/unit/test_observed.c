/* test_observed.c - values and pairs that were observed, beside a plain table of them. */
#include "ts/observed.h"

#include "base/bits.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { SLOTS = 4, VALUES = 12, MANY = OBSERVED_SLOTS + 8 };

static struct observed *open_bytes(uint32_t n, struct budget *budget) {
  struct ts_slot slot[MANY];
  for (uint32_t i = 0; i < n; i++)
    slot[i] = (struct ts_slot){.offset = i, .bytes = 1, .bits = 8};
  return observed_open(&(struct ts_shape){.n_slots = n, .slot = slot, .max_bytes = n}, budget);
}

static bool came[SLOTS][VALUES][SLOTS][VALUES];

static void compare(const struct observed *o, uint32_t a, uint32_t b) {
  const struct observed_values mine = observed_values(o, a), other = observed_values(o, b);
  assert_true(mine.n > 0);
  for (uint32_t i = 0; i < mine.n; i++)
    for (uint32_t k = 0; k < other.n; k++)
      assert_int_equal(observed_pairs(o, a, i, b) >> k & 1,
                       came[a][mine.at[i]][b][other.at[k]]);
}

/* One value changes at a time, and some states are shorter. */
static void test_pairs(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  struct observed *o = open_bytes(SLOTS, budget);
  uint8_t row[SLOTS] = {0};
  uint64_t picks = 1;
  for (uint32_t turn = 0; turn < 1000; turn++) {
    const uint32_t pick = (uint32_t)(bits_next_random(&picks) >> 32);
    const uint32_t length = turn % 7 == 0 ? SLOTS - 1 : SLOTS;
    bool is_new = false;
    row[pick % SLOTS] = (uint8_t)(pick / SLOTS % VALUES);
    for (uint32_t a = 0; a < SLOTS; a++)
      for (uint32_t b = 0; b < SLOTS; b++) {
        bool *pair = &came[a][a < length ? row[a] : 0][b][b < length ? row[b] : 0];
        is_new |= !*pair;
        *pair = true;
      }
    assert_int_equal(observed_add(o, row, length), is_new);
    for (uint32_t i = 0; i < SLOTS * SLOTS; i++)
      compare(o, i / SLOTS, i % SLOTS);
  }
  observed_close(o);
  budget_close(budget);
}

/* With too many values, too many slots, or too little memory the range is left. */
static void test_ranges(void **state) {
  (void)state;
  for (uint32_t way = 0; way < 3; way++) {
    struct budget *budget = budget_open(0);
    const uint64_t before = budget_used_all(budget);
    struct observed *o = open_bytes(MANY, budget);
    const uint32_t slot = way == 1 ? MANY - 1 : 0, n = way == 0 ? OBSERVED_VALUES + 2 : 3;
    uint8_t row[MANY] = {0};
    for (uint32_t i = 1; i <= n; i++) {
      row[slot] = (uint8_t)(2 * i);
      assert_true(observed_add(o, row, MANY));
      budget_fail_after(budget, way == 2);
    }
    const struct observed_values had = observed_values(o, slot);
    assert_true(had.n == 0 && had.low == 2 && had.high == 2 * (int32_t)n);
    row[slot] = 3;
    assert_false(observed_add(o, row, MANY));
    row[slot] = 1;
    assert_true(observed_add(o, row, MANY));
    observed_close(o);
    assert_int_equal(budget_used_all(budget), before);
    budget_close(budget);
  }
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(test_pairs),
                                     cmocka_unit_test(test_ranges)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
