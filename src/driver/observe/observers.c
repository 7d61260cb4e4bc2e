/* observers.c - attaches the observers of a net to a search. See observers.h. */
#include "driver/observe/observers.h"

#include "driver/observe/queries.h"

#include "net/decide/slice.h"

void observers_attach(struct observers *o, struct plan *plan, const struct plan_task *task,
                      const struct loaded *l, struct search_options *search,
                      struct outcome *outcome) {
  const struct net_model *net = loaded_net(l);
  const bool answers = plan_is_for_queries(plan, task);
  net_survey_begin(&o->survey, net);
  o->visitor = (struct visitor){
      .survey = &o->survey,
      .queries = answers ? &plan->queries : queries_of_slice(task->query, net, &o->bound),
      .is_of_product = task->claim != TS_NONE,
      .samples = task->query == NULL ? plan->samples : NULL};
  visitor_attach(&o->visitor, search);
  if (plan_needs_components(plan, task))
    outcome->components = flaws_attach(&o->flaws, l, search);
  if (plan_answers_queries(plan, task) && task->query == NULL)
    search->first_property = net->n_properties;
  search->as_found |= task->formula != NULL; /* its run is not shown */
  if (task->query != NULL)
    search->deadlock_is_error = slice_is_deadlock(task->query);
  if (answers) {
    net_queries_use(&plan->queries, net);
    search->keep_going = true;
    search->deadlock_is_error = search->parents = false;
  }
}

/* The largest token counts are known only if no marking was skipped. */
void observers_report(struct observers *o, const struct plan_task *task, const struct loaded *l,
                      struct outcome *outcome) {
  if (o->survey.model != NULL && !outcome->result->stats.por.is_used &&
      !outcome->result->stats.sets.is_used && task->query == NULL) {
    o->marking = (struct outcome_marking){o->survey.max.in_marking, o->survey.max.in_place};
    outcome->marking = &o->marking;
  }
  if (o->flaws.terminal.model != NULL)
    flaws_name_dead(&o->flaws.terminal.anywhere, l, outcome);
}
