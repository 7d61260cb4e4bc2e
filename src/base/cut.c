/* cut.c - Tarjan's algorithm without recursion. See cut.h. */
#include "base/cut.h"

#include <string.h>

/* A frame of the depth-first search: a state and the range of its remaining arcs. */
struct visit {
  uint64_t state, arc, end;
};

/* The search covers only part `id`, and each finished component becomes a new part, so arcs
 * into it are then ignored. number[] is the order of discovery (0: not visited), low[] is
 * Tarjan's low link, and `stack` holds the `n` states that have no component yet. */
struct tarjan {
  struct scc_cut *cut;
  uint64_t id, count, depth, n;
  struct visit *frame;
  uint64_t *number, *low, *stack;
};

static void enter(struct tarjan *t, uint64_t state) {
  const struct scc_cut *c = t->cut;
  t->low[state] = ++t->count;
  t->number[state] = t->low[state];
  t->stack[t->n++] = state;
  t->frame[t->depth++] =
      (struct visit){state, c->first(c->context, state), c->first(c->context, state + 1)};
}

/* Follows the next arc of the top frame. */
static void step(struct tarjan *t) {
  const struct scc_cut *c = t->cut;
  struct visit *v = &t->frame[t->depth - 1];
  const uint64_t to = c->to(c->context, v->arc++);
  if (c->part[to] != t->id)
    return;
  if (t->number[to] == 0)
    enter(t, to);
  else if (t->number[to] < t->low[v->state])
    t->low[v->state] = t->number[to];
}

/* Pops the top frame, whose arcs are done, and numbers its component if it is the root of
 * one. */
static void leave(struct tarjan *t) {
  const uint64_t state = t->frame[--t->depth].state;
  if (t->depth > 0) {
    const uint64_t under = t->frame[t->depth - 1].state;
    t->low[under] = MIN_OF(t->low[under], t->low[state]);
  }
  if (t->low[state] != t->number[state])
    return;
  const uint64_t id = ++t->cut->parts;
  uint64_t one;
  do {
    one = t->stack[--t->n];
    t->cut->part[one] = id;
  } while (one != state);
}

/* Covers the states of a part that are reachable from those in [from, to). */
static bool cut_from(struct scc_cut *c, uint64_t id, uint64_t from, uint64_t to) {
  const size_t frames = (c->n + 1) * sizeof(struct visit),
               words = (c->n + 1) * sizeof(uint64_t);
  struct tarjan t = {.cut = c, .id = id};
  t.frame = budget_alloc(c->budget, BUDGET_OTHER, frames);
  t.number = budget_alloc(c->budget, BUDGET_OTHER, words);
  t.low = budget_alloc(c->budget, BUDGET_OTHER, words);
  t.stack = budget_alloc(c->budget, BUDGET_OTHER, words);
  const bool ok = t.frame != NULL && t.number != NULL && t.low != NULL && t.stack != NULL;
  if (ok)
    memset(t.number, 0, words);
  for (uint64_t i = from; ok && i < to; i++) {
    if (c->part[i] == id && t.number[i] == 0)
      enter(&t, i);
    while (t.depth > 0)
      if (t.frame[t.depth - 1].arc < t.frame[t.depth - 1].end)
        step(&t);
      else
        leave(&t);
  }
  budget_free(c->budget, BUDGET_OTHER, t.frame, frames);
  budget_free(c->budget, BUDGET_OTHER, t.number, words);
  budget_free(c->budget, BUDGET_OTHER, t.low, words);
  budget_free(c->budget, BUDGET_OTHER, t.stack, words);
  return ok;
}

bool cut_into_sccs(struct scc_cut *c, uint64_t id) {
  return cut_from(c, id, 0, c->n);
}

static uint64_t graph_first(const void *graph, uint64_t node) {
  return ((const struct cut_graph *)graph)->first[node];
}

static uint64_t graph_to(const void *graph, uint64_t arc) {
  return ((const struct cut_graph *)graph)->to[arc];
}

/* All nodes start in part 1, so the components are the parts from 2 on. */
uint32_t cut_graph(struct arena *arena, const struct cut_graph *g, uint32_t root,
                   uint32_t *of) {
  struct scc_cut c = {.budget = arena_budget(arena),
                      .n = g->n,
                      .part = ARENA_ARRAY(arena, g->n, uint64_t),
                      .parts = 1,
                      .context = g,
                      .first = graph_first,
                      .to = graph_to};
  for (uint32_t i = 0; i < g->n; i++)
    c.part[i] = 1;
  if (!(root == CUT_NONE ? cut_into_sccs(&c, 1) : cut_from(&c, 1, root, root + UINT64_C(1))))
    arena_fail(arena);
  for (uint32_t i = 0; i < g->n; i++)
    of[i] = c.part[i] == 1 ? CUT_NONE : (uint32_t)(c.part[i] - 2);
  return (uint32_t)(c.parts - 1);
}
