/* start.c - prints process creation and the initial state for a model with instances.
 *
 * Each template has a function that initialises the frame of a new process. The initial state
 * is built by calling these functions for the initial processes.
 *
 * The frame is all zeros at first, so zero values need no code.
 */
#include "native/emit/emit.h"

#include "native/native.h"

#include <stdio.h>

/* Prints own_channels(), which returns the number of the first local channel of a process. */
static void own_channels(struct emit *e) {
  const struct ir_model *m = e->model;
  emit_line(e, "\nstatic uint32_t own_channels(const uint8_t *s, uint32_t self) {");
  emit_line(e, "  static const uint32_t made[] = {0");
  for (uint32_t p = 0; p < m->n_processes; p++)
    emit_line(e, "    , %u", m->process[p]->n_own_channels);
  emit_line(e, "  };");
  emit_line(e, "  uint32_t i, n = %u;", e->kinds->n_globals + 1);
  emit_line(e, "  for (i = 0; i < self; i++)");
  emit_line(e, "    n += made[template_of(s, (int32_t)i)];");
  emit_line(e, "  return n;\n}");
}

static void store_bytes(struct emit *e, uint32_t bytes, uint32_t offset, const char *value) {
  if (bytes == 1)
    emit_line(e, "row[at + %u] = (uint8_t)(%s);", offset, value);
  else
    emit_line(e, "%s(row, at + %u) = (%s)(%s);", bytes == 2 ? "U16" : "I32", offset,
              bytes == 2 ? "uint16_t" : "int32_t", value);
}

/* Prints the stores of a local variable's constant initial values. */
static void start_variable(struct emit *e, const struct ir_variable *v) {
  uint32_t bytes = ir_type_bytes(v->type);
  for (uint32_t k = 0; v->initial && !v->is_const && k < v->length; k++) {
    char value[24];
    if (!v->initial[k])
      continue;
    snprintf(value, sizeof value, "%d", (int)v->initial[k]);
    store_bytes(e, bytes, v->offset + k * bytes,
                v->initial[k] == INT32_MIN ? "-2147483647 - 1" : value);
  }
}

/* Prints the assignment of argument i to its parameter, truncated to the parameter's
 * type. */
static void start_parameter(struct emit *e, const struct emit_context *in,
                            const struct ir_variable *v, uint32_t i) {
  const size_t from = e->expr.length;
  if (v->is_const || !v->length)
    return;
  if (i < EMIT_MAX_ARGUMENTS)
    text_printf(&e->expr, "a%u", i);
  else
    text_printf(&e->expr, "more[%u]", i - EMIT_MAX_ARGUMENTS);
  emit_fit(e, in, from, ir_type_range(NULL), v->type, v);
  store_bytes(e, ir_type_bytes(v->type), v->offset, e->expr.failed ? "0" : e->expr.at + from);
  emit_drop(e, from);
}

/* Sets the variable (`handle`) of each local channel of a new process to the channel's
 * number. */
static void start_channels(struct emit *e, const struct ir_process *p) {
  const struct ir_model *m = e->model;
  bool any = false;
  for (uint32_t i = 0, k = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    if (c->owner != p)
      continue;
    if (!any)
      emit_line(e, "const uint32_t first = own_channels(row, self);");
    any = true;
    if (c->handle && !c->handle->is_const && c->handle->length) {
      char value[48];
      uint32_t bytes = ir_type_bytes(c->handle->type);
      snprintf(value, sizeof value, "first + %u", k);
      store_bytes(e, bytes, c->handle->offset + c->handle_element * bytes, value);
    }
    k++;
  }
}

/* Prints start_P(), which returns a fault or TS_NONE. It counts the process as live before it
 * evaluates the initialisers. The caller has set its priority. */
static void print_start(struct emit *e, const struct ir_process *p) {
  e->temps = 0;
  emit_line(e,
            "\nstatic uint32_t start_%u(struct run *const run, uint8_t *const row, const "
            "uint32_t at,\n                      const uint32_t self",
            p->index);
  for (uint32_t i = 0; i < p->n_parameters && i < EMIT_MAX_ARGUMENTS; i++)
    emit_line(e, "    , const int32_t a%u", i);
  if (p->n_parameters > EMIT_MAX_ARGUMENTS)
    emit_line(e, "    , const int32_t *const more");
  emit_line(e, ") {");
  e->depth = 1;
  size_t begin = e->out->length;
  struct emit_context in = emit_context("row", "row");
  emit_begin_event(e);
  emit_escape(&in, 0, "return ", ";");
  if (e->model->has_tags)
    emit_line(e, "if (!slot_template[self]) row[at] = %u;", p->index + 1);
  if (e->model->live_varies)
    emit_line(e, "row[%u] = (uint8_t)(self + 1);", e->model->live_offset);
  if (p->initial) {
    char value[24];
    snprintf(value, sizeof value, "%u", p->initial);
    store_bytes(e, p->location_bytes, p->location_offset, value);
  }
  for (uint32_t i = p->n_parameters; i < p->n_variables; i++)
    start_variable(e, p->variable[i]);
  for (uint32_t i = 0; i < p->n_parameters; i++)
    start_parameter(e, &in, p->variable[i], i);
  start_channels(e, p);
  emit_effect_list(e, &in, p->start, p->n_starts);
  emit_line(e, "return TS_NONE;");
  emit_declare(e, begin, "s", "const uint8_t *const s = row;");
  emit_declare(e, begin, "length", "uint32_t length = 0;");
  emit_declare(e, begin, "broken", "uint32_t broken = TS_NONE;");
  emit_declare(e, begin, "changed", "uint64_t changed = 0;");
  e->depth = 0;
  emit_line(e, "}");
}

