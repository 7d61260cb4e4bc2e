/* lang.c - detects the language of a model, and adds invariants and measures in any language.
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

const char *language_validate(const struct language *language) {
  return interface_mismatch(language, language->traits, functions, COUNT_OF(functions));
}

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

const struct language *language_of_text(const struct source *source) {
  for (uint32_t i = 0; languages[i] != NULL; i++)
    if (languages[i]->recognises(source))
      return languages[i];
  return NULL;
}

bool language_add_invariant(const struct language *language, struct ir_model *model,
                            struct diag *diag, const struct source *source) {
  struct ir_expr *condition = language->read(model, diag, source);
  if (condition != NULL)
    ir_add_invariant(model, source, condition);
  return condition != NULL;
}

bool language_add_measure(const struct language *language, struct ir_model *model,
                          struct diag *diag, const struct source *source) {
  struct ir_expr *value = language->read(model, diag, source);
  if (value != NULL)
    ir_add_measure(model, source, value);
  return value != NULL;
}
