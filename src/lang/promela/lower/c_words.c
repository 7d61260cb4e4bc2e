/* c_words.c - finds the identifiers in the text of embedded C. See embedded.h. */
#include "lang/promela/lower/embedded.h"

#include <ctype.h>
#include <string.h>

static bool is_letter(char c) {
  return isalnum((unsigned char)c) || c == '_';
}

/* Skips a comment, string or character literal. Returns `at` if none begins there. */
static const char *skip_literal(const char *at) {
  if (at[0] == '/' && at[1] == '/')
    return at + strcspn(at, "\n");
  if (at[0] == '/' && at[1] == '*') {
    const char *end = strstr(at + 2, "*/");
    return end == NULL ? at + strlen(at) : end + 2;
  }
  if (*at != '"' && *at != '\'')
    return at;
  const char quote = *at++;
  while (*at != '\0' && *at != quote)
    at += at[0] == '\\' && at[1] != '\0' ? 2 : 1;
  return *at == quote ? at + 1 : at;
}

/* Advances to the next identifier or number outside comments and literals. */
bool embedded_next_word(struct embedded_word *w) {
  const char *at = w->at + w->length;
  w->before = '\0';
  w->after_ampersand = false;
  while (*at != '\0') {
    const char *end = skip_literal(at);
    if (end != at) {
      at = end;
    } else if (!is_letter(*at)) {
      if (*at != '(' && !isspace((unsigned char)*at))
        w->after_ampersand = *at == '&' && !(w->after_ampersand && at[-1] == '&');
      w->before = isspace((unsigned char)*at) ? w->before : *at;
      at++;
    } else {
      for (end = at; is_letter(*end);)
        end++;
      w->at = at;
      w->length = (size_t)(end - at);
      w->next = end + strspn(end, " \t\r\n");
      return true;
    }
  }
  return false;
}

bool embedded_is_word(const struct embedded_word *w, const char *name) {
  return strlen(name) == w->length && memcmp(w->at, name, w->length) == 0;
}

bool embedded_mentions(const struct promela_lower *l, const char *name, bool as_member) {
  for (uint32_t i = 0; i < l->c_texts.n; i++) {
    struct embedded_word w = {.at = l->c_texts.at[i]};
    if (strstr(w.at, name) == NULL)
      continue;
    while (embedded_next_word(&w))
      if (embedded_is_word(&w, name) &&
          (as_member ? w.before == '.' || w.before == '>' : w.before != '.'))
        return true;
  }
  return false;
}

bool embedded_declares(const struct promela_lower *l, const char *name) {
  for (uint32_t i = 0; i < l->c_texts.n; i++) {
    struct embedded_word w = {.at = l->c_texts.at[i]};
    for (struct embedded_word last = {.at = "", .next = ""}; embedded_next_word(&w); last = w) {
      const bool follows_type = last.next == w.at && !embedded_is_word(&last, "return") &&
                                !embedded_is_word(&last, "else") &&
                                !embedded_is_word(&last, "do") &&
                                !embedded_is_word(&last, "sizeof");
      if (embedded_is_word(&w, name) && (follows_type || *w.next == '('))
        return true;
    }
  }
  return false;
}

bool embedded_is_replaced(const struct promela_lower *l, const struct embedded_word *word) {
  for (uint32_t i = 0; i < l->c_texts.n; i++) {
    struct embedded_word w = {.at = l->c_texts.at[i]};
    const char *end = w.at; /* of the name and parameters of the last macro */
    while (embedded_next_word(&w)) {
      if (w.before == '#' && embedded_is_word(&w, "define") && embedded_next_word(&w))
        end = w.at[w.length] == '(' ? w.at + strcspn(w.at, ")") : w.at + w.length;
      if (w.at < end && w.length == word->length && memcmp(w.at, word->at, w.length) == 0)
        return true;
    }
  }
  return *word->next == '#';
}

bool embedded_is_keyword(const char *name) {
  static const char *const keywords[] = {
      "asm",      "auto",   "case",   "char",     "const",  "continue", "default",
      "defined",  "double", "enum",   "extern",   "float",  "long",     "register",
      "restrict", "return", "signed", "sizeof",   "static", "struct",   "switch",
      "typeof",   "union",  "void",   "volatile", "while"};
  for (size_t i = 0; i < sizeof keywords / sizeof *keywords; i++)
    if (strcmp(name, keywords[i]) == 0)
      return true;
  return false;
}
