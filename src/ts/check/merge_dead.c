/* merge_dead.c - tests the facts about local steps, dead data and removals. See merge_dead.h.
 *
 * After any event of another process, the same *local* steps must be enabled as before, and
 * both orders must lead to the same state. A local step must terminate and be invisible, and
 * under fairness it must leave the same other processes enabled. Under stated fairness, the
 * only condition that it may take, enable or disable is that of its own process.
 *
 * If the *dead* and *inert* slots of a state get random values, the same events must be
 * enabled, have the same faults, and lead to states that differ only in such slots. Constants
 * must have their values, and removing ended processes at once must make no difference.
 */
#include "ts/check/merge_dead.h"

#include "ts/check/checker.h"
#include "ts/fairness.h"
#include "ts/forward.h"
#include "ts/list.h"
#include "ts/movers.h"

#include "base/bits.h"

enum { LIST = 4, SEED = 7, TRACE_WORDS = 4096, HELD_STEPS = 64 };

struct facts {
  struct forward forward;
  const struct ts_shape *shape;
  const struct ts_facts *facts;
  struct budget *budget;
  struct list_poll poll;
  /* Successors of the state, of one of those, and of another one for the opposite order. */
  struct list here, then, other;
  uint8_t *left, *right; /* two rows */
  struct check_actions only;
  uint8_t *endless; /* a byte per statement: 1 if an event that never ends executed it */
  const struct ts_fault *failure;
  uint64_t random, tested, untested;
  bool short_of_memory; /* while the current state was tested */
  enum check_fact failed;
  char complaint[CHECK_SENTENCE];
};

static struct facts *facts_of(const struct ts *ts) {
  return forward_of(ts);
}

static bool fill(struct facts *f, struct list *list, const uint8_t *state, uint32_t length,
                 const uint64_t *skip) {
  const struct ts *inner = f->forward.inner;
  bool fine = list_fill(list, inner, ts_code(inner), state, length, skip);
  f->short_of_memory |= !fine;
  return fine;
}

static void complain(struct facts *f, enum check_fact fact, const char *what, uint32_t action,
                     const uint8_t *state) {
  if (f->failed != CHECK_NOTHING)
    return;
  f->failed = fact;
  check_describe(f->shape, what, action, state, f->complaint);
}

/* ---- removal of ended processes ---- */

/* Tests that removing ended processes at once makes no difference (--check calls).
 *
 * `--reduce calls` removes a Promela process as soon as it has reached its end and is the
 * youngest. The test follows one random run twice, with the unreduced successor function. The
 * *early* side removes processes at once, and the *late* side only when nothing else can
 * happen. The two soon have different process numbers. They must still offer the same
 * statements in the same order, with the same faults, and agree on all properties.
 */

/* A state, with room for its successors. */
struct removal_side {
  uint8_t *state; /* a whole row */
  uint32_t length;
  struct list *list;
};

struct removal_walk {
  const struct ts *ts; /* the model without the reduction */
  const bool *removes; /* by action: it removes an ended process */
  struct removal_side late, early;
  uint64_t *random;
  bool is_omitted;        /* the reduction leaves removals out, rather than doing them early */
  uint32_t joined_length; /* as in struct ts_facts; the walk ends at such a removal */
};

enum removal_result { REMOVAL_SAME, REMOVAL_DIFFERS, REMOVAL_UNTESTED };

enum { STEPS = 24 };

static bool is_removal(const struct removal_walk *w, const struct ts_edge *edge) {
  return w->removes[edge->event.action];
}

static void advance(const struct ts *ts, struct removal_side *side, uint32_t i) {
  side->length = side->list->batch.edge[i].length;
  ts_copy(ts->shape, side->state, list_row(side->list, i), side->length);
}

static bool is_joined(const struct removal_walk *w, const struct removal_side *side) {
  return w->joined_length > 0 && side->length <= w->joined_length;
}

/* Makes the removals that this side wants, and lists the events of the resulting state. A
 * removal is always the first event, because the youngest process comes first. */
