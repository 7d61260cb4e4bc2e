/* rules_symmetry.h - the conditions of the rules about symmetry reduction. For rules.c. */
#ifndef CAIRN_SEARCH_RULES_SYMMETRY_H
#define CAIRN_SEARCH_RULES_SYMMETRY_H

#include "search/rules_cycles.h"

static inline bool renames(const struct rules_case *c) {
  return (c->asked & RULES_SYMMETRY) != 0;
}

/* Exempt processes may be renamed. Whether the group moves others is known only later. */
static inline bool renames_under_fairness(const struct rules_case *c) {
  return renames(c) && looks_for_cycles(c) && c->search->fairness != SEARCH_UNFAIR &&
         !(c->asked & RULES_EXEMPT);
}

/* These methods remember actions, compute predecessors, or expect a measure to change little
 * from a state to its successor. */
static inline bool renames_related_states(const struct rules_case *c) {
  const struct search_options *s = c->search;
  return renames(c) && (rules_by_discovery(&s->reduce) != NULL || s->forget.progress != NULL ||
                        (s->order.kind->traits & FRONTIER_MEASURED) ||
                        (s->store.rebuild.variants & STORE_BACKWARD) ||
                        (s->forget.kind != NULL && rules_uses_predecessors(s->forget.kind)));
}

static inline bool renames_and_checks(const struct rules_case *c) {
  return renames(c) && (c->asked & (RULES_CHECKED | RULES_CHECKS_POR)) &&
         !(c->asked & RULES_CHECKS_SYMMETRY);
}

#endif
