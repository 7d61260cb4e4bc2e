/* unreached.c - the statements that no run ever reached, by proctype.
 *
 * The search records which edges were executed, and a location counts as reached if such an
 * edge starts or ends there. One statement may have several edges (an escape precedes each
 * statement of the sequence it guards), and is reached if any of them is. So edges are sorted
 * by proctype, position and text, and equal ones are treated together.
 *
 * This is the counterpart of pan's "unreached in proctype".
 */
#include "report/result/unreached.h"

#include "base/system/sort.h"

#include <string.h>

struct item {
  const struct ts_statement *statement;
  uint32_t number;
};

int unreached_compare(const struct ts_statement *s, const struct ts_statement *t) {
  int order = strcmp(s->process, t->process);
  if (order == 0 && s->position.file != NULL && t->position.file != NULL)
    order = strcmp(s->position.file, t->position.file);
  if (order == 0)
    order = s->position.line < t->position.line ? -1 : s->position.line > t->position.line;
  if (order == 0)
    order =
        s->position.column < t->position.column ? -1 : s->position.column > t->position.column;
  if (order == 0 && s->call != t->call)
    order = s->call_site.line != t->call_site.line
                ? (s->call_site.line < t->call_site.line ? -1 : 1)
                : ((uintptr_t)s->call < (uintptr_t)t->call ? -1 : 1);
  return order != 0 ? order : strcmp(s->text, t->text);
}

static int compare(const void *a, const void *b) {
  return unreached_compare(((const struct item *)a)->statement,
                           ((const struct item *)b)->statement);
}

/* An accepting cycle ends a search even with --keep-going. */
bool unreached_is_known(const struct outcome *run) {
  const struct search_result *r = run->result;
  return r != NULL && r->reached != NULL && r->guarantee == SEARCH_EXACT && !run->is_partial &&
         (r->error.kind == SEARCH_NO_ERROR ||
          (run->counted_all && run->shape->product_of == NULL));
}

struct scratch {
  struct item *item;
  uint8_t *location_reached; /* by control location: 1 if it was reached */
  size_t item_bytes;
};

static void scratch_free(const struct outcome *run, struct scratch *w) {
  struct budget *budget = run->result->budget;
  if (w->item != NULL)
    budget_free(budget, BUDGET_OTHER, w->item, w->item_bytes);
  if (w->location_reached != NULL)
    budget_free(budget, BUDGET_OTHER, w->location_reached,
                ts_notes(run->shape)->n_locations + (size_t)1);
}

static bool scratch_alloc(const struct outcome *run, struct scratch *w) {
  struct budget *budget = run->result->budget;
  w->item_bytes = ts_notes(run->shape)->n_statements * sizeof(struct item);
  w->item = budget_alloc(budget, BUDGET_OTHER, w->item_bytes);
  w->location_reached =
      budget_alloc(budget, BUDGET_OTHER, ts_notes(run->shape)->n_locations + (size_t)1);
  if (w->item != NULL && w->location_reached != NULL)
    return true;
  scratch_free(run, w);
  return false;
}

/* Marks the locations that were reached. `starts` is the first location of a process that the
 * statement starts. */
static void mark_locations(const struct outcome *run, uint8_t *location_reached) {
  const struct ts_shape *shape = run->shape;
  memset(location_reached, 0, ts_notes(shape)->n_locations);
  for (uint32_t i = 0; i < ts_notes(shape)->n_statements; i++) {
    const struct ts_statement *s = &ts_notes(shape)->statement[i];
    bool done = run->result->reached[i] != 0;
    if (s->from == TS_NONE)
      continue;
    if (done || s->is_initial)
      location_reached[s->from] = 1;
    if (done)
      location_reached[s->to] = 1;
    if (done && s->starts != TS_NONE)
      location_reached[s->starts] = 1;
  }
}

static bool is_location_reached(const struct scratch *w, uint32_t location) {
  return location != TS_NONE && w->location_reached[location] != 0;
}

