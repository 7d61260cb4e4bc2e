/* macro.c - macro expansion in Promela's built-in C preprocessor.
 *
 * Expansions are read from a stack of token lists (contexts). A macro is busy while its list is
 * on the stack, and an occurrence of its name during that time is marked `no_expand`. This is
 * C's rule against recursion (C17, 6.10.3.4). Arguments are expanded in isolation, in a barrier
 * context. Every copied token is counted, so that exponentially growing macros cause an error
 * rather than exhaust memory.
 */
#include "lang/promela/text/origin.h"
#include "lang/promela/text/preprocess.h"

#include <ctype.h>
#include <string.h>

/* ---- substitution ---- */

/* Argument substitution in a macro body, and the operators # and ##.
 *
 * Following C17, 6.10.3.1 to 6.10.3.3, a parameter next to # or ## is replaced by its argument
 * as written, and any other by the expanded argument.
 */

struct promela_arguments {
  bool omits_varargs; /* the call leaves out the variable arguments */
  struct promela_tokens *raw, *expanded;
  bool *is_expanded;
};

/* The index of the parameter that a body token names, or UINT32_MAX. */
static uint32_t parameter_of(const struct promela_macro *macro,
                             const struct promela_token *token) {
  if (token->kind == PROMELA_T_NAME)
    for (uint32_t i = 0; i < macro->parameters.n; i++) {
      const struct promela_token *name = &macro->parameters.at[i];
      if (name->length == token->length && memcmp(name->text, token->text, token->length) == 0)
        return i;
    }
  return UINT32_MAX;
}

/* The # operator: turns an argument into a string literal. */
static struct promela_token stringify(struct promela_preprocessor *pp,
                                      const struct promela_tokens *argument) {
  /* Two quotes and a NUL; each byte may need a backslash, and each token a space. */
  size_t capacity = 3;
  for (uint32_t i = 0; i < argument->n; i++)
    capacity += 2u * argument->at[i].length + 1u;
  char *text = arena_alloc(pp->token_arena, capacity);
  uint32_t n = 0;
  text[n++] = '"';
  for (uint32_t i = 0; i < argument->n; i++) {
    const struct promela_token *token = &argument->at[i];
    const bool is_quoted = token->kind == PROMELA_T_STRING || token->kind == PROMELA_T_CHAR;
    if (i > 0 && token->space)
      text[n++] = ' ';
    for (uint32_t k = 0; k < token->length; k++) {
      if (is_quoted && (token->text[k] == '"' || token->text[k] == '\\'))
        text[n++] = '\\';
      text[n++] = token->text[k];
    }
  }
  text[n++] = '"';
  return (struct promela_token){.kind = PROMELA_T_STRING, .text = text, .length = n};
}

/* Single tokens of embedded C that the Promela lexer splits: compound assignments and
 * floating-point numbers. */
static bool is_c_token(const char *text) {
  static const char *const assignments[] = {
      "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="};
  for (size_t i = 0; i < COUNT_OF(assignments); i++)
    if (strcmp(text, assignments[i]) == 0)
      return true;
  if (!isdigit((unsigned char)text[text[0] == '.' ? 1 : 0]))
    return false;
  while (isalnum((unsigned char)*text) || *text == '.')
    text++;
  return *text == '\0';
}

/* The ## operator: joins `right` to `left`. It is an error if the result is not one token. The
 * result is a new name, so it may be expanded even if `left` was barred from that (no_expand).
 */
static void paste(struct promela_preprocessor *pp, struct promela_token *left,
                  const struct promela_token *right, struct span where) {
  const uint32_t length = left->length + right->length;
  char *text = arena_alloc(pp->token_arena, (size_t)length + 1);
  memcpy(text, left->text, left->length);
  memcpy(text + left->length, right->text, right->length);
  const struct source *source = source_make(pp->token_arena, "<pasted>", text, length);
  struct promela_lexer lexer = {
      .source = source, .diag = pp->diag, .arena = pp->token_arena, .skipping = true};
  struct promela_token token = promela_lex(&lexer);
  if (token.length != length)
    token.kind = PROMELA_T_OTHER;
  if (token.kind == PROMELA_T_OTHER && !is_c_token(text)) {
    promela_pp_fail(pp, where, "'##' joins '%.*s' and '%.*s' into an invalid token",
                    (int)MIN_OF(left->length, 40), left->text, (int)MIN_OF(right->length, 40),
                    right->text);
    return;
  }
  left->kind = token.kind;
  left->text = text;
  left->length = length;
  left->no_expand = false;
}

