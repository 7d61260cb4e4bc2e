/* formula.c - turns LTL formulas, with their macros, and HOA automata into claims, for any
 * language.
 *
 * A language supplies a callback that turns one of its expressions into an atom (struct
 * language_atoms). All IR languages share one.
 */
#include "lang/conditions.h"
#include "lang/goal_parts.h"
#include "lang/lang.h"
#include "lang/ltl/claim.h"
#include "lang/ltl/hoa.h"
#include "lang/ltl/lexer.h"
#include "lang/ltl/parse.h"
#include "lang/ltl/short_circuit.h"

#include <assert.h>
#include <string.h>
#include <strings.h>
#include <xxhash.h>

#define FORMULA_WIDTH 200u /* bytes of a formula that are shown */

/* Limits on an automaton read from a file. */
enum { MAX_STATES = 4096, MAX_EDGES = 65536 };

/* What a source holds. The claim of a GOAL accepts the runs that satisfy its formula. */
enum content { AUTOMATA, FORMULA, GOAL };

struct atom_reader {
  struct arena *arena;
  const struct language_atoms *atoms;
  struct formula_atom {
    const struct source *text;
    struct span span;
  } *at;
  uint32_t n, capacity;
};

/* ---- macros ---- */

/* The macros in a formula of the command line.
 *
 * Macros are replaced as text, as they are in the model. That matters if one holds a temporal
 * operator, or a logical one outside parentheses. Any other is left to the parser of
 * propositions, so that reports show its name.
 */

struct expansion {
  const struct language *language;
  struct ir_model *model;
  bool is_needed;
};

static bool is_temporal(struct ltl_token t) {
  return t.kind == LTL_T_UNARY || (t.kind == LTL_T_BINARY && t.op >= LTL_UNTIL);
}

static uint32_t count_temporal(const struct source *source) {
  uint32_t n = 0;
  for (struct ltl_token t = ltl_token_at(source, 0); t.kind != LTL_T_END;
       t = ltl_token_at(source, t.end))
    n += is_temporal(t) ? 1 : 0;
  return n;
}

static bool has_open_operator(const struct source *source) {
  int depth = 0;
  for (struct ltl_token t = ltl_token_at(source, 0); t.kind != LTL_T_END;
       t = ltl_token_at(source, t.end)) {
    if (t.kind == LTL_T_OPEN || t.kind == LTL_T_LBRACKET)
      depth++;
    if (t.kind == LTL_T_CLOSE || t.kind == LTL_T_RBRACKET)
      depth--;
    if (depth == 0 && t.kind == LTL_T_BINARY)
      return true;
  }
  return false;
}

/* A reader of atoms that only looks at their expansions. */
static bool examine(void *context, struct diag *, struct span span, uint32_t *number) {
  struct expansion *e = context;
  const char *text = source_squeeze(e->model->arena, span, UINT32_MAX);
  const struct source *own = NULL;
  *number = 0;
  if (!e->is_needed)
    own = e->language->expand(e->model,
                              source_make(e->model->arena, "", text, (uint32_t)strlen(text)));
  e->is_needed |= own != NULL && has_open_operator(own);
  return true;
}

/* The formula with its macros expanded, if one of them is more than a proposition; otherwise
 * NULL. An expansion that is no formula is not used: a variable in it may be named U or V. */
static const struct source *formula_expand(const struct language *language,
                                           struct ir_model *model,
                                           const struct source *source) {
  const struct source *text = language->expand == NULL ? NULL : language->expand(model, source);
  if (text == NULL)
    return NULL;
  struct expansion e = {language, model, count_temporal(text) > count_temporal(source)};
  const struct ltl_reader reader = {.atom = examine, .context = &e};
  struct diag *ignored = diag_open(model->arena);
  ltl_parse(model->arena, ignored, source, &reader);
  return e.is_needed && ltl_parse(model->arena, ignored, text, &reader) != NULL ? text : NULL;
}

/* ---- claims ---- */

/* Numbers the atoms of a formula. Equal texts share a number; a new one is added to the model.
 * The language parses a copy of the text, so diag_relocate() moves its messages back to the
 * place in the formula. */
