/* answering.c - shares the late questions among the racers, and answers them. See
 * answering.h. */
#include "search/symbolic/answering.h"

#include "search/gate.h"
#include "search/symbolic/agenda.h"
#include "search/symbolic/branching.h"
#include "search/symbolic/cycles.h"
#include "search/symbolic/economy.h"
#include "search/symbolic/guide.h"
#include "search/symbolic/lasso.h"
#include "search/symbolic/racer.h"
#include "search/symbolic/space.h"
#include "search/symbolic/sums.h"

#include "ts/product/shape.h"

#include <math.h>
#include <string.h>

enum {
  FIRST_WORK_LIMIT = 1 << 20,
  CROWDED_WORK_LIMIT = 1 << 8,
  WORK_LIMIT_FACTOR = 4,
  /* A tentative race declines a question after this much more work for each state. An explicit
   * search has then answered it, or soon will. */
  WORK_PER_STATE = 32
};

static bool is_open_late(const struct race *r, uint32_t question) {
  return r->options->question[question].kind >= SYMBOLIC_CLAIM &&
         r->answer[question].verdict == SYMBOLIC_OPEN;
}

static bool is_wanted(const struct race *r, uint32_t question) {
  return is_open_late(r, question) && !atomic_load(&r->is_withdrawn[question]);
}

static uint32_t count_questions(const struct race *r,
                                bool (*counts)(const struct race *, uint32_t)) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    n += counts(r, i) ? 1 : 0;
  return n;
}

static bool has_racer(const struct race *r, uint32_t question, enum racer_step step) {
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    if (x->question == question && x->step == step)
      return true;
  return false;
}

static bool lacks_running_racer(const struct race *r, uint32_t question) {
  return is_open_late(r, question) && !has_racer(r, question, STEP_RUNNING);
}

/* ---- the kinds of questions ---- */

struct late {
  struct space *space;
  const struct symbolic_question *question;
  struct symbolic_answer answer;          /* with its arrays in the graph's arena */
  const struct product_progress *product; /* for a claim; else NULL */
};

/* The pairs that are errors, or else some that have a fair accepting cycle, or NULL. */
static dd *find_violation(struct pair_sets *p) {
  return !pairs_are_empty(p, p->failing) ? p->failing
         : p->claim->has_cycles          ? cycles_find(p)
                                         : NULL;
}

/* True if a run that stops violates the claim. */
static bool check_stops(struct late *l, struct pair_sets *p) {
  dd *stopping = pairs_copy(p, NULL);
  struct pair_sets stopped = pairs_stop(p, stopping);
  dd *goal = find_violation(&stopped);
  if (goal != NULL && !l->question->omits_path)
    l->answer.path = lasso_make_stopped(p, stopping, &stopped, goal, goal != stopped.failing);
  return goal != NULL;
}

static void check_claim(struct late *l) {
  struct pair_sets p = {.graph = &l->space->graph,
                        .claim = l->question->claim,
                        .fairness = l->space->options->fairness};
  p.progress = products_take(&l->space->products, p.graph, p.claim, p.fairness);
  l->product = p.progress;
  pairs_explore(&p);
  l->answer = (struct symbolic_answer){.verdict = SYMBOLIC_FAILS, .is_of_product = true};
  if (p.claim->assumes_fairness && pairs_are_empty(&p, p.failing) && check_stops(l, &p))
    return;
  dd *goal = find_violation(&p);
  if (goal == NULL)
    l->answer.verdict = SYMBOLIC_HOLDS;
  else if (!l->question->omits_path)
    l->answer.path = lasso_make(&p, goal, goal != p.failing);
}

