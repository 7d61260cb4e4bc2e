/* forms.c - records for reports which expressions stand for quantifiers and calls of `let`
 * (ir/forms.h). */
#include "lang/promela/lower/lower.h"

static void set_form(struct promela_lower *l, struct ir_expr *x, const struct ir_form *form) {
  struct ir_forms *forms = &l->ir.forms;
  if (!x->is_form) {
    pair_map_add(l->arena, &forms->index, (uintptr_t)x, 0, forms->n);
    (void)ARENA_PUSH(l->arena, forms);
  }
  forms->at[pair_map_find(&forms->index, (uintptr_t)x, 0)] = form;
  x->is_form = true;
}

/* A copy is listed by its quantifier, which is being lowered around it. Its own operators may
 * have been taken apart, as in a formula, and then there is none. */
struct ir_expr *lower_form(struct promela_lower *l, const struct promela_expr *e,
                           const struct promela_form *given, lower_function *lower) {
  if (given == NULL)
    return lower(l, e);
  struct ir_form *form = ARENA_NEW(l->arena, struct ir_form), *outer = l->quantifier;
  l->quantifier = given->kind < IR_LET ? form : NULL;
  struct ir_expr *x = lower_form(l, e, given->inner, lower);
  l->quantifier = outer;
  form->kind = given->kind;
  form->text = arena_printf(l->arena, "%s", given->text);
  form->value = x;
  form->inner = x->is_form ? ir_form_of(&l->ir.forms, x) : NULL;
  if (given->kind != IR_COPY) {
    set_form(l, x, form);
    x->span = e->span;
    x->is_argument = x->is_in_macro = false;
  } else if (outer != NULL) {
    *ARENA_PUSH(l->arena, &outer->copies) = form;
  }
  return x;
}
