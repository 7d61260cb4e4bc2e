/* elimination.c - see elimination.h. src/search/PROOFS.md has the argument.
 *
 * The set begins as all nodes. Two rules then remove nodes until nothing changes: those without
 * a successor, and those that cannot reach a goal which is due in them. Every terminal
 * component of what remains has a fair accepting cycle.
 *
 * A chain of components would lose only its last one in each round. So arcs from the nodes that
 * reach some random *pivots* to other nodes are cut, since they are on no cycle. The pieces of
 * the chain then shrink side by side.
 *
 * With strong fairness, the removal for one goal may be all that the next one needs. So after
 * small removals, the goals that the deleted arcs have met are examined first.
 *
 * A *tour* goes from a node to each goal in turn, and then back. If it cannot return, the set
 * shrinks to what its end reaches, and another tour begins.
 */
#include "search/cycles/elimination.h"

/* Cuts begin after so many removals that each took less than this fraction of the set. */
enum { SMALL_REMOVALS = 4, SMALL_PART = 8 };
/* The graph is written anew when the set has shrunk to this fraction of it. */
enum { SPARSE_PART = 3 };

/* ---- the sets ---- */

static size_t set_words(const struct elimination *e) {
  return arc_graph_set_bytes(&e->graph) / sizeof *e->graph.set;
}

static uint64_t count(const struct elimination *e, const uint64_t *set) {
  uint64_t n = 0;
  for (size_t i = 0, words = set_words(e); i < words; i++)
    n += bits_count(set[i]);
  return n;
}

/* Counts the set, and unmarks its nodes. Returns how many it has lost. */
static uint64_t recount(struct elimination *e) {
  const uint64_t before = e->size;
  e->size = count(e, e->graph.set);
  memset(e->graph.marked, 0, arc_graph_set_bytes(&e->graph));
  return before - e->size;
}

static void keep_marked(struct elimination *e) {
  memcpy(e->graph.set, e->graph.marked, arc_graph_set_bytes(&e->graph));
}

/* Marks one node in each run of `gap` nodes of the set: a random one, or else the first.
 * Returns the last of them. */
static uint64_t mark_some(struct elimination *e, uint64_t gap, bool is_random) {
  uint64_t rank = 0, chosen = 0, last = ARC_NONE;
  gap = MAX_OF(gap, 1u);
  for (size_t i = 0, words = set_words(e); i < words; i++)
    for (uint64_t rest = e->graph.set[i]; rest != 0; rest &= rest - 1, rank++) {
      if (rank == gap)
        rank = 0;
      if (rank == 0 && is_random)
        chosen = bits_next_random(&e->random) % gap;
      if (rank == chosen)
        bits_set(e->graph.marked, last = i * 64 + (uint64_t)__builtin_ctzll(rest));
    }
  return last;
}

static void begin(struct elimination *e, enum elimination_stage stage, enum sweep_rule rule,
                  uint64_t goal) {
  const bool returns = stage == ELIMINATION_RETURNING;
  e->stage = stage;
  if (rule == SWEEP_CUT)
    e->written = e->size;
  arc_graph_begin_sweep(&e->graph, rule, goal, returns ? e->start : ARC_NONE,
                        returns || stage == ELIMINATION_TOURING ? e->end : ARC_NONE);
}

/* Whether a cycle may lack this goal although it is due. */
static bool matters(const struct elimination *e, uint64_t goal) {
  const struct arc_summary *sum = &e->join.log->summary;
  return bits_test(sum->due_somewhere, goal) && !bits_test(sum->met_everywhere, goal);
}

static bool is_always_due(const struct elimination *e, uint64_t goal) {
  return bits_test(e->join.log->summary.due_everywhere, goal);
}

/* ---- tours ---- */

