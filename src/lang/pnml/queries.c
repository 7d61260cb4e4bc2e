/* queries.c - translates the XML formulas of the Model Checking Contest into queries
 * (net/query.h).
 *
 *   property = id, formula
 *   formula  = E F state | A G state | A path | E path | negation formula | place-bound | ctl
 *   ctl      = state, Boolean operators on ctl, A or E before G, F, X ctl or ctl U ctl
 *   path     = G, F, X path, path U path, Boolean operators on paths, state
 *   state    = conjunction, disjunction, negation of states, true, false, deadlock,
 *              integer-le and the other comparisons, is-fireable
 *   integer  = constant, tokens-count, sum, difference, product
 *
 * An unknown place or transition is an error, since the file then belongs to another net. A
 * formula that mixes CTL and LTL, or has parts outside this grammar, is listed as unsupported.
 * An LTL formula becomes a claim that accepts the runs that violate it.
 */
#include "lang/pnml/queries.h"

#include "lang/pnml/dialects.h"
#include "lang/pnml/formulas.h"

#include <string.h>

static bool starts_dead(const struct net *net) {
  for (uint32_t t = 0; t < net->n_transitions; t++) {
    bool is_enabled = true;
    for (uint32_t k = net->in.start[t]; k < net->in.start[t + 1]; k++)
      is_enabled &= net->place[net->in.at[k].place].initial >= net->in.at[k].weight;
    for (uint32_t k = net->inhibitor.start[t]; k < net->inhibitor.start[t + 1]; k++)
      is_enabled &=
          net->place[net->inhibitor.at[k].place].initial < net->inhibitor.at[k].weight;
    if (is_enabled)
      return false;
  }
  return true;
}

/* Reads a formula. E F and A G need no claim, and a negation turns one into the other. */
static bool read_formula(struct queries *q, const struct xml_node *node,
                         struct net_query *query) {
  const struct xml_node *above = node;
  bool negated = false;
  while (xml_is(node, "negation")) {
    negated = !negated;
    node = formula_operand(q, node);
    if (node == NULL)
      return false;
  }
  if (xml_is(node, "place-bound")) {
    if (above != node)
      return formula_fail(q, node, "'%s' is a number, which cannot be negated", node->name) !=
             NULL;
    query->kind = NET_BOUND;
    query->term = formula_names(q, node, "place", NET_ADD);
    return query->term != NULL;
  }
  bool all = xml_is(node, "all-paths");
  if (formula_has_quantifier(node) || (q->is_ctl && !formula_is_path(node)))
    return formula_ctl(q, above, query);
  if (!formula_is_quantifier(node))
    return formula_fail(q, node, "'%s' is not a formula of the Model Checking Contest",
                        node->name) != NULL;
  const struct xml_node *inner = formula_operand(q, node);
  if (inner == NULL)
    return false;
  if (q->is_ctl && xml_is(inner, "next") && !formula_has_path(inner) &&
      starts_dead(q->scope.net))
    return formula_ctl(q, above, query);
  if (!xml_is(inner, all ? "globally" : "finally") || inner->child == NULL ||
      formula_has_path(inner))
    return formula_ltl(q, node, negated, query);
  query->kind = all != negated ? NET_ALWAYS : NET_POSSIBLE;
  const struct xml_node *state = formula_operand(q, inner);
  query->term = state == NULL ? NULL : formula_state(q, state);
  if (query->term != NULL && negated)
    query->term = net_scope_binary(&q->scope, NET_NOT, query->term, NULL);
  return query->term != NULL;
}

/* True if the readers of formulas would skip a part of this element. */
static bool has_unread_part(const struct xml_node *node) {
  const bool has_text = dialect_lists("|place|transition|integer-constant|", node->name);
  const bool is_leaf = has_text || dialect_lists("|true|false|deadlock|", node->name);
  uint32_t n = 0;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next, n++)
    if (is_leaf || has_unread_part(at))
      return true;
  return (!has_text && node->text[0] != '\0') || (xml_is(node, "until") && n > 2) ||
         node->n_attributes > (xml_attribute(node, "id") != NULL ? 1u : 0u);
}

static bool has_second_formula(const struct xml_node *formula) {
  for (const struct xml_node *at = formula->next; at != NULL; at = at->next)
    if (xml_is(at, "formula"))
      return true;
  return false;
}

static bool read_property(struct queries *q, const struct xml_node *node,
                          struct queries_list *list) {
  const struct xml_node *id = xml_child(node, "id"), *formula = xml_child(node, "formula");
  if (id == NULL || formula == NULL || formula->child == NULL || formula->child->next != NULL)
    return formula_fail(q, node, "'%s' needs an id and a formula", node->name) != NULL;
  struct net_query *query = ARENA_PUSH(q->scope.arena, list);
  query->id = id->text;
  if (!read_formula(q, formula->child, query))
    return false;
  if (has_unread_part(formula->child) || has_second_formula(formula)) {
    *query = (struct net_query){.id = id->text};
    formula_refuse(query, "it has an element, attribute or text that Cairn does not read");
  }
  return true;
}

