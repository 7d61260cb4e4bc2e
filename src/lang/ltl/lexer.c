/* lexer.c - the tokens of an LTL formula.
 *
 * An embedded expression belongs to another language, and the parser only has to find its end.
 * So names, numbers, quoted strings and brackets are recognised, and its operators are just
 * LTL_T_OTHER.
 */
#include "lang/ltl/lexer.h"

#include "base/ascii.h"

#include <string.h>

struct spelling {
  const char *text;
  enum ltl_token_kind kind;
  enum ltl_op op;
};

/* Longer spellings precede their prefixes. An operator of expressions is listed if its prefix
 * would otherwise be read as an LTL operator, as with "!=". */
static const struct spelling punctuation[] = {
    {"<->", LTL_T_BINARY, LTL_EQUIVALENT}, {"->", LTL_T_BINARY, LTL_IMPLIES},
    {"&&", LTL_T_BINARY, LTL_AND},         {"||", LTL_T_BINARY, LTL_OR},
    {"/\\", LTL_T_BINARY, LTL_AND},        {"\\/", LTL_T_BINARY, LTL_OR},
    {"[]", LTL_T_UNARY, LTL_ALWAYS},       {"<>", LTL_T_UNARY, LTL_EVENTUALLY},
    {"!=", LTL_T_OTHER, LTL_TRUE},         {"!", LTL_T_NOT, LTL_NOT},
    {"(", LTL_T_OPEN, LTL_TRUE},           {")", LTL_T_CLOSE, LTL_TRUE},
    {"[", LTL_T_LBRACKET, LTL_TRUE},       {"{", LTL_T_LBRACKET, LTL_TRUE},
    {"]", LTL_T_RBRACKET, LTL_TRUE},       {"}", LTL_T_RBRACKET, LTL_TRUE},
    {".", LTL_T_JOIN, LTL_TRUE},           {":", LTL_T_JOIN, LTL_TRUE},
    {"@", LTL_T_JOIN, LTL_TRUE},
};

/* The Unicode symbols used in textbooks. They also end a name. */
static const struct spelling symbols[] = {
    {"□", LTL_T_UNARY, LTL_ALWAYS},      {"◻", LTL_T_UNARY, LTL_ALWAYS},
    {"☐", LTL_T_UNARY, LTL_ALWAYS},      {"◇", LTL_T_UNARY, LTL_EVENTUALLY},
    {"◊", LTL_T_UNARY, LTL_EVENTUALLY},  {"♢", LTL_T_UNARY, LTL_EVENTUALLY},
    {"⋄", LTL_T_UNARY, LTL_EVENTUALLY},  {"○", LTL_T_UNARY, LTL_NEXT},
    {"◯", LTL_T_UNARY, LTL_NEXT},        {"¬", LTL_T_NOT, LTL_NOT},
    {"∧", LTL_T_BINARY, LTL_AND},        {"∨", LTL_T_BINARY, LTL_OR},
    {"→", LTL_T_BINARY, LTL_IMPLIES},    {"⇒", LTL_T_BINARY, LTL_IMPLIES},
    {"↔", LTL_T_BINARY, LTL_EQUIVALENT}, {"⇔", LTL_T_BINARY, LTL_EQUIVALENT}};

static const char no_break_space[] = "\u00A0";

static const struct spelling words[] = {
    {"U", LTL_T_BINARY, LTL_UNTIL},
    {"until", LTL_T_BINARY, LTL_UNTIL},
    {"stronguntil", LTL_T_BINARY, LTL_UNTIL},
    {"W", LTL_T_BINARY, LTL_WEAK_UNTIL},
    {"weakuntil", LTL_T_BINARY, LTL_WEAK_UNTIL},
    {"V", LTL_T_BINARY, LTL_RELEASE},
    {"release", LTL_T_BINARY, LTL_RELEASE},
    {"implies", LTL_T_BINARY, LTL_IMPLIES},
    {"equivalent", LTL_T_BINARY, LTL_EQUIVALENT},
    {"X", LTL_T_UNARY, LTL_NEXT},
    {"next", LTL_T_UNARY, LTL_NEXT},
    {"always", LTL_T_UNARY, LTL_ALWAYS},
    {"eventually", LTL_T_UNARY, LTL_EVENTUALLY},
};

