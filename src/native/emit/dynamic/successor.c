/* successor.c - prints the code that builds the successor of an executable step.
 *
 * A *plain* step leads to a stored state. A step that keeps control or enters a d_step is
 * executed on a stack of rows, and sequence.inc continues from there.
 *
 * The system compiler's time grows with the code of each step, so all that steps have in common
 * is in functions: new_row() for a plain step, and enter() and leave() for the others.
 */
#include "native/emit/dynamic/step.h"

#include "ir/embedded.h"

#include <stdio.h>

/* ---- what an edge changes ---- */

static bool has_effect(const struct ir_edge *e, enum ir_effect_kind kind) {
  for (uint32_t i = 0; i < e->n_effects; i++)
    if (e->effect[i].kind == kind)
      return true;
  return false;
}

/* Records whether a target is global or local. Other components are added at run time. */
static void target_mask(const struct ir_expr *t, bool *globals, bool *own) {
  if (!t || (t->kind != IR_VARIABLE && t->kind != IR_ELEMENT))
    return;
  if (t->variable->owner)
    *own = true;
  else
    *globals = true;
}

/* Like target_mask(), for embedded C. Tracked memory counts as global. */
static void c_code_mask(const struct emit *e, const struct ir_fragment *fragment, bool *globals,
                        bool *own) {
  for (uint32_t i = 0; i < fragment->n_views; i++)
    *(fragment->view[i]->variable->owner ? own : globals) = true;
  for (uint32_t i = 0; i < e->model->embedded->c_states.n; i++)
    *globals |= e->model->embedded->c_states.at[i].address != NULL;
}

enum { CHANGES_GLOBALS = 1, CHANGES_OWN = 2 };

static unsigned changes_of(const struct emit *e, const struct ir_edge *edge) {
  bool globals = e->model->uses_last, own = edge->from != edge->to;
  if (edge->flags & IR_ENDS || has_effect(edge, IR_RUN))
    globals |= e->model->live_varies;
  own |= (edge->flags & IR_ENDS) != 0;
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    target_mask(edge->effect[i].target, &globals, &own);
    if (edge->effect[i].kind == IR_C_CODE)
      c_code_mask(e, edge->effect[i].fragment, &globals, &own);
    const struct ir_process *p = edge->effect[i].process;
    for (uint32_t k = 0; edge->effect[i].kind == IR_RUN && k < p->n_starts; k++)
      if (p->start[k].kind == IR_C_CODE)
        c_code_mask(e, p->start[k].fragment, &globals, &own);
  }
  if (edge->operation && !edge->operation->is_send)
    for (uint32_t i = 0; i < edge->operation->n_values; i++)
      target_mask(edge->operation->value[i], &globals, &own);
  return (globals ? CHANGES_GLOBALS : 0u) | (own ? CHANGES_OWN : 0u);
}

const char *emit_mask_text(const struct emit *e, const struct ir_edge *edge) {
  static const char *const text[] = {"0", "1", "BIT(FIRST_SLOT + self)",
                                     "BIT(FIRST_SLOT + self) | 1"};
  return text[changes_of(e, edge)];
}

bool emit_changes_globals(const struct emit *e, const struct ir_edge *edge) {
  return (changes_of(e, edge) & CHANGES_GLOBALS) != 0;
}

/* ---- escapes from checks that fail ---- */

/* The escape that reports a model error and skips the rest of the step. */
static void escape_row(struct emit_context *in, const struct emit_step *s) {
  char head[64], tail[48];
  snprintf(head, sizeof head, "n = failed(run, n, act + %uu, ", s->number);
  snprintf(tail, sizeof tail, "); goto afterL%u;", s->label);
  emit_escape(in, EMIT_FAILED, head, tail);
}

/* Likewise, for a step that is not plain. */
static void escape_run(struct emit_context *in, const struct emit_step *s) {
  char tail[48];
  snprintf(tail, sizeof tail, "); goto afterL%u;", s->label);
  if (s->is_final)
    emit_escape(in, 0, "return abandon(run, n, ", ");");
  else
    emit_escape(in, 0, "n = abandon(run, n, ", tail);
}

/* ---- the row ---- */

/* Prints the removal of a process that ends. Its data, at offset `at`, is zeroed, and the state
 * shrinks if the number of processes varies. */
static void clear_frame(struct emit *e, const struct ir_process *p) {
  emit_line(e, "memset(row + at, 0, %u);", p->frame_bytes);
  if (e->model->live_varies) {
    emit_line(e, "row[%u]--;", e->model->live_offset);
    emit_line(e, "length = slot_end[self] - slot_bytes[self];");
  }
}

void emit_change_row(struct emit *e, const struct emit_context *in, const struct emit_step *s) {
  const struct ir_edge *edge = s->edge;
  struct emit_context after = *in;
  after.now = "row";
  emit_line(e, "run->reached[%u] = 1;",
            e->numbering.statement[s->process->index] + (uint32_t)(edge - s->process->edge));
  if (s->mode == EMIT_PASSIVE)
    emit_line(e, "move_sender(run, row);");
  if (edge->flags & IR_ENDS) {
    clear_frame(e, s->process);
  } else {
    if (ir_moves_first(e->model))
      emit_move(e, &after, s->process, edge);
    if (edge->operation && s->mode == EMIT_PASSIVE)
      emit_rv_receive(e, &after, edge->operation);
    else if (edge->operation)
      emit_buffered_op(e, &after, edge->operation, s->ref, s->found);
    emit_effects(e, &after, edge);
    if (!ir_moves_first(e->model))
      emit_move(e, &after, s->process, edge);
  }
  /* A d_step is a single move, so _last is not updated inside it. */
  bool is_inside = (s->process->location[edge->to].flags & IR_IN_DSTEP) != 0;
  if (e->model->uses_last && !is_inside)
    emit_line(e, "row[%u] = (uint8_t)self;", e->model->last_offset);
}

