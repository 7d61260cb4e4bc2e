/* table.c - a table of texts and numbers, written for people or for programs.
 *
 * Widths count code points, not bytes, so that a "µ" does not misalign a column.
 */
#include "report/format/table.h"

#include "report/format/json.h"
#include "report/format/number.h"

#include "base/utf8.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

enum cell_kind { CELL_UNKNOWN, CELL_NUMBER, CELL_TEXT };

struct cell {
  enum cell_kind kind;
  double number;
  const char *text; /* as displayed */
};

struct table {
  struct arena *arena;
  const char *title;
  struct {
    const char **at;
    uint32_t n, capacity;
  } columns;
  struct {
    struct cell *at;
    uint32_t n, capacity;
  } cells;
};

/* Replaces control characters, which would break lines or start a new TSV cell, by spaces. */
static const char *one_line(struct arena *arena, const char *text) {
  char *copy = arena_text(arena, text, strlen(text));
  for (char *c = copy; *c != '\0'; c++)
    if ((unsigned char)*c < 32 || *c == 127)
      *c = ' ';
  return copy;
}

struct table *table_open(struct arena *arena, const char *title) {
  struct table *t = ARENA_NEW(arena, struct table);
  t->arena = arena;
  t->title = one_line(arena, title);
  return t;
}

void table_column(struct table *t, const char *header) {
  const char **column = ARENA_PUSH(t->arena, &t->columns);
  *column = one_line(t->arena, header);
}

void table_text(struct table *t, const char *text) {
  const char *copy = one_line(t->arena, text);
  struct cell *cell = ARENA_PUSH(t->arena, &t->cells);
  *cell = (struct cell){.kind = CELL_TEXT, .text = copy};
}

/* Rounds a measurement to three or four digits. Counts are shown in full. */
static const char *rounded(struct arena *arena, double v) {
  double size = fabs(v);
  if (size < 1e15 && (size >= 999.5 || floor(size) == size))
    return arena_printf(arena, "%s%s", v <= -0.5 ? "-" : "",
                        number_grouped((uint64_t)(size + 0.5)).at);
  if (size >= 1e15)
    return arena_printf(arena, "%.4g", v);
  return arena_printf(arena, "%.*f", size >= 100 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3, v);
}

void table_number(struct table *t, double number) {
  struct cell *cell = ARENA_PUSH(t->arena, &t->cells);
  *cell = (struct cell){CELL_NUMBER, number, NULL};
  cell->text = rounded(t->arena, number);
}

void table_unknown(struct table *t) {
  struct cell *cell = ARENA_PUSH(t->arena, &t->cells);
  *cell = (struct cell){.kind = CELL_UNKNOWN, .text = "-"};
}

static const struct cell *cell_at(const struct table *t, uint32_t row, uint32_t column) {
  return &t->cells.at[row * t->columns.n + column];
}

static uint32_t rows_of(const struct table *t) {
  return t->columns.n == 0 ? 0 : t->cells.n / t->columns.n;
}

/* A column is numeric if any of its cells is. */
static bool numeric(const struct table *t, uint32_t column) {
  for (uint32_t i = 0; i < rows_of(t); i++)
    if (cell_at(t, i, column)->kind == CELL_NUMBER)
      return true;
  return false;
}

static int column_width(const struct table *t, uint32_t column) {
  int most = utf8_width(t->columns.at[column]);
  for (uint32_t i = 0; i < rows_of(t); i++) {
    int width = utf8_width(cell_at(t, i, column)->text);
    most = MAX_OF(width, most);
  }
  return most;
}

static void pad(FILE *out, const char *text, int width, bool right, bool last) {
  int missing = width - utf8_width(text);
  fprintf(out, "%*s%s%*s", right ? missing : 0, "", text, right || last ? 0 : missing, "");
}

static void write_text(const struct table *t, FILE *out) {
  uint32_t n = t->columns.n;
  fprintf(out, "%s\n\n", t->title);
  for (uint32_t row = 0; row <= rows_of(t); row++)
    for (uint32_t i = 0; i < n; i++) {
      pad(out, row == 0 ? t->columns.at[i] : cell_at(t, row - 1, i)->text, column_width(t, i),
          numeric(t, i), i + 1 == n);
      fputs(i + 1 == n ? "\n" : "  ", out);
    }
  fputc('\n', out);
}

