/* steps.c - states and steps of a run as text. See steps.h. */
#include "report/trail/steps.h"

#include "base/terminal.h"

#include "report/format/number.h"
#include "report/format/style.h"
#include "report/trail/value.h"
#include "ts/describe/wording.h"

#include <string.h>

/* Buffer size for a source position. */
#define STEPS_POSITION_SIZE 300
/* Longer positions and process names do not widen their columns. */
#define STEPS_MAX_POSITION  40
#define STEPS_MAX_NAME      24

#define STEPS_COLUMNS 96 /* where there is no terminal */

/* ---- wrapped lists of values ---- */

struct list {
  const struct steps *steps;
  const char *label; /* before the first item, or NULL */
  int indent, column;
};

int steps_columns(FILE *out) {
  const uint32_t columns = terminal_columns(out);
  return columns == 0 ? STEPS_COLUMNS : (int)columns;
}

/* Adds one item, on a new line where it would pass the margin. */
static void list_add(struct list *list, const char *name, const char *text) {
  FILE *out = list->steps->out;
  bool color = list->steps->color;
  int width = (int)(strlen(name) + strlen(text));
  if (list->column == 0) {
    fprintf(out, "%*s%s", list->indent, "", list->label == NULL ? "" : list->label);
    list->indent += list->label == NULL ? 0 : (int)strlen(list->label);
    list->column = list->indent;
  } else if (list->column + width + 2 > list->steps->columns) {
    fprintf(out, ",\n%*s", list->indent, "");
    list->column = list->indent;
  } else {
    fputs(", ", out);
    list->column += 2;
  }
  fprintf(out, "%s%s%s%s", style_on(color, STYLE_NAME), name, style_off(color), text);
  list->column += width;
}

static void list_value(struct list *list, const struct value *value, const char *text) {
  char label[VALUE_NAME];
  list_add(list, value_label(list->steps->ts->shape, value->name, label), text);
}

static void list_end(struct list *list) {
  if (list->column > 0)
    fputc('\n', list->steps->out);
}

static int indent_of(const struct steps *steps) {
  return steps->number_width + 4;
}

void steps_propositions(const struct steps *steps, const char *label,
                        struct propositions values, uint64_t which) {
  struct list list = {.steps = steps, .label = label, .indent = indent_of(steps)};
  for (uint32_t i = 0; i < propositions_count(steps->ts); i++)
    if ((which >> i & 1) != 0)
      list_add(&list, propositions_text(steps->ts, i),
               (values.undefined >> i & 1) != 0 ? " is undefined"
               : (values.holds >> i & 1) != 0   ? " is true"
                                                : " is false");
  list_end(&list);
}

/* Slot 0 of a product is the state of the claim. */
static uint32_t first_shown(const struct ts_shape *shape) {
  return shape->product_of != NULL;
}

/* Prints the model's own text for a state, unless it equals that for `before` (or NULL). */
static void print_custom_state(const struct steps *steps, const uint8_t *before,
                               const uint8_t *state) {
  char text[WORDING_STATE], old[WORDING_STATE];
  if (!wording_state(steps->ts->shape, state, text, sizeof text) ||
      (before != NULL && wording_state(steps->ts->shape, before, old, sizeof old) &&
       strcmp(text, old) == 0))
    return;
  for (const char *line = text, *end; *line != '\0'; line = end + 1) {
    end = strchr(line, '\n');
    fprintf(steps->out, "%*s%.*s\n", end == line ? 0 : indent_of(steps), "", (int)(end - line),
            line);
  }
}

/* True for a local of a call in which its process is known not to be. */
static bool is_out_of_scope(const struct ts_waiters *all, const struct ts_variable *v) {
  if (all == NULL || v->call == NULL)
    return false;
  for (const struct ts_waiter *w = all->at; w < all->at + all->n; w++)
    for (uint32_t i = 0; i < w->n_blocked; i++)
      for (const struct ts_call *call = w->blocked[i].call; call != NULL; call = call->outer)
        if (call == v->call && strncmp(v->name, w->process, strlen(w->process)) == 0)
          return false;
  return true;
}

