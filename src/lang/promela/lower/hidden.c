/* hidden.c - decides which of Promela's `hidden` variables can be left out of the state.
 *
 * One that is never assigned is already a constant (variables.c). One whose value is carried
 * from one stored state to the next must stay in the state, or a process would not read what
 * was written. So must one that a claim, trace, formula or embedded C mentions.
 */
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/remark.h"

/* Decides for all scalars of a variable. Sets *any_kept if one stays in the state. */
static void decide_hidden(struct promela_lower *l, const struct lower_storage *storage,
                          bool is_needed, bool *any_kept) {
  struct ir_variable *v = storage->variable;
  if (v != NULL) {
    v->is_hidden = !v->is_const && !is_needed && !ir_is_carried(&l->ir, v);
    *any_kept |= !v->is_hidden && !v->is_const;
    return;
  }
  for (uint32_t i = 0; i < storage->declared->type.structure->fields.n; i++)
    decide_hidden(l, &storage->field[i], is_needed, any_kept);
}

void lower_hidden(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->globals.n; i++) {
    const struct promela_variable *v = l->model->globals.at[i];
    bool any_kept = false;
    if (v->visibility == PROMELA_HIDDEN)
      decide_hidden(l, &l->global[i], l->used_by_claim[i] || l->is_in_c[i], &any_kept);
    if (any_kept)
      promela_remark(l->model, l->diag, v->span,
                     arena_printf(l->arena,
                                  "'%s' is kept in the state: a step may read what an earlier "
                                  "one wrote; Spin does not store it, and has fewer states",
                                  v->name),
                     NULL);
  }
}

void lower_unhide(struct promela_lower *l, const struct ir_expr *e) {
  for (uint32_t i = 0; i < l->ir.n_globals; i++)
    if (l->ir.global[i]->is_hidden && ir_is_read(e, l->ir.global[i]))
      l->ir.global[i]->is_hidden = false;
}
