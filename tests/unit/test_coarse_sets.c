/* test_coarse_sets.c - the conflict sets of one small system, padded until each fallback of
 * por/coarse_sets.c takes over. A set that is too small would give false proofs.
 *
 * Each process is a chain of steps. Only these steps do anything:
 *
 *   WRITER    step 0 writes x
 *   READER    step 1 waits for x
 *   STARTER   step 0 writes y, which a property reads; step 1 starts READER
 *   OUTSIDER  step 0 is TS_STEP_GLOBAL
 */
#include "search/reduce/por/coarse_sets.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

enum { WRITER, READER, STARTER, OUTSIDER, PROCESSES };
enum { X, Y, FIRST_PADDING };
enum {
  SHORT_CHAIN = 3,
  LONG_CHAIN = 8000,   /* too many steps for sets of locations */
  MANY_ITEMS = 400000, /* too many shared items even for sets of processes */
  ELEMENT_ROWS = 2     /* further rows of WRITER's step 0, as if it indexed an array */
};

enum precision { BY_LOCATION, BY_PROCESS, ALL_CONFLICT };

struct system {
  uint32_t length; /* the steps of each process */
  struct ts_process process[PROCESSES];
  struct ts_control control;
  struct relations relations;
  void *block[16];
  uint32_t n_blocks;
};

/* By process: a set must have the locations before this one, and no others. */
struct expected {
  uint32_t before[PROCESSES];
  bool is_visible;
};

static void *zeroed(struct system *s, size_t n, size_t size) {
  assert_true(s->n_blocks < COUNT_OF(s->block));
  s->block[s->n_blocks] = calloc(n, size);
  assert_non_null(s->block[s->n_blocks]);
  return s->block[s->n_blocks++];
}

static void close_system(struct system *s) {
  while (s->n_blocks > 0)
    free(s->block[--s->n_blocks]);
}

static uint32_t step_of(const struct system *s, uint32_t process, uint32_t i) {
  return process * s->length + i;
}

static void add_chains(struct system *s) {
  static const uint32_t started[] = {READER};
  struct ts_control *c = &s->control;
  struct ts_step *step = zeroed(s, c->n_steps, sizeof *step);
  uint32_t *first_step = zeroed(s, c->n_locations + 1, sizeof *first_step);
  uint32_t *first_start = zeroed(s, c->n_steps + 1, sizeof *first_start);
  for (uint32_t p = 0; p < PROCESSES; p++) {
    const uint32_t first = p * (s->length + 1);
    s->process[p] =
        (struct ts_process){.first = first, .n_locations = s->length + 1, .initial = first};
    for (uint32_t i = 0; i <= s->length; i++)
      first_step[first + i] = step_of(s, p, i);
    for (uint32_t i = 0; i < s->length; i++)
      step[step_of(s, p, i)] =
          (struct ts_step){.process = p, .from = first + i, .to = first + i + 1};
  }
  first_step[c->n_locations] = c->n_steps;
  for (uint32_t i = step_of(s, STARTER, 1) + 1; i <= c->n_steps; i++)
    first_start[i] = 1;
  step[step_of(s, OUTSIDER, 0)].flags = TS_STEP_GLOBAL;
  c->step = step;
  c->first_step = first_step;
  c->starts = (struct ts_rows){first_start, started};
}

/* The steps 2 of WRITER and READER also read `padding` items, which causes no conflict. */
static void add_accesses(struct system *s, uint32_t padding) {
  static const struct ts_access reads_y = {.item = Y, .kinds = TS_READ};
  struct ts_control *c = &s->control;
  struct ts_access *access = zeroed(s, 3 + 2 * (size_t)padding, sizeof *access);
  uint32_t *first = zeroed(s, c->n_steps + 1, sizeof *first), n = 0;
  for (uint32_t i = 0; i < c->n_steps; first[++i] = n) {
    if (i == step_of(s, WRITER, 0))
      access[n++] = (struct ts_access){.item = X, .kinds = TS_WRITE};
    if (i == step_of(s, READER, 1))
      access[n++] = (struct ts_access){.item = X, .kinds = TS_READ, .guard = TS_READ};
    if (i == step_of(s, STARTER, 0))
      access[n++] = (struct ts_access){.item = Y, .kinds = TS_WRITE};
    if (i == step_of(s, WRITER, 2) || i == step_of(s, READER, 2))
      for (uint32_t k = 0; k < padding; k++)
        access[n++] = (struct ts_access){.item = FIRST_PADDING + k, .kinds = TS_READ};
  }
  c->n_items = FIRST_PADDING + padding;
  c->access = access;
  c->first_access = first;
  c->n_visible = 1;
  c->visible = &reads_y;
}

/* READER's step 1 has the only guard. It is also listed as a receive, to get a set for
 * mismatches. */
static void add_relations(struct system *s) {
  static const struct ts_access writes_x = {.item = X, .kinds = TS_WRITE};
  static const struct ts_guard guard = {.n_accesses = 1};
  struct ts_control *c = &s->control;
  uint32_t *first_guard = zeroed(s, c->n_steps + 1, sizeof *first_guard);
  uint32_t *channel = zeroed(s, c->n_steps, sizeof *channel);
  struct index_keys *keys = zeroed(s, c->n_steps + 1, sizeof *keys);
  for (uint32_t i = 0; i < c->n_steps; i++) {
    first_guard[i + 1] = i >= step_of(s, READER, 1) ? 1 : 0;
    channel[i] = i == step_of(s, READER, 1) ? X : TS_NONE;
  }
  keys[step_of(s, WRITER, 0)] =
      (struct index_keys){.n = 1, .key = {{.length = ELEMENT_ROWS}}, .first = c->n_steps};
  c->first_guard = first_guard;
  c->guard = &guard;
  c->guard_access = &writes_x;
  s->relations = (struct relations){.control = c,
                                    .step_keys = keys,
                                    .guard_keys = keys + c->n_steps,
                                    .n_conflict_rows = c->n_steps + ELEMENT_ROWS,
                                    .n_guard_rows = 1,
                                    .channel = channel};
}

