/* replay.c - replays a counterexample in the model without dead variable reduction.
 *
 * A search that zeroes dead variables finds the right steps, but shows values that the model
 * never had. The events are the same without that reduction, so the model is recompiled and the
 * trail replayed in it. A cycle may not close at once there, because dead variables can have
 * other values in its first iteration. They were last written from live ones, so they repeat
 * from the second iteration on, and unrolling the cycle once is enough.
 *
 * An attempt is the search that found the counterexample, and a variant is one compiled version
 * of the model.
 */
#include "driver/replay.h"

#include <string.h>

/* Opens the attempt's system in the variant without dead variable reduction. */
static bool open_unreduced(struct attempt *a, struct variants *variants, struct system *s) {
  struct variant_key key = a->variant->key;
  key.reductions &= IR_MERGE;
  key.control = 0;
  variants->ignores_deadline = true;
  a->unreduced = variants_take(variants, key, NULL);
  variants->ignores_deadline = false;
  if (a->unreduced == NULL)
    return false;
  const struct loaded *l = a->unreduced->loaded;
  if (a->unreduced != &variants->first)
    variants_retire(variants, a->unreduced);
  return system_open(s, l, plan_claim(a->plan, a->task, l)) == NULL;
}

/* Copies one iteration of the cycle into the prefix. False if memory ran out. */
static bool unroll_cycle(const struct loaded *l, struct outcome *outcome) {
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

/* A callback of search_replay() that records how many steps were replayed. */
static bool count(void *context, uint32_t n, const struct ts_edge *edge, const uint8_t *state,
                  uint32_t length) {
  (void)edge;
  (void)state;
  (void)length;
  *(uint32_t *)context = n;
  return true;
}

/* True if the trail replays in this system, and its cycle, if any, closes. */
static bool can_replay(const struct loaded *l, const struct system *s,
                       const struct search_trail *trail) {
  uint32_t n = 0;
  if (trail->n_cycle > 0)
    return search_trail_cycles(s->base, trail, l->budget);
  return search_replay(s->base, trail, l->budget, count, &n) && n == trail->n_events;
}

/* Switches the attempt to the unreduced variant, so that reports show true values. If that
 * fails, the trail is dropped (its `initial` becomes TS_NONE). False if memory ran out. */
bool replay_unreduced(struct attempt *a, struct variants *variants) {
  const struct loaded *l = a->variant->loaded;
  struct outcome *outcome = &a->outcome;
  struct search_trail *trail = &a->result.error.trail;
  struct system s = {0};
  if (!(l->reductions & ~(unsigned)IR_MERGE) || l->model == NULL)
    return true;
  bool fine = open_unreduced(a, variants, &s);
  if (fine && trail->n_cycle > 0 && !can_replay(l, &s, trail))
    fine = unroll_cycle(l, outcome);
  if (fine && can_replay(l, &s, trail)) {
    system_close(&a->system);
    a->system = s;
    outcome->shape = s.base->shape;
    outcome->system = a->unreduced->loaded->ts->shape;
    return true;
  }
  system_close(&s);
  trail->initial = TS_NONE;
  if (!fine)
    return false;
  outcome->reason = "the counterexample does not replay in the model without reductions";
  outcome->verdict = OUTCOME_INCONCLUSIVE;
  fprintf(l->o->messages, "internal error: %s\n", outcome->reason);
  return true;
}