/* Prints the changes of a step. Returns the position for the variables that they use. */
static size_t change_row(struct emit *e, const struct emit_context *in,
                         const struct emit_step *s) {
  const size_t begin = e->out->length;
  emit_begin_event(e);
  if (s->ref && s->mode == EMIT_ACTIVE)
    emit_line(e, "changed |= BIT(%s);", s->ref->component);
  emit_change_row(e, in, s);
  return begin;
}

static void plain_step(struct emit *e, const struct emit_context *in,
                       const struct emit_step *s) {
  emit_line(e, "if ((row = new_row(run, s, n, act + %uu, %s))) {", s->number,
            emit_mask_text(e, s->edge));
  e->depth++;
  struct emit_context row = *in;
  escape_row(&row, s);
  const size_t begin = change_row(e, &row, s);
  if (emit_declare(e, begin, "changed", "uint64_t changed = 0;"))
    emit_line(e, "run->edges[n].changed |= changed;");
  if (emit_declare(e, begin, "length", "uint32_t length = LENGTH_NOW;"))
    emit_line(e, "run->edges[n].length = length;");
  emit_line(e, "CLEAR(row);");
  emit_line(e, "n++;");
  if (emit_declare(e, begin, "broken", "uint32_t broken = TS_NONE;")) {
    e->helpers |= EMIT_BROKE;
    emit_line(e, "if (broken != TS_NONE) broke(run, n, broken);");
  }
  e->depth--;
  emit_line(e, "}");
}

/* Prints the changes of a step that is not plain, and adds their results to `run`. */
static void change_held(struct emit *e, const struct emit_context *in,
                        const struct emit_step *s) {
  const bool escaped = e->escaped;
  struct emit_context row = *in;
  escape_run(&row, s);
  const size_t begin = change_row(e, &row, s);
  if (s->is_final) /* its checks need no label */
    e->escaped = escaped;
  if (emit_declare(e, begin, "changed", "uint64_t changed = 0;"))
    emit_line(e, "run->changed |= changed;");
  if (emit_declare(e, begin, "length", "uint32_t length = run->grown;"))
    emit_line(e, "run->grown = length;");
  if (emit_declare(e, begin, "broken", "uint32_t broken = run->broken;"))
    emit_line(e, "run->broken = broken;");
  if (emit_changes_globals(e, s->edge))
    emit_line(e, "run->changed |= 1;");
}

/* What sequence.inc must check in the state after the step: whether it closes a loop
 * (CHECK_CYCLE, 1, and CHECK_LATER, 8), and whether another path has reached it (CHECK_JOIN, 2,
 * for --reduce join). */
static uint32_t checks_of(const struct emit_step *s) {
  return (s->cycle ? 1u : 0u) | (s->may_test_later ? 8u : 0u) | (s->joins ? 2u : 0u);
}

/* Prints the rest of the step's d_step, if any, and its end. At the label `moved`, the process
 * continues from location `here` if the step was executed in place. */
static void leave_step(struct emit *e, const struct emit_step *s, bool is_dstep) {
  const uint32_t checks = checks_of(s);
  const char *result = s->is_final ? "return" : "n =";
  if (is_dstep) {
    e->helpers |= EMIT_INNER;
    emit_line(e, "run->n_rows = n;");
    emit_line(e, "%s leave(run, n, self, inner_%u(run, row, at, act, self), %u);", result,
              s->process->index, checks);
  } else if (s->is_final && checks == 0) {
    emit_line(e, "here = %u;", s->edge->to);
    emit_line(e, "goto moved;");
  } else {
    emit_line(e, "%s leave(run, n, self, 1, %u);", result, checks);
  }
}

/* Prints a step that keeps control or enters a d_step. */
static void long_step(struct emit *e, const struct emit_context *in,
                      const struct emit_step *s) {
  const struct ir_edge *edge = s->edge;
  uint32_t fault = emit_number(e, edge, IR_SECOND_FAULT);
  const bool is_dstep = (s->process->location[edge->to].flags & IR_IN_DSTEP) != 0;
  emit_line(e, "%sn = enter%s(run, s, n, act + %uu, %uu);",
            s->is_final ? "if (!run->owns) " : "", is_dstep ? "_dstep" : "", s->number, fault);
  emit_line(e, "if ((row = run->row)) {");
  e->depth++;
  change_held(e, in, s);
  leave_step(e, s, is_dstep);
  e->depth--;
  emit_line(e, "}");
  if (s->is_final)
    emit_line(e, "return n;");
}

void emit_step_body(struct emit *e, const struct emit_context *in, const struct emit_step *s) {
  if (s->has_else)
    emit_line(e, "tried = 1;");
  if (s->has_escapes)
    emit_line(e, "group = %u;", s->edge->escape);
  emit_sole_step(e, in, s);
  if (atomic_is_held(s->process, s->edge))
    long_step(e, in, s);
  else
    plain_step(e, in, s);
}