static bool read_atom(void *context, struct diag *diag, struct span span, uint32_t *number) {
  struct atom_reader *r = context;
  const char *text = source_squeeze(r->arena, span, UINT32_MAX);
  for (*number = 0; *number < r->n; ++*number)
    if (strcmp(r->at[*number].text->text, text) == 0)
      return true;
  const struct source *part = source_make(r->arena, "formula", text, (uint32_t)strlen(text));
  const bool added = r->atoms->add(r->atoms->context, diag, part, span);
  diag_relocate(diag, part, span);
  if (!added)
    return false;
  *ARENA_PUSH(r->arena, r) = (struct formula_atom){part, span};
  return true;
}

static bool selects(void *context, const char *name, size_t length) {
  const struct ir_model *m = ((const struct atom_reader *)context)->atoms->arrows;
  for (uint32_t i = 0; m != NULL && i < m->n_processes; i++)
    if (strlen(m->process[i]->name) == length && memcmp(m->process[i]->name, name, length) == 0)
      return true;
  return false;
}

/* If the name is an atom, the formula is refused, so it does no harm that it has been added. */
static bool declares(void *context, const char *name, bool is_called) {
  const struct atom_reader *r = context;
  const struct language_atoms *atoms = r->atoms;
  if (atoms->declares != NULL && atoms->declares(atoms->context, name, is_called))
    return true;
  const struct source *text = source_make(r->arena, "formula", name, (uint32_t)strlen(name));
  return !is_called && atoms->add(atoms->context, diag_open(r->arena), text,
                                  (struct span){text, 0, text->length});
}

static bool varies(void *context, const char *name) {
  const struct language_atoms *atoms = ((const struct atom_reader *)context)->atoms;
  return atoms->is_constant == NULL || !atoms->is_constant(atoms->context, name);
}

static void push(struct arena *arena, struct language_claims *claims, struct claim *claim) {
  claim->first_atom = claims->n_atoms;
  claims->n_atoms += claim->n_atoms;
  *ARENA_PUSH(arena, claims) = *claim;
}

/* Parses a formula and adds the claim that accepts the runs that violate it, or its negation.
 */
static bool add_formula(struct arena *arena, struct diag *diag, const struct source *source,
                        const struct language_atoms *atoms, struct language_claims *claims,
                        bool negates) {
  struct atom_reader reading = {.arena = arena, .atoms = atoms};
  const struct ltl_reader reader = {.atom = read_atom,
                                    .context = &reading,
                                    .is_flat = atoms->is_flat && !atoms->is_tolerant,
                                    .declares = atoms->is_tolerant ? NULL : declares,
                                    .varies = atoms->is_tolerant ? NULL : varies,
                                    .selects = selects,
                                    .refuses_slips = !atoms->is_tolerant,
                                    .is_unlimited = true};
  const struct ltl_formula *f =
      ltl_parse(arena, diag, atoms->expanded != NULL ? atoms->expanded : source, &reader);
  struct premises_atoms copies;
  const char *why = NULL;
  if (f == NULL)
    return false;
  const char *text =
      source_squeeze(arena, (struct span){source, 0, source->length}, FORMULA_WIDTH);
  struct claim claim = {
      .name = text,
      .description = arena_printf(arena, "ltl %s", text),
      .is_requested = true,
      .first_atom = claims->n_atoms,
      .n_atoms = reading.n,
      .formula =
          negates ? ltl_node_make(arena, LTL_NOT, f->root, NULL, f->root->span) : f->root};
  if (premises_make_claim(arena, claim.formula, atoms->premises, &claim, &copies, &why))
    short_circuit_prepare(&claim);
  else
    ltl_claim_too_large(arena, &claim, why);
  for (uint32_t i = 0; i < copies.n; i++) {
    const struct formula_atom *atom = &reading.at[copies.at[i]];
    if (!atoms->add(atoms->context, diag_open(arena), atom->text, atom->span))
      return false;
  }
  claims->n_atoms += reading.n + copies.n;
  *ARENA_PUSH(arena, claims) = claim;
  return true;
}

