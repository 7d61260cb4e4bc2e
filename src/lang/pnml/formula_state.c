/* formula_state.c - reads the contest's state formulas into terms, and tells them from path
 * formulas. See formulas.h, and queries.c for the grammar. */
#include "lang/pnml/formulas.h"

const struct net_term *formula_fail(struct queries *q, const struct xml_node *node,
                                    const char *message, const char *name) {
  diag_error(q->diag, xml_span(q->source, node), message, name);
  return NULL;
}

const struct xml_node *formula_operand(struct queries *q, const struct xml_node *node) {
  if (node->child != NULL && node->child->next == NULL)
    return node->child;
  (void)formula_fail(q, node, "'%s' has a wrong number of operands", node->name);
  return NULL;
}

/* ---- state formulas ---- */

const struct net_term *formula_names(struct queries *q, const struct xml_node *node,
                                     const char *child, enum net_term_kind join) {
  struct net_chain all = {.arena = q->scope.arena, .kind = join};
  for (const struct xml_node *at = node->child; at != NULL; at = at->next) {
    if (!xml_is(at, child))
      return formula_fail(q, at, "'%s' is not expected here", at->name);
    if (net_scope_is_ambiguous(&q->scope, join == NET_ADD, at->text))
      return formula_fail(q, at, "the name '%s' is ambiguous: write the id of the node",
                          at->text);
    const struct net_term *one = join == NET_ADD ? net_scope_tokens(&q->scope, at->text)
                                                 : net_scope_fireable(&q->scope, at->text);
    if (one == NULL)
      return formula_fail(q, at,
                          join == NET_ADD ? "the net has no place '%s'"
                                          : "the net has no transition '%s'",
                          at->text);
    net_chain_add(&all, one);
  }
  return all.n > 0 ? net_chain_end(&all) : net_scope_constant(&q->scope, 0);
}

static const struct net_term *read_constant(struct queries *q, const struct xml_node *node) {
  int64_t value = 0;
  if (!reader_number(node->text, &value))
    return formula_fail(q, node, "'%.40s' is not an integer", node->text);
  return net_scope_constant(&q->scope, value);
}

static const struct {
  const char *name;
  enum net_term_kind kind;
  bool turned;          /* the operands are exchanged */
  uint32_t least, most; /* number of operands */
} operators[] = {
    {"conjunction", NET_AND, false, 1, 10000},
    {"disjunction", NET_OR, false, 1, 10000},
    {"negation", NET_NOT, false, 1, 1},
    {"integer-le", NET_LE, false, 2, 2},
    {"integer-lt", NET_LT, false, 2, 2},
    {"integer-ge", NET_LE, true, 2, 2},
    {"integer-gt", NET_LT, true, 2, 2},
    {"integer-eq", NET_EQ, false, 2, 2},
    {"integer-ne", NET_NE, false, 2, 2},
    {"integer-sum", NET_ADD, false, 1, 10000},
    {"integer-difference", NET_SUB, false, 2, 10000},
    {"integer-product", NET_MUL, false, 1, 10000},
};

/* Reads the operands of operators[o], and combines them. A difference is its first operand
 * plus the negatives of the others, since a chain may group them in any way. */
static const struct net_term *read_operator(struct queries *q, const struct xml_node *node,
                                            size_t o) {
  const bool subtracts = operators[o].kind == NET_SUB;
  struct net_chain chain = {.arena = q->scope.arena,
                            .kind = subtracts ? NET_ADD : operators[o].kind};
  for (const struct xml_node *at = node->child; at != NULL; at = at->next) {
    const struct net_term *one = formula_state(q, at);
    if (one == NULL)
      return NULL;
    if (subtracts && chain.n > 0)
      one = net_scope_binary(&q->scope, NET_NEG, one, NULL);
    net_chain_add(&chain, one);
  }
  if (chain.n < operators[o].least || chain.n > operators[o].most)
    return formula_fail(q, node, "'%s' has a wrong number of operands", node->name);
  const struct net_term *all = net_chain_end(&chain);
  return operators[o].most == 1 ? net_scope_binary(&q->scope, chain.kind, all, NULL)
         : operators[o].turned  ? net_scope_binary(&q->scope, chain.kind, all->b, all->a)
                                : all;
}

const struct net_term *formula_state(struct queries *q, const struct xml_node *node) {
  for (size_t i = 0; i < COUNT_OF(operators); i++)
    if (xml_is(node, operators[i].name))
      return read_operator(q, node, i);
  if (xml_is(node, "integer-constant"))
    return read_constant(q, node);
  if (xml_is(node, "tokens-count"))
    return formula_names(q, node, "place", NET_ADD);
  if (xml_is(node, "is-fireable"))
    return formula_names(q, node, "transition", NET_OR);
  if (xml_is(node, "true") || xml_is(node, "false"))
    return net_scope_constant(&q->scope, xml_is(node, "true"));
  if (xml_is(node, "deadlock"))
    return net_term_make(q->scope.arena, NET_DEAD, NULL, NULL);
  return formula_fail(q, node, "'%s' is not supported in a state formula", node->name);
}

/* ---- temporal operators ---- */

static bool is_one_of(const struct xml_node *node, const char *const *name, size_t n) {
  for (size_t i = 0; i < n; i++)
    if (xml_is(node, name[i]))
      return true;
  return false;
}

/* Whether some element below the node, at any depth, has one of the names. */
static bool has_one_of(const struct xml_node *node, const char *const *name, size_t n) {
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (is_one_of(at, name, n) || has_one_of(at, name, n))
      return true;
  return false;
}

static const char *const quantifiers[] = {"all-paths", "exists-path"};
static const char *const temporal[] = {"all-paths", "exists-path", "globally", "finally",
                                       "next",      "until",       "before",   "reach"};

bool formula_is_quantifier(const struct xml_node *node) {
  return is_one_of(node, quantifiers, COUNT_OF(quantifiers));
}

bool formula_has_quantifier(const struct xml_node *node) {
  return has_one_of(node, quantifiers, COUNT_OF(quantifiers));
}

bool formula_has_path(const struct xml_node *node) {
  return has_one_of(node, temporal, COUNT_OF(temporal));
}

bool formula_is_path(const struct xml_node *node) {
  return is_one_of(node, temporal, COUNT_OF(temporal)) || formula_has_path(node);
}
