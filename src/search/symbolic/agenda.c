/* agenda.c - see agenda.h. */
#include "search/symbolic/agenda.h"

#include "search/symbolic/audit.h"
#include "search/symbolic/guide.h"
#include "search/symbolic/racer.h"
#include "search/symbolic/witness.h"

#include "base/array.h"
#include "search/gate.h"

/* After a safety error, the race goes on until its laps are this many times longer. */
enum { ERROR_LAPS = 4 };

void agenda_answer(struct race *r, uint32_t question, struct symbolic_answer a) {
  if (r->answer[question].verdict != SYMBOLIC_OPEN)
    return;
  r->answer[question] = a;
  r->report.queue[r->report.n_answered++] = question;
  atomic_store(&r->is_withdrawn[question], true);
  const uint32_t unasked =
      r->options->is_for_claims && r->answer->verdict == SYMBOLIC_OPEN ? 1 : 0;
  if (r->report.n_answered + unasked >= r->options->n_questions &&
      r->report.end == SYMBOLIC_RUNNING)
    racers_end(r, SYMBOLIC_ANSWERED);
}

void agenda_fail_all(struct race *r, struct symbolic_answer a) {
  for (uint32_t i = 0; i < r->options->n_questions; i++) {
    const struct symbolic_question *q = &r->options->question[i];
    agenda_answer(r, i,
                  i == 0 || (q->claim != NULL && !q->omits_path)
                      ? a
                      : (struct symbolic_answer){.verdict = SYMBOLIC_DECLINED});
  }
}

/* True if slots can hold more than cells, so that a fault may be the stepper's alone. */
static bool exceeds_cells(const struct ts *ts) {
  const struct ts_shape *shape = ts->shape;
  for (uint32_t i = 0; i < shape->n_slots; i++)
    if (shape->slot[i].bits == 32 && !shape->slot[i].is_signed)
      return true;
  return ts->stepper->flag != NULL;
}

static void take_unconfirmed(struct racer *x, const struct witness *w) {
  struct race *r = x->race;
  const enum symbolic_end end = w->needs_layout ? SYMBOLIC_NEEDS_LAYOUT
                                : w->meets_limit || x->space->learner.may_have_given_up
                                    ? SYMBOLIC_POOR
                                : exceeds_cells(r->ts) ? SYMBOLIC_EXCEEDS_CELLS
                                                       : SYMBOLIC_DISAGREES;
  if (end == SYMBOLIC_DISAGREES)
    r->report.complaint = "the compiled model does not confirm an error";
  racers_end(r, end);
}

/* The answer takes over the witness's events. */
static void take_violation(struct racer *x, uint32_t question, struct symbolic_answer a,
                           const struct witness *w) {
  struct race *r = x->race;
  r->error_lap = question == 0 && w->has_error ? r->lap : r->error_lap;
  a.verdict = SYMBOLIC_FAILS;
  a.path = (struct search_trail){w->initial, (uint32_t)w->n_events, 0, w->event};
  a.is_shortest = w->is_shortest;
  guide_hand_over(&x->space->oracle, &a, 1, x->arena);
  r->path_capacity[question] = w->capacity;
  agenda_answer(r, question, a);
}

/* As agenda_refute(). It also sets `is_proved` if no state violates the question, and
 * `evidence` (search/gate.h) amounts to a proof. */