bool unreached_each(const struct outcome *run, enum unreached_kind kind,
                    void (*visit)(void *context, const struct ts_statement *), void *context) {
  const struct ts_shape *shape = run->shape;
  struct scratch w;
  uint32_t n = 0;
  if (!scratch_alloc(run, &w))
    return false;
  mark_locations(run, w.location_reached);
  for (uint32_t i = 0; i < ts_notes(shape)->n_statements; i++) {
    const struct ts_statement *s = &ts_notes(shape)->statement[i];
    if (!s->is_trivial && s->position.file != NULL)
      w.item[n++] = (struct item){s, i};
  }
  sort_items(w.item, n, sizeof *w.item, compare);
  for (uint32_t i = 0, k; i < n; i = k) {
    bool executed = false, arrived = false;
    for (k = i; k < n && compare(&w.item[k], &w.item[i]) == 0; k++) {
      executed |= run->result->reached[w.item[k].number] != 0;
      arrived |= is_location_reached(&w, w.item[k].statement->from);
    }
    /* The end of a process may only be waiting for younger processes to terminate. */
    bool is_end = w.item[i].statement->is_end;
    if (kind == UNREACHED ? !arrived : arrived && !executed && !is_end)
      visit(context, w.item[i].statement);
  }
  scratch_free(run, &w);
  return true;
}

struct printer {
  const struct ts_notes *notes;
  FILE *out;
  const char *head;
  const char *process;
};

/* True for an end that no statement leads to, as in a process that loops forever. The text
 * report omits it. */
static bool is_idle_end(const struct ts_notes *notes, const struct ts_statement *s) {
  for (uint32_t i = 0; s->is_end && i < notes->n_statements; i++)
    if (notes->statement[i].to == s->from && !notes->statement[i].is_end)
      return false;
  return s->is_end && !s->is_initial;
}

void unreached_print_statement(const struct ts_statement *s, FILE *out) {
  fprintf(out, "  %s:%u  %s", s->position.file, s->position.line,
          s->is_end ? "the process ends" : s->text);
  if (s->call_site.file != NULL)
    fprintf(out, "  (called at line %u)", s->call_site.line);
  fputc('\n', out);
}

static void print_statement(void *context, const struct ts_statement *s) {
  struct printer *p = context;
  if (is_idle_end(p->notes, s))
    return;
  if (p->process == NULL || strcmp(p->process, s->process) != 0)
    fprintf(p->out, "%s%s in %s\n", p->process == NULL ? "\n" : "", p->head, s->process);
  p->process = s->process;
  unreached_print_statement(s, p->out);
}

bool outcome_print_unreached(const struct outcome *run, FILE *out) {
  if (!unreached_is_known(run))
    return false;
  struct printer unreached = {ts_notes(run->shape), out, "unreached", NULL};
  struct printer never = {ts_notes(run->shape), out, "never possible", NULL};
  unreached_each(run, UNREACHED, print_statement, &unreached);
  unreached_each(run, UNREACHED_NEVER_POSSIBLE, print_statement, &never);
  if (run->abstracted != NULL)
    fputs("\nunder abstraction, unreached statements and vacuous passes may go unnoticed\n",
          out);
  else if (run->may_omit_unreached)
    fputs(
        "\nunder symmetry, a statement counts as reached if its copy for another process is\n",
        out);
  return unreached.process != NULL || never.process != NULL || run->may_omit_unreached;
}

void unreached_write_statement(void *context, const struct ts_statement *s) {
  struct json *json = context;
  json_open_object(json, NULL, true);
  json_put_string(json, "process", s->process);
  json_put_string(json, "file", s->position.file);
  json_put_unsigned(json, "line", s->position.line);
  json_put_unsigned(json, "column", s->position.column);
  json_put_string(json, "text", s->text);
  if (s->call_site.file == NULL)
    json_put_null(json, "called");
  else
    json_put_unsigned(json, "called", s->call_site.line);
  json_close_object(json);
}

static void write_list(struct json *json, const struct outcome *run, const char *key,
                       enum unreached_kind kind) {
  if (!unreached_is_known(run)) {
    json_put_null(json, key);
    return;
  }
  json_open_array(json, key, false);
  unreached_each(run, kind, unreached_write_statement, json);
  json_close_array(json);
}

void unreached_write(struct json *json, const struct outcome *run) {
  write_list(json, run, "unreached", UNREACHED);
  write_list(json, run, "never_possible", UNREACHED_NEVER_POSSIBLE);
  json_put_bool(json, "unreached_incomplete",
                unreached_is_known(run) && run->may_omit_unreached);
}