static void open_system(struct system *s, uint32_t length, uint32_t padding) {
  *s = (struct system){.length = length,
                       .control = {.n_processes = PROCESSES,
                                   .n_locations = PROCESSES * (length + 1),
                                   .n_steps = PROCESSES * length,
                                   .process = s->process}};
  add_chains(s);
  add_accesses(s, padding);
  add_relations(s);
}

/* `exact` is the set by location, from which those of the fallbacks follow. */
static void assert_set(const struct conflict *c, enum precision precision, uint32_t number,
                       struct expected exact) {
  assert_true(number < c->n_sets);
  const uint64_t *set = conflict_set(c, number);
  for (uint32_t p = 0; p < PROCESSES; p++) {
    const struct ts_process *process = &c->control->process[p];
    const bool has_all =
        precision == ALL_CONFLICT || (precision == BY_PROCESS && exact.before[p] > 0);
    for (uint32_t i = 0; i < process->n_locations; i++) {
      const uint32_t bit = c->bit[process->first + i];
      assert_true(bit < c->visible_bit);
      assert_int_equal(bits_test(set, bit), has_all || i < exact.before[p]);
    }
  }
  assert_int_equal(bits_test(set, c->visible_bit),
                   exact.is_visible || precision == ALL_CONFLICT);
}

static void assert_sets(const struct system *s, const struct conflict *c,
                        enum precision precision) {
  const struct expected none = {.is_visible = false}, visible = {.is_visible = true},
                        writes_x = {.before = {[WRITER] = 1}},
                        reads_x = {.before = {[READER] = 2, [STARTER] = 2}},
                        others = {{UINT32_MAX, UINT32_MAX, UINT32_MAX, 0}, true};
  const struct expected enabled[PROCESSES][SHORT_CHAIN] = {[WRITER] = {reads_x, none, none},
                                                           [READER] = {none, writes_x, none},
                                                           [STARTER] = {visible, none, none},
                                                           [OUTSIDER] = {others, none, none}};
  assert_false(c->is_abandoned);
  assert_ptr_equal(c->relations, &s->relations);
  assert_ptr_equal(c->control, &s->control);
  for (uint32_t p = 0; p < PROCESSES; p++) {
    for (uint32_t i = 0; i < SHORT_CHAIN; i++) {
      const bool waits = p == READER && i == 1;
      assert_set(c, precision, c->enabled[step_of(s, p, i)], enabled[p][i]);
      assert_set(c, precision, c->disabled[step_of(s, p, i)], waits ? writes_x : none);
    }
    assert_set(c, precision, c->enabled[step_of(s, p, s->length - 1)], none);
  }
  for (uint32_t i = 0; i < ELEMENT_ROWS; i++)
    assert_set(c, precision, c->enabled[s->control.n_steps + i], reads_x);
  assert_set(c, precision, c->mismatch[step_of(s, READER, 1)], writes_x);
  assert_set(c, precision, c->guard[0], writes_x);
  assert_set(c, BY_LOCATION, 0, none);
}

/* The sets are right, and closing them returns all their memory. */
static void check(uint32_t length, uint32_t padding, enum precision precision) {
  struct system s;
  struct budget *budget = budget_open(UINT64_C(4) << 30);
  const uint64_t used = budget_used_all(budget);
  open_system(&s, length, padding);
  struct conflict *c = coarse_sets_open(&s.relations, budget);
  assert_non_null(c);
  assert_sets(&s, c, precision);
  conflict_close(c);
  assert_int_equal(budget_used_all(budget), used);
  close_system(&s);
  budget_close(budget);
}

static void small_systems_get_sets_of_locations(void **state) {
  (void)state;
  check(SHORT_CHAIN, 1, BY_LOCATION);
}

static void long_processes_conflict_wherever_they_are(void **state) {
  (void)state;
  check(LONG_CHAIN, 1, BY_PROCESS);
}

static void with_many_shared_items_all_steps_conflict(void **state) {
  (void)state;
  check(SHORT_CHAIN, MANY_ITEMS, ALL_CONFLICT);
}

/* Under a growing limit there are no sets, and then the right ones. */
static void check_short_of_memory(uint32_t length, uint32_t padding, enum precision precision) {
  struct system s;
  struct budget *whole = budget_open(UINT64_C(4) << 30);
  struct conflict *c = NULL;
  open_system(&s, length, padding);
  for (uint64_t limit = 64; c == NULL; limit += limit / 16) {
    assert_true(limit < budget_limit(whole));
    struct budget *share = budget_share(whole, limit);
    const uint64_t used = budget_used_all(share);
    c = coarse_sets_open(&s.relations, share);
    if (c != NULL)
      assert_sets(&s, c, precision);
    conflict_close(c);
    assert_int_equal(budget_used_all(share), used);
    budget_close(share);
  }
  close_system(&s);
  budget_close(whole);
}

static void lack_of_memory_gives_no_sets_instead_of_wrong_ones(void **state) {
  (void)state;
  check_short_of_memory(LONG_CHAIN, 1, BY_PROCESS);
  check_short_of_memory(SHORT_CHAIN, MANY_ITEMS, ALL_CONFLICT);
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(small_systems_get_sets_of_locations),
      cmocka_unit_test(long_processes_conflict_wherever_they_are),
      cmocka_unit_test(with_many_shared_items_all_steps_conflict),
      cmocka_unit_test(lack_of_memory_gives_no_sets_instead_of_wrong_ones)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
