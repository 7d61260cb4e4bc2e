/* varied.c - looks for the uses of a macro's value. See varied.h.
 *
 * It reads the raw tokens, so text that this value excludes counts too: another may include it.
 */
#include "lang/promela/varied.h"

#include <string.h>

struct uses {
  struct arena *arena;
  const char *name;
  struct span test; /* the first one of whether it is defined */
  bool needs_value;
};

static void scan(struct uses *u, const struct source *source) {
  struct promela_lexer lexer = {
      .source = source, .diag = diag_open(u->arena), .arena = u->arena, .skipping = true};
  struct promela_token before = {.text = ""}, last = before;
  for (struct promela_token t; (t = promela_lex(&lexer)).kind != PROMELA_T_END;
       before = last, last = t) {
    u->needs_value |= t.kind == PROMELA_T_PASTE; /* which may form the name */
    if (!promela_token_is(&t, u->name))
      continue;
    const bool is_directive = before.kind == PROMELA_T_HASH;
    if ((is_directive &&
         (promela_token_is(&last, "ifdef") || promela_token_is(&last, "ifndef"))) ||
        promela_token_is(last.kind == PROMELA_T_LPAREN ? &before : &last, "defined"))
      u->test = u->test.source == NULL ? t.position.span : u->test;
    else if (!is_directive ||
             !(promela_token_is(&last, "define") || promela_token_is(&last, "undef")))
      u->needs_value = true;
  }
}

static void scan_text(struct uses *u, const char *text) {
  scan(u, source_make(u->arena, "", text, (uint32_t)strlen(text)));
}

void varied_warn(struct arena *arena, struct diag *diag, const struct source *model,
                 const struct promela_pp_options *options, const char *define) {
  struct uses u = {
      arena_open_nested(arena), arena_text(arena, define, strcspn(define, "=")), {0}, false};
  scan(&u, model);
  for (const struct source *s = *arena_sources(arena); s != NULL && s != model; s = s->earlier)
    scan(&u, s);
  const struct span test = u.test;
  scan_text(&u, options->later);
  for (uint32_t i = 0; i < options->n_defines; i++)
    scan_text(&u, options->define[i] + strcspn(options->define[i], "="));
  arena_close(u.arena);
  if (u.needs_value || test.source == NULL)
    return;
  diag_warning(diag, test,
               "the model only tests whether %s is defined, so every value of --vary, also 0, "
               "gives the same model",
               u.name);
  diag_hint(diag, "write #if %s, or check the model with and without -D %s", u.name, u.name);
}
