/* test_invariants.c - the checks of layouts, diagrams and jobs notice corrupted structures. */
#include "driver/symbolic/state.h"
#include "search/symbolic/diagram.h"
#include "ts/check/layout.h"

#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

/* The check passes, and complains with these words while the field has the wrong value. */
#define assert_noticed(check, field, wrong, words)                                             \
  do {                                                                                         \
    const __typeof__(field) right = (field);                                                   \
    assert_null(check);                                                                        \
    (field) = (wrong);                                                                         \
    assert_non_null(check);                                                                    \
    assert_non_null(strstr(check, words));                                                     \
    (field) = right;                                                                           \
  } while (0)

/* A global array, and a process slot with a tag and two frames. */
static void layouts(void **state) {
  (void)state;
  struct ts_variable v[] = {{.n_slots = 2},
                            {.component = 1, .first_slot = 2, .n_slots = 1},
                            {.component = 1, .first_slot = 3, .n_slots = 1, .exists_slot = 2},
                            {.component = 1, .first_slot = 4, .n_slots = 1, .exists_slot = 2}};
  struct ts_slot slot[] = {{0, 0, 0, .bytes = 2},
                           {0, 1, 2, .bytes = 2},
                           {1, 0, 4, .bytes = 1},
                           {2, 0, 5, .bytes = 1},
                           {3, 0, 5, .bytes = 1}};
  struct ts_component c[] = {{"globals", 0, 2, 0, 4}, {"process", 2, 3, 4, 2}};
  struct ts_shape s = {.max_bytes = 6,
                       .n_variables = 4,
                       .n_slots = 5,
                       .n_components = 2,
                       .variable = v,
                       .slot = slot,
                       .component = c};
  v[2].exists_min = v[2].exists_max = 1;
  v[3].exists_min = v[3].exists_max = 2;
  assert_noticed(layout_check(&s), v[1].first_slot, 1, "variables do not partition");
  assert_noticed(layout_check(&s), v[2].exists_slot, 3, "existence");
  assert_noticed(layout_check(&s), slot[1].index, 0, "another variable");
  assert_noticed(layout_check(&s), s.n_variables, 3, "no variable");
  assert_noticed(layout_check(&s), slot[2].bits, 9, "width");
  assert_noticed(layout_check(&s), slot[1].offset, 1, "misaligned");
  assert_noticed(layout_check(&s), slot[1].offset, 4, "outside");
  assert_noticed(layout_check(&s), slot[1].offset, 0, "slots overlap");
  assert_noticed(layout_check(&s), slot[4].offset, 4, "slots overlap");
  assert_noticed(layout_check(&s), v[3].exists_min, 1, "slots overlap");
  assert_noticed(layout_check(&s), c[1].n_slots, 4, "components do not partition");
  assert_noticed(layout_check(&s), c[0].bytes, 5, "overlaps another");
  assert_noticed(layout_check(&s), s.max_bytes, 5, "exceeds");
  assert_noticed(layout_check(&s), s.n_components, 1, "no component");
}

static void diagrams(void **state) {
  (void)state;
  struct diagrams d = {.budget = budget_open(0), .n_levels = 2, .max_edges = DD_MAX};
  assert_true(dd_open(&d));
  const dd one = dd_set(&d, 1, &(struct dd_edge){1, DD_FULL}, 1);
  const dd two = dd_set(&d, 1, &(struct dd_edge){2, DD_FULL}, 1);
  const dd top = dd_set(&d, 0, (struct dd_edge[]){{0, one}, {1, two}}, 2);
  const struct dd_arc arcs[] = {{0, 5, .child = DD_FULL}, {1, 5, .child = DD_FULL}};
  const dd relation = dd_node(&d, DD_RELATION, 0, arcs, 2);
  uint32_t *sets = d.heap[DD_SET].word, *relations = d.heap[DD_RELATION].word;
  assert_noticed(dd_check(&d), sets[top], 3, "width");
  assert_noticed(dd_check(&d), sets[top], 1 << 16 | 2, "lower level");
  assert_noticed(dd_check(&d), sets[top + DD_HEAD], 1, "edges are out of order");
  assert_noticed(dd_check(&d), sets[top + DD_HEAD + 1], DD_EMPTY, "empty");
  assert_noticed(dd_check(&d), sets[one + DD_HEAD + 1], two, "precede");
  assert_noticed(dd_check(&d), sets[one + DD_HEAD], 0, "zero-suppressed");
  assert_noticed(dd_check(&d), sets[two + DD_HEAD], 1, "duplicate");
  assert_noticed(dd_check(&d), sets[top + 1], DD_TAG | 1, "closure");
  assert_noticed(dd_check(&d), d.heap[DD_SET].n_nodes, 2, "nodes are miscounted");
  assert_noticed(dd_check(&d), relations[relation + 1], 1, "with a range");
  assert_noticed(dd_check(&d), relations[relation + DD_HEAD], 2, "arcs are out of order");
  dd_close(&d);
  budget_close(d.budget);
}

/* Task 0 is done. Task 1 leads, and has a suspended probe. */
static void jobs(void **state) {
  struct plan_task planned[2] = {{0}};
  struct plan plan = {.task = planned, .n_tasks = 2};
  struct attempt kept = {.task = &planned[0]};
  struct attempt leader = {.task = &planned[1], .role = ATTEMPT_LEADING};
  struct attempt probe = {.task = &planned[1], .suspended = (void *)state};
  struct job_task task[] = {{.attempt = &kept, .is_done = true}, {.suspended = {&probe}}};
  struct job_sets sets = {0};
  struct job_tasks tasks = {.plan = &plan,
                            .at = task,
                            .n_done = 1,
                            .active = &leader,
                            .leader = &leader,
                            .has_suspended = true};
  assert_noticed(tasks_check(&tasks), tasks.active, NULL, "not on the stack");
  assert_noticed(tasks_check(&tasks), tasks.leader, NULL, "role");
  assert_noticed(tasks_check(&tasks), task[1].is_done, true, "no attempt");
  assert_noticed(tasks_check(&tasks), task[0].rank, 1, "no rank");
  assert_noticed(tasks_check(&tasks), task[1].attempt, &kept, "kept attempt");
  assert_noticed(tasks_check(&tasks), task[1].attempt, &leader, "kept attempt");
  assert_noticed(tasks_check(&tasks), task[1].attempt, &probe, "suspended attempt");
  assert_noticed(tasks_check(&tasks), probe.suspended, NULL, "its search is not");
  assert_noticed(tasks_check(&tasks), tasks.n_witnesses, 1, "witnesses");
  assert_noticed(session_check(&sets), sets.state, SETS_PAUSED, "session");
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(layouts), cmocka_unit_test(diagrams),
                                     cmocka_unit_test(jobs)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
