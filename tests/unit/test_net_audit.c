/* test_net_audit.c - the audit of a net passes true facts, and notices each that is damaged. */
#include "net/decide/audit.h"
#include "net/decide/slice.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include <string.h>

enum { PLACES = 4, TRANSITIONS = 3, COST = 1000000 };

struct matrix {
  uint32_t initial[PLACES], in[TRANSITIONS][PLACES], out[TRANSITIONS][PLACES];
};

/* t1 needs more tokens than a byte holds. t2 never fires, but denies p1 a bound. */
static const struct matrix heavy = {
    {1, 0, 3, 0}, {{0, 0, 1, 0}, {1, 300}, {0, 0, 0, 2}}, {{0, 100}, {0, 0, 0, 1}, {3, 0, 99}}};
/* One token, and five tokens, that pass through all places. */
static const struct matrix unit = {
    {1}, {{1}, {0, 1}, {0, 0, 1}}, {{0, 1}, {0, 0, 1}, {0, 0, 0, 1}}};
static const struct matrix five = {
    {5}, {{1}, {0, 1}, {0, 0, 1}}, {{0, 1}, {0, 0, 1}, {0, 0, 0, 1}}};

struct fixture {
  struct budget *budget;
  struct arena *arena;
  struct net_model *model;
  struct net_facts facts;
};

static struct net_arcs arcs_of(struct arena *arena, const uint32_t weight[][PLACES]) {
  struct net_arcs arcs = {ARENA_ARRAY(arena, TRANSITIONS + 1, uint32_t),
                          ARENA_ARRAY(arena, (size_t)TRANSITIONS * PLACES, struct net_arc)};
  for (uint32_t t = 0, n = 0; t < TRANSITIONS && weight != NULL; arcs.start[++t] = n)
    for (uint32_t p = 0; p < PLACES; p++)
      if (weight[t][p] > 0)
        arcs.at[n++] = (struct net_arc){p, weight[t][p]};
  return arcs;
}

static struct net_model *open_net(const struct net *net) {
  const char *why = NULL;
  return net_open(net, &(struct net_options){0}, &why);
}

static struct net_model *model_of(struct arena *arena, const struct matrix *m) {
  static const char *const place[] = {"p0", "p1", "p2", "p3"}, *const name[] = {"t0", "t1",
                                                                                "t2"};
  static const struct net_arc last = {PLACES - 1, 1};
  static const struct net_final final = {1, &last};
  struct net *net = ARENA_NEW(arena, struct net);
  *net = (struct net){.arena = arena,
                      .n_places = PLACES,
                      .n_place_groups = PLACES,
                      .n_transitions = TRANSITIONS,
                      .n_transition_groups = TRANSITIONS,
                      .place = ARENA_ARRAY(arena, PLACES, struct net_place),
                      .transition = ARENA_ARRAY(arena, TRANSITIONS, struct net_transition),
                      .place_group = ARENA_ARRAY(arena, PLACES, struct net_group),
                      .transition_group = ARENA_ARRAY(arena, TRANSITIONS, struct net_group),
                      .in = arcs_of(arena, m->in),
                      .out = arcs_of(arena, m->out),
                      .inhibitor = arcs_of(arena, NULL),
                      .reset = arcs_of(arena, NULL),
                      .n_finals = 1,
                      .final = &final};
  for (uint32_t p = 0; p < PLACES; p++)
    net->place[p] = (struct net_place){place[p], p, m->initial[p], 0, 0};
  for (uint32_t t = 0; t < TRANSITIONS; t++)
    net->transition[t] = (struct net_transition){name[t], t, 0};
  net_trim(net);
  return open_net(net);
}

static int set_up(void **state) {
  static struct fixture f;
  f.budget = budget_open(UINT64_C(1) << 32);
  f.arena = arena_open(f.budget, BUDGET_MODEL);
  *state = &f;
  return 0;
}

static int tear_down(void **state) {
  struct fixture *f = *state;
  arena_close(f->arena);
  budget_close(f->budget);
  return 0;
}

/* The audit sees later changes to f->facts. */
static struct net_audit *audit_of(struct fixture *f, const struct matrix *m) {
  f->model = model_of(f->arena, m);
  net_facts_find(&f->facts, f->model);
  return net_audit_open(&f->facts, f->model, f->arena);
}