/* The state of one substitution. `use` is the macro's name at the call, and `out` the
 * result. */
struct builder {
  struct promela_preprocessor *pp;
  const struct promela_macro *macro;
  struct promela_arguments *arguments;
  const struct promela_token *use;
  struct promela_tokens *out;
  bool is_pasting; /* a ## waits for its right operand */
  bool has_left;   /* the last token of `out` can be the left operand of ## */
  bool space;      /* white space precedes the next token */
};

/* Returns the *n tokens that replace a body token: its argument if it is a parameter, else the
 * token itself. An argument is expanded on first use. */
static const struct promela_token *operand(struct builder *b, const struct promela_token *token,
                                           bool as_written, uint32_t *n) {
  const uint32_t i = parameter_of(b->macro, token);
  *n = 1;
  if (i == UINT32_MAX || b->arguments->raw == NULL) /* a macro without parentheses has none */
    return token;
  struct promela_tokens *raw = &b->arguments->raw[i];
  struct promela_tokens *expanded = &b->arguments->expanded[i];
  if (!as_written && !b->arguments->is_expanded[i]) {
    b->pp->expand(b->pp, raw->at, raw->n, expanded);
    b->arguments->is_expanded[i] = true;
  }
  const struct promela_tokens *list = as_written ? raw : expanded;
  *n = list->n;
  return list->at;
}

/* Appends a copy of the token. A body token gets the position of the macro call, while an
 * argument token keeps its own. */
static void add(struct builder *b, const struct promela_token *token, bool is_argument) {
  struct promela_token *copy = promela_pp_add(b->pp, b->out);
  *copy = *token;
  if (is_argument) {
    if (copy->position.span.source == b->use->position.span.source)
      copy->use = b->use->position.span;
    return;
  }
  copy->position.spelled = token->position.span;
  copy->position.span = b->use->position.span;
  copy->newline = copy->on_later_line = false;
}

/* Gives the last token of the result a side of this one of the body. */
static void inherit(const struct builder *b, const struct promela_token *token,
                    enum origin_side side) {
  if (b->pp->options.origins != NULL)
    origin_inherit(b->pp->options.origins, &b->out->at[b->out->n - 1],
                   &(struct promela_token){.position.spelled = token->position.span}, side);
}

/* Appends the tokens that replace `token` of the body. An empty operand of ## leaves the other
 * operand available to the next ##. */
static void append(struct builder *b, const struct promela_token *token,
                   const struct promela_token *list, uint32_t n) {
  const bool is_argument = parameter_of(b->macro, token) != UINT32_MAX;
  uint32_t k = 0;
  if (b->is_pasting && b->has_left && n > 0)
    paste(b->pp, &b->out->at[b->out->n - 1], &list[k++], b->use->position.span);
  b->space |= token->space && !b->is_pasting && token != b->macro->body.at;
  b->has_left = n > 0 || (b->is_pasting && b->has_left);
  b->is_pasting = false;
  b->pp->work += n;
  if (b->pp->work > PROMELA_MAX_WORK) {
    promela_pp_fail(b->pp, b->use->position.span, "macros expand to more than %u tokens",
                    PROMELA_MAX_WORK);
    return;
  }
  for (; k < n; k++) {
    add(b, &list[k], is_argument);
    if (k == 0) {
      b->out->at[b->out->n - 1].space = b->space;
      inherit(b, token, ORIGIN_BEGIN);
    }
  }
  if (n > 0)
    inherit(b, token, ORIGIN_END);
  b->space &= n == 0;
}

/* GNU C: `, ## __VA_ARGS__` pastes nothing, and drops the comma if the variable arguments are
 * left out. */
static void elide_comma(struct builder *b, const struct promela_token *token) {
  if (!b->is_pasting || !b->has_left || !b->macro->is_variadic ||
      parameter_of(b->macro, token) != b->macro->parameters.n - 1 ||
      b->out->at[b->out->n - 1].kind != PROMELA_T_COMMA)
    return;
  b->has_left = false;
  if (b->arguments->omits_varargs)
    b->out->n--;
}

