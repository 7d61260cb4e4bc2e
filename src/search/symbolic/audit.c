/* audit.c - see audit.h.
 *
 * If the set has the initial state and the successors of all its states, it has every reachable
 * one. Each edge of a node is drawn with the same chance, so values that few states have are
 * tested too. Inner states, which the compiled model lacks, are removed first, since nearly
 * every draw would give one where many processes have them.
 *
 * A space with a view must likewise have the images of the successors of all states that its
 * images stand for. Those may be unreachable, so its samples come from walks from the initial
 * state.
 */
#include "search/symbolic/audit.h"

#include "search/symbolic/sets.h"

#include "base/bits.h"
#include "ts/describe/profile.h"
#include "ts/product/invariant.h"
#include "ts/samples.h"

#include <string.h>

enum {
  /* The audit reads this many cells, about 10 ms, and more in proportion to the search. */
  BASE_CELLS = 1000000,
  WORK_PART = 8,
  WALK = 4, /* states */
  LONG_WALK = 256,
  PROFILE_CELLS = 1000000,
  PROFILE_STATES = 4096
};

struct audit {
  struct space *space;
  struct symbolic_report *report;
  const bool *holds; /* by question; NULL: those that are open */
  int32_t *successor;
  uint8_t *next; /* a random successor */
  uint32_t next_length;
  bool is_from_start; /* the walks are */
  uint64_t random, cells_left, n_events, n_tried;
};

static bool spend(struct audit *a) {
  const uint64_t cells = oracle_cost(&a->space->oracle);
  a->cells_left -= MIN_OF(cells, a->cells_left);
  return a->cells_left > 0;
}

static bool test_successor(void *audit, const struct ts_edge *edge, const uint8_t *row) {
  struct audit *a = audit;
  struct space *s = a->space;
  if (!oracle_read(&s->oracle, row, a->successor) ||
      !set_contains(&s->d, s->reached, a->successor))
    a->report->complaint = "a successor is missing from the set of states";
  else if (bits_next_random(&a->random) % ++a->n_events == 0)
    ts_copy(s->ts->shape, a->next, row, a->next_length = edge->length);
  return a->report->complaint == NULL && spend(a);
}

/* An undefined atom is no violation in the condition of a test for vacuity. */
static bool violates(const struct oracle *o, const struct claim *claim) {
  uint32_t fault = TS_NONE;
  if (claim->condition != NULL && claim->n_atoms > 0)
    ts_code(o->ts)->letter(o->ts, o->row, o->length, claim->first_atom, claim->n_atoms, &fault);
  return fault == TS_NONE && invariant_wait(o->ts, claim, o->row, o->length) == TS_NONE;
}

static void test_state(struct audit *a) {
  struct space *s = a->space;
  struct oracle *o = &s->oracle;
  struct symbolic_report *r = a->report;
  a->n_events = 0;
  a->n_tried++;
  const struct oracle_findings found = oracle_examine(o, ORACLE_BOUNDED, test_successor, a);
  r->audited += found.meets_limit ? 0 : 1;
  if (r->samples != NULL && !found.meets_limit)
    samples_offer(r->samples, o->row, o->length, &o->batch, 0, false);
  if (found.has_fault || found.needs_layout || found.violates)
    r->complaint = "a state of the set has an error that was not found";
  if (!found.meets_limit && (found.is_deadlock || a->holds == NULL) &&
      found.is_deadlock != set_contains(&s->d, s->deadlocks, s->state))
    r->complaint = "the deadlocks of the set are not those of the model";
  for (uint32_t i = 0; i < s->options->n_questions; i++)
    if (s->options->question[i].kind == SYMBOLIC_INVARIANT &&
        (a->holds != NULL ? a->holds[i] : r->answer[i].verdict == SYMBOLIC_OPEN) &&
        violates(o, s->options->question[i].claim))
      r->complaint = "a state of the set violates a formula that was found to hold";
}

/* Tests at most n states, from the oracle's current one on. */
static void walk(struct audit *a, uint32_t n) {
  struct space *s = a->space;
  struct oracle *o = &s->oracle;
  for (uint32_t i = 0; i < n && (i < WALK || a->cells_left > 0); i++) {
    test_state(a);
    if (a->n_events == 0 || a->report->complaint != NULL)
      return;
    oracle_load_row(o, a->next, a->next_length);
    oracle_read(o, o->row, s->state);
  }
}

static void run(void *audit) {
  struct audit *a = audit;
  struct space *s = a->space;
  struct oracle *o = &s->oracle;
  struct symbolic_report *r = a->report;
  a->successor = ARENA_ARRAY(s->d.arena, s->d.n_levels, int32_t);
  a->next = arena_alloc(s->d.arena, ts_stride(s->ts->shape) + 8u);
  a->cells_left = BASE_CELLS + s->d.work / WORK_PART;
  a->n_tried = 0;
  set_draw(&s->d, s->route.initial, &a->random, s->state);
  if (!set_contains(&s->d, s->reached, s->state))
    r->complaint = "the initial state is missing from the set of states";
  const dd starts =
      a->is_from_start ? s->route.initial : questions_stored(&s->questions, s->reached);
  while (spend(a) && r->complaint == NULL && a->n_tried / 8 <= s->count.states) {
    set_draw(&s->d, starts, &a->random, s->state);
    if (!oracle_load(o, s->state))
      continue;
    if (a->is_from_start) {
      oracle_load_initial(o, 0);
    } else if (s->learner.view != NULL) {
      s->learner.view->draw(s->learner.view, o->row, o->cells, &a->random);
      o->length = stepper_decode(s->learner.stepper, o->cells, o->row);
    }
    walk(a, a->is_from_start ? LONG_WALK : WALK);
  }
  for (uint32_t i = 0; i < ts_notes(s->ts->shape)->n_statements; i++)
    if (s->oracle.batch.reached[i] && !s->learner.reached[i])
      r->complaint = "a statement that no path has executed is reachable";
}

enum dd_status symbolic_audit(struct space *s, const bool *holds,
                              struct symbolic_report *report) {
  struct audit a = {.space = s, .report = report, .holds = holds};
  samples_close(report->samples, s->d.budget); /* of an audit that was cut short */
  report->samples = NULL;
  if (s->learner.view != NULL) {
    const enum dd_status status = dd_run(&s->d, run, &a);
    if (status != DD_FINE)
      return status;
    memset(s->oracle.batch.endless, 0, ts_notes(s->ts->shape)->n_statements);
    a.is_from_start = true;
  }
  report->samples = samples_open(s->ts->shape, s->d.budget);
  return dd_run(&s->d, run, &a);
}

void symbolic_sample(struct space *s) {
  const uint64_t affordable = 1 + PROFILE_CELLS / stepper_cells(s->learner.stepper);
  const uint64_t n = MIN_OF(affordable, PROFILE_STATES);
  const uint64_t states = MIN_OF(s->count.states, UINT64_MAX / 4);
  uint64_t random = 0;
  for (uint64_t i = 0; i < n && s->reached != DD_EMPTY; i++) {
    set_draw(&s->d, s->reached, &random, s->state);
    if (oracle_load(&s->oracle, s->state))
      profile_add(s->options->profile, s->oracle.row, 1 + states / n);
  }
}
