/* test_recall.c - a choice is known again where all is the same that it depends on, and nowhere
 * else. */
#include "search/reduce/por/choice_cache.h"

#include "base/machine.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include <string.h>

/* Two processes, whose locations are bytes 0 and 9, and two guards, which ask for bytes 2 and
 * 3. */
enum { FIRST = 0, SECOND = 9, ONE = 2, OTHER = 3, BYTES = 16 };

static const struct ts_slot slots[] = {
    {.offset = FIRST, .bytes = 1, .bits = 8},
    {.offset = SECOND, .bytes = 1, .bits = 8},
    {.offset = ONE, .bytes = 1, .bits = 8},
    {.offset = OTHER, .bytes = 1, .bits = 8},
};
static const struct ts_term terms[] = {{TS_TERM_SLOT, 2, 0}, {TS_TERM_SLOT, 3, 0}};
static const struct ts_guard guards[] = {{.first_term = 0, .n_terms = 1},
                                         {.first_term = 1, .n_terms = 1}};
static const uint32_t first_guard[] = {0, 2};
static const struct ts_process processes[] = {
    {.location_slot = 0, .live_slot = TS_NONE, .tag_slot = TS_NONE},
    {.location_slot = 1, .live_slot = TS_NONE, .tag_slot = TS_NONE}};
static const struct ts_control control = {.n_processes = 2,
                                          .n_steps = 1,
                                          .process = processes,
                                          .first_guard = first_guard,
                                          .guard = guards,
                                          .term = terms};
static const struct ts_shape shape = {.n_slots = 4, .slot = slots, .control = &control};

static struct budget *budget;
static struct guard_cache seen;
static struct choice_cache recall;
static uint8_t row[BYTES];
static struct ts_edge edge[3] = {{.event = {4, 0}}, {.event = {5, 0}}, {.event = {7, 0}}};

/* With this much beside what the process has, which is much more under a sanitizer. */
static int open_within(uint64_t room) {
  memset(row, 0, sizeof row);
  budget = budget_open(machine_own_memory() + room);
  return budget != NULL && guard_cache_open(&seen, &shape, budget) &&
                 choice_cache_open(&recall, &shape, &seen, budget)
             ? 0
             : 1;
}

static int open_all(void **state) {
  (void)state;
  return open_within(64 << 20);
}

static int open_small(void **state) {
  (void)state;
  return open_within(4 << 20);
}

static int close_all(void **state) {
  (void)state;
  choice_cache_close(&recall);
  guard_cache_close(&seen);
  budget_close(budget);
  return 0;
}

static const struct reduction_choice *find(enum por_strategy grade, uint32_t n) {
  seen.stamp++;
  seen.row = row;
  choice_cache_begin(&recall, BYTES);
  return choice_cache_find(&recall, grade, edge, n);
}

/* It is not known. It asks for the first guard, and for the second one if the first one holds;
 * then it leaves out these events. */
static void learn(enum por_strategy grade, uint32_t n, uint64_t leave) {
  assert_null(find(grade, n));
  if (guard_cache_holds(&seen, 0))
    guard_cache_holds(&seen, 1);
  choice_cache_add(&recall, grade, &(struct reduction_choice){true, leave, 10 * leave});
}

static void assert_known(enum por_strategy grade, uint32_t n, uint64_t leave) {
  const struct reduction_choice *choice = find(grade, n);
  assert_non_null(choice);
  assert_true(choice->is_reduced);
  assert_int_equal(choice->skipped, leave);
  assert_int_equal(choice->work, 10 * leave);
}

static void test_depends(void **state) {
  (void)state;
  const enum por_strategy cluster = POR_CLUSTER, stubborn = POR_STUBBORN;
  learn(cluster, 2, 1);
  assert_known(cluster, 2, 1);
  row[OTHER] = 1; /* is not asked for */
  assert_known(cluster, 2, 1);
  row[ONE] = 1;
  learn(cluster, 2, 2);
  row[OTHER] = 0;
  learn(cluster, 2, 3);
  assert_known(cluster, 2, 3);
  row[OTHER] = 5;
  assert_known(cluster, 2, 2);
  row[ONE] = 0;
  assert_known(cluster, 2, 1);
  learn(stubborn, 2, 4);
  learn(cluster, 3, 5); /* more events, */
  edge[1].event.action = 6;
  learn(cluster, 2, 6); /* and others */
  edge[1].event.action = 5;
  row[SECOND] = 1; /* elsewhere */
  learn(cluster, 2, 7);
  row[FIRST] = 1;
  learn(cluster, 2, 8);
  assert_known(cluster, 2, 8);
  row[FIRST] = row[SECOND] = 0;
  assert_known(stubborn, 2, 4);
  assert_known(cluster, 3, 5);
}

static void test_guesses(void **state) {
  (void)state;
  uint32_t n = 0;
  const uint32_t guess[] = {3, 1};
  find(POR_CLUSTER, 1);
  assert_null(choice_cache_local(&recall, &n));
  choice_cache_add_local(&recall, guess, 2);
  row[FIRST] = 200;
  find(POR_CLUSTER, 1);
  assert_null(choice_cache_local(&recall, &n));
  choice_cache_add_local(&recall, guess, 0);
  assert_non_null(choice_cache_local(&recall, &n));
  assert_int_equal(n, 0);
  row[FIRST] = 0;
  find(POR_CLUSTER, 1);
  assert_memory_equal(choice_cache_local(&recall, &n), guess, sizeof guess);
  assert_int_equal(n, 2);
}

/* More than there is room for; each is found as long as it is kept. */
static void test_full(void **state) {
  (void)state;
  for (uint32_t i = 0; i < 30000; i++) {
    row[FIRST] = (uint8_t)i;
    row[SECOND] = (uint8_t)(i >> 8);
    if (find(POR_CLUSTER, 2) == NULL) {
      choice_cache_add(&recall, POR_CLUSTER, &(struct reduction_choice){true, i, 10 * i});
      if (find(POR_CLUSTER, 2) == NULL) /* it began anew just then, or is given up */
        continue;
    }
    for (uint32_t k = 0; k < 3; k++)
      assert_known(POR_CLUSTER, 2, i);
  }
  assert_false(recall.rate[1].off);
}

/* Where hardly anything comes again it is given up. */
static void test_off(void **state) {
  (void)state;
  for (uint32_t i = 0; i < 30000; i++) {
    row[FIRST] = (uint8_t)i;
    row[SECOND] = (uint8_t)(i >> 8);
    find(POR_CLUSTER, 2);
  }
  assert_true(recall.rate[0].off);
  assert_null(find(POR_CLUSTER, 2));
}

/* Of a small budget nothing is taken for it. */
static void test_small(void **state) {
  (void)state;
  uint32_t n = 0;
  assert_null(recall.key);
  for (int i = 0; i < 2; i++) {
    assert_null(find(POR_CLUSTER, 2));
    assert_null(choice_cache_local(&recall, &n));
    choice_cache_add_local(&recall, &n, 1);
    choice_cache_add(&recall, POR_CLUSTER, &(struct reduction_choice){true, 1, 1});
  }
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test_setup_teardown(test_depends, open_all, close_all),
      cmocka_unit_test_setup_teardown(test_guesses, open_all, close_all),
      cmocka_unit_test_setup_teardown(test_full, open_all, close_all),
      cmocka_unit_test_setup_teardown(test_off, open_all, close_all),
      cmocka_unit_test_setup_teardown(test_small, open_small, close_all)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