static enum removal_result settle(const struct removal_walk *w, struct removal_side *side,
                                  bool is_early) {
  const struct ts *ts = w->ts;
  const struct ts_batch *batch = &side->list->batch;
  while (list_fill(side->list, ts, ts_code(ts), side->state, side->length, NULL)) {
    if (batch->n == 0 || !is_removal(w, &batch->edge[0]) || (batch->n > 1 && !is_early))
      return REMOVAL_SAME;
    const bool must_be_invisible = w->is_omitted || batch->n > 1;
    const uint64_t labels = check_labels(ts, side->state, side->length);
    advance(ts, side, 0);
    if (is_joined(w, side))
      return REMOVAL_SAME;
    if (must_be_invisible && check_labels(ts, side->state, side->length) != labels)
      return REMOVAL_DIFFERS;
  }
  return REMOVAL_UNTESTED;
}

/* Whether the late side has an error that ended processes may cause. They take up slots, and
 * the reduction need not preserve a lack of them. They also keep their `xr` and `xs`, as they
 * do in a model that omits removals. */
static bool has_error_of_ended(const struct removal_walk *w) {
  const struct ts_shape *shape = w->ts->shape;
  const struct ts_batch *late = &w->late.list->batch;
  for (uint32_t i = 0; i < late->n; i++) {
    const struct ts_edge *e = &late->edge[i];
    if (e->kind == TS_MODEL_ERROR &&
        (check_is_limit(shape, e) || (w->is_omitted && shape->fault[e->fault].is_exclusive)))
      return true;
  }
  return false;
}

static bool same_event(const struct ts_shape *shape, const struct ts_edge *a,
                       const struct ts_edge *b) {
  const struct ts_position *x = &shape->action[a->event.action].mover->position;
  const struct ts_position *y = &shape->action[b->event.action].mover->position;
  return x->line == y->line && x->column == y->column && a->kind == b->kind &&
         (a->kind == TS_FINE || a->fault == b->fault);
}

/* Both sides begin in the same state, and are overwritten. The result is REMOVAL_UNTESTED if a
 * list could not be filled. */
static enum removal_result removal_compare(struct removal_walk *w) {
  const struct ts *ts = w->ts;
  const struct ts_batch *late = &w->late.list->batch, *early = &w->early.list->batch;
  for (uint32_t step = 0; step < STEPS; step++) {
    enum removal_result settled = settle(w, &w->late, false);
    if (settled == REMOVAL_SAME)
      settled = settle(w, &w->early, true);
    if (settled != REMOVAL_SAME)
      return settled;
    if (is_joined(w, &w->early) || is_joined(w, &w->late) || has_error_of_ended(w))
      return REMOVAL_SAME;
    const uint32_t skipped = late->n > 0 && is_removal(w, &late->edge[0]) ? 1 : 0;
    if (late->n - skipped != early->n || check_labels(ts, w->late.state, w->late.length) !=
                                             check_labels(ts, w->early.state, w->early.length))
      return REMOVAL_DIFFERS;
    for (uint32_t i = 0; i < early->n; i++)
      if (!same_event(ts->shape, &late->edge[skipped + i], &early->edge[i]))
        return REMOVAL_DIFFERS;
    if (early->n == 0)
      return ts_is_valid_end(ts, w->late.state, w->late.length) ==
                     ts_is_valid_end(ts, w->early.state, w->early.length)
                 ? REMOVAL_SAME
                 : REMOVAL_DIFFERS;
    const uint32_t i = (uint32_t)(bits_next_random(w->random) >> 32) % early->n;
    if (early->edge[i].kind == TS_MODEL_ERROR)
      return REMOVAL_SAME;
    advance(ts, &w->late, skipped + i);
    advance(ts, &w->early, i);
  }
  return REMOVAL_SAME;
}

/* ---- local steps ---- */

/* A lower action wraps around. */
static bool is_among(struct ts_range actions, const struct ts_edge *edge) {
  return edge->event.action - actions.first < actions.n;
}

static bool has_events(const struct list *list, struct ts_range local) {
  for (uint32_t i = 0; i < list->batch.n; i++)
    if (is_among(local, &list->batch.edge[i]))
      return true;
  return false;
}

