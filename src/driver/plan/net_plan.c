/* net_plan.c - the tasks that a net adds to the plan. See net_plan.h. */
#include "driver/plan/net_plan.h"

#include "net/decide/distance.h"
#include "net/decide/slice.h"

/* That queries may evaluate in each marking before they cost as much as a first search may. */
enum { QUERY_ITEMS = 1500 };

bool plan_answers_queries(const struct plan *p, const struct plan_task *task) {
  return p->queries.n > 0 && task != p->beside_queries;
}

bool plan_is_for_queries(const struct plan *p, const struct plan_task *task) {
  return plan_answers_queries(p, task) && task->claim == TS_NONE && task->query == NULL;
}

bool plan_needs_components(const struct plan *p, const struct plan_task *task) {
  return task->claim == TS_NONE && task->query == NULL && task != p->beside_queries &&
         p->config->properties.needs_components;
}

bool plan_may_reduce_net(const struct plan *p) {
  return p->config->plan.may_reduce_net && loaded_net(p->loaded) != NULL &&
         plan_chooses_methods(p);
}

/* The shared search keeps no paths, so a witness needs a search of its own. */
void net_plan_add_queries(struct plan *p) {
  if (p->queries.n == 0)
    return;
  if (p->n_invariants > 0 || (p->config->properties.named & OPTIONS_DEADLOCK)) {
    p->beside_queries = &p->task[p->n_tasks];
    p->task[p->n_tasks++] = (struct plan_task){.claim = TS_NONE};
  }
  if (!plan_may_reduce_net(p)) {
    if (p->config->output.trail != NULL && !p->config->output.is_quiet &&
        p->beside_queries == NULL)
      fputs("note: --trail has no effect: only the automatic plan finds witnesses of queries\n",
            p->o->messages);
    return;
  }
  struct arena *scratch = arena_open_nested(p->loaded->arena);
  struct slice slice;
  slice_open(&slice, p->queries.model->net, scratch);
  for (struct net_query *query = p->queries.query; query < p->queries.query + p->queries.n;
       query++) {
    query->has_own_search = query->kind <= NET_BOUND &&
                            ((query->kind != NET_BOUND && p->config->output.trail != NULL) ||
                             slice_is_useful(&slice, p->queries.model, query));
    if (query->has_own_search)
      p->task[p->n_tasks++] = (struct plan_task){.claim = TS_NONE, .query = query};
  }
  arena_close(scratch);
}

struct net_query *net_plan_formula(const struct plan *p, uint32_t claim) {
  for (uint32_t i = 0; i < p->queries.n; i++)
    if (p->queries.query[i].kind == NET_LTL && p->queries.query[i].claim_number == claim)
      return &p->queries.query[i];
  return NULL;
}

unsigned net_plan_shortcuts(const struct plan *p, const struct plan_task *task) {
  unsigned subjects = 0;
  if (!plan_may_reduce_net(p) || task->query != NULL)
    return 0;
  if (task->claim != TS_NONE)
    return task->formula != NULL && task->formula->answer == NET_UNKNOWN ? SHORTCUTS_OF_FORMULAS
                                                                         : 0;
  if (!plan_is_for_queries(p, task))
    return p->n_invariants > 0 || (p->config->properties.named & NET_PLAN_GOALS) != 0
               ? SHORTCUTS_OF_VERDICT
               : 0;
  for (const struct net_query *q = p->queries.query; q < p->queries.query + p->queries.n; q++)
    subjects |= q->kind <= NET_LIVE                              ? SHORTCUTS_OF_QUERIES
                : q->kind == NET_CTL && q->answer == NET_UNKNOWN ? SHORTCUTS_OF_FORMULAS
                                                                 : 0;
  return subjects;
}

uint64_t net_plan_first_states(const struct plan *p, const struct plan_task *task,
                               uint64_t states) {
  const uint64_t items = plan_is_for_queries(p, task) ? distance_cost_of_open(&p->queries) : 0;
  return items > QUERY_ITEMS ? 1 + (uint64_t)((double)states * QUERY_ITEMS / (double)items)
                             : states;
}
