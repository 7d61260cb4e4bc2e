/* sequence_json.c - a message sequence chart as JSON, from which the HTML page draws it.
 *
 * A row is an array, to keep the pages of long runs small: kind, step, column, the column and
 * the row at the other end, text, fate, remark and channel.
 */
#include "report/trail/sequence.h"

#include "report/trail/sequence_pen.h"

static void write_index(struct json *json, uint32_t index) {
  if (index == TS_NONE)
    json_put_null(json, NULL);
  else
    json_put_unsigned(json, NULL, index);
}

static void draw(const struct sequence_pen *pen, const struct sequence_chart *chart) {
  static const char *const kind[] = {"local", "rendezvous", "send",  "receive",
                                     "wrap",  "cycle",      "error", "goal"};
  static const char *const fate[] = {NULL, "lost", "unreceived", "later"};
  struct json *json = pen->json;
  json_open_object(json, "chart", false);
  json_open_array(json, "processes", true);
  for (uint32_t i = 0; i < chart->n_columns; i++)
    json_put_string(json, NULL, chart->name[i]);
  json_close_array(json);
  json_open_array(json, "rows", false);
  for (uint32_t i = 0; i < chart->n_rows; i++) {
    const struct sequence_row *row = &chart->row[i];
    json_open_array(json, NULL, true);
    json_put_string(json, NULL, kind[row->kind]);
    json_put_unsigned(json, NULL, row->step);
    write_index(json, row->column);
    write_index(json, row->to);
    write_index(json, row->partner);
    json_put_string(json, NULL, row->text);
    json_put_string(json, NULL, fate[row->fate]);
    json_put_string(json, NULL, row->remark);
    json_put_string(json, NULL, row->channel);
    json_close_array(json);
  }
  json_close_array(json);
  json_close_object(json);
}

struct sequence_pen sequence_json(struct json *json) {
  return (struct sequence_pen){.out = json->file, .json = json, .draw = draw};
}
