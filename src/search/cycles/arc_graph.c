/* arc_graph.c - see arc_graph.h.
 *
 * On the tape, a node is its length, its two sets of goals, and its arcs. An arc is the
 * difference to its target, and its goals. All are varints. A node without arcs has only the
 * length 0.
 *
 * A sweep repeats each block until that is stable. Every fourth pass is reversed, to follow
 * long paths that lead the other way. It skips a block unless a node in one of its regions has
 * changed since it was read.
 */
#include "search/cycles/arc_graph.h"

#include "base/array.h"

enum { NODE_COST = 10, MIN_BLOCK = 64, REVERSED_PASS = 4 };

/* ---- writing ---- */

static bool reserve(struct arc_graph *g, struct arc_graph_buffer *b, uint64_t bytes) {
  while (b->capacity < bytes) {
    uint8_t *more = array_grow(g->blocks->pages.budget, BUDGET_OTHER, b->at, &b->capacity, 1);
    if (more == NULL)
      return blocks_fail(g->blocks);
    b->at = more;
  }
  return true;
}

static uint8_t *put_goals(const struct arc_graph *g, uint8_t *at, const uint64_t *goals) {
  for (uint32_t i = 0; i < g->words; i++)
    at = varint_put(at, goals[i]);
  return at;
}

void arc_graph_add_arc(struct arc_graph *g, uint32_t to, const uint64_t *met) {
  if (!reserve(g, &g->arcs, g->arcs.n + (1 + g->words) * VARINT_MAX))
    return;
  uint8_t *at = varint_put_difference(g->arcs.at + g->arcs.n, to - g->writing);
  g->arcs.n = (uint64_t)(put_goals(g, at, met) - g->arcs.at);
  bits_set(g->block[g->writing / g->block_nodes].regions, (uint64_t)to >> g->region_bits);
}

void arc_graph_add_node(struct arc_graph *g, const uint64_t *due, const uint64_t *met) {
  struct tape *tape = &g->tape[g->sweep.rule == SWEEP_CUT ? 1 - g->current : g->current];
  struct arc_graph_block *block = &g->block[g->writing / g->block_nodes];
  if (g->writing % g->block_nodes == 0) {
    block->at = tape_size(tape);
    bits_set(block->regions, g->writing >> g->region_bits);
  }
  if (g->arcs.n == 0) {
    tape_put_number(tape, 0);
  } else {
    uint8_t goals[2 * FAIR_WORDS * VARINT_MAX];
    const size_t bytes = (size_t)(put_goals(g, put_goals(g, goals, due), met) - goals);
    tape_put_number(tape, bytes + g->arcs.n);
    tape_put(tape, goals, bytes);
    tape_put(tape, g->arcs.at, g->arcs.n);
  }
  block->bytes = tape_size(tape) - block->at;
  g->arcs.n = 0;
  g->writing++;
}

/* ---- reading ---- */

/* A node, and an iterator over its arcs. */
struct node {
  const uint8_t *at, *end;
  uint64_t due[FAIR_WORDS], met[FAIR_WORDS];
  struct logged_arc arc;
};

static inline void take_goals(const struct arc_graph *g, struct node *node, uint64_t *goals) {
  for (uint32_t i = 0; i < g->words; i++)
    goals[i] = varint_take(&node->at);
}

/* False if it has no arcs; its goals are then not set. Its block must have been read. */
static inline bool open_node(const struct arc_graph *g, uint64_t i, struct node *node) {
  node->at = g->node[i & (g->block_nodes - 1)];
  const uint64_t bytes = varint_take(&node->at);
  node->end = node->at + bytes;
  node->arc.from = (uint32_t)i;
  if (bytes == 0)
    return false;
  take_goals(g, node, node->due);
  take_goals(g, node, node->met);
  return true;
}

static inline bool take_arc(const struct arc_graph *g, struct node *node) {
  if (node->at >= node->end)
    return false;
  node->arc.to = node->arc.from + (uint32_t)varint_take_difference(&node->at);
  take_goals(g, node, node->arc.met);
  return true;
}

