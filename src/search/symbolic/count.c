/* count.c - counts the paths of a diagram, from the children up. See count.h.
 *
 * The numbers of all nodes have the same length and lie in one array of the budget, which GMP's
 * own integers would not.
 */
#include "search/symbolic/count.h"

#include "search/symbolic/sets.h"

#include "base/adjacency.h"
#include "base/array.h"

#include <gmp.h>
#include <math.h>
#include <string.h>

/* False if a number needs more limbs. The last node is the root. */
static bool add_paths(struct diagrams *d, const struct count *c, mp_limb_t *paths,
                      mp_size_t limbs) {
  mp_limb_t *sum = paths;
  for (dd node = dd_next_marked(d, 0); node != 0;
       node = dd_next_marked(d, node), sum += limbs) {
    const struct dd_edge *edge = dd_edges(d, node);
    const bool is_control = c->omits_inner && dd_level(d, DD_SET, node) + 1 == d->n_levels;
    for (uint32_t i = 0; i < dd_width(d, DD_SET, node); i++)
      if (edge[i].child == DD_FULL
              ? mpn_add_1(sum, sum, limbs, !is_control || edge[i].value == 0)
              : mpn_add_n(sum, sum, paths + dd_rank(d, edge[i].child) * limbs, limbs))
        return false;
    d->work += 1 + dd_width(d, DD_SET, node) / DD_EDGES_PER_WORK;
    if (atomic_load_explicit(d->stop, memory_order_relaxed))
      return false;
  }
  return true;
}

static bool keep_result(struct budget *budget, const mp_limb_t *paths, mp_size_t limbs,
                        struct count *c) {
  mpz_t n;
  long exponent;
  mpz_roinit_n(n, paths, limbs);
  const size_t bytes = mpz_sizeinbase(n, 10) + 2;
  char *digits = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (digits == NULL)
    return false;
  count_free(budget, c);
  c->digits = mpz_get_str(digits, 10, n);
  c->bytes = bytes;
  c->states = mpz_fits_ulong_p(n) ? mpz_get_ui(n) : UINT64_MAX;
  const double fraction = mpz_get_d_2exp(&exponent, n);
  c->log2 = fraction == 0 ? 0 : log2(fraction) + (double)exponent;
  return true;
}

bool count_states(struct diagrams *d, dd set, struct count *c) {
  const uint32_t nodes = dd_mark(d, set);
  bool is_done = false, is_kept = false;
  for (mp_size_t limbs = 1 + (mp_size_t)(c->log2 / GMP_NUMB_BITS); !is_done; limbs *= 2) {
    const uint64_t bytes = (nodes + (uint64_t)1) * (uint64_t)limbs * sizeof(mp_limb_t);
    dd_poll(d);
    mp_limb_t *paths = array_resize(d->budget, BUDGET_OTHER, NULL, 0, bytes);
    if (paths == NULL)
      return false;
    paths[0] = set == DD_FULL;
    is_done = add_paths(d, c, paths, limbs);
    is_kept =
        is_done && keep_result(d->budget, paths + (nodes - (nodes > 0)) * limbs, limbs, c);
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
