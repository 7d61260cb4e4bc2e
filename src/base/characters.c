/* characters.c - a string in an arena, whose capacity doubles. See characters.h. */
#include "base/characters.h"

#include <stdio.h>
#include <string.h>

/* Lengthens the text, and returns the start of the new part. */
static char *extend(struct arena *arena, struct characters *text, size_t length) {
  while (text->capacity - text->n <= length)
    text->at = arena_grow(arena, text->at, text->n, &text->capacity, 1);
  text->n += (uint32_t)length;
  text->at[text->n] = '\0';
  return text->at + text->n - length;
}

void characters_add(struct arena *arena, struct characters *text, const char *part,
                    size_t length) {
  char *end = extend(arena, text, length);
  if (length > 0)
    memcpy(end, part, length);
}

void characters_printf(struct arena *arena, struct characters *text, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int measured = vsnprintf(NULL, 0, format, arguments);
  va_end(arguments);
  const size_t length = measured < 0 ? 0 : (size_t)measured;
  char *end = extend(arena, text, length);
  va_start(arguments, format);
  vsnprintf(end, length + 1, format, arguments);
  va_end(arguments);
}
