/* sequence_svg.c - a message sequence chart as SVG.
 *
 * The file is self-contained, with no scripts, fonts or links, so it can be viewed or embedded
 * anywhere. A statement that is cut to fit keeps its full text in a title element, which
 * browsers show as a tooltip.
 *
 * A buffered message is a straight line from its send to its receipt, so messages that overtake
 * each other cross. One that is lost or never received ends after a short way, in a cross or a
 * ring. A dashed line to the end of a lasso is received when the cycle repeats.
 */
#include "report/trail/sequence.h"

#include "report/format/outfile.h"
#include "report/format/xml.h"

#include "report/trail/sequence_pen.h"

#include "base/utf8.h"

#include <string.h>

#define SVG_NUMBER     44u  /* width of the step numbers */
#define SVG_COLUMN     190u /* from one process to the next, unless a message needs more */
#define SVG_TOP        70u  /* y of the first row */
#define SVG_ROW        28u
#define SVG_CHAR_WIDTH 7.3 /* width of a character, a little more than in most fonts */

/* The chart, with the distance between its processes. */
struct picture {
  const struct sequence_chart *chart;
  uint32_t column;
};

static uint32_t x_of(const struct picture *p, uint32_t column) {
  return SVG_NUMBER + 24 + column * p->column;
}

static uint32_t chars_that_fit(uint32_t width) {
  return (uint32_t)(width / SVG_CHAR_WIDTH);
}

static uint32_t y_of(uint32_t row) {
  return SVG_TOP + SVG_ROW * row;
}

/* Draws the line of the message that row i sends, if there is one. */
static void put_line(FILE *out, const struct picture *p, uint32_t i) {
  const struct sequence_row *row = &p->chart->row[i];
  const bool is_rendezvous = row->kind == SEQUENCE_RENDEZVOUS;
  if (row->kind != SEQUENCE_SEND && !is_rendezvous)
    return;
  const uint32_t x = x_of(p, row->column), y = y_of(i);
  if (row->fate == SEQUENCE_LOST)
    fprintf(out, "<path class=\"x\" d=\"M%u %ul-14 10m-4 -4l8 8m0 -8l-8 8\"/>\n", x, y);
  if (row->fate == SEQUENCE_UNRECEIVED)
    fprintf(out, "<path class=\"x\" d=\"M%u %ul-11 8a3.5 3.5 0 1 0 .1 .1\"/>\n", x, y);
  if (row->to == TS_NONE)
    return;
  const bool is_later = row->fate == SEQUENCE_LATER;
  const uint32_t to = x_of(p, row->to);
  const uint32_t end = y_of(is_rendezvous ? i : is_later ? p->chart->n_rows - 1 : row->partner);
  fprintf(out, "<path class=\"%s\" d=\"M%u %u", is_later ? "m d" : "m", x, y);
  if (to == x)
    fprintf(out, "C%u %u %u %u %u %u\"/>\n", x - 30, y, x - 30, end, x - 3, end);
  else
    fprintf(out, "L%u %u\"/>\n", x < to ? to - 3 : to + 3, end);
}

/* Draws the dot and the label of a row. The label avoids a line on its side. */
static void put_mark(FILE *out, const struct picture *p, uint32_t i) {
  const struct sequence_row *row = &p->chart->row[i];
  const uint32_t x = x_of(p, row->column), y = y_of(i);
  const char *text = row->remark == NULL
                         ? row->text
                         : arena_printf(p->chart->arena, "%s (%s)", row->text, row->remark);
  fputs("<g><title>", out);
  xml_put(out, text, UINT32_MAX);
  fprintf(out, "</title><circle cx=\"%u\" cy=\"%u\" r=\"3.5\"/>", x, y);
  if (row->kind == SEQUENCE_RENDEZVOUS && row->to != TS_NONE) {
    const uint32_t to = x_of(p, row->to);
    fprintf(out, "<text x=\"%u\" y=\"%u\" text-anchor=\"middle\">", (x + to) / 2, y - 4);
    xml_put(out, text, chars_that_fit((x < to ? to - x : x - to) - 24));
  } else {
    const bool is_beside = row->to != TS_NONE && row->to > row->column;
    fprintf(out, "<text x=\"%u\" y=\"%u\">", x + 9,
            !is_beside                   ? y + 4
            : row->kind == SEQUENCE_SEND ? y - 2
                                         : y + 11);
    xml_put(out, row->text, chars_that_fit(p->column - 16));
    if (row->remark != NULL) {
      fputs("<tspan class=\"n\"> (", out);
      xml_put(out, row->remark, UINT32_MAX);
      fputs(")</tspan>", out);
    }
  }
  fputs("</text></g>\n", out);
}

