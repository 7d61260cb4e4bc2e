/* test_path.c - the states on a stack, and their streaks, beside a list of them that is gone
 * through. */
#include "search/reduce/proviso/queue_proviso.h"
#include "search/reduce/proviso/stack_proviso.h"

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
  bool in_full;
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

static bool is_there(uint64_t raw, bool in_streak) {
  for (uint32_t i = n; i-- > 0;) {
    if (in_streak && list[i].in_full)
      return false;
    if (list[i].raw == raw)
      return true;
  }
  return false;
}

static void compare(const struct path *p, const struct stack_proviso *s, uint32_t times) {
  for (uint32_t i = 0; i < times; i++) {
    uint64_t raw = n > 0 && pick(2)
                       ? list[pick(2) ? n - 1 - pick(n < 40 ? n : 40) : pick(n)].raw
                       : some_hash();
    assert_int_equal(path_has(p, raw), is_there(raw, false));
    assert_int_equal(stack_proviso_has(s, n, raw), is_there(raw, true));
  }
}

/* Up and down near the top, as a search goes, and now and then far down; states fired in full
 * are rare or frequent by turns. */
static void wander(struct path *p, struct stack_proviso *s, uint32_t steps) {
  for (uint32_t i = 0; i < steps; i++) {
    bool often = i / 5000 % 2 == 0;
    uint32_t down = pick(2000) == 0 ? pick(n + 1) : pick(40) == 0 ? pick(60) : pick(8) == 0;
    for (; down > 0 && n > 0; down--, n--)
      path_pop(p);
    stack_proviso_unwind(s, n);
    compare(p, s, 1);
    if (n == MOST)
      continue;
    list[n].raw = some_hash();
    list[n].in_full = pick(often ? 3 : 500) == 0;
    assert_true(path_push(p, list[n].raw));
    assert_true(list[n].in_full || stack_proviso_add(s, n, list[n].raw));
    n++;
    compare(p, s, 2);
  }
}

static void test_path(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  struct path p = {.budget = budget};
  struct stack_proviso s = {.rest.budget = budget};
  wander(&p, &s, STEPS);
  stack_proviso_free(&s);
  path_free(&p);
  n = 0;
  budget_close(budget);
}

/* Saved and loaded it is the same. */
static void test_saved(void **state) {
  (void)state;
  char name[] = "/tmp/cairn-path-XXXXXX";
  struct budget *budget = budget_open(0);
  struct path p = {.budget = budget}, again = {.budget = budget};
  struct stack_proviso s = {.rest.budget = budget}, loaded = s;
  struct sink *sink = sink_open(budget);
  close(mkstemp(name));
  wander(&p, &s, 20000);
  while (n <= 100)
    wander(&p, &s, 1);
  assert_true(sink_create(sink, name, FORMAT) && path_serialize(&p, sink) &&
              stack_proviso_serialize(&s, sink) && sink_commit(sink));
  assert_true(sink_read(sink, name, FORMAT, &(uint32_t){FORMAT}) &&
              path_serialize(&again, sink) && stack_proviso_serialize(&loaded, sink) &&
              sink_commit(sink));
  assert_int_equal(again.n, p.n);
  compare(&again, &loaded, 20000);
  wander(&again, &loaded, 20000);
  unlink(name);
  sink_close(sink);
  path_free(&p);
  path_free(&again);
  stack_proviso_free(&s);
  stack_proviso_free(&loaded);
  n = 0;
  budget_close(budget);
}

/* States that were passed over were fired in full; one that was come to was not, unless added.
 */
static void test_onward(void **state) {
  (void)state;
  static bool onward[MOST];
  struct budget *budget = budget_open(0);
  struct queue_proviso o = {0};
  for (uint32_t i = 0; i < MOST; i++) {
    onward[i] = pick(i < MOST / 8 ? 2 : 90) != 0;
    if (onward[i])
      continue;
    queue_proviso_advance(&o, i, budget);
    for (uint32_t k = 0; k < MOST; k++)
      assert_int_equal(queue_proviso_has(&o, k), onward[k]);
    onward[i] = pick(2);
    if (onward[i])
      queue_proviso_add(&o, i, budget);
  }
  queue_proviso_free(&o, budget);
  budget_close(budget);
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(test_path),
      cmocka_unit_test(test_saved),
      cmocka_unit_test(test_onward),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