/* Makes a claim of an automaton. Its propositions are expressions of the model's language. */
static bool automaton_claim(struct arena *arena, struct diag *diag, const struct source *source,
                            const struct hoa *hoa, const struct language_atoms *atoms,
                            struct claim *claim) {
  if (hoa->buchi->n_states > MAX_STATES || hoa->buchi->n_edges > MAX_EDGES) {
    diag_error(diag, (struct span){source, 0, 0},
               "the automaton has more than %d states or %d edges", MAX_STATES, MAX_EDGES);
    return false;
  }
  for (uint32_t i = 0; i < hoa->n_atoms; i++) {
    const struct source *part =
        source_make(arena, "proposition", hoa->atom[i], (uint32_t)strlen(hoa->atom[i]));
    if (!atoms->add(atoms->context, diag, part, hoa->position[i]))
      return false;
  }
  *claim = (struct claim){.kind = CLAIM_AUTOMATON,
                          .name = source->name,
                          .alias = source->name,
                          .n_atoms = hoa->n_atoms,
                          .stutter_invariant = hoa->stutter_invariant,
                          .declares_invariance = hoa->declares_invariance};
  ltl_claim_from_buchi(hoa->buchi, claim);
  return true;
}

/* Adds the claim of a formula, or one for each automaton of a file: FILE, FILE#2 and so on. A
 * command that runs only one claim skips those with `continues_file`, with a warning. */
static bool read_claims(struct arena *arena, struct diag *diag, const struct source *source,
                        const struct language_atoms *atoms, struct language_claims *claims,
                        enum content content) {
  struct claim claim;
  claims->hash =
      XXH3_64bits_withSeed(source->text, source->length, claims->hash + (content == GOAL));
  if (content != AUTOMATA)
    return add_formula(arena, diag, source, atoms, claims, content == GOAL);
  uint32_t n = 0;
  for (const struct hoa *hoa = hoa_read(arena, diag, source); hoa != NULL; hoa = hoa->next) {
    if (!automaton_claim(arena, diag, source, hoa, atoms, &claim))
      return false;
    claim.continues_file = n++ > 0;
    if (claim.continues_file)
      claim.name = arena_printf(arena, "%s#%u", source->name, n);
    claim.description = arena_printf(arena, "automaton %s", claim.name);
    push(arena, claims, &claim);
  }
  return n > 0;
}

/* ---- goals and conditions ---- */

static const struct source *goal_source(struct arena *arena, const char *text) {
  return source_make(arena, "--reachable", text, (uint32_t)strlen(text));
}

static void name_question(struct arena *arena, const char *text, struct claim *claim) {
  const struct source *source = goal_source(arena, text);
  claim->question =
      source_squeeze(arena, (struct span){source, 0, source->length}, FORMULA_WIDTH);
  claim->name = claim->description = arena_printf(arena, "reachable %s", claim->question);
  claim->is_requested = true;
  claim->copies = NULL;
}

enum goal_form { GOAL_EXPRESSION, GOAL_EITHER, GOAL_FORMULA };

static bool accept_any(void *, struct diag *, struct span, uint32_t *number) {
  *number = 0;
  return true;
}

/* True if the text is no formula, and each temporal operator in it is a name of the model. */
static bool uses_only_names(struct arena *arena, const struct source *source,
                            const struct language_atoms *atoms) {
  struct atom_reader reading = {.arena = arena, .atoms = atoms};
  const struct ltl_reader reader = {
      .atom = accept_any, .context = &reading, .declares = declares, .selects = selects};
  if (ltl_parse(arena, diag_open(arena), source, &reader) != NULL)
    return false;
  for (struct ltl_token t = ltl_token_at(source, 0); t.kind != LTL_T_END;
       t = ltl_token_at(source, t.end))
    if (is_temporal(t) &&
        !declares(&reading, arena_text(arena, source->text + t.begin, t.end - t.begin), false))
      return false;
  return true;
}

/* An operator such as U may also be a variable. */
static enum goal_form form_of(const struct source *source) {
  for (struct ltl_token t = ltl_token_at(source, 0); t.kind != LTL_T_END;
       t = ltl_token_at(source, t.end))
    if (ltl_token_is(source, t, "<>") || ltl_token_is(source, t, "[]"))
      return GOAL_FORMULA;
  return count_temporal(source) > 0 ? GOAL_EITHER : GOAL_EXPRESSION;
}

