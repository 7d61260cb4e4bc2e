/* diagnostics.c - messages about a model as JSON, each with its source range, for editors and
 * scripts. See diagnostics.h. */
#include "report/format/diagnostics.h"

static void write_optional(struct json *json, const char *key, bool known, uint32_t value) {
  if (known)
    json_put_unsigned(json, key, value);
  else
    json_put_null(json, key);
}

static void write_item(void *context, const struct diag_item *item) {
  struct json *json = context;
  const bool known = item->file != NULL;
  json_open_object(json, NULL, true);
  json_put_string(json, "severity", item->severity);
  json_put_string(json, "file", item->file);
  write_optional(json, "line", known, item->line);
  write_optional(json, "column", known, item->column);
  write_optional(json, "end_line", known, item->end_line);
  write_optional(json, "end_column", known, item->end_column);
  json_put_string(json, "message", item->text);
  json_close_object(json);
}

void diagnostics_write(struct json *json, const char *key, const struct diag *diag) {
  json_open_array(json, key, false);
  if (diag != NULL)
    diag_each(diag, write_item, json);
  json_close_array(json);
}

static void print_item(void *context, const struct diag_item *item) {
  struct json json;
  json_begin(&json, context);
  write_item(&json, item);
  json_end(&json);
}

void diagnostics_print(const struct diag *diag, FILE *out) {
  diag_each(diag, print_item, out);
}
