/* inside.c - the steps inside one event. See inside.h.
 *
 * A trace is a sequence of records: the kind, the number of data words, and those words. The
 * data of a step are the offset of the previous step and the action. Its messages and prints
 * follow it, up to the next step.
 */
#include "ts/describe/inside.h"

#include "base/array.h"
#include "ts/memory.h"

#include <stdio.h>
#include <string.h>

#define INSIDE_WORDS     1024u      /* initial capacity of the trace */
#define INSIDE_MAX_WORDS (1u << 26) /* longer traces are not shown */

bool inside_open(struct inside *in, const struct ts *ts, struct budget *budget) {
  *in =
      (struct inside){.budget = budget, .shape = ts->shape, .stride = ts_stride(ts->shape) + 8};
  in->row = budget_alloc(budget, BUDGET_OTHER, in->stride);
  in->trace.capacity = INSIDE_WORDS;
  in->trace.at = budget_alloc(budget, BUDGET_OTHER, INSIDE_WORDS * sizeof(uint32_t));
  if (in->row != NULL && in->trace.at != NULL)
    return true;
  inside_close(in);
  return false;
}

void inside_close(struct inside *in) {
  budget_free(in->budget, BUDGET_OTHER, in->row, in->stride);
  budget_free(in->budget, BUDGET_OTHER, in->trace.at, in->trace.capacity * sizeof(uint32_t));
  array_free(in->budget, BUDGET_OTHER, in->step, in->capacity * sizeof(uint32_t));
  array_free(in->budget, BUDGET_OTHER, in->text, in->text_capacity);
  *in = (struct inside){0};
}

static bool grow(struct inside *in, uint32_t words) {
  struct ts_trace *t = &in->trace;
  if (words > INSIDE_MAX_WORDS)
    return false;
  uint32_t *at = budget_realloc(in->budget, BUDGET_OTHER, t->at, t->capacity * sizeof *at,
                                words * sizeof *at);
  if (at == NULL)
    return false;
  t->at = at;
  t->capacity = words;
  return true;
}

static bool add_step(struct inside *in, uint32_t record) {
  if (in->n_steps == in->capacity) {
    uint32_t *step =
        array_grow(in->budget, BUDGET_OTHER, in->step, &in->capacity, sizeof *step);
    if (step == NULL)
      return false;
    in->step = step;
  }
  in->step[in->n_steps++] = record;
  return true;
}

/* Collects the steps from the last to the first, and then reverses them. A step record has four
 * words: kind, length, previous step (at + 2) and action (at + 3). */
static bool collect_steps(struct inside *in) {
  for (uint32_t at = in->trace.last; at != TS_NONE; at = in->trace.at[at + 2])
    if (!add_step(in, at))
      return false;
  for (uint32_t i = 0, k = in->n_steps; i + 1 < k; i++) {
    uint32_t swap = in->step[i];
    in->step[i] = in->step[--k];
    in->step[k] = swap;
  }
  return in->n_steps > 0;
}

/* Fires the event again with a larger buffer if the trace did not fit. The memory of embedded C
 * code is restored before each try. */
bool inside_read(struct inside *in, const struct ts *ts, const uint8_t *state, uint32_t length,
                 struct ts_event event) {
  in->n_steps = 0;
  in->before = state;
  in->shape = ts->shape;
  if (ts_notes(ts->shape)->n_statements == 0)
    return false;
  for (;;) {
    in->trace.n = 0;
    in->trace.last = TS_NONE;
    ts_memory_request(ts, TS_MEMORY_REWIND);
    if (!ts_fire_traced(ts, state, length, event, &in->edge, in->row, &in->trace))
      return false;
    if (in->trace.n <= in->trace.capacity)
      return collect_steps(in);
    if (!grow(in, in->trace.n))
      return false;
  }
}

uint32_t inside_action(const struct inside *in, uint32_t i) {
  return in->trace.at[in->step[i] + 3];
}

/* The channel is looked up in both states, since the event may have created or destroyed it. */
bool inside_next(const struct inside *in, uint32_t i, struct inside_note *note) {
  if (in == NULL || i >= in->n_steps)
    return false;
  const uint32_t at = note->next > 0 ? note->next : in->step[i] + 4, *word = in->trace.at + at;
  if (at >= in->trace.n || word[0] == TS_TRACE_STEP)
    return false;
  *note = (struct inside_note){.kind = (enum ts_trace_kind)word[0],
                               .number = word[2],
                               .n_values = word[1] - 1,
                               .value = (const int32_t *)word + 3,
                               .next = at + 2 + word[1]};
  if (note->kind == TS_TRACE_PRINT) {
    note->unknown = word[3 + --note->n_values];
    return true;
  }
  note->state = in->before;
  uint32_t index = ts_find_channel(in->shape, note->number, note->state);
  if (index == TS_NONE) {
    note->state = in->row;
    index = ts_find_channel(in->shape, note->number, note->state);
  }
  note->channel = index == TS_NONE ? NULL : &ts_notes(in->shape)->channel[index];
  return true;
}

