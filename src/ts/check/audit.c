/* audit.c - divides the credit of an audit among its samples, and runs the tests within it. See
 * audit.h.
 *
 * Samples are taken by rank, and within a rank the latest first, since those are the rare ones.
 * Each is tested itself. What is left of its share goes into two walks: one outside its reduced
 * set (persistence.h), and one in the unreduced model, where dead variables have real values.
 * Both prefer the actions that they have taken least.
 */
#include "ts/check/audit.h"

#include "ts/check/checker.h"
#include "ts/check/diamond.h"
#include "ts/check/fingerprints.h"
#include "ts/check/lockstep.h"
#include "ts/check/merge_dead.h"
#include "ts/check/symmetry_check.h"
#include "ts/forward.h"
#include "ts/product/shape.h"

#include "base/bits.h"

#include <stdio.h>

struct meter {
  uint64_t work;  /* expansions, events and steps of atomic sequences */
  uint64_t limit; /* the `work` at which the current test ends */
  /* The test has exceeded its limit, or has met a limit of Cairn, beyond which the model's
   * successors prove nothing. */
  bool is_stopped;
  bool errors_are_limits; /* model errors are limits, as the overflows of a net are */
  struct ts_batch batch;  /* only its tick is set */
};

struct metered {
  struct forward forward;
  struct meter *meter;
};

enum {
  LIST = 8,
  START_PART = 8,  /* the walk from the initial state gets this part of the credit */
  TEST_PART = 8,   /* a state can take its share and this part of the credit */
  EVENT_WORK = 64, /* a state may also take this for each event, so that its test can end */
  SHORT_WALKS = 8,
  SHORT_STEPS = 4,  /* enough for two processes to make two steps each */
  OLD_STEPS = 16,   /* in a row, through states that are tested already, end a walk */
  PAIRS = 1 << 15,  /* counters for the pairs of a local location and another action */
  PAIR_TESTS = 2,   /* the tests of each pair */
  WHOLE_FACTOR = 2, /* an audit that can become whole may take this multiple of its credit */
  WHOLE_WORK = 256, /* a whole audit may also take this much for each sample */
};

struct audit {
  const struct audit_task *task;
  struct audit_result *result;
  struct budget *budget;
  const struct ts_shape *shape;
  const struct ts_facts *facts;
  struct meter meter;
  uint64_t share_ends; /* the work at which the current sample has used its share */
  uint64_t locals_end; /* the work after which the current state begins no test of a location */
  struct metered views[2];
  const struct ts *reduced, *full; /* metered; `full` may be NULL */
  /* The checks, each NULL if it does not apply. */
  struct por_check *sets;
  struct ts *renamings, *diamond, *assumptions;
  struct lockstep *lockstep;
  struct check meaning; /* for real_sets.c; it borrows `successors` */
  /* The walk in the full model. */
  bool is_real; /* it began in an initial state, and not in one of the reduced model */
  struct list_poll poll;
  struct list successors, rows; /* `rows` has its first state and the current one */
  struct list chosen;           /* only its edges are used */
  struct fingerprints visited;
  struct ts_range postponed; /* local actions that it takes only if nothing else is new */
  uint64_t random;
  uint8_t pair[PAIRS];
  uint8_t *executed; /* by statement */
  uint32_t uses[];   /* by action */
};

/* A wrong result does not say which fact is to blame, so the tests go on after one. */
static bool has_failed(const struct audit *a) {
  return a->result->failed != CHECK_NOTHING && a->result->failed != CHECK_RESULT;
}

/* Keeps the first complaint, which may be NULL. */
static void note(struct audit *a, enum check_fact fact, const char *complaint) {
  if (complaint == NULL || has_failed(a) || fact == a->result->failed)
    return;
  a->result->failed = fact;
  snprintf(a->result->complaint, sizeof a->result->complaint, "%s", complaint);
}

static void note_state(struct audit *a, enum check_fact fact, const char *what, uint32_t action,
                       const uint8_t *state) {
  char text[CHECK_SENTENCE];
  check_describe(a->shape, what, action, state, text);
  note(a, fact, text);
}

