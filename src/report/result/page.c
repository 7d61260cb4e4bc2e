/* page.c - inserts the run, its chart and the model's source as JSON into page.html. See
 * page.h. */
#include "report/result/page.h"

#include "report/format/json.h"
#include "report/trail/sequence.h"
#include "report/trail/sequence_pen.h"
#include "report/trail/why.h"
#include "ts/describe/value.h"

#include "base/capture.h"

#include <stdlib.h>
#include <string.h>

static const unsigned char page_bytes[] = {
#embed "page.html" suffix(, 0)
};
static const unsigned char style_bytes[] = {
#embed "page.css"
};

/* Escapes "<", so that nothing in the data can end the script element. */
static void put_escaped(const char *text, size_t size, FILE *out) {
  const char *const end = text + size;
  for (const char *at; (at = memchr(text, '<', (size_t)(end - text))) != NULL; text = at + 1) {
    fwrite(text, 1, (size_t)(at - text), out);
    fputs("\\u003c", out);
  }
  fwrite(text, 1, (size_t)(end - text), out);
}

/* Writes the model's text as an array of lines, or null if it is missing or too long. */
static void write_source(struct json *json, const struct source *source) {
  if (source == NULL || source->length > PAGE_MAX_SOURCE) {
    json_put_null(json, "source");
    return;
  }
  json_open_array(json, "source", false);
  for (uint32_t i = 0; i < source->n_lines; i++) {
    const char *line = source->text + source->line[i];
    const char *end = memchr(line, '\n', source->length - source->line[i]);
    const size_t n =
        end == NULL ? (size_t)(source->length - source->line[i]) : (size_t)(end - line);
    char *text = strndup(line, n);
    json_put_string(json, NULL, text == NULL ? "" : text);
    free(text);
  }
  json_close_array(json);
}

void page_mark_ending(const struct outcome *run, struct arena *arena,
                      struct sequence_pen *pen) {
  const struct search_error *error = &run->result->error;
  char text[600];
  if (error->in_last_event || !outcome_error_text(run, text, sizeof text))
    return;
  pen->ending = arena_printf(arena, "%s%s", text, outcome_remark(run));
  pen->is_witness = outcome_has_witness(run);
}

/* Copies the last state of the run to `last`. False if the replay fails. */
static bool find_last_state(const struct outcome *run, uint8_t *last) {
  struct search_walk walk;
  for (search_walk_open(&walk, run->replayed, &run->result->error.trail, run->budget);
       search_walk_next(&walk);)
    if (walk.edge == NULL || walk.edge->kind != TS_MODEL_ERROR)
      ts_copy(run->replayed->shape, last, walk.state, walk.length);
  return search_walk_close(&walk);
}

/* Where the processes are after the run. Until then, their later steps show that. */
static void write_processes(const struct page *page, struct arena *arena, struct json *json) {
  const struct outcome *run = page->outcome;
  const struct ts *ts = run->replayed;
  uint8_t *last = arena_alloc(arena, ts_stride(ts->shape) + 8u);
  struct ts_waiters processes = {0};
  if (page->has_locations && find_last_state(run, last))
    ts_explain_waiters(ts, last, arena, &processes);
  waiters_write_json(&processes, json, "processes");
}

/* What the text says about the cause, and the run's JSON does not: the processes that were
 * removed before a deadlock, which untaken options are values of a select, and which
 * propositions belong to copies that do not fail. */
static void write_cause(const struct why *why, struct json *json) {
  json_open_array(json, "removed", true);
  for (uint32_t i = why == NULL ? 0 : why->removed.n; i > 0; i--)
    json_put_string(json, NULL, why->removed.at[i - 1]);
  json_close_array(json);
  json_open_array(json, "untaken_values", true);
  for (uint32_t i = 0; why != NULL && i < why->cycle.untaken.n; i++)
    json_put_bool(json, NULL, why->cycle.untaken.at[i].is_value);
  json_close_array(json);
  json_open_array(json, "unblamed", true);
  for (uint32_t i = 0; why != NULL && i < 64; i++)
    if (why->unblamed >> i & 1)
      json_put_unsigned(json, NULL, i);
  json_close_array(json);
}

/* How the page shows the names that are declared in inner blocks. */
static void write_labels(const struct ts_shape *shape, struct json *json) {
  json_open_object(json, "labels", false);
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    const struct ts_variable *v = &shape->variable[shape->slot[i].variable];
    char name[VALUE_NAME];
    if (v->scope.line == 0 || v->channel > 0)
      continue;
    ts_slot_name(shape, i, name, sizeof name);
    json_put_string(json, name, value_label(&v->scope, name).at);
  }
  for (uint32_t i = 0; i < ts_notes(shape)->n_channels; i++) {
    const struct ts_channel *c = &ts_notes(shape)->channel[i];
    if (c->scope.line > 0)
      json_put_string(json, c->name, value_label(&c->scope, c->name).at);
  }
  json_close_object(json);
}

static void write_data(const struct page *page, struct arena *arena, FILE *out) {
  const struct outcome *run = page->outcome;
  const struct source *source = page->source;
  struct json json;
  json_begin(&json, out);
  json_open_object(&json, NULL, true); /* indentation would take a third of the page */
  json_put_string(&json, "file", source == NULL ? NULL : source->name);
  write_source(&json, source);
  outcome_write_run(run, &json, "run");
  write_processes(page, arena, &json);
  write_cause(run->why, &json);
  const struct ts_position *error = outcome_error_position(run), nowhere = {0};
  json_open_object(&json, "error_at", true);
  steps_write_position(&json, error != NULL ? error : &nowhere);
  json_close_object(&json);
  write_labels(run->replayed->shape, &json);
  filter_write_json(page->filter, run->replayed->shape, &json);
  json_put_bool(&json, "witness", outcome_has_witness(run));
  json_put_string(&json, "ending", page->ending);
  json_put_bool(&json, "has_error", page->has_error);
  if (page->purpose != NULL) {
    json_put_string(&json, "purpose", page->purpose);
    json_open_array(&json, "remarks", false);
    for (uint32_t i = 0; i < page->remarks.n; i++) {
      json_open_array(&json, NULL, true);
      json_put_unsigned(&json, NULL, page->remarks.at[i].step);
      json_put_string(&json, NULL, page->remarks.at[i].text);
      json_close_array(&json);
    }
    json_close_array(&json);
  }
  struct sequence_pen pen = sequence_json(&json);
  page_mark_ending(run, arena, &pen);
  sequence_draw(run->replayed, &run->result->error.trail, run->budget, arena, &pen);
  json_close_object(&json);
  json_end(&json);
}

/* Writes the template up to the mark, and returns what follows that. */
static const char *put_until(const char *text, const char *mark, FILE *out) {
  const char *at = strstr(text, mark);
  fwrite(text, 1, (size_t)(at - text), out);
  return at + strlen(mark);
}

void page_write(const struct page *page, struct arena *arena, FILE *out) {
  struct capture data;
  if (capture_open(&data))
    write_data(page, arena, data.out);
  if (capture_close(&data) != NULL) {
    const char *rest = put_until((const char *)page_bytes, "@STYLE@", out);
    fwrite(style_bytes, 1, sizeof style_bytes, out);
    rest = put_until(rest, "@DATA@", out);
    put_escaped(data.text, data.size, out);
    fputs(rest, out);
  }
  capture_free(&data);
}
