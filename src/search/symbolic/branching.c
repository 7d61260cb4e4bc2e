/* branching.c - see branching.h.
 *
 * An operand is evaluated only in the states where its value matters. Near the root of a
 * formula that is the initial state alone, in which an operator is often decided early.
 */
#include "search/symbolic/branching.h"

/* What an operator keeps while it evaluates its operands. */
enum { ASKED, FIRST, SECOND, N_KEPT };

static dd select_joined(struct graph *g, dd *set, const struct ts_condition *c) {
  set[FIRST] = set[ASKED]; /* the undecided states */
  for (const struct ts_condition *x = c->operand; x != NULL; x = x->next) {
    const dd holds = branching_select(g, set[FIRST], x);
    set[FIRST] = c->kind == TS_AND ? holds : graph_minus(g, set[FIRST], holds);
  }
  return c->kind == TS_OR ? graph_minus(g, set[ASKED], set[FIRST]) : set[FIRST];
}

static dd select_next(struct graph *g, const dd *set, const struct ts_condition *c) {
  const dd successors = set[ASKED] == g->stored
                            ? g->stored
                            : graph_step(g, FORWARD, set[ASKED], g->stored, TS_NONE);
  const dd holds = branching_select(g, successors, c->operand);
  return graph_step(g, BACKWARD, holds, set[ASKED], TS_NONE);
}

/* True if each of the states is known to reach all others. */
static bool reaches_all(struct graph *g, dd set) {
  if (set != *g->initial && g->reversibility == GRAPH_UNTESTED)
    g->reversibility = graph_reach(g, BACKWARD, *g->initial, g->stored) == g->stored
                           ? GRAPH_REVERSIBLE
                           : GRAPH_IRREVERSIBLE;
  return set == *g->initial || g->reversibility == GRAPH_REVERSIBLE;
}

/* Removes the states without an endless path in `left`, until none that was asked for remains.
 */
static void keep_endless(struct graph *g, dd *left, const dd *asked) {
  while (graph_intersection(g, *left, *asked) != DD_EMPTY) {
    const dd kept = graph_step(g, BACKWARD, *left, *left, TS_NONE);
    if (kept == *left)
      return;
    *left = kept;
    dd_tidy(g->d);
  }
}

/* A(a U b) fails on a path that avoids b, and ends, meets a state without a, or is endless. */
static dd select_until(struct graph *g, dd *set, const struct ts_condition *c) {
  set[SECOND] = branching_select(g, g->stored, c->operand->next);
  if (set[SECOND] == DD_EMPTY || graph_minus(g, set[ASKED], set[SECOND]) == DD_EMPTY)
    return set[SECOND] == DD_EMPTY ? DD_EMPTY : set[ASKED];
  set[FIRST] = graph_minus(g, g->stored, set[SECOND]);
  const dd holds = branching_select(g, set[FIRST], c->operand);
  if (c->kind == TS_UNTIL && holds == set[FIRST] && reaches_all(g, set[ASKED]))
    return set[ASKED];
  if (c->kind == TS_UNTIL)
    return graph_intersection(g, set[ASKED], graph_reach(g, BACKWARD, set[SECOND], holds));
  const dd ends = graph_minus(g, set[FIRST], graph_minus(g, holds, g->dead));
  const dd fails = graph_reach(g, BACKWARD, ends, set[FIRST]);
  set[ASKED] = graph_minus(g, set[ASKED], fails);
  set[FIRST] = graph_minus(g, set[FIRST], fails);
  keep_endless(g, &set[FIRST], &set[ASKED]);
  return graph_minus(g, set[ASKED], set[FIRST]);
}

dd branching_select(struct graph *g, dd set, const struct ts_condition *c) {
  if (set == DD_EMPTY || c->kind == TS_INITIAL)
    return graph_intersection(g, set, *g->initial);
  if (!c->is_temporal)
    return graph_select(g, set, c);
  struct kept *const before = g->kept;
  dd *kept = graph_keep(g, N_KEPT);
  kept[ASKED] = set;
  dd_tidy(g->d);
  set = c->kind == TS_NEXT    ? select_next(g, kept, c)
        : c->kind >= TS_UNTIL ? select_until(g, kept, c)
                              : select_joined(g, kept, c);
  g->kept = before;
  return set;
}
