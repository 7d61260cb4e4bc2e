/* sim_run.c - the steps of a run of `cairn sim`.
 *
 * An interactive run keeps its states on a stack, so that steps can be undone; a random run
 * keeps only the last one. Events are recorded only if the run has to be replayed for a chart
 * or JSON.
 *
 * An event is a transition. s->expand.batch holds the events of the current state, each with
 * its successor in a row. A fault is a failed assertion, or a model error such as a division by
 * zero. With a claim (a never claim or a formula), the run is one of the product of the model
 * and the claim.
 */
#include "cli/sim.h"

#include "base/array.h"
#include "base/bits.h"

#include <string.h>

static bool reserve_state(struct sim *s) {
  if (s->n < s->capacity)
    return true;
  uint64_t new = s->capacity == 0 ? 64 : 2 * s->capacity;
  size_t stride = s->expand.batch.stride;
  void *states = budget_realloc(s->loaded.budget, BUDGET_OTHER, s->states, s->capacity * stride,
                                new *stride);
  if (states == NULL)
    return false;
  s->states = states;
  void *length = budget_realloc(s->loaded.budget, BUDGET_OTHER, s->length,
                                s->capacity * sizeof *s->length, new * sizeof *s->length);
  if (length == NULL)
    return false;
  s->length = length;
  s->capacity = new;
  return true;
}

/* Makes `row` the current state, which is always the last of the s->n states kept. */
static bool push_state(struct sim *s, const uint8_t *row, uint32_t length) {
  if (!s->is_interactive)
    s->n = 0;
  if (!reserve_state(s))
    return false;
  memcpy(sim_state(s, s->n), row, s->expand.batch.stride);
  s->length[s->n++] = length;
  return true;
}

/* Records an error; only the first is kept. With --quiet it is printed on standard error. */
static void record_error(struct sim *s, uint64_t step, const char *text) {
  s->has_error = true;
  if (*s->error == '\0') {
    snprintf(s->error, sizeof s->error, "%s", text);
    s->error_step = step;
  }
  if (s->is_quiet)
    fprintf(stderr, "%s\n", text);
}

static void report_error(struct sim *s, const char *text) {
  record_error(s, s->n_steps, text);
  if (s->shows_steps)
    printf("      %s\n", text);
}

/* Reports every property that the current state violates. violated() returns the first one from
 * i on, or n_properties, and sets `fault` if an evaluation raises a model error. */
static void report_violations(struct sim *s) {
  const struct ts_shape *shape = s->ts->shape;
  const uint8_t *state = sim_state(s, s->n - 1);
  uint32_t length = s->length[s->n - 1], fault = TS_NONE;
  const struct ts_code *code = ts_code(s->ts);
  char text[SIM_TEXT];
  for (uint32_t i = 0; i < shape->n_properties; i++) {
    i = code->violated(s->ts, state, length, i, &fault);
    if (fault == TS_NONE && i >= shape->n_properties)
      return;
    if (fault != TS_NONE) {
      snprintf(text, sizeof text, "model error: %s", shape->fault[fault].message);
      report_error(s, text);
      return;
    }
    static const struct {
      const char *before, *after;
    } wording[] = {[TS_PROPERTY_ASSERTION] = {"assertion '", "' fails here"},
                   [TS_PROPERTY_INVARIANT] = {"invariant '", "' fails here"},
                   [TS_PROPERTY_CLAIM] = {"", " has come to its end"},
                   [TS_PROPERTY_FORMULA] = {"", ": whatever follows, this run is an error"}};
    const enum ts_property_kind kind = shape->property[i].kind;
    snprintf(text, sizeof text, "%s%s%s", wording[kind].before, shape->property[i].text,
             wording[kind].after);
    report_error(s, text);
  }
}

/* Enters an initial state, a random one if there are several. False if memory ran out. */
bool sim_begin(struct sim *s) {
  const struct ts_shape *shape = s->ts->shape;
  uint8_t *row = s->expand.batch.rows;
  memset(row, 0, s->expand.batch.stride);
  uint32_t which =
      shape->n_initial < 2 ? 0 : (uint32_t)(bits_next_random(&s->random) % shape->n_initial);
  ts_memory_request(s->ts, TS_MEMORY_RESET);
  uint32_t length = ts_code(s->ts)->initial(s->ts, which, row);
  s->initial = which;
  if (!push_state(s, row, length))
    return false;
  if (s->shows_steps) {
    printf("%*u  initial state\n", s->steps.number_width, 0);
    steps_state(&s->steps, sim_state(s, 0), false);
  }
  report_violations(s);
  return true;
}

/* True if the event carries all acceptance marks of the claim. */
static bool is_accepting(const struct sim *s, struct ts_event event) {
  const struct ts_code *code = ts_code(s->ts);
  if (s->product == NULL || !s->ts->shape->product_of->has_cycles)
    return false;
  const uint64_t all = ~UINT64_C(0) >> (64 - s->ts->shape->n_marks);
  return (code->marks(s->ts, sim_state(s, s->n - 1), s->length[s->n - 1], event) & all) == all;
}

