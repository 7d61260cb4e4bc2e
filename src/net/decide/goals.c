/* goals.c - open queries, restated as markings to look for. See goals.h. */
#include "net/decide/goals.h"

static const struct net_term dead = {.kind = NET_DEAD};

static const uint32_t *identity_of(const struct net *net, struct arena *arena) {
  const uint32_t n = MAX_OF(net->n_places, net->n_transitions);
  uint32_t *identity = ARENA_ARRAY(arena, n + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < n; i++)
    identity[i] = i;
  return identity;
}

static struct net_term tokens_of(const uint32_t *identity, const struct net_group *group) {
  return (struct net_term){.kind = NET_TOKENS,
                           .value = (int64_t)group->constant,
                           .n = group->n,
                           .item = identity + group->first};
}

/* The term `value KIND tokens`. */
static const struct net_term *compare(struct arena *arena, int64_t value,
                                      enum net_term_kind kind, struct net_term tokens) {
  struct net_term *node = ARENA_ARRAY(arena, 2, struct net_term);
  node[0] = (struct net_term){.kind = NET_CONST, .value = value};
  node[1] = tokens;
  return net_term_make(arena, kind, &node[0], &node[1]);
}

static const struct net_term *any_unsafe(struct arena *arena, const uint32_t *identity,
                                         const struct net *net) {
  struct net_chain any = {.arena = arena, .kind = NET_OR};
  for (uint32_t i = 0; i < net->n_place_groups; i++)
    net_chain_add(&any, compare(arena, 1, NET_LT, tokens_of(identity, &net->place_group[i])));
  return any.n > 0 ? net_chain_end(&any) : net_term_make(arena, NET_CONST, NULL, NULL);
}

void goals_open(struct goals *g, struct net_queries *q, struct arena *arena) {
  const struct net *net = q->model->net;
  *g = (struct goals){.queries = q, .identity = identity_of(net, arena)};
  for (uint32_t i = 0; i < q->n && g->not_safe == NULL; i++)
    if (q->query[i].kind == NET_ONE_SAFE)
      g->not_safe = any_unsafe(arena, g->identity, net);
}

uint32_t goals_count(const struct goals *g, uint32_t query) {
  const struct net_queries *q = g->queries;
  const enum net_query_kind kind = q->query[query].kind;
  if (kind > NET_LIVE || q->query[query].answer != NET_UNKNOWN)
    return 0;
  return q->known->of[query].n_left + (kind != NET_QUASI_LIVE && kind != NET_STABLE ? 1 : 0);
}

/* Fills node[1] and node[2], and returns the root of the goal of a query about all places or
 * all transitions. */
static struct net_term of_group(const struct goals *g, struct goal *goal, uint32_t k) {
  const struct net_queries *q = g->queries;
  const struct net *net = q->model->net;
  const uint32_t group = net_queries_undecided(q, goal->query)[k];
  goal->group = 1 + group;
  if (q->query[goal->query].kind != NET_STABLE)
    return (struct net_term){.kind = NET_FIREABLE,
                             .n = net->transition_group[group].n,
                             .item = g->identity + net->transition_group[group].first};
  goal->node[1] = tokens_of(g->identity, &net->place_group[group]);
  goal->node[2] = (struct net_term){
      .kind = NET_CONST, .value = net_evaluate(q->model->fire, &goal->node[1], q->initial)};
  return (struct net_term){.kind = NET_NE, .a = &goal->node[1], .b = &goal->node[2]};
}

void goals_get(const struct goals *g, uint32_t query, uint32_t k, struct goal *goal) {
  const struct net_query *asked = &g->queries->query[query];
  struct net_term *node = goal->node;
  *goal = (struct goal){
      .query = query, .term = node, .is_provable = asked->kind != NET_LIVE || k > 0};
  switch (asked->kind) {
  case NET_POSSIBLE:
    goal->term = asked->term;
    break;
  case NET_ALWAYS:
    node[0] = (struct net_term){.kind = NET_NOT, .a = asked->term};
    break;
  case NET_BOUND:
    goal->sum = asked->term;
    node[1] =
        (struct net_term){.kind = NET_CONST, .value = g->queries->known->of[query].number};
    node[0] = (struct net_term){.kind = NET_LT, .a = &node[1], .b = asked->term};
    break;
  case NET_ONE_SAFE:
    goal->term = g->not_safe;
    break;
  case NET_LIVE:
    node[0] = k == 0 ? dead : of_group(g, goal, k - 1);
    break;
  default:
    node[0] = of_group(g, goal, k);
  }
}

bool goals_is_reached(const struct goals *g, const struct goal *goal) {
  const struct net_finding *known = &g->queries->known->of[goal->query];
  const enum net_query_kind kind = g->queries->query[goal->query].kind;
  if (kind == NET_BOUND)
    return known->number > goal->node[1].value;
  if (goal->group == 0)
    return known->answer == (kind == NET_POSSIBLE ? NET_TRUE : NET_FALSE);
  for (uint32_t k = 0; k < known->n_left; k++)
    if (net_queries_undecided(g->queries, goal->query)[k] + 1 == goal->group)
      return false;
  return true;
}

/* A net with a dead transition is not live. */
void goals_settle(const struct goals *g, const struct goal *goal,
                  enum net_technique technique) {
  struct net_query *query = &g->queries->query[goal->query];
  if (query->kind == NET_LIVE)
    net_queries_decide(g->queries, query, NET_FALSE, technique);
  else
    net_queries_settle(g->queries, goal->query, technique);
}

/* As in final.c, a marking is final if it covers a final one that is not empty, and has no
 * further tokens. */
const struct net_term *goals_stuck(const struct net *net, struct arena *arena) {
  const uint32_t *identity = identity_of(net, arena);
  struct net_chain stuck = {.arena = arena, .kind = NET_AND};
  net_chain_add(&stuck, &dead);
  struct net_group all = {.n = net->n_places};
  for (uint32_t i = 0; i < net->n_place_groups; i++)
    all.constant += net->place_group[i].constant;
  for (const struct net_final *f = net->final;
       net->n_finals > 0 && f < net->final + net->n_finals; f++) {
    int64_t total = 0;
    for (uint32_t i = 0; i < f->n; i++)
      total += f->at[i].weight;
    struct net_chain is_final = {.arena = arena, .kind = NET_AND};
    net_chain_add(&is_final, compare(arena, total, NET_EQ, tokens_of(identity, &all)));
    for (uint32_t i = 0; i < f->n; i++)
      net_chain_add(&is_final, compare(arena, f->at[i].weight, NET_LE,
                                       tokens_of(identity, &net->place_group[f->at[i].place])));
    if (total > 0)
      net_chain_add(&stuck, net_term_make(arena, NET_NOT, net_chain_end(&is_final), NULL));
  }
  return net_chain_end(&stuck);
}