void steps_state(const struct steps *steps, const uint8_t *state, bool full) {
  const struct ts_shape *shape = steps->ts->shape;
  const bool is_selection =
      steps->filter != NULL && steps->filter->names[FILTER_VARIABLE].n > 0;
  print_custom_state(steps, NULL, state);
  struct list list = {.steps = steps, .indent = indent_of(steps)};
  bool zero = false, empty = false, stale = false;
  for (struct value_cursor at = {first_shown(shape), 0}; at.slot < shape->n_slots;
       value_advance(shape, &at)) {
    const struct ts_variable *v = &shape->variable[shape->slot[at.slot].variable];
    struct value value;
    if (!value_read_at(shape, at, state, &value) || value.is_own_channel ||
        (value.is_internal && !full && !is_selection) ||
        !filter_selects(steps->filter, FILTER_VARIABLE, value.name))
      continue;
    if (!full && !is_selection && (!v->is_location || v->is_unit) && value.is_zero) {
      zero |= !value.is_channel;
      empty |= value.is_channel;
      continue;
    }
    if (!is_selection && is_out_of_scope(steps->waiters, v)) {
      stale = true;
      continue;
    }
    char text[VALUE_TEXT + 8];
    snprintf(text, sizeof text, " = %s", value.text);
    list_value(&list, &value, text);
  }
  if (stale)
    list_add(&list, "", "locals of finished inlines not shown");
  if (zero || empty)
    list_add(&list, "",
             zero && empty ? "all others 0 or []"
             : zero        ? "all others 0"
                           : "all others []");
  list_end(&list);
}

/* ---- steps ---- */

bool steps_open(struct steps *steps, const struct ts *ts, FILE *out, struct budget *budget) {
  const struct ts_shape *shape = ts->shape;
  *steps =
      (struct steps){.ts = ts, .out = out, .columns = steps_columns(out), .number_width = 4};
  for (uint32_t a = 0; a < shape->n_actions; a++)
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++) {
      const struct ts_mover *mover = &shape->action[a].mover[m];
      char position[STEPS_POSITION_SIZE];
      int name = (int)strlen(steps_mover(shape, mover));
      int where = steps_position_text(shape, mover, position, sizeof position);
      if (name > steps->process_width && name <= STEPS_MAX_NAME)
        steps->process_width = name;
      if (where > steps->position_width && where <= STEPS_MAX_POSITION)
        steps->position_width = where;
    }
  steps->previous = budget_alloc(budget, BUDGET_OTHER, ts_stride(shape) + 8u);
  steps->details = details_open(ts, budget);
  if (steps->previous == NULL || steps->details == NULL) {
    steps_close(steps, budget);
    return false;
  }
  if (ts_notes(shape)->n_statements > 0) {
    steps->inside = budget_alloc(budget, BUDGET_OTHER, sizeof *steps->inside);
    if (steps->inside == NULL || !inside_open(steps->inside, ts, budget))
      return false;
  }
  return true;
}

void steps_close(struct steps *steps, struct budget *budget) {
  if (steps->previous != NULL)
    budget_free(budget, BUDGET_OTHER, steps->previous, ts_stride(steps->ts->shape) + 8u);
  if (steps->inside != NULL) {
    inside_close(steps->inside);
    budget_free(budget, BUDGET_OTHER, steps->inside, sizeof *steps->inside);
  }
  details_close(steps->details);
  steps->details = NULL;
  steps->previous = NULL;
  steps->inside = NULL;
}

/* Prints one mover's line. The process and position are omitted if they repeat those of `last`,
 * which is NULL on the first line of a step. */
static void print_mover(const struct steps *steps, const char *number, const struct ts_mover *m,
                        const struct ts_mover *last, bool follows_gap) {
  const struct ts_shape *shape = steps->ts->shape;
  char position[STEPS_POSITION_SIZE], before[STEPS_POSITION_SIZE] = "", text[600];
  const char *name = steps_mover(shape, m);
  steps_position_text(shape, m, position, sizeof position);
  steps_mover_text(shape, m, text, sizeof text);
  if (last != NULL && strcmp(name, steps_mover(shape, last)) == 0) {
    name = "";
    steps_position_text(shape, last, before, sizeof before);
    if (strcmp(position, before) == 0)
      position[0] = '\0';
  }
  fprintf(steps->out, "%*s  %-*s  %s%-*s%s  %s%s\n", steps->number_width, number,
          steps->process_width, name, style_on(steps->color, STYLE_DIM), steps->position_width,
          position, style_off(steps->color), follows_gap ? "… " : "", text);
}

