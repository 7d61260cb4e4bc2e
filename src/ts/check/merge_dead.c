/* merge_dead.c - a decorator that tests the facts about local steps and dead variables.
 *
 * For --check merge and --check dead, it wraps a model that was built without statement merging
 * or dead variable reduction, and tests their assumptions in every expanded state. A fault is a
 * failed assertion or a model error.
 *
 * A *local* step is one that statement merging may join to its predecessor. After any event of
 * another process, the same local steps must be enabled as before, and both orders must lead to
 * the same state. The step must terminate, and under fairness it must leave the same other
 * processes enabled.
 *
 * If the *dead* variables of a state get random values, the same events must be enabled, have
 * the same faults, and lead to states that differ only in variables that are dead there.
 *
 * For --check slice, the *inert* slots, which cannot affect a verdict, count as dead
 * everywhere, and the constants must have their values. For --check calls, removal.c tests that
 * it makes no difference whether an ended process is removed at once or later.
 *
 * The tests are simple rather than fast.
 *
 * The front end supplies the facts (ts_facts): each ts_local names local actions, and each
 * ts_dead dead slots (numbers in the state vector), while a process is at some location. An
 * event is an action with one of its outcomes, a row is one successor in a list, and the
 * complaint is the message for the first failed test.
 */
#include "ts/check/merge_dead.h"

#include "ts/check/checker.h"
#include "ts/check/removal.h"
#include "ts/forward.h"
#include "ts/list.h"

#include "base/bits.h"

#include <stdio.h>
#include <string.h>

enum { LIST = 32, LENGTH = 640, SEED = 7, TRACE_WORDS = 4096 };

struct facts {
  struct forward forward;
  const struct ts_facts *facts;
  struct budget *budget;
  struct list_poll poll;
  /* Successors of the state, of one of those, and of another one for the opposite order. */
  struct list here, then, other;
  uint8_t *altered, *left, *right, *copy;
  uint64_t *skip;   /* a bit per action */
  uint8_t *endless; /* a byte per statement: 1 if an event that never ends executed it */
  const struct ts_fault *failure;
  uint64_t random, tested, untested;
  bool short_of_memory; /* while the current state was tested */
  char complaint[LENGTH];
};

static struct facts *facts_of(const struct ts *ts) {
  return forward_of(ts);
}

static bool fill(struct facts *f, struct list *list, const uint8_t *state, uint32_t length) {
  const struct ts *inner = f->forward.inner;
  bool fine = list_fill(list, inner, ts_code(inner), state, length, NULL);
  f->short_of_memory |= !fine;
  return fine;
}

static int64_t value(const struct facts *f, uint32_t slot, const uint8_t *state) {
  return ts_value(&f->forward.inner->shape->slot[slot], state);
}

/* True if a process is at a location or, with at->gone, does not exist. It exists if more
 * processes are live than its number, and its tag names its proctype. TS_NONE omits a test. */
static bool is_at(const struct facts *f, const struct ts_at *at, const uint8_t *state) {
  bool lives = (at->live_slot == TS_NONE || value(f, at->live_slot, state) > at->number) &&
               (at->tag_slot == TS_NONE || value(f, at->tag_slot, state) == at->tag);
  if (at->gone)
    return !lives;
  return lives &&
         (at->location_slot == TS_NONE || value(f, at->location_slot, state) == at->location);
}

static void complain(struct facts *f, const char *what, uint32_t action, const uint8_t *state) {
  const struct ts_shape *shape = f->forward.inner->shape;
  const struct ts_action *a = &shape->action[action];
  snprintf(f->complaint, LENGTH, "%s: action %u (%.80s)", what, action,
           a->n_movers > 0 ? a->mover[0].text : "no mover");
  check_append_state(shape, state, f->complaint, LENGTH);
}

