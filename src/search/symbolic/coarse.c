/* coarse.c - see coarse.h. */
#include "search/symbolic/coarse.h"

#include "search/symbolic/agenda.h"
#include "search/symbolic/audit.h"
#include "search/symbolic/economy.h"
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

/* True if an open question is of use to the caller, and holds unless that is NULL. */
static bool may_prove(const struct race *r, const bool *holds) {
  for (uint32_t i = r->options->is_for_claims ? 1 : 0; i < r->options->n_questions; i++)
    if (is_open(r, i) && (holds == NULL || holds[i]))
      return true;
  return false;
}

static bool abstracts_something(const struct abstraction *a) {
  return a->n_counters + a->n_buffers > 0;
}

/* ---- restarts ---- */

/* The next space inherits the variable order. */
static void begin_again(struct racer *x) {
  if (x->space != NULL)
    racer_dismiss(x, RACER_NEW);
}

/* True if the abstraction has changed, so that the racer must leave its space. */
static bool update(struct racer *x) {
  const struct race *r = x->race;
  struct precision p = stages[r->coarse.stage];
  if (is_forced(r))
    p = (struct precision){r->options->forces_sets ? p.kept : KEEPS_ALL,
                           r->options->forces_ranges ? FORCED_VALUES : UINT32_MAX};
  const bool has_changed = abstraction_update(r->coarse.abstraction, p, r->usage);
  if (has_changed)
    begin_again(x);
  return has_changed;
}

/* Goes on to the next stage that makes a difference. */
static void refine(struct racer *x) {
  struct race *r = x->race;
  while (may_prove(r, NULL) && ++r->coarse.stage < COARSE_STAGES)
    if (update(x))
      return;
  racer_dismiss(x, RACER_OUT);
}

void coarse_leave(struct racer *x) {
  if (x->space != NULL)
    x->space->d.work += STEP_WORK;
  x->race->coarse.examined = 0;
  racer_leave(x);
}

/* ---- RACER_NEW ---- */

/* Its supports stay its own, since it may reach cells that the others do not. */
static void prepare(struct racer *x) {
  struct race *r = x->race;
  racer_take_supports(x);
  r->coarse.holds = ARENA_ARRAY(x->arena, r->options->n_questions, bool);
  r->coarse.abstraction = abstraction_open(r->ts->stepper, x->supports.initial, x->arena);
}

static enum dd_status enter(struct racer *x) {
  struct race *r = x->race;
  if (r->coarse.abstraction == NULL)
    prepare(x);
  update(x);
  if (!abstracts_something(r->coarse.abstraction) && !r->options->forces_ranges) {
    x->state = RACER_WAITING;
    return DD_FINE;
  }
  r->report.stats.sets.coarse_runs += abstracts_something(r->coarse.abstraction) ? 1 : 0;
  enum dd_status status = x->cell == NULL ? racer_make_order(x, ORDER_SHORT) : DD_FINE;
  if (status == DD_FINE)
    status = racer_open(x, NULL);
  if (status == DD_FINE)
    x->state = RACER_SEARCHING;
  return status;
}

/* ---- RACER_SEARCHING ---- */

/* Without the lock: clears `holds` for what the states so far violate, without regard to
 * deadlocks. A path with a fault has no successor, so after one nothing holds. */
static void test_questions(void *racer) {
  const struct racer *x = racer;
  const struct symbolic_options *options = x->race->options;
  struct space *s = x->space;
  struct questions *q = &s->questions;
  bool *holds = x->race->coarse.holds;
  holds[0] = questions_faulty(q, s->reached, s->saturation.stuck) == DD_EMPTY &&
             questions_violating(q, s->reached) == DD_EMPTY;
  for (uint32_t i = 1; i < options->n_questions; i++)
    holds[i] = holds[0] && holds[i] &&
               questions_unsafe(q, s->reached, options->question[i].claim) == DD_EMPTY;
}

static enum dd_status look_for_errors(struct racer *x) {
  struct race *r = x->race;
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    r->coarse.holds[i] = is_open(r, i);
  racer_unlock(x);
  const enum dd_status status = racer_lock(x, dd_run(&x->space->d, test_questions, x));
  r->coarse.examined = x->space->d.work;
  return status;
}

/* Looks for errors whenever the work has doubled. */
static enum dd_status search(struct racer *x) {
  struct coarse *c = &x->race->coarse;
  const struct space *s = x->space;
  if (update(x))
    return DD_FINE;
  enum dd_status status = racer_advance(x, s->d.work + s->d.work / 2 + STEP_WORK);
  if (status != DD_FINE || update(x))
    return status;
  c->log2 = fmax(c->log2, s->count.log2);
  if (s->reached == DD_EMPTY ||
      !(space_is_complete(s) || s->learner.has_new_fault || s->d.work > 2 * c->examined))
    return DD_FINE;
  status = look_for_errors(x);
  if (status != DD_FINE || update(x))
    return status;
  if (s->learner.has_new_fault || !may_prove(x->race, c->holds))
    refine(x);
  else if (space_is_complete(s))
    x->state = RACER_PRESENTING;
  return DD_FINE;
}

/* ---- RACER_PRESENTING ---- */

static const uint8_t *copy_marks(const struct racer *x, const uint8_t *by_statement) {
  const size_t n = ts_notes(x->race->ts->shape)->n_statements + (size_t)1;
  return memcpy(arena_alloc(x->arena, n), by_statement, n);
}

