/* witness.c - see witness.h.
 *
 * The path arrives backwards, as states. The compiled model supplies the event between each two
 * stored ones, and says where the violation is: the path ends at the first state that has one.
 */
#include "search/symbolic/witness.h"

#include "search/symbolic/guide.h"
#include "search/symbolic/sets.h"

#include "ts/product/invariant.h"

#include <string.h>

/* Rings may take as much work as the search has, and this much more: about half a second. */
enum { RING_WORK = 5000000 };

static bool is_safety(const struct witness *w) {
  return w->question->kind == SYMBOLIC_SAFETY;
}

static bool has_deadlocks(const struct witness *w) {
  return is_safety(w) && w->space->options->deadlock_is_error;
}

/* An error of a state comes before one of its events, whose trail is one longer. */
static dd violations(struct witness *w, dd set, dd stuck, bool is_learned) {
  struct questions *q = &w->space->questions;
  if (w->question->kind == SYMBOLIC_CONDITIONS)
    return set_intersection(&w->space->d, set, w->space->failing);
  if (!is_safety(w)) {
    const struct claim *claim = w->question->claim;
    const dd unsafe = questions_unsafe(q, set, claim);
    return unsafe == DD_EMPTY && claim->is_of_steps
               ? bad_steps_find(&w->space->bad_steps, set, stuck, claim)
               : unsafe;
  }
  dd found = questions_violating(q, set);
  if (found == DD_EMPTY && has_deadlocks(w) && is_learned)
    found = questions_deadlocks(q, set);
  return found != DD_EMPTY ? found : questions_faulty(q, set, stuck);
}

static dd in_ring(void *witness, dd ring, dd stuck) {
  return violations(witness, ring, stuck, true);
}

static void add_event(struct witness *w, struct ts_event event) {
  w->event =
      dd_reserve(&w->space->d, w->event, &w->capacity, w->n_events + 1, sizeof *w->event);
  w->event[w->n_events++] = event;
  w->has_event = true;
}

static bool leads_on(void *witness, const struct ts_edge *edge, const uint8_t *row) {
  struct witness *w = witness;
  struct space *s = w->space;
  if (!w->has_event && oracle_read(&s->oracle, row, w->successor) &&
      memcmp(w->successor, w->later.at, s->d.n_levels * sizeof *w->successor) == 0)
    add_event(w, edge->event);
  return true;
}

static bool seeks_on(void *witness, const struct ts_edge *edge, const uint8_t *row) {
  return leads_on(witness, edge, row) && !((const struct witness *)witness)->has_event;
}

static bool is_on_way(void *witness, const int32_t *state, uint32_t n) {
  const struct witness *w = witness;
  const size_t levels = w->space->d.n_levels;
  return memcmp(state, w->later.at + w->later.n - n * levels, levels * sizeof *state) == 0;
}

static bool take_faulty(void *witness, const struct ts_edge *edge, const uint8_t *) {
  add_event(witness, edge->event);
  return false;
}

/* The event becomes the path's last, since no explicit search would get to it. */
static void seek_fault(struct witness *w, struct oracle_findings *found) {
  struct oracle *o = &w->space->oracle;
  if (guide_seek(o, is_on_way, w->later.n / w->space->d.n_levels, take_faulty, w))
    oracle_note_fault(o, o->batch.edge, found);
  else
    *found = oracle_examine(o, ORACLE_UNTIL_FAULT, NULL, NULL);
}

/* The state must be the oracle's. */
static bool shows_violation(const struct witness *w, struct oracle_findings found,
                            const int32_t *state) {
  const struct oracle *o = &w->space->oracle;
  return found.violates ||
         (is_safety(w) ? found.has_fault || (found.is_deadlock && has_deadlocks(w))
          : w->question->claim == NULL
              ? set_contains(&w->space->d, w->space->failing, state)
              : invariant_wait(o->ts, w->question->claim, o->row, o->length) == TS_NONE);
}

