/* net_questions.c - see net_questions.h.
 *
 * Each becomes a list of conditions that must hold in all markings, unless it asks for a
 * number.
 */
#include "driver/symbolic/net_questions.h"

#include "driver/nets/queries.h"

#include "net/conditions.h"
#include "net/decide/ctl.h"

/* An error, such as an unbounded place, would end this engine too. */
bool nets_may_answer(const struct job *job, const struct net_query *query) {
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    if (plan_is_for_queries(job->plan, &job->plan->task[i]) && job->task[i].is_done &&
        job->task[i].attempt->result.error.kind != SEARCH_NO_ERROR)
      return false;
  return query->kind < NET_LTL && query->answer == NET_UNKNOWN && !query->is_withdrawn;
}

static struct net_conditions conditions_of(const struct session *s) {
  return (struct net_conditions){loaded_net(s->variant->loaded), s->variant->loaded->arena};
}

static struct ts_condition *before(struct ts_condition *first, struct ts_condition *rest) {
  first->next = rest;
  return first;
}

static struct ts_condition *possibly(struct net_conditions c, struct ts_condition *goal) {
  return stepper_join(c.arena, TS_UNTIL, before(stepper_join(c.arena, TS_AND, NULL), goal));
}

static struct ts_condition *initially(struct net_conditions c, struct ts_condition *holds) {
  struct ts_condition *later =
      stepper_join(c.arena, TS_NOT, stepper_join(c.arena, TS_INITIAL, NULL));
  return stepper_join(c.arena, TS_OR, before(later, holds));
}

static struct ts_condition *of_formula(struct net_conditions c, const struct net_ctl *f) {
  static const enum ts_condition_kind kind[] = {
      [CTL_NOT] = TS_NOT, [CTL_AND] = TS_AND,  [CTL_OR] = TS_OR,
      [CTL_EX] = TS_NEXT, [CTL_EU] = TS_UNTIL, [CTL_AU] = TS_ALL_UNTIL};
  if (f->kind == CTL_TERM)
    return net_condition(c, f->term);
  return stepper_join(c.arena, kind[f->kind],
                      before(of_formula(c, f->a), f->b == NULL ? NULL : of_formula(c, f->b)));
}

/* For each declared transition, before `rest`: it can still fire, or at least can at first. */
static struct ts_condition *may_fire(struct net_conditions c, bool is_initial,
                                     struct ts_condition *rest) {
  for (uint32_t i = c.model->net->n_transition_groups; i-- > 0;) {
    struct ts_condition *fires = possibly(c, net_condition_enabled(c, i));
    rest = before(is_initial ? initially(c, fires) : fires, rest);
  }
  return rest;
}

/* The transition is enabled, or the place has changed. */
static struct ts_condition *decides_group(struct net_conditions c,
                                          const struct net_query *query, uint32_t group) {
  if (query->kind == NET_QUASI_LIVE)
    return net_condition_enabled(c, group);
  const struct net_group *g = &c.model->net->place_group[group];
  int64_t tokens = (int64_t)g->constant;
  for (uint32_t place = g->first; place < g->first + g->n; place++)
    tokens += c.model->net->place[place].initial;
  struct ts_condition *more =
      stepper_join(c.arena, TS_NOT, net_condition_at_most(c, group, tokens));
  return stepper_join(c.arena, TS_OR,
                      before(more, net_condition_at_most(c, group, tokens - 1)));
}

/* NULL if there is none, or the query is not linear. */
static struct ts_condition *of_query(struct net_conditions c, const struct net_queries *q,
                                     uint32_t i) {
  const struct net_query *query = &q->query[i];
  struct ts_condition *list = NULL;
  switch (query->kind) {
  case NET_POSSIBLE:
    return stepper_join(c.arena, TS_NOT, net_condition(c, query->term));
  case NET_ALWAYS:
    return net_condition(c, query->term);
  case NET_BOUND:
    return net_condition_sum(c, query->term);
  case NET_ONE_SAFE:
    return net_condition_safe(c);
  case NET_LIVE:
    return may_fire(c, false, NULL);
  case NET_STATISTIC:
    return net_condition_tokens(c, query->statistic == NET_MAX_IN_PLACE);
  case NET_CTL:
    return initially(c, of_formula(c, query->ctl));
  default:
    for (uint32_t k = 0; k < q->known->of[i].n_left; k++) {
      const uint32_t group = net_queries_undecided(q, i)[k];
      list = before(initially(c, possibly(c, decides_group(c, query, group))), list);
    }
    return list;
  }
}

static enum symbolic_kind kind_of(const struct net_query *query) {
  if (query->kind != NET_STATISTIC)
    return query->kind == NET_BOUND ? SYMBOLIC_MAXIMUM : SYMBOLIC_CONDITIONS;
  return query->statistic == NET_MARKINGS  ? SYMBOLIC_STATES
         : query->statistic == NET_FIRINGS ? SYMBOLIC_EVENTS
                                           : SYMBOLIC_MAXIMUM;
}

void nets_add_queries(struct job *job, struct session *s) {
  struct net_queries *q = &job->plan->queries;
  for (uint32_t i = 0; i < q->n; i++) {
    struct net_query *query = &q->query[i];
    if (!nets_may_answer(job, query))
      continue;
    const struct symbolic_question question = {
        kind_of(query), .condition = of_query(conditions_of(s), q, i),
        .omits_path = query->kind > NET_ALWAYS || !job->plan->o->value[OPTION_TRAIL].given};
    if (question.condition != NULL || query->kind != NET_BOUND)
      session_add(s, question,
                  (struct session_purpose){
                      TS_NONE, query, query->kind == NET_STABLE || query->kind == NET_POSSIBLE,
                      net_technique_is_proof(query->proof), query->ctl});
  }
}

void nets_restate(struct session *s, uint32_t question) {
  const struct net_conditions c = conditions_of(s);
  struct session_purpose *p = &s->purpose[question];
  p->ctl = p->query->ctl;
  p->is_simplified |= net_technique_is_proof(p->query->proof);
  s->question[question].condition = initially(c, of_formula(c, p->ctl));
}

/* The first question has the flaws that need a path. */
void nets_add_flaws(struct job *job, struct session *s, uint32_t task) {
  const uint64_t property = job->plan->o->value[OPTION_PROPERTY].number;
  const struct net_conditions c = conditions_of(s);
  struct ts_condition *list = property & OPTIONS_REVERSIBLE
                                  ? possibly(c, stepper_join(c.arena, TS_INITIAL, NULL))
                                  : NULL;
  list = property & OPTIONS_LIVE ? may_fire(c, false, list) : list;
  list = property & OPTIONS_SOUND ? before(possibly(c, net_condition_final(c)), list) : list;
  session_add(s, (struct symbolic_question){SYMBOLIC_CONDITIONS, .condition = list},
              (struct session_purpose){.task = task});
  if (property & OPTIONS_SOUND)
    session_add(s,
                (struct symbolic_question){SYMBOLIC_CONDITIONS,
                                           .condition = may_fire(c, true, NULL),
                                           .omits_path = true, .lists_all = true},
                (struct session_purpose){.task = task});
}
