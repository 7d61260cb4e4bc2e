/* formula.c - turns ltl blocks into LTL syntax trees, and conditions into atoms of claims.
 *
 * A maximal subformula without temporal operators becomes one atom, so that it is evaluated
 * with short-circuiting as everywhere in Promela: [] (i < N && a[i] > 0) never indexes out of
 * bounds. Only outer negations are stripped, so that p and !p share an atom.
 */
#include "lang/promela/lower/lower.h"

#include "lang/claim_alphabet.h"
#include "lang/ltl/claim.h"
#include "lang/ltl/mistakes.h"
#include "lang/ltl/on_lasso.h"
#include "lang/promela/parse/expr_text.h"
#include "lang/promela/parse/parser.h"

#include <string.h>

/* ---- atoms ---- */

/* An atom or its negation. Without an atom, it is the constant true, or its negation. */
struct literal {
  uint32_t atom; /* counted from the claim's first; or TS_NONE */
  bool is_negated;
};

/* A quantifier or the call of a `let` stays whole, so that reports can name it. */
static bool is_negation(const struct ir_expr *e) {
  return e->kind == IR_NOT && !e->is_form;
}

/* The outermost form of this kind that the expression stands for, or NULL. */
static const struct promela_form *form_of(const struct promela_expr *e, bool is_copy) {
  const struct promela_form *form = e->form;
  while (form != NULL && (form->kind == IR_COPY) != is_copy)
    form = form->inner;
  return form;
}

static bool is_written_negation(const struct promela_expr *e) {
  return e->kind == PROMELA_NOT && form_of(e, false) == NULL;
}

/* An equal atom of the claim is reused. A new one is added only if its number is below `limit`.
 */
static struct literal literal_of(struct promela_lower *l, const char *text, struct ir_expr *e,
                                 uint32_t first, uint32_t limit) {
  bool negated = false;
  for (; is_negation(e); e = e->a)
    negated = !negated;
  if (e->kind == IR_CONST)
    return (struct literal){TS_NONE, (e->value != 0) == negated};
  uint32_t i = first;
  while (i < l->ir.atoms.n && !claim_same_expr(l->ir.atoms.at[i].condition, e))
    i++;
  if (i == l->ir.atoms.n && i - first < limit)
    ir_add_atom(&l->ir, text != NULL ? text : ir_expr_text(l->arena, e), e->span, e);
  return (struct literal){i - first, negated};
}

/* Like lower_atom(), for a lowered condition. */
bool lower_atom_of(struct promela_lower *l, const char *text, struct ir_expr *e, uint32_t first,
                   struct claim_cube *cube, bool *too_many) {
  const struct literal literal = literal_of(l, text, e, first, LTL_ATOMS);
  *cube = (struct claim_cube){0, 0};
  if (literal.atom == TS_NONE)
    return !literal.is_negated;
  if (literal.atom >= LTL_ATOMS) {
    *too_many = true;
    return false;
  }
  *(literal.is_negated ? &cube->negative : &cube->positive) = UINT64_C(1) << literal.atom;
  return true;
}

static bool is_same_span(struct span a, struct span b) {
  return a.source == b.source && a.begin == b.begin && a.end == b.end;
}

static bool is_balanced(const char *text) {
  int depth = 0;
  for (; *text != '\0' && depth >= 0; text++)
    if (*text == '(')
      depth++;
    else if (*text == ')')
      depth--;
  return depth == 0;
}

/* The text of the atom that remains when negations are taken off. It is printed from the tree
 * if the condition `is_part` of a larger macro, or otherwise has no source text of its own. */
static const char *atom_text(struct promela_lower *l, const struct promela_expr *e,
                             const struct ir_expr *condition, bool is_part) {
  bool negated = false;
  for (; is_negation(condition); condition = condition->a)
    negated = !negated;
  for (; is_written_negation(e) && !is_same_span(e->span, e->a->span); e = e->a)
    negated = !negated;
  const char *text = source_squeeze(l->arena, e->span, 200);
  if (!is_part && !negated && e->call == NULL && *text != '\0' && is_balanced(text))
    return text;
  for (; is_written_negation(e); e = e->a)
    negated = !negated;
  text = promela_expr_text(l->arena, e);
  return negated ? arena_printf(l->arena, "!(%s)", text) : text;
}

