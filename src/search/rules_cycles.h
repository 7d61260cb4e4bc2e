/* rules_cycles.h - the conditions of the rules about searches for cycles. For rules.c. */
#ifndef CAIRN_SEARCH_RULES_CYCLES_H
#define CAIRN_SEARCH_RULES_CYCLES_H

#include "search/engine.h"
#include "search/rules_case.h"
#include "search/rules_traits.h"

static inline unsigned engine_needs(const struct rules_case *c) {
  return c->search->engine == NULL ? 0 : c->search->engine->needs;
}

static inline bool looks_for_cycles(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_CYCLES) != 0;
}

static inline bool cycles_without_liveness(const struct rules_case *c) {
  return (c->asked & RULES_CYCLES) && (c->asked & RULES_SAFETY_ONLY);
}

static inline bool cycles_without_path(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_PATH) && !rules_is_path(c->search->order.kind);
}

static inline bool cycles_out_of_order(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_AFTER) && !rules_is_numbered(c->search->order.kind);
}

static inline bool cycles_without_bits(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_BITS) && !rules_keeps_bits(c->search->store.kind);
}

static inline bool cycles_without_states(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_GETS) && !(c->search->store.kind->has & STORE_GETS);
}

static inline bool cycles_without_numbers(const struct rules_case *c) {
  return (engine_needs(c) & ENGINE_NUMBERS) && !rules_numbers(c->search->store.kind);
}

static inline bool fairness_unsupported(const struct rules_case *c) {
  return looks_for_cycles(c) && c->search->fairness != SEARCH_UNFAIR &&
         !(engine_needs(c) & ENGINE_FAIR);
}

static inline bool cycles_and_forgets(const struct rules_case *c) {
  return looks_for_cycles(c) && c->search->forget.kind != NULL;
}

static inline bool cycles_and_reduces(const struct rules_case *c) {
  return looks_for_cycles(c) && rules_by_discovery(&c->search->reduce) != NULL;
}

static inline bool fairness_and_reduces(const struct rules_case *c) {
  const enum search_fairness fairness = c->search->fairness;
  return looks_for_cycles(c) && c->search->reduce.kind != NULL &&
         (fairness == SEARCH_STRONG || (fairness == SEARCH_WEAK && (c->asked & RULES_BASIC)));
}

static inline bool components_with_reduction(const struct rules_case *c) {
  return (c->asked & RULES_COMPONENTS) &&
         (c->search->reduce.kind != NULL || c->search->forget.kind != NULL);
}

static inline bool components_out_of_order(const struct rules_case *c) {
  return (c->asked & RULES_COMPONENTS) && !rules_is_numbered(c->search->order.kind);
}

static inline bool components_without_numbers(const struct rules_case *c) {
  return (c->asked & RULES_COMPONENTS) &&
         (!rules_numbers(c->search->store.kind) || c->search->store.allow_lossy);
}

#endif