static void check_conditions(struct late *l) {
  struct graph *g = &l->space->graph;
  struct symbolic_answer *a = &l->answer;
  uint32_t i = 0, capacity = 0;
  for (const struct ts_condition *c = l->question->condition;
       c != NULL && (a->n_failed == 0 || l->question->lists_all); c = c->next, i++) {
    dd_tidy(g->d);
    const dd holds = branching_select(g, g->stored, c);
    if (holds == g->stored)
      continue;
    if (a->n_failed == capacity)
      a->failed = arena_grow(g->arena, a->failed, a->n_failed, &capacity, sizeof *a->failed);
    a->failed[a->n_failed++] = i;
    if (!l->question->omits_path)
      l->space->failing = graph_minus(g, g->stored, holds);
  }
  a->verdict = a->n_failed == 0 ? SYMBOLIC_HOLDS : SYMBOLIC_FAILS;
}

static void measure(void *late) {
  struct late *l = late;
  struct space *s = l->space;
  struct count count = {0};
  l->answer.verdict = SYMBOLIC_HOLDS;
  if (l->question->kind == SYMBOLIC_MAXIMUM) {
    l->answer.maximum =
        sums_maximum(&s->learner, s->graph.stored, l->question->condition->subject);
    return;
  }
  if (!(l->question->kind == SYMBOLIC_EVENTS ? count_events(&s->learner, s->reached, &count)
                                             : count_states(&s->d, s->graph.stored, &count)))
    dd_leave(&s->d, DD_NO_MEMORY);
  count_free(s->d.budget, &s->count);
  l->answer.digits = count.digits;
  s->count.digits = count.digits;
  s->count.bytes = count.bytes;
}

static void answer(void *late) {
  struct late *l = late;
  struct graph *g = &l->space->graph;
  dd_tidy(g->d);
  g->arena = arena_open_nested(g->d->arena);
  graph_open(g);
  if (g->is_endless)
    dd_leave(g->d, DD_CANCELLED);
  if (l->question->kind == SYMBOLIC_CLAIM)
    check_claim(l);
  else if (l->question->kind == SYMBOLIC_CONDITIONS)
    check_conditions(l);
  else
    dd_call(g->d, measure, l);
}

static void *copy_to_arena(struct arena *arena, const void *from, size_t bytes) {
  return bytes == 0 ? NULL : memcpy(arena_alloc(arena, bytes), from, bytes);
}

/* The answer's arrays are put into the arena. It lacks the path to a condition that fails, for
 * which space->failing is set. DD_CANCELLED: the sets cannot answer it, or the graph has a
 * complaint. */
static enum dd_status late_answer(struct space *s, const struct symbolic_question *question,
                                  struct arena *arena, struct symbolic_answer *a) {
  struct late l = {s, question, {.verdict = SYMBOLIC_DECLINED}, NULL};
  s->failing = DD_EMPTY;
  const enum dd_status status = dd_run(&s->d, answer, &l);
  s->graph.kept = NULL;
  const bool may_go_on = status == DD_POSTPONED || status == DD_STOPPED;
  if (l.product != NULL && (!may_go_on || s->options->snapshots == NULL))
    products_remove(&s->products, l.product);
  if (status == DD_FINE) {
    *a = l.answer;
    a->path.event =
        copy_to_arena(arena, a->path.event, a->path.n_events * sizeof *a->path.event);
    if (a->is_of_product)
      guide_hand_over(&s->oracle, a, product_max_edges(question->claim), arena);
    a->failed = copy_to_arena(arena, a->failed, a->n_failed * sizeof *a->failed);
    a->digits =
        a->digits == NULL ? NULL : copy_to_arena(arena, a->digits, strlen(a->digits) + 1);
  }
  if (s->graph.arena != NULL)
    arena_close(s->graph.arena);
  s->graph.arena = NULL;
  return status;
}

/* ---- one question ---- */

static void poll_question(void *racer) {
  struct racer *x = racer;
  struct diagrams *d = &x->space->d;
  racer_poll(x);
  if (d->work >= x->postponed_at)
    dd_leave(d, DD_POSTPONED);
  if (atomic_load(&x->race->is_withdrawn[x->question]))
    dd_leave(d, DD_CANCELLED);
}

