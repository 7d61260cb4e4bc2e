/* directive.c - the directives and include stack of Promela's built-in C preprocessor.
 *
 * An included file is looked up relative to the including file, then in the -I directories; a
 * name in angle brackets only in those. A file may include one that is already open, since
 * include guards can end the recursion. The depth and total number of includes are therefore
 * limited instead.
 */
#include "lang/promela/text/preprocess.h"

#include <string.h>
#include <unistd.h>

static struct promela_file *top_file(struct promela_preprocessor *pp) {
  return &pp->files.at[pp->files.n - 1];
}

/* Whether the current text is compiled, rather than skipped by an #if. */
static bool is_active(const struct promela_preprocessor *pp) {
  return pp->conditions.n == 0 || pp->conditions.at[pp->conditions.n - 1].is_active;
}

static void read_line(struct promela_preprocessor *pp, struct promela_tokens *line) {
  struct promela_lexer *x = &top_file(pp)->lexer;
  for (;;) {
    const uint32_t before = x->at;
    struct promela_lexer quiet = *x;
    quiet.skipping = true;
    if (promela_lex(&quiet).newline) {
      x->at = before;
      return;
    }
    struct promela_token token = promela_lex(x);
    promela_pp_mention(pp, &token);
    *promela_pp_add(pp, line) = token;
  }
}

/* The file may not close the #ifs that are already open. */
bool promela_pp_enter(struct promela_preprocessor *pp, const struct source *source) {
  struct promela_file *file = ARENA_PUSH(pp->arena, &pp->files);
  file->lexer =
      (struct promela_lexer){.source = source, .diag = pp->diag, .arena = pp->token_arena};
  file->n_conditions = pp->conditions.n;
  /* A source that was read verbatim (is_exact) still has its byte order mark. */
  if (source->length >= 3 && memcmp(source->text, "\xEF\xBB\xBF", 3) == 0)
    file->lexer.at = 3;
  return true;
}

/* ---- #define ---- */

/* The lexer reads `...` as two tokens, `..` and `.`. */
static bool is_ellipsis(const struct promela_token *at, uint32_t i, uint32_t n) {
  return i + 1 < n && at[i].kind == PROMELA_T_DOTS && at[i + 1].kind == PROMELA_T_DOT;
}

/* Reads `name {, name} )`, which starts at token 2, after the macro's name and '('. Returns the
 * index of the body. */
static uint32_t read_parameters(struct promela_preprocessor *pp, struct promela_macro *macro,
                                const struct promela_token *at, uint32_t n) {
  uint32_t i = 2;
  macro->is_function = true;
  if (i < n && at[i].kind == PROMELA_T_RPAREN)
    return i + 1;
  while (i < n) {
    struct promela_token name = at[i];
    if (is_ellipsis(at, i, n)) {
      name.kind = PROMELA_T_NAME;
      name.text = "__VA_ARGS__";
      name.length = (uint32_t)strlen(name.text);
      macro->is_variadic = true;
      i++;
    } else if (name.kind != PROMELA_T_NAME) {
      promela_pp_fail(pp, name.position.span, "expected the name of a parameter of macro '%s'",
                      macro->name);
      return n;
    } else if (is_ellipsis(at, i + 1, n)) { /* GNU C: `rest...` */
      macro->is_variadic = true;
      i += 2;
    }
    *ARENA_PUSH(pp->arena, &macro->parameters) = name;
    i++;
    if (i < n && at[i].kind == PROMELA_T_RPAREN)
      return i + 1;
    if (i >= n || at[i].kind != PROMELA_T_COMMA || macro->is_variadic)
      break;
    i++;
  }
  promela_pp_fail(pp, macro->definition, "the parameters of macro '%s' are not closed by ')'",
                  macro->name);
  return n;
}

static bool is_parameter(const struct promela_macro *macro, const struct promela_token *token) {
  for (uint32_t i = 0; i < macro->parameters.n; i++)
    if (token->kind == PROMELA_T_NAME && token->length == macro->parameters.at[i].length &&
        memcmp(token->text, macro->parameters.at[i].text, token->length) == 0)
      return true;
  return false;
}

static bool check_body(struct promela_preprocessor *pp, const struct promela_macro *macro) {
  const struct promela_tokens *body = &macro->body;
  for (uint32_t i = 0; i < body->n; i++) {
    const struct promela_token *token = &body->at[i];
    if (token->kind == PROMELA_T_PASTE && (i == 0 || i + 1 == body->n))
      return promela_pp_fail(pp, token->position.span, "'##' joins two tokens: one is missing");
    if (token->kind == PROMELA_T_HASH && macro->is_function &&
        (i + 1 == body->n || !is_parameter(macro, &body->at[i + 1])))
      return promela_pp_fail(pp, token->position.span, "'#' must be before a parameter of '%s'",
                             macro->name);
  }
  return true;
}

