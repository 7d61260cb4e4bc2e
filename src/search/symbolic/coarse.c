/* coarse.c - see coarse.h. */
#include "search/symbolic/coarse.h"

#include "search/symbolic/abstract_path.h"
#include "search/symbolic/agenda.h"
#include "search/symbolic/audit.h"
#include "search/symbolic/economy.h"
#include "search/symbolic/hidden_path.h"
#include "search/symbolic/hiding_trial.h"
#include "search/symbolic/preview.h"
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

enum {
  /* Hiding starts after this much work of the exact racers, with a group of so many values. */
  HIDING_START_WORK = 1 << 22,
  HIDING_VALUES = 8,
  HIDING_TRIALS = 12, /* the most classes that are tried */
  /* It gets as much work as the exact racers if it shrinks their diagram by this factor. */
  PROMISING_FACTOR = 2
};

/* Ranges seldom cause an error, and then mostly those of short loops. */
static const struct precision stages[COARSE_STAGES] = {
    {KEEPS_NOTHING, 64}, {KEEPS_FRONT, 64}, {KEEPS_ALL, 64}, {KEEPS_ALL, 1024}};

static bool hides(const struct racer *x) {
  return racer_index(x) == RACER_HIDING;
}

static bool is_forced(const struct racer *x) {
  const struct symbolic_options *o = x->race->options;
  return hides(x) ? o->forces_hiding : o->forces_ranges || o->forces_sets;
}

static bool is_open(const struct race *r, uint32_t question) {
  return r->options->question[question].kind < SYMBOLIC_CLAIM &&
         r->answer[question].verdict == SYMBOLIC_OPEN;
}

/* True if it may answer the question. In the condition of a test for vacuity, an atom that
 * needs a hidden value would count as false. */
static bool suits(const struct racer *x, uint32_t question) {
  const struct claim *claim = x->race->options->question[question].claim;
  return is_open(x->race, question) &&
         (claim == NULL || (!claim->is_of_steps && (!hides(x) || claim->condition == NULL)));
}

static bool is_wanted(const struct racer *x, uint32_t question) {
  return suits(x, question) && (question > 0 || !x->race->options->is_for_claims);
}

