/* condition_claim.c - see condition_claim.h. */
#include "lang/condition_claim.h"

#include "lang/ltl/claim.h"

const char *condition_text(struct arena *arena, const struct ltl_node *f) {
  return f->text != NULL ? f->text : source_squeeze(arena, f->span, CONDITION_WIDTH);
}

struct claim condition_claim_begin(struct arena *arena, const struct claim *of,
                                   struct claim_condition condition) {
  struct claim_condition *own = ARENA_NEW(arena, struct claim_condition);
  *own = condition;
  return (struct claim){.name = own->finding,
                        .description = own->finding,
                        .position = of->position,
                        .first_atom = of->first_atom,
                        .n_atoms = of->n_atoms,
                        .condition = own};
}

void condition_claim_add(struct arena *arena, const struct ltl_node *node, bool value,
                         struct claim claim, struct language_claims *out) {
  const char *why = NULL;
  const struct ltl_node *f =
      value ? ltl_node_make(arena, LTL_NOT, node, NULL, node->span) : node;
  if (ltl_claim_make(arena, ltl_node_make(arena, LTL_ALWAYS, f, NULL, f->span), &claim, &why))
    *ARENA_PUSH(arena, out) = claim;
}

void condition_claim_add_atom(struct ir_model *m, uint32_t atom, struct claim of,
                              struct claim_condition own, struct language_claims *out) {
  const struct ltl_node *node =
      ltl_node_make(m->arena, LTL_ATOM, NULL, NULL, m->atoms.at[atom].span);
  of.first_atom = atom;
  of.n_atoms = 1;
  condition_claim_add(m->arena, node, true, condition_claim_begin(m->arena, &of, own), out);
}

struct ir_expr *condition_constant(struct ir_model *m, int32_t value) {
  struct ir_expr *e = ARENA_NEW(m->arena, struct ir_expr);
  *e = (struct ir_expr){.kind = IR_CONST, .value = value};
  return e;
}

struct ir_expr *condition_operation(struct ir_model *m, enum ir_expr_kind kind,
                                    struct ir_expr *a, struct ir_expr *b) {
  struct ir_expr *e = ARENA_NEW(m->arena, struct ir_expr);
  *e = (struct ir_expr){.kind = kind, .span = a->span, .a = a, .b = b};
  return e;
}
