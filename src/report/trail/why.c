/* why.c - explains how a counterexample ends.
 *
 * For a deadlock, it gives each process's position and what it waits for. For a failed
 * assertion, invariant or event (transition), it gives the values involved. For a lasso, it
 * lists the processes that never move in the cycle.
 *
 * The explanation, struct why, is computed after the search by replaying the trail, and is
 * shown after its steps. A waiter is a process in a deadlock, and each of its `blocked` entries
 * (a need) is a statement with the reason why it is not executable. A fault is a failed
 * assertion or a model error, such as a bad index.
 */
#include "report/trail/why.h"

#include "report/format/json.h"
#include "report/format/style.h"

#include <string.h>

#define WHY_TEXT 700u /* longest text about one process; more is cut */

/* ---- analysis ---- */

struct analysis {
  const struct ts *ts;
  struct arena *arena;
  uint32_t n;
  struct ts_edge edge;    /* the last one */
  uint8_t *before, *last; /* the state before it, and the last state */
  uint32_t before_length, last_length;
  struct inside *inside;
};

/* The callback for search_replay(): keeps the last event and the states around it. */
static bool replay_step(void *context, uint32_t n, const struct ts_edge *edge,
                        const uint8_t *state, uint32_t length) {
  struct analysis *f = context;
  f->n = n;
  if (edge != NULL)
    f->edge = *edge;
  memcpy(f->before, f->last, ts_stride(f->ts->shape));
  f->before_length = f->last_length;
  if (edge == NULL || edge->kind != TS_MODEL_ERROR) {
    ts_copy(f->ts->shape, f->last, state, length);
    f->last_length = length;
  }
  return true;
}

/* The values involved in fault `index` of the last event, as text, or NULL. The event may be a
 * whole atomic sequence, and the values are those at the fault, so the model is given its inner
 * steps. steps_inner() lists them by tracing the event in f->inside; if that is NULL, the event
 * is its only step. */
static const char *fault_values(struct analysis *f, uint32_t index) {
  const struct ts_shape *shape = f->ts->shape;
  uint32_t *action = ARENA_ARRAY(f->arena, STEPS_INNER, uint32_t);
  if (index >= shape->n_faults || f->n == 0)
    return NULL;
  struct ts_event_prefix part = {.action = action, .position = shape->fault[index].position};
  part.n = steps_inner(f->ts, f->inside, f->before, f->before_length, f->edge.event, action);
  return ts_explain_fault(f->ts, f->before, &part, f->arena);
}

static void explain_error(struct analysis *f, const struct search_error *error,
                          struct why *why) {
  switch (error->kind) {
  case SEARCH_DEADLOCK:
  case SEARCH_INVALID_END:
    why->is_stuck = true;
    ts_explain_waiters(f->ts, f->last, f->arena, &why->waiters);
    break;
  case SEARCH_ASSERTION:
  case SEARCH_INVARIANT:
  case SEARCH_MODEL_ERROR:
    why->values = error->in_last_event
                      ? fault_values(f, error->index)
                      : ts_explain_property(f->ts, error->index, f->last, f->arena);
    break;
  default:
    break;
  }
}

/* Fills *why. False if there is no explanation, as for the errors of Petri nets from
 * SEARCH_UNBOUNDED on, or if no trail was built (`initial` is TS_NONE). */
bool why_find(const struct ts *ts, const struct search_error *error, struct budget *budget,
              struct arena *arena, struct why *why) {
  const size_t stride = ts_stride(ts->shape) + 8u;
  struct analysis f = {.ts = ts, .arena = arena};
  *why = (struct why){0};
  if (error->kind >= SEARCH_UNBOUNDED)
    return false;
  if (error->trail.initial != TS_NONE && error->trail.n_cycle > 0)
    return cycle_analyse(ts, &error->trail, budget, arena, &why->cycle);
  f.before = arena_alloc(arena, stride);
  f.last = arena_alloc(arena, stride);
  if (error->kind == SEARCH_NO_ERROR || error->trail.initial == TS_NONE ||
      !search_replay(ts, &error->trail, budget, replay_step, &f) ||
      f.n != error->trail.n_events)
    return false;
  struct inside inside;
  if (ts_notes(ts->shape)->n_statements > 0 && inside_open(&inside, ts, budget))
    f.inside = &inside;
  explain_error(&f, error, why);
  if (f.inside != NULL)
    inside_close(f.inside);
  return why->is_stuck || why->values != NULL;
}

/* ---- text ---- */

/* The label at the process's location, or NULL if it has none. The front end names a location
 * without a label "line N". */
static const char *label_of(const struct ts_waiter *w) {
  return w->at == NULL || strncmp(w->at, "line ", 5) == 0 ? NULL : w->at;
}

/* True if the statement need not be printed: it is empty, or contains the condition that the
 * explanation quotes. */
static bool is_redundant(const struct ts_blocked *need) {
  const char *end = strstr(need->reason, ", is ");
  if (end == NULL)
    end = strstr(need->reason, ", with ");
  const size_t n = end == NULL ? strlen(need->reason) : (size_t)(end - need->reason);
  char condition[WHY_TEXT];
  snprintf(condition, sizeof condition, "%.*s", (int)n, need->reason);
  return *need->statement == '\0' || (n > 0 && strstr(need->statement, condition) != NULL);
}

static void need_text(const struct ts_blocked *need, char *text, size_t size) {
  const bool redundant = is_redundant(need);
  if (*need->reason == '\0')
    snprintf(text, size, "%s", need->statement);
  else
    snprintf(text, size, "%s%sneeds %s", redundant ? "" : need->statement,
             redundant ? "" : "  ", need->reason);
}

