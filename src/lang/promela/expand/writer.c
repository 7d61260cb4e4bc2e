/* writer.c - lines, indentation and refusals. See writer.h. */
#include "lang/promela/expand/writer.h"

#include <string.h>

enum { WIDTH = 100, MAX_INDENT = 60 };

static void put_bytes(struct expand_writer *w, const char *text, size_t n) {
  for (size_t i = 0; i < n; i++)
    *ARENA_PUSH(w->arena, w->out) = text[i];
}

void expand_put(struct expand_writer *w, const char *text) {
  put_bytes(w, text, strlen(text));
}

/* Returns the column. */
static size_t begin_line(struct expand_writer *w, uint32_t indent) {
  indent = indent < MAX_INDENT ? indent : MAX_INDENT;
  expand_put(w, "\n");
  for (uint32_t i = 0; i < indent; i++)
    expand_put(w, " ");
  return indent;
}

/* The length up to and with the next operator after which a line may end. */
static size_t piece_length(const char *text) {
  size_t n = 0;
  for (; text[n] != '\0'; n++)
    if (n >= 2 && text[n] == ' ' && strchr("&|+;", text[n - 1]) != NULL)
      break;
  return n;
}

/* Strings and embedded C are never broken. */
void expand_line(struct expand_writer *w, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const char *text = arena_vprintf(w->arena, format, arguments);
  va_end(arguments);
  size_t column = w->continues_line ? w->depth : begin_line(w, w->depth);
  const bool is_macro = text[0] == '#';
  w->continues_line = false;
  if (strchr(text, '"') != NULL || strstr(text, "c_expr") != NULL ||
      strstr(text, "c_code") != NULL) {
    expand_put(w, text);
    return;
  }
  for (size_t n; (n = piece_length(text)) > 0; text += n, column += n) {
    if (text[0] == ' ' && column + n > WIDTH) {
      expand_put(w, is_macro ? " \\" : "");
      column = begin_line(w, w->depth + 1);
    }
    put_bytes(w, text, n);
  }
}

void expand_begin(struct expand_writer *w, const char *head) {
  expand_line(w, "%s%s{", head, *head == '\0' ? "" : " ");
  w->depth += 2;
}

void expand_end(struct expand_writer *w) {
  w->depth -= 2;
  expand_line(w, "}");
}

const char *expand_contents(struct expand_writer *w, const struct expand_buffer *buffer) {
  return buffer->n == 0 ? "" : arena_text(w->arena, buffer->at, buffer->n);
}

const char *expand_join(struct expand_writer *w, const char *list, const char *separator,
                        const char *item) {
  return *list == '\0'   ? item
         : *item == '\0' ? list
                         : EXPAND_TEXT(w, "%s%s%s", list, separator, item);
}

void expand_append(struct expand_writer *w, struct expand_buffer *list, const char *separator,
                   const char *item) {
  struct expand_buffer *out = w->out;
  w->out = list;
  expand_put(w, list->n > 0 && *item != '\0' ? separator : "");
  expand_put(w, item);
  w->out = out;
}

void expand_refuse(struct expand_writer *w, struct span span, const char *what,
                   const char *hint) {
  diag_error(w->diag, span, "plain Promela cannot express %s", what);
  diag_hint(w->diag, "%s", hint);
}
