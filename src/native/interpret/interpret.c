/* interpret.c - the initial state and the properties of an interpreted model. See interpret.h.
 */
#include "native/interpret/interpret.h"

#include "native/native.h"

/* ---- the initial state ---- */

static void set_variables(struct interpreter *in, struct ir_variable *const *variable,
                          uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_variable *v = variable[i];
    for (uint32_t k = 0; v->initial != NULL && !v->is_const && !v->is_hidden && k < v->length;
         k++)
      if (v->initial[k] != 0) /* the row may have a chosen value (ir/starts.h) */
        step_write(in, v->first_slot + k, v->initial[k]);
  }
}

/* Returns the first model error, or TS_NONE. */
static uint32_t start_instances(struct view *v) {
  const struct step_model *m = v->in.m;
  uint32_t first = TS_NONE;
  for (uint32_t i = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i].channel;
    if (c->handle != NULL && !c->handle->is_const && c->handle->length > 0)
      step_write(&v->in, c->handle->first_slot + c->handle_element, (int32_t)i + 1);
  }
  for (uint32_t i = 0; i < m->model->n_active; i++) {
    const struct ir_process *p = m->model->active[i];
    step_start(&v->in, step_instance(m, i, p), NULL, 0, p->priority);
    const uint32_t fault = view_take_fault(v);
    first = first == TS_NONE ? fault : first;
  }
  view_clear_hidden(m, v->row);
  return first;
}

static uint32_t start(struct view *v) {
  const struct step_model *m = v->in.m;
  set_variables(&v->in, m->model->global, m->model->n_globals);
  if (m->model->has_instances)
    return start_instances(v);
  for (uint32_t i = 0; i < m->stepper.n_processes; i++) {
    const struct ir_process *p = m->process[i].process;
    step_write(&v->in, p->location_slot, (int32_t)p->initial + 1);
    set_variables(&v->in, p->variable, p->n_variables);
  }
  return TS_NONE;
}

static uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  struct view v;
  view_open(&v, ts->self, row);
  const uint32_t fault = start(&v);
  return which == NATIVE_INITIAL_FAULT ? fault : v.length;
}

static void initial_cuts(const struct ts *ts, uint64_t *truncated) {
  uint8_t row[TS_MAX_BYTES] = {0};
  struct view v;
  view_open(&v, ts->self, row);
  v.log.truncated = truncated;
  start(&v);
}

/* ---- properties ---- */

static uint32_t violated(const struct ts *ts, const uint8_t *state, uint32_t, uint32_t from,
                         uint32_t *fault) {
  const struct interpreted *code = ts->self;
  const struct ir_model *model = code->m->model;
  struct view v;
  *fault = from == 0 && code->failed_start > 0 ? code->failed_start - 1 : TS_NONE;
  if (*fault != TS_NONE)
    return 0;
  view_open(&v, code, state);
  for (; from < model->n_properties; from++)
    if (!step_holds(&v.in, model->property[from].condition) || v.in.has_failed) {
      *fault = view_take_fault(&v);
      return from;
    }
  return model->n_properties;
}

static uint64_t letter(const struct ts *ts, const uint8_t *state, uint32_t, uint32_t first,
                       uint32_t n, uint32_t *fault) {
  struct view v;
  uint64_t found = 0;
  view_open(&v, ts->self, state);
  *fault = TS_NONE;
  for (uint32_t i = 0; i < n; i++) {
    const bool holds = step_holds(&v.in, v.in.m->model->atoms.at[first + i].condition);
    if (v.in.has_failed)
      *fault = view_take_fault(&v);
    else
      found |= (uint64_t)holds << i;
  }
  return found;
}

static int32_t allows(const struct ts *ts, const uint8_t *before, const uint8_t *after,
                      uint32_t atom, uint32_t *fault) {
  struct view old, v;
  view_open(&old, ts->self, before);
  view_open(&v, ts->self, after);
  v.in.old = &old.path;
  const bool holds = step_holds(&v.in, v.in.m->model->atoms.at[atom].condition);
  *fault = view_take_fault(&v);
  return holds && *fault == TS_NONE;
}

static uint32_t change(const struct ts *ts, uint8_t *state, uint32_t, uint32_t which) {
  struct view v;
  view_open(&v, ts->self, state);
  const struct ir_change *c = &v.in.m->model->changes.at[which];
  step_effects(&v.in, c->effect, c->n_effects);
  return view_take_fault(&v);
}

static int32_t measure(const struct ts *ts, const uint8_t *state, uint32_t, uint32_t which) {
  struct view v;
  view_open(&v, ts->self, state);
  const int32_t value = step_value(&v.in, v.in.m->model->measure[which].value);
  return v.in.has_failed ? 0 : value;
}

struct ts_code interpret_code(const struct interpreted *code, bool report_truncation) {
  const struct ir_model *m = code->m->model;
  return (struct ts_code){.abi = TS_ABI,
                          .initial = initial,
                          .successors = m->has_instances ? interpret_instances
                                        : m->synchronous ? interpret_synchronous
                                                         : interpret_interleaved,
                          .violated = violated,
                          .steps = m->synchronous ? interpret_steps : NULL,
                          .ends = m->has_instances ? interpret_ends : NULL,
                          .initial_cuts =
                              m->has_instances && report_truncation ? initial_cuts : NULL,
                          .measure = m->n_measures > 0 ? measure : NULL,
                          .letter = m->atoms.n > 0 ? letter : NULL,
                          .allows = ir_has_step_atoms(m) ? allows : NULL,
                          .change = m->changes.n > 0 ? change : NULL};
}
