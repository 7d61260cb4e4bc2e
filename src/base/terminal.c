/* terminal.c - wraps output to the width of the terminal. See terminal.h.
 *
 * A filter stream sits between the program and the file, so that no printf has to
 * know about widths. It is line-buffered, so it normally receives whole lines.
 */
#include "base/terminal.h"

#include "base/bits.h"
#include "base/file.h"
#include "base/utf8.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define MIN_COLUMNS  20u
#define DEFAULT_ROWS 24u

static int file_of(FILE *stream) {
  return stream == stdout ? STDOUT_FILENO : stream == stderr ? STDERR_FILENO : fileno(stream);
}

bool terminal_is(FILE *stream) {
  return isatty(file_of(stream)) == 1;
}

uint32_t terminal_columns(FILE *stream) {
  const char *given = getenv("COLUMNS");
  struct winsize size;
  if (!terminal_is(stream))
    return 0;
  const unsigned long n = given == NULL ? 0 : strtoul(given, NULL, 10);
  if (n >= MIN_COLUMNS && n < 100000)
    return (uint32_t)n;
  if (ioctl(file_of(stream), TIOCGWINSZ, &size) != 0 || size.ws_col < MIN_COLUMNS)
    return 0;
  return size.ws_col;
}

uint32_t terminal_rows(FILE *stream) {
  const char *given = getenv("LINES");
  const unsigned long n = given == NULL ? 0 : strtoul(given, NULL, 10);
  struct winsize size;
  if (n > 0 && n < 100000)
    return (uint32_t)n;
  return ioctl(file_of(stream), TIOCGWINSZ, &size) == 0 && size.ws_row > 0 ? size.ws_row
                                                                           : DEFAULT_ROWS;
}

/* ---- folding ---- */

static uint32_t width_of(const char *text, size_t n);

/* The text is a newline, or has none. The terminal breaks a line that is still too long. */
static void count(struct terminal_fold *fold, const char *text, size_t n) {
  assert(fold->columns > 0);
  if (n == 1 && *text == '\n') {
    for (fold->row++; fold->column > fold->columns; fold->column -= fold->columns)
      fold->row++;
    fold->column = 0;
  } else {
    fold->column += width_of(text, n);
  }
}

static bool put(struct terminal_fold *fold, const char *text, size_t n) {
  if (fold->to < 0)
    count(fold, text, n);
  return fold->to < 0 || file_write(fold->to, text, n);
}

static bool put_blanks(struct terminal_fold *fold, uint32_t n) {
  for (; n > 0; n--)
    if (!put(fold, " ", 1))
      return false;
  return true;
}

/* The length of the escape sequence, such as a colour change, that starts here; 0 if there is
 * none. */
static size_t invisible(const char *text, size_t n) {
  size_t at = 2;
  if (n < 2 || text[0] != '\033' || text[1] != '[')
    return 0;
  while (at < n && !(text[at] >= '@' && text[at] <= '~'))
    at++;
  return at < n ? at + 1 : n;
}

static uint32_t width_of(const char *text, size_t n) {
  uint32_t width = 0;
  for (size_t i = 0; i < n;) {
    const size_t skipped = invisible(text + i, n - i);
    width += skipped == 0 && utf8_begins(text[i]) ? 1 : 0;
    i += skipped > 0 ? skipped : 1;
  }
  return width;
}

static size_t blanks(const char *text, size_t n) {
  size_t i = 0;
  while (i < n && text[i] == ' ')
    i++;
  return i;
}

static size_t word(const char *text, size_t n) {
  size_t i = 0;
  while (i < n && text[i] != ' ')
    i++;
  return i;
}

/* The indent of continuation lines: the column after the last gap of two or more blanks in the
 * first three fifths of the width, or else four more than the line's own indent. */
static uint32_t hanging(const struct terminal_fold *fold, const char *text, size_t n) {
  const size_t first = blanks(text, n);
  const uint32_t max = fold->columns * 3 / 5;
  uint32_t column = (uint32_t)first + 4;
  for (size_t i = first; i < n;) {
    i += word(text + i, n - i);
    const size_t gap = blanks(text + i, n - i);
    const uint32_t after = width_of(text, i + gap);
    if (gap >= 2 && i + gap < n && after <= max)
      column = after;
    i += gap;
  }
  return MIN_OF(column, max);
}

/* Writes a line, given without its newline, breaking it between words. */
static bool put_folded(struct terminal_fold *fold, const char *text, size_t n) {
  const uint32_t indent = hanging(fold, text, n);
  uint32_t column = 0;
  for (size_t i = 0; i < n;) {
    const size_t gap = blanks(text + i, n - i),
                 end = i + gap + word(text + i + gap, n - i - gap);
    const uint32_t width = width_of(text + i, end - i);
    const bool breaks = column > indent && column + width > fold->columns && end > i + gap;
    if (breaks && (!put(fold, "\n", 1) || !put_blanks(fold, indent)))
      return false;
    const size_t from = breaks ? i + gap : i;
    if (!put(fold, text + from, end - from))
      return false;
    column = breaks ? indent + width - (uint32_t)gap : column + width;
    i = end;
  }
  return true;
}

/* Writes a line and its newline. It is not broken if its start has already been written, or if
 * the previous line ended in a colon, since it is then meant to be copied. */
static bool put_line(struct terminal_fold *fold, const char *text, size_t n) {
  const bool whole = fold->after_colon || fold->is_begun || width_of(text, n) <= fold->columns;
  fold->is_begun = false;
  fold->after_colon = n > 0 && text[n - 1] == ':';
  return (whole ? put(fold, text, n) : put_folded(fold, text, n)) && put(fold, "\n", 1);
}

/* Records a partial line. After a carriage return with no visible text behind it, the line
 * counts as not yet begun. */
static void begin_part(struct terminal_fold *fold, const char *text, size_t n) {
  size_t from = n;
  while (from > 0 && text[from - 1] != '\r')
    from--;
  const bool shows = width_of(text + from, n - from) > 0;
  fold->is_begun = from == 0 ? fold->is_begun || shows : shows;
}

static ssize_t fold_write(void *cookie, const char *text, size_t n) {
  struct terminal_fold *fold = cookie;
  const size_t erase = strlen(TERMINAL_ERASE);
  const bool is_status = n >= erase && memcmp(text, TERMINAL_ERASE, erase) == 0;
  if (fold->has_status && !is_status)
    fold->is_begun = !put(fold, TERMINAL_ERASE, erase);
  fold->has_status = is_status && n > erase;
  for (size_t i = 0; i < n;) {
    const char *newline = memchr(text + i, '\n', n - i);
    const size_t length = newline == NULL ? n - i : (size_t)(newline - text) - i;
    if (newline == NULL) {
      begin_part(fold, text + i, length);
      if (!put(fold, text + i, length))
        return 0;
    } else if (!put_line(fold, text + i, length)) {
      return 0;
    }
    i += length + (newline != NULL ? 1 : 0);
  }
  return (ssize_t)n;
}

void terminal_fold(struct terminal_fold *fold, FILE *stream, uint32_t columns) {
  *fold =
      (struct terminal_fold){.filter = {fold_write}, .to = file_of(stream), .columns = columns};
  fflush(stream);
  system_filter_stream(stream, &fold->filter);
}

uint32_t terminal_height(const char *text, size_t n, uint32_t columns) {
  struct terminal_fold fold = {.to = -1, .columns = columns};
  fold_write(&fold, text, n);
  return fold.row;
}
