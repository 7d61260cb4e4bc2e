/* run.c - the steps of a run of `cairn sim`.
 *
 * An interactive run keeps its states on a stack, so that steps can be undone; a random run
 * keeps only the last one. Events are recorded only if the run has to be replayed for a table,
 * a chart or JSON.
 */
#include "cli/sim/sim.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/exit_status.h"

#include <string.h>

static bool reserve_state(struct sim *s) {
  if (s->n < s->capacity)
    return true;
  uint64_t new = s->capacity == 0 ? 64 : 2 * s->capacity;
  size_t stride = s->events.expand.batch.stride;
  void *states = budget_realloc(s->loaded.budget, BUDGET_OTHER, s->states, s->capacity * stride,
                                new * stride);
  if (states == NULL)
    return false;
  s->states = states;
  void *entry = budget_realloc(s->loaded.budget, BUDGET_OTHER, s->entry,
                               s->capacity * sizeof *s->entry, new * sizeof *s->entry);
  if (entry == NULL)
    return false;
  s->entry = entry;
  s->capacity = new;
  return true;
}

/* Makes `row` the current state, which is always the last of the s->n states kept. */
static bool push_state(struct sim *s, const uint8_t *row, struct sim_entry entry) {
  if (!s->is_interactive)
    s->n = 0;
  if (!reserve_state(s))
    return false;
  memcpy(sim_state(s, s->n), row, s->events.expand.batch.stride);
  s->entry[s->n++] = entry;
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

/* Reports every property that the current state violates. */
static void report_violations(struct sim *s) {
  const struct ts_shape *shape = s->ts->shape;
  const uint8_t *state = sim_state(s, s->n - 1);
  uint32_t length = s->entry[s->n - 1].length, fault = TS_NONE;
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

/* True if the event carries all acceptance marks of the claim. */
static bool is_accepting(const struct sim *s, struct ts_event event) {
  const struct ts_code *code = ts_code(s->ts);
  if (s->product == NULL || !s->ts->shape->product_of->has_cycles)
    return false;
  const uint64_t all = ~UINT64_C(0) >> (64 - s->ts->shape->n_marks);
  return (code->marks(s->ts, sim_state(s, s->n - 1), s->entry[s->n - 1].length, event) & all) ==
         all;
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

static void show_step(struct sim *s, const struct ts_edge *edge, const uint8_t *row,
                      bool fails) {
  const uint64_t last = s->n - 1;
  if (s->shows_steps && s->table != NULL)
    run_table_print_step(s->table, &s->steps,
                         &(struct search_walk){.n = (uint32_t)s->n_steps + 1,
                                               .edge = edge,
                                               .state = row,
                                               .length = edge->length,
                                               .before = sim_state(s, last),
                                               .before_length = s->entry[last].length});
  else if (s->shows_steps)
    steps_step(&s->steps, s->n_steps + 1, edge, sim_state(s, last), s->entry[last].length,
               fails ? NULL : row);
  else if (s->is_quiet)
    steps_output(&s->steps, edge->event, sim_state(s, last), s->entry[last].length);
  record_fault(s, edge);
}

/* Takes the steps of the prefix without output; their errors are the trail's, and not this
 * run's. A last step without a successor is left to the run. */
static bool follow_prefix(struct sim *s) {
  uint8_t *row = s->events.expand.batch.rows;
  struct ts_edge edge;
  for (uint32_t i = 0; i < s->prefix.n_events; i++, s->n_steps++) {
    if (!ts_fire(s->ts, sim_state(s, s->n - 1), s->entry[s->n - 1].length, s->prefix.event[i],
                 &edge, row))
      return loaded_fail(&s->loaded, EXIT_INVALID,
                         "%s: step %u cannot be taken in a simulation", s->trail.path, i + 1);
    if (edge.kind == TS_MODEL_ERROR)
      break;
    if (!keep_event(s, edge.event) ||
        !push_state(s, row, (struct sim_entry){edge.length, TS_NONE}))
      return false;
  }
  return true;
}

void sim_print_table(struct sim *s) {
  const struct search_trail trail = sim_trail(s);
  run_table_print(s->table, &s->steps, &trail, s->loaded.budget);
}

/* The initial state is the trail's, or else a random one. */
bool sim_begin(struct sim *s) {
  const uint32_t n = s->ts->shape->n_initial;
  uint8_t *row = s->events.expand.batch.rows;
  memset(row, 0, s->events.expand.batch.stride);
  s->initial = n < 2 || s->trail.loaded != NULL ? s->prefix.initial
                                                : (uint32_t)(bits_next_random(&s->random) % n);
  ts_memory_request(s->ts, TS_MEMORY_RESET);
  const uint32_t length = ts_code(s->ts)->initial(s->ts, s->initial, row);
  if (!push_state(s, row, (struct sim_entry){length, TS_NONE}) || !follow_prefix(s))
    return false;
  if (s->shows_steps && s->table != NULL) {
    sim_print_table(s);
  } else if (s->shows_steps) {
    printf("%*llu  %s\n", s->steps.number_width, (unsigned long long)s->n_steps,
           s->n_steps == 0 ? "initial state" : "state after this step of the trail");
    steps_state(&s->steps, sim_state(s, s->n - 1), false);
  }
  report_violations(s);
  return true;
}

bool sim_list(struct sim *s) {
  const struct sim_entry *entry = &s->entry[s->n - 1];
  return sim_events_list(&s->events, sim_state(s, s->n - 1), entry->length, entry->holder,
                         &s->random);
}

/* The run cannot go on after a model error, or after an event that stops inside an atomic
 * sequence, where a claim must not move. Properties do not apply there either. */
bool sim_take(struct sim *s, uint32_t i, bool *failed) {
  const struct ts_edge *edge = &s->events.expand.batch.edge[i];
  const uint8_t *row = expand_row(&s->events.expand, i);
  const uint32_t holder = sim_events_holder(&s->events, i);
  *failed = edge->kind == TS_MODEL_ERROR || (holder != TS_NONE && s->product != NULL);
  s->has_error |= edge->kind != TS_FINE;
  show_step(s, edge, row, *failed);
  if (!keep_event(s, edge->event))
    return false;
  if (edge->kind == TS_MODEL_ERROR)
    s->end = SIM_MODEL_ERROR;
  else if (*failed && edge->kind == TS_FINE)
    fprintf(s->shows_steps ? stdout : stderr,
            "the atomic sequence has not ended after %u statements, so the claim cannot move\n",
            SIM_DRAWN_STEPS_WITH_CLAIM);
  if (*failed)
    return true;
  if (s->shows_steps && is_accepting(s, edge->event))
    printf("      (the claim accepts if this happens again and again%s)\n",
           claim_has_premises(s->ts->shape->product_of) ? ", and its premises are met" : "");
  if (s->shows_steps && holder != TS_NONE && s->events.input == NULL)
    puts("      (the atomic sequence goes on)");
  if (!push_state(s, row, (struct sim_entry){edge->length, holder}))
    return false;
  s->n_steps++;
  if (holder == TS_NONE)
    report_violations(s);
  return true;
}

static bool is_valid_end(const struct sim *s) {
  return ts_is_valid_end(s->ts, sim_state(s, s->n - 1), s->entry[s->n - 1].length);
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
  ts_copy(s->ts->shape, s->steps.previous, sim_state(s, s->n - 1), s->entry[s->n - 1].length);
}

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
