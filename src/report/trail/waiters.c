/* waiters.c - blocked processes and what they wait for, as text and as JSON.
 *
 * A waiter is a process in a deadlock, or one that is blocked throughout a cycle. A need is one
 * of its `blocked` entries.
 */
#include "report/trail/waiters.h"

#include "report/format/style.h"
#include "ts/describe/value.h"

#include <string.h>

#define WAITERS_TEXT 700u /* longest text about one process; more is cut */

/* ---- text ---- */

/* True if the statement need not be printed: it is empty, is not to blame, or contains the
 * condition that the explanation quotes. */
static bool is_redundant(const struct ts_blocked *need) {
  const char *end = strstr(need->reason, ", is ");
  if (end == NULL)
    end = strstr(need->reason, ", with ");
  const size_t n = end == NULL ? strlen(need->reason) : (size_t)(end - need->reason);
  char condition[WAITERS_TEXT];
  snprintf(condition, sizeof condition, "%.*s", (int)n, need->reason);
  return *need->statement == '\0' || strncmp(need->reason, "provided ", 9) == 0 ||
         (n > 0 && strstr(need->statement, condition) != NULL);
}

static void need_text(const struct ts_blocked *need, char *text, size_t size) {
  const bool redundant = is_redundant(need);
  if (*need->reason == '\0')
    snprintf(text, size, "%s", need->statement);
  else
    snprintf(text, size, "%s%sneeds %s", redundant ? "" : need->statement,
             redundant ? "" : "  ", need->reason);
}

static void position_text(const struct steps *steps, const struct ts_position *position,
                          const char *label, char *text, size_t size) {
  if (position->file == NULL)
    snprintf(text, size, "%s%s%s", label == NULL ? "" : "(", label == NULL ? "" : label,
             label == NULL ? "" : ")");
  else
    snprintf(text, size, "%s:%u%s%s%s", steps_file(steps, position->file), position->line,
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

static struct widths measure(const struct ts_waiters *waiters, const struct steps *steps) {
  struct widths widths = {0, 0};
  char text[WAITERS_TEXT];
  for (uint32_t i = 0; i < waiters->n; i++) {
    const struct ts_waiter *w = &waiters->at[i];
    position_text(steps, &w->position, w->has_ended ? NULL : w->label, text, sizeof text);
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
    char position[WAITERS_TEXT], text[WAITERS_TEXT + 40] = "", need[WAITERS_TEXT] = "";
    const struct ts_position *at = i == 0 ? &w->position : &w->blocked[i].position;
    position_text(steps, at, i == 0 && !w->has_ended ? w->label : NULL, position,
                  sizeof position);
    if (w->n_blocked > 0)
      need_text(&w->blocked[i], need, sizeof need);
    snprintf(text, sizeof text, "%s%s%s", i == 0 && w->is_at_end ? "at a valid end" : "",
             i == 0 && w->is_at_end && w->n_blocked > 0 ? "; " : "", need);
    fprintf(steps->out, "%*s%s%-*s%s  %s%-*s%s  ", indent, "",
            style_on(steps->color, STYLE_NAME), widths->process, i == 0 ? w->process : "",
            style_off(steps->color), style_on(steps->color, STYLE_DIM), widths->position,
            position, style_off(steps->color));
    print_wrapped(steps,
                  w->has_ended    ? VALUE_ENDED
                  : *text == '\0' ? "has no statement left"
                                  : text,
                  column);
    if (i < w->n_blocked && (i + 1 == lines || w->blocked[i + 1].call != w->blocked[i].call))
      steps_print_calls(w->blocked[i].call, indent + widths->process + 2, steps->out);
  }
  if (w->n_more > 0)
    fprintf(steps->out, "%*sand %u more\n", column, "", w->n_more);
}

void waiters_print(const struct ts_waiters *waiters, const struct steps *steps) {
  const struct widths widths = measure(waiters, steps);
  for (uint32_t i = 0; i < waiters->n; i++)
    print_waiter(&waiters->at[i], &widths, steps);
}

/* ---- JSON ---- */

static void write_position(struct json *json, const struct ts_position *position) {
  steps_write_position(json, position);
  if (position->file == NULL)
    json_put_null(json, "column");
  else
    json_put_unsigned(json, "column", position->column);
}

void waiters_write_json(const struct ts_waiters *waiters, struct json *json, const char *key) {
  json_open_array(json, key, false);
  for (uint32_t i = 0; i < waiters->n; i++) {
    const struct ts_waiter *w = &waiters->at[i];
    json_open_object(json, NULL, false);
    json_put_string(json, "process", *w->process == '\0' ? NULL : w->process);
    write_position(json, &w->position);
    json_put_string(json, "label", w->label);
    json_put_bool(json, "valid_end", w->is_at_end);
    json_put_bool(json, "ended", w->has_ended);
    json_open_array(json, "waits", false);
    for (uint32_t k = 0; k < w->n_blocked; k++) {
      json_open_object(json, NULL, true);
      json_put_string(json, "statement", w->blocked[k].statement);
      write_position(json, &w->blocked[k].position);
      json_put_string(json, "needs", w->blocked[k].reason);
      steps_write_calls(json, w->blocked[k].call);
      json_close_object(json);
    }
    json_close_array(json);
    json_put_unsigned(json, "left_out", w->n_more);
    json_close_object(json);
  }
  json_close_array(json);
}
