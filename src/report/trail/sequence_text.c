/* sequence_text.c - draws a message sequence chart as text, with a column per process and a row
 * per step. sequence.c computes the rows, and passes them to this "pen".
 *
 * A mark in a row is a message, drawn as an arrow between two columns, or a local step if they
 * are the same. pen->width is the width of a column.
 */
#include "report/trail/sequence.h"

#include "report/trail/sequence_pen.h"
#include "report/trail/steps.h"

#include "base/terminal.h"

#include <string.h>

#define TEXT_NUMBER     6u /* width of the step numbers */
#define TEXT_MIN_COLUMN 14u
#define TEXT_MAX_COLUMN 30u
#define TEXT_WIDTH      (TEXT_NUMBER + 64u * TEXT_MAX_COLUMN)

struct line {
  const struct sequence_pen *pen;
  char text[TEXT_WIDTH + 1];
};

static uint32_t offset_of(const struct line *line, uint32_t column) {
  return TEXT_NUMBER + column * line->pen->width;
}

/* Copies at most `max_bytes` of text to position `at`, ending with "~" if it is cut. Bytes
 * outside printable ASCII become "?". */
static void put(struct line *line, uint32_t at, const char *text, uint32_t max_bytes) {
  uint32_t n = 0;
  for (; text[n] != '\0' && n < max_bytes && at + n < TEXT_WIDTH; n++)
    line->text[at + n] = text[n] < ' ' || text[n] > '~' ? '?' : text[n];
  if (text[n] != '\0' && n > 1)
    line->text[at + n - 1] = '~';
}

static void print(struct line *line) {
  uint32_t end = TEXT_WIDTH;
  while (end > 0 && line->text[end - 1] == ' ')
    end--;
  fprintf(line->pen->out, "%.*s\n", (int)end, line->text);
}

static void arrow(struct line *line, const struct sequence_mark *m) {
  const uint32_t a = offset_of(line, m->from), b = offset_of(line, m->to);
  const uint32_t low = a < b ? a : b, high = a < b ? b : a;
  memset(line->text + low, '-', high - low);
  line->text[a] = line->text[b] = '*';
  if (a < b)
    line->text[b - 1] = '>';
  else
    line->text[b + 1] = '<';
  if (high > low + 8)
    put(line, low + 4, m->text, high - low - 7);
}

/* Divides the line width among the columns, within bounds, and prints their names. */
static void begin(struct sequence_pen *pen) {
  struct line line = {.pen = pen};
  const uint32_t n = pen->n_columns;
  const uint32_t available = n == 0 ? 0 : ((uint32_t)steps_columns(pen->out) - TEXT_NUMBER) / n;
  const uint32_t min_width =
      terminal_columns(pen->out) == 0 ? TEXT_MIN_COLUMN : TEXT_MIN_COLUMN / 2;
  pen->width = available < min_width         ? min_width
               : available > TEXT_MAX_COLUMN ? TEXT_MAX_COLUMN
                                             : available;
  memset(line.text, ' ', TEXT_WIDTH);
  for (uint32_t i = 0; i < n; i++)
    put(&line, offset_of(&line, i), pen->name[i], pen->width - 1);
  print(&line);
}

static void row(struct sequence_pen *pen, const struct sequence_row *row) {
  struct line line = {.pen = pen};
  char number[16];
  memset(line.text, ' ', TEXT_WIDTH);
  for (uint32_t i = 0; i < pen->n_columns; i++)
    line.text[offset_of(&line, i)] = '|';
  for (uint32_t i = 0; i < row->n; i++) {
    const struct sequence_mark *m = &row->mark[i];
    if (m->from != m->to) {
      arrow(&line, m);
      continue;
    }
    line.text[offset_of(&line, m->from)] = '*';
    put(&line, offset_of(&line, m->from) + 2, m->text, pen->width - 3);
  }
  snprintf(number, sizeof number, "%4u", row->step);
  put(&line, 0, number, TEXT_NUMBER - 1);
  print(&line);
}

static void end(struct sequence_pen *pen) {
  (void)pen;
}

struct sequence_pen sequence_text(FILE *out) {
  return (struct sequence_pen){.out = out, .begin = begin, .row = row, .end = end};
}