bool lower_atom(struct promela_lower *l, const struct promela_expr *e, uint32_t first,
                struct claim_cube *cube, bool *too_many) {
  struct ir_expr *condition = lower_expr(l, e);
  return lower_atom_of(l, atom_text(l, e, condition, false), condition, first, cube, too_many);
}

/* ---- formulas ---- */

/* In a formula with its premises. Each new atom is compared with all before it. */
enum { MAX_ATOMS = 4 * CLAIM_PREMISES };
/* The conditions within quantifiers that are tested for vacuity. */
enum { MAX_COPIED = 256 };
/* The bytes after which claim.constants gets no further entry. */
enum { MAX_CONSTANTS = 100 };

struct formula_builder {
  struct promela_lower *l;
  uint32_t first, limit; /* the formula's first atom, and the most that it may have */
  bool too_many, keeps_constants, has_copies;
  const char *values;     /* those of the quantifiers around the current subformula, or NULL */
  uint32_t n_copied;      /* split(): the leaves within quantifiers */
  const char *constants;  /* as in struct claim */
  bool keeps_quantifiers; /* split(): one without temporal operators is a leaf */
};

static enum ltl_op operator_of(enum promela_expr_kind kind) {
  switch (kind) {
  case PROMELA_NOT:
    return LTL_NOT;
  case PROMELA_AND:
    return LTL_AND;
  case PROMELA_OR:
    return LTL_OR;
  case PROMELA_ALWAYS:
    return LTL_ALWAYS;
  case PROMELA_EVENTUALLY:
    return LTL_EVENTUALLY;
  case PROMELA_NEXT:
    return LTL_NEXT;
  case PROMELA_UNTIL:
    return LTL_UNTIL;
  case PROMELA_WEAK_UNTIL:
    return LTL_WEAK_UNTIL;
  case PROMELA_RELEASE:
    return LTL_RELEASE;
  case PROMELA_IMPLIES:
    return LTL_IMPLIES;
  default:
    return LTL_EQUIVALENT;
  }
}

/* True if the operand's span is that of a macro which also holds the operator of `parent`. The
 * text then shows no operator before the operand, or none between it and the other one. */
static bool is_borrowed(const struct promela_expr *e, const struct promela_expr *parent) {
  if (parent == NULL || parent->is_unrolled || e->span.source == NULL ||
      e->span.source != parent->span.source)
    return false;
  const struct span own = e->span, around = parent->span;
  if (is_same_span(own, around))
    return true;
  if (parent->b == NULL)
    return around.begin + strspn(own.source->text + around.begin, "( \t\n") >= own.begin;
  const struct span other = (e == parent->a ? parent->b : parent->a)->span;
  return own.begin <= other.begin && other.begin < own.end;
}

static const char *join_values(struct arena *arena, const char *outer, const char *inner) {
  return outer == NULL || inner == NULL ? (outer == NULL ? inner : outer)
                                        : arena_printf(arena, "%s, %s", outer, inner);
}

