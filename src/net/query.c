/* query.c - answers queries about a Petri net from the markings that a search visits.
 *
 * Quasi-liveness keeps a list of the transitions that were not enabled yet, and stable marking
 * one of the places that have not changed yet. Either is decided when its list is empty.
 * Liveness keeps the first list too, for proofs that a transition is dead.
 */
#include "net/query.h"

#include "net/disabled.h"

#include "net/fire.h"

#include <string.h>

/* ---- groups that are not decided yet ---- */

/* The lists that follow the findings. */
static uint32_t *lists_of(const struct net_queries *q, struct net_findings *f) {
  return (uint32_t *)(void *)&f->of[q->n];
}

static uint32_t groups_of(const struct net *net, const struct net_query *query) {
  if (query->kind == NET_QUASI_LIVE || query->kind == NET_LIVE)
    return net->n_transition_groups;
  return query->kind == NET_STABLE ? net->n_place_groups : 0;
}

/* The answer when no group is left. */
static enum net_answer answer_if_empty(const struct net_query *query) {
  return query->kind == NET_STABLE ? NET_FALSE
         : query->kind == NET_LIVE ? NET_UNKNOWN
                                   : NET_TRUE;
}

/* Sums over all colours, as the Model Checking Contest does. */
static uint64_t tokens_of(const struct net_queries *q, uint32_t group, const uint8_t *state) {
  return net_group_tokens(q->model->layout, &q->model->net->place_group[group], state);
}

/* Keeps the groups that this marking leaves undecided. Returns their number. */
static uint32_t keep_undecided(const struct net_queries *q, const struct net_query *query,
                               uint32_t *left, uint32_t n_left, const uint8_t *state) {
  if (query->kind != NET_STABLE)
    return disabled_keep(q->model, left, n_left, state);
  uint32_t n = 0;
  for (uint32_t i = 0; i < n_left; i++)
    if (tokens_of(q, left[i], state) == tokens_of(q, left[i], q->initial))
      left[n++] = left[i];
  return n;
}

/* Keeps the groups that the other list has too. Returns their number. */
static uint32_t intersect(uint32_t *left, uint32_t n_left, const uint32_t *other,
                          uint32_t n_other) {
  uint32_t n = 0;
  for (uint32_t i = 0, k = 0; i < n_left; i++) {
    while (k < n_other && other[k] < left[i])
      k++;
    if (k < n_other && other[k] == left[i])
      left[n++] = left[i];
  }
  return n;
}

static bool is_one_safe(const struct net_queries *q, const uint8_t *state) {
  const struct net *net = q->model->net;
  for (uint32_t i = 0; i < net->n_place_groups; i++)
    if (tokens_of(q, i, state) > 1)
      return false;
  return true;
}

/* ---- one query and one marking ---- */

/* Updates a query's finding with one marking. A dead marking refutes liveness at once. */
static void evaluate_query(const struct net_queries *q, const struct net_query *query,
                           struct net_finding *found, uint32_t *lists, const uint8_t *state) {
  int64_t value = 0;
  switch (query->kind) {
  case NET_POSSIBLE:
    if (net_evaluate(q->model->fire, query->term, state) != 0)
      found->answer = NET_TRUE;
    break;
  case NET_ALWAYS:
    if (net_evaluate(q->model->fire, query->term, state) == 0)
      found->answer = NET_FALSE;
    break;
  case NET_BOUND:
    value = net_evaluate(q->model->fire, query->term, state);
    found->number = MAX_OF(value, found->number);
    break;
  case NET_ONE_SAFE:
    if (!is_one_safe(q, state))
      found->answer = NET_FALSE;
    break;
  case NET_LIVE:
    found->n_left = keep_undecided(q, query, lists + query->list, found->n_left, state);
    if (q->model->net->n_transition_groups > 0 && !fire_any(q->model->fire, state))
      found->answer = NET_FALSE;
    break;
  case NET_STATISTIC:
  case NET_CTL:
    break;
  default:
    found->n_left = keep_undecided(q, query, lists + query->list, found->n_left, state);
    if (found->n_left == 0)
      found->answer = answer_if_empty(query);
  }
}

