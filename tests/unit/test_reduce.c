/* test_reduce.c - the reductions on the state space that trace normal forms do not cover.
 *
 * Figure 1 of Bosnacki, Elkind, Genest and Peled, "On commutativity based edge lean search":
 * actions a, b, c, z, of which b is independent of a and of c. State s6 is reached only from
 * s3 by b and from s5 by a, and both times the path is not in normal form. What the text
 * says of the figure determines the edges here, closed under the diamond.
 */
#include "search/frontier/frontier.h"
#include "search/frontier/origins.h"
#include "search/reduce/choose.h"
#include "search/reduce/por/cost_model.h"
#include "search/reduce/reduce.h"
#include "search/rules.h"
#include "search/search.h"

#include "base/bits.h"
#include "ts/check/diamond.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include <string.h>

enum { A, B, C, Z, ACTIONS, STATES = 7, NO = 255 };

static const uint8_t figure[STATES][ACTIONS] = {
    {NO, 1, 5, NO},  /* s0 */
    {NO, 0, 2, NO},  /* s1 */
    {3, 5, NO, NO},  /* s2 */
    {NO, 6, NO, 4},  /* s3 */
    {3, 5, NO, NO},  /* s4 */
    {6, 2, NO, NO},  /* s5 */
    {NO, 3, NO, NO}, /* s6 */
};

static bool expanded[STATES];

static uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  (void)ts, (void)which, (void)row;
  return 1;
}

static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  (void)ts;
  expanded[state[0]] = true;
  for (uint32_t a = cursor->action; a < ACTIONS; a++) {
    if (figure[state[0]][a] == NO || (skip != NULL && bits_test(skip, a)))
      continue;
    if (out->n == out->capacity) {
      *cursor = (struct ts_event){a, 0};
      return 1;
    }
    uint8_t *row = out->rows + out->n * out->stride;
    memset(row, 0, out->stride);
    row[0] = figure[state[0]][a];
    out->edge[out->n++] = (struct ts_edge){.event = {a, 0}, .length = length, .changed = 1};
  }
  return 0;
}

/* Slot 0 is the state; after it one slot of no bits for each pair that depends on each other,
 * which both write: a c, a z, b z, c z. */
static const struct ts_code code = {
    .abi = TS_ABI, .initial = initial, .successors = successors};
static const struct ts_mover movers[] = {
    {.text = "a"}, {.text = "b"}, {.text = "c"}, {.text = "z"}};
static const struct ts_action actions[] = {
    {1, movers}, {1, movers + 1}, {1, movers + 2}, {1, movers + 3}};
static const struct ts_slot slots[] = {
    {.bytes = 1, .bits = 8}, {.offset = 1}, {.offset = 1}, {.offset = 1}, {.offset = 1}};
static const struct ts_component components[] = {{.bytes = 1, .n_slots = 1}};
static const struct ts_variable variables[] = {{.name = "s", .n_slots = 1}};
static const uint32_t write_start[] = {0, 2, 3, 5, 8}, write_item[] = {1, 2, 3, 1, 4, 2, 3, 4};
static const uint32_t read_start[] = {0, 0, 0, 0, 0};

static const struct ts_shape shape = {.name = "figure",
                                      .max_bytes = 1,
                                      .fixed_length = true,
                                      .n_initial = 1,
                                      .n_variables = 1,
                                      .n_slots = 5,
                                      .n_components = 1,
                                      .n_actions = ACTIONS,
                                      .variable = variables,
                                      .slot = slots,
                                      .component = components,
                                      .action = actions,
                                      .reads = {.start = read_start},
                                      .writes = {.start = write_start, .item = write_item}};

static const struct reduction_kind *named(const char *name) {
  uint32_t i = 0;
  while (strcmp(reduction_kinds[i]->name, name) != 0)
    i++;
  return reduction_kinds[i];
}

static struct search_result searched(const char *reduction, uint32_t parameter, bool forced,
                                     const uint32_t *rank) {
  struct budget *budget = budget_open(0);
  struct ts ts = {.shape = &shape, .code = &code};
  struct search_options options = {.store.kind = store_kinds[0],
                                   .order.kind = frontier_by_name("dfs"),
                                   .reduce.kind = named(reduction),
                                   .reduce.parameter = parameter,
                                   .reduce.forced = forced,
                                   .reduce.action_rank = rank};
  struct search_result result;
  assert_null(search_refusal(&options));
  memset(expanded, 0, sizeof expanded);
  search_run(&ts, &options, budget, &result);
  search_result_free(&result);
  budget_close(budget);
  return result;
}

