/* steps.c - the counterexample of a verification run through libcairn (include/cairn/cairn.h),
 * step by step.
 *
 * The trail is replayed on the first request and all its states are kept, because a client that
 * displays it moves back and forth.
 */
#include "library/library.h"

#include "report/trail/steps.h"
#include "ts/describe/value.h"
#include "ts/describe/wording.h"

#include <string.h>

/* The replayed trail. `ts` is the model that it was replayed in. */
struct library_steps {
  const struct ts *ts;
  struct budget *budget;
  uint32_t n; /* states stored, including the initial one */
  uint32_t stride, capacity;
  uint8_t *state;   /* capacity * stride bytes */
  uint32_t *length; /* by state; 0: the event led to no state */
  struct ts_event *event;
  struct inside inside;
  bool has_inside;
  char text[1200], state_text[WORDING_STATE];
  struct value_name name;
  struct value_text value;
};

/* The trail of the error that the last verification found, or NULL. */
static const struct search_trail *trail_of(const struct cairn *c) {
  const struct outcome *outcome = c->driver == NULL ? NULL : driver_result(c->driver)->outcome;
  const bool exists = outcome != NULL && outcome->replayed != NULL && outcome->result != NULL;
  return exists ? &outcome->result->error.trail : NULL;
}

int cairn_has_run(struct cairn *c) {
  return trail_of(c) != NULL;
}

uint32_t cairn_steps(struct cairn *c) {
  const struct search_trail *trail = trail_of(c);
  return trail == NULL ? 0 : trail->n_events;
}

uint32_t cairn_cycle_steps(struct cairn *c) {
  const struct search_trail *trail = trail_of(c);
  return trail == NULL ? 0 : trail->n_cycle;
}

void library_free_steps(struct cairn *c) {
  struct library_steps *s = c->steps;
  if (s == NULL)
    return;
  c->steps = NULL;
  inside_close(&s->inside);
  budget_free(s->budget, BUDGET_OTHER, s->state, (size_t)s->capacity * s->stride);
  budget_free(s->budget, BUDGET_OTHER, s->length, s->capacity * sizeof *s->length);
  budget_free(s->budget, BUDGET_OTHER, s->event, s->capacity * sizeof *s->event);
  budget_free(s->budget, BUDGET_OTHER, s, sizeof *s);
}

/* Replays the trail into the arrays. Index 0 is the initial state, and event[n] leads to state
 * n. False if the replay fails. */
static bool store_steps(struct library_steps *s, const struct search_trail *trail) {
  struct search_walk walk;
  for (search_walk_open(&walk, s->ts, trail, s->budget); search_walk_next(&walk);) {
    if (walk.edge != NULL)
      s->event[walk.n] = walk.edge->event;
    if (walk.edge == NULL || walk.edge->kind != TS_MODEL_ERROR) {
      ts_copy(s->ts->shape, s->state + (size_t)walk.n * s->stride, walk.state, walk.length);
      s->length[walk.n] = walk.length;
    }
    s->n = walk.n + 1;
  }
  return search_walk_close(&walk);
}

/* Replays the counterexample on first use. NULL if there is none or memory ran out. One step
 * may execute several statements, as in an atomic sequence; `inside` serves to recover them. */
static struct library_steps *steps_of(struct cairn *c) {
  const struct search_trail *trail = trail_of(c);
  if (c->steps != NULL || trail == NULL)
    return c->steps;
  struct budget *budget = driver_result(c->driver)->outcome->budget;
  struct library_steps *s = c->steps = budget_alloc(budget, BUDGET_OTHER, sizeof *s);
  if (s == NULL) {
    library_fail(c, "out of memory");
    return NULL;
  }
  s->ts = driver_result(c->driver)->outcome->replayed;
  s->budget = budget;
  s->stride = ts_stride(s->ts->shape) + 8u; /* states are copied by words */
  s->capacity = trail->n_events + 1;
  s->state = budget_alloc(budget, BUDGET_OTHER, (size_t)s->capacity * s->stride);
  s->length = budget_alloc(budget, BUDGET_OTHER, s->capacity * sizeof *s->length);
  s->event = budget_alloc(budget, BUDGET_OTHER, s->capacity * sizeof *s->event);
  const bool fine =
      s->state != NULL && s->length != NULL && s->event != NULL && store_steps(s, trail);
  s->has_inside = fine && ts_notes(s->ts->shape)->n_statements > 0 &&
                  inside_open(&s->inside, s->ts, budget);
  if (fine)
    return s;
  library_free_steps(c);
  library_fail(c, "out of memory");
  return NULL;
}

