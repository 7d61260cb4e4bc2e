/* lexer.c - splits Promela text into raw tokens, as a C preprocessor does.
 *
 * A backslash at the end of a line (a splice) joins it to the next, even inside a token, whose
 * spelling is then copied. A number is a digit followed by digits and letters, but no dots:
 * `1..N` is three tokens, and N may be a macro. There are no trigraphs. Characters that only
 * embedded C may contain become PROMELA_T_OTHER, which the parser rejects elsewhere.
 */
#include "lang/promela/text/token.h"

#include "base/ascii.h"

#include <string.h>

struct punctuator {
  const char *text;
  enum promela_token_kind kind;
};

/* A punctuator must precede its prefixes. */
static const struct punctuator punctuators[] = {
    {"::", PROMELA_T_OPTION},      {"->", PROMELA_T_ARROW},
    {"..", PROMELA_T_DOTS},        {"##", PROMELA_T_PASTE},
    {"++", PROMELA_T_INCREMENT},   {"--", PROMELA_T_DECREMENT},
    {"!!", PROMELA_T_SORTED_SEND}, {"??", PROMELA_T_RANDOM_RECEIVE},
    {"==", PROMELA_T_EQ},          {"!=", PROMELA_T_NE},
    {"<=", PROMELA_T_LE},          {">=", PROMELA_T_GE},
    {"<<", PROMELA_T_SHL},         {">>", PROMELA_T_SHR},
    {"&&", PROMELA_T_AND},         {"||", PROMELA_T_OR},
    {"(", PROMELA_T_LPAREN},       {")", PROMELA_T_RPAREN},
    {"[", PROMELA_T_LBRACKET},     {"]", PROMELA_T_RBRACKET},
    {"{", PROMELA_T_LBRACE},       {"}", PROMELA_T_RBRACE},
    {",", PROMELA_T_COMMA},        {";", PROMELA_T_SEMICOLON},
    {":", PROMELA_T_COLON},        {".", PROMELA_T_DOT},
    {"@", PROMELA_T_AT},           {"#", PROMELA_T_HASH},
    {"=", PROMELA_T_ASSIGN},       {"!", PROMELA_T_SEND},
    {"?", PROMELA_T_RECEIVE},      {"~", PROMELA_T_TILDE},
    {"+", PROMELA_T_PLUS},         {"-", PROMELA_T_MINUS},
    {"*", PROMELA_T_STAR},         {"/", PROMELA_T_SLASH},
    {"%", PROMELA_T_PERCENT},      {"<", PROMELA_T_LT},
    {">", PROMELA_T_GT},           {"&", PROMELA_T_BAND},
    {"^", PROMELA_T_BXOR},         {"|", PROMELA_T_BOR},
};

enum ir_expr_kind promela_binary_operator(enum promela_token_kind token) {
  static const enum ir_expr_kind kind[PROMELA_TOKENS] = {
      [PROMELA_T_PLUS] = IR_ADD,  [PROMELA_T_MINUS] = IR_SUB,   [PROMELA_T_STAR] = IR_MUL,
      [PROMELA_T_SLASH] = IR_DIV, [PROMELA_T_PERCENT] = IR_MOD, [PROMELA_T_SHL] = IR_SHL,
      [PROMELA_T_SHR] = IR_SHR,   [PROMELA_T_LT] = IR_LT,       [PROMELA_T_LE] = IR_LE,
      [PROMELA_T_GT] = IR_GT,     [PROMELA_T_GE] = IR_GE,       [PROMELA_T_EQ] = IR_EQ,
      [PROMELA_T_NE] = IR_NE,     [PROMELA_T_BAND] = IR_BAND,   [PROMELA_T_BXOR] = IR_BXOR,
      [PROMELA_T_BOR] = IR_BOR,   [PROMELA_T_AND] = IR_AND,     [PROMELA_T_OR] = IR_OR,
  };
  return kind[token];
}