/* True if the slot is the location of one of the movers. */
static bool is_mover_location(const struct ts_shape *shape, uint32_t slot,
                              const uint32_t *action, uint32_t n) {
  const struct ts_variable *v = &shape->variable[shape->slot[slot].variable];
  if (!v->is_location)
    return false;
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t m = 0; m < shape->action[action[i]].n_movers; m++)
      if (shape->action[action[i]].mover[m].component == v->component)
        return true;
  return false;
}

/* Lists the processes that the step started or removed. A variable with `exists_max` 0 exists
 * in every state. */
static void list_process_changes(struct list *list, const uint8_t *before,
                                 const uint8_t *after) {
  const struct ts_shape *shape = list->steps->ts->shape;
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_variable *v = &shape->variable[i];
    if (!v->is_location || v->exists_max == 0)
      continue;
    const bool was = ts_slot_exists(shape, v->first_slot, before);
    const bool is = ts_slot_exists(shape, v->first_slot, after);
    if (was != is && filter_selects(list->steps->filter, FILTER_VARIABLE, v->name))
      list_add(list, v->name, is ? " starts" : " is gone");
  }
}

/* Lists the values that differ, except the movers' own locations, which their statements
 * show. */
static void print_changes(const struct steps *steps, const uint8_t *before,
                          const uint8_t *after, const uint32_t *action, uint32_t n) {
  const struct ts_shape *shape = steps->ts->shape;
  struct list list = {.steps = steps, .indent = indent_of(steps)};
  print_custom_state(steps, before, after);
  list_process_changes(&list, before, after);
  for (struct value_cursor at = {first_shown(shape), 0};
       value_find_change(shape, &at, before, after); value_advance(shape, &at)) {
    struct value old, new;
    char text[2 * VALUE_TEXT + 16];
    if (!value_read_at(shape, at, after, &new) || (new.is_internal && steps->filter == NULL) ||
        !value_differs(shape, &new, at.slot, before, after) ||
        is_mover_location(shape, at.slot, action, n) ||
        !filter_selects(steps->filter, FILTER_VARIABLE, new.name))
      continue;
    bool was_there = value_read_at(shape, at, before, &old);
    if (new.is_own_channel && (!was_there || old.is_zero))
      continue;
    if (!was_there && shape->variable[shape->slot[at.slot].variable].is_location)
      continue;
    if (!was_there)
      snprintf(old.text, sizeof old.text, new.is_channel ? "[]" : "0");
    snprintf(text, sizeof text, ": %s -> %s", old.text, new.text);
    list_value(&list, &new, text);
  }
  list_end(&list);
}

static void print_fault(const struct steps *steps, const struct ts_edge *edge) {
  const struct ts_shape *shape = steps->ts->shape;
  if (edge->kind == TS_FINE || edge->fault >= shape->n_faults)
    return;
  const struct ts_fault *fault = &shape->fault[edge->fault];
  fprintf(steps->out, "%*s%s%s: %s%s", indent_of(steps), "", style_on(steps->color, STYLE_BAD),
          steps_fault_kind(fault, edge), fault->message, style_off(steps->color));
  if (fault->position.file != NULL)
    fprintf(steps->out, " (%s:%u)", fault->position.file, fault->position.line);
  fputc('\n', steps->out);
  const struct ts_mover *culprit = details_culprit(steps->details, edge);
  if (culprit != NULL)
    steps_print_calls(culprit->call, indent_of(steps), steps->out);
}

static void print_custom_event(const struct steps *steps, uint64_t number, const char *text) {
  fprintf(steps->out, "%*llu  %s\n", steps->number_width, (unsigned long long)number, text);
}

