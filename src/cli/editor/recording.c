/* recording.c - keeps the states of a run, and evaluates expressions in them. See recording.h.
 *
 * An expression is compiled into a copy of the model, so it means what it would in a check.
 */
#include "cli/editor/recording.h"

#include "cli/editor/rpc.h"

#include "base/exit_status.h"
#include "report/trail/why.h"
#include "ts/product/product.h"

#include <stdlib.h>
#include <string.h>

static size_t states_bytes(const struct recording *r) {
  return (r->n_steps + (size_t)2) * r->stride;
}

static size_t edges_bytes(const struct recording *r) {
  return (r->n_steps + (size_t)1) * sizeof *r->edge;
}

/* A model error has no successor, so the state before it stays. */
static bool keep_states(struct recording *r, const struct search_trail *trail,
                        struct budget *budget) {
  struct search_walk walk;
  for (search_walk_open(&walk, r->run->ts, trail, budget); search_walk_next(&walk);) {
    const bool stays = walk.edge != NULL && walk.edge->kind == TS_MODEL_ERROR;
    struct ts_edge *edge = &r->edge[walk.n];
    *edge = (struct ts_edge){0};
    if (walk.edge != NULL)
      *edge = *walk.edge;
    edge->length = stays ? walk.before_length : walk.length;
    ts_copy(r->shape, r->states + walk.n * r->stride, stays ? walk.before : walk.state,
            edge->length);
  }
  return search_walk_close(&walk);
}

static bool keep_failure(struct recording *r) {
  const struct ts_edge *edge = &r->edge[r->n_steps];
  uint8_t *state = r->states + (r->n_steps + (size_t)1) * r->stride;
  const bool is_claim = edge->kind != TS_FINE && details_blames_claim(r->shape, edge->fault);
  memcpy(state, recording_state(r, r->n_steps - (is_claim ? 1 : 0)), r->stride);
  if (edge->kind == TS_FINE || is_claim || r->steps.inside == NULL)
    return true;
  const struct details *d = recording_details(r, r->n_steps);
  if (d->is_obscure || (d->failed == TS_NONE && edge->kind != TS_MODEL_ERROR)) {
    r->caveat = edge->kind == TS_MODEL_ERROR ? " before the step" : " after the step";
    return true;
  }
  return details_failing_state(d, state);
}

bool recording_open(struct recording *r, const struct display *run) {
  const struct search_trail *trail = &run->error->trail;
  struct budget *budget = run->loaded->budget;
  *r = (struct recording){.run = run,
                          .shape = run->ts->shape,
                          .n_steps = trail->n_events,
                          .cycle_start =
                              trail->n_cycle > 0 ? trail->n_events - trail->n_cycle : TS_NONE,
                          .stride = ts_stride(run->ts->shape) + 8u};
  r->states = budget_alloc(budget, BUDGET_OTHER, states_bytes(r));
  r->edge = budget_alloc(budget, BUDGET_OTHER, edges_bytes(r));
  return (capture_open(&r->text) && steps_open(&r->steps, run->ts, r->text.out, budget) &&
          r->states != NULL && r->edge != NULL && keep_states(r, trail, budget) &&
          keep_failure(r)) ||
         loaded_fail(run->loaded, EXIT_INCONCLUSIVE,
                     "the states of the run do not fit into the memory budget");
}

static void forget(struct recording_expression *e) {
  if (e->text != NULL)
    loaded_close_copy(&e->model);
  free(e->text);
  e->text = NULL;
}

void recording_close(struct recording *r) {
  struct budget *budget = r->run->loaded->budget;
  for (uint32_t i = 0; i < RECORDING_EXPRESSIONS; i++)
    forget(&r->expression[i]);
  if (r->text.out != NULL)
    steps_close(&r->steps, budget);
  capture_free(&r->text);
  budget_free(budget, BUDGET_OTHER, r->states, states_bytes(r));
  budget_free(budget, BUDGET_OTHER, r->edge, edges_bytes(r));
}

/* ---- steps ---- */

const struct ts_mover *recording_mover(const struct recording *r, uint32_t position) {
  const uint32_t action = r->edge[position].event.action;
  return action < r->shape->n_actions && r->shape->action[action].n_movers > 0
             ? r->shape->action[action].mover
             : NULL;
}

const struct details *recording_details(struct recording *r, uint32_t position) {
  const uint8_t *before = recording_state(r, position - 1);
  if (r->steps.details->before != before)
    details_read(r->steps.details, r->steps.inside, before, r->edge[position - 1].length,
                 r->edge[position].event);
  return r->steps.details;
}

bool recording_is_folded(struct recording *r, uint32_t position) {
  const struct remarks *remarks = &r->run->remarks;
  const uint32_t remark = remarks_from(remarks, position);
  if (position == 0 || (remark < remarks->n && remarks->at[remark].step == position))
    return false;
  const struct search_walk walk = {.trail = &r->run->error->trail,
                                   .n = position,
                                   .edge = &r->edge[position],
                                   .state = recording_state(r, position),
                                   .before = recording_state(r, position - 1),
                                   .length = r->edge[position].length,
                                   .before_length = r->edge[position - 1].length};
  return details_folds(recording_details(r, position), &walk);
}

