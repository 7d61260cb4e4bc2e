/* shell_quote.c - quotes words. A single quote is put inside double quotes, because the suites
 * of `cairn bench` have no backslash escapes. */
#include "options/shell_quote.h"

#include "base/clean.h"

#include <string.h>

/* $'...' keeps control characters from the terminal. */
static const char *escaped(struct arena *arena, const char *word) {
  const char *done = "$'";
  for (size_t n = 0; *word != '\0'; word++) {
    n = n > 1 ? n - 1 : clean_control(word);
    done = n > 0 || *word == '\'' || *word == '\\'
               ? arena_printf(arena, "%s\\%03o", done, (unsigned)(unsigned char)*word)
               : arena_printf(arena, "%s%c", done, *word);
  }
  return arena_printf(arena, "%s'", done);
}

const char *shell_quote(struct arena *arena, const char *word) {
  static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                              "./_-+=:,@%";
  if (*word != '\0' && word[strspn(word, plain)] == '\0')
    return word;
  for (const char *at = word; *at != '\0'; at++)
    if (*at != '\t' && clean_control(at) > 0)
      return escaped(arena, word);
  const char *done = "'";
  for (;;) {
    size_t n = strcspn(word, "'");
    done = arena_printf(arena, "%s%.*s", done, (int)n, word);
    if (word[n] == '\0')
      return arena_printf(arena, "%s'", done);
    done = arena_printf(arena, "%s'\"'\"'", done);
    word += n + 1;
  }
}
