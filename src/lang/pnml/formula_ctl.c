/* formula_ctl.c - reads a CTL formula of the contest, and expresses it by EX, EU and AU. See
 * formulas.h. */
#include "lang/pnml/formulas.h"

#include "net/decide/ctl.h"

struct ctl_reader {
  struct queries *q;
  bool is_mixed; /* a temporal operator lacks its quantifier, or a quantifier its operator */
};

static const struct net_term truth = {.kind = NET_CONST, .value = 1};
static const struct net_ctl always = {.kind = CTL_TERM, .term = &truth};

/* NULL if an operand is. */
static const struct net_ctl *make(struct ctl_reader *r, enum net_ctl_kind kind,
                                  const struct net_ctl *a, const struct net_ctl *b) {
  if (a == NULL || (b == NULL && kind != CTL_NOT && kind != CTL_EX))
    return NULL;
  struct net_ctl *f = ARENA_NEW(r->q->scope.arena, struct net_ctl);
  *f = (struct net_ctl){kind, NULL, a, b};
  return f;
}

static const struct net_ctl *negate(struct ctl_reader *r, const struct net_ctl *f) {
  return make(r, CTL_NOT, f, NULL);
}

static const struct net_ctl *read_ctl(struct ctl_reader *, const struct xml_node *);

static const struct net_ctl *read_operand(struct ctl_reader *r, const struct xml_node *node) {
  const struct xml_node *operand = formula_operand(r->q, node);
  return operand == NULL ? NULL : read_ctl(r, operand);
}

/* `node` is the operator under the quantifier. */
static const struct net_ctl *read_temporal(struct ctl_reader *r, bool all,
                                           const struct xml_node *node) {
  const struct xml_node *before = xml_child(node, "before"), *reach = xml_child(node, "reach");
  if (xml_is(node, "until") && (before == NULL || reach == NULL)) {
    (void)formula_fail(r->q, node, "'%s' needs before and reach", node->name);
    return NULL;
  }
  if (xml_is(node, "until")) {
    const struct net_ctl *a = read_operand(r, before);
    return make(r, all ? CTL_AU : CTL_EU, a, read_operand(r, reach));
  }
  if (!xml_is(node, "next") && !xml_is(node, "finally") && !xml_is(node, "globally")) {
    r->is_mixed = true;
    return &always;
  }
  const struct net_ctl *f = read_operand(r, node);
  if (xml_is(node, "next"))
    return all ? negate(r, make(r, CTL_EX, negate(r, f), NULL)) : make(r, CTL_EX, f, NULL);
  return xml_is(node, "finally")
             ? make(r, all ? CTL_AU : CTL_EU, &always, f)
             : negate(r, make(r, all ? CTL_EU : CTL_AU, &always, negate(r, f)));
}

/* Joins n operands from *at on in a balanced tree, which needs few labels at a time. */
static const struct net_ctl *read_junction(struct ctl_reader *r, enum net_ctl_kind kind,
                                           const struct xml_node **at, uint32_t n) {
  if (n == 1) {
    const struct xml_node *node = *at;
    *at = node->next;
    return read_ctl(r, node);
  }
  const struct net_ctl *a = read_junction(r, kind, at, n / 2);
  return a == NULL ? NULL : make(r, kind, a, read_junction(r, kind, at, n - n / 2));
}

static const struct net_ctl *read_ctl(struct ctl_reader *r, const struct xml_node *node) {
  if (!formula_is_path(node)) {
    struct net_ctl *f = ARENA_NEW(r->q->scope.arena, struct net_ctl);
    *f = (struct net_ctl){.kind = CTL_TERM, .term = formula_state(r->q, node)};
    return f->term == NULL ? NULL : f;
  }
  if (xml_is(node, "negation"))
    return negate(r, read_operand(r, node));
  if (formula_is_quantifier(node)) {
    const struct xml_node *operand = formula_operand(r->q, node);
    return operand == NULL ? NULL : read_temporal(r, xml_is(node, "all-paths"), operand);
  }
  if (!xml_is(node, "conjunction") && !xml_is(node, "disjunction")) {
    r->is_mixed = true;
    return &always;
  }
  const struct xml_node *first = node->child;
  uint32_t n = 0;
  for (const struct xml_node *at = first; at != NULL; at = at->next)
    n++;
  return read_junction(r, xml_is(node, "conjunction") ? CTL_AND : CTL_OR, &first, n);
}

bool formula_ctl(struct queries *q, const struct xml_node *node, struct net_query *query) {
  struct ctl_reader r = {.q = q};
  query->kind = NET_CTL;
  query->ctl = read_ctl(&r, node);
  if (r.is_mixed)
    formula_refuse(query, "it is neither a CTL nor an LTL formula");
  return query->ctl != NULL;
}
