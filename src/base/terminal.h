/* terminal.h - finds the width of the terminal and wraps output to it.
 *
 * Messages are written without regard to width. On a terminal, a filter stream breaks long
 * lines between words. Output to pipes and files is unchanged.
 */
#ifndef CAIRN_BASE_TERMINAL_H
#define CAIRN_BASE_TERMINAL_H

#include "base/system/system.h"

#include <stdint.h>
#include <stdio.h>

/* The width of the stream's terminal, at least 20; 0 if it is not a terminal or the width is
 * unknown. The environment variable COLUMNS takes precedence. Also works for a stream from
 * terminal_fold() that has replaced stdout or stderr. */
uint32_t terminal_columns(FILE *);

/* The height of the stream's terminal, or 24 if that is unknown. LINES takes precedence. */
uint32_t terminal_rows(FILE *);

/* True if the stream goes to a terminal. Works for the same streams. */
bool terminal_is(FILE *);

/* Begins a status line, which a stream from terminal_fold() erases before any other text. */
#define TERMINAL_ERASE "\r\033[K"

struct terminal_fold {
  struct system_filter filter; /* must be first */
  int to;                      /* a descriptor; -1: count the rows instead of writing them */
  uint32_t columns;
  uint32_t row, column; /* the position that counting has reached */
  bool after_colon;     /* the previous line ended in a colon */
  bool is_begun;        /* part of this line has already been written */
  bool has_status;      /* what was written of this line is a status line */
};

/* Replaces stdout or stderr by a stream that wraps lines at `columns`, if the C library can.
 * It stays open until the program exits, so the struct must last as long. Continuation lines
 * align with the text after a leading label, or else are indented by four columns. Never broken
 * are a line that follows one ending in a colon (it is meant to be copied), a line that was
 * partly flushed, and overlong words. */
void terminal_fold(struct terminal_fold *, FILE *, uint32_t columns);

/* The rows that these whole lines take when such a stream writes them. */
uint32_t terminal_height(const char *text, size_t n, uint32_t columns);

#endif
