/* dve.c - the front end for DVE, the language of DiVinE 2 and of the BEEM benchmarks.
 *
 * docs/reference/dve.md describes the language and where tools differ. The text is parsed into
 * a syntax tree (lexer.c, parse_*.c), which is checked and lowered to the IR (lower*.c).
 * Lowering is skipped after syntax errors, so that no message stems from an incomplete tree.
 */
#include "lang/dve/lower.h"
#include "lang/dve/parser.h"
#include "lang/lang.h"

#include <xxhash.h>

extern const struct language language_dve;

static struct ir_model *parse(struct arena *arena, struct diag *diag,
                              const struct source *source,
                              const struct language_options *options) {
  uint32_t errors = diag_errors(diag);
  const struct dve_file *file = dve_parse_file(arena, diag, source);
  if (diag_errors(diag) > errors)
    return NULL;
  struct ir_model *model = dve_lower_file(arena, diag, source, file, options);
  if (model != NULL)
    model->hash = XXH3_64bits(source->text, source->length);
  if (model != NULL && options != NULL && options->mutations != NULL)
    dve_mutate(file, model, options->mutations);
  return model;
}

/* Every model has a process and ends with "system async;" or "system sync;". */
static bool recognises(const struct source *source) {
  return language_find_word(source, "process", 0) > 0 &&
         language_find_word(source, "system", 0) > 0 &&
         language_find_word(source, "proctype", 0) == 0;
}

/* Parses and lowers a DVE expression over a finished model. Local names must be qualified. */
static struct ir_expr *read_expr(struct ir_model *model, struct diag *diag,
                                 const struct source *source) {
  uint32_t errors = diag_errors(diag);
  const struct dve_expr *tree = dve_parse_condition(model, diag, source);
  if (tree == NULL || diag_errors(diag) > errors)
    return NULL;
  struct dve_lower l = {
      .arena = model->arena, .diag = diag, .model = model, .names = dve_names_of_model(model)};
  return dve_lower_expr(&l, tree);
}

const struct language language_dve = {
    .name = "dve",
    .extensions = ".dve",
    .summary = "DVE, the language of DiVinE 2 and of the BEEM benchmark set",
    .traits = LANGUAGE_CHECKED | LANGUAGE_FLAT_LOGIC | LANGUAGE_ARROWS,
    .supports = LANGUAGE_STATEMENTS | LANGUAGE_COMPILED,
    .parse = parse,
    .recognises = recognises,
    .read = read_expr,
};