/* The proof outlives the space. */
static void describe(const struct racer *x, struct symbolic_report *proof) {
  const struct race *r = x->race;
  const struct space *s = x->space;
  proof->stats = r->report.stats;
  space_describe(s, &proof->stats);
  proof->stats.sets.reorderings = x->run.n_reorderings;
  proof->stats.sets.work = r->report.work;
  proof->work = r->report.work;
  proof->digits = arena_printf(x->arena, "%s", s->count.digits);
  proof->reached = copy_marks(x, s->learner.reached);
  proof->endless = copy_marks(x, s->oracle.batch.endless);
  proof->abstracted = abstraction_describe(r->coarse.abstraction);
}

static void publish(struct racer *x, struct symbolic_report *proof) {
  struct race *r = x->race;
  const struct coarse *c = &r->coarse;
  const struct space *s = x->space;
  const unsigned evidence =
      (space_is_complete(s) ? GATE_PROOF : 0u) | (c->abstraction->is_stale ? GATE_DOUBTED : 0u);
  describe(x, proof);
  r->report.proof = r->coarse.proof;
  r->report.n_proofs++;
  for (uint32_t i = 0; i < r->options->n_questions; i++) {
    if (!is_open(r, i) ||
        gate_verdict(evidence | (c->holds[i] ? 0u : GATE_ERROR)) != SEARCH_VERIFIED)
      continue;
    if (i > 0 || !r->options->deadlock_is_error || s->deadlocks == DD_EMPTY)
      agenda_answer(r, i, (struct symbolic_answer){.verdict = SYMBOLIC_HOLDS, .proof = proof});
    else if (r->report.faultless == NULL)
      r->report.faultless = proof;
  }
}

static enum dd_status present(struct racer *x) {
  struct race *r = x->race;
  assert(r->examiner == x && r->report.n_proofs <= r->coarse.stage);
  struct symbolic_report *proof = &r->coarse.proof[r->report.n_proofs];
  racer_unlock(x);
  enum dd_status status = racer_lock(x, space_conclude(x->space));
  if (status != DD_FINE || update(x))
    return status;
  if (r->options->is_audited) {
    samples_close(proof->samples, r->budget); /* of an audit that had to yield its memory */
    *proof = (struct symbolic_report){.end = SYMBOLIC_RUNNING};
    racer_unlock(x);
    status = racer_lock(x, symbolic_audit_coarse(x->space, r->coarse.holds, proof));
  }
  r->report.coarse_complaint = proof->complaint;
  if (proof->complaint != NULL || (status != DD_FINE && status != DD_STOPPED)) {
    racer_dismiss(x, RACER_OUT);
  } else if (status == DD_FINE) {
    publish(x, proof);
    refine(x);
  }
  return status;
}

void coarse_step(struct racer *x) {
  const enum dd_status status = x->state == RACER_NEW         ? enter(x)
                                : x->state == RACER_SEARCHING ? search(x)
                                                              : present(x);
  if (status == DD_FINE || x->state == RACER_LEAVING)
    return;
  if (status == DD_CANCELLED) { /* a cell needs a level */
    supports_mark_written(&x->supports, x->arena);
    x->cell = NULL;
    begin_again(x);
  } else if (status == DD_NO_MEMORY && economy_relieve(x)) {
    begin_again(x);
  } else if (status == DD_NO_MEMORY && x->race->exact_end == SYMBOLIC_RUNNING) {
    racer_dismiss(x, RACER_YIELDED);
  } else if (!update(x)) {
    refine(x);
  }
}

/* ---- its share ---- */

void coarse_follow_exact(struct race *r) {
  struct racer *x = &r->racer[RACER_COARSE];
  enum racer_state *state = x->state == RACER_LEAVING ? &x->next_state : &x->state;
  if (r->winner != NULL || r->error_lap != 0 || !may_prove(r, NULL))
    racer_dismiss(x, RACER_OUT);
  else if (*state == RACER_WAITING ||
           (*state == RACER_YIELDED && r->exact_end != SYMBOLIC_RUNNING))
    *state = RACER_NEW;
}

static bool has_wide_counter(const struct race *r) {
  for (uint32_t i = 0; i < stepper_cells(r->ts->stepper); i++)
    if (cell_usage_counts(&r->usage[i], WIDE_VALUES))
      return true;
  return false;
}

/* True if the exact racers have had their head start, with this much work. */
static bool may_start(const struct race *r, uint64_t work) {
  return work > START_WORK || (r->options->is_tentative && has_wide_counter(r));
}

bool coarse_is_due(const struct race *r) {
  const struct racer *x = &r->racer[RACER_COARSE];
  const struct coarse *c = &r->coarse;
  const uint64_t own = x->work, exact = r->report.work - own;
  assert(own <= r->report.work);
  if (x->state != RACER_NEW && !racer_is_searching(x))
    return false;
  if (r->exact_end != SYMBOLIC_RUNNING)
    return own < LAST_WORK || !r->options->is_tentative ||
           (c->abstraction->n_counters > 0 && (double)own < WORK_PER_STATE * exp2(c->log2));
  if (is_forced(r))
    return own < START_WORK;
  return own < exact && own < HEAD_WORK + exact / SHARE && may_start(r, exact - own);
}

double coarse_spare_due(const struct race *r) {
  return r->exact_end == SYMBOLIC_RUNNING && !is_forced(r) && may_start(r, r->report.work)
             ? (double)r->racer[RACER_COARSE].work * SHARE
             : INFINITY;
}
