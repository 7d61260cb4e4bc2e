/* paste.c - argument substitution in a macro body, and the operators # and ##.
 *
 * Following C17, 6.10.3.1 to 6.10.3.3, a parameter next to # or ## is replaced by its argument
 * as written, and any other by the expanded argument.
 */
#include "lang/promela/text/origin.h"
#include "lang/promela/text/preprocess.h"

#include <ctype.h>
#include <string.h>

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
  for (size_t i = 0; i < sizeof assignments / sizeof *assignments; i++)
    if (strcmp(text, assignments[i]) == 0)
      return true;
  if (!isdigit((unsigned char)text[text[0] == '.']))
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
                    (int)(left->length < 40 ? left->length : 40), left->text,
                    (int)(right->length < 40 ? right->length : 40), right->text);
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
  if (i == UINT32_MAX)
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

void promela_pp_substitute(struct promela_preprocessor *pp, const struct promela_macro *macro,
                           struct promela_arguments *arguments, const struct promela_token *use,
                           struct promela_tokens *out) {
  struct builder b = {.pp = pp, .macro = macro, .arguments = arguments, .use = use, .out = out};
  substitute(&b, 0, macro->body.n);
}
