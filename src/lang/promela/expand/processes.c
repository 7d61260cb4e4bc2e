/* processes.c - proctypes, claims and `initially`. See writer.h.
 *
 * With `initially`, only process 0 is active. In one atomic sequence it runs `initially`, sets
 * its own locals, and starts the other processes in the order of their pids. The state before
 * that is the only additional one. A never claim spends one more step on it.
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/evaluate.h"

#include <string.h>

/* ---- locals ---- */

/* Lowering adds the counter of a loop over a channel, which Spin does too. */
static bool is_written(const struct promela_variable *v) {
  return !v->is_parameter && strcmp(v->name, "for") != 0;
}

/* True if the value of a local at the start of its process may depend on `initially`. */
static bool depends_on_state(const struct promela_variable *v) {
  int32_t value;
  return is_written(v) && v->initial != NULL && v->type.base != PROMELA_STRUCT &&
         expand_is_set_at_start(v) && !promela_evaluate(v->initial, 0, &value);
}

static void declare_locals(struct expand_writer *w, const struct promela_proctype *p,
                           bool runs_setup) {
  for (uint32_t i = 0; i < p->variables.n; i++) {
    const struct promela_variable *v = p->variables.at[i];
    if (is_written(v))
      expand_line(w, "%s;",
                  expand_declaration(
                      w, v, expand_is_set_at_start(v) && !(runs_setup && depends_on_state(v))));
    if (w->ready != NULL && depends_on_state(v) &&
        (p->kind == PROMELA_NEVER || (runs_setup && p->exclusive.n > 0)))
      expand_refuse(w, v->span, "this initial value together with 'initially'",
                    "assign it in the first statement");
  }
}

/* A receive from an unordered channel is written with sends. */
static void declare_exclusive(struct expand_writer *w, const struct promela_proctype *p) {
  for (uint32_t i = 0; i < p->exclusive.n; i++) {
    const struct promela_stmt *stmt = p->exclusive.at[i];
    for (uint32_t k = 0; k < stmt->arguments.n && strcmp(stmt->text, "xs") == 0; k++)
      if (expand_channel_of(w, stmt->arguments.at[k], NULL).unordered != NULL)
        expand_refuse(w, stmt->span, "'xs' on an unordered channel", "remove it");
    expand_line(w, "%s %s;", stmt->text, expand_list(w, &stmt->arguments));
  }
}

/* ---- initially ---- */

static const char *name_of(struct expand_writer *w, const struct promela_proctype *p) {
  return p->kind == PROMELA_INIT ? w->init_names[p->index] : p->name;
}

static void start_instances(struct expand_writer *w, const struct promela_proctype *p) {
  const char *zeros = "";
  for (uint32_t i = 0; p->n_active > 0 && i < p->n_parameters; i++) {
    const struct promela_variable *v = p->variables.at[i];
    if (v->type.base == PROMELA_STRUCT || v->type.base == PROMELA_CHAN)
      expand_refuse(w, v->span, "this parameter of an active process together with 'initially'",
                    "make it a local variable");
    zeros = expand_join(w, zeros, ", ", "0");
  }
  for (uint32_t i = p == w->first; i < p->n_active; i++)
    expand_line(w, "run %s(%s);", name_of(w, p), zeros);
}

/* A trace, xr or xs would take the messages of `initially` for those of process 0. */
static void check_setup(struct expand_writer *w) {
  const struct promela_model *m = w->model;
  for (uint32_t i = 0; i < m->proctypes.n && w->has_sent; i++) {
    const struct promela_proctype *p = m->proctypes.at[i];
    if (p->kind >= PROMELA_TRACE || p->exclusive.n > 0)
      expand_refuse(w, p->exclusive.n > 0 ? p->exclusive.at[0]->span : p->span,
                    "this together with the messages of 'initially'",
                    "send them from a process");
  }
  if (m->uses_priority || w->first->deterministic)
    expand_refuse(w, m->uses_priority ? m->priority_use : w->first->span,
                  m->uses_priority ? "priorities together with 'initially'"
                                   : "'initially' in front of a D_proctype",
                  "choose the values in the first step of a process instead");
}

