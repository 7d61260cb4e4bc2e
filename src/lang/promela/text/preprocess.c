/* preprocess.c - the driver of Promela's built-in C preprocessor: defines the -D macros,
 * expands the text, and warns of -D macros that were never used. */
#include "lang/promela/text/preprocess.h"

#include "base/ascii.h"
#include "lang/defines.h"

#include <string.h>

/* Defines the macro of -D NAME or -D NAME=VALUE. Returns NULL after an error. */
static struct promela_macro *define_from_option(struct promela_preprocessor *pp,
                                                const char *define) {
  char *text = strchr(define, '=') == NULL
                   ? arena_printf(pp->model_arena, "%s 1", define)
                   : arena_text(pp->model_arena, define, strlen(define));
  char *equals = strchr(text, '=');
  if (equals != NULL)
    *equals = ' ';
  const struct source *source =
      source_make(pp->model_arena, "<command line>", text, (uint32_t)strlen(text));
  struct promela_lexer lexer = {.source = source, .diag = pp->diag, .arena = pp->token_arena};
  struct promela_tokens line = {0};
  for (;;) {
    struct promela_token token = promela_lex(&lexer);
    if (token.kind == PROMELA_T_END)
      break;
    token.newline = false;
    *ARENA_PUSH(pp->arena, &line) = token;
  }
  promela_pp_read_define(pp, line.at, line.n, (struct span){source, 0, source->length});
  struct promela_macro *macro = pp->failed || line.n == 0
                                    ? NULL
                                    : promela_pp_find(pp, line.at[0].text, line.at[0].length);
  if (macro != NULL)
    macro->is_used = false;
  return macro;
}

/* The name most similar to that of `wrong`, or NULL. The candidates are the macros used, the
 * names tested by directives, and the names in the output. */
static const char *closest(struct promela_preprocessor *pp, const struct promela_macro *wrong,
                           const struct promela_tokens *out) {
  struct {
    const char **at;
    uint32_t n, capacity;
  } names = {0};
  for (uint32_t i = 0; i < pp->tested.n; i++)
    *ARENA_PUSH(pp->arena, &names) = pp->tested.at[i];
  for (uint32_t i = 0; i < pp->macros.n; i++)
    if (pp->macros.at[i]->is_used && !pp->macros.at[i]->is_undefined)
      *ARENA_PUSH(pp->arena, &names) = pp->macros.at[i]->name;
  for (uint32_t i = 0; i < out->n && names.n < 10000; i++)
    if (out->at[i].kind == PROMELA_T_NAME)
      *ARENA_PUSH(pp->arena, &names) =
          arena_text(pp->arena, out->at[i].text, out->at[i].length);
  return diag_closest(wrong->name, names.at, names.n);
}

/* The option that replaces a compile-time macro of Spin's pan.c, or NULL. */
static const char *option_for_pan_macro(const char *name) {
  static const char *const option[][2] = {
      {"COLLAPSE", "--store collapse"}, {"MA", "--store automaton"},
      {"HC", "--store compact"},        {"HC4", "--store compact"},
      {"BITSTATE", "--store bitstate"}, {"NCORE", "--threads N"},
      {"MEMLIM", "--memory SIZE"},      {"SAFETY", "--property safety"},
      {"NP", "--property progress"},    {"NOCLAIM", "--claim none"},
      {"NOREDUCE", "--reduce none"},    {"BFS", "--order bfs"},
      {"XUSAFE", "--no-xr-xs"}};
  for (size_t i = 0; i < COUNT_OF(option); i++)
    if (strcmp(name, option[i][0]) == 0)
      return option[i][1];
  return NULL;
}

static bool is_given(const struct promela_preprocessor *pp, const char *name) {
  for (uint32_t i = 0; i < pp->options.n_defines; i++)
    if (pp->command_line[i] != NULL && strcmp(pp->command_line[i]->name, name) == 0)
      return true;
  return false;
}