/* In an abridged step, the output of a print statement stands for it. */
static void print_movers(const struct steps *steps, uint64_t number, const uint32_t *action,
                         uint32_t n) {
  const struct ts_shape *shape = steps->ts->shape;
  const struct ts_mover *last = NULL;
  char text[24];
  snprintf(text, sizeof text, "%llu", (unsigned long long)number);
  const char *label = text;
  bool is_open = false, follows_gap = false;
  const uint32_t n_left_out = details_abridge(steps->details, steps->inside, steps->full);
  for (uint32_t i = 0; i < n; i++) {
    const bool joins = n_left_out > 0 && i < steps->inside->n_steps;
    const bool is_hidden = steps->details->rank[i] != DETAILS_SHOWN;
    follows_gap |= is_hidden && !steps_is_implicit(shape, action[i]);
    if (is_hidden ||
        (joins && last != NULL &&
         inside_print_output(steps->inside, shape, i, indent_of(steps), steps->out, &is_open)))
      continue;
    fputs(is_open ? "\n" : "", steps->out);
    is_open = false;
    for (uint32_t m = 0; m < shape->action[action[i]].n_movers; m++) {
      print_mover(steps, label, &shape->action[action[i]].mover[m], last, follows_gap);
      follows_gap = false;
      last = &shape->action[action[i]].mover[m];
      label = "";
    }
    if (steps->inside != NULL && i < steps->inside->n_steps &&
        !(joins &&
          inside_print_output(steps->inside, shape, i, indent_of(steps), steps->out, &is_open)))
      inside_print(steps->inside, shape, i, indent_of(steps), steps->out);
  }
  fputs(is_open ? "\n" : "", steps->out);
  if (*label != '\0')
    fprintf(steps->out, "%*s\n", steps->number_width, label);
  if (n_left_out > 0)
    fprintf(steps->out, "%*s… %s statement%s left out; cairn trail --full shows all\n",
            indent_of(steps), "", number_grouped(n_left_out).at, n_left_out == 1 ? "" : "s");
}

/* Prints the wraps in steps->details. */
static void print_wraps(const struct steps *steps) {
  const struct details *d = steps->details;
  char text[DETAILS_TEXT];
  for (uint32_t i = 0; i < d->n_wraps; i++) {
    details_wrap_text(&d->wrap[i], text);
    fprintf(steps->out, "%*s%s%s%s\n", indent_of(steps), "", style_on(steps->color, STYLE_WARN),
            text, style_off(steps->color));
  }
  if (d->n_unlisted > 0)
    fprintf(steps->out, "%*sand %s more\n", indent_of(steps), "",
            number_grouped(d->n_unlisted).at);
}

/* Prints the step that steps->details has read. `after` is NULL if it has no successor. */
static void print_step(const struct steps *steps, uint64_t number, const struct ts_edge *edge,
                       const uint8_t *after) {
  const uint8_t *before = steps->details->before;
  const uint32_t *action = steps->details->action, n = steps->details->n_steps;
  char text[VALUE_TEXT];
  if (wording_event(steps->ts->shape, edge->event, before, text, sizeof text))
    print_custom_event(steps, number, text);
  else
    print_movers(steps, number, action, n);
  print_wraps(steps);
  print_fault(steps, edge);
  if (after == NULL)
    return;
  if (steps->full)
    steps_state(steps, after, true);
  else
    print_changes(steps, before, after, action, n);
}

void steps_step(const struct steps *steps, uint64_t number, const struct ts_edge *edge,
                const uint8_t *before, uint32_t before_length, const uint8_t *after) {
  details_read(steps->details, steps->inside, before, before_length, edge->event);
  print_step(steps, number, edge, after);
}

static void put_print(void *out, const struct inside_note *note) {
  if (note->kind == INSIDE_PRINT)
    fputs(note->text, out);
}

void steps_output(const struct steps *steps, struct ts_event event, const uint8_t *before,
                  uint32_t length) {
  if (steps->inside == NULL || !inside_read(steps->inside, steps->ts, before, length, event))
    return;
  for (uint32_t i = 0; i < steps->inside->n_steps; i++)
    inside_each(steps->inside, steps->ts->shape, i, put_print, steps->out);
}

/* Marks the beginning or end of a lasso's cycle, if it is at step n. With `grows`, it is a
 * sequence of a Petri net that adds tokens each time. */
