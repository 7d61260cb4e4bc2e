/* sequence_text.c - draws a message sequence chart (sequence_pen.h) as text.
 *
 * A buffered message leaves its sender horizontally, runs down a *lane* and turns to its
 * receiver. The lanes are to the left of the rightmost of the two columns:
 *
 *      1  *---c!1  #1----.  |
 *      2  *---c!2  #2--. :  |
 *      3  |            '-+->* #2 c: 2
 *      4  |              '->* #1 c: 1
 *
 * A new message takes a lane on its sender's side of all others there. Two lines then cross,
 * which is drawn as "+", only if the messages do. If all lanes are taken, only the number links
 * the two ends.
 */
#include "report/trail/sequence.h"

#include "report/trail/sequence_pen.h"
#include "report/trail/steps.h"

#include "base/terminal.h"

#include <string.h>

#define TEXT_NUMBER     6u /* width of the step numbers */
#define TEXT_MIN_COLUMN 14u
#define TEXT_MAX_COLUMN 30u /* unless a message needs more */
#define TEXT_ARROW      4u  /* what an arrow adds to its label */
#define TEXT_LANES      6u  /* at most, beside one column; they are two characters apart */

struct column {
  uint32_t x;                /* the position of its lifeline */
  uint32_t n_lanes;          /* the lanes to its left, from left to right */
  uint32_t lane[TEXT_LANES]; /* 1 + the row of the send; 0 if the lane is free */
};

struct canvas {
  const struct sequence_chart *chart;
  FILE *out;
  struct column *column;
  uint32_t width; /* the width of a column without the lanes */
  uint32_t size;  /* the size of a line */
  char *line;
  bool has_label; /* the line has the whole label of its row */
};

/* ---- lines ---- */

/* Copies text to the positions from `at` up to `end`, ending with "~" if it is cut. Bytes
 * outside printable ASCII become "?". */
static void put(struct canvas *c, uint32_t at, uint32_t end, const char *text) {
  uint32_t n = 0;
  for (; text[n] != '\0' && at + n < end && at + n < c->size; n++)
    c->line[at + n] = text[n] < ' ' || text[n] > '~' ? '?' : text[n];
  if (text[n] != '\0' && n > 1)
    c->line[at + n - 1] = '~';
}

/* Likewise for the label of a row. That of a message is never cut: if it does not fit, it gets
 * a line of its own, and a send keeps only its number here. */
static void put_label(struct canvas *c, uint32_t at, uint32_t end,
                      const struct sequence_row *row) {
  const char *number = row->tail + strspn(row->tail, " ");
  end = MIN_OF(end, c->size);
  c->has_label = at + strlen(row->text) <= end;
  if (c->has_label || !sequence_is_message(row))
    put(c, at, end, row->text);
  else if (at + strlen(number) <= end)
    put(c, at, end, number);
}

static uint32_t lane_x(const struct column *column, uint32_t lane) {
  return column->x - 1 - 2 * (column->n_lanes - lane);
}

/* Begins a line with the lifelines and the lanes that are in use. */
static void begin_line(struct canvas *c) {
  memset(c->line, ' ', c->size);
  c->has_label = false;
  for (const struct column *k = c->column; k < c->column + c->chart->n_columns; k++) {
    c->line[k->x] = '|';
    for (uint32_t i = 0; i < k->n_lanes; i++)
      if (k->lane[i] != 0)
        c->line[lane_x(k, i)] = ':';
  }
}

static void print_line(const struct canvas *c) {
  uint32_t end = c->size;
  while (end > 0 && c->line[end - 1] == ' ')
    end--;
  fprintf(c->out, "%.*s\n", (int)end, c->line);
}

/* The end of the space for a label at `at`: the next lane or lifeline, or the margin. */
static uint32_t space_end(const struct canvas *c, uint32_t at) {
  while (at < c->size && c->line[at] == ' ')
    at++;
  return at < c->size ? at - 1 : at;
}

/* Draws a horizontal line from a to b, with these characters at its ends. A line that ends at a
 * process gets a head. The label, if any, goes into the first stretch without a crossing. */
static void stroke(struct canvas *c, uint32_t a, uint32_t b, const char ends[2],
                   const struct sequence_row *label) {
  const uint32_t low = MIN_OF(a, b), high = MAX_OF(b, a);
  uint32_t clear = low + 1;
  while (clear < high && c->line[clear] != ':')
    clear++;
  for (uint32_t x = low + 1; x < high; x++)
    c->line[x] = c->line[x] == ':' ? '+' : '-';
  c->line[a] = ends[0];
  c->line[b] = ends[1];
  if (ends[1] == '*')
    c->line[a < b ? b - 1 : b + 1] = a < b ? '>' : '<';
  const uint32_t at = low + (label != NULL && low + strlen(label->text) + 6 > clear ? 2 : 4);
  if (label != NULL && clear > at + 2)
    put_label(c, at, clear - (clear == high && ends[1] == '*' ? 2 : 1), label);
}

