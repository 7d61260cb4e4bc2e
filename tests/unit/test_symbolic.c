/* test_symbolic.c - the symbolic engine against plain sets, on random systems.
 *
 * A state has three cells with values from -1 to 2, so a plain set is one word. Each process
 * has a few rules, which are cubes. Odd seeds collect garbage at every chance, and two
 * in three are eager.
 */
#include "search/symbolic/branching.h"
#include "search/symbolic/cycles.h"
#include "search/symbolic/economy.h"
#include "search/symbolic/one_way.h"
#include "search/symbolic/space.h"

#include "base/bits.h"

#include <stdarg.h>

#include <cmocka.h>

enum { CELLS = 3, STATES = 64, PROCESSES = 3, RULES = 3, ALL = PROCESSES, ATOMS = 3 };
#define BIT(s) (UINT64_C(1) << (s))

static struct dd_arc rule[PROCESSES][RULES][CELLS]; /* `child` is the cell, or TS_NONE */
static uint64_t next[ALL + 1][STATES], atom[ATOMS], reached, dead, seed;
static uint32_t start, verdicts[2], beyond_trimming;
static struct space space;
static struct diagrams *const d = &space.d;
static atomic_bool never;

/* ---- plain sets ---- */

static int32_t below(int32_t n) {
  return (int32_t)(bits_next_random(&seed) >> 33) % n;
}

static int32_t value_of(uint32_t s, uint32_t cell) {
  return (int32_t)(s >> 2 * cell & 3) - 1;
}

static uint64_t random_set(void) {
  const uint64_t a = bits_next_random(&seed), b = bits_next_random(&seed);
  return below(2) ? a | b : a & b;
}

static void make_rule(struct dd_arc *arc, uint32_t process) {
  for (uint32_t i = 0; i < CELLS; i++) {
    const int32_t low = below(4) - 1, high = low + below(3 - low), sets = below(2);
    const int32_t by = sets ? below(4) - 1 : below(4 - high + low) - 1 - low;
    arc[i] = below(2) ? (struct dd_arc){low, high, by, (uint32_t)sets, i}
                      : (struct dd_arc){-1, 2, .child = TS_NONE};
  }
  for (uint32_t s = 0; s < STATES; s++) {
    uint64_t to = 1;
    for (uint32_t i = 0; i < CELLS; i++) {
      const int32_t v = value_of(s, i), result = arc[i].by + (arc[i].sets ? 0 : v);
      to = v < arc[i].low || v > arc[i].high ? 0 : to << ((result + 1) << 2 * i);
    }
    next[process][s] |= to;
    next[ALL][s] |= to;
  }
}

static uint64_t step(enum direction direction, uint32_t process, uint64_t set) {
  uint64_t result = 0;
  for (uint32_t s = 0; s < STATES; s++)
    if (set & (direction == FORWARD ? BIT(s) : next[process][s]))
      result |= direction == FORWARD ? next[process][s] : BIT(s);
  return result;
}

static uint64_t reach(enum direction direction, uint64_t set, uint64_t within) {
  const uint64_t more = set | (step(direction, ALL, set) & within);
  return more == set ? set : reach(direction, more, within);
}

/* The diagram of a plain set, for level 0. Equal sets must be the same node. */
static dd diagram(uint64_t set, uint32_t level) {
  const uint32_t base = d->top;
  if (level == CELLS)
    return set & 1;
  for (int32_t v = 0; v < 4; v++)
    dd_push_edge(d, v - 1, diagram(set >> (v << 2 * level), level + 1));
  return dd_pop_set(d, level, base);
}

static uint64_t plain(dd set) {
  uint64_t result = 0;
  for (uint32_t s = 0; s < STATES; s++)
    if (set_contains(d, set, (int32_t[]){value_of(s, 0), value_of(s, 1), value_of(s, 2)}))
      result |= BIT(s);
  return result;
}

/* ---- the stepper ---- */

