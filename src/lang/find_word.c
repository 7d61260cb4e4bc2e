/* find_word.c - finds keywords, by which a language recognises its models. The text is not
 * lexed, so a word in a comment counts too. */
#include "lang/lang.h"

#include "base/ascii.h"

#include <string.h>

/* The text ends with a NUL byte, so the byte after a match can be read. */
uint32_t language_find_word(const struct source *source, const char *word, uint32_t from) {
  uint32_t length = (uint32_t)strlen(word);
  for (uint32_t i = from; i + length <= source->length; i++) {
    const char *at = source->text + i;
    bool alone = (i == 0 || !ascii_is_name_part(at[-1])) && !ascii_is_name_part(at[length]);
    if (alone && memcmp(at, word, length) == 0)
      return i + length;
  }
  return 0;
}
