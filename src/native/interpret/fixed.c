/* fixed.c - the successors of an interpreted model with a fixed set of processes (DVE). The
 * events are those of native/emit/static. */
#include "native/interpret/view.h"

#include "base/bits.h"

#include <string.h>

static uint8_t *next_row(const struct ts *ts, const struct ts_batch *out,
                         const uint8_t *state) {
  return memcpy(out->rows + out->n * out->stride, state, ts_stride(ts->shape));
}

/* Appends the event whose successor the view has built in the next row, or its model error. */
static void add_event(struct ts_batch *out, struct ts_event event, const struct view *v,
                      uint32_t fault) {
  struct ts_edge *edge = &out->edge[out->n];
  const bool is_fine = fault == TS_NONE;
  if (!is_fine)
    memset(out->rows + out->n * out->stride, 0, ts_stride(v->in.m->stepper.shape));
  edge->event = event;
  edge->length = is_fine ? v->length : 0;
  edge->kind = is_fine ? TS_FINE : TS_MODEL_ERROR;
  edge->note = 0;
  edge->fault = fault;
  edge->changed = is_fine ? v->changed : 0;
  out->n++;
}

/* ---- interleaving ---- */

static bool is_committed(struct interpreter *in, const struct step_process *p) {
  return (p->process->location[step_location(in, p)].flags & IR_COMMITTED) != 0;
}

int32_t interpret_interleaved(const struct ts *ts, const uint8_t *state, uint32_t,
                              struct ts_event *cursor, const uint64_t *skip,
                              struct ts_batch *out) {
  struct view v;
  view_open(&v, ts->self, state);
  v.log.truncated = out->truncated;
  const struct step_model *m = v.in.m;
  const struct step_process *const end = m->process + m->stepper.n_processes;
  const uint64_t from = cursor->action + (uint64_t)(cursor->choice > 0);
  bool any_committed = false;
  for (const struct step_process *p = m->process; m->has_committed && p < end; p++)
    any_committed |= is_committed(&v.in, p);
  for (const struct step_process *p = m->process; p < end; p++) {
    if (any_committed && !is_committed(&v.in, p))
      continue;
    const uint32_t *first = &p->tables->first[step_location(&v.in, p)];
    for (uint32_t i = first[0]; i < first[1]; i++) {
      const struct ts_event event = {i, 0};
      if (i < from || (skip != NULL && bits_test(skip, i)) ||
          (!step_is_executable(&v.in, &m->actions->at[i]) && !v.in.has_failed))
        continue;
      if (out->n >= out->capacity) {
        *cursor = event;
        return TS_MORE;
      }
      if (!v.in.has_failed) {
        view_turn(&v, next_row(ts, out, state));
        step_take_action(&v.in, &m->actions->at[i]);
      }
      add_event(out, event, &v, view_take_fault(&v));
      view_turn(&v, state);
    }
  }
  return TS_DONE;
}

/* ---- synchronous systems ---- */

/* Counts the enabled edges of process i, and finds the action of number `which`. */
static uint32_t count_enabled(struct interpreter *in, uint32_t i, uint32_t which,
                              uint32_t *action) {
  const struct step_process *p = &in->m->process[i];
  const uint32_t *first = &p->tables->first[step_location(in, p)];
  uint32_t n = 0;
  for (uint32_t k = first[0]; k < first[1]; k++)
    if (step_holds(in, in->m->actions->at[k].move->edge->guard) && n++ == which)
      *action = k;
  return n;
}

/* The number of events. After a fault, there is the one that reports it. */
static uint32_t count_combinations(struct interpreter *in) {
  const uint64_t too_many = UINT64_C(1) << 32;
  uint64_t total = 1;
  for (uint32_t i = 0, action; i < in->m->stepper.n_processes; i++) {
    total *= count_enabled(in, i, 0, &action);
    total = MIN_OF(total, too_many);
  }
  if (total == too_many)
    step_raise(in, in->m->model, IR_FAULT);
  return in->has_failed ? 1 : (uint32_t)total;
}

