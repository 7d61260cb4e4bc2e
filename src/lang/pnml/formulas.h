/* formulas.h - the readers of the contest's formulas. Private to this folder. */
#ifndef CAIRN_LANG_PNML_FORMULAS_H
#define CAIRN_LANG_PNML_FORMULAS_H

#include "lang/pnml/expressions.h"
#include "lang/pnml/reader.h"
#include "net/query.h"

struct queries {
  struct net_scope scope;
  struct diag *diag;
  const struct source *source;
  bool is_ctl; /* the file has CTL formulas */
};

/* formula_state.c */

/* Reports an error whose message has one %s, and returns NULL. */
const struct net_term *formula_fail(struct queries *, const struct xml_node *,
                                    const char *message, const char *name);
/* The one child of an element; NULL, and an error, if it has none or several. */
const struct xml_node *formula_operand(struct queries *, const struct xml_node *);
/* The sum of the tokens of places (`join` is NET_ADD), or whether any of the transitions is
 * enabled (NET_OR), for the names in the element's children. Over no names it is 0. */
const struct net_term *formula_names(struct queries *, const struct xml_node *,
                                     const char *child, enum net_term_kind join);
/* NULL after an error. */
const struct net_term *formula_state(struct queries *, const struct xml_node *);
bool formula_is_quantifier(const struct xml_node *);
/* Whether there is a path quantifier below the node. */
bool formula_has_quantifier(const struct xml_node *);
/* Whether there is a quantifier or a temporal operator below the node; or also at it. */
bool formula_has_path(const struct xml_node *);
bool formula_is_path(const struct xml_node *);

/* formula_ltl.c and formula_ctl.c: these fill in the query, and return false after an error. */

/* Reads A path or E path, or its negation. */
bool formula_ltl(struct queries *, const struct xml_node *, bool negated, struct net_query *);
bool formula_ctl(struct queries *, const struct xml_node *, struct net_query *);

/* Leaves the query unanswered, which is no error in the file. */
static inline void formula_refuse(struct net_query *query, const char *why) {
  query->kind = NET_NOT_ANSWERED;
  query->why = why;
}

#endif
