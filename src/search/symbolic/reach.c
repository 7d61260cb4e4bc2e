/* reach.c - see reach.h. */
#include "search/symbolic/reach.h"

/* A node under construction has a part for each edge of its constraint. */
struct part {
  dd child;
  uint32_t grown, fired; /* the times at which it last did, and its moves last were */
};

struct node {
  const struct learner *learner;
  enum direction direction;
  const struct dd_edge *within;
  struct part *part;
  uint32_t level, n, time;
  struct arcs moves;
};

/* Fires the moves that begin at edge i, unless their source is as it was the last time. */
static void fire(struct node *node, uint32_t i) {
  struct diagrams *d = node->learner->d;
  const int32_t value = node->within[i].value;
  const uint32_t fired = node->part[i].fired;
  node->part[i].fired = node->time;
  for (uint32_t k = 0; (k = arcs_find(&node->moves, value, k)) < node->moves.n; k++) {
    const int32_t target = arc_target(&node->moves.at[k], value);
    const uint32_t j = target == value ? i : edges_find(node->within, node->n, target);
    if (j == node->n || node->within[j].value != target)
      continue;
    const struct part *source = &node->part[node->direction == FORWARD ? i : j];
    const uint32_t at = node->direction == FORWARD ? j : i;
    const dd within = node->within[at].child, old = node->part[at].child;
    if (source->grown <= fired || old == within)
      continue;
    const dd united = set_union(
        d, old, set_step(d, node->direction, source->child, within, node->moves.at[k].child));
    if (united == old)
      continue;
    node->part[at].child =
        reach_within(node->learner, node->direction, node->level + 1, united, within);
    node->part[at].grown = ++node->time;
  }
}

/* Sweeps go up and down in turn, so that a counter is crossed in one of them. */
static void fire_all(struct node *node) {
  bool is_upward = true;
  for (uint32_t before = 0; before != node->time; is_upward = !is_upward) {
    before = node->time;
    dd_spend(node->learner->d, node->n / 4);
    for (uint32_t i = 0; i < node->n; i++)
      fire(node, is_upward ? i : node->n - 1 - i);
  }
}

dd reach_within(const struct learner *l, enum direction direction, uint32_t level, dd set,
                dd within) {
  struct diagrams *d = l->d;
  dd result = set;
  if (set == DD_EMPTY || set == within)
    return result;
  while (level < dd_level(d, DD_SET, within) && learned(l, LEARNED_MOVES + level) == DD_EMPTY)
    level++;
  const uint32_t key = DD_TAG | (2 * level + direction), base = d->top;
  if (dd_recall(d, set, within, key, &result))
    return result;
  struct edges own, all;
  edges_open(&own, d, set, level);
  const uint32_t n = edges_open(&all, d, within, level);
  struct node node = {l, direction, all.at, .level = level, .n = n, .time = 1};
  const struct dd_edge *x = own.at, *end = own.end;
  node.part = dd_push(d, node.n * (uint32_t)(sizeof *node.part / sizeof *d->stack));
  for (uint32_t i = 0; i < node.n; i++)
    node.part[i] = x < end && x->value == node.within[i].value
                       ? (struct part){reach_within(l, direction, level + 1, x++->child,
                                                    node.within[i].child),
                                       1, 0}
                       : (struct part){DD_EMPTY, 0, 0};
  arcs_open(&node.moves, d, learned(l, LEARNED_MOVES + level), level);
  if (node.moves.n > 0)
    fire_all(&node);
  const uint32_t edges = d->top;
  for (uint32_t i = 0; i < node.n; i++)
    dd_push_edge(d, node.within[i].value, node.part[i].child);
  result = dd_pop_set(d, level, edges);
  d->top = base;
  dd_remember(d, result, within, key, result);
  return dd_remember(d, set, within, key, result);
}