static bool same_tokens(const struct promela_tokens *a, const struct promela_tokens *b) {
  bool same = a->n == b->n;
  for (uint32_t i = 0; i < a->n && same; i++)
    same = a->at[i].length == b->at[i].length &&
           memcmp(a->at[i].text, b->at[i].text, a->at[i].length) == 0;
  return same;
}

/* The last -D with this name, as an index of the options. False if there is none, or if nothing
 * needs to be said about overriding it. */
static bool find_given(const struct promela_preprocessor *pp, const struct promela_token *name,
                       uint32_t *index) {
  for (uint32_t i = pp->command_line == NULL ? 0 : pp->options.n_defines; i-- > 0;) {
    const struct promela_macro *given = pp->command_line[i];
    if (given != NULL && promela_token_is(name, given->name)) {
      *index = i;
      return !given->is_fixed && !given->is_overridden;
    }
  }
  return false;
}

void promela_pp_report_override(struct promela_preprocessor *pp, uint32_t index,
                                struct span span, const char *how) {
  pp->command_line[index]->is_overridden = true;
  pp->failed |= pp->options.needs_defines;
  diag_add(pp->diag, pp->options.needs_defines ? DIAG_ERROR : DIAG_WARNING, span,
           "'%s' is %s: this overrides -D %.100s", pp->command_line[index]->name, how,
           pp->options.define[index]);
}

/* Reports once that the macro redefines a -D macro differently, even after an #undef. */
static void check_override(struct promela_preprocessor *pp, const struct promela_token *name,
                           const struct promela_macro *macro) {
  uint32_t i;
  if (!find_given(pp, name, &i))
    return;
  struct promela_macro *given = pp->command_line[i];
  given->removal = (struct span){0};
  if (given->is_function == macro->is_function &&
      same_tokens(&given->parameters, &macro->parameters) &&
      same_tokens(&given->body, &macro->body))
    return;
  promela_pp_report_override(pp, i, macro->definition, "redefined");
  diag_hint(pp->diag, "for a default, put the definition between #ifndef %s and #endif",
            macro->name);
  if (pp->options.needs_defines && !macro->is_function &&
      strchr(pp->options.define[i], '=') != NULL)
    diag_hint(pp->diag, "to replace the model's value, write --vary %.100s",
              pp->options.define[i]);
}

static void read_undef(struct promela_preprocessor *pp, const struct promela_token *name) {
  uint32_t i;
  if (find_given(pp, name, &i) && !pp->command_line[i]->is_used)
    pp->command_line[i]->removal = name->position.span;
  promela_pp_undefine(pp, name);
}

void promela_pp_read_define(struct promela_preprocessor *pp, const struct promela_token *at,
                            uint32_t n, struct span where) {
  if (n == 0 || at[0].kind != PROMELA_T_NAME || promela_token_is(&at[0], "defined")) {
    promela_pp_fail(pp, n > 0 ? at[0].position.span : where, "expected the name of a macro");
    return;
  }
  struct promela_macro *macro = ARENA_NEW(pp->arena, struct promela_macro);
  macro->name = arena_text(pp->arena, at[0].text, at[0].length);
  macro->length = at[0].length;
  macro->definition = at[0].position.span;
  uint32_t i = 1;
  if (n > 1 && at[1].kind == PROMELA_T_LPAREN && !at[1].space)
    i = read_parameters(pp, macro, at, n);
  for (; i < n; i++)
    *ARENA_PUSH(pp->arena, &macro->body) = at[i];
  if (check_body(pp, macro)) {
    check_override(pp, &at[0], macro);
    promela_pp_undefine(pp, &at[0]);
    promela_pp_define(pp, macro);
    if (pp->options.defined != NULL)
      pp->options.defined(pp->options.context, macro);
  }
}

/* ---- #include ---- */

/* Resolves `name` relative to the directory of the file `from`. */
static const char *relative_path(struct arena *arena, const char *from, const char *name,
                                 uint32_t length) {
  const char *slash = strrchr(from, '/');
  if (slash == NULL || name[0] == '/')
    return arena_text(arena, name, length);
  return arena_printf(arena, "%.*s%.*s", (int)(slash - from + 1), from, (int)length, name);
}

