/* details.c - what happens inside one event. See details.h.
 *
 * The statements come from the compiled code (steps_label.h). The front end then executes them
 * again (ts/describe/explain.h), and reports messages and wraps to the observer in this file.
 */
#include "report/trail/details.h"

#include <string.h>

/* The two arrays share one block: the actions, then the transfers. */
static size_t bytes_for(uint32_t capacity) {
  return capacity * (sizeof(uint32_t) + sizeof(struct ts_transfer));
}

static bool reserve(struct details *d, uint32_t capacity) {
  if (capacity <= d->capacity)
    return true;
  uint32_t *block = budget_alloc(d->budget, BUDGET_OTHER, bytes_for(capacity));
  if (block == NULL)
    return false;
  if (d->action != NULL)
    budget_free(d->budget, BUDGET_OTHER, d->action, bytes_for(d->capacity));
  d->action = block;
  d->transfer = (void *)(block + capacity);
  d->capacity = capacity;
  return true;
}

struct details *details_open(const struct ts *ts, struct budget *budget) {
  struct details *d = budget_alloc(budget, BUDGET_OTHER, sizeof *d);
  if (d == NULL)
    return NULL;
  *d = (struct details){.ts = ts, .budget = budget};
  if (reserve(d, STEPS_INNER))
    return d;
  details_close(d);
  return NULL;
}

void details_close(struct details *d) {
  if (d == NULL)
    return;
  if (d->action != NULL)
    budget_free(d->budget, BUDGET_OTHER, d->action, bytes_for(d->capacity));
  budget_free(d->budget, BUDGET_OTHER, d, sizeof *d);
}

/* ---- the observer ---- */

static void note_wrap(void *context, const struct ts_wrap *wrap) {
  struct details *d = context;
  for (struct details_wrap *w = d->wrap; w < d->wrap + d->n_wraps; w++)
    if (w->first.position.line == wrap->position.line &&
        w->first.position.column == wrap->position.column && w->first.field == wrap->field &&
        strcmp(w->target, wrap->target) == 0) {
      w->count++;
      return;
    }
  if (d->n_wraps == DETAILS_WRAPS) {
    d->n_unlisted++;
    return;
  }
  struct details_wrap *w = &d->wrap[d->n_wraps++];
  *w = (struct details_wrap){.first = *wrap, .count = 1};
  snprintf(w->target, sizeof w->target, "%s", wrap->target);
}

static void note_transfer(void *context, uint32_t step, const struct ts_transfer *transfer,
                          const int32_t *value) {
  struct details *d = context;
  const struct ts_shape *shape = d->ts->shape;
  d->transfer[step] = *transfer;
  d->has_messages = true;
  d->message[0] = '\0';
  if (value == NULL || ts_notes(shape)->n_statements > 0)
    return;
  const struct ts_channel *c = &ts_notes(shape)->channel[transfer->channel];
  for (uint32_t i = 0; i < c->n_fields; i++) {
    char text[VALUE_NAME];
    const size_t used = strlen(d->message);
    value_number(shape, &c->field[i], value[i], d->before, text, sizeof text);
    snprintf(d->message + used, sizeof d->message - used, "%s%s", i > 0 ? ", " : "", text);
  }
}

static void observe(struct details *d, const uint8_t *before,
                    const struct ts_event_prefix *steps) {
  const struct ts_observer observer = {note_wrap, note_transfer, d};
  d->before = before;
  d->has_messages = false;
  d->n_wraps = 0;
  d->n_unlisted = 0;
  memset(d->transfer, 0, d->n_steps * sizeof *d->transfer);
  ts_explain_event(d->ts, before, steps, &observer, d->budget);
}

void details_read(struct details *d, struct inside *inside, const uint8_t *before,
                  uint32_t length, struct ts_event event) {
  d->n_steps = d->n_listed = steps_inner(d->ts, inside, before, length, event, d->action);
  if (inside != NULL && inside->n_steps > d->n_steps && reserve(d, inside->n_steps))
    for (d->n_steps = 0; d->n_steps < inside->n_steps; d->n_steps++)
      d->action[d->n_steps] = inside_action(inside, d->n_steps);
  observe(d, before, &(struct ts_event_prefix){.action = d->action, .n = d->n_steps});
}

bool details_skim(struct details *d, struct inside *inside, const uint8_t *before,
                  uint32_t length, struct ts_event event) {
  if (d->n_skimmed >= DETAILS_SKIMMED)
    return false;
  details_read(d, inside, before, length, event);
  d->n_skimmed += d->n_steps;
  return true;
}

void details_read_initial(struct details *d, const uint8_t *state) {
  d->n_steps = d->n_listed = 0;
  observe(d, state, NULL);
}

/* ---- output ---- */

const char *details_channel(const struct details *d, uint32_t i) {
  const struct ts_transfer *t = &d->transfer[i];
  return t->kind == TS_NO_TRANSFER || t->channel == TS_NONE
             ? NULL
             : ts_notes(d->ts->shape)->channel[t->channel].name;
}

uint64_t details_count_wraps(const struct details *d) {
  uint64_t n = d->n_unlisted;
  for (uint32_t i = 0; i < d->n_wraps; i++)
    n += d->wrap[i].count;
  return n;
}

void details_wrap_text(const struct details_wrap *wrap, char text[DETAILS_TEXT]) {
  const struct ts_wrap *w = &wrap->first;
  char field[32] = "", again[40] = "", position[320] = "";
  if (w->field > 0)
    snprintf(field, sizeof field, "field %u of ", w->field);
  if (wrap->count > 1)
    snprintf(again, sizeof again, " %u times", wrap->count);
  if (w->position.file != NULL)
    snprintf(position, sizeof position, " (%.300s:%u)", w->position.file, w->position.line);
  snprintf(text, DETAILS_TEXT,
           "%s%s wraps around%s: %lld becomes %lld, as its range is %lld to %lld%s", field,
           wrap->target, again, (long long)w->value, (long long)w->stored, (long long)w->low,
           (long long)w->high, position);
}

void details_write_wraps(const struct details *d, struct json *json, const char *key) {
  json_open_array(json, key, true);
  for (const struct details_wrap *w = d->wrap; w < d->wrap + d->n_wraps; w++) {
    char text[DETAILS_TEXT];
    details_wrap_text(w, text);
    json_open_object(json, NULL, true);
    json_put_string(json, "name", w->target);
    if (w->first.field > 0)
      json_put_unsigned(json, "field", w->first.field);
    else
      json_put_null(json, "field");
    json_put_signed(json, "value", w->first.value);
    json_put_signed(json, "stored", w->first.stored);
    json_put_unsigned(json, "count", w->count);
    steps_write_position(json, &w->first.position);
    json_put_string(json, "message", text);
    json_close_object(json);
  }
  json_close_array(json);
}
