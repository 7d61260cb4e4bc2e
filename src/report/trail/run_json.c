/* run_json.c - a run as JSON. See run_json.h.
 *
 * An event with a model error has no successor, so the previous state stays.
 */
#include "report/trail/run_json.h"

#include "report/trail/steps.h"
#include "ts/describe/inside.h"
#include "ts/describe/value.h"
#include "ts/describe/wording.h"

#include <string.h>

struct writer {
  struct json *json;
  const struct ts *ts;
  struct inside *inside; /* may be NULL */
  struct details *details;
  uint64_t n_wraps;      /* in the whole run */
  uint32_t n_unsearched; /* steps whose wraps are not counted */
  uint8_t *previous;
  uint32_t length;
  uint32_t skip_from, skip_to; /* steps that are left out */
};

/* ---- parts of a step ---- */

static bool read_value(const struct writer *w, struct value_cursor at, const uint8_t *state,
                       struct value *value) {
  return value_read_at(w->ts->shape, at, state, value) && !value->variable->is_internal;
}

/* True for an empty channel, and for a 0 that has no name. Of a value that the model prints
 * itself, only the text is known. */
static bool is_zero(const struct value *v) {
  const struct ts_variable *of = v->variable;
  char own[VALUE_TEXT];
  if (v->channel != NULL || v->place > 0)
    return v->number == 0;
  if (wording_value(v->shape, v->slot, v->state, own, sizeof own))
    return strcmp(own, "0") == 0 || strcmp(own, "[]") == 0;
  return v->number == 0 && (of->values == NULL || of->n_values == 0 || of->values[0] == NULL);
}

/* A reader may hide zeros, and use its own words for a process that has ended. */
static void write_mark(struct json *json, const char *key, const struct value *v) {
  if (v->has_ended || is_zero(v))
    json_put_string(json, key, v->has_ended ? "ended" : "zero");
}

static void write_text(struct json *json, const char *key, const struct value *v) {
  json_put_string(json, key, value_text(v).at);
}

static void write_state(const struct writer *w, const char *key, const uint8_t *state,
                        void (*write_value)(struct json *, const char *,
                                            const struct value *)) {
  const struct ts_shape *shape = w->ts->shape;
  struct json *json = w->json;
  json_open_object(json, key, true);
  for (struct value_cursor at = {0, 0}; at.slot < shape->n_slots; value_advance(shape, &at)) {
    struct value value;
    if (read_value(w, at, state, &value) && !value.is_own_channel)
      write_value(json, value_name(&value).at, &value);
  }
  json_close_object(json);
}

/* The model's own text for a state, or null if it has none. */
static void write_custom_state(struct json *json, const char *key, const struct ts_shape *shape,
                               const uint8_t *state) {
  char text[WORDING_STATE];
  json_put_string(json, key, wording_state(shape, state, text, sizeof text) ? text : NULL);
}

static void write_changes(struct writer *w, const uint8_t *after) {
  const struct ts_shape *shape = w->ts->shape;
  struct json *json = w->json;
  json_open_array(json, "changes", true);
  for (struct value_cursor at = {0, 0}; value_find_change(shape, &at, w->previous, after);
       value_advance(shape, &at)) {
    struct value old, new;
    const bool is_now = read_value(w, at, after, &new);
    const bool was = read_value(w, at, w->previous, &old);
    const struct value *any = is_now ? &new : &old;
    if ((!is_now && !was) || any->is_own_channel ||
        (is_now == was && !value_differs(&new, w->previous)))
      continue;
    json_open_object(json, NULL, true);
    json_put_string(json, "name", value_name(any).at);
    json_put_string(json, "from", was ? value_text(&old).at : NULL);
    json_put_string(json, "to", is_now ? value_text(&new).at : NULL);
    if (is_now)
      write_mark(json, "mark", &new);
    json_close_object(json);
  }
  json_close_array(json);
}

