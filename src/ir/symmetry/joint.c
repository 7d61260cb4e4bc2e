/* joint.c - see joint.h. */
#include "ir/symmetry/joint.h"

#include "ts/product/invariant.h"

#include <string.h>

/* The copies of NAME are called NAME/1, NAME/2 and so on, and NAME selects them too. */
static bool is_copy_like(const struct claim *c, const struct claim *other) {
  return c->kind == CLAIM_FORMULA && c->alias != NULL && other->alias != NULL &&
         strcmp(c->alias, other->alias) == 0 &&
         strncmp(c->name, c->alias, strlen(c->alias)) == 0 && c->name[strlen(c->alias)] == '/';
}

/* Invariants share a search anyway. The rest must agree in all that is not said by state. */
static bool may_join(const struct claim *c, const struct claim *first) {
  return c->n_pairs == 0 && c->too_large == NULL && c->n_marks == 1 && c->n_faults == 0 &&
         c->question == NULL && c->condition == NULL && !c->is_of_steps &&
         !invariant_has_form(c) && c->has_cycles == first->has_cycles &&
         c->assumes_fairness == first->assumes_fairness &&
         c->stutter_invariant == first->stutter_invariant &&
         c->ignores_finite_runs == first->ignores_finite_runs &&
         (c->is_error == NULL) == (first->is_error == NULL);
}

static const struct claim *join(struct arena *arena, const struct claim *copy, uint32_t n) {
  uint32_t n_states = 0, n_edges = 0;
  uint32_t *first_state = ARENA_ARRAY(arena, n, uint32_t);
  for (uint32_t i = 0; i < n; i++) {
    first_state[i] = n_states;
    n_states += copy[i].n_states;
    n_edges += copy[i].first[copy[i].n_states];
  }
  uint32_t *copy_of = ARENA_ARRAY(arena, n_states, uint32_t);
  uint32_t *first = ARENA_ARRAY(arena, n_states + (size_t)1, uint32_t);
  uint8_t *is_error = ARENA_ARRAY(arena, n_states, uint8_t);
  struct claim_edge *edge = ARENA_ARRAY(arena, n_edges, struct claim_edge);
  for (uint32_t i = 0, k = 0; i < n; i++)
    for (uint32_t q = 0; q < copy[i].n_states; q++) {
      for (uint32_t j = copy[i].first[q]; j < copy[i].first[q + 1]; j++, k++) {
        edge[k] = copy[i].edge[j];
        edge[k].from += first_state[i];
        edge[k].to += first_state[i];
      }
      copy_of[first_state[i] + q] = i;
      first[first_state[i] + q + 1] = k;
      is_error[first_state[i] + q] = copy[i].is_error != NULL && copy[i].is_error[q];
    }
  struct claim_joint *joint = ARENA_NEW(arena, struct claim_joint);
  struct claim *claim = ARENA_NEW(arena, struct claim);
  *joint = (struct claim_joint){n, copy, first_state, copy_of};
  *claim = *copy;
  claim->n_states = n_states;
  claim->edge = edge;
  claim->first = first;
  claim->is_error = copy->is_error != NULL ? is_error : NULL;
  claim->closure = claim->generalised = NULL;
  claim->whole = NULL;
  claim->copies = NULL;
  claim->joint = joint;
  return claim;
}

const struct claim *joint_claim(const struct ir_model *m, uint32_t first) {
  const struct claim *copy = &m->claims.at[first];
  uint32_t n = 0;
  if (first > 0 && is_copy_like(copy - 1, copy))
    return NULL;
  for (; first + n < m->claims.n && is_copy_like(&copy[n], copy); n++)
    if (!may_join(&copy[n], copy))
      return NULL;
  const bool has_few_starts =
      m->starts.set == NULL && (uint64_t)n * m->starts.n <= STARTS_MAX_LISTED;
  return n >= 2 && has_few_starts ? join(m->arena, copy, n) : NULL;
}
