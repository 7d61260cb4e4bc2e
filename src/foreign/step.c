/* step.c - implements ts_code for a model written in C.
 *
 * The model's successor function calls back with each successor, which is copied to a row. The
 * function cannot be resumed, so a call with a cursor runs it again and skips the earlier
 * events. The contract of cairn/model.h is checked here, because the rest of Cairn relies on
 * it.
 */
#include "foreign/foreign.h"

#include "base/bits.h"
#include "base/system/object.h"
#include "native/untracked.h"

#include <string.h>

struct successor_call {
  struct cairn_out out; /* first, because the model passes it back */
  const struct foreign *f;
  const uint8_t *state;
  const uint64_t *skip;
  struct ts_batch *batch;
  struct ts_event from, at; /* the cursor; the event of the last successor */
  bool has_begun, is_done;  /* `at` is valid; further successors are ignored */
  bool is_full;
};

/* Calls a function on which the search depends. */
static enum guard_crash call_watched(const struct foreign *f, void (*call)(void *),
                                     void *context) {
  const int64_t blocks = object_heap_blocks();
  const enum guard_crash crash = foreign_call(f, call, context);
  if (f->statics != NULL)
    untracked_after_call(f->statics, 0, blocks);
  return crash;
}

static bool is_before(struct ts_event a, struct ts_event b) {
  return a.action < b.action || (a.action == b.action && a.choice < b.choice);
}

/* The bitmap of the components that may differ between a state and its successor. */
static uint64_t changed_components(const struct foreign *f, const uint8_t *state,
                                   const uint8_t *row) {
  uint64_t changed = 0;
  const uint64_t *old = (const uint64_t *)(const void *)state;
  const uint64_t *new = (const uint64_t *)(const void *)row;
  for (uint32_t i = 0; i < ts_stride(&f->shape) / 8; i++)
    if (old[i] != new[i])
      changed |= f->changed[i];
  return changed;
}

/* Adds a successor to the batch, unless its event precedes the cursor or its action is in
 * `skip`. If the batch is full, the event becomes the cursor for the next call. `state` is NULL
 * for an error without a successor state. */
static void append(struct successor_call *g, struct ts_event event, enum ts_fault_kind kind,
                   uint32_t fault, const void *state) {
  struct ts_batch *batch = g->batch;
  if (is_before(event, g->from) || (g->skip != NULL && bits_test(g->skip, event.action)))
    return;
  if (batch->n == batch->capacity) {
    g->is_full = true;
    g->is_done = true;
    g->from = event;
    return;
  }
  const uint32_t bytes = g->f->shape.max_bytes;
  uint8_t *row = batch->rows + batch->n * batch->stride;
  memset(row, 0, batch->stride);
  if (state != NULL)
    memcpy(row, state, bytes);
  batch->edge[batch->n++] =
      (struct ts_edge){.event = event,
                       .length = state == NULL ? 0 : bytes,
                       .kind = (uint16_t)kind,
                       .fault = fault,
                       .changed = state == NULL ? 0 : changed_components(g->f, g->state, row)};
}

/* Reports a crash or a breach of contract as the state's last event. */
static void stop_with(struct successor_call *g, uint32_t fault) {
  append(g, (struct ts_event){g->f->crash_action, 0}, TS_MODEL_ERROR, fault, NULL);
  g->is_done = true;
}

/* Sets g->at to the event of the next successor. False if the action breaks the contract. */
static bool next_event(struct successor_call *g, uint32_t action) {
  const uint32_t faults = g->f->crash_fault - FOREIGN_FAULTS;
  if (action >= g->f->crash_action) {
    stop_with(g, faults + FOREIGN_NO_ACTION);
    return false;
  }
  if (g->has_begun && action < g->at.action) {
    stop_with(g, faults + FOREIGN_ORDER);
    return false;
  }
  const bool again = g->has_begun && action == g->at.action;
  g->at = (struct ts_event){action, again ? g->at.choice + 1 : 0};
  g->has_begun = true;
  return true;
}

static void on_successor(struct cairn_out *out, uint32_t action, const void *state) {
  struct successor_call *g = (struct successor_call *)(void *)out;
  if (!g->is_done && next_event(g, action))
    append(g, g->at, TS_FINE, 0, state);
}

/* The model reports one of its errors: with a successor state it is a failed assertion, and
 * without one a model error. */
static void on_failure(struct cairn_out *out, uint32_t action, uint32_t error,
                       const void *state) {
  struct successor_call *g = (struct successor_call *)(void *)out;
  if (g->is_done || !next_event(g, action))
    return;
  if (error >= g->f->model->n_errors)
    stop_with(g, g->f->crash_fault - FOREIGN_FAULTS + FOREIGN_NO_ERROR);
  else
    append(g, g->at, state == NULL ? TS_MODEL_ERROR : TS_ASSERTION, error, state);
}

