/* lang.c - detects the language of a model, and adds invariants and measures in any language.
 *
 * Each front end (Promela, DVE, PNML, C) exports a struct language, and `languages` lists them
 * all. With the trait LANGUAGE_CHECKED, a front end translates to Cairn's intermediate
 * representation: `parse` reads a model, and `read` an expression over its names. With
 * LANGUAGE_RUNS, `open` builds a runnable transition system directly.
 */
#include "lang/lang.h"

#include "base/interface.h"

#include <string.h>
#include <strings.h>

/* The functions of a language, each with the trait that calls for it; 0: every language has
 * it. */
static const struct interface_function functions[] = {
    INTERFACE(language, recognises, 0),
    INTERFACE(language, parse, LANGUAGE_CHECKED),
    INTERFACE(language, read, LANGUAGE_CHECKED),
    INTERFACE(language, open, LANGUAGE_RUNS),
};

/* Checks that a language has the functions that its traits call for. Returns the name of the
 * first that is missing or undeclared, or NULL. */
const char *language_validate(const struct language *language) {
  return interface_mismatch(language, language->traits, functions,
                            sizeof functions / sizeof *functions);
}

/* `extensions` is a list separated by spaces. Case is ignored. */
static bool has_extension(const char *path, const char *extensions) {
  size_t length = strlen(path);
  for (const char *at = extensions; *at != '\0';) {
    size_t ending = strcspn(at, " ");
    if (length > ending && strncasecmp(path + length - ending, at, ending) == 0)
      return true;
    at += ending;
    at += strspn(at, " ");
  }
  return false;
}

const struct language *language_of_file(const char *path) {
  for (uint32_t i = 0; languages[i] != NULL; i++)
    if (has_extension(path, languages[i]->extensions))
      return languages[i];
  return NULL;
}

/* The first language that recognises the text, for a file without a known extension; or
 * NULL. */
const struct language *language_of_text(const struct source *source) {
  for (uint32_t i = 0; languages[i] != NULL; i++)
    if (languages[i]->recognises(source))
      return languages[i];
  return NULL;
}

/* Parses a condition from the command line that must hold in every state. False after errors,
 * which are in `diag`. */
bool language_add_invariant(const struct language *language, struct ir_model *model,
                            struct diag *diag, const struct source *source) {
  struct ir_expr *condition = language->read(model, diag, source);
  if (condition != NULL)
    ir_add_invariant(model, source, condition);
  return condition != NULL;
}

/* Likewise for a measure, a numeric expression that the user wants evaluated in each state. */
bool language_add_measure(const struct language *language, struct ir_model *model,
                          struct diag *diag, const struct source *source) {
  struct ir_expr *value = language->read(model, diag, source);
  if (value != NULL)
    ir_add_measure(model, source, value);
  return value != NULL;
}