/* ---- lanes ---- */

static bool has_line(const struct sequence_row *row) {
  return (row->kind == SEQUENCE_SEND || row->kind == SEQUENCE_RECEIVE) && row->to != TS_NONE;
}

static uint32_t lane_column(const struct sequence_row *row) {
  return MAX_OF(row->column, row->to);
}

/* Frees the outermost lane on one side, by moving its neighbours inwards in a line of its own.
 * `gap` is the nearest free lane. */
static void make_room(struct canvas *c, struct column *k, uint32_t gap, bool is_left) {
  begin_line(c);
  for (; gap != (is_left ? 0 : k->n_lanes - 1); gap += is_left ? -1u : 1u) {
    const uint32_t from = is_left ? gap - 1 : gap + 1;
    c->line[lane_x(k, from)] = ' ';
    c->line[(lane_x(k, from) + lane_x(k, gap)) / 2] = is_left ? '\\' : '/';
    k->lane[gap] = k->lane[from];
    k->lane[from] = 0;
  }
  print_line(c);
}

/* A free lane to the left or right of all that are in use; TS_NONE if none is free. */
static uint32_t free_lane(struct canvas *c, struct column *k, bool is_left) {
  uint32_t found = TS_NONE, i = 0;
  for (; i < k->n_lanes && k->lane[is_left ? i : k->n_lanes - 1 - i] == 0; i++)
    found = is_left ? i : k->n_lanes - 1 - i;
  for (; found == TS_NONE && i < k->n_lanes; i++)
    if (k->lane[is_left ? i : k->n_lanes - 1 - i] == 0) {
      make_room(c, k, is_left ? i : k->n_lanes - 1 - i, is_left);
      return is_left ? 0 : k->n_lanes - 1;
    }
  return found;
}

/* The lane of the message that row i sends or receives, or TS_NONE. */
static uint32_t lane_of(struct canvas *c, uint32_t i) {
  const struct sequence_row *row = &c->chart->row[i];
  struct column *k = &c->column[lane_column(row)];
  if (row->kind == SEQUENCE_SEND)
    return free_lane(c, k, row->column < row->to);
  for (uint32_t lane = 0; lane < k->n_lanes; lane++)
    if (k->lane[lane] == row->partner + 1)
      return lane;
  return TS_NONE;
}

/* ---- rows ---- */

/* Draws one end of a buffered message. Returns whether the label went onto the line. */
static bool draw_end(struct canvas *c, uint32_t i, uint32_t lane) {
  const struct sequence_row *row = &c->chart->row[i];
  struct column *k = &c->column[lane_column(row)];
  const uint32_t x = c->column[row->column].x, bend = lane_x(k, lane);
  const struct sequence_row *label = x < bend ? row : NULL;
  if (row->kind == SEQUENCE_SEND)
    stroke(c, x, bend, "*.", label);
  else
    stroke(c, bend, x, "'*", label);
  k->lane[lane] = row->kind == SEQUENCE_SEND ? i + 1 : 0;
  return label != NULL;
}

/* A remark has a line of its own, which begins below the label if there is room. */
static void draw_remark(struct canvas *c, const struct sequence_row *row) {
  const char *text = arena_printf(c->chart->arena, "(%s)", row->remark);
  const uint32_t length = (uint32_t)strlen(text), at = c->column[row->column].x + 2;
  begin_line(c);
  put(c, at + length <= c->size ? at : length < c->size ? c->size - length : 0, c->size, text);
  print_line(c);
}

/* Draws a label that did not fit beside its arrow, on as many lines as it needs. */
static void draw_whole(struct canvas *c, const struct sequence_row *row) {
  const uint32_t length = (uint32_t)strlen(row->text), own = c->column[row->column].x + 2;
  const uint32_t at = own + length <= c->size           ? own
                      : TEXT_NUMBER + length <= c->size ? c->size - length
                                                        : TEXT_NUMBER;
  for (uint32_t done = 0; done < length; done += c->size - at) {
    begin_line(c);
    put(c, at, c->size,
        arena_printf(c->chart->arena, "%.*s", (int)(c->size - at), row->text + done));
    print_line(c);
  }
}