static void complain_of_state(struct facts *f, const char *what, const uint8_t *state) {
  snprintf(f->complaint, LENGTH, "%s", what);
  check_append_state(f->forward.inner->shape, state, f->complaint, LENGTH);
}

/* ---- local steps ---- */

/* The local steps of `q` are the n actions from `first` on. A lower action wraps around. */
static bool is_local(const struct ts_local *q, const struct ts_edge *edge) {
  return edge->event.action - q->first < q->n;
}

/* True if both lists have the same events of these local steps. */
static bool same_events(const struct ts_local *q, const struct list *a, const struct list *b) {
  uint32_t i = 0, k = 0;
  for (;;) {
    while (i < a->batch.n && !is_local(q, &a->batch.edge[i]))
      i++;
    while (k < b->batch.n && !is_local(q, &b->batch.edge[k]))
      k++;
    if (i == a->batch.n || k == b->batch.n)
      return i == a->batch.n && k == b->batch.n;
    const struct ts_edge *x = &a->batch.edge[i++], *y = &b->batch.edge[k++];
    if (x->event.action != y->event.action || x->event.choice != y->event.choice ||
        x->kind != y->kind)
      return false;
  }
}

/* Row j of f->then is reached by action `first` and then a local step. True if the opposite
 * order reaches it too, or if memory ran out. */
static bool closes_diamond(struct facts *f, uint32_t first, uint32_t j) {
  const struct ts_edge *goal = &f->then.batch.edge[j];
  for (uint32_t i = 0; i < f->here.batch.n; i++) {
    const struct ts_edge *edge = &f->here.batch.edge[i];
    if (edge->event.action != goal->event.action || edge->event.choice != goal->event.choice)
      continue;
    if (!fill(f, &f->other, list_row(&f->here, i), edge->length))
      return true;
    for (uint32_t k = 0; k < f->other.batch.n; k++) {
      const struct ts_edge *last = &f->other.batch.edge[k];
      if (last->event.action == first && last->kind != TS_MODEL_ERROR &&
          last->length == goal->length &&
          memcmp(list_row(&f->other, k), list_row(&f->then, j), goal->length) == 0)
        return true;
    }
  }
  return false;
}

static size_t skip_bytes(const struct ts_shape *shape) {
  return (shape->n_actions / 64u + 1) * sizeof(uint64_t);
}

static size_t endless_bytes(const struct ts_shape *shape) {
  return ts_notes(shape)->n_statements + (size_t)1;
}

/* Fires only the local steps, to see whether one never ends or raises a model error. */
static void check_terminates(struct facts *f, const struct ts_local *q, const uint8_t *state,
                             uint32_t length) {
  const struct ts *inner = f->forward.inner;
  memset(f->skip, 0xFF, skip_bytes(inner->shape));
  for (uint32_t a = q->first; a < q->first + q->n; a++)
    bits_clear(f->skip, a);
  f->then.batch.endless = f->endless;
  f->short_of_memory |= !list_fill(&f->then, inner, ts_code(inner), state, length, f->skip);
  f->then.batch.endless = NULL;
  if (memchr(f->endless, 1, endless_bytes(inner->shape)) != NULL)
    complain(f, "a step that would be merged may never end", q->first, state);
  for (uint32_t i = 0; i < f->then.batch.n; i++)
    if (f->then.batch.edge[i].kind == TS_MODEL_ERROR)
      f->failure = &inner->shape->fault[f->then.batch.edge[i].fault];
}

/* Fairness is limited to fewer than 64 processes, whose components are consecutive. */
static uint64_t mover_bit(const struct facts *f, uint32_t action) {
  return UINT64_C(1) << f->forward.inner->shape->action[action].mover[0].component % 64;
}

/* A bitmap of the processes that take part in any event of a state. `list` holds its
 * successors. In the trace of an event, word 2 of a step's record is the position of the
 * previous step's record, and word 3 is its action. */
