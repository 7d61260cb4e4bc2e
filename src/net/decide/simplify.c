/* simplify.c - simplifies CTL and LTL queries. See simplify.h.
 *
 * A condition that is proved constant is replaced by its value. In CTL, constants are then
 * folded, and what is under no temporal operator is evaluated in the initial marking. In LTL,
 * the claim loses the edges that contradict a constant. search/PROOFS.md justifies the rules.
 *
 * Formulas are never changed in place, and new nodes are in the net's arena, so an engine may
 * keep a formula that it has begun with.
 */
#include "net/decide/simplify.h"

#include "base/pair_map.h"

#include <string.h>

struct pruned_claim {
  uint64_t constants; /* the atoms that were known to be constant at the last pruning */
  bool *is_useful;    /* [state of the claim], followed by as much scratch space */
};

struct simplifier {
  struct net_queries *formulas, *conditions;
  const struct net_model *model;
  const uint8_t *initial;
  struct arena *arena;
  struct {
    struct net_query *at;
    uint32_t n, capacity;
  } condition;           /* complete after simplify_open(); `conditions` then points to it */
  struct pair_map index; /* from a term to its place in `condition` */
  bool *is_needed;       /* [condition]: an open formula has it; NULL while opening */
  struct pruned_claim *pruned; /* [formula] */
  struct net_query *query;     /* the formula that is being simplified */
  const struct net_ctl *given; /* a part of it whose initial value is known, or NULL */
  bool given_value;
};

static const struct net_term numbers[] = {{.kind = NET_CONST}, {.kind = NET_CONST, .value = 1}},
                             dead = {.kind = NET_DEAD}, alive = {.kind = NET_NOT, .a = &dead};
static const struct net_ctl ctl_false = {.kind = CTL_TERM, .term = &numbers[0]},
                            ctl_true = {.kind = CTL_TERM, .term = &numbers[1]},
                            can_move = {.kind = CTL_TERM, .term = &alive};

/* ---- conditions ---- */

/* Finds or adds the query whether the term ever changes its value, and marks it as needed. Its
 * kind is NET_ALWAYS if the term holds initially, and otherwise NET_POSSIBLE. */
static const struct net_query *condition_of(struct simplifier *s, const struct net_term *term) {
  uint32_t i = pair_map_find(&s->index, (uintptr_t)term, 0);
  if (i == PAIR_MAP_NONE) {
    const bool holds = net_evaluate(s->model->fire, term, s->initial) != 0;
    pair_map_add(s->arena, &s->index, (uintptr_t)term, 0, i = s->condition.n);
    *ARENA_PUSH(s->arena, &s->condition) =
        (struct net_query){.kind = holds ? NET_ALWAYS : NET_POSSIBLE, .term = term};
  }
  if (s->is_needed != NULL)
    s->is_needed[i] = true;
  return &s->condition.at[i];
}

/* EX counts as the condition `alive`, since combine() may turn it into that. */
static void mark_needed(struct simplifier *s, const struct net_ctl *f) {
  for (; f != NULL; f = f->a) {
    if (f->kind == CTL_EX || (f->kind == CTL_TERM && f->term->kind != NET_CONST))
      condition_of(s, f->kind == CTL_EX ? &alive : f->term);
    mark_needed(s, f->b);
  }
}

static void mark_all_needed(struct simplifier *s) {
  for (const struct net_query *q = s->formulas->query; q < s->formulas->query + s->formulas->n;
       q++) {
    if (net_query_is_open_formula(q) && q->kind == NET_CTL)
      mark_needed(s, q->ctl);
    for (uint32_t i = 0;
         q->kind == NET_LTL && q->answer == NET_UNKNOWN && i < q->claim->n_atoms; i++)
      condition_of(s, q->atom[i].holds);
  }
}

/* True if the condition is proved constant. Then records that s->query rests on this proof. */
static bool use_proof(struct simplifier *s, const struct net_query *condition) {
  if (net_technique_is_proof(condition->technique) && condition->technique > s->query->proof)
    s->query->proof = condition->technique;
  return net_technique_is_proof(condition->technique);
}

/* ---- CTL ---- */

static const struct net_ctl *constant(bool value) {
  return value ? &ctl_true : &ctl_false;
}