/* Adds the claim of `[] !goal`. If the goal is a formula, it only sets *formula. */
static bool read_goal(struct arena *arena, struct diag *diag, const char *goal,
                      const struct language_atoms *atoms, struct language_claims *claims,
                      const struct source **formula) {
  const struct source *source = goal_source(arena, goal);
  const struct source *text = atoms->expanded != NULL ? atoms->expanded : source;
  const struct span all = {source, 0, source->length};
  const enum goal_form form = form_of(text);
  const char *why = NULL;
  if (form == GOAL_FORMULA ||
      !atoms->add(atoms->context, form == GOAL_EITHER ? diag_open(arena) : diag, source, all)) {
    *formula = source;
    if (form != GOAL_EITHER || !uses_only_names(arena, text, atoms))
      return form != GOAL_EXPRESSION;
    atoms->add(atoms->context, diag, source, all); /* for its errors */
    return false;
  }
  claims->hash = XXH3_64bits_withSeed(goal, source->length + (size_t)1, claims->hash);
  struct claim claim = {.n_atoms = 1};
  name_question(arena, goal, &claim);
  claim.goal = claim.question;
  const struct ltl_node *f = ltl_node_make(arena, LTL_ATOM, NULL, NULL, all);
  claim.formula =
      ltl_node_make(arena, LTL_ALWAYS, ltl_node_make(arena, LTL_NOT, f, NULL, all), NULL, all);
  if (!ltl_claim_make(arena, claim.formula, &claim, &why))
    return false;
  push(arena, claims, &claim);
  return true;
}

/* Replaces the claims by those for their conditions, and for the conditions of the invariants.
 * An invariant is read as a formula for that. */
static void list_conditions(struct arena *arena, const struct language_options *options,
                            const struct language_atoms *atoms,
                            struct language_claims *claims) {
  struct language_claims out = {.n_atoms = claims->n_atoms, .hash = claims->hash};
  for (uint32_t i = 0; i < claims->n; i++)
    conditions_add(arena, &claims->at[i], i, &out);
  for (uint32_t i = 0; i < options->n_conditions; i++) {
    const char *text = options->condition[i];
    struct atom_reader reading = {.arena = arena, .atoms = atoms};
    const struct ltl_reader reader = {
        .atom = read_atom, .context = &reading, .selects = selects};
    if (!conditions_exist_in(arena, text))
      continue;
    const struct ltl_formula *f =
        ltl_parse(arena, diag_open(arena), conditions_source(arena, text), &reader);
    if (f == NULL)
      conditions_add_unknown(arena, TS_NONE, &out);
    else
      conditions_add(
          arena,
          &(struct claim){.first_atom = out.n_atoms, .n_atoms = reading.n, .formula = f->root},
          TS_NONE, &out);
    out.n_atoms += reading.n;
  }
  *claims = out;
}

/* ---- models that bypass the IR ---- */

/* With `is_verbatim`, a file's bytes are not cleaned, for trails and checkpoints that hold a
 * hash of them. */
bool language_read_claims(struct arena *arena, struct diag *diag,
                          const struct language_options *options,
                          const struct language_atoms *atoms, struct language_claims *claims) {
  for (uint32_t i = 0; i < options->n_formulas; i++) {
    const char *text = options->formula[i];
    const struct source *source = source_make(arena, "--ltl", text, (uint32_t)strlen(text));
    if (!read_claims(arena, diag, source, atoms, claims, FORMULA))
      return false;
  }
  for (uint32_t i = 0; i < options->n_claims; i++) {
    const char *why = NULL, *path = options->claim[i];
    if (!language_is_automaton(path))
      continue;
    const struct source *source =
        source_read_as(arena, path, options->legacy.is_verbatim, &why);
    if (source == NULL)
      diag_error(diag, (struct span){0}, "%s: %s", path, why);
    if (source == NULL || !read_claims(arena, diag, source, atoms, claims, AUTOMATA))
      return false;
  }
  for (uint32_t i = 0; i < options->n_goals; i++) {
    const struct source *formula = NULL;
    if (!read_goal(arena, diag, options->goal[i], atoms, claims, &formula) ||
        (formula != NULL && !read_claims(arena, diag, formula, atoms, claims, GOAL)))
      return false;
    name_question(arena, options->goal[i], &claims->at[claims->n - 1]);
  }
  if (options->listing == LANGUAGE_CONDITIONS)
    list_conditions(arena, options, atoms, claims);
  return true;
}

