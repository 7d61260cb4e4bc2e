/* net_plan.h - what a net adds to the plan: tasks for its queries, and *shortcuts*, the
 * techniques that decide it without a complete search (shortcuts.c). */
#ifndef CAIRN_DRIVER_PLAN_NET_PLAN_H
#define CAIRN_DRIVER_PLAN_NET_PLAN_H

#include "driver/plan/request.h"

/* The properties that shortcuts can refute. */
enum { NET_PLAN_GOALS = OPTIONS_DEADLOCK | OPTIONS_TERMINAL };

/* What shortcuts work on; the argument of their rows in the table of activities. */
enum shortcuts_subject {
  SHORTCUTS_OF_QUERIES = 1, /* those that single markings decide */
  SHORTCUTS_OF_VERDICT = 2,
  SHORTCUTS_OF_FORMULAS = 4 /* the CTL and LTL queries */
};

/* Appends a task for the properties that are named beside queries, and one for each query that
 * gets a search of its own. */
void net_plan_add_queries(struct plan *);
/* The LTL query that a claim is for, or NULL. */
struct net_query *net_plan_formula(const struct plan *, uint32_t claim);

/* True if the model is a net, and the options leave the plan free to search parts of it or to
 * decide it without a search (nets/shortcuts.c). */
bool plan_may_reduce_net(const struct plan *);
/* True of a task whose results answer queries, and are no verdict. */
bool plan_answers_queries(const struct plan *, const struct plan_task *);
/* True of the task whose search visits all markings, for all queries at once. */
bool plan_is_for_queries(const struct plan *, const struct plan_task *);
/* True if the task's search must find the terminal strongly connected components. */
bool plan_needs_components(const struct plan *, const struct plan_task *);
/* What the task asks that shortcuts can decide, as a set of enum shortcuts_subject. */
unsigned net_plan_shortcuts(const struct plan *, const struct plan_task *);
/* Lowers the state limit of a first search that has to evaluate long queries. */
uint64_t net_plan_first_states(const struct plan *, const struct plan_task *, uint64_t states);

#endif
