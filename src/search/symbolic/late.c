/* late.c - see late.h. */
#include "search/symbolic/late.h"

#include "search/symbolic/branching.h"
#include "search/symbolic/cycles.h"
#include "search/symbolic/guide.h"
#include "search/symbolic/lasso.h"
#include "search/symbolic/sums.h"

#include "ts/product/shape.h"

#include <string.h>

struct late {
  struct space *space;
  const struct symbolic_question *question;
  struct symbolic_answer answer; /* with its arrays in the graph's arena */
};

static void check_claim(struct late *l) {
  struct pair_sets p = {&l->space->graph, l->question->claim,
                        .fairness = l->space->options->fairness};
  pairs_explore(&p);
  const bool has_error = !pairs_are_empty(&p, p.failing);
  dd *goal = has_error ? p.failing : p.claim->has_cycles ? cycles_find(&p) : NULL;
  l->answer = (struct symbolic_answer){goal == NULL ? SYMBOLIC_HOLDS : SYMBOLIC_FAILS,
                                       .is_of_product = true};
  if (goal != NULL && !l->question->omits_path)
    l->answer.path = lasso_make(&p, goal, !has_error);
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
  l->answer.digits = s->count.digits = count.digits;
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

static void *copy(struct arena *arena, const void *from, size_t bytes) {
  return bytes == 0 ? NULL : memcpy(arena_alloc(arena, bytes), from, bytes);
}

enum dd_status late_answer(struct space *s, const struct symbolic_question *question,
                           struct arena *arena, struct symbolic_answer *a) {
  struct late l = {s, question, {.verdict = SYMBOLIC_DECLINED}};
  s->failing = DD_EMPTY;
  const enum dd_status status = dd_run(&s->d, answer, &l);
  s->graph.kept = NULL;
  if (status == DD_FINE) {
    *a = l.answer;
    a->path.event = copy(arena, a->path.event, a->path.n_events * sizeof *a->path.event);
    if (a->is_of_product)
      guide_hand_over(&s->oracle, a, product_max_edges(question->claim), arena);
    a->failed = copy(arena, a->failed, a->n_failed * sizeof *a->failed);
    a->digits = a->digits == NULL ? NULL : copy(arena, a->digits, strlen(a->digits) + 1);
  }
  if (s->graph.arena != NULL)
    arena_close(s->graph.arena);
  s->graph.arena = NULL;
  return status;
}