static void test_diamond(void **state) {
  (void)state;
  struct budget *budget = budget_open(0);
  const struct ts ts = {.shape = &shape, .code = &code};
  struct ts *diamond = ts_diamond_open(&ts, budget);
  struct search_options options = {.store.kind = store_kinds[0],
                                   .order.kind = frontier_by_name("bfs")};
  struct search_result result;
  search_run(diamond, &options, budget, &result);
  assert_int_equal(result.stats.stored, STATES);
  assert_null(ts_diamond_complaint(diamond));
  assert_true(ts_diamond_pairs(diamond) > 0);
  search_result_free(&result);
  ts_diamond_close(diamond);
  budget_close(budget);
}

/* s6 is missed, and the answer says that states may be; without force it ends at once. */
static void test_tnf_misses(void **state) {
  (void)state;
  for (uint32_t way = 0; way < 2; way++) {
    struct search_result result = searched(way == 0 ? "tnf" : "sleep", way, true, NULL);
    assert_int_equal(result.stats.stored, STATES - 1);
    assert_false(expanded[6]);
    assert_int_equal(result.limit, SEARCH_CYCLE);
    assert_int_equal(result.guarantee, SEARCH_PARTIAL);
    assert_int_equal(result.verdict, SEARCH_INCONCLUSIVE);
    result = searched(way == 0 ? "tnf" : "sleep", way, false, NULL);
    assert_int_equal(result.limit, SEARCH_CYCLE);
    assert_true(result.stats.stored < STATES - 1);
  }
}

/* In every order of the four actions the others cover it. */
static void test_others_cover(void **state) {
  (void)state;
  for (uint32_t k = 0; k < 256; k++) {
    const uint32_t rank[ACTIONS] = {k & 3, k >> 2 & 3, k >> 4 & 3, k >> 6 & 3};
    uint32_t seen = 0;
    for (uint32_t a = 0; a < ACTIONS; a++)
      seen |= 1u << rank[a];
    if (seen != 15)
      continue;
    struct search_result result = searched("edge-lean", 0, false, rank);
    assert_int_equal(result.stats.stored, STATES);
    assert_int_equal(result.guarantee, SEARCH_EXACT);
    result = searched("sleep", 2, false, rank);
    assert_int_equal(result.stats.stored, STATES);
    assert_int_equal(result.guarantee, SEARCH_EXACT);
  }
}

static void assert_origin(const struct origins *o, uint64_t number, uint32_t action,
                          bool of_few) {
  struct open open;
  origins_of(o, number, &open);
  assert_int_equal(open.by.action, action);
  assert_int_equal(open.by_reduced, of_few);
}

/* The ring of a queue against a plain array, with few and with very many actions, and without
 * memory. */
static void test_origins(void **state) {
  enum { ROWS = 200, ROUNDS = 400, MOST = ROWS * ROUNDS };
  static uint32_t kept[MOST];
  static bool of_few[MOST + 1];
  struct budget *budget = budget_open(0);
  uint64_t before = budget_used_all(budget), random = 1;
  (void)state;
  for (uint32_t n = 32766; n < 32769; n++) {
    struct ts_shape many = {.n_actions = n};
    struct origins o;
    struct ts_edge edge[ROWS];
    uint8_t answer[ROWS];
    struct rows rows = {.batch = {.edge = edge, .n = ROWS}, .answer = answer};
    uint64_t head = 0, end = 0;
    assert_true(origins_open(&o, &many, budget));
    for (uint32_t round = 0; round < ROUNDS; round++) {
      for (uint32_t i = 0; i < ROWS; i++) {
        uint32_t action = (uint32_t)(bits_next_random(&random) % (n + 1));
        edge[i].event.action = action == n ? TS_NONE : action;
        answer[i] = bits_next_random(&random) % 2 == 0;
        edge[i].note = bits_next_random(&random) % 2 == 0 ? OPEN_REDUCED : 3;
        of_few[end] = edge[i].note != 3;
        if (answer[i])
          kept[end++] = edge[i].event.action;
      }
      assert_true(origins_add(&o, &(struct open_range){.rows = &rows, .to = ROWS}, head));
      assert_int_equal(o.end, end);
      for (uint64_t left = bits_next_random(&random) % 190; left > 0 && head < end; left--)
        assert_origin(&o, head, kept[head], of_few[head]), head++;
    }
    for (; head < end; head++)
      assert_origin(&o, head, kept[head], of_few[head]);
    budget_fail_after(budget, 1);
    bool fits = true;
    memset(answer, STORE_NEW, ROWS);
    for (uint32_t i = 0; i < 1000 && fits; i++)
      fits = origins_add(&o, &(struct open_range){.rows = &rows, .to = ROWS}, end);
    assert_false(fits);
    budget_fail_after(budget, 0);
    origins_free(&o);
    assert_int_equal(budget_used_all(budget), before);
  }
  budget_close(budget);
}

