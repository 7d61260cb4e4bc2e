/* c_words.c - finds the identifiers in the text of embedded C. See embedded.h. */
#include "lang/promela/lower/embedded.h"

#include "base/ascii.h"

#include <string.h>

/* Skips a comment, string or character literal. Returns `at` if none begins there. A lone
 * quote, as in the prose after `#if 0`, hides only the rest of its line. */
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
  while (*at != '\0' && *at != '\n' && *at != quote)
    at += at[0] == '\\' && at[1] != '\0' ? 2 : 1;
  return *at == quote ? at + 1 : at;
}

/* Skips the backslash at `at`, and the end of the line if that follows it. */
static const char *skip_line_splice(const char *at) {
  at++;
  if (*at == '\r')
    at++;
  return *at == '\n' ? at + 1 : at;
}

const char *embedded_skip(const char *at) {
  for (;;) {
    const char *end = skip_literal(at);
    if (*at == '\\')
      end = skip_line_splice(at);
    else if (*at != '\n' && ascii_is_space(*at))
      end = at + 1;
    if (end == at)
      return at;
    at = end;
  }
}

/* Advances to the next identifier or number outside comments and literals. */
bool embedded_next_word(struct embedded_word *w) {
  w->before = w->outer = '\0';
  w->opened = 0;
  w->after_ampersand = false;
  for (const char *at = embedded_skip(w->at + w->length); *at != '\0'; at = embedded_skip(at)) {
    if (*at == '\n') { /* the line may be a directive that ends in a number, such as 1. */
      w->before = w->before == '.' ? '\0' : w->before;
      at++;
    } else if (*at == '(') {
      w->before = *at++;
      w->opened++;
    } else if (!ascii_is_name_part(*at)) {
      /* The second & of && takes back the first. */
      w->after_ampersand = *at == '&' && !(w->after_ampersand && at[-1] == '&');
      w->before = w->outer = *at++;
      if (w->before == '%' && *at == ':') { /* the digraph of # */
        w->before = w->outer = '#';
        at++;
      }
      w->opened = 0;
    } else {
      const char *end = at + ascii_word_length(at);
      w->at = at;
      w->length = (size_t)(end - at);
      w->next = end + strspn(end, " \t\r\n");
      return true;
    }
  }
  return false;
}

bool embedded_member_after(const struct embedded_word *w, const char *link,
                           struct embedded_word *member) {
  if (strncmp(w->next, link, strlen(link)) != 0)
    return false;
  *member = (struct embedded_word){.at = w->next + strlen(link)};
  return embedded_next_word(member);
}

bool embedded_is_word(const struct embedded_word *w, const char *name) {
  return strlen(name) == w->length && memcmp(w->at, name, w->length) == 0;
}

bool embedded_is_among(const struct embedded_word *w, const char *names) {
  while (*names != '\0') {
    const size_t n = strcspn(names, " ");
    if (n == w->length && memcmp(names, w->at, n) == 0)
      return true;
    names += names[n] == ' ' ? n + 1 : n;
  }
  return false;
}

/* The operator may also have a backslash between its signs, or be written as a digraph. */
bool embedded_is_pasted(const struct embedded_word *w) {
  const char *at = embedded_skip(w->next);
  return strncmp(at, "##", 2) == 0 || strncmp(at, "#\\#", 3) == 0 ||
         strncmp(at, "%:%:", 4) == 0;
}

bool embedded_has_name(const char *text) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);)
    if (!ascii_is_digit(*w.at) &&
        !embedded_is_among(&w, "char double float int long short signed sizeof unsigned void"))
      return true;
  return false;
}

bool embedded_skip_signs(const char **at, const char *signs) {
  for (; *signs != '\0' && **at == *signs; signs++)
    *at += 1 + strspn(*at + 1, " \t\r\n");
  return *signs == '\0';
}

bool embedded_is_keyword(const char *name) {
  return embedded_is_among(&(struct embedded_word){.at = name, .length = strlen(name)},
                           "asm auto case char const continue default defined double enum "
                           "extern float long register restrict return signed sizeof static "
                           "struct switch typeof union void volatile while");
}