/* True if f->then, which has only local events, has the same ones as f->here. */
static bool same_events(const struct facts *f, struct ts_range local) {
  uint32_t k = 0;
  for (const struct ts_edge *x = f->here.batch.edge; x < f->here.batch.edge + f->here.batch.n;
       x++)
    if (is_among(local, x)) {
      const struct ts_edge *y = &f->then.batch.edge[k];
      if (k == f->then.batch.n || check_compare(x->event, y->event) != 0 || x->kind != y->kind)
        return false;
      k++;
    }
  return k == f->then.batch.n;
}

/* Row j of f->then is reached by action `first` and then a local step. True if the opposite
 * order reaches it too, or if memory ran out. */
static bool closes_diamond(struct facts *f, uint32_t first, uint32_t j) {
  const struct ts_edge *goal = &f->then.batch.edge[j];
  for (uint32_t i = 0; i < f->here.batch.n; i++) {
    const struct ts_edge *edge = &f->here.batch.edge[i];
    if (check_compare(edge->event, goal->event) != 0)
      continue;
    if (!fill(f, &f->other, list_row(&f->here, i), edge->length,
              check_only(&f->only, (struct ts_range){first, 1})))
      return true;
    for (uint32_t k = 0; k < f->other.batch.n; k++) {
      const struct ts_edge *last = &f->other.batch.edge[k];
      if (last->kind != TS_MODEL_ERROR && last->length == goal->length &&
          memcmp(list_row(&f->other, k), list_row(&f->then, j), goal->length) == 0)
        return true;
    }
  }
  return false;
}

static size_t endless_bytes(const struct ts_shape *shape) {
  return ts_notes(shape)->n_statements + (size_t)1;
}

/* Fires only the local steps, to see whether one never ends, is visible or raises a model
 * error. */
static void check_alone(struct facts *f, struct ts_range local, const uint8_t *state,
                        uint32_t length) {
  const struct ts *inner = f->forward.inner;
  const uint64_t labels = check_labels(inner, state, length);
  f->then.batch.endless = f->endless;
  const bool fine = fill(f, &f->then, state, length, check_only(&f->only, local));
  f->then.batch.endless = NULL;
  if (memchr(f->endless, 1, endless_bytes(f->shape)) != NULL)
    complain(f, CHECK_MERGED, "a step that would be merged may never end:", local.first, state);
  for (uint32_t i = 0; fine && i < f->then.batch.n; i++) {
    const struct ts_edge *edge = &f->then.batch.edge[i];
    if (edge->kind == TS_MODEL_ERROR)
      f->failure = &f->shape->fault[edge->fault];
    else if (check_labels(inner, list_row(&f->then, i), edge->length) != labels)
      complain(f, CHECK_MERGED,
               "a property can see a step that would be merged:", edge->event.action, state);
  }
}

/* The process of a step or, under stated fairness, the conditions that it enables. Those that
 * share a bit only make the test weaker. */
static uint64_t mover_bits(const struct facts *f, uint32_t action) {
  const struct ts_mover *mover = f->shape->action[action].mover;
  uint64_t bits = f->shape->fairness == NULL ? UINT64_C(1) << mover->component % 64 : 0;
  for (uint32_t i = 0; i < mover->n_enabled; i++)
    bits |= UINT64_C(1) << mover->condition[i] % 64;
  return bits;
}

/* True if a mark of fairness on its option concerns the step. */
static bool is_marked(const struct facts *f, uint32_t action) {
  const struct ts_mover *mover = f->shape->action[action].mover;
  return mover->n_taken > 0 &&
         (mover->n_enabled == 0 ||
          !f->shape->fairness->condition[*mover->condition].is_of_process);
}

/* The mover_bits() of all events of a state. `list` holds its successors. */
static uint64_t enabled_in(struct facts *f, const struct list *list, const uint8_t *state,
                           uint32_t length) {
  uint32_t word[TRACE_WORDS];
  uint64_t enabled = 0;
  for (uint32_t i = 0; i < list->batch.n; i++) {
    const struct ts_event event = list->batch.edge[i].event;
    struct ts_trace trace = {.at = word, .capacity = TRACE_WORDS, .last = TS_NONE};
    struct ts_edge edge;
    enabled |= mover_bits(f, event.action);
    ts_fire_traced(f->forward.inner, state, length, event, &edge, f->left, &trace);
    for (uint32_t at = trace.last; at < TRACE_WORDS - 3; at = word[at + 2])
      if (word[at + 2] != TS_NONE &&
          !movers_omit(f->shape, word[word[at + 2] + 3], word[at + 3]))
        enabled |= mover_bits(f, word[at + 3]);
  }
  return enabled;
}