static void draw_row(struct canvas *c, uint32_t i) {
  const struct sequence_row *row = &c->chart->row[i];
  const uint32_t lane = has_line(row) ? lane_of(c, i) : TS_NONE;
  const bool is_arrow = row->kind == SEQUENCE_RENDEZVOUS && row->to != TS_NONE;
  char number[16];
  begin_line(c);
  snprintf(number, sizeof number, "%4u", row->step);
  if (sequence_is_numbered(row))
    put(c, 0, TEXT_NUMBER, number);
  if (row->column == TS_NONE) {
    const char *mark = row->kind == SEQUENCE_WRAP    ? "!!"
                       : row->kind == SEQUENCE_ERROR ? "XX"
                                                     : "==";
    put(c, TEXT_NUMBER, c->size, arena_printf(c->chart->arena, "%s %s ", mark, row->text));
  } else if (is_arrow) {
    stroke(c, c->column[row->column].x, c->column[row->to].x, "**", row);
  } else if (lane == TS_NONE || !draw_end(c, i, lane)) {
    const uint32_t x = c->column[row->column].x;
    const uint32_t end = space_end(c, x + 1);
    c->line[x] = '*';
    const bool is_bounded = !sequence_is_message(row) && end == c->size && end > x + c->width;
    put_label(c, x + 2, is_bounded ? x + c->width - 1 : end, row);
  }
  print_line(c);
  if (sequence_is_message(row) && !c->has_label)
    draw_whole(c, row);
  if (row->remark != NULL)
    draw_remark(c, row);
}

/* ---- the chart ---- */

/* Gives each column as many lanes as it has messages in transit at once, up to `max`. Returns
 * their total width. */
static uint32_t count_lanes(struct canvas *c, uint32_t max) {
  const struct sequence_chart *chart = c->chart;
  uint32_t *in_transit = ARENA_ARRAY(chart->arena, chart->n_columns, uint32_t), width = 0;
  for (uint32_t i = 0; i < chart->n_rows; i++) {
    if (!has_line(&chart->row[i]))
      continue;
    const uint32_t k = lane_column(&chart->row[i]);
    in_transit[k] += chart->row[i].kind == SEQUENCE_SEND ? 1u : -1u;
    if (in_transit[k] > c->column[k].n_lanes && in_transit[k] <= max) {
      width += c->column[k].n_lanes == 0 ? 3 : 2;
      c->column[k].n_lanes = in_transit[k];
    }
  }
  return width;
}

/* Divides the line width among the columns, within bounds. A narrow terminal gets fewer
 * lanes. */
static void lay_out(struct canvas *c) {
  const uint32_t n = c->chart->n_columns, columns = (uint32_t)steps_columns(c->out);
  const bool is_terminal = terminal_columns(c->out) != 0;
  const uint32_t min = is_terminal ? TEXT_MIN_COLUMN / 2 : TEXT_MIN_COLUMN;
  uint32_t used = 0, x = TEXT_NUMBER;
  for (uint32_t max = TEXT_LANES; max > 0; max--) {
    memset(c->column, 0, n * sizeof *c->column);
    used = TEXT_NUMBER + count_lanes(c, max);
    if (!is_terminal || used + n * TEXT_MIN_COLUMN <= columns || max == 2)
      break;
  }
  const uint32_t available = n == 0 || used > columns ? 0 : (columns - used) / n;
  const uint32_t wanted = sequence_longest_message(c->chart) + TEXT_ARROW;
  const uint32_t widest = MAX_OF(wanted, TEXT_MAX_COLUMN);
  c->width = available < min ? min : MIN_OF(widest, available);
  for (uint32_t i = 0; i < n; i++, x += c->width) {
    x += c->column[i].n_lanes == 0 ? 0 : 2 * c->column[i].n_lanes + 1;
    c->column[i].x = x;
  }
  c->size = MAX_OF(x, columns);
}

static void draw(const struct sequence_pen *pen, const struct sequence_chart *chart) {
  struct canvas c = {.chart = chart, .out = pen->out};
  c.column = ARENA_ARRAY(chart->arena, chart->n_columns + 1u, struct column);
  lay_out(&c);
  c.line = arena_alloc(chart->arena, c.size);
  memset(c.line, ' ', c.size);
  for (uint32_t i = 0; i < chart->n_columns; i++)
    put(&c, c.column[i].x, c.column[i].x + c.width - 1, chart->name[i]);
  print_line(&c);
  for (uint32_t i = 0; i < chart->n_rows && !ferror(c.out); i++)
    draw_row(&c, i);
}

struct sequence_pen sequence_text(FILE *out) {
  return (struct sequence_pen){.out = out, .draw = draw};
}