static enum stepper_end follow(const struct ts_stepper *s, uint32_t process, bool timeout,
                               struct stepper_path *path) {
  (void)s, (void)timeout;
  const struct dd_arc *arc = rule[process][path->choose(path, RULES)];
  for (uint32_t k = 0, i = process; k < CELLS; k++, i = (i + 1) % CELLS) {
    if (arc[i].child == TS_NONE)
      continue;
    if (!path->is_at_least(path, i, arc[i].low) || path->is_at_least(path, i, arc[i].high + 1))
      return TS_BLOCKED;
    (arc[i].sets ? path->write : path->add)(path, i, arc[i].by);
  }
  path->execute(path, process, TS_NONE);
  return TS_PASSED;
}

static struct ts_condition *condition(const struct ts_stepper *s, enum ts_condition_of of,
                                      uint32_t index, struct arena *arena) {
  return of == TS_OF_ATOM ? stepper_leaf(arena, s, index, NULL)
                          : stepper_join(arena, TS_OR, NULL);
}

static enum stepper_end test(const struct ts_stepper *s, const struct ts_condition *leaf,
                             struct stepper_path *path) {
  uint64_t set = atom[leaf->index];
  for (uint32_t i = 0; i < s->shape->n_slots; i++)
    set >>= (path->read(path, i) + 1) << 2 * i;
  return set & 1 ? TS_PASSED : TS_BLOCKED;
}

/* ---- steps for dd_run() ---- */

#define assert_set(set, expected) assert_int_equal(set, diagram(expected, 0))

static dd relation_of(uint32_t process) {
  struct dd_relations *r = &space.learner.relations;
  const uint32_t target = relations_append(d, r, 1);
  for (uint32_t k = 0; k < RULES; k++) {
    struct dd_arc literal[CELLS];
    uint32_t n = 0;
    for (uint32_t i = 0; i < CELLS; i++)
      if (rule[process][k][i].child != TS_NONE)
        literal[n++] = rule[process][k][i];
    relations_add(d, r, target, literal, n);
  }
  relations_update(d, r);
  return r->at[target];
}

static void operations(void *unused) {
  (void)unused;
  const uint64_t x = atom[0], y = atom[1], accepted = step(BACKWARD, 0, UINT64_MAX);
  const dd a = diagram(x, 0), b = diagram(y, 0), p = relation_of(0), q = relation_of(1);
  const dd all = relation_union(d, relation_union(d, p, q), relation_of(2));
  assert_set(set_union(d, a, b), x | y);
  assert_set(set_minus(d, a, b), x & ~y);
  assert_set(set_intersection(d, a, b), x & y);
  assert_set(set_accepted(d, a, p), x & accepted);
  assert_set(set_without(d, a, p), x & ~accepted);
  assert_set(set_within(d, a, q, p), x & step(BACKWARD, 1, UINT64_MAX) & ~accepted);
  assert_set(set_image(d, a, all), step(FORWARD, ALL, x));
  assert_set(set_step(d, FORWARD, a, b, all), step(FORWARD, ALL, x) & y);
  assert_set(set_step(d, BACKWARD, b, a, all), step(BACKWARD, ALL, y) & x);
  assert_set(set_unrelated(d, a, b, all), x & ~step(BACKWARD, ALL, y));
  assert_true(x == 0 || set_meets(d, 0, a, p) == ((x & accepted) != 0));
  for (uint64_t work = 0; work < 1000; work = 4 * work + 1) {
    dd gap;
    if (relation_minus(d, all, p, work, &gap))
      assert_set(set_accepted(d, a, gap), x & ~dead & ~accepted);
    else
      assert_true(work < 300);
  }
  int32_t from[CELLS];
  const uint64_t sources = x & step(BACKWARD, ALL, BIT(start));
  assert_int_equal(set_find_predecessor(d, 0, a, all, space.learner.initial, from, ++d->stamp),
                   sources != 0);
  assert_true(sources == 0 || (sources & plain(set_of_state(d, from))));
}