static uint64_t enabled_in(struct facts *f, const struct list *list, const uint8_t *state,
                           uint32_t length) {
  uint32_t word[TRACE_WORDS];
  uint64_t enabled = 0;
  for (uint32_t i = 0; i < list->batch.n; i++) {
    const struct ts_event event = list->batch.edge[i].event;
    struct ts_trace trace = {.at = word, .capacity = TRACE_WORDS, .last = TS_NONE};
    struct ts_edge edge;
    enabled |= mover_bit(f, event.action);
    ts_fire_traced(f->forward.inner, state, length, event, &edge, f->left, &trace);
    for (uint32_t at = trace.last; at < TRACE_WORDS - 3; at = word[at + 2])
      enabled |= mover_bit(f, word[at + 3]);
  }
  return enabled;
}

/* Checks that the local steps neither enable nor disable another process. */
static void check_fair(struct facts *f, const struct ts_local *q, const uint8_t *state,
                       uint32_t length) {
  const uint64_t before = enabled_in(f, &f->here, state, length);
  for (uint32_t i = 0; i < f->here.batch.n; i++) {
    const struct ts_edge *edge = &f->here.batch.edge[i];
    const uint8_t *next = list_row(&f->here, i);
    if (!is_local(q, edge) || edge->kind == TS_MODEL_ERROR ||
        !fill(f, &f->then, next, edge->length))
      continue;
    if ((before ^ enabled_in(f, &f->then, next, edge->length)) & ~mover_bit(f, q->first))
      complain(f, "a step that would be merged decides whether another process is enabled",
               edge->event.action, state);
  }
}

/* Tests the local steps `q` against every other event of the state. */
static void check_local(struct facts *f, const struct ts_local *q, const uint8_t *state,
                        uint32_t length) {
  f->tested++;
  check_terminates(f, q, state, length);
  if (f->facts->fair)
    check_fair(f, q, state, length);
  for (uint32_t i = 0; i < f->here.batch.n && f->complaint[0] == '\0'; i++) {
    const struct ts_edge *edge = &f->here.batch.edge[i];
    if (is_local(q, edge) || edge->kind == TS_MODEL_ERROR ||
        !fill(f, &f->then, list_row(&f->here, i), edge->length))
      continue;
    if (!same_events(q, &f->here, &f->then)) {
      complain(f, "a step that is said to concern nobody else depends on", edge->event.action,
               state);
      return;
    }
    for (uint32_t j = 0; j < f->then.batch.n; j++)
      if (is_local(q, &f->then.batch.edge[j]) && f->then.batch.edge[j].kind != TS_MODEL_ERROR &&
          !closes_diamond(f, edge->event.action, j)) {
        complain(f, "a step that is said to concern nobody else does not commute with",
                 edge->event.action, state);
        return;
      }
  }
}

/* ---- dead variables ---- */

/* Sets a slot to zero, or to a random value that fits it. */
static void overwrite(struct facts *f, uint8_t *row, const struct ts_slot *slot, bool random) {
  uint64_t number = random ? bits_next_random(&f->random) >> 20 : 0;
  uint32_t word = (uint32_t)(number & bits_lowest(slot->bits));
  if (slot->is_signed && slot->bits > 0 && slot->bits < 32 && word >> (slot->bits - 1))
    word |= UINT32_MAX << slot->bits;
  memcpy(row + slot->offset, &word, slot->bytes);
}

/* Overwrites each slot of `row` that is dead in `state`. True if there is such a slot. */
static bool overwrite_dead(struct facts *f, uint8_t *row, const uint8_t *state, bool random) {
  const struct ts_shape *shape = f->forward.inner->shape;
  bool any = false;
  for (uint32_t i = 0; i < f->facts->n_dead; i++) {
    const struct ts_dead *u = &f->facts->dead[i];
    for (uint32_t k = 0; is_at(f, &u->at, state) && k < u->n; k++)
      for (uint32_t s = u->slots[k].first; s < u->slots[k].first + u->slots[k].n; s++) {
        overwrite(f, row, &shape->slot[s], random);
        any = true;
      }
  }
  for (uint32_t s = 0; f->facts->has_inert && s < shape->n_slots; s++)
    if (shape->slot[s].is_inert && ts_slot_exists(shape, s, state)) {
      overwrite(f, row, &shape->slot[s], random);
      any = true;
    }
  return any;
}