/* ---- IR models ---- */

struct ir_context {
  const struct language *language;
  struct ir_model *model;
};

static bool add_condition(void *context, struct diag *diag, const struct source *text,
                          struct span span) {
  const struct ir_context *a = context;
  struct ir_expr *condition = conditions_read(a->language, a->model, diag, text);
  if (condition != NULL)
    ir_add_atom(a->model, text->text, span, condition);
  return condition != NULL;
}

/* True for a local variable, or with `is_called` for a macro. */
static bool has_name(void *context, const char *name, bool is_called) {
  const struct ir_context *a = context;
  struct ir_model *m = a->model;
  for (uint32_t i = 0; i < m->n_processes && !is_called; i++)
    for (uint32_t k = 0; k < m->process[i]->n_variables; k++)
      if (strcmp(m->process[i]->variable[k]->name, name) == 0)
        return true;
  if (!is_called || a->language->expand == NULL)
    return false;
  const char *test = arena_printf(m->arena, "#ifdef %s\n1\n#endif\n", name);
  const struct source *text =
      a->language->expand(m, source_make(m->arena, "", test, (uint32_t)strlen(test)));
  return text != NULL && text->length > 0;
}

static bool is_constant(void *context, const char *name) {
  const struct ir_context *a = context;
  struct arena *arena = a->model->arena;
  const struct ir_expr *e =
      conditions_read(a->language, a->model, diag_open(arena),
                      source_make(arena, "", name, (uint32_t)strlen(name)));
  return e != NULL && ir_range(e).low == ir_range(e).high;
}

static bool add_claim(const struct language *language, struct ir_model *model,
                      struct diag *diag, const struct source *source, enum content content,
                      enum premises_use premises) {
  struct ir_context asking = {language, model};
  const struct language_atoms atoms = {
      .context = &asking,
      .add = add_condition,
      .arrows = language->traits & LANGUAGE_ARROWS ? model : NULL,
      .premises = premises,
      .is_tolerant = model->is_tolerant,
      .is_flat = (language->traits & LANGUAGE_FLAT_LOGIC) != 0,
      .declares = has_name,
      .is_constant = is_constant,
      .expanded = content != AUTOMATA ? formula_expand(language, model, source) : NULL};
  struct language_claims claims = {.n_atoms = model->atoms.n, .hash = model->hash};
  if (!read_claims(model->arena, diag, source, &atoms, &claims, content))
    return false;
  for (uint32_t i = 0; i < claims.n; i++)
    *ARENA_PUSH(model->arena, &model->claims) = claims.at[i];
  model->hash = claims.hash;
  return true;
}

bool language_add_formula(const struct language *language, struct ir_model *model,
                          struct diag *diag, const struct source *source,
                          enum premises_use premises) {
  const uint32_t n_errors = diag_errors(diag);
  const char *name =
      source_squeeze(model->arena, (struct span){source, 0, source->length}, FORMULA_WIDTH);
  if (language->add_formula == NULL ||
      !language->add_formula(model, diag, source, name, premises))
    return add_claim(language, model, diag, source, FORMULA, premises);
  model->hash = XXH3_64bits_withSeed(source->text, source->length, model->hash);
  return diag_errors(diag) == n_errors;
}

bool language_add_automaton(const struct language *language, struct ir_model *model,
                            struct diag *diag, const struct source *source) {
  return add_claim(language, model, diag, source, AUTOMATA, PREMISES_IGNORED);
}

static struct language_claims claims_of(const struct ir_model *m) {
  return (struct language_claims){m->claims.at, m->claims.n, m->claims.capacity, m->atoms.n,
                                  m->hash};
}