/* Files that the caller gives in memory are sources in the outer arena, and need not be on
 * disk. */
static bool exists(const struct promela_preprocessor *pp, const char *path) {
  struct arena *outer = arena_outer(pp->model_arena);
  return (outer != NULL && source_of_name(outer, path) != NULL) || access(path, F_OK) == 0;
}

/* The path of the file in the first directory of -I that has it, or NULL. */
static const char *find_in_folders(struct promela_preprocessor *pp, const char *name,
                                   uint32_t length) {
  for (uint32_t i = 0; i < pp->options.n_folders && *name != '/'; i++) {
    const char *path =
        arena_printf(pp->arena, "%s/%.*s", pp->options.folder[i], (int)length, name);
    if (exists(pp, path))
      return path;
  }
  return NULL;
}

/* Searches the including file's directory, then those of -I. If the file is in none, returns
 * the first path, for the error message. */
static const char *find_file(struct promela_preprocessor *pp, const char *name,
                             uint32_t length) {
  const char *beside = relative_path(pp->arena, top_file(pp)->lexer.source->name, name, length);
  const char *path = exists(pp, beside) ? NULL : find_in_folders(pp, name, length);
  return path != NULL ? path : beside;
}

static bool is_open(const struct promela_preprocessor *pp, const char *path) {
  for (uint32_t i = 0; i < pp->files.n; i++)
    if (strcmp(pp->files.at[i].lexer.source->name, path) == 0)
      return true;
  return false;
}

/* Enters a file, unless it has had a #pragma once. */
static void include_file(struct promela_preprocessor *pp, const char *path, struct span span) {
  for (uint32_t i = 0; i < pp->once.n; i++)
    if (source_same_file(pp->once.at[i], path))
      return;
  if (pp->files.n > PROMELA_MAX_FILES || ++pp->n_opened > PROMELA_MAX_OPENED) {
    if (is_open(pp, path))
      promela_pp_fail(pp, span, "'%.200s' includes itself recursively", path);
    else
      promela_pp_fail(pp, span, "too many files are included (more than %u deep or %u in all)",
                      PROMELA_MAX_FILES, PROMELA_MAX_OPENED);
    return;
  }
  const char *why = NULL;
  const struct source *source =
      source_read_as(pp->model_arena, path, span.source->is_exact, &why);
  if (source == NULL)
    promela_pp_fail(pp, span, "cannot read '%.200s': %s", path, why);
  else
    promela_pp_enter(pp, source);
}

/* Handles #include <NAME>, whose name the lexer has split into tokens. */
static void include_from_folders(struct promela_preprocessor *pp,
                                 const struct promela_tokens *list) {
  const struct span span = list->at[0].position.span;
  const char *name = "";
  uint32_t i = 1;
  for (; i < list->n && i < 1000 && list->at[i].kind != PROMELA_T_GT; i++)
    name = arena_printf(pp->arena, "%s%s%.*s", name, list->at[i].space ? " " : "",
                        (int)list->at[i].length, list->at[i].text);
  if (*name == '\0' || i == list->n || list->at[i].kind != PROMELA_T_GT) {
    promela_pp_fail(pp, span, "expected a file's name between < and > after #include");
    return;
  }
  const char *path = *name == '/' ? name : find_in_folders(pp, name, (uint32_t)strlen(name));
  if (path != NULL) {
    include_file(pp, path, span);
    return;
  }
  promela_pp_fail(pp, span, "no directory of -I has the file '%.200s'", name);
  diag_hint(pp->diag,
            "C headers are not needed: printf and assert are statements of the language");
}

static void read_include(struct promela_preprocessor *pp, const struct promela_tokens *line,
                         struct span where) {
  struct promela_tokens expanded = {0};
  const struct promela_tokens *list = line;
  if (line->n > 0 && line->at[0].kind == PROMELA_T_NAME) {
    promela_pp_expand(pp, line->at, line->n, &expanded);
    list = &expanded;
  }
  if (list->n > 0 && list->at[0].kind == PROMELA_T_LT) {
    include_from_folders(pp, list);
    return;
  }
  if (list->n == 0 || list->at[0].kind != PROMELA_T_STRING) {
    promela_pp_fail(pp, line->n > 0 ? line->at[0].position.span : where,
                    "expected a file's name in double quotes after #include");
    return;
  }
  const struct promela_token name = list->at[0];
  if (name.length == 2 || memchr(name.text, '\0', name.length) != NULL)
    promela_pp_fail(pp, name.position.span, "this is not a file name");
  else
    include_file(pp, find_file(pp, name.text + 1, name.length - 2), name.position.span);
}