/* True if the macro is given as a switch of pan. -DNP is one, but -DNP=3 is for the model. */
static bool is_switch_of_pan(const struct promela_preprocessor *pp, const char *name) {
  for (uint32_t i = 0; i < pp->options.n_defines; i++)
    if (strcmp(pp->options.define[i], name) == 0)
      return option_for_pan_macro(name) != NULL;
  return false;
}

/* The macro, tested or defined, of which an unused -D is a misspelling; or NULL. */
static const char *intended_macro(struct promela_preprocessor *pp,
                                  const struct promela_macro *macro, const char *define) {
  if (!pp->options.needs_defines || macro->is_mentioned || is_switch_of_pan(pp, macro->name))
    return NULL;
  struct {
    const char **at;
    uint32_t n, capacity;
  } names = {0};
  for (uint32_t i = 0; i < pp->tested.n + pp->macros.n; i++) {
    const char *name =
        i < pp->tested.n ? pp->tested.at[i] : pp->macros.at[i - pp->tested.n]->name;
    if (!is_given(pp, name))
      *ARENA_PUSH(pp->arena, &names) = name;
  }
  return defines_intended(define, names.at, names.n);
}

/* `index` is that of the macro among those of the command line. */
static void report_unused(struct promela_preprocessor *pp, uint32_t index,
                          const struct promela_tokens *out) {
  const struct promela_macro *macro = pp->command_line[index];
  if (macro == NULL || macro->is_used)
    return;
  const char *intended = intended_macro(pp, macro, pp->options.define[index]);
  const char *other = intended != NULL ? intended : closest(pp, macro, out);
  const bool is_error = macro->is_fixed || intended != NULL;
  pp->failed |= is_error;
  diag_add(pp->diag, is_error ? DIAG_ERROR : DIAG_WARNING, (struct span){0},
           "%s %s has no effect: the model never uses the name",
           macro->is_fixed ? "--vary" : "-D", macro->name);
  if (intended == NULL && option_for_pan_macro(macro->name) != NULL)
    diag_hint(pp->diag, "for pan's -D%s, cairn check has %s", macro->name,
              option_for_pan_macro(macro->name));
  else if (other != NULL)
    diag_hint(pp->diag, "did you mean '%s'?",
              arena_text(pp->model_arena, other, strlen(other)));
}

/* Marks the macro that a name stands for as used, and those in its body. */
static void mark_used(struct promela_preprocessor *pp, const char *name, uint32_t length,
                      uint32_t depth) {
  struct promela_macro *macro = promela_pp_find(pp, name, length);
  if (macro == NULL || macro->is_busy || depth == PROMELA_MAX_NESTING)
    return;
  macro->is_busy = true; /* for good, since nothing is expanded any more */
  for (uint32_t i = 0; i < macro->body.n; i++)
    mark_used(pp, macro->body.at[i].text, macro->body.at[i].length, depth + 1);
}

static void mark_later_uses(struct promela_preprocessor *pp) {
  for (const char *at = pp->options.later; at != NULL && *at != '\0';) {
    const uint32_t length = (uint32_t)ascii_word_length(at);
    mark_used(pp, at, length, 0);
    at += length > 0 ? length : 1;
  }
}

/* True if the tokens so far end inside a list of parameters or the body of a typedef. */
static bool is_in_signature(const struct promela_tokens *out) {
  uint32_t closed = 0;
  for (uint32_t i = out->n; i-- > 0;) {
    const struct promela_token *t = &out->at[i];
    if (t->kind == PROMELA_T_RPAREN || t->kind == PROMELA_T_RBRACE)
      closed++;
    else if ((t->kind == PROMELA_T_LPAREN || t->kind == PROMELA_T_LBRACE) && closed-- == 0)
      return t->kind == PROMELA_T_LPAREN || (i >= 2 && promela_token_is(t - 2, "typedef"));
  }
  return false;
}

/* True if the tokens so far end in the declaration of a variable `chan STDIN`, and `next`
 * begins no initialiser. */
static bool declares_input(const struct promela_tokens *out, const struct promela_token *next) {
  return out->n >= 2 && promela_token_is(&out->at[out->n - 1], "STDIN") &&
         promela_token_is(&out->at[out->n - 2], "chan") && next->kind != PROMELA_T_ASSIGN &&
         next->kind != PROMELA_T_LBRACKET && !is_in_signature(out);
}

