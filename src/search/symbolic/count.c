/* count.c - counts the paths of a diagram, from the children up. See count.h.
 *
 * Each node's path count is a big integer. All have the same number of words, which is doubled
 * after an overflow.
 */
#include "search/symbolic/count.h"

#include "search/symbolic/sets.h"

#include "base/adjacency.h"
#include "base/array.h"
#include "base/system/big.h"

#include <math.h>
#include <string.h>

/* False if a number needs more words. The last node is the root. */
static bool add_paths(struct diagrams *d, const struct count *c, big_word *paths,
                      size_t words) {
  big_word *sum = paths;
  for (dd node = dd_next_marked(d, 0); node != 0;
       node = dd_next_marked(d, node), sum += words) {
    const struct dd_edge *edge = dd_edges(d, node);
    const bool is_control = c->omits_inner && dd_level(d, DD_SET, node) + 1 == d->n_levels;
    for (uint32_t i = 0; i < dd_width(d, DD_SET, node); i++)
      if (edge[i].child == DD_FULL
              ? !big_add(sum, words, &(big_word){!is_control || edge[i].value == 0}, 1)
              : !big_add(sum, words, paths + dd_rank(d, edge[i].child) * words, words))
        return false;
    d->work += 1 + dd_width(d, DD_SET, node) / DD_EDGES_PER_WORK;
    if (atomic_load_explicit(d->stop, memory_order_relaxed))
      return false;
  }
  return true;
}

static bool keep_result(struct budget *budget, const big_word *paths, size_t words,
                        struct count *c) {
  while (words > 1 && paths[words - 1] == 0)
    words--;
  char *digits = budget_alloc(budget, BUDGET_OTHER, big_digit_bytes(words));
  if (digits == NULL)
    return false;
  count_free(budget, c);
  big_digits(paths, words, digits);
  c->digits = digits;
  c->bytes = big_digit_bytes(words);
  c->states = words == 1 ? paths[0] : UINT64_MAX;
  const double top =
      (double)paths[words - 1] + (words > 1 ? 0x1p-64 * (double)paths[words - 2] : 0);
  c->log2 = top == 0 ? 0 : log2(top) + 64 * (double)(words - 1);
  return true;
}

bool count_states(struct diagrams *d, dd set, struct count *c) {
  const uint32_t nodes = dd_mark(d, set);
  bool is_done = false, is_kept = false;
  for (size_t words = 1 + (size_t)(c->log2 / 64); !is_done; words *= 2) {
    const uint64_t bytes = (nodes + (uint64_t)1) * words * sizeof(big_word);
    dd_poll(d);
    big_word *paths = array_resize(d->budget, BUDGET_OTHER, NULL, 0, bytes);
    if (paths == NULL)
      return false;
    paths[0] = set == DD_FULL;
    is_done = add_paths(d, c, paths, words);
    is_kept = is_done &&
              keep_result(d->budget, paths + (nodes - (nodes > 0 ? 1 : 0)) * words, words, c);
    array_free(d->budget, BUDGET_OTHER, paths, bytes);
  }
  c->nodes = is_kept ? nodes : c->nodes;
  if (c->width != NULL && is_kept) {
    memset(c->width, 0, d->n_levels * sizeof *c->width);
    for (dd node = dd_next_marked(d, 0); node != 0; node = dd_next_marked(d, node))
      c->width[dd_level(d, DD_SET, node)]++;
  }
  return is_kept;
}

/* A diagram that is no set, but has a path for each event: beside its edges, a node has one to
 * its own part that enables each label whose relation begins on its level. */
static dd with_events(const struct learner *l, const uint32_t *first, const uint32_t *label,
                      uint32_t level, dd set) {
  struct diagrams *d = l->d;
  dd result = DD_EMPTY;
  if (level == d->n_levels || dd_recall(d, set, level, DD_EVENTS, &result))
    return result;
  const uint32_t base = d->top;
  struct edges e;
  for (edges_open(&e, d, set, level); e.at < e.end; e.at++)
    dd_push_edge(d, 0, with_events(l, first, label, level + 1, e.at->child));
  for (uint32_t i = first[level]; i < first[level + 1]; i++)
    dd_push_edge(d, 0, set_within(d, set, learned(l, learned_label(l, label[i], false)), 0));
  return dd_remember(d, set, level, DD_EVENTS, dd_pop_set(d, level, base));
}

static uint32_t top_level(const struct learner *l, uint32_t label) {
  const dd relation = learned(l, learned_label(l, label, false));
  return relation <= DD_FULL ? 0 : dd_level(l->d, DD_RELATION, relation);
}

bool count_events(const struct learner *l, dd set, struct count *c) {
  uint32_t *first = ARENA_ARRAY(l->d->arena, l->d->n_levels + 2u, uint32_t);
  uint32_t *label = ARENA_ARRAY(l->d->arena, l->n_labels + 1u, uint32_t);
  for (uint32_t i = 0; i < l->n_labels; i++)
    adjacency_count(first, top_level(l, i));
  adjacency_sum(first, l->d->n_levels);
  for (uint32_t i = 0; i < l->n_labels; i++)
    label[adjacency_place(first, top_level(l, i))] = i;
  return count_states(l->d, with_events(l, first, label, 0, set), c);
}

void count_free(struct budget *budget, struct count *c) {
  budget_free(budget, BUDGET_OTHER, c->digits, c->bytes);
  c->digits = NULL;
  c->bytes = 0;
}