static void note_assumptions(struct audit *a) {
  note(a, ts_facts_failed(a->assumptions), ts_facts_complaint(a->assumptions));
}

/* ---- bounding the work ---- */

/* Bounds the work of self-checks, by counting what they ask of a model.
 *
 * The checks get `batch` in place of a search's, and the models as meter_wrap() returns them.
 * Once the meter has stopped, their lists fail as if the search had been interrupted.
 */

enum { STEPS_PER_TICK = 4096 /* steps of a long event, as compiled models count them */ };

static int32_t has_stopped(void *meter) {
  return ((const struct meter *)meter)->is_stopped;
}

/* Begins a test that may raise the work to `limit`. */
static void meter_begin(struct meter *m, uint64_t limit) {
  m->limit = limit;
  m->is_stopped = false;
  m->batch = (struct ts_batch){.tick = has_stopped, .context = m};
}

/* Counts down the ticks that one call may take. */
static int32_t count_tick(void *left) {
  return --*(int64_t *)left < 0;
}

/* A caller without a tick fires a single event, and cannot be stopped. */
static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  const struct metered *own = forward_of(ts);
  const struct ts *inner = own->forward.inner;
  struct meter *m = own->meter;
  struct ts_effort effort = {0};
  struct ts_batch batch = *out;
  int64_t ticks = m->limit > m->work ? (int64_t)((m->limit - m->work) / STEPS_PER_TICK) : 0;
  batch.tick = out->tick == NULL ? NULL : count_tick;
  batch.context = &ticks;
  batch.effort = &effort;
  batch.defers_removals = 1;
  const int32_t status = ts_code(inner)->successors(inner, state, length, cursor, skip, &batch);
  m->work += 1 + (batch.n - out->n) + effort.steps + effort.iterations / 2;
  m->is_stopped |= status == TS_STOPPED || m->work > m->limit;
  for (const struct ts_edge *e = batch.edge + out->n; e < batch.edge + batch.n; e++)
    if (e->kind == TS_MODEL_ERROR && (m->errors_are_limits || check_is_limit(ts->shape, e)))
      m->is_stopped = true;
  out->n = batch.n;
  return m->is_stopped && out->tick != NULL && out->tick(out->context) != 0 ? TS_STOPPED
                                                                            : status;
}

/* The model, in which removals have no priority (ts_batch.defers_removals). */
static const struct ts *meter_wrap(struct meter *m, struct metered *own,
                                   const struct ts *model) {
  forward_open(&own->forward, model);
  own->forward.code.successors = successors;
  own->meter = m;
  return &own->forward.ts;
}

/* ---- the walk in the full model ---- */

/* Tests a local location when it is first met. Later it needs an action beside it that is new
 * to it, and a sample with some of its share left. A state of many processes may have more new
 * locations than its test can afford. Those wait for a later state. */
static void test_local(void *audit, const struct ts_local *q, const uint8_t *state,
                       uint32_t length) {
  struct audit *a = audit;
  const struct ts_range actions = facts_local_actions(a->shape, q, state);
  const struct ts_batch *beside = &a->successors.batch;
  const uint32_t n = a->meter.work < a->share_ends ? beside->n : 0;
  bool is_new = false;
  if (a->meter.work > a->locals_end)
    return;
  for (uint32_t i = 0; i <= n; i++) {
    const uint32_t other = i < n ? beside->edge[i].event.action : TS_NONE;
    uint8_t *tests =
        &a->pair[((actions.first * 0x9E3779B1u + other) * 0x85EBCA6Bu >> 16) % PAIRS];
    if (*tests < (i < n ? PAIR_TESTS : 1)) {
      ++*tests;
      is_new = true;
    }
  }
  if (is_new)
    ts_facts_test_local(a->assumptions, actions, state, length);
}