/* ---- #if ---- */

static void open_condition(struct promela_preprocessor *pp, struct span where, bool holds) {
  const bool outer = is_active(pp);
  struct promela_condition *condition = ARENA_PUSH(pp->arena, &pp->conditions);
  *condition = (struct promela_condition){.span = where,
                                          .is_active = outer && holds,
                                          .was_active = holds,
                                          .is_outer_active = outer};
}

static bool name_is_defined(struct promela_preprocessor *pp, const struct promela_tokens *line,
                            struct span where) {
  if (line->n == 0 || line->at[0].kind != PROMELA_T_NAME)
    return promela_pp_fail(pp, where, "expected the name of a macro");
  return promela_pp_is_defined(pp, &line->at[0]);
}

/* The innermost #if that this file opened, or NULL after reporting an error. */
static struct promela_condition *current_condition(struct promela_preprocessor *pp,
                                                   const struct promela_token *word) {
  if (pp->conditions.n > top_file(pp)->n_conditions)
    return &pp->conditions.at[pp->conditions.n - 1];
  promela_pp_fail(pp, word->position.span, "there is no #if that this #%.*s belongs to",
                  (int)word->length, word->text);
  return NULL;
}

/* Handles #elif, #elifdef, #elifndef and #else. */
static void next_branch(struct promela_preprocessor *pp, const struct promela_token *word,
                        const struct promela_tokens *line, bool is_else) {
  struct promela_condition *condition = current_condition(pp, word);
  if (condition == NULL)
    return;
  if (condition->in_else) {
    promela_pp_fail(pp, word->position.span, "#%.*s after #else", (int)word->length,
                    word->text);
    return;
  }
  condition->in_else = is_else;
  const bool open = condition->is_outer_active && !condition->was_active;
  bool holds = open;
  if (open && promela_token_is(word, "elif"))
    holds = promela_pp_condition(pp, line->at, line->n, word->position.span);
  else if (open && !is_else)
    holds = name_is_defined(pp, line, word->position.span) == promela_token_is(word, "elifdef");
  condition = &pp->conditions.at[pp->conditions.n - 1];
  condition->is_active = holds;
  condition->was_active |= holds;
}

/* Handles the conditional directives, which count in skipped text too. Returns false for any
 * other directive. */
static bool do_conditional(struct promela_preprocessor *pp, const struct promela_token *word,
                           const struct promela_tokens *line) {
  const struct span where = word->position.span;
  if (promela_token_is(word, "if"))
    open_condition(pp, where,
                   is_active(pp) && promela_pp_condition(pp, line->at, line->n, where));
  else if (promela_token_is(word, "ifdef"))
    open_condition(pp, where, is_active(pp) && name_is_defined(pp, line, where));
  else if (promela_token_is(word, "ifndef"))
    open_condition(pp, where, is_active(pp) && !name_is_defined(pp, line, where));
  else if (promela_token_is(word, "elif") || promela_token_is(word, "elifdef") ||
           promela_token_is(word, "elifndef"))
    next_branch(pp, word, line, false);
  else if (promela_token_is(word, "else"))
    next_branch(pp, word, line, true);
  else if (promela_token_is(word, "endif")) {
    if (current_condition(pp, word) != NULL)
      pp->conditions.n--;
  } else {
    return false;
  }
  return true;
}

/* Handles the other directives. Line markers, #line, #ident and unknown pragmas are ignored. */
static void do_other(struct promela_preprocessor *pp, const struct promela_token *word,
                     const struct promela_tokens *line) {
  const struct span where = word->position.span;
  if (promela_token_is(word, "define")) {
    promela_pp_read_define(pp, line->at, line->n, where);
  } else if (promela_token_is(word, "undef")) {
    if (line->n == 0 || line->at[0].kind != PROMELA_T_NAME)
      promela_pp_fail(pp, where, "expected the name of a macro");
    else
      read_undef(pp, &line->at[0]);
  } else if (promela_token_is(word, "include")) {
    read_include(pp, line, where);
  } else if (promela_token_is(word, "error")) {
    promela_pp_fail(pp, where, "#error %.200s",
                    promela_join(pp->arena, line->at, line->n, false));
  } else if (promela_token_is(word, "warning")) {
    diag_warning(pp->diag, where, "#warning %.200s",
                 promela_join(pp->arena, line->at, line->n, false));
  } else if (promela_token_is(word, "pragma") && line->n > 0 &&
             promela_token_is(&line->at[0], "once")) {
    *ARENA_PUSH(pp->arena, &pp->once) = where.source->name;
  } else if (word->kind != PROMELA_T_NUMBER && !promela_token_is(word, "line") &&
             !promela_token_is(word, "pragma") && !promela_token_is(word, "ident")) {
    promela_pp_fail(pp, where, "there is no directive #%.*s", (int)MIN_OF(word->length, 40),
                    word->text);
  }
}