/* The answer that follows from the trimmed net (trim.c) alone, or NET_UNKNOWN. A place whose
 * colours were all dropped is stable, and a transition with no binding left is never
 * enabled. */
static enum net_answer static_answer(const struct net *net, const struct net_query *query) {
  for (uint32_t i = 0; i < groups_of(net, query); i++)
    if ((query->kind == NET_STABLE ? net->place_group : net->transition_group)[i].n == 0)
      return query->kind == NET_STABLE ? NET_TRUE : NET_FALSE;
  return query->kind == NET_QUASI_LIVE && net->n_transition_groups == 0 ? NET_TRUE
                                                                        : NET_UNKNOWN;
}

void net_queries_use(struct net_queries *q, const struct net_model *model) {
  if (q->model == model)
    return;
  q->model = model;
  q->initial = net_initial(model);
}

/* Only the kinds before NET_LTL become open queries; the others are not answered from
 * markings. */
void net_queries_begin(struct net_queries *q, const struct net_model *model,
                       struct net_query *query, uint32_t n) {
  const struct net *net = model->net;
  *q = (struct net_queries){.query = query, .n = n};
  net_queries_use(q, model);
  size_t listed = n;
  for (uint32_t i = 0; i < n; i++) {
    query[i].list = (uint32_t)listed;
    listed += groups_of(net, &query[i]);
  }
  q->bytes = sizeof *q->known + n * sizeof *q->known->of + listed * sizeof(uint32_t);
  q->known = arena_alloc(net->arena, q->bytes);
  q->known->n_open = 0;
  uint32_t *lists = lists_of(q, q->known);
  for (uint32_t i = 0; i < n; i++) {
    query[i].answer = static_answer(net, &query[i]);
    query[i].ctl_as_read = query[i].ctl;
    query[i].proof = NET_BY_LOCAL_SEARCH;
    q->known->of[i] =
        (struct net_finding){INT64_MIN, query[i].answer, groups_of(net, &query[i])};
    for (uint32_t k = 0; k < q->known->of[i].n_left; k++)
      lists[query[i].list + k] = k;
    if (query[i].kind < NET_LTL && query[i].answer == NET_UNKNOWN)
      lists[q->known->n_open++] = i;
  }
}

bool net_queries_evaluate(const struct net_queries *q, struct net_findings *f,
                          const uint8_t *state) {
  uint32_t *open = lists_of(q, f), n = 0;
  bool has_changed = false;
  for (uint32_t i = 0; i < f->n_open; i++) {
    struct net_finding *found = &f->of[open[i]];
    const uint32_t n_left = found->n_left;
    evaluate_query(q, &q->query[open[i]], found, open, state);
    has_changed |= found->n_left != n_left;
    if (found->answer == NET_UNKNOWN)
      open[n++] = open[i];
  }
  has_changed |= n != f->n_open || n == 0;
  f->n_open = n;
  return has_changed;
}

/* Copies the known answers into the queries. False if all are decided. */
static bool publish(struct net_queries *q) {
  for (uint32_t i = 0; i < q->n; i++)
    if (q->known->of[i].answer != NET_UNKNOWN) {
      q->query[i].answer = (enum net_answer)q->known->of[i].answer;
      q->query[i].number = q->known->of[i].number;
    }
  return q->known->n_open > 0;
}

bool net_queries_visit(struct net_queries *q, const uint8_t *state) {
  return !net_queries_evaluate(q, q->known, state) || publish(q);
}

