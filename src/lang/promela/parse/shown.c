/* shown.c - the text of a statement inside an inline, with the actual arguments.
 *
 * The source has the parameters there, so the text is made from the tokens that were read.
 * These have their macros expanded; a macro without parameters gets its name back.
 */
#include "lang/promela/parse/parser.h"

#include <ctype.h>
#include <string.h>

#define SHOWN_WIDTH 160u

static bool is_same_span(struct span a, struct span b) {
  return a.source == b.source && a.begin == b.begin && a.end == b.end;
}

static bool is_name(struct span span) {
  for (uint32_t i = span.begin; i < span.end; i++)
    if (!isalnum((unsigned char)span.source->text[i]) && span.source->text[i] != '_')
      return false;
  return span.begin < span.end;
}

/* True if the token replaces a parameter that came out of the macro used at `use`. */
static bool replaces_in(const struct promela_token *token, struct span use) {
  return token->stands_for != NULL && is_same_span(token->stands_for->span, use);
}

/* How many of the n tokens, from i on, a macro's name can stand for; 0 if none. */
static uint32_t macro_length(const struct promela_token *token, uint32_t i, uint32_t n) {
  const struct span use = token[i].place.span;
  uint32_t end = i;
  if (token[i].place.spelled.source == NULL || use.source == NULL || !is_name(use))
    return 0;
  for (uint32_t k = 0; k < n; k++)
    if (replaces_in(&token[k], use))
      return 0;
  while (end < n && is_same_span(token[end].place.span, use) &&
         token[end].stands_for == token[i].stands_for)
    end++;
  return end - i;
}

/* The text of embedded C is not among the tokens. */
static bool needs_text(const struct promela_token *token, uint32_t n) {
  bool has_argument = false;
  for (uint32_t i = 0; i < n; i++) {
    if (token[i].kind == PROMELA_T_C_EXPR)
      return false;
    has_argument |= token[i].stands_for != NULL;
  }
  return has_argument;
}

const char *promela_shown(struct promela_parser *p, uint32_t begin) {
  if (begin >= p->log.n || !needs_text(p->log.at + begin, p->log.n - begin))
    return NULL;
  const struct promela_token *token = p->log.at + begin;
  const uint32_t n = p->log.n - begin;
  p->shown.n = 0;
  for (uint32_t i = 0; i < n && p->shown.n <= SHOWN_WIDTH;) {
    const uint32_t length = macro_length(token, i, n);
    struct promela_token *copy = ARENA_PUSH(p->arena, &p->shown);
    *copy = token[i];
    if (length > 0) {
      copy->kind = PROMELA_T_NAME;
      copy->text = copy->place.span.source->text + copy->place.span.begin;
      copy->length = copy->place.span.end - copy->place.span.begin;
    }
    i += length > 0 ? length : 1;
  }
  const char *text = promela_join(p->tree, p->shown.at, p->shown.n, false);
  const struct source line = {.text = text, .length = (uint32_t)strlen(text)};
  return source_squeeze(p->tree, (struct span){&line, 0, line.length}, SHOWN_WIDTH);
}