/* Appends the initialiser of STDIN, whose tokens take the position of that name. Its text is
 * listed among the model's sources, by which the simulator tells it from the user's own. */
static void add_input_buffer(struct promela_preprocessor *pp, struct promela_tokens *out) {
  static const char text[] = " = [1] of { int }";
  const struct promela_position position = out->at[out->n - 1].position;
  struct source *source = source_make(pp->model_arena, "<STDIN>", text, sizeof text - 1);
  struct promela_lexer lexer = {.source = source, .diag = pp->diag, .arena = pp->token_arena};
  source->earlier = *arena_sources(pp->model_arena);
  *arena_sources(pp->model_arena) = source;
  for (struct promela_token token; (token = promela_lex(&lexer)).kind != PROMELA_T_END;) {
    token.position = position;
    token.newline = token.on_later_line = false;
    *ARENA_PUSH(pp->token_arena, out) = token;
  }
}

/* True if the command line defines this macro, which selects an older rule of the language. As
 * a macro, the choice is part of a model's hash and of its trails. */
static bool has_switch(struct promela_preprocessor *pp, const char *name) {
  return promela_pp_find(pp, name, (uint32_t)strlen(name)) != NULL;
}

static bool preprocess(struct promela_preprocessor *pp, const struct source *source,
                       struct promela_pp_options options, struct promela_tokens *out) {
  pp->options = options;
  pp->raw = promela_pp_raw;
  pp->expand = promela_pp_expand;
  struct promela_macro **given =
      ARENA_ARRAY(pp->arena, options.n_defines + 1, struct promela_macro *);
  for (uint32_t i = 0; i < options.n_defines; i++) {
    given[i] = define_from_option(pp, options.define[i]);
    if (given[i] != NULL)
      given[i]->is_fixed = i + options.n_fixed >= options.n_defines;
  }
  /* From here on, a #define that overrides one of them is reported. */
  pp->command_line = given;
  const bool joins = has_switch(pp, "__EXPLICIT_SEMICOLONS__");
  if (has_switch(pp, "__OLD_SCOPES__") && options.has_old_scopes != NULL)
    *options.has_old_scopes = true;
  promela_pp_enter(pp, source);
  while (!pp->failed) {
    struct promela_token token = promela_pp_next(pp);
    if (pp->failed)
      break;
    if (out->n >= PROMELA_MAX_TOKENS && token.kind != PROMELA_T_END)
      return promela_pp_fail(pp, token.position.span, "the model has more than %u tokens",
                             PROMELA_MAX_TOKENS);
    if (options.reads_input && declares_input(out, &token))
      add_input_buffer(pp, out);
    token.joins_line = joins;
    *ARENA_PUSH(pp->token_arena, out) =
        token; /* at the end of its arena, the array grows in place */
    if (token.kind != PROMELA_T_END)
      continue;
    mark_later_uses(pp);
    for (uint32_t i = 0; i < options.n_defines; i++) {
      report_unused(pp, i, out);
      if (options.needs_defines && given[i] != NULL && given[i]->removal.source != NULL) {
        promela_pp_report_override(pp, i, given[i]->removal, "undefined before its first use");
        diag_hint(pp->diag, "leave out the #undef");
      }
    }
    if (options.macros != NULL)
      *options.macros = promela_pp_definitions(pp);
    return !pp->failed;
  }
  return false;
}

bool promela_preprocess(struct arena *arena, struct diag *diag, const struct source *source,
                        struct promela_pp_options options, struct promela_tokens *out,
                        struct arena **tokens) {
  *tokens = arena_open_nested(arena);
  struct arena *scratch = arena_open_nested(arena);
  struct promela_preprocessor *pp = ARENA_NEW(scratch, struct promela_preprocessor);
  pp->arena = scratch;
  pp->token_arena = *tokens;
  pp->model_arena = arena;
  pp->diag = diag;
  const bool ok = preprocess(pp, source, options, out);
  arena_close(scratch);
  return ok;
}