/* LF, CR LF, or a lone CR as in old files. */
static bool is_line_end(char c) {
  return c == '\n' || c == '\r';
}

/* Returns the first offset from `at` on that does not start a splice. */
static uint32_t skip_splices(const struct promela_lexer *x, uint32_t at) {
  const char *text = x->source->text;
  const uint32_t length = x->source->length;
  while (at < length && text[at] == '\\') {
    uint32_t end = at + 1;
    while (end < length && (text[end] == ' ' || text[end] == '\t'))
      end++;
    if (end == length || !is_line_end(text[end]))
      break;
    at = end + 1 + (text[end] == '\r' && end + 1 < length && text[end + 1] == '\n' ? 1 : 0);
  }
  return at;
}

/* The byte at the cursor, which must not be on a splice; NUL at the end. */
static char current_char(const struct promela_lexer *x) {
  return x->at < x->source->length ? x->source->text[x->at] : '\0';
}

static char next_char(const struct promela_lexer *x) {
  const uint32_t at = skip_splices(x, x->at + 1);
  return at < x->source->length ? x->source->text[at] : '\0';
}

static bool at_end(const struct promela_lexer *x) {
  return x->at >= x->source->length;
}

static void next_byte(struct promela_lexer *x) {
  x->at = skip_splices(x, x->at + 1);
}

static void report(struct promela_lexer *x, uint32_t begin, uint32_t end, const char *what) {
  if (x->skipping || x->failed)
    return;
  diag_error(x->diag, ((struct span){x->source, begin, end}), "%s", what);
  x->failed = true;
}

static void skip_comment(struct promela_lexer *x) {
  const uint32_t begin = x->at;
  if (next_char(x) == '/') {
    while (!at_end(x) && !is_line_end(current_char(x)))
      next_byte(x);
    return;
  }
  next_byte(x);
  next_byte(x);
  while (!at_end(x) && !(current_char(x) == '*' && next_char(x) == '/'))
    next_byte(x);
  if (at_end(x))
    report(x, begin, begin + 2, "this comment is never closed");
  next_byte(x);
  next_byte(x);
}

/* Skips white space and comments, and sets the token's `space` and `newline`. */
static void skip_blanks(struct promela_lexer *x, struct promela_token *token) {
  for (;;) {
    const char c = current_char(x);
    if (at_end(x))
      return;
    if (is_line_end(c))
      token->newline = true;
    if (c == ' ' || (c >= '\t' && c <= '\r'))
      next_byte(x);
    else if (c == '/' && (next_char(x) == '/' || next_char(x) == '*'))
      skip_comment(x);
    else
      return;
    token->space = true;
  }
}

/* Sets the token's text and span from `begin` to the cursor. The text omits splices. */
static void set_spelling(const struct promela_lexer *x, uint32_t begin,
                         struct promela_token *token) {
  uint32_t end = MIN_OF(x->at, x->source->length);
  const char *text = x->source->text;
  if (end > begin && memchr(text + begin, '\\', end - begin) != NULL) {
    char *copy = arena_alloc(x->arena, end - begin + 1);
    uint32_t n = 0;
    uint32_t last = begin;
    for (uint32_t at = skip_splices(x, begin); at < end; at = skip_splices(x, at + 1)) {
      copy[n++] = text[at];
      last = at + 1;
    }
    token->text = copy;
    token->length = n;
    end = last;
  } else {
    token->text = text + begin;
    token->length = end - begin;
  }
  token->position.span = (struct span){x->source, begin, end};
}

static void lex_name(struct promela_lexer *x, struct promela_token *token, uint32_t begin) {
  while (ascii_is_name_part(current_char(x)))
    next_byte(x);
  set_spelling(x, begin, token);
  token->kind = PROMELA_T_NAME;
  if (token->length > PROMELA_MAX_NAME && !x->skipping && !x->failed) {
    diag_error(x->diag, token->position.span, "this name has %u bytes; at most %u are taken",
               token->length, PROMELA_MAX_NAME);
    x->failed = true;
  }
}