/* Copies row i of a list to `to`, with its dead slots zeroed. */
static const uint8_t *cleared(struct facts *f, uint8_t *to, const struct list *list,
                              uint32_t i) {
  ts_copy(f->forward.inner->shape, to, list_row(list, i), list->batch.edge[i].length);
  memcpy(f->copy, to, list->batch.stride);
  overwrite_dead(f, to, f->copy, false);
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
 * an atomic sequence ends when the whole state repeats. */
static void find_missing(struct facts *f, const struct list *x, const struct list *y,
                         const uint8_t *state) {
  for (uint32_t i = 0; i < x->batch.n && f->complaint[0] == '\0'; i++) {
    uint32_t tried = 0;
    while (tried < y->batch.n && !same_row(f, x, i, y, (i + tried) % y->batch.n))
      tried++;
    if (tried == y->batch.n)
      complain(f, "a variable that is said to be dead makes a difference to",
               x->batch.edge[i].event.action, state);
  }
}

/* Gives the dead slots random values, and compares the properties and the successors with the
 * original ones. */
static void check_dead(struct facts *f, const uint8_t *state, uint32_t length) {
  const struct ts *inner = f->forward.inner;
  ts_copy(inner->shape, f->altered, state, length);
  ts_copy(inner->shape, f->copy, state, length);
  if (!overwrite_dead(f, f->altered, f->copy, true) || !fill(f, &f->then, f->altered, length))
    return;
  f->tested++;
  if (!removal_same_labels(inner, &(struct removal_side){f->copy, length, NULL},
                           &(struct removal_side){f->altered, length, NULL}))
    complain_of_state(f, "a variable that is said to be dead makes a difference to a property",
                      state);
  find_missing(f, &f->here, &f->then, state);
  find_missing(f, &f->then, &f->here, state);
}

/* ---- constants and ended processes ---- */

static void check_constants(struct facts *f, const uint8_t *state, uint32_t length) {
  const struct ts_shape *shape = f->forward.inner->shape;
  ts_copy(shape, f->copy, state, length);
  for (uint32_t i = 0; i < f->facts->n_constants; i++) {
    const struct ts_constant *c = &f->facts->constant[i];
    if (!ts_slot_exists(shape, c->slot, f->copy))
      continue;
    f->tested++;
    if (value(f, c->slot, f->copy) != c->value)
      complain_of_state(f, "a variable that is said to be constant has another value", state);
  }
}

/* Tests a state in which a process can be removed, and something else can happen instead. */
static void check_removal(struct facts *f, const uint8_t *state, uint32_t length) {
  const struct ts *inner = f->forward.inner;
  if (f->here.batch.n < 2 || !f->facts->removes[f->here.batch.edge[0].event.action])
    return;
  ts_copy(inner->shape, f->left, state, length);
  ts_copy(inner->shape, f->right, state, length);
  struct removal_walk walk = {inner,
                              f->facts->removes,
                              {f->left, length, &f->then},
                              {f->right, length, &f->other},
                              &f->random};
  const enum removal_result result = removal_compare(&walk);
  f->tested += result != REMOVAL_UNTESTED;
  f->short_of_memory |= result == REMOVAL_UNTESTED;
  if (result == REMOVAL_DIFFERS)
    complain_of_state(f, "it makes a difference when an ended process is removed", state);
}

/* ---- the decorator ---- */

static void check_state(struct facts *f, const uint8_t *state, uint32_t length) {
  if (!fill(f, &f->here, state, length))
    return;
  for (uint32_t i = 0; i < f->facts->n_local && f->complaint[0] == '\0'; i++)
    if (is_at(f, &f->facts->local[i].at, state))
      check_local(f, &f->facts->local[i], state, length);
  if ((f->facts->n_dead > 0 || f->facts->has_inert) && f->complaint[0] == '\0')
    check_dead(f, state, length);
  if (f->facts->n_constants > 0 && f->complaint[0] == '\0')
    check_constants(f, state, length);
  if (f->facts->removes != NULL && f->complaint[0] == '\0')
    check_removal(f, state, length);
}

/* The model's successors(), preceded by the tests in the first call for a state (cursor {0,
 * 0}). */
static int32_t facts_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, const uint64_t *skip,
                                struct ts_batch *out) {
  struct facts *f = facts_of(ts);
  const struct ts *inner = f->forward.inner;
  if (cursor->action == 0 && cursor->choice == 0 && f->complaint[0] == '\0') {
    f->short_of_memory = false;
    list_poll_begin(&f->poll, out);
    f->here.poll = f->then.poll = f->other.poll = &f->poll;
    check_state(f, state, length);
    f->untested += f->short_of_memory && !f->poll.is_stopped;
  }
  return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
}