static void write_note(const struct writer *w, const struct inside_note *note) {
  static const char *const kind[] = {
      [TS_TRACE_SEND] = "send", [TS_TRACE_RECEIVE] = "receive", [TS_TRACE_PRINT] = "print"};
  struct json *json = w->json;
  json_open_object(json, NULL, true);
  json_put_string(json, "kind", kind[note->kind]);
  json_put_string(json, "channel",
                  note->kind == TS_TRACE_PRINT ? NULL : inside_channel_name(note).at);
  json_put_string(json, "text", inside_text(w->inside, note, ", "));
  json_close_object(json);
}

/* Writes one process's part of an action. Messages and prints go with the first mover. */
static void write_move(struct writer *w, const struct ts_edge *edge, const struct ts_mover *m,
                       uint32_t inner, bool is_first) {
  struct json *json = w->json;
  json_open_object(json, NULL, true);
  json_put_string(json, "process", steps_mover(w->ts->shape, m));
  steps_write_position(json, &m->position);
  json_put_string(json, "from", m->from);
  json_put_string(json, "to", m->to);
  json_put_string(json, "statement", details_statement(w->details, edge, inner, m));
  json_put_bool(json, "shown", w->details->rank[inner] == DETAILS_SHOWN);
  steps_write_calls(json, m->call);
  json_open_array(json, "messages", true);
  for (struct inside_note note = {0}; is_first && inside_next(w->inside, inner, &note);)
    write_note(w, &note);
  json_close_array(json);
  json_close_object(json);
}

/* Lists the first statements that are not implicit, and the later ones that the text shows. */
static void write_moves(struct writer *w, const struct ts_edge *edge) {
  const struct ts_shape *shape = w->ts->shape;
  const struct details *d = w->details;
  json_put_unsigned(w->json, "left_out", details_abridge(w->details, w->inside, false));
  json_open_array(w->json, "moves", false);
  for (uint32_t i = 0; i < d->n_steps; i++) {
    const bool is_listed = d->rank[i] == DETAILS_SHOWN ||
                           (i < d->n_listed && !steps_is_implicit(shape, d->action[i]));
    for (uint32_t m = 0; is_listed && m < shape->action[d->action[i]].n_movers; m++)
      write_move(w, edge, &shape->action[d->action[i]].mover[m], i, m == 0);
  }
  json_close_array(w->json);
}

/* All that the step prints, also in the statements that are not listed. */
static void write_output(const struct writer *w) {
  json_open_array(w->json, "output", true);
  for (uint32_t i = 0; w->inside != NULL && i < w->inside->n_steps; i++)
    for (struct inside_note note = {0}; inside_next(w->inside, i, &note);)
      if (note.kind == TS_TRACE_PRINT)
        json_put_string(w->json, NULL, inside_text(w->inside, &note, ""));
  json_close_array(w->json);
}

static void write_fault(struct writer *w, const struct ts_edge *edge) {
  const struct ts_shape *shape = w->ts->shape;
  const bool is_ok = edge->kind == TS_FINE || edge->fault >= shape->n_faults;
  json_put_string(w->json, "fault", is_ok ? NULL : shape->fault[edge->fault].message);
  if (!is_ok)
    steps_write_position(w->json, &shape->fault[edge->fault].position);
  const struct ts_mover *culprit = details_culprit(w->details, edge);
  steps_write_calls(w->json, culprit == NULL ? NULL : culprit->call);
}

/* Writes the values of the claim's propositions, if a claim runs with the model. */
static void write_values(struct writer *w, const char *key, const uint8_t *state,
                         uint32_t length) {
  if (w->ts->shape->product_of != NULL)
    propositions_write(w->json, key, w->ts, propositions_read(w->ts, state, length));
}

static void write_propositions(struct writer *w) {
  if (w->ts->shape->product_of == NULL)
    return;
  json_open_array(w->json, "propositions", true);
  for (uint32_t i = 0; i < propositions_count(w->ts); i++)
    json_put_string(w->json, NULL, propositions_label(w->ts, i));
  json_close_array(w->json);
}

/* ---- the run ---- */

