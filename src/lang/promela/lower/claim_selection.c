/* claim_selection.c - adds the claims that the options select to the model. */
#include "lang/lang.h"
#include "lang/ltl/claim.h"
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/parser.h"

#include <string.h>

/* ---- names for unnamed formulas ---- */

/* Names for the unnamed ltl formulas of a Promela model, by which options and trails refer
 * to them.
 *
 * Spin numbers only the unnamed formulas: ltl_0, ltl_1 and so on, and so does Cairn. Older
 * trails and checkpoints are read under revision 0 of Cairn's Promela rules
 * (tests/compat/README.md), which names a formula by its position among all formulas.
 * A later checkpoint may hold such a name in its --claim. There it is an alias, which selects
 * the formula too, unless another claim has it.
 */

/* Whether a never claim or an explicitly named formula has this name. */
static bool is_declared(const struct promela_model *m, const char *name) {
  for (uint32_t i = 0; i < m->formulas.n; i++)
    if (m->formulas.at[i]->is_named && strcmp(m->formulas.at[i]->name, name) == 0)
      return true;
  for (uint32_t i = 0; i < m->proctypes.n; i++)
    if (m->proctypes.at[i]->kind == PROMELA_NEVER &&
        strcmp(m->proctypes.at[i]->name, name) == 0)
      return true;
  return false;
}

/* Gives the unnamed formulas their final names and aliases. The parser has named each
 * unnamed formula by its position. The last loop drops the aliases ltl_0 to ltl_(next - 1),
 * which the new numbering has used up. */
static void lower_name_formulas(struct promela_lower *l, bool has_aliases) {
  const struct promela_model *m = l->model;
  uint32_t next = 0;
  for (uint32_t i = 0; i < m->formulas.n; i++) {
    struct promela_formula *f = m->formulas.at[i];
    const char *name;
    if (f->is_named)
      continue;
    do
      name = arena_printf(l->arena, "ltl_%u", next++);
    while (is_declared(m, name));
    const bool differs = strcmp(name, f->name) != 0 && !l->ir.legacy.keeps_formula_numbers;
    if (lower_record_revision(l, IR_REVISION_1, differs)) {
      f->alias = has_aliases && !is_declared(m, f->name) ? f->name : NULL;
      f->name = name;
    }
  }
  for (uint32_t i = 0; i < next && i < m->formulas.n; i++)
    m->formulas.at[i]->alias = NULL;
}

/* ---- the selection ---- */

/* Whether the options select this claim or formula. By default all are selected. */
static bool is_chosen(const struct language_options *o, const char *name) {
  for (uint32_t i = 0; i < o->n_claims; i++)
    if (strcmp(o->claim[i], name) == 0)
      return true;
  return o->n_claims == 0;
}

/* Like is_chosen(), for a name or its alias, and records a claim that is not selected. */
static bool select_claim(struct promela_lower *l, const struct language_options *o,
                         const char *name, const char *alias) {
  const bool taken = is_chosen(o, name) || (alias != NULL && is_chosen(o, alias));
  if (!taken)
    *ARENA_PUSH(l->arena, &l->ir.unselected) = name;
  return taken;
}

/* Adds the claim to the model or, if `why` is set, to the properties reported as unchecked. */
static void add(struct promela_lower *l, const struct claim *claim, const char *why) {
  struct ir_dead_labels *dead = &l->ir.dead_labels;
  if (why == NULL) {
    *ARENA_PUSH(l->arena, &l->ir.claims) = *claim;
    return;
  }
  l->ir.unchecked[l->ir.n_unchecked++] = (struct ts_unchecked){
      .kind = TS_UNCHECKED_CLAIM,
      .text = arena_printf(l->arena, "%s (%s:%u: %s)", claim->description, claim->position.file,
                           claim->position.line, why),
      .claim = claim->name};
  while (dead->n > 0 && dead->at[dead->n - 1].claim == l->ir.claims.n)
    dead->n--;
}

/* Adds the claim of a formula that is too large, so that only its own task is inconclusive. An
 * old checkpoint has no task for it. */
static void add_too_large(struct promela_lower *l, const struct language_options *o,
                          struct claim *claim, const char *why) {
  ltl_claim_too_large(l->arena, claim, why);
  add(l, claim, o->premises == PREMISES_IGNORED ? why : NULL);
}

/* Makes each state that accepts every continuation an error state, so that the violation is
 * found without a cycle search. */
static void fail_early(struct arena *arena, struct claim *claim) {
  uint8_t *is_error = ARENA_ARRAY(arena, claim->n_states, uint8_t);
  for (uint32_t i = 0; i < claim->n_states; i++)
    if (claim_is_doomed(claim, i)) {
      is_error[i] = 1;
      claim->is_error = is_error;
    }
}

/* The claim NAME+spin exists only if it is asked for by name. It follows the runs that Spin's
 * claim follows, which matters for assertions and accept labels, and where cycles are not
 * searched for. So constant conditions are kept as atoms, as in Spin, unless the claim is then
 * too large, and it also accepts at the accept labels of processes, whatever the premises. */
static void add_as_spin(struct promela_lower *l, const struct language_options *o,
                        const struct promela_formula *formula) {
  const char *name = arena_printf(l->arena, "%s" CLAIM_AS_SPIN, formula->name), *why = NULL;
  struct claim claim;
  if (o->n_claims == 0 || !is_chosen(o, name) || promela_is_of_steps(formula->formula))
    return;
  const enum premises_use use = lower_has_accept_labels(l) ? PREMISES_IGNORED : o->premises;
  const bool fits =
      lower_formula(l, formula, (struct lower_formula_rules){use, true}, &claim, &why) ||
      lower_formula(l, formula, (struct lower_formula_rules){use, false}, &claim, &why);
  claim.name = name;
  claim.alias = NULL;
  claim.generalised = NULL;
  if (!fits) {
    add_too_large(l, o, &claim, why);
    return;
  }
  if (claim.is_error == NULL)
    fail_early(l->arena, &claim);
  why = lower_has_accept_labels(l) ? lower_join_accept_labels(l, &claim) : NULL;
  if (why != NULL)
    claim.description = arena_printf(l->arena, "ltl %s", name);
  add(l, &claim, why);
}

