/* diag.h - diagnostics that point into the user's text.
 *
 * They are printed in the style of a compiler:
 *
 *   bakery.dve:12:7: error: unknown variable 'chosing'
 *      12 |  NCS -> choose { effect chosing[0] = 1; },
 *         |                         ^~~~~~~
 *   hint: did you mean 'choosing'?
 *
 * Messages are collected, and printed by the program's entry point. After DIAG_MAX errors
 * further ones are counted and dropped; a parser reports at most one error per statement, so
 * that one mistake causes no cascade. A message is not repeated for the same place. Control
 * bytes of the user's text are shown as "?", and long lines are cut around the caret.
 */
#ifndef CAIRN_BASE_DIAG_H
#define CAIRN_BASE_DIAG_H

#include "base/source.h"

#include <stdio.h>

#define DIAG_MAX 10

/* A note belongs to the preceding message and is dropped with it. A remark is a note that
 * stands alone. */
enum diag_severity { DIAG_ERROR, DIAG_WARNING, DIAG_NOTE, DIAG_REMARK };

struct diag;

struct diag *diag_open(struct arena *);
void diag_add(struct diag *, enum diag_severity, struct span, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* A hint below the last message. */
void diag_hint(struct diag *, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Redirects the existing messages about `part` to the span of another source that its text was
 * taken from. If the lengths differ, as after squeezing blanks, they point at the whole
 * span. */
void diag_relocate(struct diag *, const struct source *part, struct span);

/* Moves the messages of another list in the same arena to the end. */
void diag_append(struct diag *, struct diag *other);

uint32_t diag_errors(const struct diag *);
void diag_print(const struct diag *, FILE *, bool color);

/* A message in machine-readable form. Its hints follow as separate items, with severity "hint"
 * and the same position. */
struct diag_item {
  const char *severity; /* "error", "warning", "note", "hint" */
  const char *file;     /* NULL, with all numbers 0, if it has no position */
  uint32_t line, column, end_line, end_column; /* from 1; the end is after the last byte */
  const char *text;
  struct span span;
  bool is_attached; /* a hint or a note about the message before it */
};

/* Calls `report` with each message, in order. */
void diag_each(const struct diag *, void (*report)(void *context, const struct diag_item *),
               void *context);

/* The first error. Its text is NULL if there is none, or the list is NULL. */
struct diag_item diag_first_error(const struct diag *);

/* One line for each, as compilers write them: "bakery.dve:12:7: error: unknown variable". */
void diag_print_lines(const struct diag *, FILE *);

#define diag_error(diag, ...)   diag_add((diag), DIAG_ERROR, __VA_ARGS__)
#define diag_warning(diag, ...) diag_add((diag), DIAG_WARNING, __VA_ARGS__)

/* The severity for text that cannot mean what it says, which a tolerant reader accepts. */
static inline enum diag_severity diag_refusal(bool is_tolerant) {
  return is_tolerant ? DIAG_WARNING : DIAG_ERROR;
}

/* The edits (insert, delete, replace, swap neighbours) from one text to the other, within their
 * first DIAG_COMPARED bytes. */
#define DIAG_COMPARED 200u
uint32_t diag_distance(const char *, const char *);

/* The name among `names` that looks most like `wrong`, or NULL if none does. */
const char *diag_closest(const char *wrong, const char *const *names, uint32_t n);

#endif
