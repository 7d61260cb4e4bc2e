/* shell_quote.c - quotes words. A single quote is put inside double quotes, because the suites
 * of `cairn bench` have no backslash escapes. */
#include "options/shell_quote.h"

#include "base/characters.h"
#include "base/clean.h"

#include <string.h>

/* $'...' keeps control characters from the terminal. */
static const char *escaped(struct arena *arena, const char *word) {
  struct characters done = {0};
  for (size_t n = 0; *word != '\0'; word++) {
    n = n > 1 ? n - 1 : clean_control(word);
    if (n > 0 || *word == '\'' || *word == '\\')
      characters_printf(arena, &done, "\\%03o", (unsigned)(unsigned char)*word);
    else
      characters_add(arena, &done, word, 1);
  }
  return arena_printf(arena, "$'%s'", characters_text(&done));
}

const char *shell_quote(struct arena *arena, const char *word) {
  static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                              "./_-+=:,@%";
  if (*word != '\0' && word[strspn(word, plain)] == '\0')
    return word;
  for (const char *at = word; *at != '\0'; at++)
    if (*at != '\t' && clean_control(at) > 0)
      return escaped(arena, word);
  struct characters done = {0};
  for (;;) {
    size_t n = strcspn(word, "'");
    characters_add(arena, &done, word, n);
    if (word[n] == '\0')
      return arena_printf(arena, "'%s'", done.at);
    characters_printf(arena, &done, "'\"'\"'");
    word += n + 1;
  }
}