/* The layers outlive a step that is repeated. */
static void swap_levels(void *layers) {
  struct layers *s = layers;
  const uint64_t set = (atom[0] & atom[1]) | BIT(start);
  uint64_t swapped = 0;
  for (uint32_t i = 0; i < STATES; i++)
    swapped |= (set >> i & 1) << ((i & 48) | (i & 3) << 2 | (i >> 2 & 3));
  layers_free(s, d->budget);
  assert_true(layers_copy(s, d, diagram(set, 0), space.learner.cell, 1, UINT64_MAX));
  assert_false(layers_swap(s, d, &s->at[0], &s->at[1], d->work));
  assert_set(layers_build(s, d), set);
  layer_assign(d, &s->at[CELLS], &s->at[0]);
  layer_assign(d, &s->at[0], &s->at[1]);
  assert_true(layers_swap(s, d, &s->at[CELLS], &s->at[0], UINT64_MAX));
  layer_assign(d, &s->at[1], &s->at[CELLS]);
  assert_set(layers_build(s, d), swapped);
  layers_free(s, d->budget);
}

/* A random formula of CTL, and the states in which it holds. */
static struct ts_condition *formula(uint32_t depth, uint64_t *holds) {
  if (depth == 0) {
    const uint32_t i = (uint32_t)below(ATOMS);
    *holds = atom[i];
    return stepper_leaf(d->arena, NULL, i, NULL);
  }
  const enum ts_condition_kind kinds[] = {TS_NOT, TS_NEXT,  TS_AND,
                                          TS_OR,  TS_UNTIL, TS_ALL_UNTIL};
  const int32_t k = below(6);
  uint64_t a, b = 0;
  struct ts_condition *operand = formula(depth - 1, &a);
  operand->next = k < 2 ? NULL : formula(depth - 1, &b);
  uint64_t always = b;
  for (uint64_t before = 0; always != before;
       always |= a & ~dead & ~step(BACKWARD, ALL, ~always))
    before = always;
  *holds =
      (uint64_t[]){~a, step(BACKWARD, ALL, a), a & b, a | b, reach(BACKWARD, b, a), always}[k];
  return stepper_join(d->arena, kinds[k], operand);
}

static void branching(void *graph) {
  graph_open(graph);
  for (uint32_t depth = 1; depth <= 3; depth++) {
    uint64_t holds;
    const struct ts_condition *c = formula(depth, &holds);
    assert_int_equal(plain(branching_select(graph, space.route.initial, c)),
                     holds & BIT(start));
    assert_int_equal(plain(branching_select(graph, space.reached, c)), holds & reached);
  }
}

/* Whether a fair run stays in the set and meets atoms 1 and 2 for ever. Dead states repeat. */
static bool has_cycle(uint64_t set, enum search_fairness fairness) {
  if (set == 0)
    return false;
  const uint64_t scc = reach(FORWARD, set & -set, set) & reach(BACKWARD, set & -set, set);
  uint64_t unfair = 0;
  for (uint32_t p = 0; p < PROCESSES && fairness != SEARCH_UNFAIR; p++) {
    const uint64_t enabled = scc & step(BACKWARD, p, UINT64_MAX);
    if (!(scc & step(FORWARD, p, scc)) && (fairness == SEARCH_STRONG || enabled == scc))
      unfair |= enabled;
  }
  return (!unfair && (scc & atom[1]) && (scc & atom[2]) &&
          (scc & (dead | step(FORWARD, ALL, scc)))) ||
         has_cycle(set & ~(unfair ? unfair : scc), fairness);
}

