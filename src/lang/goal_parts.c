/* goal_parts.c - see goal_parts.h. A goal is either an expression or a formula, and each of
 * these two kinds of tree is split by one function. */
#include "lang/goal_parts.h"

#include "lang/condition_claim.h"
#include "lang/conditions.h"
#include "lang/ltl/parse.h"

#include <string.h>

static const char *part_text(struct arena *arena, const char *written, bool is_negated) {
  const char *text = source_bare(arena, written);
  if (!is_negated)
    return text;
  return arena_printf(arena, strpbrk(text, " !%&*+-/<=>?^|") == NULL ? "!%s" : "!(%s)", text);
}

/* ---- expressions ---- */

static bool is_conjunction(const struct ir_expr *e, bool is_negated) {
  if (e->kind == IR_NOT)
    return is_conjunction(e->a, !is_negated);
  return is_negated ? e->kind == IR_OR || e->kind == IR_IMPLY : e->kind == IR_AND;
}

static void add_conjuncts(struct ir_model *m, struct ir_expr *e, bool is_negated,
                          uint32_t subject, struct language_claims *out) {
  if (e->kind == IR_NOT && e->term == IR_NO_TERM && (is_negated || is_conjunction(e, false))) {
    add_conjuncts(m, e->a, !is_negated, subject, out);
  } else if (e->kind != IR_NOT && is_conjunction(e, is_negated)) {
    add_conjuncts(m, e->a, is_negated && e->kind != IR_IMPLY, subject, out);
    add_conjuncts(m, e->b, is_negated, subject, out);
  } else {
    const char *text =
        part_text(m->arena, ir_expr_shown(m->arena, m, e, CONDITION_WIDTH), is_negated);
    condition_claim_add_atom(
        m,
        ir_add_atom(m, text, e->span, is_negated ? condition_operation(m, IR_NOT, e, NULL) : e),
        (struct claim){0}, (struct claim_condition){.finding = text, .subject = subject}, out);
  }
}

/* ---- formulas ---- */

struct conjunct {
  const struct ltl_node *node;
  bool is_negated;
};

struct conjuncts {
  struct conjunct *at;
  uint32_t n, capacity;
};

static bool is_formula_conjunction(const struct ltl_node *f, bool is_negated) {
  if (f->op == LTL_NOT)
    return is_formula_conjunction(f->a, !is_negated);
  return !f->is_joint &&
         (is_negated ? f->op == LTL_OR || f->op == LTL_IMPLIES : f->op == LTL_AND);
}

/* A conjunct keeps the negations that are written directly before it. */
static void split_formula(struct arena *arena, const struct ltl_node *f, bool is_negated,
                          struct conjuncts *out) {
  if (!is_formula_conjunction(f, is_negated)) {
    *ARENA_PUSH(arena, out) = (struct conjunct){f, is_negated};
  } else if (f->op == LTL_NOT) {
    split_formula(arena, f->a, !is_negated, out);
  } else {
    split_formula(arena, f->a, is_negated && f->op != LTL_IMPLIES, out);
    split_formula(arena, f->b, is_negated, out);
  }
}

static void add_formula_conjuncts(struct arena *arena, const struct claim *goal,
                                  const struct ltl_node *f, uint32_t subject,
                                  struct language_claims *out) {
  struct conjuncts all = {0};
  split_formula(arena, f, false, &all);
  for (uint32_t i = 0; i < all.n; i++) {
    struct conjunct c = all.at[i];
    while (c.node->op == LTL_NOT)
      c = (struct conjunct){c.node->a, !c.is_negated};
    const struct claim_condition own = {
        .finding = part_text(arena, condition_text(arena, c.node), c.is_negated),
        .subject = subject};
    condition_claim_add(arena, c.node, !c.is_negated, condition_claim_begin(arena, goal, own),
                        out);
  }
}

/* The c of a goal `<> c`, if that is a conjunction about one state; or NULL. The claim has the
 * negation of the goal. */
static const struct ltl_node *awaited_conjunction(const struct claim *claim) {
  const struct ltl_node *f = claim->formula;
  if (claim->question == NULL || claim->is_of_steps || f == NULL || f->op != LTL_NOT ||
      f->a->op != LTL_EVENTUALLY)
    return NULL;
  const struct ltl_node *c = f->a->a;
  return !ltl_is_temporal(c) && is_formula_conjunction(c, false) ? c : NULL;
}

/* ---- expressions that were folded into a constant ---- */

/* Reads each conjunct by itself, so that a constant one does not absorb the others. Adds
 * nothing and returns false if one is no expression. */
static bool add_unfolded_conjuncts(const struct language *language, struct ir_model *m,
                                   const struct ltl_node *f, uint32_t subject,
                                   struct language_claims *out) {
  struct conjuncts all = {0};
  split_formula(m->arena, f, false, &all);
  struct ir_expr **read = ARENA_ARRAY(m->arena, all.n, struct ir_expr *);
  for (uint32_t i = 0; i < all.n; i++) {
    const char *text = source_squeeze(m->arena, all.at[i].node->span, UINT32_MAX);
    read[i] =
        conditions_read(language, m, diag_open(m->arena),
                        source_make(m->arena, "--reachable", text, (uint32_t)strlen(text)));
    if (read[i] == NULL)
      return false;
  }
  for (uint32_t i = 0; i < all.n; i++)
    add_conjuncts(m, read[i], all.at[i].is_negated, subject, out);
  return true;
}

/* The text of an atom that has become constant, if it is a conjunction; or NULL. */
static const struct ltl_node *folded_conjunction(struct arena *arena,
                                                 const struct ir_property *atom) {
  if (atom->condition->kind != IR_CONST)
    return NULL;
  const struct ltl_formula *f = ltl_parse(arena, diag_open(arena), atom->span.source, NULL);
  return f != NULL && is_formula_conjunction(f->root, false) ? f->root : NULL;
}

/* ---- the interface ---- */

bool goal_parts_exist(struct arena *arena, const struct ir_model *m,
                      const struct claim *claim) {
  if (claim->goal == NULL)
    return awaited_conjunction(claim) != NULL;
  const struct ir_property *atom = &m->atoms.at[claim->first_atom];
  return is_conjunction(atom->condition, false) || folded_conjunction(arena, atom) != NULL;
}

/* The goal's own atom is emptied, since passes change expressions in place. */
static void add_expression_parts(const struct language *language, struct ir_model *m,
                                 uint32_t subject, struct language_claims *out) {
  struct ir_property *atom = &m->atoms.at[m->claims.at[subject].first_atom];
  const struct ltl_node *folded = folded_conjunction(m->arena, atom);
  struct ir_expr *whole = atom->condition;
  atom->condition = condition_constant(m, 0);
  if (folded == NULL || !add_unfolded_conjuncts(language, m, folded, subject, out))
    add_conjuncts(m, whole, false, subject, out);
}

void goal_parts_add(const struct language *language, struct ir_model *m,
                    struct language_claims *out) {
  for (uint32_t i = 0; i < m->claims.n; i++) {
    const struct claim *claim = &m->claims.at[i];
    const struct ltl_node *awaited = awaited_conjunction(claim);
    if (claim->goal != NULL)
      add_expression_parts(language, m, i, out);
    else if (awaited != NULL)
      add_formula_conjuncts(m->arena, claim, awaited, i, out);
  }
}
