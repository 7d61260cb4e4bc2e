/* successor.c - prints the code that builds the successor of an executable step.
 *
 * A *plain* step leads to a stored state. A step that keeps control or enters a d_step is
 * executed on a stack of rows, and sequence.inc continues from there.
 *
 * In the generated code, WANTED() tests that the caller wants the action and has space for it,
 * and ADD_ROW() appends the row.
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

const char *emit_mask_text(const struct emit *e, const struct ir_edge *edge, char out[48]) {
  bool globals = e->model->uses_last, own = edge->from != edge->to;
  if (edge->flags & IR_ENDS || has_effect(edge, IR_RUN))
    globals |= e->model->live_varies;
  own |= (edge->flags & IR_ENDS) != 0;
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    target_mask(edge->effect[i].target, &globals, &own);
    if (edge->effect[i].kind == IR_C_CODE)
      c_code_mask(e, edge->effect[i].fragment, &globals, &own);
  }
  if (edge->operation && !edge->operation->is_send)
    for (uint32_t i = 0; i < edge->operation->n_values; i++)
      target_mask(edge->operation->value[i], &globals, &own);
  const char *mine = own ? "BIT(FIRST_SLOT + self)" : "";
  snprintf(out, 48, "%s%s%s", mine, own && globals ? " | " : "",
           globals ? "1"
           : own   ? ""
                   : "0");
  return out;
}

/* ---- escapes from checks that fail ---- */

/* The escape that reports a model error and skips the rest of the step. */
static void escape_row(struct emit_context *in, const struct emit_step *s) {
  char head[64], tail[48];
  snprintf(head, sizeof head, "n = failed(run, n, act + %uu, ", s->number);
  snprintf(tail, sizeof tail, "); goto afterL%u;", s->label);
  emit_escape(in, EMIT_FAILED, head, tail);
}

/* The escape inside an atomic sequence or d_step, which jumps to the end of long_step()'s
 * code. */
static void escape_run(struct emit_context *in, const struct emit_step *s, const char *head) {
  char tail[48];
  snprintf(tail, sizeof tail, "); goto endL%u;", s->label);
  emit_escape(in, 0, head, tail);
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
            e->statement[s->process->index] + (uint32_t)(edge - s->process->edge));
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

/* True if the step may raise a fault that has a successor, such as a failed assertion. */
static bool may_fault(const struct emit *e, const struct ir_edge *edge) {
  return has_effect(edge, IR_ASSERT) || has_effect(edge, IR_PRINT) ||
         (e->model->trace != NULL && edge->operation != NULL);
}

static void open_row(struct emit *e, const struct emit_step *s) {
  char mask[48];
  emit_begin_event(e);
  bool breaks = may_fault(e, s->edge) || emit_is_held(s->process, s->edge);
  emit_line(e, "uint32_t length = LENGTH_NOW%s;", breaks ? ", broken = TS_NONE" : "");
  emit_line(e, "uint64_t changed = %s;", emit_mask_text(e, s->edge, mask));
  if (s->ref && s->mode == EMIT_ACTIVE)
    emit_line(e, "changed |= BIT(%s);", s->ref->component);
}

static void plain_step(struct emit *e, const struct emit_context *in,
                       const struct emit_step *s) {
  emit_line(e, "if (WANTED(n, act + %uu)) {", s->number);
  e->depth++;
  emit_line(e, "uint8_t *const row = ROW(n);");
  open_row(e, s);
  emit_line(e, "COPY(row, s);");
  struct emit_context row = *in;
  escape_row(&row, s);
  emit_change_row(e, &row, s);
  emit_line(e, "CLEAR(row);");
  emit_line(e, "ADD_ROW(act + %uu, changed, length);", s->number);
  if (may_fault(e, s->edge)) {
    e->helpers |= EMIT_BROKE;
    emit_line(e, "if (broken != TS_NONE) broke(run, n, broken);");
  }
  e->depth--;
  emit_line(e, "}");
}

/* Prints the changes of a step that is not plain, and then the rest of its d_step. `how`
 * becomes 0 if that ends in a stored state, 1 if the process keeps control, and 2 after a model
 * error. */
static void change_held(struct emit *e, const struct emit_context *in,
                        const struct emit_step *s, bool dstep) {
  emit_line(e, "COPY(row, s);");
  emit_change_row(e, in, s);
  emit_line(e, "run->changed = changed;");
  emit_line(e, "run->grown = length;");
  emit_line(e, "run->broken = broken;");
  if (!dstep)
    return;
  emit_line(e, "run->n_rows = n;");
  emit_line(e, "const uint32_t how = inner_%u(run, row, at, act, self);", s->process->index);
}

