/* test_por_check.c - --check por on small graphs, with reduced sets that are chosen by hand. */
#include "ts/check/por_check.h"
#include "ts/product/product.h"

#include "base/bits.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include <string.h>

enum { T, B, ACTIONS }; /* the reduced set is always {T} */
enum { END = 255 };

struct arc {
  uint8_t from, action, to, kind;
};

/* A state is one byte. Arcs are sorted by action, and end with from == END. */
struct graph {
  const struct arc *arc;
  uint32_t
      violating; /* a bitmap of the states in which the invariant, and the atom, is false */
};

static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  const struct graph *graph = ts->self;
  (void)cursor;
  for (const struct arc *arc = graph->arc; arc->from != END; arc++) {
    if (arc->from != state[0] || (skip != NULL && bits_test(skip, arc->action)))
      continue;
    assert_true(out->n < out->capacity);
    uint8_t *row = out->rows + out->n * out->stride;
    memset(row, 0, 8);
    row[0] = arc->to;
    out->edge[out->n++] =
        (struct ts_edge){.event = {arc->action, 0}, .length = length, .kind = arc->kind};
  }
  return 0;
}

static uint32_t violated(const struct ts *ts, const uint8_t *state, uint32_t length,
                         uint32_t from, uint32_t *fault) {
  const struct graph *graph = ts->self;
  (void)length;
  *fault = TS_NONE;
  return from == 0 && (graph->violating >> state[0] & 1) ? 0 : 1;
}

static const struct ts_code code = {.successors = successors, .violated = violated};
static const struct ts_mover movers[] = {{.text = "t"}, {.text = "b"}};
static const struct ts_action actions[] = {{1, movers}, {1, movers + 1}};
static const struct ts_property invariant = {.kind = TS_PROPERTY_INVARIANT, .text = "i"};
static const uint32_t no_slots[ACTIONS + 1];
static const struct ts_shape shape = {.reads = {no_slots, no_slots},
                                      .writes = {no_slots, no_slots},
                                      .max_bytes = 1,
                                      .n_initial = 1,
                                      .n_actions = ACTIONS,
                                      .action = actions,
                                      .n_properties = 1,
                                      .property = &invariant};

/* One state, with a loop that reads every letter. */
static const struct claim_cube any_letter = {0, 0};
static const struct claim_edge claim_loop = {.cube = &any_letter, .n_cubes = 1};
static const uint32_t claim_first[] = {0, 1};
static const struct claim claim = {
    .name = "c", .description = "c", .n_states = 1, .edge = &claim_loop, .first = claim_first};

struct scenario {
  struct graph graph;
  uint32_t reduced, full; /* bitmaps of the states that are expanded in each way */
  bool in_product;
};

static void expand(struct por_check *check, const struct scenario *s, uint8_t state) {
  static const struct ts_edge chosen[2] = {{.event = {T, 0}}, {.event = {T, 1}}};
  static const struct ts_batch without_tick;
  const uint32_t offset = s->in_product ? 8 : 0;
  uint8_t row[16] = {0};
  row[offset] = state;
  struct por_check_expansion e = {row, offset + 1, chosen, 0, &without_tick, false, 0};
  if (s->full >> state & 1)
    por_check_add(check, e);
  for (const struct arc *arc = s->graph.arc; arc->from != END; arc++)
    e.n_chosen += arc->from == state && arc->action == T;
  if (s->reduced >> state & 1)
    por_check_add(check, e);
}

/* Checks the complaint, which is NULL or part of a sentence. The n-th allocation fails unless n
 * is 0; returns false if one did. */
static bool run(const struct scenario *s, const char *complaint, uint64_t n) {
  struct budget *budget = budget_open(0);
  const uint64_t used = budget_used_all(budget);
  const struct ts system = {.shape = &shape, .code = &code, .self = &s->graph};
  const char *why;
  struct ts *product = s->in_product ? ts_product_open(&system, &claim, budget, &why) : NULL;
  budget_fail_after(budget, n);
  struct por_check *check = por_check_open(s->in_product ? product : &system, budget);
  struct por_check_report report = {.lacked_memory = true};
  if (check != NULL) {
    for (uint8_t state = 0; state < 32; state++)
      expand(check, s, state);
    por_check_proviso(check, true);
    report = por_check_report(check);
  }
  if (report.lacked_memory) {
    assert_int_not_equal(n, 0);
  } else if (complaint == NULL) {
    assert_null(report.complaint);
    assert_true(report.sets > 0 && report.bounded == 0);
  } else {
    assert_non_null(report.complaint);
    assert_non_null(strstr(report.complaint, complaint));
  }
  por_check_close(check);
  ts_product_close(product);
  assert_int_equal(budget_used_all(budget), used);
  budget_close(budget);
  return !report.lacked_memory;
}