/* Turns a condition into a leaf. `parent` is the enclosing formula, or NULL. */
static const struct ltl_node *atom_of(struct formula_builder *r, const struct promela_expr *e,
                                      const struct promela_expr *parent) {
  struct arena *arena = r->l->arena;
  struct ir_expr *condition = lower_expr(r->l, e);
  const char *text = atom_text(r->l, e, condition, is_borrowed(e, parent));
  if (r->values != NULL)
    text = arena_printf(arena, "%s with %s", source_bare(arena, text), r->values);
  if (condition->kind == IR_CONST && e->kind != PROMELA_CONST && !e->is_unrolled &&
      (r->constants == NULL || strlen(r->constants) < MAX_CONSTANTS))
    r->constants = join_values(arena, r->constants,
                               arena_printf(arena, "%s is always %s",
                                            source_bare(arena, promela_expr_text(arena, e)),
                                            condition->value != 0 ? "true" : "false"));
  if (r->keeps_constants &&
      condition->kind == IR_CONST) { /* n == n or n != n, a new atom each time */
    condition = lower_new(r->l, condition->value != 0 ? IR_EQ : IR_NE, e->span);
    condition->a = lower_constant(r->l, (int32_t)r->l->ir.atoms.n, e->span);
    condition->b = condition->a;
  }
  const struct literal literal = literal_of(r->l, text, condition, r->first, r->limit);
  r->too_many |= literal.atom != TS_NONE && literal.atom >= r->limit;
  if (literal.atom == TS_NONE || r->too_many)
    return ltl_node_make(arena, literal.is_negated ? LTL_FALSE : LTL_TRUE, NULL, NULL, e->span);
  struct ltl_node *node = ltl_node_make(arena, LTL_ATOM, NULL, NULL, e->span);
  node->atom = literal.atom;
  node->is_copy = e->is_unrolled;
  node->text = r->l->ir.atoms.at[r->first + node->atom].text;
  return literal.is_negated ? ltl_node_make(arena, LTL_NOT, node, NULL, e->span) : node;
}

/* The values of the copies that the expression is, or NULL. */
static const char *values_of(struct arena *arena, const struct promela_expr *e) {
  const char *values = NULL;
  for (const struct promela_form *form = e->form; form != NULL; form = form->inner)
    if (form->kind == IR_COPY)
      values = join_values(arena, values, arena_printf(arena, "%s", form->text));
  return values;
}

static bool has_eventually(const struct promela_expr *e) {
  return e != NULL && e->shared == NULL &&
         (e->kind == PROMELA_EVENTUALLY || has_eventually(e->a) || has_eventually(e->b));
}

/* True for the implication in `[] ([] p -> <> q)`. */
static bool is_weak_fairness(const struct promela_expr *e, const struct promela_expr *parent) {
  return parent != NULL && parent->kind == PROMELA_ALWAYS && e->a->kind == PROMELA_ALWAYS &&
         e->b->kind == PROMELA_EVENTUALLY;
}

/* Looks for `[] p` in `e`, a part of the left side of the implication. A `let`, a quantifier
 * and a macro without the arrow group it as parentheses do. The left side of an inner
 * implication is checked with that one. */
static void check_premise(struct promela_lower *l, const struct promela_expr *implication,
                          const struct promela_expr *e) {
  if (e->parenthesised || e->form != NULL ||
      (e->a != NULL && is_same_span(e->span, e->a->span) &&
       !is_same_span(e->span, implication->b->span)))
    return;
  if (e->a != NULL && e->b != NULL && promela_is_temporal(e)) {
    if (e->kind != PROMELA_IMPLIES)
      check_premise(l, implication, e->a);
    check_premise(l, implication, e->b);
  } else if (e->kind == PROMELA_ALWAYS && !has_eventually(e)) {
    ltl_report_implication(l->diag, l->model->is_tolerant || l->in_omitted_claim,
                           implication->span, e->span);
  }
}

static const struct ltl_node *node_of(struct formula_builder *r, const struct promela_expr *e,
                                      const struct promela_expr *parent) {
  if (!promela_is_temporal(e))
    return atom_of(r, e, parent);
  if (e->kind == PROMELA_IMPLIES && !is_weak_fairness(e, parent))
    check_premise(r->l, e, e->a);
  const char *outer = r->values, *own = values_of(r->l->arena, e);
  r->values = join_values(r->l->arena, outer, own);
  const struct ltl_node *a = node_of(r, e->a, e);
  const struct ltl_node *b = e->b == NULL ? NULL : node_of(r, e->b, e);
  struct ltl_node *node = ltl_node_make(r->l->arena, operator_of(e->kind), a, b, e->span);
  node->values = own;
  r->has_copies |= own != NULL;
  r->values = outer;
  return node;
}