static void write_step(struct writer *w, const struct search_walk *walk) {
  const struct ts_edge *edge = walk->edge;
  const uint8_t *state = walk->state;
  char text[VALUE_TEXT] = "";
  json_open_object(w->json, NULL, false);
  json_put_unsigned(w->json, "step", walk->n);
  json_put_bool(w->json, "folded", details_folds(w->details, walk));
  wording_event(w->ts->shape, edge->event, w->previous, text, sizeof text);
  json_put_string(w->json, "text", *text == '\0' ? NULL : text);
  write_moves(w, edge);
  write_output(w);
  details_write_wraps(w->details, w->json, "wraps");
  details_write_marks(w->details, w->json);
  write_changes(w, edge->kind == TS_MODEL_ERROR ? w->previous : state);
  write_custom_state(w->json, "state", w->ts->shape,
                     edge->kind == TS_MODEL_ERROR ? w->previous : state);
  write_fault(w, edge);
  write_values(w, "propositions", edge->kind == TS_MODEL_ERROR ? w->previous : state,
               edge->kind == TS_MODEL_ERROR ? w->length : edge->length);
  json_close_object(w->json);
}

static void write_walked(struct writer *w, const struct search_walk *walk) {
  const bool is_shown = walk->n < w->skip_from || walk->n >= w->skip_to;
  bool is_searched = true;
  if (walk->edge == NULL)
    details_read_initial(w->details, walk->state);
  else if (is_shown)
    details_read(w->details, w->inside, w->previous, w->length, walk->edge->event);
  else
    is_searched =
        details_skim(w->details, w->inside, w->previous, w->length, walk->edge->event);
  w->n_wraps += is_searched ? details_count_wraps(w->details) : 0;
  if (!is_searched)
    w->n_unsearched++;
  if (walk->edge == NULL) {
    write_state(w, "initial", walk->state, write_text);
    write_state(w, "initial_marks", walk->state, write_mark);
    write_custom_state(w->json, "initial_state", w->ts->shape, walk->state);
    details_write_wraps(w->details, w->json, "initial_wraps");
    write_propositions(w);
    write_values(w, "initial_propositions", walk->state, walk->length);
    json_open_array(w->json, "steps", false);
  } else if (is_shown) {
    write_step(w, walk);
  }
  if (walk->edge == NULL || walk->edge->kind != TS_MODEL_ERROR) {
    ts_copy(w->ts->shape, w->previous, walk->state, walk->length);
    w->length = walk->length;
  }
}

/* The trail must be a run of the model, because write_walked() opens the array "steps" at the
 * initial state. */
static void write_run(struct writer *w, const struct search_trail *trail,
                      struct budget *budget) {
  struct search_walk walk;
  for (search_walk_open(&walk, w->ts, trail, budget); search_walk_next(&walk);) {
    write_walked(w, &walk);
    if (ferror(w->json->file))
      break;
  }
  const bool is_whole = search_walk_close(&walk);
  json_close_array(w->json);
  if (!is_whole)
    json_put_bool(w->json, "cut_short", true);
  json_put_unsigned(w->json, "left_out", w->skip_to - w->skip_from);
  json_put_unsigned(w->json, "wraps", w->n_wraps);
  json_put_unsigned(w->json, "unsearched", w->n_unsearched);
  write_state(w, "final", w->previous, write_text);
  write_custom_state(w->json, "final_state", w->ts->shape, w->previous);
}

void run_json_write(struct json *json, const char *key, const struct ts *ts,
                    const struct search_trail *trail, uint32_t max_steps,
                    struct budget *budget) {
  const size_t bytes = ts_stride(ts->shape) + 8u;
  struct writer w = {.json = json, .ts = ts};
  struct inside inside = {0};
  w.details = details_open(ts, budget);
  w.previous = w.details == NULL ? NULL : budget_alloc(budget, BUDGET_OTHER, bytes);
  if (w.previous == NULL) {
    details_close(w.details);
    json_put_null(json, key);
    return;
  }
  if (trail->n_events > max_steps) {
    w.skip_from = max_steps / 2 + 1;
    w.skip_to = trail->n_events - max_steps / 2 + 1;
  }
  if (ts_notes(ts->shape)->n_statements > 0 && inside_open(&inside, ts, budget))
    w.inside = &inside;
  json_open_object(json, key, false);
  write_run(&w, trail, budget);
  json_close_object(json);
  inside_close(&inside);
  details_close(w.details);
  budget_free(budget, BUDGET_OTHER, w.previous, bytes);
}
