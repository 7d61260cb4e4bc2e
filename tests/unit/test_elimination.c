/* test_elimination.c - the search for fair cycles in a log of arcs, against the definition. */
#include "search/cycles/elimination.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

/* The scale gives the graphs several blocks, and puts their tapes on disk. The goals lie in two
 * words. */
enum { MOST = 200, MOST_ARCS = 3, WORDS = 2, GOALS = 4, SCALE = 10000 };
static const uint32_t goal_bit[GOALS] = {0, 1, 63, 70};

struct world {
  struct budget *budget;
  struct disk disk;
  struct arc_log *log;
  struct elimination *check;
  uint32_t scale;
};

/* Sets of goals are masks of goal_bit. */
struct small_graph {
  uint32_t n;
  struct {
    uint32_t due, met, n_arcs, to[MOST_ARCS], arc_met[MOST_ARCS];
  } node[MOST];
};

static void open_log(struct world *w) {
  w->log = calloc(1, sizeof *w->log);
  assert_true(tapes_open(&w->log->blocks, w->budget, &w->disk, w->scale));
  arc_log_init(w->log, WORDS);
}

static void close_log(struct world *w) {
  elimination_close(w->check);
  arc_log_close(w->log);
  free(w->log);
}

static void open_world(struct world *w, uint32_t scale) {
  *w = (struct world){
      .budget = budget_open(1 << 30), .disk.folder = disk_default_folder(), .scale = scale};
  open_log(w);
}

static void close_world(struct world *w) {
  close_log(w);
  assert_int_equal(w->disk.used + budget_used(w->budget, BUDGET_STORE), 0);
  budget_close(w->budget);
}

static struct arc_name name_of(uint64_t node) {
  const uint64_t hash = bits_seed(node);
  return (struct arc_name){hash, (uint32_t)(hash % ARC_BUCKETS)};
}

static void spread(uint32_t mask, uint64_t *goals) {
  goals[0] = goals[1] = 0;
  for (uint32_t g = 0; g < GOALS; g++)
    if (mask >> g & 1)
      bits_set(goals, goal_bit[g]);
}

static void add_arc(struct world *w, uint32_t to, uint32_t met) {
  uint64_t goals[WORDS];
  spread(met, goals);
  arc_log_add_arc(w->log, name_of(to), goals);
}

static void add_node(struct world *w, uint32_t node, uint32_t due, uint32_t met) {
  uint64_t goals[2][WORDS];
  spread(due, goals[0]);
  spread(met, goals[1]);
  arc_log_add_node(w->log, name_of(node), 3 * (uint64_t)node, goals[0], goals[1]);
}

static void save_and_load(struct world *w) {
  char *text = NULL;
  size_t bytes = 0;
  struct sink *sink = sink_open(w->budget);
  FILE *file = open_memstream(&text, &bytes);
  sink_write_stream(sink, file, "memory");
  assert_true(arc_log_serialize(w->log, sink) && elimination_serialize(w->check, sink));
  assert_true(sink_commit(sink));
  fclose(file);
  close_log(w);
  open_log(w);
  file = fmemopen(text, bytes, "r");
  sink_read_stream(sink, file, "memory");
  assert_true(arc_log_serialize(w->log, sink));
  w->check = elimination_open(w->log, w->scale);
  assert_true(elimination_serialize(w->check, sink) && sink_commit(sink));
  fclose(file);
  free(text);
  sink_close(sink);
}

/* Returns the cost. With `saved`, the check is saved and loaded twice in each stage. */
static uint64_t eliminate(struct world *w, uint32_t *saved) {
  uint64_t cost = 0, stage = UINT64_MAX, steps = 0;
  w->check = elimination_open(w->log, w->scale);
  while (elimination_step(w->check)) {
    cost += w->check->blocks.cost;
    w->check->blocks.cost = 0;
    steps = w->check->stage == stage ? steps + 1 : 0;
    stage = w->check->stage;
    if (saved != NULL && steps % ARC_BUCKETS == 1) {
      *saved |= 1u << stage;
      save_and_load(w);
    }
  }
  assert_true(elimination_is_sound(w->check));
  return cost;
}

/* ---- random graphs ---- */

static uint32_t some_goals(uint64_t *random, uint32_t one_in) {
  uint32_t mask = 0;
  for (uint32_t g = 0; g < GOALS; g++)
    mask |= (uint32_t)(bits_next_random(random) % one_in == 0) << g;
  return mask;
}