static void put_row(FILE *out, const struct picture *p, uint32_t i, uint32_t width) {
  const struct sequence_row *row = &p->chart->row[i];
  if (row->kind == SEQUENCE_CYCLE)
    fprintf(out, "<path class=\"x d\" d=\"M10 %uH%u\"/>", y_of(i), width - 10);
  if (sequence_is_numbered(row))
    fprintf(out, "<text class=\"n\" x=\"%u\" y=\"%u\" text-anchor=\"end\">%u</text>\n",
            SVG_NUMBER - 8, y_of(i) + 4, row->step);
  if (row->column != TS_NONE) {
    put_mark(out, p, i);
    return;
  }
  fprintf(out, "<text class=\"%s\" x=\"%u\" y=\"%u\">",
          row->kind == SEQUENCE_GOAL    ? "p"
          : row->kind == SEQUENCE_ERROR ? "w p"
                                        : "w",
          x_of(p, 0) + 9, row->kind == SEQUENCE_CYCLE ? y_of(i) - 4 : y_of(i) + 4);
  xml_put(out, row->text, UINT32_MAX);
  fputs("</text>\n", out);
}

static uint32_t text_width(const char *text) {
  return (uint32_t)(SVG_CHAR_WIDTH * (double)strlen(text));
}

/* Wide enough for the title, the columns, and the texts that are never cut. */
static uint32_t width_of(const struct picture *p, const char *title) {
  uint32_t width = 20 + text_width(title);
  width = MAX_OF(x_of(p, p->chart->n_columns), width);
  for (uint32_t i = 0; i < p->chart->n_rows; i++) {
    const struct sequence_row *row = &p->chart->row[i];
    const uint32_t label = MIN_OF(text_width(row->text), p->column);
    const uint32_t end = row->column == TS_NONE ? x_of(p, 0) + 20 + text_width(row->text)
                         : row->remark != NULL
                             ? x_of(p, row->column) + 40 + label + text_width(row->remark)
                             : 0;
    width = MAX_OF(end, width);
  }
  return width;
}

/* Writes what precedes the rows: size, styles, title, and each process's name and lifeline. */
static void put_head(const struct sequence_pen *pen, const struct picture *p, uint32_t width) {
  FILE *out = pen->out;
  const uint32_t height = y_of(p->chart->n_rows);
  fprintf(out,
          "%sxmlns=\"http://www.w3.org/2000/svg\" width=\"%u\" height=\"%u\" "
          "viewBox=\"0 0 %u %u\" font-family=\"ui-monospace, monospace\" "
          "font-size=\"12\">\n<title>",
          outfile_chart.prefix[0], width, height, width, height);
  xml_put(out, pen->title, UINT32_MAX);
  fputs("</title>\n<style>.n{fill:#777}.m{fill:none;stroke:#1560a8;stroke-width:1.5;"
        "marker-end:url(#a)}.x{fill:none;stroke:#c22}.d{stroke-dasharray:5 4}.w{fill:#c22}"
        ".l{stroke:#bbb}.p{font-weight:bold}"
        "text{paint-order:stroke;stroke:#fff;stroke-width:3px}</style>\n"
        "<defs><marker id=\"a\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"7\" "
        "markerHeight=\"7\" orient=\"auto\"><path d=\"M0 0L8 4L0 8z\" fill=\"#1560a8\"/>"
        "</marker></defs>\n<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n"
        "<text x=\"10\" y=\"18\">",
        out);
  xml_put(out, pen->title, UINT32_MAX);
  fputs("</text>\n", out);
  for (uint32_t i = 0; i < p->chart->n_columns; i++) {
    const uint32_t x = x_of(p, i);
    fprintf(out, "<path class=\"l\" d=\"M%u %uV%u\"/><text class=\"p\" x=\"%u\" y=\"44\">", x,
            50u, height - 8, x - 6);
    xml_put(out, p->chart->name[i], chars_that_fit(p->column - 10));
    fputs("</text>\n", out);
  }
}

/* The lines come first, so that they pass behind the labels. */
static void draw(const struct sequence_pen *pen, const struct sequence_chart *chart) {
  const uint32_t wanted = (uint32_t)(SVG_CHAR_WIDTH * sequence_longest_message(chart)) + 32;
  const struct picture picture = {chart, MAX_OF(wanted, SVG_COLUMN)}, *p = &picture;
  const uint32_t width = width_of(p, pen->title);
  put_head(pen, p, width);
  for (uint32_t i = 0; i < chart->n_rows; i++)
    put_line(pen->out, p, i);
  for (uint32_t i = 0; i < chart->n_rows; i++)
    put_row(pen->out, p, i, width);
  fputs("</svg>\n", pen->out);
}

struct sequence_pen sequence_svg(FILE *out, const char *title) {
  return (struct sequence_pen){.out = out, .title = title, .draw = draw};
}