/* The state after a step, or the one before it if the step was a model error. */
static const uint8_t *state_of(const struct library_steps *s, uint32_t step) {
  if (step > 0 && s->length[step] == 0)
    step--;
  return s->state + (size_t)step * s->stride;
}

/* True if the step exists and is at least `first`. Otherwise the handle has an error
 * message. */
static bool has_step(struct cairn *c, const struct library_steps *s, uint32_t step,
                     uint32_t first) {
  if (s != NULL && step >= first && step < s->n)
    return true;
  if (s != NULL || trail_of(c) == NULL)
    library_fail(c, "the run has no step %u", step);
  return false;
}

const char *cairn_step_text(struct cairn *c, uint32_t step) {
  struct library_steps *s = steps_of(c);
  if (!has_step(c, s, step, 1))
    return NULL;
  library_enter(c);
  const struct steps_label_options how = {.inside = s->has_inside ? &s->inside : NULL,
                                          .length = s->length[step - 1]};
  steps_label(s->ts, &how, state_of(s, step - 1), s->event[step], s->text, sizeof s->text);
  library_leave(c);
  return s->text;
}

/* Uses the first statement of the step that has a source position. */
const char *cairn_step_place(struct cairn *c, uint32_t step, uint32_t *line) {
  struct library_steps *s = steps_of(c);
  *line = 0;
  if (!has_step(c, s, step, 1))
    return NULL;
  uint32_t action[STEPS_INNER];
  const struct ts_shape *shape = s->ts->shape;
  const uint32_t n =
      steps_inner(s->ts, s->has_inside ? &s->inside : NULL, state_of(s, step - 1),
                  s->length[step - 1], s->event[step], action);
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t m = 0; m < shape->action[action[i]].n_movers; m++) {
      const struct ts_position *position = &shape->action[action[i]].mover[m].position;
      if (position->file == NULL)
        continue;
      *line = position->line;
      return position->file;
    }
  return NULL;
}

int cairn_values(struct cairn *c, uint32_t step,
                 void (*call)(void *context, const char *name, const char *value),
                 void *context) {
  struct library_steps *s = steps_of(c);
  if (!has_step(c, s, step, 0))
    return -1;
  const struct ts_shape *shape = s->ts->shape;
  const uint8_t *state = state_of(s, step);
  for (struct value_cursor at = {0, 0}; at.slot < shape->n_slots; value_advance(shape, &at)) {
    library_enter(c);
    struct value value;
    const bool is_shown = value_read_at(shape, at, state, &value) && !value.is_own_channel;
    if (is_shown) {
      s->name = value_name(&value);
      s->value = value_text(&value);
    }
    library_leave(c);
    if (is_shown)
      call(context, s->name.at, s->value.at);
  }
  return 0;
}

const char *cairn_value(struct cairn *c, uint32_t step, const char *name) {
  struct library_steps *s = steps_of(c);
  if (!has_step(c, s, step, 0))
    return NULL;
  const struct ts_shape *shape = s->ts->shape;
  const uint8_t *state = state_of(s, step);
  const char *found = NULL;
  struct value value;
  library_enter(c);
  for (struct value_cursor at = {0, 0}; at.slot < shape->n_slots && found == NULL;
       value_advance(shape, &at))
    if (value_read_at(shape, at, state, &value) && strcmp(value_name(&value).at, name) == 0) {
      s->value = value_text(&value);
      found = s->value.at;
    }
  library_leave(c);
  return found;
}

const char *cairn_state_text(struct cairn *c, uint32_t step) {
  struct library_steps *s = steps_of(c);
  if (!has_step(c, s, step, 0))
    return NULL;
  return wording_state(s->ts->shape, state_of(s, step), s->state_text, sizeof s->state_text)
             ? s->state_text
             : NULL;
}