/* Begins the leg to the first missing goal from `goal` on, or the one back to the start. */
static void begin_leg(struct elimination *e, uint64_t goal) {
  const uint64_t n_goals = 64 * (uint64_t)e->graph.words;
  while (goal < n_goals && (!matters(e, goal) || bits_test(e->met, goal)))
    goal++;
  e->goal = goal;
  recount(e);
  if (goal < n_goals)
    begin(e, ELIMINATION_TOURING, SWEEP_REACH, goal);
  else if (e->end == e->start && tape_size(&e->tour) > 0)
    e->stage = ELIMINATION_CYCLE;
  else
    begin(e, ELIMINATION_RETURNING, SWEEP_REACH, ARC_NONE);
}

/* The first node has the shortest stem. But from a random one, at most half of the set is
 * expected to be reachable outside its component, so these alternate. */
static void begin_tour(struct elimination *e) {
  e->start = e->end = mark_some(e, e->size, e->tours++ % 2 == 1);
  memset(e->met, 0, sizeof e->met);
  tape_free(&e->tour);
  begin_leg(e, 0);
}

/* A goal that cannot be reached is due neither here nor anywhere further on. */
static void end_leg(struct elimination *e) {
  const bool has_arrived = bits_test(e->graph.marked, e->end);
  if (has_arrived)
    e->end = arc_graph_path(&e->graph, &e->tour, e->met);
  if (has_arrived || e->stage == ELIMINATION_TOURING) {
    begin_leg(e, e->goal + 1);
    return;
  }
  recount(e);
  bits_set(e->graph.marked, e->end);
  begin(e, ELIMINATION_DESCENDING, SWEEP_FOLLOW, ARC_NONE);
}

/* The start is marked only if the tour was empty, and no remaining node leads to it. */
static void end_descent(struct elimination *e) {
  keep_marked(e);
  bits_clear(e->graph.set, e->start);
  recount(e);
  assert(e->size > 0);
  begin_tour(e);
}

/* ---- the fixed point ---- */

/* Goes to the next goal that has lost an arc, if there is one. Those that are always due are
 * left out, since most arcs meet them. */
static bool take_lost_goal(struct elimination *e, uint64_t n_goals) {
  for (uint64_t i = 1; i <= n_goals; i++) {
    const uint64_t goal = (e->goal + i) % n_goals;
    if (bits_test(e->graph.lost, goal) && matters(e, goal) && !is_always_due(e, goal)) {
      bits_clear(e->graph.lost, e->goal = goal);
      return true;
    }
  }
  return false;
}

/* The fixed point needs a whole round of the goals, which begins after the lost ones. */
static void examine_next_goal(struct elimination *e) {
  const uint64_t n_goals = 64 * (uint64_t)e->graph.words;
  if (e->size > 0 && take_lost_goal(e, n_goals)) {
    assert(e->stable == 0);
    begin(e, ELIMINATION_REACHING, SWEEP_REACH, e->goal);
    return;
  }
  while (e->size > 0 && e->stable++ < n_goals) {
    e->goal = (e->goal + 1) % n_goals;
    if (matters(e, e->goal)) {
      begin(e, ELIMINATION_REACHING, SWEEP_REACH, e->goal);
      return;
    }
  }
  if (e->size > 0)
    begin_tour(e);
  else
    e->stage = ELIMINATION_NO_CYCLE;
}

/* A cut without marks only leaves out the removed nodes. Later sweeps then read less, and it
 * shows which goals have lost arcs. */
static void end_trimming(struct elimination *e) {
  recount(e);
  e->stable = 0;
  const bool wants_lost = e->removals > 0 && !is_always_due(e, e->goal);
  if (e->size > 0 && e->size < e->written / (wants_lost ? 1 : SPARSE_PART))
    begin(e, ELIMINATION_CUTTING, SWEEP_CUT, ARC_NONE);
  else
    examine_next_goal(e);
}

