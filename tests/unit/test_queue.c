/* test_queue.c - a queue that spills keeps its order, whatever its disk takes, and
 * a damaged file gives no data. */
#include "search/frontier/queue.h"

#include "base/bits.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <unistd.h>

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

enum { FILE_BYTES = 3 * DISK_PAGE };

/* Appends pieces of growing size, so that they begin and end anywhere in a block. */
static void fill(struct disk_file *file, uint8_t data[FILE_BYTES]) {
  uint64_t random = 1;
  for (size_t i = 0; i < FILE_BYTES; i++)
    data[i] = (uint8_t)bits_next_random(&random);
  for (size_t n = 1; file->size < FILE_BYTES; n *= 3)
    assert_true(disk_append(file, data + file->size, MIN_OF(n, FILE_BYTES - file->size)));
}

static void damage_to_any_byte_is_noticed(void **state) {
  (void)state;
  static uint8_t data[FILE_BYTES], back[FILE_BYTES];
  struct disk disk = {.folder = disk_default_folder()};
  struct disk_file file = {.disk = &disk};
  fill(&file, data);
  for (off_t at = 0; at < (off_t)file.extent; at++) {
    disk_read(&file, (uint64_t)at / 2, back, FILE_BYTES / 3);
    assert_memory_equal(back, data + at / 2, FILE_BYTES / 3);
    uint8_t byte;
    assert_int_equal(pread(file.fd, &byte, 1, at), 1);
    assert_int_equal(pwrite(file.fd, &(uint8_t){byte ^ (uint8_t)(1 << at % 8)}, 1, at), 1);
    disk_read(&file, 0, back, FILE_BYTES);
    assert_true(disk.has_lost_data && disk.error == DISK_DAMAGED);
    assert_int_equal(pwrite(file.fd, &byte, 1, at), 1);
    disk.has_lost_data = false;
    disk.error = 0;
  }
  disk_close(&file);
  assert_int_equal(disk.used, 0);
}

/* A block in the wrong place, and one that is damaged before more is appended to it. */
static void no_block_passes_for_another(void **state) {
  (void)state;
  static uint8_t data[FILE_BYTES], page[DISK_PAGE];
  for (uint32_t appends = 0; appends < 2; appends++) {
    struct disk disk = {.folder = disk_default_folder()};
    struct disk_file file = {.disk = &disk};
    fill(&file, data);
    assert_int_equal(pread(file.fd, page, DISK_PAGE, 0), DISK_PAGE);
    assert_int_equal(pwrite(file.fd, page, DISK_PAGE, appends ? FILE_BYTES : DISK_PAGE),
                     DISK_PAGE);
    if (appends)
      assert_false(disk_append(&file, data, DISK_PAGE));
    else
      disk_read(&file, DISK_PAGE, page, 1);
    assert_int_equal(disk.error, DISK_DAMAGED);
    disk_close(&file);
  }
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(with_enough_disk),
                                     cmocka_unit_test(with_a_full_disk),
                                     cmocka_unit_test(damage_to_any_byte_is_noticed),
                                     cmocka_unit_test(no_block_passes_for_another)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