/* Goes to the next arc within the set. */
static inline bool next_arc(const struct arc_graph *g, struct node *node) {
  while (take_arc(g, node))
    if (bits_test(g->set, node->arc.to))
      return true;
  return false;
}

static bool read_block(struct arc_graph *g, struct arc_graph_block *block, uint64_t n) {
  if (!reserve(g, &g->text, block->bytes))
    return false;
  g->reader.at = block->at;
  tape_take(&g->reader, g->text.at, block->bytes);
  block->read_at = ++g->sweep.now;
  const uint8_t *at = g->text.at;
  for (uint64_t i = 0; i < n && !g->blocks->has_failed; i++) {
    g->node[i] = at;
    const uint64_t bytes = varint_take(&at);
    at += bytes;
  }
  return !g->blocks->has_failed;
}

/* ---- the rules; each returns true if it has changed a node ---- */

static inline bool note_change(struct arc_graph *g, uint64_t i) {
  g->sweep.changed_at[i >> g->region_bits] = g->sweep.now;
  return true;
}

static inline bool ends_path(const struct arc_sweep *s, const struct logged_arc *arc) {
  return arc->to == s->target || (s->goal != ARC_NONE && bits_test(arc->met, s->goal));
}

static inline bool reach(struct arc_graph *g, struct node *node) {
  while (next_arc(g, node)) {
    bits_unite(g->words, node->arc.met, node->met);
    if (!bits_test(g->marked, node->arc.to) && !ends_path(&g->sweep, &node->arc))
      continue;
    if (g->sweep.source != ARC_NONE)
      tape_put(&g->reasons, &node->arc, arc_bytes(g));
    bits_set(g->marked, node->arc.from);
    return note_change(g, node->arc.from);
  }
  return false;
}

static bool follow(struct arc_graph *g, struct node *node) {
  bool has_changed = false;
  while (next_arc(g, node))
    if (!bits_test(g->marked, node->arc.to)) {
      bits_set(g->marked, node->arc.to);
      has_changed = note_change(g, node->arc.to);
    }
  return has_changed;
}

static inline bool apply(struct arc_graph *g, uint64_t i) {
  const struct arc_sweep *s = &g->sweep;
  struct node node;
  const bool has_arcs = open_node(g, i, &node);
  if (s->rule == SWEEP_REACH)
    return has_arcs && reach(g, &node);
  if (s->rule == SWEEP_FOLLOW)
    return has_arcs && follow(g, &node);
  if (has_arcs && (s->rule == SWEEP_TRIM ? next_arc(g, &node) : !bits_test(node.due, s->goal)))
    return false;
  bits_clear(g->set, i);
  return note_change(g, i);
}

static void cut_arcs(struct arc_graph *g, struct node *node) {
  const struct logged_arc *arc = &node->arc;
  while (take_arc(g, node))
    if (bits_test(g->set, arc->from) && bits_test(g->set, arc->to) &&
        (!bits_test(g->marked, arc->from) || bits_test(g->marked, arc->to))) {
      arc_graph_add_arc(g, arc->to, arc->met);
    } else {
      bits_unite(g->words, g->lost, arc->met);
      bits_unite(g->words, g->lost, node->met);
    }
}

/* Copies the nodes [first, end) of the block that was read, without what is cut or removed. */
static void cut(struct arc_graph *g, struct arc_graph_block *block, uint64_t first,
                uint64_t end) {
  struct node node = {0};
  memset(block->regions, 0, sizeof block->regions);
  for (g->writing = first; g->writing < end; arc_graph_add_node(g, node.due, node.met))
    if (open_node(g, g->writing, &node))
      cut_arcs(g, &node);
}

/* ---- sweeping ---- */

/* Those of 64 nodes to which the rule may apply. */
static inline uint64_t candidates(const struct arc_graph *g, uint64_t word) {
  const uint64_t rule = g->sweep.rule;
  return rule == SWEEP_FOLLOW                        ? g->marked[word]
         : rule == SWEEP_REACH || rule == SWEEP_DROP ? g->set[word] & ~g->marked[word]
                                                     : g->set[word];
}