/* A real run must not meet an error that the search has ruled out. */
static void test_verdict(struct audit *a, const uint8_t *state, uint32_t length) {
  const struct ts_batch *batch = &a->successors.batch;
  uint32_t fault = TS_NONE;
  if (ts_code(a->full)->violated(a->full, state, length, 0, &fault) < a->shape->n_properties)
    note_state(a, CHECK_RESULT, "the search has missed a violated invariant", TS_NONE, state);
  if (a->task->is_deadlock_free && batch->n == 0 && !ts_is_valid_end(a->full, state, length))
    note_state(a, CHECK_RESULT, "the search has missed a deadlock", TS_NONE, state);
  for (uint32_t i = 0; i < batch->n; i++)
    if (batch->edge[i].kind != TS_FINE)
      note_state(a, CHECK_RESULT, "the search has missed an error in",
                 batch->edge[i].event.action, state);
}

static int32_t is_stepper_spent(void *audit) {
  const struct audit *a = audit;
  return a->meaning.poll.work >= a->task->stepper_credit;
}

/* Compares a->successors with what the interpreter makes of the state. */
static void test_meaning(struct audit *a, const uint8_t *state, uint32_t length) {
  struct check *c = &a->meaning;
  c->original = a->successors;
  if (!is_stepper_spent(a) && !check_real_sets(c, state, length) && c->complaint[0] != '\0')
    note_state(a, CHECK_MEANING, c->complaint, TS_NONE, state);
}

/* Fills a->successors. False if the test was stopped, or these mean nothing. */
static bool expand(struct audit *a, const uint8_t *state, uint32_t length) {
  return list_fill(&a->successors, a->full, ts_code(a->full), state, length, NULL) &&
         (a->is_real ||
          !facts_may_miss_argument(a->shape, a->facts, state, &a->successors.batch));
}

static uint64_t test_limit(const struct audit *a) {
  const uint64_t work = a->meter.work;
  return MAX_OF(work, a->share_ends) + a->task->credit / TEST_PART;
}

/* Leaves the state's successors in a->successors. False if the test was stopped. */
static bool test_state(struct audit *a, const uint8_t *state, uint32_t length) {
  if (!expand(a, state, length))
    return false;
  a->locals_end = test_limit(a);
  a->meter.limit = a->locals_end + (uint64_t)EVENT_WORK * a->successors.batch.n;
  for (uint32_t i = 0; a->lockstep != NULL && i < a->facts->local.n; i++)
    if (facts_local_actions(a->shape, &a->facts->local.at[i], state).n > 0)
      test_local(a, &a->facts->local.at[i], state, length);
  if (a->lockstep != NULL) {
    const struct lockstep_result r = lockstep_test(a->lockstep, state, length, &a->successors);
    ts_facts_test_state(a->assumptions, state, length, &a->successors,
                        r.omits_removal || a->facts->removes_at_once);
    note_assumptions(a);
    if (r.what != NULL)
      note_state(a, CHECK_CODE, r.what, r.action, state);
  }
  if (a->task->samples == NULL)
    test_meaning(a, state, length);
  if (a->task->is_error_free)
    test_verdict(a, state, length);
  return !a->meter.is_stopped;
}

/* The successor by the least used action among those not yet visited, or else a random one;
 * TS_NONE if there is none. */
static uint32_t choose_step(struct audit *a, bool *is_new) {
  const struct ts_batch *batch = &a->successors.batch;
  const uint32_t start = (uint32_t)(bits_next_random(&a->random) >> 32);
  uint32_t best = TS_NONE, any = TS_NONE, least = UINT32_MAX;
  for (uint32_t k = 0; k < batch->n; k++) {
    const uint32_t i = (uint32_t)((start + (uint64_t)k) % batch->n);
    const struct ts_edge *edge = &batch->edge[i];
    if (edge->kind == TS_MODEL_ERROR)
      continue;
    any = i;
    const uint32_t action = edge->event.action;
    const uint32_t uses =
        action - a->postponed.first < a->postponed.n ? UINT32_MAX - 1 : a->uses[action];
    if (uses < least &&
        !fingerprints_has(&a->visited, list_row(&a->successors, i), edge->length, 0)) {
      best = i;
      least = uses;
    }
  }
  *is_new = best != TS_NONE;
  return *is_new ? best : any;
}