/* The index of the closing parenthesis if `__VA_OPT__(…)` starts at token i, else 0. */
static uint32_t va_opt_end(const struct promela_macro *macro, uint32_t i) {
  if (!macro->is_variadic || !promela_token_is(&macro->body.at[i], "__VA_OPT__"))
    return 0;
  int depth = 0;
  for (uint32_t k = i + 1; k < macro->body.n; k++) {
    if (macro->body.at[k].kind == PROMELA_T_LPAREN)
      depth++;
    if (macro->body.at[k].kind == PROMELA_T_RPAREN)
      depth--;
    if (depth <= 0)
      return k > i + 1 ? k : 0;
  }
  return 0;
}

/* Whether the variable arguments expand to at least one token. */
static bool has_varargs(struct builder *b) {
  uint32_t n;
  operand(b, &b->macro->parameters.at[b->macro->parameters.n - 1], false, &n);
  return n > 0;
}

/* Replaces the body tokens from `begin` to before `end`. __VA_OPT__ does not nest. */
static void substitute(struct builder *b, uint32_t begin, uint32_t end) {
  const struct promela_token *body = b->macro->body.at;
  for (uint32_t i = begin; i < end && !b->pp->failed; i++) {
    const struct promela_token *token = &body[i];
    const uint32_t close = begin == 0 ? va_opt_end(b->macro, i) : 0;
    if (token->kind == PROMELA_T_PASTE) {
      b->is_pasting = true;
    } else if (token->kind == PROMELA_T_HASH && b->macro->is_function) {
      struct promela_token text =
          stringify(b->pp, &b->arguments->raw[parameter_of(b->macro, &body[++i])]);
      text.position = token->position;
      append(b, token, &text, 1);
    } else if (close != 0) {
      b->space |= token->space && !b->is_pasting;
      if (close > i + 2 && has_varargs(b))
        substitute(b, i + 2, close);
      else
        append(b, token, token, 0);
      i = close;
    } else {
      const bool as_written = (i > begin && body[i - 1].kind == PROMELA_T_PASTE) ||
                              (i + 1 < end && body[i + 1].kind == PROMELA_T_PASTE);
      uint32_t n;
      const struct promela_token *list = operand(b, token, as_written, &n);
      if (i + 1 == end || body[i + 1].kind != PROMELA_T_PASTE)
        elide_comma(b, token);
      append(b, token, list, n);
    }
  }
}

/* Appends the macro's body to `out`, with parameters replaced and # and ## applied. The body's
 * tokens get the position of `use`, the macro's name at the call. */
static void promela_pp_substitute(struct promela_preprocessor *pp,
                                  const struct promela_macro *macro,
                                  struct promela_arguments *arguments,
                                  const struct promela_token *use, struct promela_tokens *out) {
  struct builder b = {.pp = pp, .macro = macro, .arguments = arguments, .use = use, .out = out};
  substitute(&b, 0, macro->body.n);
}

/* ---- expansion ---- */

static void push(struct promela_preprocessor *pp, const struct promela_token *at, uint32_t n,
                 struct promela_macro *macro, bool is_barrier) {
  struct promela_context *context = ARENA_PUSH(pp->arena, &pp->contexts);
  *context =
      (struct promela_context){.at = at, .n = n, .macro = macro, .is_barrier = is_barrier};
  if (macro != NULL)
    macro->is_busy = true;
}

static void pop(struct promela_preprocessor *pp) {
  struct promela_context *top = &pp->contexts.at[--pp->contexts.n];
  if (top->macro != NULL)
    top->macro->is_busy = false;
  promela_pp_release(pp, top->owned, top->capacity);
}

/* Pops exhausted contexts and returns the one to read from, or NULL to read from the file. */
static struct promela_context *current(struct promela_preprocessor *pp) {
  while (pp->contexts.n > 0) {
    struct promela_context *top = &pp->contexts.at[pp->contexts.n - 1];
    if (top->i < top->n || top->is_barrier)
      return top;
    pop(pp);
  }
  return NULL;
}