static void write_setup(struct expand_writer *w) {
  const struct promela_proctype *setup = w->model->initially, *first = w->first;
  expand_begin(w, "atomic /* initially */");
  w->has_sent = false;
  if (expand_statements(w, &setup->body))
    expand_put(w, ";");
  check_setup(w);
  for (uint32_t i = 0; i < setup->variables.n; i++)
    if (strcmp(setup->variables.at[i]->name, "for") != 0)
      expand_line(w, "%s;", expand_assignments(w, setup->variables.at[i], false));
  for (uint32_t i = 0; i < first->variables.n; i++)
    if (depends_on_state(first->variables.at[i]))
      expand_line(w, "%s;", expand_assignments(w, first->variables.at[i], true));
  for (uint32_t i = 0; i < w->model->proctypes.n; i++)
    start_instances(w, w->model->proctypes.at[i]);
  expand_line(w, "%s = true", w->ready);
  expand_end(w);
}

/* ---- proctypes ---- */

static const char *head_of(struct expand_writer *w, const struct promela_proctype *p,
                           bool runs_setup) {
  const uint32_t n_active = w->ready == NULL ? p->n_active : runs_setup;
  const char *parameters = "", *head = "init";
  if (p->kind >= PROMELA_TRACE)
    return p->kind == PROMELA_TRACE ? "trace" : "notrace";
  if (p->kind == PROMELA_NEVER)
    return EXPAND_TEXT(w, "never %s", p->name);
  for (uint32_t i = 0; i < p->n_parameters; i++)
    parameters =
        expand_join(w, parameters, "; ", expand_declaration(w, p->variables.at[i], false));
  if (p->kind != PROMELA_INIT || n_active == 0)
    head = EXPAND_TEXT(w, "%s%sproctype %s(%s)",
                       n_active == 0   ? ""
                       : n_active == 1 ? "active "
                                       : EXPAND_TEXT(w, "active [%u] ", n_active),
                       p->deterministic ? "D_" : "",
                       runs_setup && w->first_copy != NULL ? w->first_copy : name_of(w, p),
                       parameters);
  if (p->priority != NULL)
    head = EXPAND_TEXT(w, "%s priority %d", head, p->priority->value);
  if (p->provided != NULL)
    head = EXPAND_TEXT(w, "%s provided (%s%s)", head,
                       runs_setup ? EXPAND_TEXT(w, "!%s || ", w->ready) : "",
                       expand_condition(w, p->provided));
  return head;
}

/* The statements come first, since they may need further locals. */
static const char *body_of(struct expand_writer *w, const struct promela_proctype *p,
                           bool runs_setup) {
  struct expand_buffer body = {0}, *out = w->out;
  w->out = &body;
  w->depth = 2;
  if (runs_setup)
    write_setup(w);
  else if (w->ready != NULL && p->kind == PROMELA_NEVER)
    expand_line(w, "!%s", w->ready);
  expand_put(w, body.n > 0 ? ";" : "");
  w->follows_loop = false;
  if (!expand_statements(w, &p->body) && p->variables.n == 0)
    expand_helper(w, true, "bit", "unused", ""); /* a body cannot be empty */
  w->depth = 0;
  w->out = out;
  return expand_contents(w, &body);
}

static void write_proctype(struct expand_writer *w, const struct promela_proctype *p,
                           bool runs_setup) {
  w->proctype = p;
  w->local_helpers = (struct expand_names){0};
  w->added_locals.n = 0;
  const char *body = body_of(w, p, runs_setup);
  expand_put(w, "\n");
  expand_begin(w, head_of(w, p, runs_setup));
  declare_locals(w, p, runs_setup);
  if (runs_setup)
    declare_locals(w, w->model->initially, true);
  expand_put(w, expand_contents(w, &w->added_locals));
  declare_exclusive(w, p);
  expand_put(w, body);
  expand_end(w);
  w->proctype = NULL;
}

void expand_plan_setup(struct expand_writer *w) {
  const struct promela_model *m = w->model;
  if (m->initially == NULL)
    return;
  w->ready = expand_helper(w, false, "bool", "initialised", "");
  w->init_names = ARENA_ARRAY(w->arena, m->proctypes.n, const char *);
  for (uint32_t i = m->proctypes.n; i-- > 0;) {
    if (m->proctypes.at[i]->n_active > 0)
      w->first = m->proctypes.at[i];
    if (m->proctypes.at[i]->kind == PROMELA_INIT)
      w->init_names[i] = expand_fresh(w, "init_process");
  }
  if (w->first->n_active > 1 || w->first->is_run)
    w->first_copy = expand_fresh(w, EXPAND_TEXT(w, "%s_0", w->first->name));
}

void expand_processes(struct expand_writer *w) {
  for (uint32_t i = 0; i < w->model->proctypes.n; i++) {
    const struct promela_proctype *p = w->model->proctypes.at[i];
    if (p != w->first || w->first_copy != NULL)
      write_proctype(w, p, false);
    if (w->model->initially != NULL && p == w->first)
      write_proctype(w, p, true);
  }
}
