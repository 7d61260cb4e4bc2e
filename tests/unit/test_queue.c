/* test_queue.c - a queue that spills keeps its order, whatever its disk takes. */
#include "search/frontier/queue.h"

#include "base/bits.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MEMORY = 4 << 20, BEFORE_SPILL = 10000, MOST_AT_ONCE = 20000, ROUNDS = 100 };

static uint32_t get(struct store_work *store, uint64_t ref, uint8_t *row) {
  (void)store;
  *row = (uint8_t)ref;
  return 1;
}

/* The ref of a state is its sequence number. */
static void add(struct queue *q, uint64_t n) {
  for (; n > 0; n--)
    assert_true(queue_add(q, q->tail, NULL, 0));
}

static void take(struct queue *q, uint64_t n) {
  for (; n > 0 && q->head < q->tail; n--) {
    uint8_t row;
    struct open open;
    assert_true(queue_prepare(q));
    queue_take(q, &row, &open);
    assert_int_equal(open.ref, open.number);
  }
}

/* Adds and takes at random, so that the queue grows and shrinks. Returns the disk's error. */
static int run_with_limit(uint64_t limit) {
  static const struct store_kind kind = {.has = STORE_GETS | STORE_HANDLES, .get = get};
  struct budget *budget = budget_open(0);
  struct disk disk = {.folder = disk_default_folder(), .limit = limit};
  struct queue q;
  uint64_t random = limit;
  assert_true(queue_open_for(&q, &kind, NULL, budget));
  add(&q, BEFORE_SPILL);
  assert_true(queue_spill(&q, &disk));
  for (uint32_t i = 0; i < ROUNDS; i++) {
    add(&q, bits_next_random(&random) % (i < ROUNDS / 2 ? 4 * MOST_AT_ONCE : MOST_AT_ONCE));
    take(&q, bits_next_random(&random) % (i < ROUNDS / 2 ? MOST_AT_ONCE : 4 * MOST_AT_ONCE));
  }
  take(&q, UINT64_MAX);
  assert_true(budget_used(budget, BUDGET_OPEN) < MEMORY);
  queue_close(&q);
  assert_int_equal(budget_used(budget, BUDGET_OPEN), 0);
  budget_close(budget);
  return disk.error;
}

static void with_enough_disk(void **state) {
  (void)state;
  assert_int_equal(run_with_limit(1 << 30), 0);
}

static void with_a_full_disk(void **state) {
  (void)state;
  for (uint64_t limit = 100000; limit < 8000000; limit *= 2)
    assert_int_equal(run_with_limit(limit), DISK_AT_LIMIT);
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(with_enough_disk),
                                     cmocka_unit_test(with_a_full_disk)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