/* A `let` or a `count` is one condition. So is any quantifier if there are too many copies. */
static bool is_leaf(const struct formula_builder *r, const struct promela_expr *e) {
  if ((e->kind != PROMELA_NOT && e->kind != PROMELA_AND && e->kind != PROMELA_OR &&
       e->kind < PROMELA_ALWAYS) ||
      (e->shared != NULL && e->shared->size > IR_VAST))
    return true;
  for (const struct promela_form *form = e->form; form != NULL; form = form->inner)
    if (form->kind != IR_COPY && (form->kind > IR_EXISTS || r->keeps_quantifiers))
      return !promela_is_temporal(e);
  return false;
}

/* The formula with its Boolean operators too, for lang/conditions.h. Its propositions are
 * lowered only if the conditions are to be listed. Below an operator that stems from a macro
 * (`is_torn`), spans do not show the operands. */
static const struct ltl_node *split(struct formula_builder *r, const struct promela_expr *e,
                                    const struct promela_expr *parent, bool is_torn) {
  struct arena *arena = r->l->arena;
  const struct ltl_node *leaf = NULL;
  struct ltl_node *node = NULL;
  if (!is_leaf(r, e)) {
    const bool tears =
        is_torn || (e->b != NULL && !e->is_unrolled && e->a->span.end > e->b->span.begin);
    const struct ltl_node *a = split(r, e->a, e, tears);
    node = ltl_node_make(arena, operator_of(e->kind), a,
                         e->b == NULL ? NULL : split(r, e->b, e, tears), e->span);
  } else {
    node = ltl_node_make(arena, LTL_ATOM, NULL, NULL, e->span);
    node->is_untestable = promela_is_of_steps(e);
    r->n_copied += e->is_unrolled ? 1 : 0;
    if (r->l->lists_conditions && r->n_copied <= MAX_COPIED && !node->is_untestable)
      leaf = atom_of(r, e, parent);
  }
  node->is_joint = e->is_joint;
  node->is_copy = e->is_unrolled;
  if (leaf != NULL && leaf->op == LTL_NOT)
    return leaf;
  if (leaf != NULL) {
    node->op = leaf->op;
    node->atom = leaf->atom;
  }
  if (r->l->lists_conditions && !promela_is_temporal(e) &&
      (is_torn || is_borrowed(e, parent) || !is_balanced(source_squeeze(arena, e->span, 200))))
    node->text = promela_expr_text(arena, e);
  return node;
}

/* Stands for a formula whose conditions are too many to test. */
static const struct ltl_node *untestable(struct arena *arena, struct span span) {
  struct ltl_node *atom = ltl_node_make(arena, LTL_ATOM, NULL, NULL, span);
  atom->is_untestable = true;
  return ltl_node_make(arena, LTL_EVENTUALLY, atom, NULL, span);
}

/* If the conditions are to be listed, the claim will not run, and its atoms become those of
 * claim->formula. A formula with too many atoms for that keeps the rest that was translated. */
void lower_split_formula(struct promela_lower *l, const struct promela_formula *formula,
                         struct claim *claim) {
  struct formula_builder builder = {.l = l, .first = l->ir.atoms.n, .limit = LTL_ATOMS};
  if (claim->formula != NULL && !claim->is_of_steps)
    return;
  const struct ltl_node *root = split(&builder, formula->formula, NULL, false);
  if (builder.n_copied > (builder.too_many ? 0 : MAX_COPIED)) {
    l->ir.atoms.n = builder.first;
    builder = (struct formula_builder){
        .l = l, .first = builder.first, .limit = LTL_ATOMS, .keeps_quantifiers = true};
    root = split(&builder, formula->formula, NULL, false);
  }
  claim->formula =
      builder.too_many || builder.n_copied > MAX_COPIED || root->height > LTL_HEIGHT
          ? untestable(l->arena, root->span)
          : root;
  if (l->lists_conditions) {
    claim->first_atom = builder.first;
    claim->n_atoms = l->ir.atoms.n - builder.first;
  }
}