static void cycles(void *graph) {
  static const struct claim_cube cube[] = {{0, 0}, {1, 0}, {1 | 2, 0}, {1 | 4, 0}};
  static const struct claim_edge edge[] = {{0, 0, 0, cube, 1, 0, 0},
                                           {0, 1, 0, cube, 1, 0, 0},
                                           {1, 1, 0, cube + 1, 1, 0, 0},
                                           {1, 1, 1, cube + 2, 1, 0, 0},
                                           {1, 1, 2, cube + 3, 1, 0, 0}};
  const struct claim claim = {.n_states = 2,
                              .n_marks = 2,
                              .edge = edge,
                              .first = (uint32_t[]){0, 2, 5},
                              .n_atoms = ATOMS,
                              .has_cycles = true};
  graph_open(graph);
  for (enum search_fairness f = SEARCH_UNFAIR; f <= SEARCH_STRONG; f++) {
    struct pair_sets pairs = {graph, &claim, f,
                              .progress = products_take(&space.products, graph, &claim, f)};
    const bool expected = has_cycle(reached & atom[0], f);
    pairs_explore(&pairs);
    assert_int_equal(cycles_find(&pairs) != NULL, expected);
    verdicts[expected]++;
  }
  const struct symbolic_question question = {SYMBOLIC_CLAIM, .claim = &claim};
  const struct symbolic_options asked = {&question, 1, .fairness = SEARCH_STRONG};
  static atomic_bool is_withdrawn = true;
  products_prune(&space.products, &asked, &never);
  assert_true(space.products.first != NULL && space.products.first->next == NULL);
  struct products rest = space.products;
  products_prune(&rest, &asked, &is_withdrawn);
  assert_null(rest.first);
}

static void make_set(void *set) {
  space.failing = diagram(*(const uint64_t *)set, 0);
}

/* Every single state on a cycle must remain, and none that plain trimming removes. */
static void one_way(void *graph) {
  for (uint32_t i = 0; i < 8; i++) {
    uint64_t set = reached & (i == 0 ? UINT64_MAX : random_set()), trimmed = set;
    dd_call(d, make_set, &set);
    const uint64_t left =
        plain(one_way_trim(graph, space.failing, space.products.first->one_way));
    for (uint32_t s = 0; s < STATES; s++) {
      const uint64_t again = dead | reach(FORWARD, next[ALL][s] & set, set);
      assert_int_equal(BIT(s) & set & again & ~left, 0);
      trimmed &= step(BACKWARD, ALL, trimmed);
    }
    assert_int_equal(left & ~trimmed & ~(set & dead), 0);
    beyond_trimming += (trimmed & ~left) != 0;
  }
}

/* ---- tests ---- */

/* Saturation pauses often, and must never lose a state or have one too many. */
static void saturate(void) {
  for (uint64_t before = BIT(start); !space_is_complete(&space);
       before = plain(space.reached)) {
    assert_int_equal(space_continue(&space, d->work + 300), DD_FINE);
    assert_int_equal(space_count(&space), DD_FINE);
    assert_int_equal((plain(space.reached) | before) & reached, plain(space.reached));
  }
  assert_int_equal(space_conclude(&space), DD_FINE);
  assert_int_equal(plain(space.reached), reached);
  assert_int_equal(space.count.states, bits_count(reached));
  assert_int_equal(plain(space.deadlocks), reached & dead);
  assert_int_equal(d->collections > 0, d->collects_always);
}

/* At any poll, a copy of the space must go on to the same set. A truncated one is malformed. */
static void finish_copy(void *unopened) {
  d->next_poll = d->work + 1 + (uint64_t)below(100);
  struct archive stored = {d, space_archive, .context = &space};
  struct record_blob blob = archive_store(&stored, 0, d->budget), read = blob;
  struct space copy = *(const struct space *)unopened;
  struct archive loaded = {&copy.d, space_archive, .context = &copy};
  const bool is_whole = below(8) > 0;
  read.bytes = is_whole ? blob.bytes : (uint32_t)below((int32_t)blob.bytes);
  copy.d.collects_always = false;
  assert_int_equal(space_open(&copy), DD_FINE);
  assert_int_equal(archive_load(&loaded, 0, &read), is_whole ? DD_FINE : DD_CANCELLED);
  if (is_whole) {
    assert_int_equal(space_continue(&copy, UINT32_MAX), DD_FINE);
    assert_int_equal(space_count(&copy), DD_FINE);
    assert_int_equal(space_conclude(&copy), DD_FINE);
    assert_int_equal(copy.count.states, bits_count(reached));
    assert_int_equal(copy.n_deadlocks, bits_count(reached & dead));
  }
  space_close(&copy);
  record_blob_free(&blob);
}