/* Checks that the local steps neither enable nor disable another process or condition. */
static void check_fair(struct facts *f, struct ts_range local, const uint8_t *state,
                       uint32_t length) {
  const uint64_t before = enabled_in(f, &f->here, state, length);
  for (uint32_t i = 0; i < f->here.batch.n; i++) {
    const struct ts_edge *edge = &f->here.batch.edge[i];
    const uint8_t *next = list_row(&f->here, i);
    if (!is_among(local, edge) || edge->kind == TS_MODEL_ERROR ||
        !fill(f, &f->then, next, edge->length, NULL))
      continue;
    const uint32_t action = edge->event.action;
    if (is_marked(f, action) ||
        ((before ^ enabled_in(f, &f->then, next, edge->length)) & ~mover_bits(f, action)))
      complain(f, CHECK_MERGED,
               f->shape->fairness != NULL
                   ? "a step that would be merged matters to a condition of fairness:"
                   : "a step that would be merged decides whether another process is enabled:",
               edge->event.action, state);
  }
}

/* Event i of f->here has made a higher process hold up the local steps. Follows one run from
 * there, which must not deadlock before they are enabled again. */
static void check_held_up(struct facts *f, struct ts_range local, uint32_t i) {
  uint32_t length = f->here.batch.edge[i].length;
  ts_copy(f->shape, f->left, list_row(&f->here, i), length);
  for (uint32_t n = 0; n < HELD_STEPS && fill(f, &f->then, f->left, length, NULL) &&
                       !has_events(&f->then, local);
       n++) {
    if (f->then.batch.n == 0) {
      if (!ts_is_valid_end(f->forward.inner, f->left, length))
        complain(f, CHECK_MERGED, "a run ends before a step that would be merged:", local.first,
                 f->left);
      return;
    }
    const uint32_t k = (uint32_t)(bits_next_random(&f->random) >> 32) % f->then.batch.n;
    if (f->then.batch.edge[k].kind == TS_MODEL_ERROR)
      return;
    length = f->then.batch.edge[k].length;
    ts_copy(f->shape, f->left, list_row(&f->then, k), length);
  }
}

/* Tests the local steps against every other event of the state, which f->here lists. */
static void check_local(struct facts *f, struct ts_range local, const uint8_t *state,
                        uint32_t length) {
  f->tested++;
  check_alone(f, local, state, length);
  if (f->facts->fair)
    check_fair(f, local, state, length);
  for (uint32_t i = 0; i < f->here.batch.n && f->failed == CHECK_NOTHING; i++) {
    const struct ts_edge *edge = &f->here.batch.edge[i];
    if (is_among(local, edge) || edge->kind == TS_MODEL_ERROR ||
        !fill(f, &f->then, list_row(&f->here, i), edge->length, check_only(&f->only, local)))
      continue;
    if (f->facts->has_priorities && !has_events(&f->here, local))
      continue; /* the merged model stores this state too */
    if (f->facts->has_priorities && f->then.batch.n == 0) {
      check_held_up(f, local, i);
      continue;
    }
    if (!same_events(f, local))
      complain(f, CHECK_MERGED, "a step that would be merged depends on", edge->event.action,
               state);
    for (uint32_t j = 0; j < f->then.batch.n && f->failed == CHECK_NOTHING; j++)
      if (f->then.batch.edge[j].kind != TS_MODEL_ERROR &&
          !closes_diamond(f, edge->event.action, j))
        complain(f, CHECK_MERGED, "a step that would be merged does not commute with",
                 edge->event.action, state);
  }
}

