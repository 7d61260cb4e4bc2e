/* temporal.c - tries bounded on-the-fly searches (net/decide/local.h) on the open CTL and LTL
 * queries, round robin. See state.h.
 *
 * Each search starts afresh. Its work limit doubles in the first rounds, and then varies like
 * 1, 2, 1, 4, 1, 2, 1, 8, so that each limit gets an equal share of the work.
 */
#include "driver/nets/answers.h"
#include "driver/nets/state.h"

#include "base/bits.h"
#include "base/clock.h"
#include "net/decide/local.h"

enum {
  MIN_WORK = 1 << 12,
  MAX_WORK = 1 << 24,
  CTL_DOUBLINGS = 8, /* nested searches need more work than a lasso */
  LTL_DOUBLINGS = 2,
  BYTES_PER_WORK = 128 /* of the memory that is left; a search takes under a third of that */
};

uint32_t temporal_count_open(const struct shortcuts *s) {
  const struct net_queries *q = &s->job->plan->queries;
  uint32_t n = 0;
  for (uint32_t i = 0; i < q->n && s->simplifier != NULL; i++)
    n += net_query_is_open_formula(&q->query[i]);
  return n;
}

/* The parts under the outermost Boolean operators are decided one at a time. */
static void search_ctl(struct shortcuts *s, struct net_query *query, struct near *near,
                       uint64_t work) {
  const struct net_ctl *part = query->ctl;
  while (part->a != NULL && part->kind < CTL_EX)
    part = part->b != NULL && bits_next_random(&s->random) & 1 ? part->b : part->a;
  const enum near_truth truth = local_ctl(near, part, 0, work);
  if (truth != NEAR_MAYBE)
    simplify_given(s->simplifier, query, part, truth == NEAR_YES);
}

/* An accepted run rests on no proof, but need not be fair. */
static void search_ltl(struct shortcuts *s, struct net_query *query, struct near *near,
                       uint64_t work) {
  struct plan *plan = s->job->plan;
  const enum near_truth truth =
      local_ltl(near, query, simplify_useful(s->simplifier, query), work);
  if (truth == NEAR_NO)
    net_queries_answer_ltl(&plan->queries, query, false, query->proof);
  else if (truth == NEAR_YES && plan->search.fairness == SEARCH_UNFAIR)
    net_queries_answer_ltl(&plan->queries, query, true, NET_BY_WALK);
}

uint64_t temporal_search(struct shortcuts *s) {
  struct net_queries *q = &s->job->plan->queries;
  while (!net_query_is_open_formula(&q->query[s->n_searches % q->n]))
    s->n_searches++;
  struct net_query *query = &q->query[s->n_searches % q->n];
  const uint64_t round = s->n_searches++ / q->n + 1;
  const uint64_t fits = budget_left(arena_budget(s->arena)) / BYTES_PER_WORK;
  const uint64_t usual = query->kind == NET_CTL ? CTL_DOUBLINGS : LTL_DOUBLINGS;
  uint64_t work = (MIN_WORK + 4 * (uint64_t)q->model->net->n_transitions)
                  << (round <= usual ? round - 1 : usual + (uint64_t)__builtin_ctzll(round));
  work = work < MAX_WORK ? work : MAX_WORK;
  struct arena *scratch = arena_open_nested(s->arena);
  struct near *near = near_open(s->queries.model->fire, s->queries.initial,
                                bits_next_random(&s->random), scratch);
  (query->kind == NET_CTL ? search_ctl : search_ltl)(s, query, near, work < fits ? work : fits);
  work = near_work(near);
  arena_close(scratch);
  answers_collect(s->job);
  const uint64_t cost = WALKER_NANOSECONDS * (work + MIN_WORK / 16);
  clock_spend(cost);
  return cost;
}
