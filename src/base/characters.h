/* characters.h - a string in an arena that grows at its end.
 *
 * Repeated calls of arena_printf() would copy the string for each part and keep every copy,
 * which is quadratic in both time and memory. Outside an arena, use base/text.h.
 */
#ifndef CAIRN_BASE_CHARACTERS_H
#define CAIRN_BASE_CHARACTERS_H

#include "base/arena.h"

/* Starts as {0}. After the first append, even an empty one, `at` ends with a NUL. An append may
 * move it, so no argument may point into it. */
struct characters {
  char *at;
  uint32_t n, capacity;
};

void characters_add(struct arena *, struct characters *, const char *part, size_t length);
void characters_printf(struct arena *, struct characters *, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static inline const char *characters_text(const struct characters *text) {
  return text->at == NULL ? "" : text->at;
}

#endif