/* The next unexpanded token, from the top context or else the file. The end of a barrier
 * context reads as the end of the text. */
static struct promela_token take(struct promela_preprocessor *pp) {
  struct promela_context *top = current(pp);
  if (top == NULL)
    return pp->raw(pp);
  if (top->i == top->n)
    return (struct promela_token){.kind = PROMELA_T_END};
  return top->at[top->i++];
}

static void put_back(struct promela_preprocessor *pp, struct promela_token token) {
  struct promela_token *copy = ARENA_NEW(pp->arena, struct promela_token);
  *copy = token;
  push(pp, copy, 1, NULL, false);
}

/* Consumes the next token if it is an opening parenthesis. */
static bool take_lparen(struct promela_preprocessor *pp) {
  struct promela_context *top = current(pp);
  if (top != NULL && top->i == top->n)
    return false;
  struct promela_token token = take(pp);
  if (token.kind == PROMELA_T_LPAREN)
    return true;
  put_back(pp, token);
  return false;
}

/* Counts n copied tokens. Reports an error and returns false beyond PROMELA_MAX_WORK. */
static bool count_work(struct promela_preprocessor *pp, uint32_t n,
                       const struct promela_token *use) {
  pp->work += n;
  if (pp->work <= PROMELA_MAX_WORK)
    return true;
  return promela_pp_fail(
      pp, use->position.span,
      "macros expand to more than %u tokens; this is where it became too much",
      PROMELA_MAX_WORK);
}

static struct promela_macro *macro_of(struct promela_preprocessor *pp,
                                      const struct promela_token *token) {
  return token->kind == PROMELA_T_NAME ? promela_pp_find(pp, token->text, token->length) : NULL;
}

/* Extends the span of a macro call to its closing parenthesis. */
static void extend_span(struct promela_token *use, const struct promela_token *close) {
  if (close->kind == PROMELA_T_RPAREN &&
      close->position.span.source == use->position.span.source &&
      close->position.span.end > use->position.span.end)
    use->position.span.end = close->position.span.end;
}

/* Reads one argument, up to a comma or the closing parenthesis. The variable arguments
 * (`is_varargs`) include their commas. Returns the kind of the terminating token, or
 * PROMELA_T_END after an error. */
static enum promela_token_kind read_argument(struct promela_preprocessor *pp,
                                             struct promela_token *use, bool is_varargs,
                                             struct promela_tokens *out) {
  uint32_t depth = 0;
  for (;;) {
    struct promela_token token = take(pp);
    if (token.kind == PROMELA_T_END)
      promela_pp_fail(pp, use->position.span,
                      "the arguments of macro '%.*s' are never closed by ')'",
                      (int)MIN_OF(use->length, 40), use->text);
    if (pp->failed || !count_work(pp, 1, use))
      return PROMELA_T_END;
    pp->args_span_lines |= token.on_later_line;
    if (depth == 0 &&
        (token.kind == PROMELA_T_RPAREN || (token.kind == PROMELA_T_COMMA && !is_varargs))) {
      extend_span(use, &token);
      pp->terminator = token;
      return token.kind;
    }
    if (token.kind == PROMELA_T_LPAREN)
      depth++;
    if (token.kind == PROMELA_T_RPAREN)
      depth--;
    const struct promela_macro *macro = macro_of(pp, &token);
    token.no_expand |= macro != NULL && macro->is_busy;
    token.space |= token.newline;
    token.newline = token.on_later_line = false;
    *promela_pp_add(pp, out) = token;
  }
}

/* Reads all arguments after the opening parenthesis into `raw`. Returns false after an error.
 * There is one spare list, because even F() has one, empty, argument. Substitution fills in
 * `expanded` on demand, and uses `omits_varargs` to drop the comma of `, ## __VA_ARGS__`. */
