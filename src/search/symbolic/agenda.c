/* agenda.c - see agenda.h.
 *
 * Late questions differ in cost by orders of magnitude, so they are scheduled round robin. Each
 * turn has a work limit, the *allowance*, which grows after each round. A question that exceeds
 * it is aborted. It restarts in the next round, and finds many of its intermediate results in
 * the operation cache (diagram.h). With allowances of 1, 4 and 16, a question that needs 3 is
 * thus answered by the second round, even behind one that needs 1000.
 */
#include "search/symbolic/agenda.h"

#include "search/symbolic/audit.h"
#include "search/symbolic/guide.h"
#include "search/symbolic/late.h"
#include "search/symbolic/witness.h"

#include "base/array.h"
#include "search/gate.h"

#include <math.h>

enum {
  ERROR_LAPS = 4, /* after a safety error, search on until laps are this many times longer */
  FIRST_ALLOWANCE = 1 << 20,
  ALLOWANCE_FACTOR = 4,
  /* A tentative race declines a question after this much more work for each state. An explicit
   * search has then answered it, or soon will. */
  WORK_PER_STATE = 32
};

void agenda_answer(struct race *r, uint32_t question, struct symbolic_answer a) {
  if (r->answer[question].verdict != SYMBOLIC_OPEN)
    return;
  r->answer[question] = a;
  r->report.queue[r->report.n_answered] = question;
  const uint32_t unasked = r->options->is_for_claims && r->answer->verdict == SYMBOLIC_OPEN;
  if (++r->report.n_answered + unasked >= r->options->n_questions)
    r->report.end = SYMBOLIC_ANSWERED;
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

/* If a reached state violates the question, its answer is `a` with the path. It holds only if
 * no state does, and `evidence` (search/gate.h) amounts to a proof. */
static enum dd_status ask(struct race *r, struct space *s, uint32_t question,
                          struct symbolic_answer a, unsigned evidence) {
  struct witness w = {.space = s, .question = &r->options->question[question]};
  if (r->answer[question].verdict != SYMBOLIC_OPEN || r->report.end != SYMBOLIC_RUNNING)
    return DD_FINE;
  const enum dd_status status = witness_find(&w);
  const enum search_verdict verdict = gate_verdict(
      evidence | (w.is_violated ? GATE_ERROR : 0u) | (w.is_confirmed ? GATE_REPLAYED : 0u) |
      (status != DD_FINE || w.needs_layout ? GATE_DOUBTED : 0u));
  if (verdict == SEARCH_VERIFIED)
    agenda_answer(r, question, (struct symbolic_answer){.verdict = SYMBOLIC_HOLDS});
  if (verdict == SEARCH_VIOLATED) {
    r->path_capacity[question] = w.capacity;
    r->error_lap = question == 0 && w.has_error ? r->lap : r->error_lap;
    a.verdict = SYMBOLIC_FAILS;
    a.path = (struct search_trail){0, (uint32_t)w.n_events, 0, w.event};
    a.is_shortest = w.is_shortest;
    guide_hand_over(&s->oracle, &a, 1, r->arena);
    agenda_answer(r, question, a);
    return DD_FINE;
  }
  array_free(r->budget, BUDGET_STORE, w.event, w.capacity * sizeof *w.event);
  if (status != DD_FINE || !w.is_violated)
    return status;
  r->report.end = w.needs_layout                                  ? SYMBOLIC_NEEDS_LAYOUT
                  : w.meets_limit || s->learner.may_have_given_up ? SYMBOLIC_POOR
                  : exceeds_cells(r->ts)                          ? SYMBOLIC_EXCEEDS_CELLS
                                                                  : SYMBOLIC_DISAGREES;
  if (r->report.end == SYMBOLIC_DISAGREES)
    r->report.complaint = "the compiled model does not confirm an error";
  return DD_FINE;
}

static enum dd_status ask_all(struct race *r, struct space *s, unsigned evidence) {
  enum dd_status status = DD_FINE;
  for (uint32_t i = 0; i < r->options->n_questions && status == DD_FINE; i++)
    if (r->options->question[i].kind < SYMBOLIC_CLAIM)
      status = ask(r, s, i, (struct symbolic_answer){0}, r->error_lap == 0 ? evidence : 0);
  return status;
}

/* Deadlocks are known only now. They do not concern the claims. */
static enum dd_status conclude(struct race *r, struct space *s) {
  enum dd_status status = space_conclude(s);
  if (status == DD_FINE && r->options->is_audited && r->error_lap == 0 && !s->is_audited)
    status = symbolic_audit(s, &r->report);
  s->is_audited = status == DD_FINE && r->error_lap == 0;
  if (r->report.complaint != NULL)
    r->report.end = SYMBOLIC_DISAGREES;
  if (status != DD_FINE || r->report.end != SYMBOLIC_RUNNING || r->error_lap != 0)
    return status;
  status = ask_all(r, s, GATE_PROOF);
  if (status != DD_FINE || r->error_lap != 0 ||
      (r->report.end != SYMBOLIC_RUNNING && r->report.end != SYMBOLIC_ANSWERED))
    return status;
  r->report.reached = s->learner.reached;
  r->report.endless = s->oracle.batch.endless;
  r->allowance = FIRST_ALLOWANCE + s->d.work / 2;
  return DD_FINE;
}

enum dd_status agenda_examine(struct race *r, struct space *s) {
  s->learner.has_new_fault = false;
  enum dd_status status = ask_all(r, s, 0);
  if (status == DD_FINE && r->report.end == SYMBOLIC_RUNNING && space_is_complete(s))
    status = conclude(r, s);
  if (status == DD_FINE && r->report.end == SYMBOLIC_RUNNING && r->error_lap != 0 &&
      (space_is_complete(s) || r->lap >= ERROR_LAPS * r->error_lap))
    agenda_fail_all(r, r->answer[0]);
  s->learner.has_new_fault |= status == DD_POSTPONED; /* so it is examined again */
  return status;
}

enum dd_status agenda_widen(struct race *r, struct space *s) {
  const enum dd_status status =
      ask(r, s, r->options->n_questions - 1, (struct symbolic_answer){0}, 0);
  if (status == DD_FINE && s->route.n_rings == 0 && r->report.end == SYMBOLIC_RUNNING)
    r->report.end = SYMBOLIC_POOR;
  return status;
}

/* ---- late questions ---- */

static void poll_question(void *race) {
  struct race *r = race;
  race_count_work(r);
  r->check_in(r->context);
  if (r->best->d.work >= r->postponed_at)
    dd_leave(&r->best->d, DD_POSTPONED);
  if (r->postponed_at != UINT64_MAX && atomic_load(&r->is_withdrawn[r->turn]))
    dd_leave(&r->best->d, DD_CANCELLED);
}

static bool is_open_late(const struct race *r, uint32_t question) {
  return r->options->question[question].kind >= SYMBOLIC_CLAIM &&
         r->answer[question].verdict == SYMBOLIC_OPEN;
}

/* Goes on to the next open question. False if it is the only one. */
static bool pass_turn(struct race *r) {
  uint32_t n_open = 0;
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    n_open += is_open_late(r, i);
  do {
    r->turn = r->turn + 1 < r->options->n_questions ? r->turn + 1 : 0;
    r->allowance *= r->turn == 0 && r->allowance < UINT64_MAX >> 8 ? ALLOWANCE_FACTOR : 1;
  } while (!is_open_late(r, r->turn));
  return n_open > 1;
}

enum dd_status agenda_continue(struct race *r) {
  struct space *s = r->best;
  const bool takes_turns = pass_turn(r) || symbolic_must_yield(r->options);
  const struct symbolic_question *question = &r->options->question[r->turn];
  const double limit =
      fmin(0x1p62, r->options->is_tentative
                       ? FIRST_ALLOWANCE + WORK_PER_STATE * (double)s->count.states
                       : INFINITY);
  const bool is_last_try = !takes_turns || (double)r->allowance >= limit;
  struct symbolic_answer a = {.verdict = SYMBOLIC_DECLINED};
  s->d.poll = poll_question;
  r->postponed_at = s->d.work + (is_last_try ? (uint64_t)limit : r->allowance);
  enum dd_status status =
      atomic_load(&r->is_withdrawn[r->turn]) ? DD_FINE : late_answer(s, question, r->arena, &a);
  r->postponed_at = UINT64_MAX;
  if (status == DD_FINE && s->failing != DD_EMPTY)
    status = ask(r, s, r->turn, a, 0);
  if (s->graph.complaint != NULL) {
    r->report.complaint = s->graph.complaint;
    r->report.end = SYMBOLIC_DISAGREES;
  }
  if (status == DD_STOPPED || r->report.end != SYMBOLIC_RUNNING)
    return status == DD_STOPPED ? status : DD_FINE;
  const unsigned evidence =
      (r->report.reached != NULL ? GATE_PROOF : 0u) | (status != DD_FINE ? GATE_DOUBTED : 0u);
  if (gate_verdict(evidence) != SEARCH_VERIFIED)
    a = (struct symbolic_answer){.verdict = SYMBOLIC_DECLINED};
  if (status != DD_POSTPONED || is_last_try)
    agenda_answer(r, r->turn, a);
  return DD_FINE;
}
