/* local.c - decides CTL and LTL formulas from a few markings. See local.h.
 *
 * Each temporal operator of CTL is a search for a path: a witness of EX or EU, or a
 * counterexample to AU. A search that is cut short gives a third truth value.
 */
#include "net/decide/local.h"

#include "net/decide/simplify.h"

struct local {
  struct near *near;
  uint32_t shift;
  const bool *is_useful;
};

static enum near_truth negation(enum near_truth truth) {
  return (enum near_truth)(NEAR_YES - truth);
}

/* ---- CTL ---- */

static enum near_truth holds(struct local *, const struct net_ctl *, uint32_t marking,
                             uint64_t work);

static enum near_truth operand(const struct near_question *q, const struct net_ctl *f,
                               struct near_node node) {
  struct local *l = q->context;
  return holds(l, f, node.marking, q->work >> l->shift);
}

static enum near_truth enter_next(const struct near_question *q, struct near_node node) {
  static const struct net_term dead = {.kind = NET_DEAD};
  const struct local *l = q->context;
  const struct net_ctl *f = q->key;
  if (node.state == 1)
    return operand(q, f->a, node);
  if (!near_evaluate(l->near, &dead, node.marking))
    near_allow(l->near, 1, false);
  return NEAR_NO;
}

static enum near_truth enter_some(const struct near_question *q, struct near_node node) {
  const struct local *l = q->context;
  const struct net_ctl *f = q->key;
  const enum near_truth b = operand(q, f->b, node);
  const enum near_truth a = b == NEAR_YES ? NEAR_NO : operand(q, f->a, node);
  if (a == NEAR_YES)
    near_allow(l->near, 0, false);
  return a == NEAR_MAYBE ? a : b;
}

/* A counterexample avoids b, either forever or until a fails too. */
static enum near_truth enter_all(const struct near_question *q, struct near_node node) {
  const struct local *l = q->context;
  const struct net_ctl *f = q->key;
  const enum near_truth b = operand(q, f->b, node);
  if (b != NEAR_NO)
    return negation(b);
  const enum near_truth a = operand(q, f->a, node);
  near_allow(l->near, 0, true);
  return negation(a);
}

/* A term needs no share of the work, and is evaluated first. */
static enum near_truth junction(struct local *l, const struct net_ctl *f, uint32_t marking,
                                uint64_t work) {
  const enum near_truth decisive = f->kind == CTL_OR ? NEAR_YES : NEAR_NO;
  const struct net_ctl *first = f->b->kind == CTL_TERM ? f->b : f->a;
  const uint64_t share = first->kind == CTL_TERM ? work : work / 2;
  const enum near_truth a = holds(l, first, marking, share);
  const enum near_truth b =
      a == decisive ? a : holds(l, first == f->a ? f->b : f->a, marking, share);
  return b == decisive || a == b ? b : NEAR_MAYBE;
}

static enum near_truth holds(struct local *l, const struct net_ctl *f, uint32_t marking,
                             uint64_t work) {
  if (f->kind == CTL_TERM)
    return near_evaluate(l->near, f->term, marking) ? NEAR_YES : NEAR_NO;
  if (f->kind == CTL_NOT)
    return negation(holds(l, f->a, marking, work));
  if (f->kind == CTL_AND || f->kind == CTL_OR)
    return junction(l, f, marking, work);
  const struct near_question question = {f,
                                         f->kind == CTL_EX   ? enter_next
                                         : f->kind == CTL_EU ? enter_some
                                                             : enter_all,
                                         l, work};
  const enum near_truth found = near_seek(l->near, &question, (struct near_node){marking, 0});
  return f->kind == CTL_AU ? negation(found) : found;
}

enum near_truth local_ctl(struct near *near, const struct net_ctl *f, uint64_t work,
                          uint32_t shift) {
  return holds(&(struct local){.near = near, .shift = shift}, f, 0, work);
}

/* ---- LTL ---- */

static enum near_truth enter_claim(const struct near_question *q, struct near_node node) {
  const struct local *l = q->context;
  const struct net_query *query = q->key;
  const struct claim *c = query->claim;
  uint64_t letter = 0;
  if (c->is_error != NULL && c->is_error[node.state])
    return NEAR_YES;
  for (uint32_t i = 0; i < c->n_atoms; i++)
    letter |= (uint64_t)near_evaluate(l->near, query->atom[i].holds, node.marking) << i;
  for (const struct claim_edge *e = c->edge + c->first[node.state];
       e < c->edge + c->first[node.state + 1]; e++)
    if (l->is_useful[e->to] && simplify_may_take(e, letter, ~letter))
      near_allow(l->near, e->to, e->marks != 0);
  return NEAR_NO;
}

enum near_truth local_ltl(struct near *near, const struct net_query *query,
                          const bool *is_useful, uint64_t work) {
  struct local l = {.near = near, .is_useful = is_useful};
  return near_seek(near, &(struct near_question){query, enter_claim, &l, work},
                   (struct near_node){0, query->claim->initial});
}
