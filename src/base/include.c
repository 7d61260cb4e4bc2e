/* include.c - see include.h. */
#include "base/include.h"

#include "base/ascii.h"

#include <string.h>

/* Skips the backslashes that continue a line. Compilers allow blanks after them. */
static const char *skip_splices(const char *at) {
  while (*at == '\\' && at[1 + strspn(at + 1, " \t\r")] == '\n')
    at = strchr(at, '\n') + 1;
  return at;
}

static const char *after(const char *at) {
  return *at == '\0' ? at : skip_splices(at + 1);
}

/* The end of `signs` if they stand at `at`, or NULL. */
static const char *match(const char *at, const char *signs) {
  for (; *signs != '\0'; signs++, at = after(at))
    if (*at != *signs)
      return NULL;
  return at;
}

/* Returns `at` if no comment begins there. */
static const char *skip_comment(const char *at) {
  const char *inside = match(at, "/*"), *closing = inside != NULL ? "*/" : "\n";
  if (inside == NULL && (inside = match(at, "//")) == NULL)
    return at;
  while (*inside != '\0' && match(inside, closing) == NULL)
    inside = after(inside);
  return *inside == '*' ? match(inside, closing) : inside;
}

/* A lone quote, as in the prose after `#if 0`, hides only the rest of its line. */
static const char *skip_literal(const char *at) {
  const char quote = *at;
  for (at = after(at); *at != '\0' && *at != '\n' && *at != quote; at = after(at))
    at = *at == '\\' ? after(at) : at;
  return after(at);
}

/* Comments do not nest, so a hidden directive has none. */
static const char *skip_blanks(const struct include *d, const char *at) {
  for (const char *before = NULL; at != before;) {
    before = at;
    at = skip_splices(at + strspn(at, " \t\r\f\v"));
    at = d->is_hidden ? at : skip_comment(at);
  }
  return at;
}

static void read_name(struct include *d, const char *at) {
  size_t n = 0;
  d->opening = (char)(*at == '"' || *at == '<' ? *at : '\0');
  if (d->opening != '\0') {
    const char closing = (char)(*at == '<' ? '>' : '"');
    for (at = after(at); *at != '\0' && *at != '\n' && *at != closing; at = after(at))
      if (n < sizeof d->name - 1)
        d->name[n++] = *at;
    at += *at == closing;
  }
  d->name[n] = '\0';
  d->end = at;
}

bool include_read(struct include *d, const char *at) {
  static const char *const word[] = {[INCLUDE_PLAIN] = "include",
                                     [INCLUDE_NEXT] = "include_next",
                                     [INCLUDE_IMPORT] = "import"};
  at = skip_blanks(d, at);
  for (size_t i = 0; i < COUNT_OF(word); i++) {
    const char *end = match(at, word[i]);
    if (end != NULL && !ascii_is_name_part(*end)) {
      d->kind = (enum include_kind)i;
      read_name(d, skip_blanks(d, end));
      const size_t bare = strlen(word[i]) + strspn(end, " \t") + strlen(d->name) + 2;
      d->is_bare = i == INCLUDE_PLAIN && d->opening != '\0' && d->end == at + bare;
      return true;
    }
  }
  return false;
}

bool include_next(struct include *d) {
  for (const char *at = d->end; *(at += strcspn(at, "#%/\"'")) != '\0'; at++) {
    const char *rest = *at == '#' ? at + 1 : match(at, "%:");
    d->begin = at;
    d->is_hidden = d->hidden_end != NULL && at < d->hidden_end;
    if (rest != NULL && include_read(d, rest)) {
      d->end = d->is_hidden && d->end > d->hidden_end ? d->hidden_end : d->end;
      return true;
    }
    if (!d->is_hidden)
      d->hidden_end = *at == '"' || *at == '\'' ? skip_literal(at) : skip_comment(at);
  }
  return false;
}

const char *include_beside(struct arena *arena, const char *other, const char *name) {
  const char *slash = strrchr(other, '/');
  const int folder = slash == NULL || *name == '/' ? 0 : (int)(slash + 1 - other);
  return arena_printf(arena, "%.*s%s", folder, other, name);
}
