/* errors.c - helpers for all files of libcairn, the C library interface to Cairn: the last
 * error, and the locale. */
#include "library/library.h"

#include <stdarg.h>

/* Sets the message that cairn_error() returns for the client's handle, and returns -1. */
int library_fail(struct cairn *c, const char *format, ...) {
  va_list list;
  va_start(list, format);
  vsnprintf(c->error, sizeof c->error, format, list);
  va_end(list);
  return -1;
}

/* Switches this thread to the "C" locale until library_leave(), so that the client's locale
 * does not affect how numbers are read and written. */
void library_enter(struct cairn *c) {
  c->caller_locale = uselocale(c->c_locale);
}

void library_leave(struct cairn *c) {
  uselocale(c->caller_locale);
}