static bool equals(const struct net_ctl *f, bool value) {
  return f == constant(value);
}

static bool is_until(const struct net_ctl *f) {
  return f->kind == CTL_EU || f->kind == CTL_AU;
}

static bool is_constant(const struct net_ctl *f) {
  return equals(f, false) || equals(f, true);
}

/* True if some reachable marking is known to give the formula this value. */
static bool has_witness(struct simplifier *s, const struct net_ctl *f, bool value) {
  if (f->kind == CTL_TERM) {
    const struct net_query *c = f->term->kind == NET_CONST ? NULL : condition_of(s, f->term);
    return c != NULL &&
           ((c->kind == NET_ALWAYS) == value || c->answer == (value ? NET_TRUE : NET_FALSE));
  }
  if (f->kind == CTL_NOT)
    return has_witness(s, f->a, !value);
  if (f->kind == (value ? CTL_OR : CTL_AND))
    return has_witness(s, f->a, value) || has_witness(s, f->b, value);
  return is_until(f) && value && has_witness(s, f->b, true);
}

/* Applies the operator of `f` to operands that are simplified already, and folds constants,
 * double negations and nested untils. Returns `f` itself if nothing has changed. */
static const struct net_ctl *combine(struct simplifier *s, const struct net_ctl *f,
                                     const struct net_ctl *a, const struct net_ctl *b) {
  const bool is_or = f->kind == CTL_OR;
  if (f->kind == CTL_NOT && (is_constant(a) || a->kind == CTL_NOT))
    return is_constant(a) ? constant(equals(a, false)) : a->a;
  if ((is_or || f->kind == CTL_AND) && (is_constant(a) || is_constant(b)))
    return equals(a, is_or) || equals(b, !is_or) ? a : b;
  if (f->kind == CTL_EX && is_constant(a))
    return equals(a, true) ? &can_move : a;
  if (is_until(f) &&
      (is_constant(b) || equals(a, false) || (b->kind == CTL_EU && equals(b->a, true))))
    return b;
  if (is_until(f) && equals(a, true) && (b->kind == CTL_AU || b->kind == f->kind))
    return combine(s, f, a, b->b);
  if (a == f->a && b == f->b)
    return f;
  struct net_ctl *made = ARENA_NEW(s->model->net->arena, struct net_ctl);
  *made = (struct net_ctl){f->kind, NULL, a, b};
  return made;
}

/* Simplifies bottom-up. With `is_initial`, the result need be right only in the initial
 * marking. The operands of a temporal operator must be right in all reachable ones. */
static const struct net_ctl *rewrite(struct simplifier *s, const struct net_ctl *f,
                                     bool is_initial) {
  if (f == NULL || (is_initial && f == s->given))
    return f == NULL ? NULL : constant(s->given_value);
  if (f->kind == CTL_TERM && f->term->kind == NET_CONST)
    return constant(f->term->value != 0);
  if (f->kind == CTL_TERM) {
    const struct net_query *c = condition_of(s, f->term);
    return is_initial || use_proof(s, c) ? constant(c->kind == NET_ALWAYS) : f;
  }
  const bool is_temporal = f->kind == CTL_EX || is_until(f);
  const struct net_ctl *a = rewrite(s, f->a, is_initial && !is_temporal);
  const struct net_ctl *b = rewrite(s, f->b, is_initial && !is_temporal);
  f = combine(s, f, a, b);
  /* A new term, or an operand that has lost its temporal operator, may simplify further. */
  if (f->kind == CTL_TERM || (is_initial && is_temporal && f == b))
    return rewrite(s, f, is_initial);
  if (!is_initial || !is_until(f))
    return f;
  if (f->kind == CTL_EU && equals(f->a, true) && has_witness(s, f->b, true))
    return constant(true);
  /* If a is false or b is true in the initial marking, a U b has the value of b there. */
  const bool ends_at_once = (f->a->kind == CTL_TERM && equals(rewrite(s, f->a, true), false)) ||
                            (f->b->kind == CTL_TERM && equals(rewrite(s, f->b, true), true));
  return ends_at_once ? rewrite(s, f->b, true) : f;
}

