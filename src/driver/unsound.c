/* unsound.c - the searches that the writers of older checkpoints may have got wrong.
 *
 * A checkpoint holds a search that is under way. If the version that wrote it could miss errors
 * in this model, continuing would give a false proof, so the search starts again. This file
 * recognises the constructs concerned; docs/reference/compatibility.md lists them. An edge is a
 * statement, and the start effects of a process initialise its variables.
 */
#include "driver/unsound.h"

/* The last checkpoint formats whose writers had each group of faults. */
enum { SEVERAL_FAULTS = 17, COMPUTED_CONSTANTS = 19 };

static bool has_provided(const struct ir_model *model) {
  for (uint32_t i = 0; i < model->n_processes; i++)
    if (model->process[i]->provided != NULL)
      return true;
  return false;
}

/* `_ = e` is also represented as a print. */
static bool has_failing_print(const struct ir_edge *edge) {
  for (uint32_t k = 0; k < edge->n_effects; k++) {
    const struct ir_effect *e = &edge->effect[k];
    for (uint32_t i = 0; e->kind == IR_PRINT && i < e->n_arguments; i++)
      if (ir_may_fail(e->argument[i]))
        return true;
  }
  return false;
}

static bool has_failing_start(const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].value != NULL && ir_may_fail(p->start[i].value))
      return true;
  return false;
}

/* True if an initial value or the argument of a print may fail to evaluate. */
static bool has_dropped_value(const struct ir_model *model) {
  for (uint32_t i = 0; i < model->n_active; i++)
    if (has_failing_start(model->active[i]))
      return true;
  for (uint32_t i = 0; i < model->n_processes; i++)
    for (uint32_t k = 0; k < model->process[i]->n_edges; k++)
      if (has_failing_print(ir_original_edge(model->process[i], k)))
        return true;
  return false;
}

/* The faults of the formats up to SEVERAL_FAULTS. */
static const char *early_feature(const struct ir_model *model, bool has_claim, bool uses_por) {
  if (uses_por && has_claim)
    return "partial order reduction with a claim";
  if (uses_por && model != NULL && model->exclusives.claim.n > 0)
    return "partial order reduction with 'xr' or 'xs'";
  if (model != NULL && has_provided(model))
    return "'provided'";
  if (model != NULL && model->status_use.source != NULL)
    return "enabled()";
  if (model != NULL && has_dropped_value(model))
    return "initial values, prints or '_ =' that may fail";
  return NULL;
}

/* ---- guards that compute with an index, such as a[i] == i + 5 ---- */

static bool has_in_index(const struct ir_expr *e, const void *variable) {
  return e->kind == IR_ELEMENT && ir_is_read(e->a, variable);
}

static bool is_index(const struct ir_expr *e, const void *guard) {
  return e->kind == IR_VARIABLE && ir_any_subexpr(guard, has_in_index, e->variable);
}

/* True if e applies arithmetic to a variable that the guard uses in an index. */
static bool computes_with_index(const struct ir_expr *e, const struct ir_expr *guard) {
  if (e == NULL || e->kind == IR_ELEMENT)
    return false;
  if ((e->kind == IR_ADD || e->kind == IR_SUB || e->kind == IR_MUL) &&
      (is_index(e->a, guard) || is_index(e->b, guard)))
    return true;
  return computes_with_index(e->a, guard) || computes_with_index(e->b, guard);
}

static bool has_computed_constant(const struct ir_model *model) {
  for (uint32_t i = 0; i < model->n_processes; i++)
    for (uint32_t k = 0; k < model->process[i]->n_edges; k++)
      if (computes_with_index(model->process[i]->edge[k].guard,
                              model->process[i]->edge[k].guard))
        return true;
  return false;
}

/* ---- the decision ---- */

const char *unsound_feature(uint32_t format, const struct ir_model *model, bool has_claim,
                            bool uses_por) {
  const char *feature =
      format <= SEVERAL_FAULTS ? early_feature(model, has_claim, uses_por) : NULL;
  if (feature == NULL && format <= COMPUTED_CONSTANTS && uses_por && model != NULL &&
      has_computed_constant(model))
    return "partial order reduction with a guard that computes with an index";
  return feature;
}