static void position_text(const struct ts_position *position, const char *label, char *text,
                          size_t size) {
  if (position->file == NULL)
    snprintf(text, size, "%s%s%s", label == NULL ? "" : "(", label == NULL ? "" : label,
             label == NULL ? "" : ")");
  else
    snprintf(text, size, "%s:%u%s%s%s", position->file, position->line,
             label == NULL ? "" : " (", label == NULL ? "" : label, label == NULL ? "" : ")");
}

struct widths {
  int process, position;
};

static void widen(int *width, const char *text) {
  enum { MAX_WIDTH = 40 };
  const int n = (int)strlen(text);
  if (n > *width && n <= MAX_WIDTH)
    *width = n;
}

static struct widths measure(const struct why *why) {
  struct widths widths = {0, 0};
  char text[WHY_TEXT];
  for (uint32_t i = 0; i < why->waiters.n; i++) {
    const struct ts_waiter *w = &why->waiters.at[i];
    position_text(&w->position, label_of(w), text, sizeof text);
    widen(&widths.process, w->process);
    widen(&widths.position, text);
  }
  return widths;
}

/* Prints text wrapped between words, with every line starting at `column`. */
static void print_wrapped(const struct steps *steps, const char *text, int column) {
  FILE *out = steps->out;
  int at = column;
  while (*text != '\0') {
    const int word = (int)strcspn(text, " ");
    if (at > column && at + 1 + word > steps->columns) {
      fprintf(out, "\n%*s", column, "");
      at = column;
    } else if (at > column) {
      fputc(' ', out);
      at++;
    }
    fprintf(out, "%.*s", word, text);
    at += word;
    text += word;
    text += strspn(text, " ");
  }
  fputc('\n', out);
}

/* Prints a line for each blocked statement of a process; the first also names the process. */
static void print_waiter(const struct ts_waiter *w, const struct widths *widths,
                         const struct steps *steps) {
  const int indent = steps->number_width + 2;
  const int column = indent + widths->process + 2 + widths->position + 2;
  const uint32_t lines = w->n_blocked > 0 ? w->n_blocked : 1;
  for (uint32_t i = 0; i < lines; i++) {
    char position[WHY_TEXT], text[WHY_TEXT + 40] = "", need[WHY_TEXT] = "";
    const struct ts_position *at = i == 0 ? &w->position : &w->blocked[i].position;
    position_text(at, i == 0 ? label_of(w) : NULL, position, sizeof position);
    if (w->n_blocked > 0)
      need_text(&w->blocked[i], need, sizeof need);
    snprintf(text, sizeof text, "%s%s%s", i == 0 && w->is_at_end ? "at a valid end" : "",
             i == 0 && w->is_at_end && w->n_blocked > 0 ? "; " : "", need);
    fprintf(steps->out, "%*s%s%-*s%s  %s%-*s%s  ", indent, "",
            style_on(steps->color, STYLE_NAME), widths->process, i == 0 ? w->process : "",
            style_off(steps->color), style_on(steps->color, STYLE_DIM), widths->position,
            position, style_off(steps->color));
    print_wrapped(steps, *text == '\0' ? "has no statement left" : text, column);
  }
  if (w->n_more > 0)
    fprintf(steps->out, "%*sand %u more\n", column, "", w->n_more);
}

/* Prints the explanation in the layout of the steps, whose `previous` is now the last state. */
void why_print(const struct why *why, const struct steps *steps) {
  const int indent = steps->number_width + 2;
  if (why->values != NULL)
    fprintf(steps->out, "%*swhere %s\n", steps->number_width + 4, "", why->values);
  cycle_print(&why->cycle, steps);
  if (!why->is_stuck)
    return;
  fprintf(steps->out, "\n%*s%snobody can move%s in this state:\n", indent, "",
          style_on(steps->color, STYLE_BAD), style_off(steps->color));
  steps_state(steps, steps->previous, false);
  const struct widths widths = measure(why);
  if (why->waiters.n > 0)
    fputc('\n', steps->out);
  for (uint32_t i = 0; i < why->waiters.n; i++)
    print_waiter(&why->waiters.at[i], &widths, steps);
}

/* ---- JSON ---- */

static void write_position(struct json *json, const struct ts_position *position) {
  json_string(json, "file", position->file);
  if (position->file == NULL) {
    json_null(json, "line");
    json_null(json, "column");
    return;
  }
  json_unsigned(json, "line", position->line);
  json_unsigned(json, "column", position->column);
}

void why_write_json(const struct why *why, struct json *json) {
  if (why == NULL || !why->is_stuck) {
    json_null(json, "stuck");
    return;
  }
  json_array(json, "stuck", false);
  for (uint32_t i = 0; i < why->waiters.n; i++) {
    const struct ts_waiter *w = &why->waiters.at[i];
    json_object(json, NULL, false);
    json_string(json, "process", *w->process == '\0' ? NULL : w->process);
    write_position(json, &w->position);
    json_string(json, "label", label_of(w));
    json_bool(json, "valid_end", w->is_at_end);
    json_array(json, "waits", false);
    for (uint32_t k = 0; k < w->n_blocked; k++) {
      json_object(json, NULL, true);
      json_string(json, "statement", w->blocked[k].statement);
      write_position(json, &w->blocked[k].position);
      json_string(json, "needs", w->blocked[k].reason);
      json_close_object(json);
    }
    json_close_array(json);
    json_unsigned(json, "left_out", w->n_more);
    json_close_object(json);
  }
  json_close_array(json);
}