static enum dd_status ask(struct racer *x, uint32_t question, struct symbolic_answer a,
                          unsigned evidence) {
  struct race *r = x->race;
  struct witness w = {.space = x->space, .question = &r->options->question[question]};
  assert(x == r->examiner || r->winner != NULL);
  r->is_proved[question] = false;
  if (r->answer[question].verdict != SYMBOLIC_OPEN || x->state == RACER_LEAVING)
    return DD_FINE;
  racer_unlock(x);
  const enum dd_status status = racer_lock(x, witness_find(&w));
  if (status == DD_FINE && !w.is_violated && x->space->bad_steps.has_given_up) {
    agenda_answer(r, question, (struct symbolic_answer){.verdict = SYMBOLIC_DECLINED});
    return DD_FINE;
  }
  const enum search_verdict verdict = gate_verdict(
      evidence | (w.is_violated ? GATE_ERROR : 0u) | (w.is_confirmed ? GATE_REPLAYED : 0u) |
      (status != DD_FINE || w.needs_layout ? GATE_DOUBTED : 0u));
  r->is_proved[question] = verdict == SEARCH_VERIFIED;
  if (verdict == SEARCH_VIOLATED && r->answer[question].verdict == SYMBOLIC_OPEN) {
    take_violation(x, question, a, &w);
    return DD_FINE;
  }
  array_free(r->budget, BUDGET_STORE, w.event, w.capacity * sizeof *w.event);
  if (status == DD_FINE && w.is_violated && verdict != SEARCH_VIOLATED)
    take_unconfirmed(x, &w);
  return status;
}

enum dd_status agenda_refute(struct racer *x, uint32_t question, struct symbolic_answer a) {
  return ask(x, question, a, 0);
}

static enum dd_status ask_all(struct racer *x, unsigned evidence) {
  const struct race *r = x->race;
  enum dd_status status = DD_FINE;
  for (uint32_t i = 0; i < r->options->n_questions && status == DD_FINE; i++)
    if (r->options->question[i].kind < SYMBOLIC_CLAIM)
      status = ask(x, i, (struct symbolic_answer){0}, r->error_lap == 0 ? evidence : 0);
  return status;
}

static enum dd_status audit(struct racer *x) {
  struct race *r = x->race;
  racer_unlock(x);
  const enum dd_status status = racer_lock(x, symbolic_audit(x->space, NULL, &r->report));
  if (r->report.complaint != NULL && r->report.end == SYMBOLIC_RUNNING)
    racers_end(r, SYMBOLIC_DISAGREES);
  return status;
}

static void declare_winner(struct racer *x) {
  struct race *r = x->race;
  assert(r->winner == NULL && x->space->is_audited);
  r->winner = x;
  r->report.reached = x->space->learner.reached;
  r->report.endless = x->space->oracle.batch.endless;
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    if (r->is_proved[i])
      agenda_answer(r, i, (struct symbolic_answer){.verdict = SYMBOLIC_HOLDS});
}

/* Deadlocks are known only now. They do not concern the claims, so a racer also wins if a
 * deadlock is the answer that ends the race. */
static enum dd_status conclude(struct racer *x) {
  struct race *r = x->race;
  struct space *s = x->space;
  racer_unlock(x);
  enum dd_status status = racer_lock(x, space_conclude(s));
  if (status == DD_FINE && r->options->is_audited && r->error_lap == 0 && !s->is_audited)
    status = audit(x);
  if (status != DD_FINE || x->state == RACER_LEAVING || r->error_lap != 0)
    return status;
  s->is_audited = true;
  status = ask_all(x, GATE_PROOF);
  if (status == DD_FINE && r->error_lap == 0 &&
      (x->state != RACER_LEAVING || r->report.end == SYMBOLIC_ANSWERED))
    declare_winner(x);
  return status;
}

enum dd_status agenda_examine(struct racer *x) {
  struct race *r = x->race;
  struct space *s = x->space;
  s->learner.has_new_fault = false;
  enum dd_status status = ask_all(x, 0);
  if (status == DD_FINE && x->state != RACER_LEAVING && space_is_complete(s))
    status = conclude(x);
  if (status == DD_FINE && x->state != RACER_LEAVING && r->error_lap != 0 &&
      (space_is_complete(s) || r->lap >= ERROR_LAPS * r->error_lap))
    agenda_fail_all(r, r->answer[0]);
  s->learner.has_new_fault |= status == DD_POSTPONED; /* so it is examined again */
  return status;
}

enum dd_status agenda_widen(struct racer *x) {
  const enum dd_status status =
      ask(x, x->race->options->n_questions - 1, (struct symbolic_answer){0}, 0);
  if (status == DD_FINE && x->space->route.n_rings == 0 && x->state != RACER_LEAVING)
    racers_end(x->race, SYMBOLIC_POOR);
  return status;
}