/* Records the event's fault, if any. steps_step() has printed it if steps are shown. The edge's
 * kind can mislead: a model error with a successor has the kind of an assertion, and an
 * assertion in an event that never ends has that of a model error. */
static void record_fault(struct sim *s, const struct ts_edge *edge) {
  const struct ts_shape *shape = s->ts->shape;
  if (edge->kind == TS_FINE || edge->fault >= shape->n_faults)
    return;
  const struct ts_fault *fault = &shape->fault[edge->fault];
  const char *kind =
      (edge->kind == TS_ASSERTION && !fault->has_successor) || fault->is_assertion
          ? "assertion"
          : "model error";
  char text[SIM_TEXT];
  if (fault->position.file != NULL)
    snprintf(text, sizeof text, "%s: %s (%s:%u)", kind, fault->message, fault->position.file,
             fault->position.line);
  else
    snprintf(text, sizeof text, "%s: %s", kind, fault->message);
  record_error(s, s->n_steps + 1, text); /* the step has not been counted yet */
}

static bool keep_event(struct sim *s, struct ts_event event) {
  if (!s->keeps_events)
    return true;
  if (s->n_events == s->event_capacity) {
    void *grown = array_grow(s->loaded.budget, BUDGET_OTHER, s->event, &s->event_capacity,
                             sizeof *s->event);
    if (grown == NULL)
      return false;
    s->event = grown;
  }
  s->event[s->n_events++] = event;
  return true;
}

static void show_step(struct sim *s, const struct ts_edge *edge, const uint8_t *after) {
  const uint64_t last = s->n - 1;
  if (s->shows_steps)
    steps_step(&s->steps, s->n_steps + 1, edge, sim_state(s, last), s->length[last], after);
  else if (s->is_quiet)
    steps_output(&s->steps, edge->event, sim_state(s, last), s->length[last]);
  record_fault(s, edge);
}

/* Takes event i of the current state's successors. Sets *failed if it is a model error, which
 * has no successor. False if memory ran out. */
bool sim_take(struct sim *s, uint32_t i, bool *failed) {
  const struct ts_edge *edge = &s->expand.batch.edge[i];
  const uint8_t *row = expand_row(&s->expand, i);
  *failed = edge->kind == TS_MODEL_ERROR;
  s->has_error |= edge->kind != TS_FINE;
  show_step(s, edge, *failed ? NULL : row);
  if (!keep_event(s, edge->event))
    return false;
  if (*failed) {
    s->end = SIM_MODEL_ERROR;
    return true;
  }
  if (s->shows_steps && is_accepting(s, edge->event))
    puts("      (the claim accepts if this happens again and again)");
  if (!push_state(s, row, edge->length))
    return false;
  s->n_steps++;
  report_violations(s);
  return true;
}

static bool is_valid_end(const struct sim *s) {
  return ts_is_valid_end(s->ts, sim_state(s, s->n - 1), s->length[s->n - 1]);
}

/* Finds what each process waits for. The explanation is omitted if memory runs out. */
static void find_waiters(struct sim *s) {
  jmp_buf on_exhausted;
  s->why = (struct why){0};
  if (setjmp(on_exhausted) == 0) {
    arena_guard(s->loaded.arena, &on_exhausted);
    ts_explain_waiters(s->ts, sim_state(s, s->n - 1), s->loaded.arena, &s->why.waiters);
    s->why.is_stuck = true;
  }
  arena_guard(s->loaded.arena, NULL);
  ts_copy(s->ts->shape, s->steps.previous, sim_state(s, s->n - 1), s->length[s->n - 1]);
}

/* For a state without events: sets s->end to the reason and reports it. */
void sim_report_end(struct sim *s) {
  const unsigned long long n = s->n_steps;
  const char *plural = n == 1 ? "" : "s";
  s->end = s->product != NULL ? SIM_CLAIM_STUCK
           : is_valid_end(s)  ? SIM_VALID_END
                              : SIM_DEADLOCK;
  if (s->end == SIM_DEADLOCK)
    find_waiters(s);
  FILE *to = s->shows_steps ? stdout : stderr;
  if (!s->shows_steps && (!s->is_quiet || s->end == SIM_VALID_END))
    return;
  if (s->end == SIM_CLAIM_STUCK)
    fprintf(to, "%s accepts no run that goes on from here, after %llu step%s\n",
            s->ts->shape->product_of->description, n, plural);
  else if (s->end == SIM_VALID_END)
    fprintf(to, "the run ends properly after %llu step%s\n", n, plural);
  else
    fprintf(to, "deadlock: no event is enabled after %llu step%s\n", n, plural);
  if (s->shows_steps && s->why.is_stuck)
    why_print(&s->why, &s->steps);
}
