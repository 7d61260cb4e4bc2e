/* replay.c - the counterexample of a reduced model, gone again in the model as it is.
 *
 * With dead variables at zero a search finds the right steps but shows values that the model
 * never had. The events are the same ones without that reduction, so the model is compiled once
 * more and the run is that of the true model. A cycle need not close at once there: dead
 * variables may have other values the first time round. What is dead was last written from what
 * is live, so that they are the same from the second time on, and one round more is gone before
 * the cycle begins.
 */
#include "driver/replay.h"

#include "ts/product/product.h"

#include <string.h>

/* The claim of that name, in the form in which the search had it. */
static const struct claim *claim_again(struct loaded *l, const char *name, bool is_general) {
  const struct ts_shape *shape = l->ts->shape;
  for (uint32_t i = 0; i < shape->n_claims; i++) {
    if (strcmp(shape->claim[i].name, name) != 0)
      continue;
    if (!is_general)
      return &shape->claim[i];
    struct claim *general = ARENA_NEW(l->arena, struct claim);
    *general = claim_general(&shape->claim[i]);
    return general;
  }
  return NULL;
}

static bool compile_again(struct loaded *l, struct system *s) {
  const struct claim *claim = s->base->shape->product_of;
  const char *name = claim == NULL ? NULL : claim->name;
  const bool is_general = claim != NULL && claim->is_general;
  system_close(s);
  l->reductions &= ~(unsigned)IR_DEAD;
  if (!loaded_again(l, l->o, options_warn_truncation(l->o)))
    return false;
  return system_open(s, l, name == NULL ? NULL : claim_again(l, name, is_general)) == NULL;
}

/* The cycle once more, before it begins. False: no memory. */
static bool go_round(const struct loaded *l, struct outcome *outcome) {
  struct search_trail *trail = &outcome->result->error.trail;
  const size_t cycle = trail->n_cycle * sizeof *trail->event;
  struct ts_event *event =
      budget_realloc(l->budget, BUDGET_OTHER, trail->event, outcome->result->trail_bytes,
                     outcome->result->trail_bytes + cycle);
  if (event == NULL)
    return false;
  outcome->result->trail_bytes += cycle;
  trail->event = event;
  memcpy(event + trail->n_events, event + trail->n_events - trail->n_cycle, cycle);
  trail->n_events += trail->n_cycle;
  return true;
}

static bool count(void *context, uint32_t n, const struct ts_edge *edge, const uint8_t *state,
                  uint32_t length) {
  (void)edge;
  (void)state;
  (void)length;
  *(uint32_t *)context = n;
  return true;
}

/* Whether the run can be gone in the model as it is. */
static bool is_run(const struct loaded *l, const struct system *s,
                   const struct search_trail *trail) {
  uint32_t n = 0;
  if (trail->n_cycle > 0)
    return search_trail_cycles(s->base, trail, l->budget);
  return search_replay(s->base, trail, l->budget, count, &n) && n == trail->n_events;
}

void replay_unreduced(struct loaded *l, struct system *s, struct outcome *outcome) {
  const struct search_trail *trail = &outcome->result->error.trail;
  if (!(l->reductions & IR_DEAD) || l->model == NULL)
    return;
  bool fine = compile_again(l, s);
  if (fine && trail->n_cycle > 0 && !is_run(l, s, trail))
    fine = go_round(l, outcome);
  if (fine && is_run(l, s, trail)) {
    outcome->shape = s->base->shape;
    outcome->system = l->ts->shape;
    return;
  }
  outcome->result->error.trail.initial = TS_NONE;
  if (!fine) {
    fputs("warning: too little memory is left to show the counterexample\n", l->o->messages);
    return;
  }
  outcome->reason = "the counterexample does not replay in the model without reductions";
  outcome->verdict = OUTCOME_INCONCLUSIVE;
  fprintf(l->o->messages, "internal error: %s\n", outcome->reason);
}