/* The action of process i in an event. *rest counts the combinations of the processes from i
 * on, and then those of the later ones. */
static uint32_t pick(struct interpreter *in, uint32_t i, uint32_t choice, uint32_t *rest) {
  uint32_t action = 0;
  const uint32_t n = count_enabled(in, i, 0, &action);
  if (n > 1 && *rest >= n) {
    *rest /= n;
    count_enabled(in, i, choice / *rest % n, &action);
  }
  return action;
}

struct common_step {
  struct view own; /* on the copy of the state that one process sees; must be first */
  struct view result;
  uint32_t mover, *writer; /* a process, from 1; by cell, the one that has assigned it, or 0 */
};

static bool any_effect(struct interpreter *, const struct ir_effect *) {
  return true;
}

static void share_store(struct interpreter *in, const struct ir_expr *target, uint32_t cell,
                        int32_t value) {
  struct common_step *c = (struct common_step *)in->path;
  if (target->variable->owner == NULL && c->writer[cell] != 0 && c->writer[cell] != c->mover)
    step_raise(in, target, IR_SECOND_FAULT);
  c->writer[cell] = c->mover;
  step_write(&c->result.in, cell, step_fit(value, target->variable->type));
}

/* Executes one edge of each process. Returns the model error, or TS_NONE. */
static uint32_t combine(struct common_step *c, struct view *before, uint32_t choice,
                        uint32_t total) {
  const struct step_model *m = before->in.m;
  memset(c->writer, 0, m->stepper.shape->n_slots * sizeof *c->writer);
  for (uint32_t i = 0; i < m->stepper.n_processes && !c->own.in.has_failed; i++) {
    const struct ir_action *action = &m->actions->at[pick(&before->in, i, choice, &total)];
    c->mover = i + 1;
    memcpy(c->own.row, before->row, before->length);
    step_write(&c->result.in, m->process[i].location, (int32_t)action->move->edge->to + 1);
    step_take_action(&c->own.in, action);
  }
  return view_take_fault(&c->own);
}

int32_t interpret_synchronous(const struct ts *ts, const uint8_t *state, uint32_t,
                              struct ts_event *cursor, const uint64_t *skip,
                              struct ts_batch *out) {
  static const struct step_watcher sharing = {.effect = any_effect, .store = share_store};
  const uint32_t action = ts->shape->n_actions - 1;
  struct common_step c = {.writer = __builtin_alloca(ts->shape->n_slots * sizeof *c.writer)};
  struct view before;
  if (cursor->action > action || (skip != NULL && bits_test(skip, action)))
    return TS_DONE;
  view_open(&before, ts->self, state);
  view_open(&c.own, ts->self, state);
  c.own.row = __builtin_alloca(before.length);
  c.own.in.watcher = &sharing;
  c.own.log.truncated = out->truncated;
  const uint32_t total = count_combinations(&before.in), fault = view_take_fault(&before);
  for (uint32_t i = cursor->action == action ? cursor->choice : 0; i < total; i++) {
    const struct ts_event event = {action, i};
    if (out->n >= out->capacity) {
      *cursor = event;
      return TS_MORE;
    }
    view_open(&c.result, ts->self, next_row(ts, out, state));
    add_event(out, event, &c.result, fault != TS_NONE ? fault : combine(&c, &before, i, total));
  }
  return TS_DONE;
}

uint32_t interpret_steps(const struct ts *ts, const uint8_t *state, uint32_t,
                         struct ts_event event, uint32_t *action, uint32_t capacity) {
  struct view v;
  view_open(&v, ts->self, state);
  uint32_t total = count_combinations(&v.in);
  if (v.in.has_failed || event.action != ts->shape->n_actions - 1 || event.choice >= total)
    return 0;
  for (uint32_t i = 0; i < v.in.m->stepper.n_processes && i < capacity; i++)
    action[i] = pick(&v.in, i, event.choice, &total);
  return v.in.m->stepper.n_processes;
}