static const struct search_reduce_options judged_soon = {.judge_at = 4096};

/* A grade that leaves out in each state what is reached all the same, or is not. */
static bool stops(bool reached, uint64_t work) {
  struct cost_model w;
  cost_model_open(&w, &judged_soon);
  for (uint64_t i = 0; i < 4096; i++) {
    if (cost_model_won(&w, POR_CLUSTER, 1))
      cost_model_note(&w, POR_CLUSTER, i, false);
    cost_model_tried(&w, POR_CLUSTER, work);
    cost_model_count(&w, false, 1);
    if (reached)
      cost_model_reached(&w, i);
  }
  return w.strategy[POR_CLUSTER].stopped;
}

/* A grade of which one of four states that it leaves out stays away, where a part of all
 * states is visited: `found` of 64 ends of walks. */
static bool stops_by_walks(uint64_t found, uint64_t work) {
  struct cost_model w;
  cost_model_open(&w, &judged_soon);
  for (uint64_t i = 0; i < 4096; i++) {
    if (cost_model_wants_walk(&w))
      cost_model_note_walk(&w, 10000 + i, w.walks < found);
    if (cost_model_won(&w, POR_CLUSTER, 1))
      cost_model_note(&w, POR_CLUSTER, i, i % 4 != 0);
    cost_model_tried(&w, POR_CLUSTER, work);
    cost_model_count(&w, i % 2 == 0, 2);
  }
  return w.strategy[POR_CLUSTER].stopped;
}

/* Whether a grade is tried in all states that leaves something out in one of `often`. */
static bool is_active(enum por_strategy grade, uint64_t often) {
  struct cost_model w;
  cost_model_open(&w, &judged_soon);
  for (uint64_t i = 0; i < 1 << 16; i++) {
    cost_model_tried(&w, grade, 1);
    if (i % often == 0)
      cost_model_won(&w, grade, 1);
  }
  return cost_model_is_active(&w, grade);
}

/* After how many times of being judged a grade has stopped, up to 20. It leaves something out
 * in one state of `often`, which stays away the first `good` times; `lost` of 64 walks miss. */
static uint32_t times_to_stop(uint32_t good, uint64_t often, uint32_t lost) {
  struct cost_model w;
  uint32_t times = 0;
  cost_model_open(&w, &judged_soon);
  while (times < 20 && !w.strategy[POR_CLUSTER].stopped) {
    if (cost_model_wants_walk(&w))
      cost_model_note_walk(&w, w.expanded, w.walks >= lost);
    if (w.expanded % often == 0 && cost_model_won(&w, POR_CLUSTER, 1))
      cost_model_note(&w, POR_CLUSTER, w.expanded, times >= good);
    cost_model_tried(&w, POR_CLUSTER, 300);
    cost_model_count(&w, true, 2);
    times += w.judged == w.expanded;
  }
  return times;
}

/* Stubborn sets that skip one of five events in each state, and a state with every fourth. */
static bool stops_stubborn_sets(uint64_t work) {
  struct cost_model w;
  cost_model_open(&w, &judged_soon);
  for (uint64_t i = 0; i < 4096; i++) {
    if (cost_model_won(&w, POR_STUBBORN, 1))
      cost_model_note(&w, POR_STUBBORN, i, i % 4 != 0);
    cost_model_tried(&w, POR_STUBBORN, work);
    cost_model_count(&w, true, 5);
  }
  return w.strategy[POR_STUBBORN].stopped;
}