/* Under priorities, local steps need not commute with the others (merge_dead.c). So a walk
 * leaves a process at one, to see whether it is held up for good. The least used are preferred.
 */
static void postpone_local(struct audit *a, const uint8_t *state) {
  for (uint32_t i = 0; a->facts->has_priorities && i < a->facts->local.n; i++) {
    const struct ts_range local = facts_local_actions(a->shape, &a->facts->local.at[i], state);
    if (local.n > 0 &&
        (a->postponed.n == 0 || a->uses[local.first] < a->uses[a->postponed.first] / 2)) {
      a->postponed = local;
      a->uses[local.first]++;
    }
  }
}

/* Takes at most n steps from the state in the first of a->rows, until the work reaches `ends`.
 * False if it was stopped. */
static bool walk(struct audit *a, uint32_t length, uint32_t n, uint64_t ends) {
  uint8_t *state = a->rows.batch.rows + a->rows.batch.stride;
  bool is_new = false, fine = true;
  a->postponed.n = 0;
  memcpy(state, a->rows.batch.rows, a->rows.batch.stride);
  for (uint32_t old = 0; fine && old < OLD_STEPS && a->meter.work < ends && !has_failed(a);) {
    if (is_new) {
      fine = fingerprints_at(&a->visited, state, length, 0) != NULL &&
             test_state(a, state, length);
      a->result->walked += fine ? 1 : 0;
    } else {
      fine = expand(a, state, length);
    }
    postpone_local(a, state);
    const uint32_t i = fine && n-- > 0 ? choose_step(a, &is_new) : TS_NONE;
    if (i == TS_NONE)
      break;
    a->uses[a->successors.batch.edge[i].event.action]++;
    length = a->successors.batch.edge[i].length;
    memcpy(state, list_row(&a->successors, i), a->rows.batch.stride);
    old = is_new ? 0 : old + 1;
  }
  return fine;
}

/* Tests the state in the first of a->rows. Short walks then try the orders of its next steps,
 * and a long one follows their effects. False if that first test was stopped. */
static bool explore(struct audit *a, uint32_t length) {
  list_poll_begin(&a->poll, &a->meter.batch);
  if (a->assumptions != NULL)
    ts_facts_begin(a->assumptions, &a->meter.batch);
  if (!test_state(a, a->rows.batch.rows, length))
    return false;
  if (a->task->samples != NULL)
    test_meaning(a, a->rows.batch.rows, length);
  if (a->task->samples != NULL && a->task->is_plain)
    return true;
  if (a->is_real && a->result->walked == 0 && a->meter.work >= a->share_ends)
    a->share_ends = test_limit(a); /* only this walk is a real run, so it is always made */
  const uint64_t half = a->meter.work / 2 + a->share_ends / 2;
  bool fine = true;
  for (uint32_t i = 0; i < SHORT_WALKS && fine; i++)
    fine = walk(a, length, SHORT_STEPS, half);
  if (fine)
    walk(a, length, UINT32_MAX, a->share_ends);
  return true;
}

static void begin_test(struct audit *a) {
  meter_begin(&a->meter, test_limit(a));
}

static void test_initial(struct audit *a) {
  uint8_t *state = a->rows.batch.rows;
  a->share_ends = a->task->credit / START_PART;
  a->is_real = true;
  for (uint32_t i = 0; i < a->shape->n_initial && a->meter.work < a->share_ends; i++) {
    memset(state, 0, a->rows.batch.stride);
    const uint32_t length = ts_code(a->full)->initial(a->full, i, state);
    if (a->lockstep != NULL && !lockstep_begins_alike(a->lockstep, i, state, length))
      note_state(a, CHECK_CODE, "the reduced model begins with other values", TS_NONE, state);
    begin_test(a);
    explore(a, length);
  }
}