void emit_starts(struct emit *e) {
  const struct ir_model *m = e->model;
  if (e->kinds->has_locals)
    own_channels(e);
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (m->process[p]->n_instances)
      print_start(e, m->process[p]);
}

/* ---- the initial state ---- */

static void start_global(struct emit *e, const struct ir_variable *v) {
  uint32_t bytes = ir_type_bytes(v->type);
  for (uint32_t k = 0; v->initial && !v->is_const && k < v->length; k++)
    if (v->initial[k] && !v->is_hidden)
      emit_line(e, "%s(row, %u) = (%s)%u;",
                bytes == 1   ? "I8"
                : bytes == 2 ? "I16"
                             : "I32",
                v->offset + k * bytes,
                bytes == 1   ? "int8_t"
                : bytes == 2 ? "int16_t"
                             : "int32_t",
                (unsigned)v->initial[k]);
}

/* Sets each global channel variable to the number of its channel. */
static void start_handles(struct emit *e) {
  const struct ir_model *m = e->model;
  for (uint32_t i = 0, k = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    if (c->owner)
      continue;
    k++;
    const struct ir_variable *v = c->handle;
    if (!v || v->is_const || !v->length)
      continue;
    uint32_t bytes = ir_type_bytes(v->type);
    if (bytes == 1)
      emit_line(e, "row[%u] = %u;", v->offset + c->handle_element, k);
    else
      emit_line(e, "%s(row, %u) = %u;", bytes == 2 ? "U16" : "I32",
                v->offset + c->handle_element * bytes, k);
  }
}

/* Prints initial() (see NATIVE_INITIAL_FAULT), and initial_cuts(), which records the initial
 * values that are truncated. */
static void print_initial(struct emit *e) {
  emit_line(e,
            "\nstatic uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) {");
  emit_line(e, "  struct run nothing;");
  emit_line(e, "  memset(&nothing, 0, sizeof nothing);");
  emit_init_fragments(e, "nothing.");
  emit_line(e, "  const uint32_t length = make_first(&nothing, row);");
  emit_line(e, "  if (which != %uu) return length;", NATIVE_INITIAL_FAULT);
  emit_line(e, "  return nothing.stopped ? TS_NONE : nothing.late_fault;\n}");
  if (!e->numbering.faults.lists_truncations)
    return;
  emit_line(e, "\nstatic void initial_cuts(const struct ts *ts, uint64_t *truncated) {");
  emit_line(e, "  struct run only;");
  emit_line(e, "  uint64_t row[STRIDE / 8];");
  emit_line(e, "  memset(&only, 0, sizeof only);");
  emit_init_fragments(e, "only.");
  emit_line(e, "  memset(row, 0, sizeof row);");
  emit_line(e, "  only.truncated = truncated;");
  emit_line(e, "  make_first(&only, (uint8_t *)row);\n}");
}

/* Prints make_first(), which builds the initial state and returns its length, and its callers.
 * The first model error in the initial values of a process is left in run->late_fault. */
void emit_initial_state(struct emit *e) {
  const struct ir_model *m = e->model;
  const char *length =
      m->live_varies ? "LIVE(row) ? slot_end[LIVE(row) - 1] : slot_at[0]" : "LENGTH";
  emit_line(e, "\nstatic uint32_t make_first(struct run *const run, uint8_t *row) {");
  e->depth = 1;
  for (uint32_t i = 0; i < m->n_globals; i++)
    start_global(e, m->global[i]);
  start_handles(e);
  emit_line(e, "run->late_fault = TS_NONE;");
  if (m->embedded != NULL) {
    emit_line(e, "if (run->pieces->first != 0 && run->truncated == 0) {");
    emit_line(e, "  memcpy(row, run->pieces->first, STRIDE);\n    return %s;\n  }", length);
  }
  for (uint32_t i = 0; i < m->n_active; i++) {
    const struct ir_process *p = m->active[i];
    if (m->uses_priority)
      emit_line(e, "row[slot_at[%u] + PRIORITY] = %u;", i, (unsigned)(p->priority & 255));
    text_printf(e->out, "  run->fault = start_%u(run, row, slot_at[%u], %u", p->index, i, i);
    emit_start_arguments(e->out, p, 0, 0);
    text_puts(e->out, ");\n");
    emit_line(e, "if (run->late_fault == TS_NONE) run->late_fault = run->fault;");
  }
  emit_line(e, "CLEAR(row);");
  emit_line(e, "return %s;", length);
  e->depth = 0;
  emit_line(e, "}");
  print_initial(e);
}