/* ---- formulas ---- */

/* False, with nothing added, if the formula is too large. */
static bool add_fitting(struct promela_lower *l, enum premises_use premises,
                        const struct promela_formula *formula, struct claim *claim,
                        const char **why) {
  if (!lower_formula(l, formula, (struct lower_formula_rules){premises, false}, claim, why))
    return false;
  lower_split_formula(l, formula, claim);
  add(l, claim, NULL);
  return true;
}

/* True for `forall (…) { f }` with several copies of a temporal f, also after `[]`. */
static bool is_divisible(const struct promela_expr *e) {
  e = e->kind == PROMELA_ALWAYS ? e->a : e;
  const struct promela_form *form = e->form;
  while (form != NULL && form->kind == IR_LET)
    form = form->inner;
  return e->kind == PROMELA_AND && form != NULL && form->kind == IR_FORALL &&
         form->inner == NULL && promela_is_temporal(e);
}

/* Adds the copies under `e` as the formulas NAME/1, NAME/2 and so on, which NAME selects too.
 */
static void add_copies(struct promela_lower *l, const struct language_options *o,
                       const struct promela_formula *whole, const struct promela_expr *e,
                       uint32_t *n) {
  if (e->form == NULL || e->form->kind != IR_COPY) {
    add_copies(l, o, whole, e->a, n);
    add_copies(l, o, whole, e->b, n);
    return;
  }
  struct promela_expr root = whole->formula->kind == PROMELA_ALWAYS ? *whole->formula : *e;
  if (whole->formula->kind == PROMELA_ALWAYS)
    root.a = (struct promela_expr *)(uintptr_t)e;
  root.span = whole->formula->span;
  const struct promela_formula part = {.name =
                                           arena_printf(l->arena, "%s/%u", whole->name, ++*n),
                                       .alias = whole->name,
                                       .span = whole->span,
                                       .formula = &root};
  struct claim claim;
  const char *why;
  if (!select_claim(l, o, part.name, part.alias) ||
      add_fitting(l, o->premises, &part, &claim, &why))
    return;
  ltl_claim_too_large(l->arena, &claim, why);
  add(l, &claim, NULL);
}

static bool names_copy(const struct language_options *o, const char *name) {
  for (uint32_t i = 0; i < o->n_claims; i++)
    if (strncmp(o->claim[i], name, strlen(name)) == 0 && o->claim[i][strlen(name)] == '/')
      return true;
  return false;
}

/* A `forall` is divided only if it must be, since one search serves all its copies. */
static void add_formula(struct promela_lower *l, const struct language_options *o,
                        const struct promela_formula *formula) {
  const uint32_t n_atoms = l->ir.atoms.n;
  const struct promela_expr *e = formula->formula;
  struct claim claim;
  const char *why = NULL;
  uint32_t n = 0;
  if (!is_divisible(e) || !names_copy(o, formula->name)) {
    if (!select_claim(l, o, formula->name, formula->alias) ||
        add_fitting(l, o->premises, formula, &claim, &why))
      return;
    if (!is_divisible(e)) {
      add_too_large(l, o, &claim, why);
      return;
    }
  }
  l->ir.atoms.n = n_atoms;
  add_copies(l, o, formula, e->kind == PROMELA_ALWAYS ? e->a : e, &n);
}

void lower_requested_formula(struct promela_lower *l, struct promela_expr *e, const char *text,
                             enum premises_use premises) {
  const struct promela_formula formula = {.name = text, .formula = e};
  const uint32_t first = l->ir.claims.n;
  add_formula(l, &(struct language_options){.premises = premises}, &formula);
  for (uint32_t i = first; i < l->ir.claims.n; i++) {
    l->ir.claims.at[i].is_requested = true;
    l->ir.claims.at[i].text = NULL;
  }
}

/* On request, also adds the claims that find acceptance and non-progress cycles. */
void lower_claims(struct promela_lower *l, const struct language_options *o) {
  const struct promela_model *model = l->model;
  struct claim claim;
  const char *why;
  bool reads_labels = o->acceptance;
  lower_name_formulas(l, o->is_tolerant && !o->is_plain);
  l->in_claim = true;
  l->in_omitted_claim = o->omits_claims;
  for (uint32_t i = 0; i < model->formulas.n; i++) {
    add_formula(l, o, model->formulas.at[i]);
    add_as_spin(l, o, model->formulas.at[i]);
  }
  for (uint32_t i = 0; i < model->proctypes.n; i++)
    if (model->proctypes.at[i]->kind == PROMELA_NEVER &&
        select_claim(l, o, model->proctypes.at[i]->name, NULL)) {
      reads_labels = true;
      why = lower_never(l, &l->frame[i], &claim);
      add(l, &claim, why);
    }
  l->in_claim = l->in_omitted_claim = false;
  if (reads_labels)
    lower_warn_of_inner_labels(l);
  if (o->acceptance && lower_has_accept_labels(l))
    ir_add_acceptance(&l->ir, "a label 'accept'", (struct span){0}, lower_accepted(l));
  if (lower_checks_progress(model, o))
    lower_progress_claim(l);
}