static bool has_formula(const struct xml_node *node) {
  for (const struct xml_node *at = node->child; at != NULL; at = at->next)
    if (has_formula(at))
      return true;
  return xml_is(node, "formula");
}

/* Lists an element that has a formula, but is no <property>, as a query without an answer. */
static void refuse_element(struct queries *q, const struct xml_node *node,
                           struct queries_list *list) {
  const struct xml_node *id = xml_child(node, "id");
  struct net_query *query = ARENA_PUSH(q->scope.arena, list);
  query->id = id != NULL ? id->text : node->name;
  formula_refuse(query, "it is not in a <property> of the <property-set>");
}

/* `A X p` and `E X p` are both CTL and LTL, and the two differ if the initial marking is dead.
 * So the other formulas of the file, or the ids, decide. */
static bool has_ctl(const struct xml_node *root) {
  for (const struct xml_node *at = root->child; at != NULL; at = at->next) {
    const struct xml_node *id = xml_child(at, "id"), *formula = xml_child(at, "formula");
    const struct xml_node *top = formula == NULL ? NULL : formula->child;
    while (top != NULL && xml_is(top, "negation"))
      top = top->child;
    if ((id != NULL && strstr(id->text, "CTL") != NULL) ||
        (top != NULL && formula_has_quantifier(top)))
      return true;
  }
  return false;
}

/* TAPAAL writes the same format under a namespace of its own. */
static bool is_known_space(const char *space) {
  static const char *const known[] = {"http://mcc.lip6.fr", "http://tapaal.net"};
  for (size_t i = 0; space != NULL && i < COUNT_OF(known); i++)
    if (strncmp(space, known[i], strlen(known[i])) == 0)
      return true;
  return space == NULL;
}

bool queries_read(struct queries_list *list, const struct net *net, struct diag *diag,
                  const struct source *source) {
  const struct xml_node *root = xml_read(net->arena, diag, source);
  if (root == NULL)
    return false;
  struct queries *q = ARENA_NEW(net->arena, struct queries);
  q->diag = diag;
  q->source = source;
  q->is_ctl = has_ctl(root);
  net_scope_open(&q->scope, net, diag);
  if (!xml_is(root, "property-set") || !is_known_space(root->space))
    return formula_fail(q, root, "this is not a formula file: the outermost element is '%s'",
                        root->space == NULL ? root->name
                                            : arena_printf(net->arena, "%s' of '%s", root->name,
                                                           root->space)) != NULL;
  for (const struct xml_node *at = root->child; at != NULL; at = at->next) {
    if (xml_is(at, "property") && !read_property(q, at, list))
      return false;
    if (!xml_is(at, "property") && has_formula(at))
      refuse_element(q, at, list);
  }
  return true;
}

/* OneSafe: no place ever holds two tokens. QuasiLiveness: each transition can fire.
 * StableMarking: some place has a constant token count. Liveness: each transition can always
 * fire again. */
bool queries_named(struct queries_list *list, const struct net *net, const char *name) {
  static const struct {
    const char *name;
    enum net_query_kind kind;
  } known[] = {{"ReachabilityDeadlock", NET_POSSIBLE},
               {"OneSafe", NET_ONE_SAFE},
               {"QuasiLiveness", NET_QUASI_LIVE},
               {"StableMarking", NET_STABLE},
               {"Liveness", NET_LIVE}};
  static const char *const stat_names[NET_STATS] = {
      "STATE_SPACE STATES", "STATE_SPACE TRANSITIONS", "STATE_SPACE MAX_TOKEN_IN_PLACE",
      "STATE_SPACE MAX_TOKEN_PER_MARKING"};
  if (strcmp(name, "StateSpace") == 0) {
    for (enum net_stat i = 0; i < NET_STATS; i++)
      *ARENA_PUSH(net->arena, list) =
          (struct net_query){.id = stat_names[i], .kind = NET_STATISTIC, .statistic = i};
    return true;
  }
  for (size_t i = 0; i < COUNT_OF(known); i++) {
    if (strcmp(name, known[i].name) != 0)
      continue;
    struct net_query *query = ARENA_PUSH(net->arena, list);
    query->id = known[i].name;
    query->kind = known[i].kind;
    if (query->kind == NET_POSSIBLE) {
      struct net_term *term = ARENA_NEW(net->arena, struct net_term);
      term->kind = NET_DEAD;
      query->term = term;
    }
    return true;
  }
  return false;
}
