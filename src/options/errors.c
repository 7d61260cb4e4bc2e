/* errors.c - prints the error messages of a command that has no model loaded. With a model,
 * loaded_fail() does that. */
#include "options/errors.h"

#include <stdarg.h>

/* Prints text with "?" for control characters, which could disturb a terminal. */
void fail_print_clean(FILE *out, const char *text) {
  for (const char *c = text; *c != '\0'; c++)
    fputc((unsigned char)*c < 32 || *c == 127 ? '?' : *c, out);
}

/* Prints "error: MESSAGE" on standard error, and returns `status` for use as the exit
 * status. */
int fail_with(int status, const char *format, ...) {
  char message[600];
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
