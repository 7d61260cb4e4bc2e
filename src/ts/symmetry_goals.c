/* symmetry_goals.c - see symmetry_goals.h. */
#include "ts/symmetry_goals.h"

#include "base/bits.h"
#include "base/hash_chain.h"
#include "ts/fairness.h"

#include <assert.h>

enum { MAX_GOALS = TS_MAX_MEMBERS + TS_MAX_FAIR_CONDITIONS };

struct goals {
  const struct ts_group *group;
  const uint32_t *image;
  uint32_t first_component; /* that of the model, which in a product follows the claim's */
  uint64_t taken[BITS_WORDS(MAX_GOALS)], enabled[BITS_WORDS(MAX_GOALS)]; /* by part */
};

static uint32_t image_of(const struct goals *g, uint32_t part) {
  return g->image == NULL ? part : g->image[part];
}

static void add_mover(void *goals, const struct ts_mover *mover) {
  struct goals *g = goals;
  const struct ts_parts *parts = &g->group->parts;
  for (uint32_t i = 0; i < g->group->n_processes && !mover->is_exempt; i++)
    if (g->first_component + g->group->process[i].component == mover->component)
      bits_set(g->taken, image_of(g, i));
  for (uint32_t i = 0; i < mover->n_taken && parts->first_condition < parts->first_pair; i++) {
    const uint32_t part = image_of(g, parts->first_condition + mover->condition[i]);
    bits_set(g->taken, part);
    if (i < mover->n_enabled)
      bits_set(g->enabled, part);
  }
}

uint64_t symmetry_hash_goals(const struct ts_group *group, struct symmetry_event e,
                             const uint32_t *image) {
  struct goals g = {group, image, e.shape->product_of != NULL, {0}, {0}};
  uint64_t hash = 0;
  assert(group->parts.first_pair <= MAX_GOALS);
  movers_of_event(e.movers, e.state, e.length, e.event, add_mover, &g);
  for (uint32_t i = 0; i < BITS_WORDS(group->parts.first_pair); i++)
    hash = hash_chain(hash_chain(hash, g.taken[i]), g.enabled[i]);
  return hash;
}