static void set_claims(struct ir_model *m, struct language_claims claims) {
  m->claims = (struct ir_claims){claims.at, claims.n, claims.capacity};
  m->hash = claims.hash;
}

static bool is_balanced(const struct source *source) {
  int depth = 0;
  for (struct ltl_token t = ltl_token_at(source, 0); t.kind != LTL_T_END && depth >= 0;
       t = ltl_token_at(source, t.end))
    depth += (t.kind == LTL_T_OPEN) - (t.kind == LTL_T_CLOSE);
  return depth == 0;
}

/* A condition on a step is reachable if the property of steps that forbids it fails. */
static bool is_step_goal(const struct language *language, struct ir_model *m,
                         const struct source *goal) {
  return language->is_of_steps != NULL && language->is_of_steps(m, goal);
}

/* A formula that only the language can parse is negated as text, so its messages point at the
 * whole goal. */
static bool add_negation(const struct language *language, struct ir_model *m, struct diag *diag,
                         const struct source *goal, struct language_atoms atoms) {
  const uint32_t n_errors = diag_errors(diag);
  const struct source *text = goal_source(
      m->arena, arena_printf(m->arena, "%s!(%s)", is_step_goal(language, m, goal) ? "[] " : "",
                             goal->text));
  if (language->add_formula == NULL ||
      !is_balanced(atoms.expanded != NULL ? atoms.expanded : goal) ||
      !language->add_formula(m, diag, text, text->text, atoms.premises))
    return add_claim(language, m, diag, goal, GOAL, atoms.premises);
  m->hash = XXH3_64bits_withSeed(text->text, text->length, m->hash);
  diag_relocate(diag, text, (struct span){goal, 0, goal->length});
  return diag_errors(diag) == n_errors;
}

static bool add_goal(const struct language *language, struct ir_model *m, struct diag *diag,
                     const char *goal, struct language_atoms atoms) {
  struct language_claims claims = claims_of(m);
  const struct source *formula = NULL;
  if (language->expand != NULL)
    atoms.expanded = language->expand(m, goal_source(m->arena, goal));
  if (is_step_goal(language, m, goal_source(m->arena, goal)))
    formula = goal_source(m->arena, goal);
  else if (!read_goal(m->arena, diag, goal, &atoms, &claims, &formula))
    return false;
  set_claims(m, claims);
  if (formula == NULL)
    return true;
  if (!add_negation(language, m, diag, formula, atoms))
    return false;
  assert(m->claims.n == claims.n + 1); /* a negation is never divided */
  name_question(m->arena, goal, &m->claims.at[claims.n]);
  return true;
}

bool language_add_goals(const struct language *language, struct ir_model *model,
                        struct diag *diag, const struct language_options *options) {
  struct ir_context asking = {language, model};
  const struct language_atoms atoms = {.context = &asking,
                                       .add = add_condition,
                                       .premises = options->premises,
                                       .arrows =
                                           language->traits & LANGUAGE_ARROWS ? model : NULL};
  for (uint32_t i = 0; i < options->n_goals; i++)
    if (!add_goal(language, model, diag, options->goal[i], atoms))
      return false;
  struct language_claims claims = claims_of(model);
  if (options->listing == LANGUAGE_CONDITIONS) {
    list_conditions(model->arena, options, &atoms, &claims);
    conditions_add_assertions(model, &claims);
  } else if (options->listing != LANGUAGE_CLAIMS) {
    claims = (struct language_claims){.hash = model->hash};
    model->n_properties = model->claim_start = 0; /* they must not end these searches */
  }
  if (options->listing == LANGUAGE_PARTS)
    goal_parts_add(language, model, &claims);
  for (uint32_t i = 0; i < options->n_values && options->listing == LANGUAGE_VALUES; i++)
    if (!conditions_add_values(language, model, diag, options->value[i], i, &claims))
      return false;
  set_claims(model, claims);
  return true;
}

bool language_is_automaton(const char *name) {
  const size_t length = strlen(name);
  return length > 4 && strcasecmp(name + length - 4, ".hoa") == 0;
}