bool recording_is_within_select(struct recording *r, uint32_t position) {
  if (position == r->n_steps || position == r->cycle_start || !recording_is_folded(r, position))
    return false;
  const struct ts_mover *last = recording_mover(r, position),
                        *next = recording_mover(r, position + 1);
  return last != NULL && next != NULL && last->component == next->component;
}

uint32_t recording_neighbour(struct recording *r, uint32_t position, int direction) {
  if (position == (direction > 0 ? r->n_steps : 0))
    return position;
  do
    position += (uint32_t)direction;
  while (recording_is_within_select(r, position));
  return position;
}

json_t *recording_step_text(struct recording *r, uint32_t position) {
  const struct ts_edge *edge = &r->edge[position];
  r->steps.remarks = r->run->remarks;
  steps_step(&r->steps, position, edge, recording_state(r, position - 1), edge[-1].length,
             edge->kind == TS_MODEL_ERROR ? NULL : recording_state(r, position));
  return rpc_take_text(&r->text);
}

json_t *recording_ending(struct recording *r) {
  const struct search_options search = {.fairness = r->run->fairness};
  struct search_result result = {.verdict = SEARCH_VIOLATED, .error = *r->run->error};
  struct outcome outcome = {
      .shape = r->shape, .result = &result, .search = &search, .evidence = GATE_REPLAYED};
  if (result.error.kind == SEARCH_NO_ERROR && r->run->purpose != NULL)
    return rpc_text("the end of the run, %s", r->run->purpose);
  if (result.error.kind == SEARCH_NO_ERROR || r->run->ending != NULL)
    return rpc_text("%s", r->run->ending != NULL ? r->run->ending : "the trail ends here");
  outcome_judge(&outcome);
  outcome_print_message(&outcome, r->steps.out);
  return rpc_take_text(&r->text);
}

json_t *recording_cause(struct recording *r, struct arena *arena) {
  struct why why;
  if (why_find(r->run->ts, r->run->error, r->run->fairness, r->run->loaded->budget, arena,
               &why))
    why_print_cause(&why, &r->steps);
  return rpc_take_text(&r->text);
}

/* ---- expressions ---- */

/* An expression that reads a hidden variable, or `_last`, adds that to the state. */
static bool has_same_layout(const struct ts_shape *a, const struct ts_shape *b) {
  bool is_same = a->n_slots == b->n_slots && a->max_bytes == b->max_bytes;
  for (uint32_t i = 0; is_same && i < a->n_slots; i++)
    is_same =
        a->slot[i].offset == b->slot[i].offset && a->slot[i].variable == b->slot[i].variable;
  return is_same;
}

/* Returns NULL, or why it cannot be evaluated. */
static json_t *compile(const struct recording *r, struct recording_expression *e) {
  struct loaded original = *r->run->loaded;
  const uint32_t n = original.how.n_conditions;
  const char **condition = calloc(n + (size_t)1, sizeof *condition);
  json_t *why = NULL;
  for (uint32_t i = 0; condition != NULL && i <= n; i++)
    condition[i] = i < n ? original.how.condition[i] : e->text;
  original.how.condition = condition;
  original.how.n_conditions = condition == NULL ? 0 : n + 1;
  original.measure[0] = e->text;
  original.n_measures = 1;
  original.is_brief = !loaded_runs_c(&original);
  const bool is_parsed = loaded_copy(&e->model, &original, true);
  if (!is_parsed && e->model.status == EXIT_INCONCLUSIVE && e->model.diag != original.diag &&
      diag_errors(e->model.diag) > 0)
    why = rpc_text("%s", diag_first_error(e->model.diag).text);
  if (why == NULL && !(is_parsed && loaded_compile(&e->model, false)))
    why = rpc_text("%s", e->model.why);
  if (why == NULL && !has_same_layout(e->model.ts->shape, original.ts->shape))
    why = rpc_text("it reads something that is not part of the state");
  free(condition);
  return why;
}

/* The model with this expression; NULL with a reason in *why. */
static const struct ts *model_for(struct recording *r, const char *text, json_t **why) {
  for (uint32_t i = 0; i < RECORDING_EXPRESSIONS; i++)
    if (r->expression[i].text != NULL && strcmp(r->expression[i].text, text) == 0)
      return r->expression[i].model.ts;
  struct recording_expression *e = &r->expression[r->n_compiled++ % RECORDING_EXPRESSIONS];
  forget(e);
  e->text = loaded_is_compiled(r->run->loaded) ? strdup(text) : NULL;
  *why = e->text != NULL ? compile(r, e) : rpc_text("no variable has this name");
  if (*why == NULL)
    return e->model.ts;
  forget(e);
  return NULL;
}

bool recording_evaluate(struct recording *r, uint32_t position, const char *expression,
                        json_t **text) {
  const struct ts *ts = model_for(r, expression, text);
  const uint8_t *whole = recording_values(r, position);
  const uint8_t *state = r->shape->product_of != NULL ? ts_product_system(whole) : whole;
  const uint32_t length = r->edge[position].length - (uint32_t)(state - whole);
  uint32_t fault = TS_NONE;
  if (ts == NULL)
    return false;
  ts_code(ts)->violated(ts, state, length, ts->shape->n_properties - 1, &fault);
  *text = fault != TS_NONE ? rpc_text("%s", ts->shape->fault[fault].message)
                           : rpc_text("%d", ts_code(ts)->measure(ts, state, length, 0));
  return fault == TS_NONE;
}
