/* definitions.c - lets expressions of the command line use the macros of a Promela model.
 *
 * They are parsed after the preprocessor has ended. So its macros are written out as a text of
 * #define lines, which is read again before such an expression.
 */
#include "lang/promela/text/preprocess.h"

#include "base/characters.h"

static void append_macro(struct arena *arena, struct characters *text,
                         const struct promela_macro *macro) {
  characters_add(arena, text, "#define ", 8);
  characters_add(arena, text, macro->name, macro->length);
  characters_add(arena, text, "(", macro->is_function);
  for (uint32_t i = 0; i < macro->parameters.n; i++) {
    const struct promela_token *name = &macro->parameters.at[i];
    const bool is_rest = macro->is_variadic && i + 1 == macro->parameters.n;
    characters_add(arena, text, ",", i > 0);
    if (!is_rest || !promela_token_is(name, "__VA_ARGS__"))
      characters_add(arena, text, name->text, name->length);
    characters_add(arena, text, "...", is_rest ? 3 : 0);
  }
  characters_add(arena, text, ")", macro->is_function);
  for (uint32_t i = 0; i < macro->body.n; i++) {
    characters_add(arena, text, " ", i == 0 || macro->body.at[i].space);
    characters_add(arena, text, macro->body.at[i].text, macro->body.at[i].length);
  }
  characters_add(arena, text, " /**/\n", 6); /* a final backslash must not join the next line */
}

const struct source *promela_pp_definitions(struct promela_preprocessor *pp) {
  struct characters text = {0};
  for (uint32_t i = 0; i < pp->macros.n; i++)
    if (!pp->macros.at[i]->is_undefined)
      append_macro(pp->arena, &text, pp->macros.at[i]);
  return text.n == 0 ? NULL
                     : source_make(pp->model_arena, "<macros>",
                                   arena_text(pp->model_arena, text.at, text.n), text.n);
}