static void random_systems(void **state) {
  (void)state;
  const struct ts_mover mover[] = {{.component = 0}, {.component = 1}, {.component = 2}};
  const struct ts_action action[] = {{1, mover}, {1, mover + 1}, {1, mover + 2}};
  const struct ts_shape shape = {
      .n_slots = CELLS, .n_components = PROCESSES, .n_atoms = ATOMS, .action = action};
  const struct ts ts = {.shape = &shape};
  const struct ts_stepper stepper = {
      &shape, NULL, PROCESSES, .follow = follow, .condition = condition, .test = test};
  const struct symbolic_question question = {.kind = SYMBOLIC_CLAIM};
  const struct symbolic_options options = {&question, 1, .fairness = SEARCH_WEAK};
  struct budget *budget = budget_open(0);
  for (uint32_t n = 0; n < 700; n++) {
    seed = n;
    memset(next, 0, sizeof next);
    for (uint32_t i = 0; i < PROCESSES * RULES; i++)
      make_rule(rule[i / RULES][i % RULES], i / RULES);
    for (uint32_t i = 0; i < ATOMS; i++)
      atom[i] = random_set();
    start = (uint32_t)below(STATES);
    reached = reach(FORWARD, BIT(start), UINT64_MAX);
    dead = ~step(BACKWARD, ALL, UINT64_MAX);
    const int32_t initial[] = {value_of(start, 0), value_of(start, 1), value_of(start, 2), 0};
    space = (struct space){
        &ts, &options,
        .d = {budget, CELLS, DD_MAX, &never, .collects_always = n % 2, .is_eager = n % 3 > 0},
        .learner = {.stepper = &stepper,
                    .initial = initial,
                    .cell = (uint32_t[]){0, 1, 2},
                    .usage = (struct cell_usage[CELLS + 1]){{0}}}};
    struct space unopened = space;
    assert_int_equal(space_open(&space), DD_FINE);
    space.graph.arena = d->arena;
    const bool is_copied =
        n >= 600 && n % 2 == 0; /* operations() adds relations that no stage has */
    assert_true(is_copied || dd_run(d, operations, NULL) == DD_FINE);
    assert_int_equal(dd_run(d, swap_levels, &(struct layers){0}), DD_FINE);
    d->poll = is_copied ? finish_copy : NULL;
    d->poller = &unopened;
    d->next_poll = 0;
    saturate();
    d->poll = NULL;
    assert_int_equal(dd_run(d, branching, &space.graph), DD_FINE);
    assert_int_equal(dd_run(d, cycles, &space.graph), DD_FINE);
    assert_int_equal(dd_run(d, one_way, &space.graph), DD_FINE);
    space_close(&space);
    space = (struct space){0};
    assert_int_equal(budget_used(budget, BUDGET_STORE), 0);
  }
  budget_close(budget);
  assert_true(verdicts[false] > 400 && verdicts[true] > 400);
  assert_true(beyond_trimming > 100);
}

/* 10^n_levels states, and as many nodes of garbage as of the set. */
static void count_powers(void *set) {
  dd *node = set;
  *node = DD_FULL;
  for (uint32_t level = d->n_levels; level-- > 0;) {
    dd_node(d, DD_SET, level, &(struct dd_edge){1, *node}, 1);
    for (int32_t v = 0; v < 10; v++)
      dd_push_edge(d, v, *node);
    *node = dd_pop_set(d, level, 0);
  }
  d->collects_always = true;
  dd_tidy(d);
  assert_true(count_states(d, *node, &space.count));
}

static void keep(void *set) {
  dd_root(d, DD_SET, set);
}

/* It outgrows the first heap, its table and a word. */
static void large_set(void **state) {
  (void)state;
  space = (struct space){
      .d = {budget_open(0), 1000, DD_MAX, &never, .roots = keep, &space.reached}};
  assert_true(dd_open(d));
  assert_int_equal(dd_run(d, count_powers, &space.reached), DD_FINE);
  assert_int_equal(d->made, 2000);
  assert_int_equal(d->heap[DD_SET].n_nodes, 1000);
  assert_int_equal(space.count.states, UINT64_MAX);
  char digits[1002] = "1";
  memset(digits + 1, '0', 1000);
  assert_string_equal(space.count.digits, digits);
  count_free(d->budget, &space.count);
  dd_close(d);
  budget_close(d->budget);
}