/* Arcs are short, so there are many components. Some lead beyond the graph. */
static void make_graph(struct small_graph *g, uint64_t random) {
  const uint32_t always = some_goals(&random, 2) | 1, rarity = 2 + (uint32_t)(random % 23);
  const uint32_t back = 1 + (uint32_t)(random % 4), span = back + 2 + (uint32_t)(random % 5);
  g->n = 1 + (uint32_t)(bits_next_random(&random) % MOST);
  for (uint32_t i = 0; i < g->n; i++) {
    g->node[i].due = always | some_goals(&random, 3);
    g->node[i].met = some_goals(&random, 2 * rarity);
    g->node[i].n_arcs = 1 + (uint32_t)(bits_next_random(&random) % MOST_ARCS);
    for (uint32_t a = 0; a < g->node[i].n_arcs; a++) {
      g->node[i].to[a] = i + (uint32_t)(bits_next_random(&random) % span) - back;
      g->node[i].arc_met[a] = some_goals(&random, rarity);
    }
  }
}

static void find_paths(const struct small_graph *g, const bool *is_in, bool path[MOST][MOST]) {
  memset(path, 0, sizeof(bool[MOST][MOST]));
  for (uint32_t i = 0; i < g->n; i++)
    for (uint32_t a = 0; a < g->node[i].n_arcs && is_in[i]; a++)
      if (g->node[i].to[a] < g->n)
        path[i][g->node[i].to[a]] = true;
  for (uint32_t k = 0; k < g->n; k++)
    for (uint32_t i = 0; i < g->n; i++)
      for (uint32_t j = 0; path[i][k] && j < g->n; j++)
        path[i][j] |= path[k][j];
}

/* Removes the nodes that make a goal due which their component lacks, until none does. */
static bool has_fair_cycle(const struct small_graph *g) {
  static bool path[MOST][MOST];
  bool is_in[MOST], has_changed = true, has_any = false;
  memset(is_in, true, sizeof is_in);
  while (has_changed) {
    find_paths(g, is_in, path);
    has_changed = has_any = false;
    for (uint32_t i = 0; i < g->n; i++) {
      uint32_t met = 0;
      for (uint32_t j = 0; j < g->n; j++)
        for (uint32_t a = 0; path[i][j] && path[j][i] && a < g->node[j].n_arcs; a++)
          if (g->node[j].to[a] < g->n && path[g->node[j].to[a]][i])
            met |= g->node[j].met | g->node[j].arc_met[a];
      has_changed |= is_in[i] && (g->node[i].due & ~met) != 0;
      is_in[i] &= (g->node[i].due & ~met) == 0;
      has_any |= is_in[i];
    }
  }
  return has_any;
}

static void expect_fair_cycle(struct world *w, const struct small_graph *g) {
  struct tape_reader *r = &w->check->graph.reader;
  uint32_t at = (uint32_t)w->check->start, due = 0, met = 0;
  assert_int_equal(arc_log_state(w->log, at), 3 * at);
  for (tape_rewind(r, &w->check->tour); tape_has_more(r);) {
    struct logged_arc arc = {0};
    uint64_t goals[WORDS];
    uint32_t a = 0;
    tape_take(r, &arc, arc_bytes(&w->check->graph));
    assert_int_equal(arc.from, at);
    for (;; a++) {
      assert_true(a < g->node[at].n_arcs);
      spread(g->node[at].met | g->node[at].arc_met[a], goals);
      if (g->node[at].to[a] == arc.to && memcmp(goals, arc.met, sizeof goals) == 0)
        break;
    }
    due |= g->node[at].due;
    met |= g->node[at].met | g->node[at].arc_met[a];
    at = arc.to;
  }
  assert_true(at == w->check->start && due != 0 && (due & ~met) == 0);
}

static void test_random_graphs_get_the_answer_of_the_definition(void **state) {
  (void)state;
  enum { GRAPHS = 300 };
  static struct small_graph g;
  uint32_t n_cyclic = 0, saved = 0;
  for (uint64_t seed = 1; seed <= GRAPHS; seed++) {
    struct world w;
    open_world(&w, SCALE);
    make_graph(&g, bits_seed(seed));
    for (uint32_t i = 0; i < g.n; i++) {
      for (uint32_t a = 0; a < g.node[i].n_arcs; a++)
        add_arc(&w, g.node[i].to[a], g.node[i].arc_met[a]);
      add_node(&w, i, g.node[i].due, g.node[i].met);
    }
    eliminate(&w, seed % 10 == 0 ? &saved : NULL);
    assert_int_equal(w.check->stage == ELIMINATION_CYCLE, has_fair_cycle(&g));
    assert_int_equal(w.check->join.n_twins, 0);
    if (w.check->stage == ELIMINATION_CYCLE) {
      expect_fair_cycle(&w, &g);
      n_cyclic++;
    }
    close_world(&w);
  }
  assert_true(n_cyclic >= GRAPHS / 4 && n_cyclic <= GRAPHS * 3 / 4);
  assert_int_equal(saved, (1u << ELIMINATION_NO_CYCLE) - 1);
}