static bool has_marked_source(const struct arc_graph *g) {
  return g->sweep.source != ARC_NONE && bits_test(g->marked, g->sweep.source);
}

/* Most arcs lead to later nodes, so sweeps against the arcs begin at the end. One that looks
 * for a path begins at the start, where its source tends to be, and so finds a short one. */
static bool goes_up(const struct arc_sweep *s, uint64_t turn) {
  const bool begins_up =
      s->rule == SWEEP_FOLLOW || s->rule == SWEEP_CUT || s->source != ARC_NONE;
  return begins_up == ((s->pass % REVERSED_PASS == REVERSED_PASS - 1) == (turn % 2 == 1));
}

/* Applies the rule once to the nodes of a block. True if that has changed one. */
static bool apply_all(struct arc_graph *g, uint64_t first, bool is_up) {
  const uint64_t words = g->block_nodes / 64;
  bool has_changed = false;
  for (uint64_t k = 0; k < words; k++) {
    const uint64_t word = first / 64 + (is_up ? k : words - 1 - k);
    for (uint64_t seen = 0, rest; (rest = candidates(g, word) & ~seen) != 0;) {
      const int bit = is_up ? __builtin_ctzll(rest) : 63 - __builtin_clzll(rest);
      seen |= UINT64_C(1) << bit;
      has_changed |= apply(g, word * 64 + (uint64_t)bit);
      g->blocks->cost += NODE_COST;
    }
  }
  return has_changed;
}

static bool needs_reading(const struct arc_graph *g, uint64_t b) {
  const struct arc_graph_block *block = &g->block[b];
  bool is_stale = g->sweep.pass == 0;
  for (uint32_t word = 0; word < COUNT_OF(block->regions); word++)
    for (uint64_t rest = block->regions[word]; rest != 0 && !is_stale; rest &= rest - 1)
      is_stale =
          g->sweep.changed_at[word * 64 + (uint32_t)__builtin_ctzll(rest)] > block->read_at;
  for (uint64_t i = 0; is_stale && i < g->block_nodes; i += 64)
    if (candidates(g, (b * g->block_nodes + i) / 64) != 0)
      return true;
  return false;
}

/* True if another pass is needed. */
static bool end_pass(struct arc_graph *g) {
  struct arc_sweep *s = &g->sweep;
  bool has_changed = false;
  for (uint32_t i = 0; i < ARC_GRAPH_REGIONS; i++)
    has_changed |= s->changed_at[i] > s->pass_began;
  s->pass++;
  s->done = 0;
  s->pass_began = s->now;
  if (s->rule == SWEEP_CUT) {
    tape_free(&g->tape[g->current]);
    g->current = 1 - g->current;
  }
  return has_changed && s->rule != SWEEP_DROP;
}

void arc_graph_begin_sweep(struct arc_graph *g, enum sweep_rule rule, uint64_t goal,
                           uint64_t target, uint64_t source) {
  const uint64_t now = g->sweep.now;
  g->sweep = (struct arc_sweep){rule, goal, target, source, .now = now, .pass_began = now};
  tape_free(&g->reasons);
  tape_rewind(&g->reader, &g->tape[g->current]);
}

bool arc_graph_sweep(struct arc_graph *g) {
  struct arc_sweep *s = &g->sweep;
  const uint64_t b = goes_up(s, 0) ? s->done : g->n_blocks - 1 - s->done;
  const uint64_t first = b * g->block_nodes, end = MIN_OF(first + g->block_nodes, g->n);
  g->blocks->cost += NODE_COST;
  if (needs_reading(g, b) && read_block(g, &g->block[b], end - first)) {
    g->blocks->cost += g->block[b].bytes;
    if (s->rule == SWEEP_CUT)
      cut(g, &g->block[b], first, end);
    else
      for (uint64_t turn = 0; !has_marked_source(g) && apply_all(g, first, goes_up(s, turn));)
        turn++;
  }
  return !has_marked_source(g) && (++s->done < g->n_blocks || end_pass(g));
}

