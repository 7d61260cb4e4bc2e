/* language.c - the front end for Petri nets in PNML: reads, unfolds and trims a net, and adds
 * its properties.
 *
 * Unfolding turns a coloured net into a place/transition net. Trimming removes dead transitions
 * and constant places. src/net runs the result.
 */
#include "lang/lang.h"
#include "lang/pnml/expressions.h"
#include "lang/pnml/unfold.h"
#include "lang/pnml/workflow.h"

#include "base/system/system.h"
#include "net/model.h"

#include <ctype.h>
#include <string.h>
#include <xxhash.h>

/* ---- claims over markings ---- */

struct atom_reader {
  struct net_scope *scope;
  struct {
    struct net_atom *at;
    uint32_t n, capacity;
  } atoms;
};

static bool add_atom(void *context, struct diag *diag, const struct source *text, struct span) {
  struct atom_reader *r = context;
  struct diag *own = r->scope->diag;
  r->scope->diag = diag;
  const struct net_term *term = net_scope_parse(r->scope, text);
  r->scope->diag = own;
  if (term != NULL)
    *ARENA_PUSH(r->scope->arena, &r->atoms) = (struct net_atom){text->text, term};
  return term != NULL;
}

/* Adds the formulas and automata of the command line to the net's options, and their texts to
 * its hash. False after an error, which is in the diag. */
static bool claims_read(struct net_scope *scope, const struct language_options *how,
                        struct net *net, struct net_options *options) {
  struct atom_reader r = {.scope = scope};
  const struct language_atoms atoms = {.context = &r,
                                       .add = add_atom,
                                       .premises = how->premises,
                                       .is_tolerant = how->is_tolerant};
  struct language_claims claims = {.hash = net->hash};
  if (!language_read_claims(scope->arena, scope->diag, how, &atoms, &claims))
    return false;
  net->hash = claims.hash;
  options->atom = r.atoms.at;
  options->n_atoms = r.atoms.n;
  options->claim = claims.at;
  options->n_claims = claims.n;
  return true;
}

/* ---- the language ---- */

/* No other language's models begin with "<". */
static bool pnml_recognises(const struct source *source) {
  uint32_t at = 0;
  while (at < source->length && isspace((unsigned char)source->text[at]))
    at++;
  return at < source->length && source->text[at] == '<';
}

/* Hashes the text and the invariants. Measures do not change the model. */
static uint64_t hash_of(const struct source *source,
                        const struct language_expression *expression, uint32_t n,
                        uint64_t seed) {
  uint64_t hash = XXH3_64bits_withSeed(source->text, source->length, seed);
  for (uint32_t i = 0; i < n; i++)
    if (!expression[i].is_measure)
      hash =
          XXH3_64bits_withSeed(expression[i].source->text, expression[i].source->length, hash);
  return hash;
}

/* True for the built-in condition of proper completion, which is part of the soundness of a
 * workflow net. */
static bool is_proper(const char *text) {
  return strcmp(text, LANGUAGE_PROPER) == 0;
}

/* Whether soundness is asked for, so that the net is taken as a workflow net. */
static bool is_workflow(const struct language_options *lang_options,
                        const struct language_expression *expression, uint32_t n) {
  bool found = false;
  for (uint32_t i = 0; i < n; i++)
    found = found || is_proper(expression[i].source->text);
  for (uint32_t i = 0; lang_options != NULL && i < lang_options->n_conditions; i++)
    found = found || is_proper(lang_options->condition[i]);
  return found;
}

/* Parses the expressions into the invariants and measures of `options`. NET_PROPER is false in
 * a marking that has all tokens of a final one, and more. */
static void read_expressions(struct net_scope *scope, struct net_options *options,
                             const struct language_expression *expression, uint32_t n) {
  const struct net *net = scope->net;
  struct net_property *property = ARENA_ARRAY(net->arena, n, struct net_property);
  struct net_measure *measure = ARENA_ARRAY(net->arena, n, struct net_measure);
  for (uint32_t i = 0; i < n && diag_errors(scope->diag) == 0; i++) {
    const struct source *text = expression[i].source;
    static const struct net_term proper = {.kind = NET_PROPER};
    const struct net_term *term =
        is_proper(text->text) ? &proper : net_scope_parse(scope, text);
    if (expression[i].is_measure)
      measure[options->n_measures++] = (struct net_measure){text->text, term};
    else
      property[options->n_properties++] = (struct net_property){text->text, term};
  }
  options->property = property;
  options->measure = measure;
}

/* Opens the net with counters of `widened` bits, or with the widest that fit into a state. */
static struct net_model *open_widest(const struct net *net, struct net_options options,
                                     uint32_t widened, const char **why) {
  for (; widened > options.counter_bits && widened > 8; widened /= 2) {
    struct net_options wide = options;
    wide.is_widened = true;
    wide.counter_bits = widened;
    struct net_model *model = net_open(net, &wide, why);
    if (model != NULL)
      return model;
  }
  return net_open(net, &options, why);
}

/* `is_revised` marks a net with labels that earlier releases ignored, which must get another
 * hash. `widened` is a larger width of the token counters, chosen after an overflow; it is
 * applied after hashing, so the model keeps its hash. */
static struct ts *pnml_open(struct arena *arena, struct diag *diag, const struct source *source,
                            const struct language_options *lang_options,
                            const struct language_expression *expression, uint32_t n) {
  if (SYSTEM_IS_BROWSER) { /* which lets the linker leave the rest out */
    diag_error(diag, (struct span){source, 0, 0},
               "the browser cannot read Petri nets: " SYSTEM_BROWSER_HINT);
    return NULL;
  }
  struct symmetric_net *coloured = symmetric_read(arena, diag, source);
  if (coloured == NULL ||
      !workflow_complete(coloured, is_workflow(lang_options, expression, n), diag))
    return NULL;
  struct net *net = unfold(coloured, diag);
  if (net == NULL)
    return NULL;
  struct net_options options = {.counter_bits =
                                    lang_options == NULL ? 0 : lang_options->token_bits,
                                .backward = lang_options != NULL && lang_options->backward};
  net_trim(net);
  net->hash =
      hash_of(source, expression, n, options.counter_bits + (coloured->is_revised ? 1 : 0));
  struct net_scope scope;
  net_scope_open(&scope, net, diag);
  read_expressions(&scope, &options, expression, n);
  if (diag_errors(diag) > 0 ||
      (lang_options != NULL && !claims_read(&scope, lang_options, net, &options)))
    return NULL;
  const char *why = NULL;
  struct net_model *model =
      open_widest(net, options, lang_options == NULL ? 0 : lang_options->widened, &why);
  if (model == NULL)
    diag_error(diag, (struct span){source, 0, 0}, "%s", why);
  return model == NULL ? NULL : &model->ts;
}

const struct language language_pnml = {
    .name = "pnml",
    .extensions = ".pnml",
    .summary = "Petri nets: place/transition nets and symmetric nets",
    .traits = LANGUAGE_RUNS,
    .supports = LANGUAGE_TOKENS,
    .recognises = pnml_recognises,
    .open = pnml_open,
};
