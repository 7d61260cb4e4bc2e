/* evaluate.c - runs the interpreter (step/interpreter.h) on a state that may have unknown
 * slots. See evaluate.h. */
#include "ir/explain/evaluate.h"

#include "ir/model/static_value.h"
#include "ir/step/interpreter.h"

struct reader {
  struct stepper_path path, old;
  struct interpreter in;
  const struct evaluation *e;
  bool has_unknown;
};

static void note_read(const struct evaluation *e, uint32_t slot) {
  const struct ts_variable *v = &e->shape->variable[e->shape->slot[slot].variable];
  if (v->channel != 0)
    ts_reads_add(e->reads, ts_notes(e->shape)->channel[v->channel - 1].count, 0);
  else if (!v->is_location && (v->position.file != NULL || e->reads->wants_added))
    ts_reads_add(e->reads, slot, 0);
}

static int32_t read_in(struct reader *r, const uint8_t *state, uint32_t cell) {
  if (cell >= r->e->shape->n_slots)
    return 0;
  r->has_unknown |= r->e->is_unknown != NULL && r->e->is_unknown[cell];
  if (r->e->reads != NULL && !r->has_unknown)
    note_read(r->e, cell);
  return stepper_cell(r->e->shape, cell, state);
}

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  struct reader *r = (struct reader *)path;
  return read_in(r, r->e->state, cell);
}

static int32_t read_old(struct stepper_path *path, uint32_t cell) {
  struct reader *r = (struct reader *)(void *)((char *)path - offsetof(struct reader, old));
  return read_in(r, r->e->old, cell);
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  return path->read(path, cell) >= bound;
}

static struct interpreter *open_reader(struct reader *r, const struct evaluation *e) {
  const struct step_model *m = (const struct step_model *)e->stepper;
  *r = (struct reader){.path = {.read = read_cell, .is_at_least = is_at_least},
                       .old = {.read = read_old, .is_at_least = is_at_least},
                       .in = {.m = m, .path = &r->path, .old = e->old != NULL ? &r->old : NULL},
                       .e = e};
  r->in.timeout = e->timeout.value != 0;
  r->in.knows_timeout = e->timeout.known;
  if (e->instance != NULL)
    r->in.self =
        &m->process[m->in_slot[e->self] + (e->instance - e->model->slot[e->self].instance)];
  return &r->in;
}

static bool is_known(const struct reader *r) {
  return !r->has_unknown && !r->in.has_guessed && !r->in.has_failed;
}

/* ---- processes ---- */

/* The caller may be changing the process, so that `self` and `instance` disagree. */
const struct ir_instance *evaluate_instance(const struct evaluation *e, uint32_t number) {
  struct reader r;
  struct evaluation outside = *e;
  outside.instance = NULL;
  const struct step_process *p = step_process(open_reader(&r, &outside), number);
  if (p == NULL)
    return NULL;
  return &e->model->slot[number].instance[p - r.in.m->process - r.in.m->in_slot[number]];
}

uint32_t evaluate_live(const struct evaluation *e) {
  struct reader r;
  return step_live(open_reader(&r, e));
}

uint32_t evaluate_location(const struct evaluation *e, const struct ir_process *p,
                           const struct ir_instance *instance) {
  const uint32_t shift = instance == NULL ? 0 : instance->first_slot - p->frame_slot;
  return (uint32_t)ts_value(&e->shape->slot[p->location_slot + shift], e->state);
}

/* ---- expressions ---- */

struct ir_value evaluate(const struct evaluation *e, const struct ir_expr *x) {
  struct reader r;
  const int32_t value = step_value(open_reader(&r, e), x);
  return is_known(&r) ? value_known(value) : ir_unknown;
}

const struct ir_expr *evaluate_failing(const struct evaluation *e, const struct ir_expr *x) {
  struct reader r;
  if (x == NULL)
    return NULL;
  step_value(open_reader(&r, e), x);
  return r.has_unknown || r.in.has_guessed ? NULL : r.in.failing;
}

const struct ir_expr *evaluate_wrapping(const struct evaluation *e, const struct ir_expr *x,
                                        int64_t *exact) {
  struct reader r;
  struct step_wrap wrap = {0};
  open_reader(&r, e)->wrap = &wrap;
  step_value(&r.in, x);
  *exact = wrap.exact;
  return is_known(&r) ? wrap.x : NULL;
}

uint32_t evaluate_slot(const struct evaluation *e, const struct ir_expr *x) {
  struct reader r;
  if (x->kind != IR_VARIABLE && x->kind != IR_ELEMENT && x->kind != IR_FOREIGN)
    return TS_NONE;
  const uint32_t slot = step_cell(open_reader(&r, e), x);
  return is_known(&r) ? slot : TS_NONE;
}

/* ---- channels ---- */

uint32_t evaluate_channel(const struct evaluation *e, const struct ir_expr *number) {
  const struct ir_value value = evaluate(e, number);
  return value.known && value.value > 0 ? ts_find_channel(e->shape, value.value, e->state)
                                        : TS_NONE;
}

uint32_t evaluate_message(const struct evaluation *e, const struct ir_operation *o) {
  struct reader r;
  struct interpreter *in = open_reader(&r, e);
  const struct step_queue q = step_find_channel(in, step_value(in, o->channel));
  const uint32_t position = q.of == NULL ? TS_NONE : step_find_message(in, o, q);
  return is_known(&r) ? position : TS_NONE;
}