static void expect(const char *complaint, const char *words) {
  assert_non_null(complaint);
  assert_non_null(strstr(complaint, words));
}

static void walks_test_the_facts(void **state) {
  struct fixture *f = *state;
  assert_null(net_audit_transitions(audit_of(f, &heavy), COST));
  struct net_audit *a = audit_of(f, &heavy);
  f->facts.is_dead[1] = true;
  expect(net_audit_transitions(a, COST), "t1 fires");
  a = audit_of(f, &heavy);
  f->facts.changes.at[f->facts.changes.start[1] + 1].by++;
  expect(net_audit_transitions(a, COST), "after transition t1, place p1 contradicts the state");
  a = audit_of(f, &five);
  f->facts.layout->slot[f->facts.layout->encoding[3].slot].max = 0;
  expect(net_audit_transitions(a, COST), "p3 contradicts its bound");
  a = audit_of(f, &five);
  f->facts.layout->bound[0].tokens = 0;
  expect(net_audit_walk(a, (struct net_walk){(uint32_t[]){0}, 1, 0}, COST),
         "a place invariant");
}

static void samples_test_the_facts(void **state) {
  struct fixture *f = *state;
  struct net_audit *a = audit_of(f, &five);
  struct net_samples *s = net_samples_open(f->model->net, f->model->layout);
  uint8_t marking[16] = {4, 1};
  net_samples_note(s, f->model->fire, f->model->fire->number[0], marking);
  assert_null(net_audit_samples(a, s, COST));
  assert_int_equal(net_audit_take_counts(a).sampled, 1);
  assert_null(net_audit_trap(a, &(uint64_t){1 << 1}));
  expect(net_audit_trap(a, &(uint64_t){1 << 2 | 1 << 3}), "trap");
  assert_null(net_audit_dead(a, 1));
  expect(net_audit_dead(a, 0), "t0 fires");
  marking[1] = 6;
  net_samples_note(s, f->model->fire, f->model->fire->number[1], marking);
  expect(net_audit_samples(a, s, COST), "p1 contradicts its bound");
}

static const struct net_term last_place = {.kind = NET_TOKENS, .n = 1, .item = (uint32_t[]){3}};

static void walks_pass_narrow_counters_to_reach_a_goal(void **state) {
  static const struct net_term one = {.kind = NET_CONST, .value = 1};
  static const struct net_term two = {.kind = NET_LT, .a = &one, .b = &last_place};
  struct net_audit *a = audit_of(*state, &heavy);
  expect(net_audit_unreachable(a, &last_place, COST), "4 steps");
  assert_null(net_audit_unreachable(a, &two, COST));
}

static void slices_must_follow_the_net(void **state) {
  struct fixture *f = *state;
  const struct net_query query = {.id = "q", .kind = NET_BOUND, .term = &last_place};
  struct matrix other = five;
  const char *why = NULL;
  struct net_audit *a = audit_of(f, &five);
  assert_null(net_audit_slice(a, &query, slice_model(f->model, &query, 0, &why), COST));
  expect(
      net_audit_slice(a, &query, slice_model(model_of(f->arena, &unit), &query, 0, &why), COST),
      "does not follow transition t0");
  other.out[2][3] = 2;
  expect(net_audit_slice(a, &query, slice_model(model_of(f->arena, &other), &query, 0, &why),
                         COST),
         "does not follow transition t2");
}

static const char *audit_rules(struct fixture *f, struct net_audit *a, const struct matrix *m) {
  const struct workflow *w = workflow_reduce(model_of(f->arena, m)->net, f->arena);
  return net_audit_rules(a, w, open_net(workflow_net(w)), COST);
}

static void the_net_must_follow_the_reduced_one(void **state) {
  struct matrix other = unit;
  struct net_audit *a = audit_of(*state, &unit);
  assert_null(audit_rules(*state, a, &unit));
  other.out[2][3] = 2;
  expect(audit_rules(*state, a, &other), "begins with transition t0");
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(walks_test_the_facts),
      cmocka_unit_test(samples_test_the_facts),
      cmocka_unit_test(walks_pass_narrow_counters_to_reach_a_goal),
      cmocka_unit_test(slices_must_follow_the_net),
      cmocka_unit_test(the_net_must_follow_the_reduced_one),
  };
  return cmocka_run_group_tests(tests, set_up, tear_down);
}