void ts_facts_test_local(struct ts *ts, struct ts_range local, const uint8_t *state,
                         uint32_t length) {
  struct facts *f = facts_of(ts);
  if (fill(f, &f->here, state, length, NULL))
    check_local(f, local, state, length);
}

/* ---- dead variables ---- */

/* Copies row i of a list to `to`, with its dead slots zeroed. */
static const uint8_t *cleared(struct facts *f, uint8_t *to, const struct list *list,
                              uint32_t i) {
  ts_copy(f->shape, to, list_row(list, i), list->batch.edge[i].length);
  facts_clear(f->shape, f->facts, to);
  return to;
}

/* True if row i of one list and row k of the other have the same action and fault, and differ
 * only in dead slots. */
static bool same_row(struct facts *f, const struct list *x, uint32_t i, const struct list *y,
                     uint32_t k) {
  const struct ts_edge *a = &x->batch.edge[i], *b = &y->batch.edge[k];
  if (a->event.action != b->event.action || a->kind != b->kind ||
      (a->kind != TS_FINE && a->fault != b->fault))
    return false;
  return a->kind == TS_MODEL_ERROR ||
         (a->length == b->length &&
          memcmp(cleared(f, f->left, x, i), cleared(f, f->right, y, k), x->batch.stride) == 0);
}

/* Complains of a row of x that y lacks. The lists may differ in repetitions, because a loop in
 * an atomic sequence ends when the whole state repeats. True if they agree row by row. */
static bool find_missing(struct facts *f, const struct list *x, const struct list *y,
                         const uint8_t *state) {
  bool are_aligned = x->batch.n == y->batch.n;
  for (uint32_t i = 0; i < x->batch.n && f->failed == CHECK_NOTHING; i++) {
    uint32_t tried = 0;
    while (tried < y->batch.n && !same_row(f, x, i, y, (i + tried) % y->batch.n))
      tried++;
    if (tried == y->batch.n)
      complain(f, CHECK_DATA, "a variable that is said to be dead makes a difference to",
               x->batch.edge[i].event.action, state);
    are_aligned &= tried == 0;
  }
  return are_aligned;
}

/* Gives the dead slots random values, and compares the properties and the successors with the
 * original ones. */
static void check_dead(struct facts *f, const uint8_t *state, uint32_t length,
                       const struct list *successors) {
  const struct ts *inner = f->forward.inner;
  ts_copy(f->shape, f->left, state, length);
  if (!facts_scramble(f->shape, f->facts, f->left, &f->random) ||
      !fill(f, &f->then, f->left, length, NULL) ||
      facts_may_miss_argument(f->shape, f->facts, f->left, &f->then.batch))
    return;
  f->tested++;
  if (check_labels(inner, state, length) != check_labels(inner, f->left, length))
    complain(f, CHECK_DATA,
             "a variable that is said to be dead makes a difference to a property", TS_NONE,
             state);
  if (!find_missing(f, successors, &f->then, state))
    find_missing(f, &f->then, successors, state);
}

/* ---- constants and ended processes ---- */

static void check_constants(struct facts *f, const uint8_t *state, uint32_t length) {
  ts_copy(f->shape, f->left, state, length);
  f->tested += f->facts->n_constants > 0 ? 1 : 0;
  if (!facts_has_constants(f->shape, f->facts, f->left))
    complain(f, CHECK_DATA, "a variable that is said to be constant has another value", TS_NONE,
             state);
}

static void check_removal(struct facts *f, const uint8_t *state, uint32_t length) {
  ts_copy(f->shape, f->left, state, length);
  ts_copy(f->shape, f->right, state, length);
  struct removal_walk walk = {f->forward.inner,
                              f->facts->removes,
                              {f->left, length, &f->then},
                              {f->right, length, &f->other},
                              &f->random,
                              !f->facts->removes_at_once,
                              f->facts->joined_length};
  const enum removal_result result = removal_compare(&walk);
  f->tested += result != REMOVAL_UNTESTED ? 1 : 0;
  f->short_of_memory |= result == REMOVAL_UNTESTED;
  if (result == REMOVAL_DIFFERS)
    complain(f, CHECK_REMOVALS, "it makes a difference when an ended process is removed",
             TS_NONE, state);
}

