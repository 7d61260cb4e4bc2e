/* formula_ltl.c - turns an LTL formula of the contest into a claim that accepts the runs that
 * violate it. See formulas.h. */
#include "lang/pnml/formulas.h"

#include "lang/ltl/claim.h"

#include <string.h>

struct ltl_reader_state {
  struct queries *q;
  const char *why; /* why the formula is unsupported, or NULL */
  struct {
    struct net_atom *at;
    uint32_t n, capacity;
  } atoms;
};

static bool same_term(const struct net_term *a, const struct net_term *b) {
  if (a == NULL || b == NULL)
    return a == b;
  return a->kind == b->kind && a->value == b->value && a->n == b->n &&
         (a->n == 0 || memcmp(a->item, b->item, a->n * sizeof *a->item) == 0) &&
         same_term(a->a, b->a) && same_term(a->b, b->b);
}

/* Makes a node of the formula. Once the formula is known to be unsupported, nodes are just
 * `true`, so that reading can finish. */
static struct ltl_node *make(struct ltl_reader_state *p, enum ltl_op op,
                             const struct ltl_node *a, const struct ltl_node *b,
                             const struct xml_node *node) {
  if ((a != NULL && a->height >= LTL_HEIGHT - 1) || (b != NULL && b->height >= LTL_HEIGHT - 1))
    p->why = "its operators are nested too deeply";
  return ltl_node_make(p->q->scope.arena, p->why == NULL ? op : LTL_TRUE,
                       p->why == NULL ? a : NULL, p->why == NULL ? b : NULL,
                       xml_span(p->q->source, node));
}

/* Makes a leaf of a state formula. Equal terms share an atom. */
static const struct ltl_node *read_atom(struct ltl_reader_state *p,
                                        const struct xml_node *node) {
  const struct net_term *term = formula_state(p->q, node);
  uint32_t i = 0;
  if (term == NULL)
    return NULL;
  while (i < p->atoms.n && !same_term(p->atoms.at[i].holds, term))
    i++;
  if (i == LTL_ATOMS) {
    p->why = "it has more than 64 different conditions";
    i = 0;
  } else if (i == p->atoms.n) {
    *ARENA_PUSH(p->q->scope.arena, &p->atoms) = (struct net_atom){node->name, term};
  }
  struct ltl_node *atom = make(p, LTL_ATOM, NULL, NULL, node);
  atom->atom = i;
  return atom;
}

static const struct ltl_node *read_path(struct ltl_reader_state *p,
                                        const struct xml_node *node);

/* Reads the only operand of a unary operator, or of <before> or <reach>. */
static const struct ltl_node *read_operand(struct ltl_reader_state *p,
                                           const struct xml_node *node) {
  const struct xml_node *operand = formula_operand(p->q, node);
  return operand == NULL ? NULL : read_path(p, operand);
}

static const struct ltl_node *read_until(struct ltl_reader_state *p,
                                         const struct xml_node *node) {
  const struct xml_node *before = xml_child(node, "before"), *reach = xml_child(node, "reach");
  if (before == NULL || reach == NULL) {
    (void)formula_fail(p->q, node, "'%s' needs before and reach", node->name);
    return NULL;
  }
  const struct ltl_node *a = read_operand(p, before), *b = read_operand(p, reach);
  return a == NULL || b == NULL ? NULL : make(p, LTL_UNTIL, a, b, node);
}

static const struct ltl_node *read_junction(struct ltl_reader_state *p,
                                            const struct xml_node *node) {
  const enum ltl_op op = xml_is(node, "conjunction") ? LTL_AND : LTL_OR;
  const struct ltl_node *all = NULL;
  for (const struct xml_node *at = node->child; at != NULL; at = at->next) {
    const struct ltl_node *one = read_path(p, at);
    if (one == NULL)
      return NULL;
    all = all == NULL ? one : make(p, op, all, one, node);
  }
  return all;
}

static const struct ltl_node *read_path(struct ltl_reader_state *p,
                                        const struct xml_node *node) {
  static const struct {
    const char *name;
    enum ltl_op op;
  } unary[] = {{"globally", LTL_ALWAYS},
               {"finally", LTL_EVENTUALLY},
               {"next", LTL_NEXT},
               {"negation", LTL_NOT}};
  if (!formula_is_path(node))
    return read_atom(p, node);
  if (xml_is(node, "until"))
    return read_until(p, node);
  if (xml_is(node, "conjunction") || xml_is(node, "disjunction"))
    return read_junction(p, node);
  for (size_t i = 0; i < COUNT_OF(unary); i++)
    if (xml_is(node, unary[i].name)) {
      const struct ltl_node *a = read_operand(p, node);
      return a == NULL ? NULL : make(p, unary[i].op, a, NULL, node);
    }
  (void)formula_fail(p->q, node, "'%s' is not supported in a path formula", node->name);
  return NULL;
}

/* For E, the claim accepts the runs that satisfy the path formula, and the answer is inverted.
 */
bool formula_ltl(struct queries *q, const struct xml_node *node, bool negated,
                 struct net_query *query) {
  const bool exists = xml_is(node, "exists-path");
  struct ltl_reader_state p = {.q = q};
  const struct ltl_node *root = read_path(&p, node->child);
  if (root == NULL)
    return false;
  if (exists)
    root = make(&p, LTL_NOT, root, NULL, node);
  struct claim *claim = ARENA_NEW(q->scope.arena, struct claim);
  *claim = (struct claim){.name = query->id,
                          .description = arena_printf(q->scope.arena, "formula %s", query->id),
                          .is_requested = true,
                          .n_atoms = p.atoms.n};
  const char *why = p.why;
  if (why != NULL || !ltl_claim_make(q->scope.arena, root, claim, &why)) {
    formula_refuse(query, why);
    return true;
  }
  query->kind = NET_LTL;
  query->claim = claim;
  query->atom = p.atoms.at;
  query->inverted = exists != negated;
  return true;
}