static void call_successors(void *context) {
  struct successor_call *g = context;
  g->f->model->successors(g->state, &g->out);
}

static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  struct successor_call g = {.out = {on_successor, on_failure},
                             .f = foreign_of(ts),
                             .state = state,
                             .skip = skip,
                             .batch = out,
                             .from = *cursor};
  const enum guard_crash crash = call_watched(g.f, call_successors, &g);
  if (crash == GUARD_STOPPED)
    return TS_STOPPED;
  if (crash != GUARD_OK && !g.is_done)
    stop_with(&g, g.f->crash_fault + crash - GUARD_SEGV);
  *cursor = g.from;
  return g.is_full ? TS_MORE : TS_DONE;
}

struct initial_call {
  const struct foreign *f;
  uint32_t which;
  uint8_t *row;
};

static void call_initial(void *context) {
  const struct initial_call *b = context;
  b->f->model->initial(b->which, b->row);
}

/* foreign_open() has already checked that this call does not crash. */
static uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  struct initial_call b = {foreign_of(ts), which, row};
  call_watched(b.f, call_initial, &b);
  return b.f->shape.max_bytes;
}

/* ---- conditions ---- */

struct condition_call {
  const struct foreign *f;
  int (*own)(const void *state);
  uint32_t expression;
  const uint8_t *state;
  int64_t value;
};

static void call_condition(void *context) {
  struct condition_call *a = context;
  a->value = a->own != NULL ? a->own(a->state)
                            : a->f->exprs->value[a->expression](a->f->model, a->state);
}

/* Evaluates the model's predicate `own`, or if that is NULL the command line's expression
 * number `expression`. *fault is the fault of a crash, or TS_NONE. An aborted call yields 0;
 * the search that asked for the stop records no errors after it. */
static int64_t value_of(const struct foreign *f, int (*own)(const void *), uint32_t expression,
                        const uint8_t *state, uint32_t *fault) {
  struct condition_call a = {f, own, expression, state, 0};
  const enum guard_crash crash = call_watched(f, call_condition, &a);
  *fault = crash == GUARD_OK || crash == GUARD_STOPPED ? TS_NONE
                                                       : f->crash_fault + crash - GUARD_SEGV;
  return a.value;
}

bool foreign_label(const struct foreign *f, uint32_t label, const uint8_t *state) {
  uint32_t fault;
  return value_of(f, f->model->label[label].holds, 0, state, &fault) != 0 && fault == TS_NONE;
}

/* The index of the first invariant, starting at `from`, that fails or crashes, or n_properties.
 * The model's own invariants come first. */
static uint32_t violated(const struct ts *ts, const uint8_t *state, uint32_t, uint32_t from,
                         uint32_t *fault) {
  const struct foreign *f = foreign_of(ts);
  const uint32_t own = f->model->n_invariants;
  *fault = TS_NONE;
  for (uint32_t i = from; i < f->shape.n_properties; i++)
    if (value_of(f, i < own ? f->model->invariant[i].holds : NULL, i - own, state, fault) ==
            0 ||
        *fault != TS_NONE)
      return i;
  return f->shape.n_properties;
}

/* Measures are numbered after the command line's invariants. They are 32 bits wide, and larger
 * values saturate. */
static int32_t measure(const struct ts *ts, const uint8_t *state, uint32_t, uint32_t which) {
  const struct foreign *f = foreign_of(ts);
  uint32_t fault;
  int64_t value =
      value_of(f, NULL, f->shape.n_properties - f->model->n_invariants + which, state, &fault);
  return value < INT32_MIN ? INT32_MIN : (int32_t)MIN_OF(value, INT32_MAX);
}

/* Among the command line's expressions, atoms follow the invariants and measures. */
static uint64_t letter(const struct ts *ts, const uint8_t *state, uint32_t, uint32_t first,
                       uint32_t n, uint32_t *fault) {
  const struct foreign *f = foreign_of(ts);
  const uint32_t before =
      f->shape.n_properties - f->model->n_invariants + f->shape.n_measures + first;
  uint64_t found = 0;
  *fault = TS_NONE;
  for (uint32_t i = 0; i < n; i++) {
    uint32_t atom_fault;
    const bool holds = value_of(f, NULL, before + i, state, &atom_fault) != 0;
    found |= (uint64_t)(holds && atom_fault == TS_NONE) << i;
    if (atom_fault != TS_NONE)
      *fault = atom_fault;
  }
  return found;
}

static int32_t ends(const struct ts *ts, const uint8_t *state, uint32_t) {
  const struct cairn_model *model = foreign_of(ts)->model;
  uint32_t fault;
  return value_of(foreign_of(ts), model->ends, 0, state, &fault) != 0 && fault == TS_NONE;
}

const struct ts_code foreign_code = {.abi = TS_ABI,
                                     .initial = initial,
                                     .successors = successors,
                                     .violated = violated,
                                     .ends = ends,
                                     .measure = measure,
                                     .letter = letter};
