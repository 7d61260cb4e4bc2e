/* coarse.c - see coarse.h. */
#include "search/symbolic/coarse.h"

#include "search/symbolic/agenda.h"
#include "search/symbolic/audit.h"
#include "search/symbolic/racer.h"

#include "search/gate.h"
#include "ts/samples.h"

#include <math.h>
#include <string.h>

enum {
  /* The exact racers get this much work first, so that a small model keeps its exact count. The
   * coarse one then gets as much as they, up to HEAD_WORK, and a part of their work beyond. */
  START_WORK = 1 << 20,
  HEAD_WORK = 1 << 19,
  SHARE = 10,
  /* Beside an explicit search, it starts at once if a counter has this many values. */
  WIDE_VALUES = 300,
  /* Once they have given up, it goes on up to this much work. Ranges do so as long as they find
   * a state for each WORK_PER_STATE. */
  LAST_WORK = 1 << 23,
  WORK_PER_STATE = 16,
  STEP_WORK = 1 << 13, /* the least between two updates of the abstraction, and for a restart */
  FORCED_VALUES = 2
};

/* Ranges seldom cause an error, and then mostly those of short loops. */
static const struct precision stages[COARSE_STAGES] = {
    {KEEPS_NOTHING, 64}, {KEEPS_FRONT, 64}, {KEEPS_ALL, 64}, {KEEPS_ALL, 1024}};

static bool is_forced(const struct race *r) {
  return r->options->forces_ranges || r->options->forces_sets;
}

static bool is_open(const struct race *r, uint32_t question) {
  return r->options->question[question].kind < SYMBOLIC_CLAIM &&
         r->answer[question].verdict == SYMBOLIC_OPEN;
}

/* ---- restarts ---- */

/* The next space inherits the variable order. */
static void close_space(struct race *r) {
  struct coarse *c = &r->coarse;
  struct space *s = c->racer.space;
  if (s == NULL)
    return;
  s->d.work += STEP_WORK;
  c->closed_work += s->d.work;
  c->cell = s->learner.cell;
  racer_drop(r, &c->racer);
  c->racer = (struct racer){.space = NULL};
  c->examined = 0;
}

/* True if the abstraction has changed, which closes the space. */
static bool update(struct race *r) {
  struct precision p = stages[r->coarse.stage];
  if (is_forced(r))
    p = (struct precision){r->options->forces_sets ? p.kept : KEEPS_ALL,
                           r->options->forces_ranges ? FORCED_VALUES : UINT32_MAX};
  const bool has_changed = abstraction_update(r->coarse.abstraction, p, r->usage);
  if (has_changed)
    close_space(r);
  return has_changed;
}

/* Goes on to the next stage that makes a difference. */
static void refine(struct race *r) {
  close_space(r);
  while (++r->coarse.stage < COARSE_STAGES && !update(r))
    continue;
}

static void end(struct race *r) {
  close_space(r);
  r->coarse.stage = COARSE_STAGES;
}

/* The exact racers may have computed the first order already. */
static enum dd_status open_space(struct race *r) {
  struct coarse *c = &r->coarse;
  struct orders own = {&c->supports, &r->stop, r->arena, NULL};
  const bool is_same = memcmp(c->supports.is_variable, r->supports.is_variable,
                              stepper_cells(r->ts->stepper)) == 0;
  if (c->cell == NULL)
    c->cell = order_make(is_same ? &r->orders : &own, ORDER_SHORT, &c->n_levels);
  r->report.stats.sets.coarse_runs +=
      c->abstraction->n_counters + c->abstraction->n_buffers > 0;
  return racer_open(r, &c->racer, c->cell, c->n_levels);
}

/* ---- answers ---- */

/* Sets `holds` for the states so far, without regard to deadlocks. A path with a fault has no
 * successor, so after one nothing holds. */
static void test_questions(void *race) {
  struct race *r = race;
  struct space *s = r->coarse.racer.space;
  struct questions *q = &s->questions;
  bool *holds = r->coarse.holds;
  holds[0] = questions_faulty(q, s->reached, s->saturation.stuck) == DD_EMPTY &&
             questions_violating(q, s->reached) == DD_EMPTY;
  for (uint32_t i = 1; i < r->options->n_questions; i++)
    holds[i] = holds[0] && is_open(r, i) &&
               questions_unsafe(q, s->reached, r->options->question[i].claim) == DD_EMPTY;
}

/* True if an open question is of use to the caller, and holds unless that is NULL. */
static bool may_prove(const struct race *r, const bool *holds) {
  for (uint32_t i = r->options->is_for_claims; i < r->options->n_questions; i++)
    if (is_open(r, i) && (holds == NULL || holds[i]))
      return true;
  return false;
}

static const uint8_t *copy_marks(struct race *r, const uint8_t *by_statement) {
  const size_t n = ts_notes(r->ts->shape)->n_statements + (size_t)1;
  return memcpy(arena_alloc(r->arena, n), by_statement, n);
}