static bool read_arguments(struct promela_preprocessor *pp, const struct promela_macro *macro,
                           struct promela_token *use, struct promela_arguments *into) {
  const uint32_t wanted = macro->parameters.n;
  const uint32_t capacity = wanted + 1;
  into->raw = ARENA_ARRAY(pp->arena, capacity, struct promela_tokens);
  into->expanded = ARENA_ARRAY(pp->arena, capacity, struct promela_tokens);
  into->is_expanded = ARENA_ARRAY(pp->arena, capacity, bool);
  struct promela_tokens surplus = {0};
  uint32_t n = 0;
  enum promela_token_kind end;
  do {
    const bool is_varargs = macro->is_variadic && n + 1 == wanted;
    end = read_argument(pp, use, is_varargs, n < capacity ? &into->raw[n] : &surplus);
    n++;
  } while (end == PROMELA_T_COMMA);
  if (pp->failed)
    return false;
  const bool is_empty = n == 1 && into->raw[0].n == 0;
  const bool lacks_varargs = macro->is_variadic && n + 1 == wanted;
  into->omits_varargs = lacks_varargs || is_empty;
  if (n == wanted || (wanted == 0 && is_empty) || lacks_varargs)
    return true;
  promela_pp_fail(pp, use->position.span, "macro '%s' takes %u argument%s, not %u", macro->name,
                  wanted, wanted == 1 ? "" : "s", is_empty ? 0 : n);
  return false;
}

static void release_arguments(struct promela_preprocessor *pp,
                              const struct promela_macro *macro,
                              const struct promela_arguments *arguments) {
  for (uint32_t i = 0; macro->is_function && i <= macro->parameters.n; i++) {
    promela_pp_release(pp, arguments->raw[i].at, arguments->raw[i].capacity);
    promela_pp_release(pp, arguments->expanded[i].at, arguments->expanded[i].capacity);
  }
}

static bool is_enclosed(const struct promela_tokens *tokens) {
  uint32_t depth = 0, n = 0;
  do {
    depth += tokens->at[n].kind == PROMELA_T_LPAREN ? 1 : 0;
    depth -= depth > 0 && tokens->at[n].kind == PROMELA_T_RPAREN ? 1 : 0;
  } while (++n < tokens->n && depth > 0);
  return depth == 0 && n == tokens->n && n > 1;
}

/* The text of a call for reports, without long arguments. */
static const char *call_text(struct promela_preprocessor *pp, const struct promela_macro *macro,
                             const struct promela_arguments *arguments) {
  enum { MAX_TOKENS = 8, MAX_ARGUMENTS = 6 };
  const char *list = macro->parameters.n > MAX_ARGUMENTS ? "…" : "";
  if (!macro->is_function)
    return arena_text(pp->token_arena, macro->name, macro->length);
  for (uint32_t i = 0; i < macro->parameters.n && macro->parameters.n <= MAX_ARGUMENTS; i++) {
    const struct promela_tokens *raw = &arguments->raw[i];
    list = arena_printf(
        pp->token_arena, "%s%s%s", list, i > 0 ? ", " : "",
        raw->n > MAX_TOKENS ? "…" : promela_join(pp->token_arena, raw->at, raw->n, false));
  }
  return arena_printf(pp->token_arena, "%s(%s)", macro->name, list);
}

/* The expansion replaces the call from `first` to `last`. */
static void note_origins(struct promela_preprocessor *pp, struct promela_tokens *out,
                         const struct promela_token *first, const struct promela_token *last) {
  struct promela_token *const end = &out->at[out->n - 1], *before = end;
  while (before > out->at &&
         (before->kind == PROMELA_T_SEMICOLON || before->kind == PROMELA_T_ARROW))
    before--;
  origin_inherit_call(pp->options.origins, out->at, first, ORIGIN_BEGIN);
  origin_inherit_call(pp->options.origins, end, last, ORIGIN_END);
  if (before < end)
    origin_inherit_call(pp->options.origins, before, last, ORIGIN_BEFORE_END);
}

/* Pushes the expansion of a macro call. Returns false after an error, or if the name of a
 * function-like macro is not followed by a parenthesis. pp->depth counts calls within
 * arguments, which recurse on the C stack; contexts do not, so they have a looser limit. */
