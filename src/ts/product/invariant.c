/* invariant.c - recognises the claims that state an invariant, and evaluates them without a
 * product. See invariant.h.
 *
 * Such a claim can be tested in the states of another search, so that several properties share
 * one search instead of each needing its own (driver/job/sharing.c).
 *
 * Only invariant_wait() matters for soundness: if it finds an edge in every reachable state,
 * the claim never leaves its initial state, fails an assertion or passes a mark.
 */
#include "ts/product/invariant.h"

#include "ts/control.h"
#include "ts/events.h"
#include "ts/forward.h"
#include "ts/product/claim_steps.h"

#include "base/bits.h"
#include "base/guard.h"

#include <string.h>

enum {
  MAX_DISTANCE = 4,    /* steps from leaving the initial state to an error */
  MAX_ENUMERATED = 12, /* atoms */
  MAX_ROWS = 128       /* events that are generated at once */
};

/* ---- claims ---- */

static bool is_unconditional(const struct claim_edge *e) {
  for (uint32_t k = 0; k < e->n_cubes; k++)
    if (e->cube[k].positive == 0 && e->cube[k].negative == 0)
      return true;
  return false;
}

/* True if the edge is an error, or unconditional edges soon lead from it to one. */
static bool is_doomed(const struct claim *claim, const struct claim_edge *e) {
  for (uint32_t steps = 0; steps < MAX_DISTANCE; steps++) {
    if (e->fault != 0 || (claim->is_error != NULL && claim->is_error[e->to]))
      return true;
    if (claim->first[e->to + 1] - claim->first[e->to] != 1)
      return false;
    e = &claim->edge[claim->first[e->to]];
    if (!is_unconditional(e))
      return false;
  }
  return false;
}

/* All edges on which the claim does not wait must be doomed. Excluded are claims that may count
 * steps, that have variables, or that stand for accept or progress labels. */
bool invariant_has_form(const struct claim *claim) {
  bool waits = false;
  if (!claim->stutter_invariant || claim->first_transient != 0 || claim->n_marks == 0 ||
      claim->n_pairs > 0 || claim->too_large != NULL || claim_is_label(claim) ||
      (claim->is_error != NULL && claim->is_error[claim->initial]))
    return false;
  for (uint32_t i = claim->first[claim->initial]; i < claim->first[claim->initial + 1]; i++) {
    const struct claim_edge *e = &claim->edge[i];
    if (e->change != 0 || (!invariant_edge_waits(claim, e) && !is_doomed(claim, e)))
      return false;
    waits |= invariant_edge_waits(claim, e);
  }
  return waits;
}

bool invariant_is(const struct ts_shape *model, const struct claim *claim) {
  return ts_notes(model)->claim_start == 0 && invariant_has_form(claim);
}

/* With many atoms, this is assumed only if the claim can wait unconditionally. */
bool invariant_is_complete(const struct claim *claim) {
  const uint32_t first = claim->first[claim->initial], end = claim->first[claim->initial + 1];
  if (claim->n_atoms > MAX_ENUMERATED)
    return claim_follows_all(claim);
  for (uint64_t letter = 0; letter >> claim->n_atoms == 0; letter++) {
    uint32_t i = first;
    while (i < end && !product_edge_enabled(&claim->edge[i], letter))
      i++;
    if (i == end)
      return false;
  }
  return true;
}

uint32_t invariant_wait_on(const struct claim *claim, uint64_t letter) {
  const uint32_t first = claim->first[claim->initial], end = claim->first[claim->initial + 1];
  uint32_t found = TS_NONE;
  for (uint32_t i = first; i < end; i++) {
    if (!product_edge_enabled(&claim->edge[i], letter))
      continue;
    if (!invariant_edge_waits(claim, &claim->edge[i]))
      return TS_NONE;
    found = i - first;
  }
  return found;
}

static uint32_t wait_in_state(const struct ts *model, const struct claim *claim,
                              const uint8_t *state, uint32_t length) {
  uint32_t fault = TS_NONE;
  const uint64_t letter = claim_letter_at(model, claim, claim->initial, state, length, &fault);
  return fault == TS_NONE ? invariant_wait_on(claim, letter) : TS_NONE;
}

static bool allows_rows(const struct ts *model, const struct claim *claim, const uint8_t *state,
                        const struct ts_batch *batch) {
  const struct ts_code *code = ts_code(model);
  uint32_t fault;
  for (uint32_t i = 0; i < batch->n; i++)
    if (batch->edge[i].kind != TS_MODEL_ERROR &&
        !code->allows(model, state, batch->rows + i * batch->stride, claim->first_atom, &fault))
      return false;
  return true;
}