static void expect(struct scenario s, const char *complaint) {
  run(&s, complaint, 0);
  for (uint64_t n = 1; !run(&s, complaint, n); n++)
    continue;
}

#define ARCS(...)             ((const struct arc[]){__VA_ARGS__, {.from = END}})
#define ARC(from, action, to) {from, action, to, TS_FINE}

static void expect_from_first(const struct arc *arcs, uint32_t violating,
                              const char *complaint) {
  expect((struct scenario){.graph = {arcs, violating}, .reduced = 1}, complaint);
}

static void persistent_sets_pass(void **state) {
  (void)state;
  expect_from_first(ARCS(ARC(0, T, 1), ARC(2, T, 3), ARC(0, B, 2), ARC(1, B, 3)), 0xC, NULL);
  /* The set may enable another step. */
  expect_from_first(ARCS(ARC(0, T, 1), ARC(1, B, 2)), 0, NULL);
}

static void dependent_steps_are_found(void **state) {
  static const char found[] = "does not commute with 'b'";
  (void)state;
  /* b disables t; t disables b; the orders end differently. */
  expect_from_first(ARCS(ARC(0, T, 1), ARC(0, B, 2), ARC(1, B, 3)), 0, found);
  expect_from_first(ARCS(ARC(0, T, 1), ARC(2, T, 3), ARC(0, B, 2)), 0, found);
  expect_from_first(ARCS(ARC(0, T, 1), ARC(2, T, 3), ARC(0, B, 2), ARC(1, B, 4)), 0, found);
  /* b gives t another outcome. */
  expect_from_first(ARCS(ARC(0, T, 1), ARC(2, T, 3), ARC(2, T, 4), ARC(0, B, 2), ARC(1, B, 3)),
                    0, found);
  /* Only the second b is in conflict. */
  expect_from_first(ARCS(ARC(0, T, 1), ARC(2, T, 3), ARC(0, B, 2), ARC(1, B, 3), ARC(2, B, 4)),
                    0, found);
}

static void faults_must_commute(void **state) {
  static const char found[] = "does not commute with 'b'";
  (void)state;
  expect_from_first(ARCS(ARC(0, T, 1), {2, T, 3, TS_ASSERTION}, ARC(0, B, 2), ARC(1, B, 3)), 0,
                    found);
  expect_from_first(ARCS(ARC(0, T, 1), {0, B, 0, TS_MODEL_ERROR}, ARC(1, B, 3)), 0, found);
  expect_from_first(ARCS(ARC(0, T, 1), {0, B, 0, TS_MODEL_ERROR}, {1, B, 0, TS_MODEL_ERROR}), 0,
                    NULL);
}

static void visible_steps_are_found(void **state) {
  const struct arc *diamond = ARCS(ARC(0, T, 1), ARC(2, T, 3), ARC(0, B, 2), ARC(1, B, 3));
  (void)state;
  expect_from_first(diamond, 1u << 1, "changes the value of an invariant");
  expect_from_first(diamond, 1u << 2, "changes the value of an invariant");
}

/* State 0 has a loop, and an exit to the cycle of 1 and 2. */
static void provisos_are_tested(void **state) {
  const struct graph graph = {ARCS(ARC(0, T, 0), ARC(0, T, 1), ARC(1, T, 2), ARC(2, T, 1)), 0};
  (void)state;
  expect((struct scenario){graph, .reduced = 7}, "leads to no fully expanded state");
  expect((struct scenario){graph, .reduced = 3, .full = 4}, NULL);
  expect((struct scenario){graph, .reduced = 7, .full = 4}, NULL);
  expect((struct scenario){graph, .reduced = 3}, NULL); /* state 2 is still open */
  expect((struct scenario){graph, .reduced = 3, .full = 4, .in_product = true},
         "leads to a cycle without a fully expanded state");
  expect((struct scenario){graph, .reduced = 2, .full = 5, .in_product = true}, NULL);
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(persistent_sets_pass), cmocka_unit_test(dependent_steps_are_found),
      cmocka_unit_test(faults_must_commute),  cmocka_unit_test(visible_steps_are_found),
      cmocka_unit_test(provisos_are_tested),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
