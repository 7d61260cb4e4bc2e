/* explain.c - calls the front end's explanation functions for any ts. See explain.h. */
#include "ts/describe/explain.h"

#include "ts/product/product.h"

#include <string.h>

static const struct ts_explain *explain_of(const struct ts *ts) {
  return ts_notes(ts->shape)->explain;
}

/* Strips the claim's state, which the front end does not know. */
static const uint8_t *system_state(const struct ts *ts, const uint8_t *state) {
  return ts->shape->product_of == NULL ? state : ts_product_system(state);
}

void ts_explain_waiters(const struct ts *ts, const uint8_t *state, struct arena *arena,
                        struct ts_waiters *out) {
  const struct ts_explain *e = explain_of(ts);
  *out = (struct ts_waiters){0};
  if (e != NULL && e->waiters != NULL)
    e->waiters(e, system_state(ts, state), arena, out);
}

/* NULL for the property that a product adds. */
const char *ts_explain_property(const struct ts *ts, uint32_t property, const uint8_t *state,
                                struct arena *arena) {
  const struct ts_explain *e = explain_of(ts);
  if (e == NULL || e->property == NULL || property >= e->shape->n_properties)
    return NULL;
  return e->property(e, property, system_state(ts, state), arena);
}

void ts_reads_add(struct ts_reads *reads, uint32_t slot, uint32_t place) {
  for (uint32_t i = 0; i < reads->n; i++)
    if (reads->slot[i] == slot && reads->place[i] == place)
      return;
  reads->has_more = reads->n == TS_MAX_READS;
  if (!reads->has_more) {
    reads->slot[reads->n] = slot;
    reads->place[reads->n++] = place;
  }
}

void ts_reads_add_values(struct ts_reads *reads, const char *values, struct arena *arena) {
  if (reads->values == NULL)
    reads->values = values;
  else if (strstr(arena_printf(arena, ", %s,", reads->values),
                  arena_printf(arena, ", %s,", values)) == NULL)
    reads->values = arena_printf(arena, "%s, %s", reads->values, values);
}

void ts_explain_reads(const struct ts *ts, uint32_t property, const uint8_t *state,
                      struct arena *arena, struct ts_reads *reads) {
  const struct ts_explain *e = explain_of(ts);
  const struct claim *claim = ts->shape->product_of;
  if (e == NULL || e->reads == NULL)
    return;
  if (property < e->shape->n_properties)
    e->reads(e, true, property, system_state(ts, state), arena, reads);
  else
    for (uint32_t i = 0; claim != NULL && i < claim_n_all_atoms(claim); i++)
      ts_explain_proposition(ts, i, state, arena, reads);
}

void ts_explain_proposition(const struct ts *ts, uint32_t i, const uint8_t *state,
                            struct arena *arena, struct ts_reads *reads) {
  const struct ts_explain *e = explain_of(ts);
  if (e != NULL && e->reads != NULL)
    e->reads(e, false, ts->shape->product_of->first_atom + i, system_state(ts, state), arena,
             reads);
}

const char *ts_explain_fault(const struct ts *ts, const uint8_t *before,
                             const struct ts_event_prefix *prefix, struct arena *arena) {
  const struct ts_explain *e = explain_of(ts);
  if (e == NULL || e->fault == NULL || prefix->n == 0 ||
      prefix->action[prefix->n - 1] >= e->shape->n_actions)
    return NULL;
  return e->fault(e, system_state(ts, before), prefix, arena);
}

/* A product's stutter step is not an action of the model, and does nothing. */
bool ts_explain_event(const struct ts *ts, const uint8_t *before,
                      const struct ts_event_prefix *steps, const struct ts_observer *observer,
                      struct budget *budget) {
  const struct ts_explain *e = explain_of(ts);
  if (e == NULL || e->event == NULL ||
      (steps != NULL && (steps->n == 0 || steps->action[0] >= e->shape->n_actions)))
    return true;
  return e->event(e, system_state(ts, before), steps, observer, budget);
}
