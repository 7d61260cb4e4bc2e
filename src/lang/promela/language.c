/* language.c - the front end for Promela, the language of Spin.
 *
 * Conditions from the command line are added to the finished model, so the syntax tree and the
 * state of the lowering (promela_lower) are kept until finish(). docs/reference/promela.md
 * describes the accepted language and the differences from Spin.
 */
#include "lang/lang.h"
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/parser.h"
#include "lang/promela/promela.h"

#include <string.h>
#include <xxhash.h>

extern const struct language language_promela;

/* Mixes the options that change the model's meaning into its hash, which ties trails and
 * checkpoints to the model. */
static uint64_t hash_options(const struct language_options *o, uint64_t hash) {
  for (uint32_t i = 0; i < o->n_defines; i++)
    hash = XXH3_64bits_withSeed(o->define[i], strlen(o->define[i]) + 1, hash);
  for (uint32_t i = 0; i < o->n_claims; i++)
    hash = XXH3_64bits_withSeed(o->claim[i], strlen(o->claim[i]), hash);
  if (o->n_fixed > 0)
    hash = XXH3_64bits_withSeed(&o->n_fixed, sizeof o->n_fixed, hash);
  if (o->ignores_xr_xs)
    hash = XXH3_64bits_withSeed("xr", 2, hash);
  const uint8_t flags[3] = {o->sends_may_lose, o->end_needs_empty, o->as_spin};
  return XXH3_64bits_withSeed(flags, sizeof flags, hash);
}

static bool has_kind(const struct promela_model *tree, enum promela_process_kind kind) {
  for (uint32_t i = 0; i < tree->proctypes.n; i++)
    if (tree->proctypes.at[i]->kind == kind)
      return true;
  return false;
}

static struct ir_model *parse(struct arena *arena, struct diag *diag,
                              const struct source *source,
                              const struct language_options *options) {
  static const struct language_options none = {0};
  const struct language_options *o = options == NULL ? &none : options;
  struct promela_model *tree = promela_read(arena, diag, source, o);
  if (tree != NULL && o->skips_claims && o->n_claims == 0 &&
      (tree->formulas.n > 0 || has_kind(tree, PROMELA_NEVER)) &&
      !has_kind(tree, PROMELA_TRACE) && !has_kind(tree, PROMELA_NOTRACE)) {
    static const char *const name = "none";
    struct language_options *without = ARENA_NEW(arena, struct language_options);
    *without = *o;
    without->claim = &name;
    without->n_claims = 1;
    o = without;
  }
  struct ir_model *model = tree == NULL ? NULL : lower_model(diag, tree, o);
  if (model != NULL)
    model->hash = hash_options(o, XXH3_64bits(source->text, source->length));
  return model;
}

static bool recognises(const struct source *source) {
  if (language_find_word(source, "proctype", 0) > 0)
    return true;
  uint32_t at = language_find_word(source, "init", 0);
  for (; at > 0; at = language_find_word(source, "init", at)) {
    const char *next = source->text + at;
    if (next[strspn(next, " \t\r\n")] == '{')
      return true;
  }
  return false;
}

/* The expression reaches into processes by remote references. The hidden variables that it
 * reads return to the state, and its embedded C is tied to variables. */
static struct ir_expr *read_text(struct ir_model *model, struct diag *diag,
                                 const struct source *source, bool is_of_step) {
  uint32_t errors = diag_errors(diag);
  struct promela_lower *l = lower_of(model);
  struct promela_expr *tree =
      (is_of_step ? promela_read_step : promela_read_condition)(l->model, diag, source);
  if (tree == NULL || diag_errors(diag) > errors)
    return NULL;
  if (promela_is_temporal(tree)) {
    diag_error(diag, tree->span, "this must be a condition on one state");
    diag_hint(diag, "give a formula with temporal operators to --ltl");
    return NULL;
  }
  struct diag *const own = l->diag;
  l->diag = diag;
  lower_mark_idle(tree, false);
  struct ir_expr *value = lower_expr(l, tree);
  lower_unhide(l, value);
  lower_resolve_c(l);
  lower_features(l);
  lower_check_pids(l);
  l->diag = own;
  return diag_errors(diag) > errors ? NULL : value;
}

static struct ir_expr *read_expr(struct ir_model *model, struct diag *diag,
                                 const struct source *source) {
  return read_text(model, diag, source, false);
}

static struct ir_expr *read_step(struct ir_model *model, struct diag *diag,
                                 const struct source *source) {
  return read_text(model, diag, source, true);
}

static bool is_of_steps(struct ir_model *model, const struct source *source) {
  struct promela_model *tree = lower_of(model)->model;
  const uint32_t n_remarks = tree->remarks.n, n_suspects = tree->suspects.n;
  const struct promela_expr *e = promela_has_forms(tree, source)
                                     ? promela_read_step(tree, diag_open(model->arena), source)
                                     : NULL;
  tree->remarks.n = n_remarks;
  tree->suspects.n = n_suspects;
  return e != NULL && !promela_is_temporal(e) && promela_is_of_steps(e);
}

/* Like read_expr(), but follows the rules of never claims. */
static struct ir_expr *read_atom(struct ir_model *model, struct diag *diag,
                                 const struct source *source) {
  struct promela_lower *l = lower_of(model);
  l->in_claim = true;
  struct ir_expr *value = read_expr(model, diag, source);
  l->in_claim = false;
  return value;
}

/* The parser that all languages share knows no quantifiers. */
static bool add_formula(struct ir_model *model, struct diag *diag, const struct source *source,
                        const char *name, enum premises_use premises) {
  struct promela_lower *l = lower_of(model);
  const uint32_t first = model->atoms.n;
  if (!promela_has_forms(l->model, source))
    return false;
  struct promela_expr *tree = promela_read_formula(l->model, diag, source);
  if (tree == NULL)
    return true;
  lower_mark_idle(tree, false);
  l->in_claim = true;
  lower_requested_formula(l, tree, name, premises);
  l->in_claim = false;
  for (uint32_t i = first; i < model->atoms.n; i++)
    lower_unhide(l, model->atoms.at[i].condition);
  lower_check_pids(l);
  lower_resolve_c(l);
  lower_features(l);
  return true;
}

static const struct source *expand(struct ir_model *model, const struct source *source) {
  return promela_expand(lower_of(model)->model, source);
}

/* Frees the syntax tree. The IR holds only copies of its parts, and names, which live in the
 * model's arena. */
static void finish(struct ir_model *model) {
  struct promela_model *tree = lower_of(model)->model;
  arena_close(tree->tree);
  tree->tree = NULL;
}

const struct language language_promela = {
    .name = "promela",
    .extensions = ".pml .prom .promela .pm .pr .prm .spin",
    .summary = "Promela, the language of Spin",
    .traits = LANGUAGE_CHECKED,
    .supports = LANGUAGE_DEFINES | LANGUAGE_CHANNELS | LANGUAGE_SPIN | LANGUAGE_STATEMENTS |
                LANGUAGE_ENDS | LANGUAGE_COMPILED,
    .parse = parse,
    .recognises = recognises,
    .read = read_expr,
    .read_atom = read_atom,
    .read_step = read_step,
    .is_of_steps = is_of_steps,
    .add_formula = add_formula,
    .expand = expand,
    .finish = finish,
    .index = promela_index,
};