/* True if every event of the state that has a successor satisfies the claim's atom. */
static bool allows_events(const struct ts *model, const struct claim *claim,
                          const uint8_t *state, uint32_t length) {
  uint64_t rows[TS_MAX_BYTES / 8];
  struct ts_edge edge[MAX_ROWS];
  const uint32_t stride = ts_stride(model->shape);
  struct ts_batch batch = {.edge = edge,
                           .rows = (uint8_t *)rows,
                           .stride = stride,
                           .capacity = MIN_OF(TS_MAX_BYTES / MAX_OF(stride, 8), MAX_ROWS),
                           .tick = guard_tick_overdue,
                           .keeps_names = 1};
  struct ts_events events = ts_events_of(model, state, length, &batch);
  while (ts_events_next_batch(&events))
    if (!allows_rows(model, claim, state, &batch))
      return false;
  return !ts_events_are_stopped(&events);
}

uint32_t invariant_wait(const struct ts *model, const struct claim *claim, const uint8_t *state,
                        uint32_t length) {
  const uint32_t edge = wait_in_state(model, claim, state, length);
  return edge != TS_NONE && claim->is_of_steps && !allows_events(model, claim, state, length)
             ? TS_NONE
             : edge;
}

bool invariant_allows(const struct ts *model, const struct claim *claim, const uint8_t *state,
                      uint32_t length, const struct ts_batch *all) {
  return wait_in_state(model, claim, state, length) != TS_NONE &&
         (all != NULL ? allows_rows(model, claim, state, all)
                      : allows_events(model, claim, state, length));
}

/* ---- views ---- */

struct view {
  struct forward forward;
  struct ts_shape shape;
  struct ts_control control;
  const uint8_t *initial;
  uint32_t length;
  struct budget *budget;
  size_t bytes;
  struct ts_access visible[];
};

static int32_t view_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                               struct ts_event *cursor, const uint64_t *skip,
                               struct ts_batch *out) {
  const struct ts *inner = ((const struct forward *)forward_of(ts))->inner;
  return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
}

static struct view *open_view(const struct ts *system, size_t n_visible,
                              struct budget *budget) {
  const size_t bytes = sizeof(struct view) + n_visible * sizeof(struct ts_access);
  struct view *v = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (v == NULL)
    return NULL;
  forward_open(&v->forward, system);
  v->forward.code.successors = view_successors;
  v->forward.ts.shape = &v->shape;
  v->shape = *system->shape;
  v->budget = budget;
  v->bytes = bytes;
  return v;
}

static uint32_t nothing_violated(const struct ts *ts, const uint8_t *, uint32_t, uint32_t,
                                 uint32_t *fault) {
  *fault = TS_NONE;
  return ts->shape->n_properties;
}

/* A search that can only find deadlocks uses no proviso, and may ignore a process forever. So
 * the view of such a model has a property, which always holds. */
static void require_proviso(struct view *v) {
  static const struct ts_property holds = {.kind = TS_PROPERTY_INVARIANT, .text = "true"};
  if (v->shape.n_properties > 0 || v->shape.n_faults > 0)
    return;
  v->shape.n_properties = 1;
  v->shape.property = &holds;
  v->forward.code.violated = nothing_violated;
}

struct ts *invariant_view_atoms(const struct ts *system, const struct ts_shape *model,
                                const struct claim *const *claim, uint32_t n,
                                struct budget *budget) {
  const struct ts_control *own = system->shape->control;
  const uint32_t *first = model->control->first_atom_access;
  size_t all = own->n_visible;
  for (uint32_t i = 0; i < n; i++)
    all += first[claim[i]->first_atom + claim[i]->n_atoms] - first[claim[i]->first_atom];
  struct view *v = open_view(system, all, budget);
  if (v == NULL)
    return NULL;
  v->control = *own;
  v->control.visible = v->visible;
  v->shape.control = &v->control;
  for (uint32_t k = 0; k < own->n_visible; k++)
    v->visible[k] = own->visible[k];
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = first[claim[i]->first_atom];
         k < first[claim[i]->first_atom + claim[i]->n_atoms]; k++)
      v->visible[v->control.n_visible++] = model->control->atom_access[k];
  require_proviso(v);
  return &v->forward.ts;
}

static uint32_t view_initial(const struct ts *ts, uint32_t, uint8_t *row) {
  const struct view *v = forward_of(ts);
  memcpy(row, v->initial, v->length);
  return v->length;
}

/* A small search from the state in which a claim stopped waiting completes the counterexample.
 */
struct ts *invariant_view_from(const struct ts *system, const uint8_t *row, uint32_t length,
                               struct budget *budget) {
  struct view *v = open_view(system, 0, budget);
  if (v == NULL)
    return NULL;
  v->initial = row;
  v->length = length;
  v->shape.n_initial = 1;
  v->forward.code.initial = view_initial;
  return &v->forward.ts;
}

void invariant_view_close(struct ts *ts) {
  struct view *v = ts == NULL ? NULL : forward_of(ts);
  if (v != NULL)
    budget_free(v->budget, BUDGET_OTHER, v, v->bytes);
}