static void test_executed(struct audit *a) {
  const struct ts_notes *notes = ts_notes(a->shape);
  char text[CHECK_SENTENCE];
  if (a->task->reached != NULL &&
      check_find_unreached(notes, a->executed, a->task->reached, text))
    note(a, CHECK_RESULT, text);
}

/* ---- one sample ---- */

/* False if the test was stopped, or memory ran out. */
static bool test_set(struct audit *a, const struct sample *s) {
  struct ts_batch *chosen = &a->chosen.batch;
  while (chosen->capacity < s->n_chosen)
    if (!list_grow(&a->chosen))
      return false;
  for (uint32_t i = 0; i < s->n_chosen; i++)
    chosen->edge[i].event.action = s->chosen[i];
  const uint64_t left = a->share_ends > a->meter.work ? a->share_ends - a->meter.work : 0;
  const uint64_t before = por_check_report(a->sets).outside;
  por_check_add(a->sets, (struct por_check_expansion){s->state, s->length, chosen->edge,
                                                      s->n_chosen, &a->meter.batch,
                                                      a->task->is_fair, 1 + left / 3 * 2});
  const struct por_check_report report = por_check_report(a->sets);
  a->result->walked += report.outside > before ? report.outside - before - 1 : 0;
  note(a, CHECK_SETS, report.complaint);
  return !report.lacked_memory && !a->meter.is_stopped;
}

/* False if some test was not completed. */
static bool test_sample(struct audit *a, const struct sample *s) {
  const uint32_t prefix = a->task->subject.claim != NULL ? PRODUCT_BYTES : 0;
  const uint32_t length = s->length - prefix;
  uint8_t *state = a->rows.batch.rows;
  ts_copy(a->shape, state, s->state + prefix, length);
  begin_test(a);
  if (a->renamings != NULL) {
    symmetry_check_test(a->renamings, state, length, &a->meter.batch);
    note(a, CHECK_RENAMINGS, symmetry_check_report(a->renamings).complaint);
  }
  if (a->diamond != NULL) {
    ts_diamond_test(a->diamond, state, length, &a->meter.batch);
    note(a, CHECK_SETS, ts_diamond_complaint(a->diamond));
  }
  bool is_tested = !a->meter.is_stopped;
  begin_test(a);
  if (a->sets != NULL)
    is_tested &= test_set(a, s);
  if (a->full == NULL)
    return false;
  begin_test(a);
  a->is_real = false;
  facts_restore(a->shape, a->facts, state);
  return explore(a, length) && is_tested;
}

/* ---- all samples ---- */

/* The share of a sample in the credit. One with nothing new serves only to make an audit whole.
 */
static uint64_t weight_of(uint32_t rank) {
  return rank == 0 ? 8 : rank == 1 ? 2 : rank < SAMPLES_RANKS - 1;
}

/* False if some sample was not tested. Work that a share leaves passes on to the next. */
static bool test_samples(struct audit *a) {
  const struct audit_task *t = a->task;
  const uint64_t began = MIN_OF(a->meter.work, t->credit);
  const bool are_all = samples_are_all(t->samples);
  uint64_t limit = t->credit * (are_all ? WHOLE_FACTOR : 1);
  uint64_t weights = 0, served = 0, ranks = 0;
  struct sample s;
  bool are_tested = true;
  for (uint64_t cursor = 0; samples_next(t->samples, &cursor, &s);) {
    weights += weight_of(s.rank);
    limit += are_all && !t->is_plain ? WHOLE_WORK : 0;
    ranks |= (uint64_t)(are_all || weight_of(s.rank) > 0) << s.rank;
  }
  for (; ranks != 0; ranks &= ranks - 1)
    for (uint64_t cursor = 0; samples_next(t->samples, &cursor, &s);) {
      if (s.rank != (uint32_t)__builtin_ctzll(ranks))
        continue;
      if ((a->meter.work > limit && served > 0) || has_failed(a) || t->must_stop(t->context) ||
          (t->is_plain && is_stepper_spent(a)))
        return false;
      served += weight_of(s.rank);
      a->share_ends = began + (t->credit - began) * served / (weights + 1);
      const bool is_tested = test_sample(a, &s);
      are_tested &= is_tested;
      a->result->sampled += is_tested ? 1 : 0;
    }
  return are_tested;
}

