/* parse.c - parses a model together with the invariants, measures, formulas and goals of the
 * command line. See parse.h. */
#include "driver/load/parse.h"

#include "driver/load/claim_names.h"
#include "driver/load/exempt.h"

#include <string.h>
#include <xxhash.h>

/* Opens a model whose language builds the transition system itself. For a net, `process_slots`
 * holds the bits per token counter that a trail or checkpoint recorded. */
static bool open_all(struct loaded *l, const char *const *invariant, uint32_t n) {
  uint32_t all = n + l->n_measures;
  struct language_expression *expression =
      ARENA_ARRAY(l->arena, all, struct language_expression);
  for (uint32_t i = 0; i < all; i++) {
    const char *text = i < n ? invariant[i] : l->measure[i - n];
    expression[i].is_measure = i >= n;
    expression[i].source = source_make(l->arena, i < n ? "--invariant" : "expression", text,
                                       (uint32_t)strlen(text));
  }
  if (l->process_slots > 0 && !l->o->value[OPTION_TOKEN_BITS].given && l->how.token_bits == 8)
    l->how.widened = l->process_slots > 16 ? 32 : 16;
  l->ts = l->language->open(l->arena, l->diag, l->source, &l->how, expression, all);
  return l->ts != NULL;
}

/* Adds the included files, which are the sources read after the model, to its hash. */
static uint64_t hash_included(const struct loaded *l, uint64_t hash) {
  const struct source *source = *arena_sources(l->arena);
  for (; source != NULL && source != l->source; source = source->earlier)
    hash = XXH3_64bits_withSeed(source->text, source->length, hash);
  return hash;
}

/* Adds the formulas of --ltl, the automaton files that --claim names, and the goals of
 * --reachable. */
static bool add_claims(struct loaded *l, const char **unreadable) {
  const char *why = NULL;
  for (uint32_t i = 0; i < l->how.n_formulas; i++) {
    const char *text = l->how.formula[i];
    if (!language_add_formula(l->language, l->model, l->diag,
                              source_make(l->arena, "--ltl", text, (uint32_t)strlen(text)))) {
      if (claim_names_has(l->model, text))
        diag_hint(l->diag,
                  "--ltl takes a formula; to check the claim of this name, write --claim %s",
                  text);
      return false;
    }
  }
  for (uint32_t i = 0; i < l->how.n_claims; i++) {
    if (!language_is_automaton(l->how.claim[i]))
      continue;
    const struct source *source =
        source_read_as(l->arena, l->how.claim[i], l->how.legacy.is_verbatim, &why);
    if (source == NULL)
      *unreadable = arena_printf(l->arena, "%s: %s", l->how.claim[i], why);
    if (source == NULL || !language_add_automaton(l->language, l->model, l->diag, source))
      return false;
  }
  return language_add_goals(l->language, l->model, l->diag, &l->how);
}

bool parse_model(struct loaded *l, const char *const *invariant, uint32_t n,
                 const char **unreadable) {
  if (!loaded_is_compiled(l))
    return open_all(l, invariant, n);
  if (n > 0) { /* otherwise keep those that a trail may have set */
    l->how.condition = invariant;
    l->how.n_conditions = n;
  }
  l->model = l->language->parse(l->arena, l->diag, l->source, &l->how);
  bool fine = l->model != NULL;
  if (fine) {
    l->model->hash = hash_included(l, l->model->hash);
    l->model->legacy = l->how.legacy;
    exempt_mark(l);
  }
  for (uint32_t i = 0; fine && i < n; i++) {
    struct source *text =
        source_make(l->arena, "--invariant", invariant[i], (uint32_t)strlen(invariant[i]));
    fine = language_add_invariant(l->language, l->model, l->diag, text);
  }
  for (uint32_t i = 0; fine && i < l->n_measures; i++) {
    struct source *text =
        source_make(l->arena, "expression", l->measure[i], (uint32_t)strlen(l->measure[i]));
    fine = language_add_measure(l->language, l->model, l->diag, text);
  }
  if (!fine || !add_claims(l, unreadable) || diag_errors(l->diag) > 0)
    return false;
  /* Finds out which claims allow reductions, unless only the basic ones are wanted. */
  language_analyse_claims(l->model, loaded_keeps_basic(l));
  /* Mutations are judged by the statements as they are written. */
  return l->weak.model == TS_SC || l->how.mutations != NULL ||
         ir_add_weak_memory(l->model, &l->weak, l->diag);
}