/* A node is marked after the target of its reason, so the tape is read backwards once. */
uint32_t arc_graph_path(struct arc_graph *g, struct tape *path, uint64_t *met) {
  const size_t bytes = arc_bytes(g);
  uint32_t node = (uint32_t)g->sweep.source;
  struct logged_arc arc;
  tape_rewind(&g->reader, &g->reasons);
  for (uint64_t end = tape_size(&g->reasons); end > 0; end -= bytes) {
    g->reader.at = end - bytes;
    tape_take(&g->reader, &arc, bytes);
    if (arc.from != node)
      continue;
    tape_put(path, &arc, bytes);
    bits_unite(g->words, met, arc.met);
    node = arc.to;
    if (ends_path(&g->sweep, &arc))
      break;
  }
  return node;
}

/* ---- the graph ---- */

void arc_graph_init(struct arc_graph *g, struct blocks *blocks, uint32_t words, uint64_t n,
                    uint32_t scale) {
  g->blocks = g->tape[0].blocks = g->tape[1].blocks = g->reasons.blocks = blocks;
  g->words = words;
  g->n = n;
  g->block_nodes = scale > 1 ? MIN_BLOCK : ARC_GRAPH_BLOCK;
}

bool arc_graph_open(struct arc_graph *g) {
  struct budget *budget = g->blocks->pages.budget;
  assert(g->n > 0 && g->n < ARC_NONE);
  g->n_blocks = (g->n + g->block_nodes - 1) / g->block_nodes;
  g->region_bits = bits_for(MAX_OF(g->block_nodes, g->n / ARC_GRAPH_REGIONS + 1));
  g->set = array_resize(budget, BUDGET_OTHER, NULL, 0, arc_graph_set_bytes(g));
  g->marked = array_resize(budget, BUDGET_OTHER, NULL, 0, arc_graph_set_bytes(g));
  g->block = array_resize(budget, BUDGET_OTHER, NULL, 0, g->n_blocks * sizeof *g->block);
  if (g->set == NULL || g->marked == NULL || g->block == NULL)
    return blocks_fail(g->blocks);
  for (uint64_t i = 0; i < g->n; i += 64)
    g->set[i / 64] = bits_lowest((uint32_t)MIN_OF(g->n - i, 64u));
  return true;
}

void arc_graph_close(struct arc_graph *g) {
  struct budget *budget = g->blocks->pages.budget;
  array_free(budget, BUDGET_OTHER, g->set, arc_graph_set_bytes(g));
  array_free(budget, BUDGET_OTHER, g->marked, arc_graph_set_bytes(g));
  array_free(budget, BUDGET_OTHER, g->block, g->n_blocks * sizeof *g->block);
  array_free(budget, BUDGET_OTHER, g->arcs.at, g->arcs.capacity);
  array_free(budget, BUDGET_OTHER, g->text.at, g->text.capacity);
  tape_free(&g->tape[0]);
  tape_free(&g->tape[1]);
  tape_free(&g->reasons);
}

bool arc_graph_serialize(struct arc_graph *g, struct sink *sink) {
  bool is_open = g->set != NULL;
  sink_pass(sink, &is_open, sizeof is_open);
  if (!is_open)
    return true;
  sink_pass_count(sink, &g->block_nodes, ARC_GRAPH_BLOCK);
  if (!sink_is_ok(sink) || (sink_is_reading(sink) && !arc_graph_open(g)))
    return false;
  sink_pass(sink, g->set, arc_graph_set_bytes(g));
  sink_pass(sink, g->marked, arc_graph_set_bytes(g));
  sink_pass(sink, g->block, g->n_blocks * sizeof *g->block);
  sink_pass(sink, &g->sweep, sizeof g->sweep);
  sink_pass_number(sink, &g->writing);
  sink_pass_count(sink, &g->current, 1);
  tape_rewind(&g->reader, &g->tape[g->current]);
  return tape_serialize(&g->tape[0], sink) && tape_serialize(&g->tape[1], sink) &&
         tape_serialize(&g->reasons, sink);
}