static void fill_memory(void *set) {
  for (dd *node = set; d->made < DD_MAX; d->has_advanced = true)
    *node = dd_set(d, DD_MAX - 1 - (uint32_t)d->made, &(struct dd_edge){1, *node}, 1);
}

static uint64_t count_fitting(uint64_t bytes, bool has_signatures) {
  static const bool is_key[DD_MAX];
  struct budget *whole = budget_open(0);
  space = (struct space){
      .d = {budget_share(whole, bytes), DD_MAX, DD_MAX, &never, .roots = keep, &space.reached},
      .reached = DD_FULL};
  assert_true(dd_open(d));
  if (has_signatures)
    dd_use_signatures(d, is_key);
  assert_int_equal(d->is_key != NULL, has_signatures);
  assert_int_equal(dd_run(d, fill_memory, &space.reached), DD_NO_MEMORY);
  dd_close(d);
  budget_close(d->budget);
  budget_close(whole);
  return d->made;
}

static void signatures_yield_their_memory(void **state) {
  (void)state;
  for (uint64_t bytes = 400000; bytes < 1600000; bytes += 50000)
    assert_int_equal(count_fitting(bytes, true), count_fitting(bytes, false));
}

static void garbage_yields_its_memory(void **state) {
  (void)state;
  space = (struct space){
      .d = {budget_open(0), DD_MAX, DD_MAX, &never, .roots = keep, &space.reached},
      .reached = DD_FULL};
  assert_true(dd_open(d));
  assert_int_equal(dd_run(d, fill_memory, &space.reached), DD_FINE);
  const uint64_t before = budget_used(d->budget, BUDGET_STORE);
  while (dd_level(d, DD_SET, space.reached) < DD_MAX - 100)
    space.reached = dd_edges(d, space.reached)->child;
  assert_int_equal(dd_shrink(d), DD_FINE);
  assert_true(budget_used(d->budget, BUDGET_STORE) < before / 10);
  assert_int_equal(d->heap[DD_SET].n_nodes, 100);
  assert_null(dd_check(d));
  dd_close(d);
  assert_int_equal(budget_used(d->budget, BUDGET_STORE), 0);
  budget_close(d->budget);
}

/* Racer 0 is idle, and racer 1 has yet to load its snapshot. */
static void extras_yield_to_another_search(void **state) {
  (void)state;
  static const bool is_key[1];
  struct budget *whole = budget_open(1 << 30);
  struct record_blob blob[SYMBOLIC_SNAPSHOTS] = {record_blob_make(whole, 9),
                                                 record_blob_make(whole, 9)};
  const struct symbolic_options options = {.snapshots = blob, .saves = true};
  struct race r = {.options = &options, .budget = budget_share(whole, 1 << 29)};
  for (struct racer *x = r.racer; x < r.racer + RACERS; x++)
    x->race = &r;
  space = (struct space){.d = {r.budget, 1, DD_MAX, .stop = &never}, .saturation.depth = 1};
  r.racer->space = &space;
  r.racer->state = RACER_SEARCHING;
  assert_true(dd_open(d));
  dd_use_signatures(d, is_key);
  economy_update(&r, NULL);
  assert_true(d->is_key != NULL && blob[0].at != NULL);
  assert_true(budget_claim(whole, BUDGET_OPEN, 1 << 29));
  economy_update(&r, NULL);
  assert_true(d->is_key == NULL && blob[0].at == NULL && blob[1].at != NULL);
  assert_true(economy_relieve(r.racer));
  assert_null(blob[1].at);
  assert_false(economy_relieve(r.racer));
  dd_close(d);
  budget_close(r.budget);
  budget_close(whole);
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(random_systems),
                                     cmocka_unit_test(large_set),
                                     cmocka_unit_test(garbage_yields_its_memory),
                                     cmocka_unit_test(extras_yield_to_another_search),
                                     cmocka_unit_test(signatures_yield_their_memory)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
