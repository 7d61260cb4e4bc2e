/* removals.c - describes the removals that symmetry reduction disables, so that the translation
 * of a counterexample can put them back. See network.h.
 */
#include "ir/symmetry/group.h"

#include "ir/model/static_value.h"

#include <assert.h>

/* The `provided` clause of one process. It reads only variables (gate.c). */
struct clause {
  const struct ir_expr *condition;
  const struct ts_slot *slot;
  uint32_t number, shift; /* as in struct actor */
};

struct scope {
  const struct clause *clause;
  const uint8_t *state;
};

static struct ir_value read_leaf(const void *context, const struct ir_expr *e) {
  const struct scope *s = context;
  if (e->kind == IR_SELF)
    return value_known((int32_t)s->clause->number);
  assert(e->kind == IR_VARIABLE || e->kind == IR_ELEMENT);
  const struct ir_variable *v = e->variable;
  const struct ir_value index =
      e->kind == IR_ELEMENT ? value_of(e->a, read_leaf, s) : value_known(0);
  if (!index.known || (uint32_t)index.value >= v->length)
    return ir_unknown;
  const uint32_t first = v->first_slot + (v->owner != NULL ? s->clause->shift : 0);
  const struct ts_slot *slot = &s->clause->slot[first + (uint32_t)index.value];
  return value_known(
      symmetry_read((struct ts_place){slot->offset, slot->bytes, slot->is_signed}, s->state));
}

static bool is_provided(const void *clause, const uint8_t *state) {
  const struct scope scope = {clause, state};
  const struct ir_value value = value_of(scope.clause->condition, read_leaf, &scope);
  return value.known && value.value != 0;
}

struct ts_removals network_removals(const struct network *n, uint32_t number) {
  const struct actor *a = &n->actor[number];
  uint32_t *action = ARENA_ARRAY(n->model->arena, a->process->n_locations, uint32_t);
  struct ts_removals out = {.location = group_place(n, a->location), .action = action};
  for (uint32_t l = 0; l < a->process->n_locations; l++)
    action[l] = TS_NONE;
  for (uint32_t k = 0; k < a->process->n_edges; k++)
    if (a->edge[k]->flags & IR_ENDS)
      action[a->edge[k]->from] = a->instance->first_action + k;
  if (a->process->provided == NULL)
    return out;
  struct clause *clause = ARENA_NEW(n->model->arena, struct clause);
  *clause = (struct clause){a->process->provided, n->shape->slot, number, a->shift};
  out.is_provided = is_provided;
  out.clause = clause;
  return out;
}
