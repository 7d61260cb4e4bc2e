/* local.c - decides CTL and LTL formulas from a few markings. See local.h.
 *
 * Each temporal operator of CTL is a search for a path: a witness of EX or EU, or a
 * counterexample to AU. A search that is cut short gives a third truth value.
 */
#include "net/decide/local.h"

#include "net/decide/simplify.h"

static enum near_truth negation(enum near_truth truth) {
  return (enum near_truth)(NEAR_YES - truth);
}

/* ---- CTL ---- */

static enum near_truth operand(const struct near_question *q, const struct net_ctl *f,
                               struct near_node node) {
  return local_ctl(q->near, f, node.marking, q->inner_work);
}

static enum near_truth enter_next(const struct near_question *q, struct near_node node) {
  static const struct net_term dead = {.kind = NET_DEAD};
  const struct net_ctl *f = q->key;
  if (node.state == 1)
    return operand(q, f->a, node);
  if (!near_evaluate(q->near, &dead, node.marking))
    near_allow(q->near, 1, false);
  return NEAR_NO;
}

static enum near_truth enter_some(const struct near_question *q, struct near_node node) {
  const struct net_ctl *f = q->key;
  const enum near_truth b = operand(q, f->b, node);
  const enum near_truth a = b == NEAR_YES ? NEAR_NO : operand(q, f->a, node);
  if (a == NEAR_YES)
    near_allow(q->near, 0, false);
  return a == NEAR_MAYBE ? a : b;
}

/* A counterexample avoids b, either forever or until a fails too. */
static enum near_truth enter_all(const struct near_question *q, struct near_node node) {
  const struct net_ctl *f = q->key;
  const enum near_truth b = operand(q, f->b, node);
  if (b != NEAR_NO)
    return negation(b);
  const enum near_truth a = operand(q, f->a, node);
  near_allow(q->near, 0, true);
  return negation(a);
}

/* A term needs no share of the work, and is evaluated first. */
static enum near_truth junction(struct near *near, const struct net_ctl *f, uint32_t marking,
                                uint64_t work) {
  const enum near_truth decisive = f->kind == CTL_OR ? NEAR_YES : NEAR_NO;
  const struct net_ctl *first = f->b->kind == CTL_TERM ? f->b : f->a;
  const uint64_t share = first->kind == CTL_TERM ? work : work / 2;
  const enum near_truth a = local_ctl(near, first, marking, share);
  const enum near_truth b =
      a == decisive ? a : local_ctl(near, first == f->a ? f->b : f->a, marking, share);
  return b == decisive || a == b ? b : NEAR_MAYBE;
}

enum near_truth local_ctl(struct near *near, const struct net_ctl *f, uint32_t marking,
                          uint64_t work) {
  if (f->kind == CTL_TERM)
    return near_evaluate(near, f->term, marking) ? NEAR_YES : NEAR_NO;
  if (f->kind == CTL_NOT)
    return negation(local_ctl(near, f->a, marking, work));
  if (f->kind == CTL_AND || f->kind == CTL_OR)
    return junction(near, f, marking, work);
  struct near_question question = {.near = near, .key = f, .work = work};
  question.enter = f->kind == CTL_EX ? enter_next : f->kind == CTL_EU ? enter_some : enter_all;
  const enum near_truth found = near_seek(&question, (struct near_node){marking, 0});
  return f->kind == CTL_AU ? negation(found) : found;
}

/* ---- LTL ---- */

static enum near_truth enter_claim(const struct near_question *q, struct near_node node) {
  const struct net_query *query = q->key;
  const struct claim *c = query->claim;
  const bool *is_useful = q->context;
  const struct claim_edge *first = c->edge + c->first[node.state],
                          *end = c->edge + c->first[node.state + 1];
  uint64_t read = 0, letter = 0;
  if (c->is_error != NULL && c->is_error[node.state])
    return NEAR_YES;
  for (const struct claim_edge *e = first; e < end; e++)
    for (uint32_t k = 0; k < e->n_cubes && is_useful[e->to]; k++)
      read |= e->cube[k].positive | e->cube[k].negative;
  for (uint32_t i = 0; i < c->n_atoms; i++)
    if (read >> i & 1)
      letter |= (uint64_t)near_evaluate(q->near, query->atom[i].holds, node.marking) << i;
  for (const struct claim_edge *e = first; e < end; e++)
    if (is_useful[e->to] && simplify_may_take(e, letter, ~letter))
      near_allow(q->near, e->to, e->marks != 0);
  return NEAR_NO;
}

enum near_truth local_ltl(struct near *near, const struct net_query *query,
                          const bool *is_useful, uint64_t work) {
  return near_seek(
      &(struct near_question){
          .near = near, .key = query, .context = is_useful, .enter = enter_claim, .work = work},
      (struct near_node){0, query->claim->initial});
}