/* Reads a line, and returns the name of its directive; or else a token that is no name. */
static struct promela_token skim_directive(struct promela_lexer *x,
                                           struct promela_token *operand) {
  if (promela_lex(x).kind != PROMELA_T_HASH)
    return (struct promela_token){.kind = PROMELA_T_END, .text = ""};
  const struct promela_token word = promela_lex(x);
  *operand = word;
  for (struct promela_lexer ahead = *x; !promela_lex(&ahead).newline;)
    *operand = promela_lex(x);
  return word;
}

/* True if nothing comes before the next #endif but warnings, and #undef of names that are
 * unused -D macros or no macros. A condition that guards only that is no use of them. */
static bool only_undefines(const struct promela_preprocessor *pp, struct promela_lexer ahead) {
  ahead.skipping = true;
  for (;;) {
    struct promela_token name = {0};
    const struct promela_token word = skim_directive(&ahead, &name);
    uint32_t i;
    if (promela_token_is(&word, "warning"))
      continue;
    if (!promela_token_is(&word, "undef"))
      return promela_token_is(&word, "endif");
    if (find_given(pp, &name, &i) ? pp->command_line[i]->is_used
                                  : promela_pp_names_macro(pp, &name))
      return false;
  }
}

/* Marks the macros that only_undefines() has seen as unused again. */
static void forget_uses(struct promela_preprocessor *pp, struct promela_lexer ahead) {
  ahead.skipping = true;
  for (struct promela_token word = {.text = ""}, name = {0};
       !promela_token_is(&word, "endif");) {
    uint32_t i;
    word = skim_directive(&ahead, &name);
    if (promela_token_is(&word, "undef") && find_given(pp, &name, &i))
      pp->command_line[i]->is_used = false;
  }
}

static void do_directive(struct promela_preprocessor *pp) {
  struct promela_tokens line = {0};
  read_line(pp, &line);
  if (line.n == 0)
    return;
  const struct promela_token word = line.at[0];
  struct promela_tokens rest = {.at = line.at + 1, .n = line.n - 1};
  const struct promela_lexer ahead = top_file(pp)->lexer;
  const bool is_guard = (promela_token_is(&word, "if") || promela_token_is(&word, "ifdef")) &&
                        only_undefines(pp, ahead);
  if (!do_conditional(pp, &word, &rest) && is_active(pp))
    do_other(pp, &word, &rest);
  if (is_guard && is_active(pp))
    forget_uses(pp, ahead);
  promela_pp_release(pp, line.at, line.capacity);
  pp->files.at[pp->files.n - 1].lexer.skipping = !is_active(pp);
}

/* Pops the current file; after the model, enters the next appended file. Returns false at the
 * end of the input or after an error. */
static bool leave_file(struct promela_preprocessor *pp) {
  const uint32_t base = top_file(pp)->n_conditions;
  if (pp->conditions.n > base) {
    promela_pp_fail(pp, pp->conditions.at[pp->conditions.n - 1].span,
                    "this #if is never closed by #endif");
    return false;
  }
  if (pp->files.n == 1 && pp->options.n_appended == 0)
    return false;
  if (--pp->files.n == 0) {
    pp->options.n_appended--;
    promela_pp_enter(pp, *pp->options.appended++);
  }
  return true;
}

struct promela_token promela_pp_raw(struct promela_preprocessor *pp) {
  bool newline = false;
  while (!pp->failed) {
    struct promela_file *file = top_file(pp);
    struct promela_token token = promela_lex(&file->lexer);
    pp->failed |= file->lexer.failed;
    token.newline |= newline;
    if (token.kind == PROMELA_T_END) {
      if (!leave_file(pp))
        return token;
      newline = true;
    } else if (token.kind == PROMELA_T_HASH && token.newline && !pp->failed) {
      do_directive(pp);
      newline = true;
    } else if (is_active(pp)) {
      return token;
    } else {
      promela_pp_mention(pp, &token);
      newline |= token.newline;
    }
  }
  return (struct promela_token){.kind = PROMELA_T_END, .newline = true};
}