static uint64_t most_work(const struct racer *x) {
  return (uint64_t)fmin(0x1p62,
                        x->race->options->is_tentative
                            ? FIRST_WORK_LIMIT + WORK_PER_STATE * (double)x->space->count.states
                            : INFINITY);
}

/* Answers its question, or fails. The path to a violation does not count against `work`. */
static enum dd_status try_question(struct racer *x, uint64_t work) {
  struct race *r = x->race;
  struct space *s = x->space;
  struct symbolic_answer a = {.verdict = SYMBOLIC_DECLINED};
  products_prune(&s->products, r->options, r->is_withdrawn);
  if (atomic_load(&r->is_withdrawn[x->question]))
    return DD_CANCELLED;
  x->postponed_at = s->d.work + work;
  s->d.max_edges = DD_MAX;
  s->d.poll = poll_question;
  racer_unlock(x);
  enum dd_status status =
      racer_lock(x, late_answer(s, &r->options->question[x->question], x->arena, &a));
  s->d.poll = racer_poll;
  if (status == DD_FINE && s->failing != DD_EMPTY)
    status = agenda_refute(x, x->question, a);
  if (s->graph.complaint != NULL && r->report.end == SYMBOLIC_RUNNING) {
    r->report.complaint = s->graph.complaint;
    racers_end(r, SYMBOLIC_DISAGREES);
  }
  if (x->state == RACER_LEAVING)
    return DD_STOPPED;
  const unsigned evidence = (r->report.reached != NULL && s->is_audited ? GATE_PROOF : 0u) |
                            (status != DD_FINE ? GATE_DOUBTED : 0u);
  if (gate_verdict(evidence) == SEARCH_VERIFIED)
    agenda_answer(r, x->question, a);
  return status;
}

/* ---- the helpers ---- */

bool answering_needs(const struct racer *helper) {
  const struct race *r = helper->race;
  uint32_t n_busy = 0;
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    n_busy += x->space != NULL || x->step != STEP_NONE ? 1 : 0;
  return helper->space != NULL || helper->step != STEP_NONE ||
         count_questions(r, is_wanted) > n_busy;
}

/* The winner's order is constant by now. */
static enum dd_status open_copy(struct racer *x) {
  const struct race *r = x->race;
  racer_take_supports(x);
  x->cell = r->winner->cell;
  x->n_levels = r->winner->n_levels;
  struct layers set = layers_borrow(&r->late.copy);
  const enum dd_status status = racer_open(x, &set);
  layers_give_back(&set, r->budget);
  return status;
}

/* Saturation learns the relation. The set contains the winner's, so if their counts agree it is
 * the one that was audited. */
static void copy(struct racer *x) {
  const enum dd_status status = x->space == NULL ? open_copy(x) : racer_saturate(x, UINT64_MAX);
  struct space *s = x->space;
  if (status == DD_FINE && !s->learner.has_new_fault && !space_is_complete(s))
    return;
  if (status == DD_FINE)
    s->is_audited =
        !s->learner.has_new_fault && strcmp(s->count.digits, x->race->report.digits) == 0;
  assert(status != DD_FINE || s->is_audited);
  if (status == DD_FINE && s->is_audited)
    x->state = RACER_HELPING;
  else
    racer_dismiss(x, RACER_OUT);
}

/* It takes the free question to which the winner would come last. */
static void help(struct racer *x) {
  const struct race *r = x->race;
  const uint32_t n = r->options->n_questions;
  for (uint32_t k = n - 1; k > 0 && x->question == TS_NONE; k--) {
    const uint32_t i = (r->late.turn + k) % n;
    if (is_wanted(r, i) && lacks_running_racer(r, i) && !has_racer(r, i, STEP_PARKED))
      x->question = i;
  }
  if (x->question != TS_NONE)
    try_question(x, most_work(x));
  if (x->question == TS_NONE || is_wanted(r, x->question))
    racer_dismiss(x, RACER_OUT);
}

