/* errors.c - prints errors when no model is loaded. See errors.h. */
#include "options/errors.h"

#include "base/clean.h"

#include <stdarg.h>
#include <string.h>

enum { MAX_MESSAGE = 599 }; /* bytes; fail_with() cuts a longer message */

void fail_print_clean(FILE *out, const char *text) {
  clean_print(out, text, strlen(text), "");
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