/* A string or character literal. If it is not closed on its line, the quote alone becomes a
 * token: embedded C and text excluded by #if may contain lone quotes. */
static void lex_quoted(struct promela_lexer *x, struct promela_token *token, uint32_t begin) {
  const char quote = current_char(x);
  token->kind = quote == '"' ? PROMELA_T_STRING : PROMELA_T_CHAR;
  next_byte(x);
  while (!at_end(x) && !is_line_end(current_char(x)) && current_char(x) != quote) {
    if (current_char(x) == '\\' && !is_line_end(next_char(x)) && next_char(x) != '\0')
      next_byte(x);
    next_byte(x);
  }
  if (current_char(x) == quote) {
    next_byte(x);
  } else {
    x->at = skip_splices(x, begin + 1);
    token->kind = PROMELA_T_OTHER;
  }
  set_spelling(x, begin, token);
}

static bool lex_punctuator(struct promela_lexer *x, struct promela_token *token,
                           uint32_t begin) {
  const char c = current_char(x);
  for (size_t i = 0; i < COUNT_OF(punctuators); i++) {
    if (punctuators[i].text[0] != c ||
        (punctuators[i].text[1] != '\0' && punctuators[i].text[1] != next_char(x)))
      continue;
    token->kind = punctuators[i].kind;
    next_byte(x);
    if (punctuators[i].text[1] != '\0')
      next_byte(x);
    /* Spin reads --> as an arrow, and existing models rely on it. */
    if (token->kind == PROMELA_T_DECREMENT && current_char(x) == '>') {
      token->kind = PROMELA_T_ARROW;
      next_byte(x);
    }
    set_spelling(x, begin, token);
    return true;
  }
  return false;
}

/* An unknown byte and all unprintable bytes after it form one token, so that a binary file does
 * not yield a token per byte. */
static void lex_other(struct promela_lexer *x, struct promela_token *token, uint32_t begin) {
  token->kind = PROMELA_T_OTHER;
  next_byte(x);
  while (!at_end(x) &&
         ((unsigned char)current_char(x) < ' ' || (unsigned char)current_char(x) > '~') &&
         !(current_char(x) >= '\t' && current_char(x) <= '\r'))
    next_byte(x);
  set_spelling(x, begin, token);
}

struct promela_token promela_lex(struct promela_lexer *x) {
  struct promela_token token = {.newline = x->at == 0};
  x->at = skip_splices(x, x->at);
  skip_blanks(x, &token);
  const uint32_t begin = MIN_OF(x->at, x->source->length);
  token.text = x->source->text + begin;
  for (uint32_t i = x->last_end; i < begin && !token.on_later_line; i++)
    token.on_later_line = is_line_end(x->source->text[i]);
  token.position.span = (struct span){x->source, begin, begin};
  if (at_end(x)) {
    token.newline = true;
    return token;
  }
  const char c = current_char(x);
  if (ascii_is_name_start(c)) {
    lex_name(x, &token, begin);
  } else if (ascii_is_digit(c)) {
    while (ascii_is_name_part(current_char(x)))
      next_byte(x);
    set_spelling(x, begin, &token);
    token.kind = PROMELA_T_NUMBER;
  } else if (c == '"' || c == '\'') {
    lex_quoted(x, &token, begin);
  } else if (!lex_punctuator(x, &token, begin)) {
    lex_other(x, &token, begin);
  }
  x->last_end = token.position.span.end;
  return token;
}

/* `names` follows the first kinds of the enum. */
const char *promela_token_name(enum promela_token_kind kind) {
  static const char *const names[] = {"the end",     "a name",   "a number",
                                      "a character", "a string", "this byte"};
  if (kind < COUNT_OF(names))
    return names[kind];
  for (size_t i = 0; i < COUNT_OF(punctuators); i++)
    if (punctuators[i].kind == kind)
      return punctuators[i].text;
  return promela_keyword_name(kind);
}