/* Wraps a model, for use by one thread. NULL if memory ran out. */
struct ts *ts_facts_open(const struct ts *inner, struct budget *budget) {
  const size_t stride = ts_stride(inner->shape);
  struct facts *f = budget_alloc(budget, BUDGET_OTHER, sizeof *f);
  if (f == NULL)
    return NULL;
  forward_open(&f->forward, inner);
  f->forward.ts.is_serial = true;
  f->forward.code.successors = facts_successors;
  f->facts = inner->shape->facts;
  f->budget = budget;
  f->random = SEED;
  f->altered = budget_alloc(budget, BUDGET_OTHER, 4 * stride);
  f->skip = budget_alloc(budget, BUDGET_OTHER, skip_bytes(inner->shape));
  f->endless = budget_alloc(budget, BUDGET_OTHER, endless_bytes(inner->shape));
  bool fine = list_open(&f->here, inner->shape, LIST, budget) && f->altered != NULL &&
              f->skip != NULL && f->endless != NULL;
  fine = list_open(&f->then, inner->shape, LIST, budget) && fine;
  if (list_open(&f->other, inner->shape, LIST, budget) && fine) {
    f->left = f->altered + stride;
    f->right = f->left + stride;
    f->copy = f->right + stride;
    return &f->forward.ts;
  }
  ts_facts_close(&f->forward.ts);
  return NULL;
}

const char *ts_facts_complaint(const struct ts *ts) {
  const struct facts *f = facts_of(ts);
  return f->complaint[0] == '\0' ? NULL : f->complaint;
}

/* A model error that a local step raised, or NULL. Merging would hide the state before it. */
const struct ts_fault *ts_facts_failure(const struct ts *ts) {
  return facts_of(ts)->failure;
}

uint64_t ts_facts_tested(const struct ts *ts) {
  return facts_of(ts)->tested;
}

/* The number of states that were not fully tested because memory ran out. */
uint64_t ts_facts_untested(const struct ts *ts) {
  return facts_of(ts)->untested;
}

void ts_facts_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct facts *f = facts_of(ts);
  const size_t stride = ts_stride(f->forward.inner->shape);
  budget_free(f->budget, BUDGET_OTHER, f->skip, skip_bytes(f->forward.inner->shape));
  budget_free(f->budget, BUDGET_OTHER, f->endless, endless_bytes(f->forward.inner->shape));
  list_free(&f->here);
  list_free(&f->then);
  list_free(&f->other);
  budget_free(f->budget, BUDGET_OTHER, f->altered, f->altered == NULL ? 0 : 4 * stride);
  budget_free(f->budget, BUDGET_OTHER, f, sizeof *f);
}
