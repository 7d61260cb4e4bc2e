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

const struct outcome *unreached_source(const struct outcome *run) {
  const struct outcome_refinement *r = run->refinement;
  return r != NULL && r->safety != NULL && run->verdict == OUTCOME_VERIFIED ? r->safety : run;
}

enum location_state {
  NOT_REACHED,
  REACHED,
  ENTRY /* not reached, and a stretch of unreached statements begins here */
};

struct scratch {
  struct item *item;
  uint8_t *location; /* by control location: enum location_state */
  size_t item_bytes;
};

static void scratch_free(const struct outcome *run, struct scratch *w) {
  struct budget *budget = run->result->budget;
  if (w->item != NULL)
    budget_free(budget, BUDGET_OTHER, w->item, w->item_bytes);
  if (w->location != NULL)
    budget_free(budget, BUDGET_OTHER, w->location,
                ts_notes(run->shape)->n_locations + (size_t)1);
}

static bool scratch_alloc(const struct outcome *run, struct scratch *w) {
  struct budget *budget = run->result->budget;
  w->item_bytes = ts_notes(run->shape)->n_statements * sizeof(struct item);
  w->item = budget_alloc(budget, BUDGET_OTHER, w->item_bytes);
  w->location =
      budget_alloc(budget, BUDGET_OTHER, ts_notes(run->shape)->n_locations + (size_t)1);
  if (w->item != NULL && w->location != NULL)
    return true;
  scratch_free(run, w);
  return false;
}

/* Marks the locations that were reached. `starts` is the first location of a process that the
 * statement starts. */
static void mark_locations(const struct outcome *run, uint8_t *location) {
  const struct ts_shape *shape = run->shape;
  memset(location, NOT_REACHED, ts_notes(shape)->n_locations);
  for (uint32_t i = 0; i < ts_notes(shape)->n_statements; i++) {
    const struct ts_statement *s = &ts_notes(shape)->statement[i];
    bool done = run->result->reached[i] != 0;
    if (s->from == TS_NONE)
      continue;
    if (done || s->is_initial)
      location[s->from] = REACHED;
    if (done)
      location[s->to] = REACHED;
    if (done && s->starts != TS_NONE)
      location[s->starts] = REACHED;
  }
}

static bool mark_entry(uint8_t *location, uint32_t at) {
  if (at == TS_NONE || location[at] != NOT_REACHED)
    return false;
  location[at] = ENTRY;
  return true;
}

/* A stretch begins after a statement that was never possible, or at the beginning of a process
 * that was never started. Trivial statements are passed over. */
static void mark_entries(const struct ts_notes *notes, uint8_t *location) {
  for (bool has_changed = true; has_changed;) {
    has_changed = false;
    for (uint32_t i = 0; i < notes->n_statements; i++) {
      const struct ts_statement *s = &notes->statement[i];
      if (s->from == TS_NONE || s->is_end)
        continue;
      if (s->is_first)
        has_changed |= mark_entry(location, s->from);
      if (location[s->from] == REACHED || (location[s->from] == ENTRY && s->is_trivial))
        has_changed |= mark_entry(location, s->to);
    }
  }
}

static bool is_location_reached(const struct scratch *w, uint32_t location) {
  return location != TS_NONE && w->location[location] == REACHED;
}

/* True if an unreached statement is the first of a stretch. Of the options at one location,
 * only the first is. `previous` is the last unreached statement of the process before it, or
 * NULL. Statements without a location are those to which no edge leads. */
static bool take_entry(struct scratch *w, const struct ts_statement *s,
                       const struct ts_statement *previous) {
  if (s->from == TS_NONE)
    return previous == NULL || previous->from != TS_NONE;
  const bool is_entry = w->location[s->from] == ENTRY;
  w->location[s->from] = NOT_REACHED;
  return is_entry;
}

bool unreached_each(const struct outcome *run, enum unreached_kind kind,
                    void (*visit)(void *context, const struct ts_statement *), void *context) {
  const struct ts_shape *shape = run->shape;
  struct scratch w;
  uint32_t n = 0;
  if (!scratch_alloc(run, &w))
    return false;
  const struct ts_statement *previous = NULL;
  mark_locations(run, w.location);
  if (kind == UNREACHED_FIRST)
    mark_entries(ts_notes(shape), w.location);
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
    const struct ts_statement *s = w.item[i].statement;
    if (kind == UNREACHED_NEVER_POSSIBLE ? !arrived || executed || s->is_end : arrived)
      continue;
    if (previous != NULL && strcmp(previous->process, s->process) != 0)
      previous = NULL;
    if (kind != UNREACHED_FIRST || take_entry(&w, s, previous))
      visit(context, s);
    previous = s;
  }
  scratch_free(run, &w);
  return true;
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
  run = unreached_source(run);
  write_list(json, run, "unreached", UNREACHED);
  write_list(json, run, "never_possible", UNREACHED_NEVER_POSSIBLE);
  json_put_bool(json, "unreached_incomplete",
                unreached_is_known(run) && run->may_omit_unreached);
}