static bool expand_use(struct promela_preprocessor *pp, struct promela_macro *macro,
                       struct promela_token *use) {
  if (macro->is_function && !take_lparen(pp))
    return false;
  if (pp->depth > PROMELA_MAX_NESTING || pp->contexts.n > 50 * PROMELA_MAX_NESTING) {
    promela_pp_fail(pp, use->position.span, "macros are nested more than %u deep",
                    (pp->depth > PROMELA_MAX_NESTING ? 1 : 50) * PROMELA_MAX_NESTING);
    return false;
  }
  struct promela_arguments arguments = {0};
  struct promela_tokens out = {0};
  if (macro->is_function && !read_arguments(pp, macro, use, &arguments))
    return false;
  const struct promela_token last = macro->is_function ? pp->terminator : *use;
  promela_pp_substitute(pp, macro, &arguments, use, &out);
  if (out.n > 0 && is_enclosed(&out))
    out.at[0].macro = call_text(pp, macro, &arguments);
  release_arguments(pp, macro, &arguments);
  if (pp->failed || !count_work(pp, out.n + 1, use))
    return false;
  if (out.n > 0) {
    out.at[0].space = use->space;
    out.at[0].newline = use->newline;
    note_origins(pp, &out, use, &last);
  }
  push(pp, out.at, out.n, macro, false);
  pp->contexts.at[pp->contexts.n - 1].owned = out.at;
  pp->contexts.at[pp->contexts.n - 1].capacity = out.capacity;
  return true;
}

static const char *string_literal(struct arena *arena, const char *text) {
  char *literal = arena_alloc(arena, 2 * strlen(text) + 3), *to = literal;
  *to++ = '"';
  for (; *text != '\0'; text++) {
    if (strchr("\"\\\n\r", *text) != NULL)
      *to++ = '\\';
    *to++ = (char)(*text == '\n' ? 'n' : *text == '\r' ? 'r' : *text);
  }
  *to++ = '"';
  *to = '\0';
  return literal;
}

/* Expands __LINE__, __FILE__ or __COUNTER__ in place. Returns false for any other name. */
static bool expand_special(struct promela_preprocessor *pp, struct promela_token *token) {
  const struct span span = token->position.span;
  const char *text;
  if (promela_token_is(token, "__LINE__")) {
    text = arena_printf(pp->token_arena, "%u", source_line(span.source, span.begin));
    token->kind = PROMELA_T_NUMBER;
  } else if (promela_token_is(token, "__FILE__")) {
    text = string_literal(pp->token_arena, span.source->name);
    token->kind = PROMELA_T_STRING;
  } else if (promela_token_is(token, "__COUNTER__") && macro_of(pp, token) == NULL) {
    text = arena_printf(pp->token_arena, "%u", pp->counter++);
    token->kind = PROMELA_T_NUMBER;
  } else {
    return false;
  }
  token->text = text;
  token->length = (uint32_t)strlen(text);
  return true;
}

/* The first token after a call whose arguments span lines counts as starting a line, since line
 * ends can imply semicolons. */
struct promela_token promela_pp_next(struct promela_preprocessor *pp) {
  bool newline = false, space = false;
  for (;;) {
    const bool from_file = current(pp) == NULL;
    struct promela_token token = take(pp);
    token.newline |= token.on_later_line;
    if (from_file && pp->args_span_lines) {
      token.newline = true;
      pp->args_span_lines = false;
    }
    /* A line end before a macro that expands to nothing passes to the next token. */
    token.newline |= newline;
    token.space |= space;
    if (pp->failed)
      return (struct promela_token){.kind = PROMELA_T_END};
    if (token.kind != PROMELA_T_NAME || token.no_expand || expand_special(pp, &token))
      return token;
    struct promela_macro *macro = macro_of(pp, &token);
    if (macro == NULL)
      return token;
    if (macro->is_busy) {
      token.no_expand = true;
      return token;
    }
    if (!expand_use(pp, macro, &token))
      return token;
    newline |= token.newline;
    space = token.space;
  }
}

void promela_pp_expand(struct promela_preprocessor *pp, const struct promela_token *at,
                       uint32_t n, struct promela_tokens *out) {
  const uint32_t base = pp->contexts.n;
  pp->depth++;
  push(pp, at, n, NULL, true);
  while (!pp->failed) {
    struct promela_token token = promela_pp_next(pp);
    if (token.kind == PROMELA_T_END)
      break;
    *promela_pp_add(pp, out) = token;
  }
  while (pp->contexts.n > base)
    pop(pp);
  pp->depth--;
}