void simplify_given(struct simplifier *s, struct net_query *query, const struct net_ctl *part,
                    bool value) {
  s->query = query;
  s->given = part;
  s->given_value = value;
  query->ctl = rewrite(s, query->ctl, true);
  if (is_constant(query->ctl))
    net_queries_decide(s->formulas, query, equals(query->ctl, true) ? NET_TRUE : NET_FALSE,
                       query->proof);
}

/* ---- LTL ---- */

/* Keeps in `is_useful` the states that can reach an error or an accepting cycle, if the atoms
 * `ones` are always true and `zeros` always false. Each round keeps those that reach an error,
 * or a marked edge into a state that the round before has kept. */
static void prune(const struct claim *c, uint64_t ones, uint64_t zeros, bool *is_useful) {
  bool *reaches = is_useful + c->n_states;
  for (bool has_lost = true; has_lost; memcpy(is_useful, reaches, c->n_states)) {
    for (uint32_t i = 0; i < c->n_states; i++)
      reaches[i] = c->is_error != NULL && c->is_error[i];
    for (bool has_grown = true; has_grown;) {
      has_grown = false;
      for (const struct claim_edge *e = c->edge; e < c->edge + c->first[c->n_states]; e++)
        if (!reaches[e->from] && (reaches[e->to] || (e->marks != 0 && is_useful[e->to])) &&
            simplify_may_take(e, ones, zeros)) {
          reaches[e->from] = true;
          has_grown = true;
        }
    }
    has_lost = memcmp(is_useful, reaches, c->n_states) != 0;
  }
}

static void simplify_claim(struct simplifier *s, struct net_query *query) {
  struct pruned_claim *pruned = &s->pruned[query - s->formulas->query];
  uint64_t constants = 0, ones = 0;
  s->query = query;
  for (uint32_t i = 0; i < query->claim->n_atoms; i++) {
    const struct net_query *c = condition_of(s, query->atom[i].holds);
    constants |= (uint64_t)use_proof(s, c) << i;
    ones |= (uint64_t)(c->kind == NET_ALWAYS) << i;
  }
  if (constants != pruned->constants) {
    memset(pruned->is_useful, true, query->claim->n_states);
    prune(query->claim, constants & ones, constants & ~ones, pruned->is_useful);
  }
  pruned->constants = constants;
  if (!pruned->is_useful[query->claim->initial])
    net_queries_answer_ltl(s->formulas, query, false, query->proof);
}

const bool *simplify_useful(const struct simplifier *s, const struct net_query *query) {
  return s->pruned[query - s->formulas->query].is_useful;
}

/* ---- all formulas ---- */

void simplify_all(struct simplifier *s) {
  for (struct net_query *q = s->formulas->query; q < s->formulas->query + s->formulas->n; q++)
    if (net_query_is_open_formula(q) && q->kind == NET_CTL)
      simplify_given(s, q, NULL, false);
    else if (net_query_is_open_formula(q))
      simplify_claim(s, q);
  memset(s->is_needed, false, s->condition.n);
  mark_all_needed(s);
  for (uint32_t i = 0; i < s->condition.n; i++)
    if (!s->is_needed[i]) /* NET_NUMBER closes it without calling it true or false */
      net_queries_decide(s->conditions, &s->condition.at[i], NET_NUMBER, NET_BY_SEARCH);
}

struct simplifier *simplify_open(struct net_queries *formulas, struct net_queries *conditions,
                                 const struct net_model *model, struct arena *arena) {
  struct simplifier *s = ARENA_NEW(arena, struct simplifier);
  *s = (struct simplifier){.formulas = formulas,
                           .conditions = conditions,
                           .model = model,
                           .initial = net_initial(model),
                           .arena = arena,
                           .pruned = ARENA_ARRAY(arena, formulas->n, struct pruned_claim)};
  condition_of(s, &alive);
  mark_all_needed(s);
  s->is_needed = ARENA_ARRAY(arena, s->condition.n, bool);
  net_queries_begin(conditions, model, s->condition.at, s->condition.n);
  for (uint32_t i = 0; i < formulas->n; i++) {
    const size_t n =
        formulas->query[i].kind == NET_LTL ? formulas->query[i].claim->n_states : 0;
    s->pruned[i].is_useful = memset(ARENA_ARRAY(arena, 2 * n, bool), true, n);
  }
  return s;
}
