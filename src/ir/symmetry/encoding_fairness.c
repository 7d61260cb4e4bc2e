/* encoding_fairness.c - adds what a renaming must preserve under fairness. See encoding.h.
 *
 * Only the edge with which a step begins says what it means for fairness (ts/movers.h).
 */
#include "ir/symmetry/encoding.h"

#include "ir/symmetry/encoding_labels.h"

#include "ts/fairness.h"

#include <assert.h>

static const struct step *step_of(const struct encoding *e, uint32_t vertex,
                                  const struct actor **actor) {
  const struct vertex *v = &e->graph.vertex.at[vertex];
  *actor = &e->network->actor[v->origin];
  return &(*actor)->step.at[v->part];
}

/* One vertex lists the steps to which --fairness does not apply. */
static void add_exempt(struct encoding *e) {
  const uint32_t mark = e->graph.pending.n;
  for (uint32_t v = 0; v < e->graph.vertex.n; v++) {
    const struct actor *a = NULL;
    const struct step *s = encoding_kind(e, v) == VERTEX_STEP ? step_of(e, v, &a) : NULL;
    if (s != NULL && (a->process->is_exempt || ir_is_of_memory(a->edge[s->edge])))
      encoding_push(e, ROLE_OPERAND, 0, v);
  }
  graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_EXEMPT, 0), mark);
}

/* Numbers the conditions as the shape will. */
static void find_conditions(struct network *n) {
  struct ts_mover *mover = ARENA_ARRAY(n->arena, n->actions->n + (size_t)1, struct ts_mover);
  struct ts_mover **of_action = ARENA_ARRAY(n->arena, n->actions->n, struct ts_mover *);
  struct ts_shape shape = {0};
  terms_spend(&n->terms, n->actions->n);
  for (uint32_t i = 0; i < n->actions->n; i++)
    of_action[i] = &mover[i];
  ir_add_conditions(n->model, n->actions, of_action, &shape);
  n->fairness = shape.fairness;
  n->mover = mover;
}

/* Each condition lists the steps that take it, and says which of them enable it too. A removal
 * is no step here, but enables the condition of its process. */
static void add_conditions(struct encoding *e) {
  struct network *n = e->network;
  struct bindings *steps = ARENA_ARRAY(n->arena, n->fairness->n_conditions, struct bindings);
  for (uint32_t v = 0; v < e->graph.vertex.n; v++) {
    if (encoding_kind(e, v) != VERTEX_STEP)
      continue;
    const struct actor *a;
    const struct step *step = step_of(e, v, &a);
    const uint32_t edge = step->edge, action = a->instance->first_action + edge;
    const struct ts_mover *mover = &n->mover[action];
    assert(n->actions->at[action].move->edge == a->edge[edge]);
    for (uint32_t i = 0; i < mover->n_taken; i++)
      *ARENA_PUSH(n->arena, &steps[mover->condition[i]]) =
          (struct binding){v, i < mover->n_enabled ? TERM_TRUE : TERM_FALSE};
  }
  for (uint32_t c = 0; c < n->fairness->n_conditions; c++) {
    const uint32_t mark = e->graph.pending.n;
    for (uint32_t i = 0; i < steps[c].n; i++)
      encoding_push(e, ROLE_OPERAND, steps[c].at[i].term, steps[c].at[i].key);
    const struct ts_fair_condition *own = &n->fairness->condition[c];
    encoding_add_part(
        e,
        label_of(VERTEX_GOAL, 0, (own->is_strong ? 1u : 0u) | (own->is_of_process ? 2u : 0u)),
        mark);
  }
}

void encoding_add_fairness(struct encoding *e, uint32_t claim) {
  struct network *n = e->network;
  const struct claim *c = &n->model->claims.at[claim];
  if (n->model->merging != TS_MERGE_FAIR || !(c->has_cycles || c->assumes_fairness))
    return;
  if (c->assumes_fairness && n->fairness == NULL)
    find_conditions(n);
  if (c->assumes_fairness && n->fairness->n_conditions > TS_MAX_FAIR_CONDITIONS)
    return; /* no product can be opened */
  assert(e->of_part.n == e->parts.first_condition);
  add_exempt(e);
  if (c->assumes_fairness)
    add_conditions(e);
  e->parts.first_pair = e->parts.first_state = e->of_part.n;
  e->parts.respect_fairness = true;
}
