/* rules_forget.h - the conditions of the rules about forgetting states. For rules.c. */
#ifndef CAIRN_SEARCH_RULES_FORGET_H
#define CAIRN_SEARCH_RULES_FORGET_H

#include "search/rules_case.h"
#include "search/rules_traits.h"

static inline bool forgets_in_lossy(const struct rules_case *c) {
  return c->search->forget.kind != NULL && !(c->search->store.kind->has & STORE_EXACT);
}

static inline bool forgets_in_fixed(const struct rules_case *c) {
  return c->search->forget.kind != NULL && !forgets_in_lossy(c) &&
         !rules_can_cache(c->search->store.kind);
}

static inline bool forgets_in_rebuilding(const struct rules_case *c) {
  return c->search->forget.kind != NULL && (c->search->store.kind->has & STORE_REBUILDS);
}

static inline bool forgets_ancestors(const struct rules_case *c) {
  return forgets_in_rebuilding(c) &&
         (!rules_evicts(c->search->forget.kind) || rules_by_progress(c->search->forget.kind));
}

static inline bool forgets_in_variant(const struct rules_case *c) {
  return forgets_in_rebuilding(c) && (c->search->store.rebuild.variants &
                                      (STORE_SHORTENS | STORE_ACTIONS | STORE_BACKWARD));
}

static inline bool sweeps_without_progress(const struct rules_case *c) {
  return c->search->forget.kind != NULL && rules_by_progress(c->search->forget.kind) &&
         c->search->forget.progress == NULL;
}

static inline bool forgets_without_predecessors(const struct rules_case *c) {
  return c->search->forget.kind != NULL && rules_uses_predecessors(c->search->forget.kind) &&
         (c->asked & RULES_NO_PREDECESSORS);
}

static inline bool pilots_and_saves(const struct rules_case *c) {
  return (c->asked & RULES_PILOT) && (c->asked & RULES_CHECKPOINT);
}

static inline bool pilots_and_checks(const struct rules_case *c) {
  return (c->asked & RULES_PILOT) && (c->asked & (RULES_CHECKED | RULES_CHECKS_POR));
}

static inline bool rebuilds_without_predecessors(const struct rules_case *c) {
  return (c->search->store.rebuild.variants & STORE_BACKWARD) &&
         (c->asked & RULES_NO_PREDECESSORS);
}

static inline bool progress_without_use(const struct rules_case *c) {
  return c->search->forget.progress != NULL &&
         (c->search->forget.kind == NULL || !rules_by_progress(c->search->forget.kind));
}

static inline bool chains_without_use(const struct rules_case *c) {
  const struct forget_kind *kind = c->search->forget.kind;
  return c->search->forget.chain && (kind == NULL || !rules_evicts(kind));
}

#endif
