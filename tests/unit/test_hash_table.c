/* test_hash_table.c - the hash table under collisions and lack of memory, and the pair map. */
#include "base/pair_map.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

enum { N = 1000, HASHES = 37 };

/* Few hashes, which include 0 and those of the last slots, so that probes wrap around. */
static uint32_t hash_of(uint32_t number) {
  return 0u - number % HASHES;
}

/* The table holds exactly the numbers below n, each under its own hash. */
static void assert_holds(const struct hash_table *t, uint32_t n) {
  bool found[N] = {false};
  uint32_t count = 0;
  for (uint32_t h = 0; h < HASHES; h++)
    for (struct hash_probe p = hash_table_probe(t, hash_of(h)); hash_table_next(&p); count++) {
      assert_true(p.number < n && p.number % HASHES == h && !found[p.number]);
      found[p.number] = true;
    }
  assert_int_equal(count, n);
}

static void finds_all_numbers_of_a_hash(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  struct arena *arena = arena_open(budget, BUDGET_MODEL);
  struct hash_table t = {0};
  for (uint32_t i = 0; i < N; i++) {
    if (i < 100)
      assert_holds(&t, i);
    hash_table_add(arena, &t, (uint64_t)i << 32 | hash_of(i), i);
  }
  assert_holds(&t, N);
  arena_close(arena);
  budget_close(budget);
}

static void survives_lack_of_memory(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  const uint64_t used = budget_used_all(budget);
  struct hash_table t = {0};
  uint32_t failures = 0;
  for (uint32_t i = 0; i < N; i++) {
    budget_fail_after(budget, 1);
    if (!hash_table_reserve(budget, &t)) {
      failures++;
      assert_holds(&t, i);
    }
    budget_fail_after(budget, 0);
    assert_true(hash_table_reserve(budget, &t));
    hash_table_insert(&t, hash_of(i), i);
  }
  assert_true(failures >= 2 && failures <= 11);
  assert_holds(&t, N);
  hash_table_free(budget, &t);
  assert_holds(&t, 0);
  assert_int_equal(budget_used_all(budget), used);
  budget_close(budget);
}

/* There are enough pairs for some to share a hash while one half is equal. */
static void maps_pairs(void **state) {
  enum { PAIRS = 200000 };
  (void)state;
  struct budget *budget = budget_open(0);
  struct arena *arena = arena_open(budget, BUDGET_MODEL);
  struct pair_map map = {0};
  for (uint32_t i = 1; i < PAIRS; i++) {
    assert_int_equal(pair_map_find(&map, (uint64_t)i << 32, 0), PAIR_MAP_NONE);
    pair_map_add(arena, &map, (uint64_t)i << 32, 0, i - 1);
    pair_map_add(arena, &map, 0, (uint64_t)i << 32, PAIRS + i);
  }
  for (uint32_t i = 1; i < PAIRS; i++) {
    assert_int_equal(pair_map_find(&map, (uint64_t)i << 32, 0), i - 1);
    assert_int_equal(pair_map_find(&map, 0, (uint64_t)i << 32), PAIRS + i);
  }
  arena_close(arena);
  budget_close(budget);
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(finds_all_numbers_of_a_hash),
                                     cmocka_unit_test(survives_lack_of_memory),
                                     cmocka_unit_test(maps_pairs)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
