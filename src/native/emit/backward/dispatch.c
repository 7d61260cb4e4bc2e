/* dispatch.c - emits n_compiled() and list_compiled(), the entry points that call the functions
 * of the actions (predecessors.c).
 *
 * Counting selects actions by the target location of their first process. For listing, the
 * caller names the action.
 *
 * Actions that u->compiled does not mark are left to the interpreter.
 */
#include "native/emit/backward/predecessors.h"

#include <stdio.h>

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

void pred_tail(struct pred_gen *b) {
  emit_line(b->e, "return n < TS_NONE ? (uint32_t)n : TS_NONE;");
  b->e->depth = 0;
  emit_line(b->e, "}");
}

/* before_N() returns a count, and rows_N() returns 0, or TS_NONE if the listing must stop. */
struct pred_text pred_call(const struct pred_gen *b, uint32_t number) {
  struct pred_text text;
  snprintf(text.at, sizeof text.at,
           b->lists ? "n = n ? n : rows_%u(s, to);" : "n += before_%u(s);", number);
  return text;
}

/* ---- models without instances ---- */

/* The rest is for a fixed set of processes (DVE); instances.c handles Promela. */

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
    if (is_committed(a->move[i].process, a->move[i].edge->to))
      n++;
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

/* Emits the calls for the actions that lead to the present location of p. */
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