/* A removal is always the first event, because the youngest process comes first. */
void ts_facts_test_state(struct ts *ts, const uint8_t *state, uint32_t length,
                         const struct list *successors, bool tests_removal) {
  struct facts *f = facts_of(ts);
  check_dead(f, state, length, successors);
  check_constants(f, state, length);
  if (tests_removal && successors->batch.n > 0 &&
      f->facts->removes[successors->batch.edge[0].event.action])
    check_removal(f, state, length);
}

/* ---- the decorator ---- */

void ts_facts_begin(struct ts *ts, const struct ts_batch *batch) {
  struct facts *f = facts_of(ts);
  f->short_of_memory = false;
  list_poll_begin(&f->poll, batch);
}

static void check_state(struct facts *f, const uint8_t *state, uint32_t length) {
  if (!fill(f, &f->here, state, length, NULL))
    return;
  for (uint32_t i = 0; i < f->facts->local.n; i++) {
    const struct ts_range local = facts_local_actions(f->shape, &f->facts->local.at[i], state);
    if (local.n > 0)
      check_local(f, local, state, length);
  }
  ts_facts_test_state(&f->forward.ts, state, length, &f->here, f->facts->removes_at_once);
}

/* The model's successors(), preceded by the tests in the first call for a state. */
static int32_t facts_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, const uint64_t *skip,
                                struct ts_batch *out) {
  struct facts *f = facts_of(ts);
  const struct ts *inner = f->forward.inner;
  if (cursor->action == 0 && cursor->choice == 0 && f->failed == CHECK_NOTHING) {
    ts_facts_begin(&f->forward.ts, out);
    check_state(f, state, length);
    f->untested += f->short_of_memory && !f->poll.is_stopped ? 1 : 0;
  }
  return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
}

struct ts *ts_facts_open(const struct ts *inner, const struct ts_facts *facts,
                         struct budget *budget) {
  const struct ts_shape *shape = inner->shape;
  struct facts *f = budget_alloc(budget, BUDGET_OTHER, sizeof *f);
  if (f == NULL)
    return NULL;
  *f = (struct facts){.shape = shape, .facts = facts, .budget = budget, .random = SEED};
  forward_open(&f->forward, inner);
  f->forward.ts.is_serial = true;
  f->forward.code.successors = facts_successors;
  f->left = budget_alloc(budget, BUDGET_OTHER, 2 * (size_t)ts_stride(shape));
  f->endless = budget_alloc(budget, BUDGET_OTHER, endless_bytes(shape));
  if (f->left != NULL && f->endless != NULL && check_actions_open(&f->only, shape, budget) &&
      list_open(&f->here, shape, LIST, budget) && list_open(&f->then, shape, LIST, budget) &&
      list_open(&f->other, shape, LIST, budget)) {
    f->right = f->left + ts_stride(shape);
    f->here.poll = &f->poll;
    f->then.poll = &f->poll;
    f->other.poll = &f->poll;
    return &f->forward.ts;
  }
  ts_facts_close(&f->forward.ts);
  return NULL;
}

enum check_fact ts_facts_failed(const struct ts *ts) {
  return facts_of(ts)->failed;
}

const char *ts_facts_complaint(const struct ts *ts) {
  const struct facts *f = facts_of(ts);
  return f->failed == CHECK_NOTHING ? NULL : f->complaint;
}

const struct ts_fault *ts_facts_failure(const struct ts *ts) {
  return facts_of(ts)->failure;
}

uint64_t ts_facts_tested(const struct ts *ts) {
  return facts_of(ts)->tested;
}

uint64_t ts_facts_untested(const struct ts *ts) {
  return facts_of(ts)->untested;
}

void ts_facts_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct facts *f = facts_of(ts);
  check_actions_close(&f->only, f->budget);
  budget_free(f->budget, BUDGET_OTHER, f->endless, endless_bytes(f->shape));
  list_free(&f->here);
  list_free(&f->then);
  list_free(&f->other);
  budget_free(f->budget, BUDGET_OTHER, f->left, 2 * (size_t)ts_stride(f->shape));
  budget_free(f->budget, BUDGET_OTHER, f, sizeof *f);
}