/* ---- the winner ---- */

static void dismiss_others(const struct racer *winner) {
  struct race *r = winner->race;
  for (struct racer *x = r->racer; x < r->racer + RACERS; x++)
    if (x != winner)
      racer_dismiss(x, RACER_OUT);
}

void answering_begin(struct racer *x) {
  struct race *r = x->race;
  assert(x == r->winner && count_questions(r, is_open_late) > 0);
  dismiss_others(x);
  x->state = RACER_WON;
  r->late.work_limit =
      r->options->is_crowded ? CROWDED_WORK_LIMIT : FIRST_WORK_LIMIT + x->space->d.work / 2;
}

/* It is cancelled if the copy would cost as much as a turn. */
static void copy_set(void *racer) {
  const struct racer *x = racer;
  struct space *s = x->space;
  const uint64_t until = s->d.work + FIRST_WORK_LIMIT + s->d.work / 2;
  if (!layers_copy(&x->race->late.copy, &s->d, s->reached, x->cell, 0, until))
    dd_leave(&s->d, DD_CANCELLED);
}

static void call_helpers(struct racer *winner) {
  struct race *r = winner->race;
  racer_unlock(winner);
  const enum dd_status status = racer_lock(winner, dd_run(&winner->space->d, copy_set, winner));
  r->late.stage = COPY_MADE;
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS && status == DD_FINE; x++)
    if (x->state == RACER_OUT)
      x->state = RACER_COPYING;
}

static bool has_helpers(const struct race *r) {
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    if (x != r->winner && x->state != RACER_OUT)
      return true;
  return false;
}

/* Goes on to the next open question; if possible, to one that no helper is working on. */
static uint32_t pass_turn(struct race *r) {
  bool (*suits)(const struct race *, uint32_t) =
      count_questions(r, lacks_running_racer) > 0 ? lacks_running_racer : is_open_late;
  do {
    r->late.turn = r->late.turn + 1 < r->options->n_questions ? r->late.turn + 1 : 0;
    if (r->late.turn == 0 && r->late.work_limit < UINT64_MAX >> 8)
      r->late.work_limit *= WORK_LIMIT_FACTOR;
  } while (!suits(r, r->late.turn));
  return r->late.turn;
}

/* Before it declines a question for lack of memory, it takes back that of the extras and the
 * helpers. */
static void take_turn(struct racer *x) {
  struct race *r = x->race;
  if (r->late.stage == COPY_MADE && !has_helpers(r)) {
    layers_free(&r->late.copy, r->budget);
    r->late.copy = (struct layers){0};
    r->late.stage = COPY_GONE;
  }
  x->question = pass_turn(r);
  const bool takes_turns =
      count_questions(r, is_open_late) > 1 || symbolic_must_yield(r->options);
  const bool is_last_try = !takes_turns || r->late.work_limit >= most_work(x);
  const enum dd_status status =
      try_question(x, is_last_try ? most_work(x) : r->late.work_limit);
  if (status == DD_NO_MEMORY && economy_relieve(x))
    return;
  if (status == DD_NO_MEMORY && r->late.stage == COPY_MADE) {
    dismiss_others(x);
  } else if (status != DD_STOPPED && (status != DD_POSTPONED || is_last_try)) {
    r->report.lacked_memory |= status == DD_NO_MEMORY;
    agenda_answer(r, x->question, (struct symbolic_answer){.verdict = SYMBOLIC_DECLINED});
  }
}

void answering_step(struct racer *x) {
  const struct race *r = x->race;
  assert((x == r->winner) == (x->state == RACER_WON));
  if (x->state == RACER_COPYING)
    copy(x);
  else if (x->state == RACER_HELPING)
    help(x);
  else if (r->late.stage == COPY_NONE && r->most_cores > 1 && count_questions(r, is_wanted) > 1)
    call_helpers(x);
  else
    take_turn(x);
}
