/* errors.h - reporting errors when no model is loaded. Otherwise use loaded_fail(). */
#ifndef CAIRN_OPTIONS_ERRORS_H
#define CAIRN_OPTIONS_ERRORS_H

#include <stdio.h>

/* Prints text with control characters replaced by "?", so that a file name cannot disturb the
 * terminal. */
void fail_print_clean(FILE *, const char *text);

/* Prints "error: …" on standard error and returns `status`. */
int fail_with(int status, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
