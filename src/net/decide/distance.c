/* distance.c - how far a marking is from satisfying a term. See distance.h. */
#include "net/decide/distance.h"

/* Distances saturate here, so that their sums cannot wrap. */
static const uint64_t FAR = UINT64_C(1) << 40;

static uint64_t missing_tokens(const struct fire *f, uint32_t t, const uint8_t *state) {
  const struct net_arcs *in = &f->net->in;
  uint64_t missing = 0;
  for (uint32_t k = in->start[t]; k < in->start[t + 1]; k++) {
    const uint32_t has = net_tokens(f->layout, in->at[k].place, state);
    missing += has < in->at[k].weight ? in->at[k].weight - has : 0;
  }
  return missing;
}

static uint64_t to_fireable(const struct fire *f, const struct net_term *term, bool wanted,
                            const uint8_t *state) {
  uint64_t nearest = FAR, enabled = 0;
  for (uint32_t i = 0; i < term->n && !(wanted && enabled > 0); i++) {
    const uint32_t action = f->number[term->item[i]];
    const uint64_t missing = action == TS_NONE ? FAR : missing_tokens(f, term->item[i], state);
    if (missing == 0 && fire_enabled(f, action, state))
      enabled++;
    nearest = MIN_OF(missing, nearest);
  }
  return !wanted ? enabled : enabled > 0 ? 0 : nearest + (nearest == 0 ? 1 : 0);
}

static uint64_t to_comparison(const struct fire *f, const struct net_term *term, bool wanted,
                              const uint8_t *state) {
  const int64_t a = net_evaluate(f, term->a, state), b = net_evaluate(f, term->b, state);
  const uint64_t gap = a < b ? (uint64_t)b - (uint64_t)a : (uint64_t)a - (uint64_t)b;
  const bool holds = term->kind == NET_LT   ? a < b
                     : term->kind == NET_LE ? a <= b
                                            : (a == b) == (term->kind == NET_EQ);
  return holds == wanted ? 0 : gap < FAR ? gap + 1 : FAR;
}

uint64_t distance_to(const struct fire *f, const struct net_term *term, bool wanted,
                     const uint8_t *state) {
  if (term->kind == NET_NOT)
    return distance_to(f, term->a, !wanted, state);
  if (term->kind == NET_FIREABLE)
    return to_fireable(f, term, wanted, state);
  if (term->kind >= NET_LT && term->kind <= NET_NE)
    return to_comparison(f, term, wanted, state);
  if (term->kind != NET_AND && term->kind != NET_OR)
    return (net_evaluate(f, term, state) != 0) != wanted;
  const bool needs_both = (term->kind == NET_AND) == wanted;
  const uint64_t a = distance_to(f, term->a, wanted, state);
  const uint64_t b = a == 0 && !needs_both ? 0 : distance_to(f, term->b, wanted, state);
  if (needs_both)
    return MIN_OF(a + b, FAR);
  return MIN_OF(a, b);
}

uint64_t distance_cost(const struct net *net, const struct net_term *term) {
  uint64_t cost = 0;
  for (; term != NULL; term = term->a)
    cost += 1 + (term->kind == NET_FIREABLE ? 2 : 1) * (uint64_t)term->n +
            (term->kind == NET_BOUNDED || term->kind == NET_PROPER ? net->n_places : 0) +
            distance_cost(net, term->b);
  return cost;
}

uint64_t distance_cost_of_open(const struct net_queries *q) {
  const struct net *net = q->model->net;
  uint64_t cost = 0;
  for (uint32_t i = 0; i < q->n; i++)
    if (q->query[i].answer == NET_UNKNOWN && q->query[i].kind <= NET_LIVE)
      cost += q->query[i].kind == NET_ONE_SAFE ? net->n_places
              : q->query[i].term != NULL
                  ? distance_cost(net, q->query[i].term)
                  : (uint64_t)q->known->of[i].n_left * net->n_transitions /
                        (net->n_transition_groups + 1);
  return cost;
}