/* Escapes whatever would end the cell or become markup. An underscore inside a word does not.
 */
static void put_markdown(FILE *out, const char *text) {
  for (const char *c = text; *c != '\0'; c++) {
    const bool in_word =
        c > text && isalnum((unsigned char)c[-1]) && isalnum((unsigned char)c[1]);
    const char *entity = *c == '<' ? "&lt;" : *c == '>' ? "&gt;" : *c == '&' ? "&amp;" : NULL;
    if (entity != NULL)
      fputs(entity, out);
    else
      fprintf(out, "%s%c",
              strchr("|\\`*[]~$", *c) != NULL || (*c == '_' && !in_word) ? "\\" : "", *c);
  }
}

static void write_markdown(const struct table *t, FILE *out) {
  fputs("**", out);
  put_markdown(out, t->title);
  fputs("**\n\n", out);
  for (uint32_t row = 0; row <= rows_of(t); row++) {
    for (uint32_t i = 0; i < t->columns.n; i++) {
      fputs("| ", out);
      put_markdown(out, row == 0 ? t->columns.at[i] : cell_at(t, row - 1, i)->text);
      fputc(' ', out);
    }
    fputs("|\n", out);
    for (uint32_t i = 0; row == 0 && i < t->columns.n; i++)
      fprintf(out, "%s%s", numeric(t, i) ? "|---:" : "|---",
              i + 1 == t->columns.n ? "|\n" : "");
  }
  fputc('\n', out);
}

/* An apostrophe keeps a spreadsheet from reading the text as a formula or a quoted field. A
 * lone dash and a negative number are neither. */
static void put_tsv(FILE *out, const char *text) {
  const char *first = text + strspn(text, " ");
  const bool is_number = *first == '-' && first[1 + strspn(first + 1, "0123456789.")] == '\0';
  if (*first != '\0' && strchr("=+-@\"", *first) != NULL && !is_number)
    fputc('\'', out);
  fputs(text, out);
}

static void write_tsv(const struct table *t, FILE *out) {
  for (uint32_t i = 0; i < t->columns.n; i++) {
    put_tsv(out, t->columns.at[i]);
    fputc(i + 1 == t->columns.n ? '\n' : '\t', out);
  }
  for (uint32_t row = 0; row < rows_of(t); row++)
    for (uint32_t i = 0; i < t->columns.n; i++) {
      const struct cell *cell = cell_at(t, row, i);
      if (cell->kind == CELL_NUMBER)
        fprintf(out, "%.15g", cell->number);
      else if (cell->kind == CELL_TEXT)
        put_tsv(out, cell->text);
      fputc(i + 1 == t->columns.n ? '\n' : '\t', out);
    }
}

/* True for an integer that a double represents exactly. */
static bool exact_count(double number) {
  return fabs(number) < 9e15 && floor(number) == number;
}

static void write_json(const struct table *t, FILE *out) {
  struct json json;
  json_begin(&json, out);
  json_open_object(&json, NULL, false);
  json_put_string(&json, "title", t->title);
  json_open_array(&json, "rows", false);
  for (uint32_t row = 0; row < rows_of(t); row++) {
    json_open_object(&json, NULL, true);
    for (uint32_t i = 0; i < t->columns.n; i++) {
      const struct cell *cell = cell_at(t, row, i);
      if (cell->kind == CELL_NUMBER && exact_count(cell->number))
        json_put_signed(&json, t->columns.at[i], (int64_t)cell->number);
      else if (cell->kind == CELL_NUMBER)
        json_put_real(&json, t->columns.at[i], cell->number);
      else
        json_put_string(&json, t->columns.at[i], cell->kind == CELL_TEXT ? cell->text : NULL);
    }
    json_close_object(&json);
  }
  json_close_array(&json);
  json_close_object(&json);
  json_end(&json);
}

void table_write(const struct table *t, enum table_format format, FILE *out) {
  switch (format) {
  case TABLE_TEXT:
    write_text(t, out);
    break;
  case TABLE_TSV:
    write_tsv(t, out);
    break;
  case TABLE_JSON:
    write_json(t, out);
    break;
  case TABLE_MARKDOWN:
    write_markdown(t, out);
    break;
  }
}