bool net_queries_merge(struct net_queries *q, const struct net_findings *f) {
  const uint32_t *lists = (const uint32_t *)(const void *)&f->of[q->n];
  uint32_t *open = lists_of(q, q->known), n = 0;
  for (uint32_t i = 0; i < q->known->n_open; i++) {
    const struct net_query *query = &q->query[open[i]];
    const struct net_finding *other = &f->of[open[i]];
    struct net_finding *known = &q->known->of[open[i]];
    const uint32_t n_left = known->n_left;
    known->number = MAX_OF(other->number, known->number);
    known->n_left = intersect(open + query->list, n_left, lists + query->list, other->n_left);
    known->answer = other->answer == NET_UNKNOWN && n_left > 0 && known->n_left == 0
                        ? answer_if_empty(query)
                        : other->answer;
    if (known->answer == NET_UNKNOWN)
      open[n++] = open[i];
  }
  q->known->n_open = n;
  return publish(q);
}

/* A run that the claim accepts refutes the query, or proves it if it is `inverted`. */
void net_queries_answer_ltl(struct net_queries *q, struct net_query *query, bool accepted,
                            enum net_technique technique) {
  net_queries_decide(q, query, accepted != query->inverted ? NET_FALSE : NET_TRUE, technique);
}

const uint32_t *net_queries_undecided(const struct net_queries *q, uint32_t query) {
  return lists_of(q, q->known) + q->query[query].list;
}

/* The answers of queries that no marking decides. */
static const enum net_answer by_default[] = {
    [NET_POSSIBLE] = NET_FALSE, [NET_ALWAYS] = NET_TRUE,      [NET_BOUND] = NET_NUMBER,
    [NET_ONE_SAFE] = NET_TRUE,  [NET_QUASI_LIVE] = NET_FALSE, [NET_STABLE] = NET_TRUE,
    [NET_LIVE] = NET_TRUE,      [NET_STATISTIC] = NET_NUMBER, [NET_CTL] = NET_UNKNOWN};

void net_queries_decide(struct net_queries *q, struct net_query *own, enum net_answer answer,
                        enum net_technique technique) {
  const uint32_t query = (uint32_t)(own - q->query);
  uint32_t *open = lists_of(q, q->known), n = 0;
  if (q->known->of[query].answer != NET_UNKNOWN)
    return;
  for (uint32_t i = 0; i < q->known->n_open; i++)
    if (open[i] != query)
      open[n++] = open[i];
  q->known->n_open = n;
  q->known->of[query].answer = answer;
  own->technique = technique;
  publish(q);
}

void net_queries_settle(struct net_queries *q, uint32_t query, enum net_technique technique) {
  net_queries_decide(q, &q->query[query], by_default[q->query[query].kind], technique);
}

void net_queries_withdraw(struct net_queries *q, uint32_t query) {
  struct net_query *own = &q->query[query];
  own->is_withdrawn |= own->answer != NET_UNKNOWN && own->kind != NET_LTL;
  own->ctl = own->ctl_as_read;
  own->proof = NET_BY_LOCAL_SEARCH;
  own->answer = NET_UNKNOWN;
  own->technique = NET_BY_SEARCH;
  q->known->of[query].answer = NET_UNKNOWN;
  q->known->of[query].number = INT64_MIN;
}

bool net_queries_reopen(struct net_queries *q) {
  const uint32_t before = q->known->n_open;
  for (uint32_t i = 0; i < q->n; i++) {
    if (q->query[i].is_withdrawn && q->query[i].answer == NET_UNKNOWN)
      lists_of(q, q->known)[q->known->n_open++] = i;
    q->query[i].is_withdrawn = false;
  }
  return q->known->n_open > before;
}

void net_queries_end(struct net_queries *q, const uint64_t stats[NET_STATS], bool is_live) {
  const uint32_t *open = lists_of(q, q->known);
  memcpy(q->stats, stats, sizeof q->stats);
  for (uint32_t i = 0; i < q->known->n_open; i++) {
    const struct net_query *query = &q->query[open[i]];
    struct net_finding *found = &q->known->of[open[i]];
    found->answer = query->kind == NET_LIVE && !is_live ? NET_FALSE : by_default[query->kind];
    if (query->kind == NET_STATISTIC)
      found->number = (int64_t)stats[query->statistic];
  }
  q->known->n_open = 0;
  publish(q);
}