/* The pivots grow in number as the pieces do. */
static void end_goal(struct elimination *e) {
  const uint64_t removed = recount(e);
  if (removed == 0 || e->size == 0) {
    examine_next_goal(e);
  } else if (removed > e->size / SMALL_PART || ++e->removals <= SMALL_REMOVALS) {
    begin(e, ELIMINATION_TRIMMING, SWEEP_TRIM, ARC_NONE);
  } else {
    e->pivots = e->pivots > e->size / 4 ? 1 : e->pivots + e->pivots * 2 / 5 + 1;
    mark_some(e, e->size / e->pivots, true);
    begin(e, ELIMINATION_PIVOTING, SWEEP_REACH, ARC_NONE);
  }
}

/* Called when the join or a sweep is over. */
static void advance(struct elimination *e) {
  switch (e->stage) {
  case ELIMINATION_PIVOTING:
    if (count(e, e->graph.marked) < e->size) {
      begin(e, ELIMINATION_CUTTING, SWEEP_CUT, ARC_NONE);
      break;
    }
    [[fallthrough]];
  case ELIMINATION_JOINING:
  case ELIMINATION_CUTTING:
    begin(e, ELIMINATION_TRIMMING, SWEEP_TRIM, ARC_NONE);
    break;
  case ELIMINATION_TRIMMING:
    end_trimming(e);
    break;
  case ELIMINATION_REACHING:
    if (!is_always_due(e, e->goal)) {
      begin(e, ELIMINATION_DROPPING, SWEEP_DROP, e->goal);
      break;
    }
    keep_marked(e);
    [[fallthrough]];
  case ELIMINATION_DROPPING:
    end_goal(e);
    break;
  case ELIMINATION_DESCENDING:
    end_descent(e);
    break;
  default:
    end_leg(e);
  }
}

bool elimination_step(struct elimination *e) {
  if (e->stage >= ELIMINATION_NO_CYCLE || !elimination_is_sound(e))
    return false;
  const bool goes_on =
      e->stage == ELIMINATION_JOINING ? arc_join_step(&e->join) : arc_graph_sweep(&e->graph);
  if (!goes_on && elimination_is_sound(e))
    advance(e);
  return true;
}

/* ---- opening and saving ---- */

struct elimination *elimination_open(struct arc_log *log, uint32_t scale) {
  const struct pages *pages = &log->blocks.pages;
  struct elimination *e = budget_alloc(pages->budget, BUDGET_OTHER, sizeof *e);
  if (e == NULL)
    return NULL;
  const bool fine = tapes_open(&e->blocks, pages->budget, pages->file.disk, scale);
  arc_graph_init(&e->graph, &e->blocks, log->words, log->summary.n_nodes, scale);
  arc_join_init(&e->join, log, &e->graph);
  e->tour.blocks = &e->blocks;
  e->size = e->written = log->summary.n_nodes;
  e->goal = 64 * (uint64_t)log->words - 1;
  if (fine)
    return e;
  elimination_close(e);
  return NULL;
}

void elimination_close(struct elimination *e) {
  if (e == NULL)
    return;
  arc_join_close(&e->join);
  arc_graph_close(&e->graph);
  tape_free(&e->tour);
  blocks_close(&e->blocks);
  budget_free(e->blocks.pages.budget, BUDGET_OTHER, e, sizeof *e);
}

bool elimination_serialize(struct elimination *e, struct sink *sink) {
  uint64_t *const number[] = {&e->stage,  &e->goal,     &e->size,   &e->written,
                              &e->stable, &e->removals, &e->pivots, &e->random,
                              &e->tours,  &e->start,    &e->end};
  for (uint32_t i = 0; i < COUNT_OF(number); i++)
    sink_pass_number(sink, number[i]);
  sink_pass(sink, e->met, e->graph.words * sizeof *e->met);
  return arc_join_serialize(&e->join, sink) && arc_graph_serialize(&e->graph, sink) &&
         tape_serialize(&e->tour, sink);
}