/* What sequence.inc must check in the state after the step: whether it closes a loop
 * (CHECK_CYCLE, 1), and whether another path has reached it (CHECK_JOIN, 2, for --reduce
 * join). */
static uint32_t checks_of(struct emit *e, const struct emit_step *s) {
  e->helpers |= s->joins ? EMIT_JOINS : 0;
  return (s->cycle ? 1u : 0u) | (s->joins ? 2u : 0u);
}

/* Prints a step after which the process keeps control. begin() is true if the step opens the
 * sequence, passes() is true if its successors are needed, and proceed() explores the rest of
 * it. `fault` is raised if the stack is full. */
static void held_step(struct emit *e, const struct emit_context *in, const struct emit_step *s,
                      uint32_t fault) {
  emit_line(e, "const int32_t outer = begin(run, act + %uu);", s->number);
  emit_line(e, "if (passes(run)) {");
  e->depth++;
  emit_line(e, "uint8_t *const row = STACK(run->top);");
  open_row(e, s);
  struct emit_context row = *in;
  escape_run(&row, s, "n = stop(run, n, ");
  emit_check(e, &row, fault, "run->top >= HELD");
  change_held(e, &row, s, false);
  emit_line(e, "n = proceed(run, n, self, 1, %u);", checks_of(e, s));
}

/* Prints a step that enters a d_step. Usually no sequence is open, the event is wanted, and the
 * d_step ends in a stored state. The `quick` path then builds the row in the batch. */
static void dstep(struct emit *e, const struct emit_context *in, const struct emit_step *s,
                  uint32_t fault) {
  char head[64];
  e->helpers |= EMIT_INNER;
  emit_line(e, "const int32_t quick = n < run->limit || PASSES(n, act + %uu);", s->number);
  emit_line(e, "int32_t outer = quick ? 0 : begin(run, act + %uu);", s->number);
  emit_line(e, "if (quick || passes(run)) {");
  e->depth++;
  emit_line(e, "uint8_t *const row = quick ? ROW(n) : STACK(run->top);");
  open_row(e, s);
  snprintf(head, sizeof head, "n = fails(run, n, act + %uu, quick, ", s->number);
  struct emit_context row = *in;
  escape_run(&row, s, head);
  emit_check(e, &row, fault, "!quick && run->top >= HELD");
  change_held(e, &row, s, true);
  emit_line(e, "if (quick && how == 0) {");
  emit_line(e, "  CLEAR(row);");
  emit_line(e, "  ADD_ROW(act + %uu, run->changed, run->grown);", s->number);
  emit_line(e, "  if (run->broken != TS_NONE) broke(run, n, run->broken);");
  emit_line(e, "} else if (quick && how == 2) {");
  emit_line(e, "  n = failed(run, n, act + %uu, run->fault);", s->number);
  emit_line(e, "} else {");
  emit_line(e, "  if (quick) outer = hold(run, act + %uu, row);", s->number);
  emit_line(e, "  n = proceed(run, n, self, how, %u);", checks_of(e, s));
  emit_line(e, "}");
}

/* Prints a step that keeps control or enters a d_step. */
static void long_step(struct emit *e, const struct emit_context *in,
                      const struct emit_step *s) {
  const struct ir_edge *edge = s->edge;
  char message[120];
  snprintf(message, sizeof message,
           "the open choices of an atomic sequence exceed the limit of %u states",
           emit_held_rows(e));
  uint32_t fault = emit_fault(e, edge, EMIT_CONFLICT, edge->span, message);
  e->faults.at[fault].is_limit = true;
  e->helpers |= EMIT_RUNS;
  bool escaped = e->escaped; /* the checks below jump to their own label */
  emit_line(e, "{");
  e->depth++;
  emit_line(e, "const uint32_t before = n;");
  if (s->process->location[edge->to].flags & IR_IN_DSTEP)
    dstep(e, in, s, fault);
  else
    held_step(e, in, s, fault);
  e->depth--;
  emit_line(e, "}");
  emit_line(e, "endL%u:", s->label);
  emit_line(e, "if (outer) n = end(run, n, before);");
  e->depth--;
  emit_line(e, "}");
  e->escaped = escaped;
}

void emit_step_body(struct emit *e, const struct emit_context *in, const struct emit_step *s) {
  if (s->has_else)
    emit_line(e, "tried = 1;");
  if (s->has_escapes)
    emit_line(e, "group = %u;", s->edge->escape);
  emit_sole_step(e, in, s);
  if (emit_is_held(s->process, s->edge))
    long_step(e, in, s);
  else
    plain_step(e, in, s);
}
