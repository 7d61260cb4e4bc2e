/* errors.c - prints errors when no model is loaded. See errors.h. */
#include "options/errors.h"

#include <stdarg.h>

enum { MAX_MESSAGE = 599 }; /* bytes; fail_with() cuts a longer message */

void fail_print_clean(FILE *out, const char *text) {
  for (const char *c = text; *c != '\0'; c++)
    fputc((unsigned char)*c < 32 || *c == 127 ? '?' : *c, out);
}

int fail_with(int status, const char *format, ...) {
  char message[MAX_MESSAGE + 1];
  va_list list;
  va_start(list, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  vsnprintf(message, sizeof message, format, list);
  va_end(list);
  fputs("error: ", stderr);
  fail_print_clean(stderr, message);
  fputc('\n', stderr);
  return status;
}