/* ---- long chains ---- */

enum chain {
  UNFAIR_LOOPS, /* each link has a loop without the goal, and the way on meets it */
  LAST_LOOP,    /* only the last link has a loop, and every other arc meets the goal */
  COUNTDOWN     /* likewise, but the arcs lead to earlier nodes, after one from the first */
};

static uint64_t cost_of_chain(enum chain kind, uint32_t n) {
  struct world w;
  open_world(&w, 1);
  for (uint32_t i = 0; i < n; i++) {
    if (kind == UNFAIR_LOOPS)
      add_arc(&w, i, 0);
    if (kind == COUNTDOWN)
      add_arc(&w, i == 0 ? n - 1 : MAX_OF(i - 1, 1u), i % 2);
    else
      add_arc(&w, kind == LAST_LOOP ? MIN_OF(i + 1, n - 1) : i + 1,
              kind == UNFAIR_LOOPS || i % 2);
    add_node(&w, i, 1, 0);
  }
  const uint64_t cost = eliminate(&w, NULL);
  assert_int_equal(w.check->stage,
                   kind == UNFAIR_LOOPS ? ELIMINATION_NO_CYCLE : ELIMINATION_CYCLE);
  close_world(&w);
  return cost;
}

static void test_chains_are_not_quadratic(void **state) {
  (void)state;
  for (enum chain kind = UNFAIR_LOOPS; kind <= COUNTDOWN; kind++) {
    const uint64_t cost = cost_of_chain(kind, 16 << 10);
    assert_true(cost > 0 && cost <= cost_of_chain(kind, 1 << 10) * 16 * 4);
  }
}

/* Each rung has a goal that is due only there, and met by the step up. The top has none, so the
 * rungs go one by one. The goals are scattered, so that no fixed order of them suits. */
static uint64_t cost_of_ladder(uint32_t rungs) {
  enum { STRIDE = 37, WIDTH = 16 };
  struct world w;
  open_world(&w, 1);
  for (uint32_t i = 0; i < rungs * WIDTH; i++) {
    const uint32_t rung = i / WIDTH;
    const uint64_t none[WORDS] = {0};
    uint64_t own[WORDS] = {0};
    bits_set(own, rung * STRIDE % (64 * WORDS));
    arc_log_add_arc(w.log, name_of(rung * WIDTH + (i + 1) % WIDTH), none);
    if (rung > 0)
      arc_log_add_arc(w.log, name_of(i - WIDTH), none);
    if (rung + 1 < rungs)
      arc_log_add_arc(w.log, name_of(i + WIDTH), own);
    arc_log_add_node(w.log, name_of(i), i, own, none);
  }
  const uint64_t cost = eliminate(&w, NULL);
  assert_int_equal(w.check->stage, ELIMINATION_NO_CYCLE);
  close_world(&w);
  return cost;
}

static void test_a_ladder_of_goals_is_not_cubic(void **state) {
  (void)state;
  assert_true(cost_of_ladder(128) <= cost_of_ladder(16) * 8 * 8 * 3 / 2);
}

static void test_the_join_notices_twins_and_missing_nodes(void **state) {
  (void)state;
  struct world w;
  open_world(&w, 1);
  add_arc(&w, 1, 0);
  add_arc(&w, 2, 0);
  add_node(&w, 0, 1, 0);
  add_node(&w, 1, 1, 0);
  add_node(&w, 1, 1, 0);
  eliminate(&w, NULL);
  assert_int_equal(w.check->join.n_twins, 1);
  assert_int_equal(w.check->join.n_missing, 1);
  close_world(&w);
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmocka_unit_test(test_random_graphs_get_the_answer_of_the_definition),
      cmocka_unit_test(test_chains_are_not_quadratic),
      cmocka_unit_test(test_a_ladder_of_goals_is_not_cubic),
      cmocka_unit_test(test_the_join_notices_twins_and_missing_nodes)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