static void print_cycle(const struct steps *steps, uint32_t n) {
  const uint32_t begins = steps->n_events - steps->n_cycle;
  if (steps->n_cycle == 0)
    return;
  if (steps->grows && (n == begins || n == steps->n_events))
    fprintf(steps->out, "%*s%s%s%s\n", indent_of(steps), "", style_on(steps->color, STYLE_BAD),
            n == begins ? "the sequence that repeats begins here"
                        : "and again, with more tokens each time",
            style_off(steps->color));
  else if (n == begins)
    fprintf(steps->out, "%*s%sthe cycle begins here%s\n", indent_of(steps), "",
            style_on(steps->color, STYLE_BAD), style_off(steps->color));
  else if (n == steps->n_events)
    fprintf(steps->out, "%*s%sback to step %u%s\n", indent_of(steps), "",
            style_on(steps->color, STYLE_BAD), begins, style_off(steps->color));
}

/* Prints the propositions that changed since they were last printed; all of them in the first
 * state, after omitted steps and with `full`. */
static void print_propositions(struct steps *steps, uint32_t n, const uint8_t *state,
                               uint32_t length) {
  const struct propositions values = propositions_read(steps->ts, state, length);
  const bool all = n == 0 || steps->full || n == steps->skip_to;
  steps_propositions(steps, "propositions: ", values,
                     all ? UINT64_MAX : propositions_changed(steps->values, values));
  steps->values = values;
}

/* Prints step n unless it is left out or filtered, in which case its wraps are counted. Returns
 * whether it was printed. */
static bool replay_event(struct steps *steps, uint32_t n, const struct ts_edge *edge,
                         const uint8_t *after) {
  const struct details *d = steps->details;
  const bool is_skipped = n >= steps->skip_from && n < steps->skip_to;
  if (n == steps->skip_from && n < steps->skip_to)
    fprintf(steps->out, "%*s  … %s steps left out …\n", steps->number_width, "",
            number_grouped(steps->skip_to - steps->skip_from).at);
  if (!is_skipped) {
    details_read(steps->details, steps->inside, steps->previous, steps->previous_length,
                 edge->event);
  } else if (!details_skim(steps->details, steps->inside, steps->previous,
                           steps->previous_length, edge->event)) {
    steps->n_unsearched++;
    return false;
  }
  if (!is_skipped && filter_passes(steps->filter, d, edge, after)) {
    print_step(steps, n, edge, after);
    steps->n_shown++;
    return true;
  }
  if (steps->n_hidden_wraps == 0 && d->n_wraps > 0) {
    steps->hidden_step = n;
    steps->hidden_wrap = d->wrap[0];
  }
  steps->n_hidden_wraps += details_count_wraps(d);
  return false;
}

void steps_print_hidden(const struct steps *steps) {
  const int indent = steps->number_width + 2;
  char text[DETAILS_TEXT];
  if (steps->filter != NULL)
    fprintf(steps->out, "%*s%s of %s steps shown\n", indent, "",
            number_grouped(steps->n_shown).at, number_grouped(steps->n_events).at);
  if (steps->n_unsearched > 0)
    fprintf(steps->out,
            "%*ssteps %u to %u were not searched for wraps; cairn trail does that\n", indent,
            "", steps->skip_to - steps->n_unsearched, steps->skip_to - 1);
  if (steps->n_hidden_wraps == 0)
    return;
  details_wrap_text(&steps->hidden_wrap, text);
  fprintf(steps->out, "%*s%sin step %u, not shown, %s%s\n", indent, "",
          style_on(steps->color, STYLE_WARN), steps->hidden_step, text,
          style_off(steps->color));
  if (steps->n_hidden_wraps > steps->hidden_wrap.count)
    fprintf(steps->out, "%*s%s values wrap around in the steps not shown\n", indent, "",
            number_grouped(steps->n_hidden_wraps).at);
}

bool steps_replay(void *context, uint32_t n, const struct ts_edge *edge, const uint8_t *state,
                  uint32_t length) {
  struct steps *steps = context;
  const uint8_t *after = edge != NULL && edge->kind == TS_MODEL_ERROR ? NULL : state;
  if (edge == NULL) {
    fprintf(steps->out, "%*u  initial state\n", steps->number_width, 0);
    details_read_initial(steps->details, state);
    print_wraps(steps);
    steps_state(steps, state, steps->full);
  }
  const bool is_shown = edge == NULL || replay_event(steps, n, edge, after);
  if (after != NULL) {
    if (is_shown)
      print_propositions(steps, n, state, length);
    ts_copy(steps->ts->shape, steps->previous, state, length);
    steps->previous_length = length;
  }
  print_cycle(steps, n);
  return !ferror(steps->out);
}