/* The proof outlives the space. */
static void publish(struct race *r, struct symbolic_report *proof) {
  const struct coarse *c = &r->coarse;
  const struct space *s = c->racer.space;
  const unsigned evidence =
      (space_is_complete(s) ? GATE_PROOF : 0u) | (c->abstraction->is_stale ? GATE_DOUBTED : 0u);
  proof->stats = r->report.stats;
  space_describe(s, &proof->stats);
  proof->stats.sets.reorderings = c->racer.n_reorderings;
  proof->stats.sets.bytes = r->report.stats.sets.bytes;
  proof->stats.sets.work = proof->work = r->report.work;
  proof->digits = arena_printf(r->arena, "%s", s->count.digits);
  proof->reached = copy_marks(r, s->learner.reached);
  proof->endless = copy_marks(r, s->oracle.batch.endless);
  proof->abstracted = abstraction_describe(c->abstraction);
  for (uint32_t i = 0; i < r->options->n_questions; i++) {
    if (!is_open(r, i) ||
        gate_verdict(evidence | (c->holds[i] ? 0u : GATE_ERROR)) != SEARCH_VERIFIED)
      continue;
    if (i > 0 || !r->options->deadlock_is_error || s->deadlocks == DD_EMPTY)
      agenda_answer(r, i, (struct symbolic_answer){SYMBOLIC_HOLDS, .proof = proof});
    else if (r->report.faultless == NULL)
      r->report.faultless = proof;
  }
}

static enum dd_status conclude(struct race *r) {
  struct coarse *c = &r->coarse;
  struct symbolic_report *proof = &c->proof[c->stage];
  enum dd_status status = space_conclude(c->racer.space);
  if (status != DD_FINE || update(r))
    return status;
  if (r->options->is_audited)
    status = symbolic_audit_coarse(c->racer.space, c->holds, proof);
  r->report.coarse_complaint = proof->complaint;
  if (status != DD_FINE || proof->complaint != NULL) {
    end(r);
    return status;
  }
  publish(r, proof);
  refine(r);
  return DD_FINE;
}

/* Looks for errors whenever the work has doubled. */
static enum dd_status advance(struct race *r) {
  struct coarse *c = &r->coarse;
  struct space *s = c->racer.space;
  enum dd_status status = racer_advance(r, &c->racer, s->d.work + s->d.work / 2 + STEP_WORK);
  if (status != DD_FINE || update(r) || s->reached == DD_EMPTY ||
      !(space_is_complete(s) || s->learner.has_new_fault || s->d.work > 2 * c->examined))
    return status;
  status = dd_run(&s->d, test_questions, r);
  c->examined = s->d.work;
  if (status != DD_FINE || update(r))
    return status;
  if (s->learner.has_new_fault || !may_prove(r, c->holds))
    refine(r);
  else if (space_is_complete(s))
    return conclude(r);
  return DD_FINE;
}

/* ---- its share ---- */

static bool has_wide_counter(const struct race *r) {
  for (uint32_t i = 0; i < stepper_cells(r->ts->stepper); i++)
    if (r->usage[i].is_counter && r->usage[i].values >= WIDE_VALUES)
      return true;
  return false;
}

static bool is_due(const struct race *r) {
  const struct coarse *c = &r->coarse;
  const struct space *s = c->racer.space;
  const uint64_t own = c->closed_work + (s == NULL ? 0 : s->d.work),
                 exact = r->report.work - own;
  if (r->exact_end != SYMBOLIC_RUNNING)
    return own < LAST_WORK || !r->options->is_tentative ||
           (c->abstraction->n_counters > 0 && (double)own < WORK_PER_STATE * exp2(c->log2));
  if (c->is_short_of_memory)
    return false;
  if (is_forced(r))
    return own < START_WORK;
  const uint64_t start = r->options->is_tentative && has_wide_counter(r) ? 0 : START_WORK;
  return own + start < exact && own < HEAD_WORK + exact / SHARE;
}

bool coarse_step(struct race *r) {
  struct coarse *c = &r->coarse;
  if (c->abstraction == NULL || r->allowance > 0 || r->error_lap != 0 || !may_prove(r, NULL))
    end(r);
  if (c->stage == COARSE_STAGES || !is_due(r))
    return false;
  update(r);
  if (c->abstraction->n_counters + c->abstraction->n_buffers == 0 && !r->options->forces_ranges)
    return false;
  const enum dd_status status = c->racer.space == NULL ? open_space(r) : advance(r);
  if (c->racer.space != NULL)
    c->log2 = fmax(c->log2, c->racer.space->count.log2);
  if (status == DD_CANCELLED) { /* a cell needs a level */
    close_space(r);
    supports_mark_written(&c->supports, r->arena);
    c->cell = NULL;
  } else if (status == DD_STOPPED) {
    r->report.end = SYMBOLIC_STOPPED;
  } else if (status == DD_NO_MEMORY && r->exact_end == SYMBOLIC_RUNNING) {
    coarse_yield(r);
  } else if (status != DD_FINE && c->stage < COARSE_STAGES && !update(r)) {
    refine(r);
  }
  return true;
}

void coarse_yield(struct race *r) {
  close_space(r);
  r->coarse.is_short_of_memory = true;
}

void coarse_open(struct race *r) {
  struct coarse *c = &r->coarse;
  const uint32_t n = stepper_cells(r->ts->stepper);
  if (!r->options->abstracts)
    return;
  c->supports = r->supports;
  c->supports.is_variable = memcpy(ARENA_ARRAY(r->arena, n, bool), r->supports.is_variable, n);
  c->holds = ARENA_ARRAY(r->arena, r->options->n_questions, bool);
  c->abstraction = abstraction_open(r->ts->stepper, r->supports.initial, r->arena);
}

void coarse_close(struct race *r) {
  close_space(r);
  for (uint32_t i = 0; i < COARSE_STAGES; i++)
    samples_close(r->coarse.proof[i].samples, r->budget);
}