static void test_worth(void **state) {
  (void)state;
  assert_true(stops_stubborn_sets(600));
  assert_false(stops_stubborn_sets(300));
  assert_int_equal(times_to_stop(0, 1, 16), 1);
  const uint64_t times = times_to_stop(1, 1, 16);
  assert_true(times >= 3 && times <= 10); /* notes of before count, but not for ever */
  assert_int_equal(times_to_stop(20, 25, 4), 1);
  assert_true(times_to_stop(20, 25, 48) > 1); /* little is left out, and cuts off much */
  assert_true(stops_by_walks(64, 500));
  assert_false(stops_by_walks(32, 500));
  assert_false(stops_by_walks(64, 120)); /* that none is missed may be luck */
  assert_true(is_active(POR_LOCAL, 64));
  assert_false(is_active(POR_LOCAL, 400));
  assert_true(is_active(POR_CLUSTER, 400));
  assert_true(is_active(POR_STUBBORN, 4));
  assert_false(is_active(POR_STUBBORN, 64));
  assert_true(stops(true, 200));
  assert_false(stops(false, 200));
  assert_false(stops(true, 10));
  assert_true(stops(false, 100000));
}

static bool fails(const struct reduction *r) {
  (void)r;
  return true;
}

/* Whichever of two has no memory left, the search ends: the one that chooses, too, beside
 * another one that needs none. */
static void test_no_memory(void **state) {
  (void)state;
  struct reduction_kind por = *named("por"), sleep = *named("sleep");
  for (uint32_t way = 0; way < 4; way++) {
    struct budget *budget = budget_open(0);
    struct ts ts = {.shape = &shape, .code = &code};
    struct search_options options = {.store.kind = store_kinds[0],
                                     .order.kind = frontier_by_name("dfs"),
                                     .reduce.kind = &por,
                                     .reduce.secondary = &sleep,
                                     .reduce.parameter = 1,
                                     .reduce.forced = true};
    struct search_result result;
    por.traits = named("por")->traits | (way & 1 ? REDUCTION_ALLOCATES : 0u);
    por.failed = way & 1 ? fails : NULL;
    sleep.failed = way & 2 ? fails : named("sleep")->failed;
    if (way < 2)
      options.reduce.secondary = named("edge-lean");
    search_run(&ts, &options, budget, &result);
    assert_true((result.limit == SEARCH_MEMORY) == (way > 0));
    search_result_free(&result);
    budget_close(budget);
  }
}

/* In a product, a strategy that the cost model rests is still tried before a later one, or else
 * a state of the system could get two different reduced sets. */
static void test_product_strategies(void **state) {
  (void)state;
  static const unsigned with_earlier[] = {0, 1, 3, 3, 7, 7, 7, 7};
  struct budget *budget = budget_open(0);
  struct ts ts = {.shape = &shape, .code = &code};
  struct search_options options = {.order.kind = frontier_by_name("dfs"),
                                   .reduce.kind = named("por")};
  struct search search = {.ts = &ts, .options = &options, .hash = hash_open(&shape, 0, budget)};
  struct rows rows;
  const struct open open = {.row = (uint8_t[64]){0}, .length = 1, .into = &rows};
  assert_true(rows_open(&rows, &shape, budget, 16));
  options.reduce.always = true;
  for (unsigned way = 0; way < 64; way++) {
    struct worker w = {.search = &search};
    options.reduce.disabled = way / 8;
    assert_true(reducer_open(&w.reducer, &shape, &options, budget));
    w.reducer.has_fixed_sets = true;
    const unsigned tries = w.reducer.cost_model.tries &= way % 8;
    rows.batch.n = 0;
    worker_fire_reduced(&w, &open, &(struct ts_event){0, 0});
    for (unsigned i = 0; i < POR_STRATEGIES; i++)
      assert_int_equal(w.reducer.cost_model.strategy[i].tried,
                       (with_earlier[tries] & ~options.reduce.disabled) >> i & 1);
    reducer_close(&w.reducer, budget);
  }
  rows_close(&rows, budget);
  hash_close(search.hash);
  budget_close(budget);
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(test_worth),
                                     cmocka_unit_test(test_diamond),
                                     cmocka_unit_test(test_origins),
                                     cmocka_unit_test(test_tnf_misses),
                                     cmocka_unit_test(test_others_cover),
                                     cmocka_unit_test(test_no_memory),
                                     cmocka_unit_test(test_product_strategies)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
