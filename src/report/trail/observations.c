/* observations.c - see observations.h. */
#include "report/trail/observations.h"

#include "report/format/json.h"
#include "report/format/number.h"
#include "report/format/style.h"

#include <string.h>

enum { MAX_LISTED = 10 }; /* the last observations; the steps above have all */

static void print_made(const struct observations *o, const struct steps *steps, int indent) {
  const uint32_t n = o->made.n, first = n > MAX_LISTED ? n - MAX_LISTED : 0;
  fprintf(steps->out, "%*sthe model's %sobservations:\n", indent, "", first > 0 ? "last " : "");
  for (uint32_t i = first; i < n; i++) {
    const struct remark *made = &o->made.at[i];
    fprintf(steps->out, "%*s%4u  %s", indent, "", i + 1, made->text);
    if (made->step == 0)
      fputs("  (initially)", steps->out);
    else
      fprintf(steps->out, "  (step %s)", number_grouped(made->step).at);
    if (i + 1 == n)
      fprintf(steps->out, " %srejected%s", style_on(steps->color, STYLE_BAD),
              style_off(steps->color));
    fputc('\n', steps->out);
  }
}

static void print_instead(const struct observations *o, const struct steps *steps, int indent) {
  if (o->n_offered == 0) {
    fprintf(steps->out, "%*s%s can observe nothing %s\n", indent, "", o->specification,
            o->made.n > 1 ? "more at that point" : "at all");
    return;
  }
  int column = fprintf(steps->out, "%*sinstead, %s allows", indent, "", o->specification);
  for (uint32_t i = 0; i < o->instead.n; i++) {
    const char *text = o->instead.at[i];
    if (column + (int)strlen(text) + (int)strlen(" '',") > steps->columns)
      column = fprintf(steps->out, "\n%*s", indent + 1, "") - 1;
    column += fprintf(steps->out, " '%s'%s", text, i + 1 < o->instead.n ? "," : "");
  }
  if (o->n_offered > o->instead.n)
    fprintf(steps->out, " and %s more", number_grouped(o->n_offered - o->instead.n).at);
  fputc('\n', steps->out);
}

/* A screen that is too short loses the end, which the steps above it have too. */
void observations_print(const struct observations *o, const struct steps *steps) {
  const int indent = steps->number_width + 2;
  if (o->specification == NULL)
    return;
  print_instead(o, steps, indent);
  for (uint32_t i = 0; i < o->obstacles.n; i++) {
    const struct observations_obstacle *at = &o->obstacles.at[i];
    fprintf(steps->out, "%*sit %s at %s:%u: %s\n", indent, "", at->fails ? "fails" : "blocks",
            steps_file(steps, at->position.file), at->position.line, at->text);
  }
  print_made(o, steps, indent);
}

void observations_write_json(const struct observations *o, struct json *json) {
  if (o->specification == NULL)
    return;
  json_open_array(json, "observations", true);
  for (uint32_t i = 0; i < o->made.n; i++) {
    json_open_object(json, NULL, true);
    json_put_unsigned(json, "step", o->made.at[i].step);
    json_put_string(json, "text", o->made.at[i].text);
    json_close_object(json);
  }
  json_close_array(json);
  json_open_array(json, "instead", true);
  for (uint32_t i = 0; i < o->instead.n; i++)
    json_put_string(json, NULL, o->instead.at[i]);
  json_close_array(json);
  json_open_array(json, "obstacles", true);
  for (uint32_t i = 0; i < o->obstacles.n; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "kind", o->obstacles.at[i].fails ? "fails" : "blocks");
    json_put_string(json, "message", o->obstacles.at[i].text);
    steps_write_position(json, &o->obstacles.at[i].position);
    json_close_object(json);
  }
  json_close_array(json);
}