static bool is_word_char(char c) {
  return ascii_is_name_part(c) || c == '$' || ((unsigned char)c & 0x80) != 0;
}

static bool matches_at(const struct source *s, uint32_t from, const char *text) {
  return s->length - from >= strlen(text) && memcmp(s->text + from, text, strlen(text)) == 0;
}

static const struct spelling *spelling_at(const struct source *s, uint32_t from,
                                          const struct spelling *sign, size_t n) {
  for (size_t i = 0; i < n; i++)
    if (matches_at(s, from, sign[i].text))
      return &sign[i];
  return NULL;
}

static const struct spelling *symbol_at(const struct source *s, uint32_t from) {
  return (s->text[from] & 0x80) == 0 ? NULL : spelling_at(s, from, symbols, COUNT_OF(symbols));
}

/* Returns the offset after the comment that starts at `from`, or `from` if there is none. */
static uint32_t skip_comment(const struct source *s, uint32_t from) {
  if (s->length - from < 2 || s->text[from] != '/')
    return from;
  const bool line = s->text[from + 1] == '/';
  if (!line && s->text[from + 1] != '*')
    return from;
  for (uint32_t i = from + 2; i < s->length; i++) {
    if (line && (s->text[i] == '\n' || s->text[i] == '\r'))
      return i + 1;
    if (!line && s->text[i] == '*' && i + 1 < s->length && s->text[i + 1] == '/')
      return i + 2;
  }
  return s->length;
}

static uint32_t skip_blank(const struct source *s, uint32_t from) {
  for (;;) {
    uint32_t to = from;
    while (to < s->length && ascii_is_space(s->text[to]))
      to++;
    to = matches_at(s, to, no_break_space) ? to + (uint32_t)strlen(no_break_space)
                                           : skip_comment(s, to);
    if (to == from)
      return to;
    from = to;
  }
}

bool ltl_token_is(const struct source *s, struct ltl_token t, const char *text) {
  return strlen(text) == t.end - t.begin &&
         memcmp(s->text + t.begin, text, t.end - t.begin) == 0;
}

static struct ltl_token word_at(const struct source *s, uint32_t from) {
  struct ltl_token t = {.kind = LTL_T_WORD, .begin = from, .end = from};
  while (t.end < s->length && is_word_char(s->text[t.end]) && symbol_at(s, t.end) == NULL &&
         !matches_at(s, t.end, no_break_space))
    t.end++;
  for (size_t i = 0; i < COUNT_OF(words); i++)
    if (ltl_token_is(s, t, words[i].text)) {
      t.kind = words[i].kind;
      t.op = words[i].op;
    }
  return t;
}

static struct ltl_token quoted_at(const struct source *s, uint32_t from) {
  struct ltl_token t = {.kind = LTL_T_QUOTED, .begin = from, .end = from + 1};
  while (t.end < s->length && s->text[t.end] != s->text[from])
    t.end += s->text[t.end] == '\\' && t.end + 1 < s->length ? 2 : 1;
  if (t.end < s->length)
    t.end++;
  return t;
}

/* The lexer has no state, so the parser can look ahead freely. */
struct ltl_token ltl_token_at(const struct source *s, uint32_t from) {
  from = skip_blank(s, from);
  if (from >= s->length)
    return (struct ltl_token){.kind = LTL_T_END, .begin = s->length, .end = s->length};
  const struct spelling *sign = symbol_at(s, from);
  if (sign == NULL && is_word_char(s->text[from]))
    return word_at(s, from);
  if (s->text[from] == '"' || s->text[from] == '\'')
    return quoted_at(s, from);
  sign = sign != NULL ? sign : spelling_at(s, from, punctuation, COUNT_OF(punctuation));
  if (sign != NULL)
    return (struct ltl_token){sign->kind, sign->op, from, from + (uint32_t)strlen(sign->text)};
  return (struct ltl_token){.kind = LTL_T_OTHER, .begin = from, .end = from + 1};
}
