/* claim_sccs.c - finds the SCCs of a claim with Tarjan's algorithm (base/cut.h), and classifies
 * them. */
#include "ts/product/claim_sccs.h"

#include "base/bits.h"
#include "base/cut.h"
#include "ts/symmetry.h"

static uint64_t first_edge(const void *context, uint64_t state) {
  const struct claim *claim = context;
  return claim->first[state];
}

static uint64_t edge_target(const void *context, uint64_t edge) {
  const struct claim *claim = context;
  return claim->edge[edge].to;
}

/* The marks on the edges within one SCC. */
struct scc_marks {
  uint64_t any, all; /* the union and the intersection of the marks */
};

/* `marks` has all marks. */
static uint32_t classify(struct scc_marks in, uint64_t marks, bool has_edge) {
  if (!has_edge || (in.any & marks) != marks)
    return CLAIM_SCC_NONE;
  return (in.all & marks) == marks ? CLAIM_SCC_ALL : CLAIM_SCC_SOME;
}

/* Gives each state the least id in its orbit. Renamings map SCCs to SCCs. */
static void unite_orbits(struct claim_scc *scc, const struct claim *claim,
                         const struct ts_group *g) {
  const uint32_t first = symmetry_first_state(g, claim);
  for (bool again = first != TS_NONE; again;) {
    again = false;
    for (const struct ts_class *c = g->class; c < g->class + g->n_classes; c++)
      for (uint32_t k = 0; k + 1 < c->n; k++)
        for (uint32_t s = 0; s < claim->n_states; s++) {
          const uint32_t id = scc[c->renaming[k].part[first + s] - first].id;
          again |= id < scc[s].id;
          scc[s].id = MIN_OF(id, scc[s].id);
        }
  }
}

/* All states begin in part 1, which cut_into_sccs() splits, so that number[s] becomes the SCC
 * of state s. */
const struct claim_scc *claim_sccs(struct arena *arena, struct budget *budget,
                                   const struct claim *claim, const struct ts_group *group) {
  const uint32_t n = claim->n_states;
  struct claim_scc *scc = ARENA_ARRAY(arena, n, struct claim_scc);
  uint64_t *number = ARENA_ARRAY(arena, n, uint64_t);
  struct scc_cut cut = {.budget = budget,
                        .n = n,
                        .part = number,
                        .parts = 1,
                        .context = claim,
                        .first = first_edge,
                        .to = edge_target};
  for (uint32_t s = 0; s < n; s++)
    number[s] = 1;
  if (!cut_into_sccs(&cut, 1))
    return NULL;
  struct scc_marks *in = ARENA_ARRAY(arena, cut.parts + 1, struct scc_marks);
  bool *has_edge = ARENA_ARRAY(arena, cut.parts + 1, bool);
  for (uint32_t i = 0; i < claim->first[n]; i++) {
    const struct claim_edge *e = &claim->edge[i];
    const uint64_t at = number[e->from];
    if (number[e->to] != at)
      continue;
    in[at].any |= e->marks;
    in[at].all = has_edge[at] ? in[at].all & e->marks : e->marks;
    has_edge[at] = true;
  }
  for (uint32_t s = 0; s < n; s++)
    scc[s] = (struct claim_scc){
        (uint32_t)number[s],
        classify(in[number[s]], bits_lowest(claim->n_marks), has_edge[number[s]])};
  unite_orbits(scc, claim, group);
  return scc;
}