static void take_stored(struct witness *w, const int32_t *state) {
  struct oracle *o = &w->space->oracle;
  const bool is_last = w->successor == NULL;
  w->has_event = is_last;
  if (is_last)
    w->successor = ARENA_ARRAY(w->space->d.arena, w->space->d.n_levels, int32_t);
  struct oracle_findings found = oracle_examine(o, ORACLE_BOUNDED, leads_on, w);
  if (found.is_partial && is_last && is_safety(w) && !found.violates && !found.has_fault)
    seek_fault(w, &found);
  else if (found.is_partial && !w->has_event && !guide_seek(o, is_on_way, TS_NONE, seeks_on, w))
    oracle_examine(o, ORACLE_UNTIL_FAULT, seeks_on, w);
  const bool is_violation = shows_violation(w, found, state);
  w->needs_layout |= found.needs_layout && is_safety(w);
  w->meets_limit |= found.meets_limit;
  w->is_confirmed = is_violation || (w->is_confirmed && w->has_event);
  w->n_events = is_violation && !is_last ? 0 : w->n_events;
  w->later.n = 0;
}

static void take_state(void *witness, const int32_t *state) {
  struct witness *w = witness;
  if (oracle_load(&w->space->oracle, state))
    take_stored(w, state);
  for (uint32_t i = 0; i < w->space->d.n_levels; i++)
    *ARENA_PUSH(w->space->d.arena, &w->later) = state[i];
}

/* ---- the search ---- */

/* Draws a violation into s->state. If it only needs a larger layout, no path is needed. */
static void look(void *witness) {
  struct witness *w = witness;
  struct space *s = w->space;
  dd found = violations(w, s->reached, s->saturation.stuck, false);
  w->has_error = found != DD_EMPTY;
  if (!w->has_error && has_deadlocks(w))
    found = s->deadlocks;
  w->is_violated = found != DD_EMPTY;
  if (!w->is_violated)
    return;
  uint64_t random = 0;
  set_draw(&s->d, found, &random, s->state);
  w->needs_layout = is_safety(w) && oracle_load(&s->oracle, s->state) &&
                    oracle_examine(&s->oracle, ORACLE_BOUNDED, NULL, NULL).needs_layout;
}

enum dd_status witness_find(struct witness *w) {
  struct space *s = w->space;
  struct route *p = &s->route;
  const bool looks = !s->options->is_breadth_first;
  s->bad_steps.has_given_up = false;
  enum dd_status status = looks ? dd_run(&s->d, look, w) : DD_FINE;
  w->is_confirmed = w->question->omits_path;
  if (status != DD_FINE || (looks && !w->is_violated) || w->needs_layout || w->is_confirmed)
    return status;
  p->wanted = in_ring;
  p->visit = take_state;
  p->context = w;
  status = route_by_rings(p,
                          !looks                    ? 1
                          : s->options->skips_rings ? 0
                                                    : s->d.work + RING_WORK,
                          !looks);
  w->is_violated |= p->is_found;
  w->is_shortest = p->is_found && !s->count.omits_inner && !s->bad_steps.has_given_up;
  if (looks && status == DD_FINE && !p->is_found && w->successor == NULL) {
    memcpy(p->state, s->state, s->d.n_levels * sizeof *p->state);
    status = route_retrace(p, symbolic_must_yield(s->options) ? 2 * s->d.work : UINT64_MAX);
  }
  w->is_confirmed &= p->is_found;
  if (w->is_confirmed && w->later.n > 0)
    w->initial = oracle_find_initial(&s->oracle, w->later.at);
  for (uint64_t i = 0; i < w->n_events / 2; i++) {
    const struct ts_event event = w->event[i];
    w->event[i] = w->event[w->n_events - 1 - i];
    w->event[w->n_events - 1 - i] = event;
  }
  return status;
}