/* ---- texts ---- */

struct value_name inside_channel_name(const struct inside_note *note) {
  struct value_name name;
  if (note->channel != NULL)
    snprintf(name.at, sizeof name.at, "%s", note->channel->name);
  else
    snprintf(name.at, sizeof name.at, "channel %u", note->number);
  return name;
}

static void append(struct inside *in, const char *more) {
  const size_t n = strlen(more);
  while (!in->is_cut && in->text_length + n >= in->text_capacity) {
    char *text = array_grow(in->budget, BUDGET_OTHER, in->text, &in->text_capacity, 1);
    in->is_cut = text == NULL;
    in->text = in->is_cut ? in->text : text;
  }
  if (!in->is_cut) {
    memcpy(in->text + in->text_length, more, n + 1);
    in->text_length += n;
  }
}

static void append_argument(struct inside *in, char conversion, int32_t value) {
  const struct ts_notes *notes = ts_notes(in->shape);
  const struct ts_field field = {.n_values = conversion == 'e' ? notes->n_symbols : 0,
                                 .values = notes->symbol};
  struct value_text text = {{(char)value}};
  if (conversion == 'c' && (uint8_t)value == 0)
    strcpy(text.at, "\\0");
  else if (conversion == 'u' || conversion == 'x' || conversion == 'o')
    snprintf(text.at, sizeof text.at,
             conversion == 'u'   ? "%u"
             : conversion == 'x' ? "%x"
                                 : "%o",
             (uint32_t)value);
  else if (conversion != 'c')
    text = value_number(in->shape, &field, value, NULL);
  append(in, text.at);
}

/* A null character ends the text of its statement. */
static void append_format(struct inside *in, const char *at, const struct inside_note *note) {
  for (uint32_t i = 0; *at != '\0'; at++)
    if (*at != '%' || at[1] == '\0' || *++at == '%') {
      append(in, (char[]){*at, '\0'});
    } else if (i < note->n_values) {
      if (note->unknown >> MIN_OF(i, 31) & 1)
        append(in, "?");
      else if (*at == 'c' && (uint8_t)note->value[i] == 0 && !in->shows_nulls)
        return;
      else
        append_argument(in, *at, note->value[i]);
      i++;
    }
}

bool inside_ends_line(const char *format) {
  bool ends = false;
  for (const char *at = format; *at != '\0'; at++) {
    ends = *at == '\n';
    at += *at == '%' && at[1] != '\0';
  }
  return ends;
}

static void append_print(struct inside *in, const struct inside_note *note) {
  const struct ts_notes *notes = ts_notes(in->shape);
  if (note->number < notes->n_prints)
    append_format(in, notes->print[note->number].format, note);
}

const char *inside_format(struct inside *in, const char *format,
                          const struct inside_note *note) {
  in->text_length = 0;
  in->is_cut = false;
  append_format(in, format, note);
  return in->text_length > 0 ? in->text : "";
}

const char *inside_text(struct inside *in, const struct inside_note *note,
                        const char *separator) {
  static const struct ts_field plain;
  const struct ts_channel *c = note->channel;
  in->text_length = 0;
  in->is_cut = false;
  if (note->kind == TS_TRACE_PRINT)
    append_print(in, note);
  for (uint32_t i = 0; note->kind != TS_TRACE_PRINT && i < note->n_values; i++) {
    const struct ts_field *field = c != NULL && i < c->n_fields ? &c->field[i] : &plain;
    append(in, i > 0 ? separator : "");
    append(in, value_number(in->shape, field, note->value[i], note->state).at);
  }
  return in->text_length > 0 ? in->text : "";
}

const char *inside_output(struct inside *in, const struct ts *ts, const uint8_t *state,
                          uint32_t length, struct ts_event event) {
  if (!inside_read(in, ts, state, length, event))
    return NULL;
  in->text_length = 0;
  in->is_cut = false;
  for (uint32_t i = 0; i < in->n_steps; i++)
    for (struct inside_note note = {0}; inside_next(in, i, &note);)
      if (note.kind == TS_TRACE_PRINT)
        append_print(in, &note);
  return in->is_cut ? NULL : in->text_length > 0 ? in->text : "";
}