/* ---- properties of steps ---- */

static const struct promela_form *chain(struct arena *arena, const struct promela_form *outer,
                                        const struct promela_form *inner) {
  if (outer == NULL)
    return inner;
  struct promela_form *copy = ARENA_NEW(arena, struct promela_form);
  *copy = (struct promela_form){outer->kind, outer->text, chain(arena, outer->inner, inner)};
  return copy;
}

/* Turns `[] p && [] q` into `p && q`, which stands for the same quantifiers. */
static struct promela_expr *without_always(struct arena *arena, const struct promela_expr *e) {
  struct promela_expr *copy = ARENA_NEW(arena, struct promela_expr);
  *copy = e->kind == PROMELA_ALWAYS ? *e->a : *e;
  if (e->kind == PROMELA_ALWAYS) {
    copy->form = chain(arena, e->form, e->a->form);
  } else {
    copy->a = without_always(arena, e->a);
    copy->b = without_always(arena, e->b);
  }
  return copy;
}

/* All of p is one atom, even if it is constant. */
static bool lower_steps(struct promela_lower *l, const struct promela_expr *formula,
                        struct claim *claim, const char **why) {
  struct ir_expr *p = lower_expr(l, without_always(l->model->tree, formula));
  struct ltl_node *atom = ltl_node_make(l->arena, LTL_ATOM, NULL, NULL, formula->span);
  const uint32_t i = ir_add_atom(&l->ir, claim->text, formula->span, p);
  l->ir.atoms.at[i].is_of_steps = claim->is_of_steps = true;
  atom->text = claim->text;
  claim->n_atoms = 1;
  claim->formula = ltl_node_make(l->arena, LTL_ALWAYS, atom, NULL, formula->span);
  return ltl_claim_make(l->arena, claim->formula, claim, why);
}

/* ---- claims ---- */

bool lower_formula(struct promela_lower *l, const struct promela_formula *formula,
                   struct lower_formula_rules rules, struct claim *claim, const char **why) {
  struct formula_builder builder = {.l = l,
                                    .first = l->ir.atoms.n,
                                    .limit = rules.premises == PREMISES_IGNORED ? LTL_ATOMS
                                                                                : MAX_ATOMS,
                                    .keeps_constants = rules.keeps_constants};
  struct premises_atoms copies;
  *claim = (struct claim){.name = formula->name,
                          .alias = formula->alias,
                          .description = arena_printf(l->arena, "ltl %s", formula->name),
                          .text = source_squeeze(l->arena, formula->formula->span, 200),
                          .position = ir_position(formula->span),
                          .first_atom = builder.first};
  if (promela_is_of_steps(formula->formula))
    return lower_steps(l, formula->formula, claim, why);
  const struct ltl_node *root = node_of(&builder, formula->formula, NULL);
  const uint32_t n_atoms = claim->n_atoms = l->ir.atoms.n - builder.first;
  claim->constants = builder.constants;
  *why = "it has too many different conditions";
  if (builder.too_many)
    return false;
  *why = "it has too many nested operators";
  if (root->height > LTL_HEIGHT ||
      !premises_make_claim(l->arena, root, rules.premises, claim, &copies, why))
    return false;
  for (uint32_t i = 0; i < copies.n; i++) {
    const struct ir_property atom = l->ir.atoms.at[builder.first + copies.at[i]];
    ir_add_atom(&l->ir, atom.text, atom.span, atom.condition);
  }
  if (builder.has_copies) {
    struct claim_copies *own = ARENA_NEW(l->arena, struct claim_copies);
    *own =
        (struct claim_copies){{root, builder.first, n_atoms, ltl_on_lasso}, ltl_failing_values};
    claim->copies = own;
  }
  return true;
}