/* True if a question is wanted, and holds unless that is NULL. */
static bool may_prove(const struct racer *x, const bool *holds) {
  for (uint32_t i = 0; i < x->race->options->n_questions; i++)
    if (is_wanted(x, i) && (holds == NULL || holds[i]))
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

static bool update_ranges(const struct racer *x) {
  const struct race *r = x->race;
  struct precision p = stages[racer_coarse(x)->stage];
  if (is_forced(x))
    p = (struct precision){r->options->forces_sets ? p.kept : KEEPS_ALL,
                           r->options->forces_ranges ? FORCED_VALUES : UINT32_MAX};
  return abstraction_update(racer_coarse(x)->abstraction, p, r->usage);
}

/* True if the view has changed, so that the racer must leave its space. */
static bool update(struct racer *x) {
  const bool has_changed =
      hides(x) ? hiding_update(racer_coarse(x)->hiding, true) : update_ranges(x);
  if (has_changed)
    begin_again(x);
  return has_changed;
}

/* The classes before the last one get a stage without any further class. */
static void drop_class(struct racer *x) {
  struct coarse *c = racer_coarse(x);
  hiding_drop_class(c->hiding);
  c->is_chosen = c->hiding->n_classes > 0;
  c->has_supports = false;
  c->outlook = HIDING_UNASSESSED;
  begin_again(x);
}

/* Goes on to the next stage that makes a difference. */
static void refine(struct racer *x) {
  while (may_prove(x, NULL) && ++racer_coarse(x)->stage < COARSE_STAGES) {
    if (hides(x))
      drop_class(x);
    if (hides(x) || update(x))
      return;
  }
  racer_dismiss(x, RACER_OUT);
}

void coarse_leave(struct racer *x) {
  if (x->space != NULL)
    x->space->d.work += STEP_WORK;
  racer_coarse(x)->examined = 0;
  racer_leave(x);
}

/* ---- RACER_NEW ---- */

/* Its supports stay its own, since it may reach cells that the others do not. */
static void prepare(struct racer *x) {
  const struct race *r = x->race;
  struct coarse *c = racer_coarse(x);
  racer_take_supports(x);
  c->holds = ARENA_ARRAY(x->arena, r->options->n_questions, bool);
  if (hides(x))
    c->hiding = hiding_open(r->ts->stepper, x->supports.initial, x->arena);
  else
    c->abstraction = abstraction_open(r->ts->stepper, x->supports.initial, x->arena);
  c->view = hides(x) ? hidden_path_view(c->hiding) : abstract_path_view(c->abstraction);
}

static enum dd_status open_space(struct racer *x) {
  enum dd_status status = x->cell == NULL ? racer_make_order(x, ORDER_SHORT) : DD_FINE;
  if (status == DD_FINE)
    status = racer_open(x, NULL);
  if (status == DD_FINE)
    x->state = RACER_SEARCHING;
  return status;
}

static enum dd_status enter_ranges(struct racer *x) {
  struct race *r = x->race;
  update(x);
  const bool is_abstract = abstracts_something(racer_coarse(x)->abstraction);
  if (!is_abstract && !r->options->forces_ranges) {
    x->state = RACER_WAITING;
    return DD_FINE;
  }
  r->report.stats.sets.coarse_runs += is_abstract ? 1 : 0;
  return open_space(x);
}

/* Drops the class that it has just added, unless the walks leave something to prove. */
static enum dd_status try_class(struct racer *x) {
  struct coarse *c = racer_coarse(x);
  for (uint32_t i = 0; i < x->race->options->n_questions; i++)
    c->holds[i] = is_wanted(x, i);
  racer_unlock(x);
  const uint64_t work = hiding_try(c->hiding, x->race->options, c->holds, &x->stop);
  const enum dd_status status = racer_lock(x, DD_FINE);
  racer_spend(x, work);
  if (!may_prove(x, c->holds))
    hiding_drop_class(c->hiding);
  return status;
}

/* The hidden cells no longer tie others together, so the order needs new supports. */
static enum dd_status find_supports(struct racer *x) {
  racer_coarse(x)->has_supports = true;
  x->cell = NULL;
  racer_unlock(x);
  x->supports =
      (struct supports){.stepper = x->supports.stepper, .initial = x->supports.initial};
  const uint64_t work = supports_find(&x->supports, racer_coarse(x)->view, &x->stop, x->arena);
  const enum dd_status status = racer_lock(x, DD_FINE);
  racer_spend(x, work);
  return status;
}

static enum dd_status enter_hiding(struct racer *x) {
  struct race *r = x->race;
  struct coarse *c = racer_coarse(x);
  if (!c->is_chosen && c->n_trials < HIDING_TRIALS &&
      hiding_add_class(c->hiding, r->usage, is_forced(x) ? 0 : HIDING_VALUES)) {
    c->n_trials++;
    return try_class(x);
  }
  if (c->hiding->n_classes == 0) {
    x->state = RACER_WAITING;
    return DD_FINE;
  }
  if (!c->has_supports && find_supports(x) != DD_FINE)
    return DD_STOPPED;
  c->is_chosen = true;
  r->report.stats.sets.coarse_runs++;
  update(x);
  return open_space(x);
}

static enum dd_status enter(struct racer *x) {
  if (racer_coarse(x)->view == NULL)
    prepare(x);
  return hides(x) ? enter_hiding(x) : enter_ranges(x);
}

/* ---- RACER_SEARCHING ---- */

/* Without the lock: clears `holds` for what the states so far violate, without regard to
 * deadlocks. A path with a fault has no successor, so after one nothing holds. */
static void test_questions(void *racer) {
  const struct racer *x = racer;
  const struct symbolic_options *options = x->race->options;
  struct space *s = x->space;
  struct questions *q = &s->questions;
  bool *holds = racer_coarse(x)->holds;
  holds[0] = questions_faulty(q, s->reached, s->saturation.stuck) == DD_EMPTY &&
             questions_violating(q, s->reached) == DD_EMPTY;
  for (uint32_t i = 1; i < options->n_questions; i++)
    holds[i] = holds[0] && holds[i] &&
               questions_unsafe(q, s->reached, options->question[i].claim) == DD_EMPTY;
}

static enum dd_status look_for_errors(struct racer *x) {
  struct race *r = x->race;
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    racer_coarse(x)->holds[i] = i == 0 || suits(x, i);
  racer_unlock(x);
  const enum dd_status status = racer_lock(x, dd_run(&x->space->d, test_questions, x));
  racer_coarse(x)->examined = x->space->d.work;
  return status;
}

/* Looks for errors whenever the work has doubled. */
static enum dd_status search(struct racer *x) {
  struct coarse *c = racer_coarse(x);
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
  if (s->learner.has_new_fault || !may_prove(x, c->holds))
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
  proof->abstracted = hides(x) ? hiding_describe(racer_coarse(x)->hiding)
                               : abstraction_describe(racer_coarse(x)->abstraction);
}

static void publish(struct racer *x, struct symbolic_report *proof) {
  struct race *r = x->race;
  const struct coarse *c = racer_coarse(x);
  const struct space *s = x->space;
  const bool is_stale = hides(x) ? c->hiding->is_stale : c->abstraction->is_stale;
  const unsigned evidence =
      (space_is_complete(s) ? GATE_PROOF : 0u) | (is_stale ? GATE_DOUBTED : 0u);
  describe(x, proof);
  r->report.proof = r->proof;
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
  assert(r->examiner == x && r->report.n_proofs < COARSE_PROOFS);
  struct symbolic_report *proof = &r->proof[r->report.n_proofs];
  racer_unlock(x);
  enum dd_status status = racer_lock(x, space_conclude(x->space));
  if (status != DD_FINE || update(x))
    return status;
  if (r->options->is_audited) {
    samples_close(proof->samples, r->budget); /* of an audit that had to yield its memory */
    *proof = (struct symbolic_report){.end = SYMBOLIC_RUNNING};
    racer_unlock(x);
    status = racer_lock(x, symbolic_audit(x->space, racer_coarse(x)->holds, proof));
  }
  if (proof->complaint != NULL)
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

void coarse_follow_others(struct racer *x, bool exact_has_stepped) {
  const struct race *r = x->race;
  enum racer_state *state = x->state == RACER_LEAVING ? &x->next_state : &x->state;
  if (r->winner != NULL || r->error_lap != 0 || !may_prove(x, NULL))
    racer_dismiss(x, RACER_OUT);
  else if ((*state == RACER_WAITING && exact_has_stepped) ||
           (*state == RACER_YIELDED && r->exact_end != SYMBOLIC_RUNNING))
    *state = RACER_NEW;
}

void coarse_assess(struct racer *favourite) {
  struct race *r = favourite->race;
  const struct racer *x = &r->racer[RACER_HIDING];
  struct coarse *c = racer_coarse(x);
  if (x->state != RACER_SEARCHING || c->outlook != HIDING_UNASSESSED)
    return;
  const uint32_t n_cells = stepper_cells(r->ts->stepper);
  bool *is_hidden = ARENA_ARRAY(favourite->arena, n_cells, bool);
  for (uint32_t i = 0; i < n_cells; i++)
    is_hidden[i] = hiding_hides(c->hiding, i);
  c->outlook = HIDING_DOUBTFUL;
  racer_unlock(favourite);
  const double factor = space_count(favourite->space) == DD_FINE
                            ? preview_hiding(favourite->space, is_hidden)
                            : 0;
  if (racer_lock(favourite, DD_FINE) == DD_FINE && factor >= PROMISING_FACTOR &&
      c->outlook == HIDING_DOUBTFUL)
    c->outlook = HIDING_PROMISING;
}

static bool has_wide_counter(const struct race *r) {
  for (uint32_t i = 0; i < stepper_cells(r->ts->stepper); i++)
    if (cell_usage_counts(&r->usage[i], WIDE_VALUES))
      return true;
  return false;
}

/* True if the exact racers have had their head start, with this much work. */
static bool may_start(const struct racer *x, uint64_t work) {
  if (hides(x))
    return work > HIDING_START_WORK;
  return work > START_WORK || (x->race->options->is_tentative && has_wide_counter(x->race));
}

/* The exact racers get this many times its work. */
static uint64_t share_of(const struct racer *x) {
  return racer_coarse(x)->outlook == HIDING_PROMISING ? 1 : SHARE;
}

/* Beside an explicit search, once the exact racers have given up. */
static bool may_go_on(const struct racer *x) {
  const struct coarse *c = racer_coarse(x);
  return x->work < LAST_WORK || ((hides(x) || c->abstraction->n_counters > 0) &&
                                 (double)x->work < WORK_PER_STATE * exp2(c->log2));
}

bool coarse_is_due(const struct racer *x) {
  const struct race *r = x->race;
  const uint64_t own = x->work, exact = r->report.work - own;
  assert(own <= r->report.work);
  if (x->state != RACER_NEW && !racer_is_searching(x))
    return false;
  if (r->exact_end != SYMBOLIC_RUNNING)
    return !r->options->is_tentative || may_go_on(x);
  if (is_forced(x))
    return own < START_WORK;
  return own < exact && own < HEAD_WORK + exact / share_of(x) && may_start(x, exact - own);
}

double coarse_spare_due(const struct racer *x) {
  const struct race *r = x->race;
  return r->exact_end == SYMBOLIC_RUNNING && !is_forced(x) && may_start(x, r->report.work)
             ? (double)x->work * (double)share_of(x)
             : INFINITY;
}
