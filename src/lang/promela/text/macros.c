/* macros.c - the preprocessor's macro table, and error reporting. */
#include "lang/promela/text/preprocess.h"

#include <stdio.h>
#include <string.h>
#include <xxhash.h>

bool promela_pp_fail(struct promela_preprocessor *pp, struct span span, const char *format,
                     ...) {
  if (pp->failed)
    return false;
  pp->failed = true;
  char text[400];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(text, sizeof text, format, arguments);
  va_end(arguments);
  diag_error(pp->diag, span, "%s", text);
  return false;
}

/* The entry of a name in pp->macros, or NULL. */
static struct promela_macro **entry_of(const struct promela_preprocessor *pp, const char *name,
                                       uint32_t length) {
  struct hash_probe p = hash_table_probe(&pp->macro_index, XXH3_64bits(name, length));
  while (hash_table_next(&p)) {
    struct promela_macro **at = &pp->macros.at[p.number];
    if ((*at)->length == length && memcmp((*at)->name, name, length) == 0)
      return at;
  }
  return NULL;
}

static struct promela_macro *lookup(const struct promela_preprocessor *pp, const char *name,
                                    uint32_t length) {
  struct promela_macro **at = entry_of(pp, name, length);
  return at == NULL || (*at)->is_undefined ? NULL : *at;
}

struct promela_macro *promela_pp_find(const struct promela_preprocessor *pp, const char *name,
                                      uint32_t length) {
  struct promela_macro *macro = lookup(pp, name, length);
  if (macro != NULL)
    macro->is_used = true;
  return macro;
}

bool promela_pp_names_macro(const struct promela_preprocessor *pp,
                            const struct promela_token *name) {
  return lookup(pp, name->text, name->length) != NULL;
}

void promela_pp_mention(const struct promela_preprocessor *pp,
                        const struct promela_token *token) {
  struct promela_macro *macro =
      token->kind == PROMELA_T_NAME ? lookup(pp, token->text, token->length) : NULL;
  if (macro != NULL)
    macro->is_mentioned = true;
}

bool promela_pp_is_defined(struct promela_preprocessor *pp, const struct promela_token *name) {
  *ARENA_PUSH(pp->arena, &pp->tested) = arena_text(pp->arena, name->text, name->length);
  return promela_pp_find(pp, name->text, name->length) != NULL;
}

/* The macro must not be defined yet, unless it is fixed, and then it stays as it is. */
void promela_pp_define(struct promela_preprocessor *pp, struct promela_macro *macro) {
  struct promela_macro **at = entry_of(pp, macro->name, macro->length);
  if (at == NULL) {
    *ARENA_PUSH(pp->arena, &pp->macros) = macro;
    hash_table_add(pp->arena, &pp->macro_index, XXH3_64bits(macro->name, macro->length),
                   pp->macros.n - 1);
  } else if ((*at)->is_undefined) {
    *at = macro;
  }
}

void promela_pp_undefine(struct promela_preprocessor *pp, const struct promela_token *name) {
  struct promela_macro *macro = lookup(pp, name->text, name->length);
  if (macro != NULL && !macro->is_fixed)
    macro->is_used = macro->is_undefined = true;
}
