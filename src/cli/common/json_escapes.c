/* json_escapes.c - see json_escapes.h. */
#include "cli/common/json_escapes.h"

#include <stdlib.h>
#include <string.h>

enum { ESCAPE = 6, HIGH = 0xd800, LOW = 0xdc00, HALF_MASK = ~0x3ff };

/* The code of the escape \uXXXX at this offset, or -1. */
static long code_at(const char *text, size_t length, size_t i) {
  char digits[5] = "";
  if (i + ESCAPE <= length && memcmp(text + i, "\\u", 2) == 0)
    memcpy(digits, text + i + 2, 4);
  return strspn(digits, "0123456789abcdefABCDEF") == 4 ? strtol(digits, NULL, 16) : -1;
}

void json_repair_escapes(char *text, size_t length, bool keeps_nul) {
  for (size_t i = 0; i < length; i++) {
    if (text[i] != '\\')
      continue;
    const long code = code_at(text, length, i), half = code & HALF_MASK;
    if (half == HIGH && (code_at(text, length, i + ESCAPE) & HALF_MASK) == LOW)
      i += ESCAPE;
    else if (half == HIGH || half == LOW || (code == 0 && !keeps_nul))
      memcpy(text + i + 2, (char[]){'f', 'f', 'f', 'd'}, 4);
    i++; /* the escaped character, which may be a backslash */
  }
}
