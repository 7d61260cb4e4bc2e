/* dispatch.c - emits n_compiled() and list_compiled(), the entry points that call the functions
 * of the actions (predecessors.c).
 *
 * --forget pseudo-root needs predecessors: it deletes a state once all transitions into it have
 * been fired.
 *
 * This generated C code counts and lists the predecessors of a state. It has a function for
 * each compiled action, that is, each edge of a process or rendezvous.
 *
 * Counting selects actions by the target location of their first process. For listing, the
 * caller names the action.
 *
 * `b` is the generator's state, and b->lists selects listing instead of counting. u->compiled
 * marks the actions that have a function; an interpreter handles the others. While a DVE
 * process is at a *committed* location, only processes at such locations may move.
 */
#include "native/emit/backward/predecessors.h"

#include <stdio.h>

/* Emits the start of either entry point, in which `s` is the state and `n` the result. The
 * callback in `to` receives each listed predecessor. b->e is the output, and `depth` its
 * indentation. After emit_begin_event(), no variable counts as written, so pred_cell_of() gives
 * C code (in its member `at`) that reads a slot, one number of the state, from `s`. */
void pred_head(struct pred_gen *b) {
  struct emit *e = b->e;
  if (b->lists)
    emit_line(e, "\nstatic uint32_t list_compiled(const uint8_t *s, uint32_t action, const "
                 "struct ts_lister *to) {");
  else
    emit_line(e, "\nstatic uint32_t n_compiled(const struct ts *ts, const uint8_t *s, uint32_t "
                 "length) {");
  e->depth = 1;
  emit_begin_event(e);
  emit_line(e, "uint64_t n = 0;");
}

/* Emits its end. The result TS_NONE means that the code gave up. */
void pred_tail(struct pred_gen *b) {
  emit_line(b->e, "return n < TS_NONE ? (uint32_t)n : TS_NONE;");
  b->e->depth = 0;
  emit_line(b->e, "}");
}

/* The statement that calls an action's function. before_N() returns a count, and rows_N()
 * returns 0, or TS_NONE if the listing must stop. */
struct pred_text pred_call(const struct pred_gen *b, uint32_t number) {
  struct pred_text text;
  snprintf(text.at, sizeof text.at,
           b->lists ? "n = n ? n : rows_%u(s, to);" : "n += before_%u(s);", number);
  return text;
}

/* ---- models without instances ---- */

/* These have a fixed set of processes (DVE); instances.c handles Promela, where they start and
 * end. `u` describes the model and its actions. An action has one move, a process with its
 * edge, or two for a rendezvous. A process with `is_property` is the property automaton, which
 * is not part of the system and is skipped.
 */

static bool is_committed(const struct ir_process *p, uint32_t location) {
  return p->location[location].flags & IR_COMMITTED;
}

/* Emits code that counts the processes at committed locations. False if the model has no such
 * location. */
static bool count_committed(struct pred_gen *b) {
  const struct ir_model *m = b->u->model;
  bool any = false;
  for (uint32_t p = 0; p < m->n_processes; p++) {
    const struct ir_process *process = m->process[p];
    for (uint32_t l = 0; !process->is_property && l < process->n_locations; l++) {
      if (!is_committed(process, l))
        continue;
      if (!any)
        emit_line(b->e, "uint32_t committed = 0;");
      any = true;
      emit_line(b->e, "committed += %s == %u;", pred_cell_of(b, process->location_slot).at, l);
    }
  }
  return any;
}

/* Emits a call to the action's function, guarded by tests that the other processes allow it as
 * the last step. The receiver of a rendezvous must be at its target. If the action starts at a
 * location that is not committed, no other process may be at a committed one. The generated
 * `committed` must then equal n, the share of the action's own processes. A rendezvous needs
 * both sources committed or neither. */
static void call(struct pred_gen *b, uint32_t action, bool committed) {
  const struct ir_action *a = &b->u->actions->at[action];
  uint32_t n = 0;
  char other[96] = "", alone[48] = "";
  for (uint32_t i = 0; i < a->n_moves; i++)
    n += is_committed(a->move[i].process, a->move[i].edge->to);
  if (a->n_moves == 2)
    snprintf(other, sizeof other, "if (%.48s == %u) ",
             pred_cell_of(b, a->move[1].process->location_slot).at, a->move[1].edge->to);
  if (committed && !is_committed(a->move->process, a->move->edge->from)) {
    if (a->n_moves == 2 && is_committed(a->move[1].process, a->move[1].edge->from))
      return;
    snprintf(alone, sizeof alone, "if (committed == %u) ", n);
  }
  emit_line(b->e, "%s%s%s", other, alone, pred_call(b, action).at);
}

/* Emits the calls for the actions that lead to the present location of p. u->order lists the
 * actions by process and target location, and u->start delimits these groups. Those of p begin
 * at u->first[p->index], one for each location. */
static void print_process(struct pred_gen *b, const struct ir_process *p, bool committed) {
  const struct undo *u = b->u;
  const uint32_t *start = &u->start[u->first[p->index]];
  emit_line(b->e, "switch (%s) {", pred_cell_of(b, p->location_slot).at);
  for (uint32_t l = 0; l < p->n_locations; l++) {
    bool any = false;
    for (uint32_t i = start[l]; i < start[l + 1]; i++) {
      if (!u->compiled[u->order[i]])
        continue;
      if (!any)
        emit_line(b->e, "case %u:", l);
      any = true;
      b->e->depth++;
      call(b, u->order[i], committed);
      b->e->depth--;
    }
    if (any)
      emit_line(b->e, "  break;");
  }
  emit_line(b->e, "}");
}

/* Emits list_compiled(). */
static void print_lists(struct pred_gen *b) {
  b->lists = true;
  pred_head(b);
  const bool committed = count_committed(b);
  emit_line(b->e, "switch (action) {");
  for (uint32_t i = 0; i < b->u->actions->n; i++)
    if (b->u->compiled[i]) {
      emit_line(b->e, "case %u:", i);
      call(b, i, committed);
      emit_line(b->e, "break;");
    }
  emit_line(b->e, "}");
  pred_tail(b);
}

/* Emits the functions of all actions and the entry points, for a fixed set of processes (DVE).
 * pred_print() emits the functions of one action from u->steps[i], the list of its elementary
 * steps, and is false if it cannot. u->lists says that the search wants lists as well as
 * counts. */
void emit_predecessors(struct emit *e, struct undo *u) {
  const struct ir_model *m = u->model;
  struct pred_gen b = pred_open_model(e, u);
  for (uint32_t i = 0; i < u->actions->n; i++)
    u->compiled[i] = pred_print(&b, &u->actions->at[i], &u->steps[i], i, i);
  pred_head(&b);
  const bool committed = count_committed(&b);
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (!m->process[p]->is_property)
      print_process(&b, m->process[p], committed);
  pred_tail(&b);
  if (u->lists)
    print_lists(&b);
}