/* False if memory ran out. */
static bool open_checks(struct audit *a) {
  static const struct ts_facts no_facts;
  const struct audit_task *t = a->task;
  struct budget *budget = a->budget;
  struct commutation_subject subject = t->subject;
  a->facts = a->shape->facts != NULL ? a->shape->facts : &no_facts;
  subject.system = meter_wrap(&a->meter, &a->views[0], t->subject.system);
  a->reduced = subject.system;
  a->full = t->unreduced == NULL ? NULL : meter_wrap(&a->meter, &a->views[1], t->unreduced);
  bool fine = list_open(&a->successors, a->shape, LIST, budget) &&
              list_open(&a->rows, a->shape, 2, budget) &&
              list_open(&a->chosen, a->shape, LIST, budget);
  a->successors.poll = &a->poll;
  a->successors.batch.reached = ts_notes(a->shape)->n_statements > 0 ? a->executed : NULL;
  if (t->has_sets)
    fine &= (a->sets = por_check_open_for(&subject, budget)) != NULL;
  if (t->skips_commuting)
    fine &= (a->diamond = ts_diamond_open(a->reduced, budget)) != NULL;
  if (t->group != NULL)
    fine &= (a->renamings = symmetry_check_open(a->reduced, t->group, subject.claim, budget)) !=
            NULL;
  if (t->unreduced != NULL && t->stepper_credit > 0) {
    a->meaning = (struct check){.inner = t->unreduced,
                                .inner_code = ts_code(t->unreduced),
                                .shape = t->unreduced->shape,
                                .budget = budget,
                                .poll = {.tick = is_stepper_spent, .context = a},
                                .ignores_sets = true,
                                .claim = subject.claim,
                                .riders = subject.riders,
                                .n_riders = t->n_riders};
    fine &= check_real_sets_open(&a->meaning);
  }
  if (a->full == NULL || t->unreduced == t->subject.system)
    return fine;
  const struct lockstep_models models = {a->full, a->reduced, a->facts, test_local, a};
  a->assumptions = ts_facts_open(a->full, a->facts, budget);
  a->lockstep = lockstep_open(&models, budget);
  return fine && a->assumptions != NULL && a->lockstep != NULL;
}

static void close_checks(struct audit *a) {
  if (a->meaning.real != NULL)
    check_real_sets_close(&a->meaning);
  lockstep_close(a->lockstep);
  ts_facts_close(a->assumptions);
  symmetry_check_close(a->renamings);
  ts_diamond_close(a->diamond);
  por_check_close(a->sets);
  fingerprints_clear(&a->visited);
  list_free(&a->successors);
  list_free(&a->rows);
  list_free(&a->chosen);
}

void audit_run(const struct audit_task *t, struct budget *budget, struct audit_result *result) {
  const struct ts_shape *shape = t->subject.system->shape;
  const size_t uses = shape->n_actions * sizeof(uint32_t);
  const size_t bytes = sizeof(struct audit) + uses + ts_notes(shape)->n_statements;
  struct audit *a = budget_alloc(budget, BUDGET_OTHER, bytes);
  *result = (struct audit_result){0};
  if (a == NULL)
    return;
  a->task = t;
  a->result = result;
  a->budget = budget;
  a->visited.budget = budget;
  a->shape = shape;
  a->executed = (uint8_t *)a->uses + uses;
  a->meter.errors_are_limits = t->errors_are_limits;
  if (open_checks(a)) {
    if (a->full != NULL)
      test_initial(a);
    result->is_whole = t->samples != NULL && test_samples(a) && samples_are_all(t->samples);
    if (a->sets != NULL && t->is_complete) {
      por_check_proviso(a->sets, result->is_whole);
      note(a, CHECK_SETS, por_check_report(a->sets).complaint);
    }
    test_executed(a);
  }
  close_checks(a);
  budget_free(budget, BUDGET_OTHER, a, bytes);
}
