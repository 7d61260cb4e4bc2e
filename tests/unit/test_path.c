/* test_path.c - the states on a stack, beside a list of them that is gone through. */
#include "search/reduce/on_stack.h"

#include "base/bits.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include <stdlib.h>
#include <unistd.h>

enum { MOST = 6000, STEPS = 200000, FORMAT = 1 };

static struct {
  uint64_t raw;
  bool marked;
} list[MOST];
static uint32_t n;
static uint64_t picks = 1;

static uint32_t pick(uint32_t of) {
  return (uint32_t)(bits_next_random(&picks) >> 32) % of;
}

/* Few enough that some are there more than once, 0 among them. */
static uint64_t some_hash(void) {
  return pick(4 * MOST) * UINT64_C(0x9E3779B97F4A7C15);
}

static bool is_there(uint64_t raw, bool unmarked) {
  for (uint32_t i = n; i-- > 0;) {
    if (unmarked && list[i].marked)
      return false;
    if (list[i].raw == raw)
      return true;
  }
  return false;
}

static void compare(const struct path *p, uint32_t times) {
  for (uint32_t i = 0; i < times; i++) {
    uint64_t raw = n > 0 && pick(2)
                       ? list[pick(2) ? n - 1 - pick(n < 40 ? n : 40) : pick(n)].raw
                       : some_hash();
    assert_int_equal(path_has(p, raw), is_there(raw, false));
    assert_int_equal(path_has_unmarked(p, raw), is_there(raw, true));
  }
}

/* Up and down near the top, as a search goes, and now and then far down; marks are rare or
 * frequent by turns. */
static void wander(struct path *p, uint32_t steps) {
  for (uint32_t i = 0; i < steps; i++) {
    bool often = i / 5000 % 2 == 0;
    uint32_t down = pick(2000) == 0 ? pick(n + 1) : pick(40) == 0 ? pick(60) : pick(2);
    for (; down > 0 && n > 0; down--, n--)
      path_pop(p);
    if (n == MOST)
      continue;
    list[n].raw = some_hash();
    list[n].marked = pick(often ? 3 : 500) == 0;
    assert_true(path_push(p, list[n].raw));
    assert_true(!list[n].marked || path_mark(p));
    n++;
    compare(p, 2);
  }
}

static void test_path(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  struct path p = {.budget = budget};
  wander(&p, STEPS);
  path_free(&p);
  n = 0;
  budget_close(budget);
}

/* Saved and loaded it is the same, marks and all. */
static void test_saved(void **state) {
  (void)state;
  char name[] = "/tmp/cairn-path-XXXXXX";
  struct budget *budget = budget_open(0);
  struct path p = {.budget = budget}, again = {.budget = budget};
  struct sink *sink = sink_open(budget);
  close(mkstemp(name));
  wander(&p, 20000);
  assert_true(n > 100);
  assert_true(sink_create(sink, name, FORMAT) && path_pass(&p, sink) && sink_commit(sink));
  assert_true(sink_read(sink, name, FORMAT) && path_pass(&again, sink) && sink_commit(sink));
  assert_int_equal(again.n, p.n);
  compare(&again, 20000);
  wander(&again, 20000);
  unlink(name);
  sink_close(sink);
  path_free(&p);
  path_free(&again);
  n = 0;
  budget_close(budget);
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(test_path),
      cmocka_unit_test(test_saved),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
