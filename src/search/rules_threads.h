/* rules_threads.h - the conditions of the rules about threads and ranks. For rules.c. */
#ifndef CAIRN_SEARCH_RULES_THREADS_H
#define CAIRN_SEARCH_RULES_THREADS_H

#include "search/rules_cycles.h"

static inline bool is_partitioned(const struct rules_case *c) {
  return c->search->parallel.partitions > 0;
}

/* Several threads call the model. */
static inline bool has_threads(const struct rules_case *c) {
  return is_partitioned(c) || (c->asked & RULES_SWARM);
}

static inline bool ranks_and_threads(const struct rules_case *c) {
  return (c->asked & RULES_RANKS) && (c->asked & RULES_THREADS);
}

static inline bool threads_and_serial(const struct rules_case *c) {
  return has_threads(c) && (c->asked & RULES_SERIAL);
}

static inline bool threads_and_checks(const struct rules_case *c) {
  const unsigned serial = RULES_CHECKED | RULES_EACH_ERROR |
                          (c->asked & (RULES_RANKS | RULES_SWARM) ? RULES_CHECKS_POR : 0u);
  return has_threads(c) && (c->asked & serial);
}

static inline bool threads_and_fairness(const struct rules_case *c) {
  return is_partitioned(c) && looks_for_cycles(c) && c->search->fairness != SEARCH_UNFAIR;
}

static inline bool threads_and_path(const struct rules_case *c) {
  return is_partitioned(c) && (engine_needs(c) & ENGINE_PATH);
}

static inline bool threads_without_levels(const struct rules_case *c) {
  return is_partitioned(c) && !rules_has_levels(c->search->order.kind);
}

static inline bool threads_and_whole_store(const struct rules_case *c) {
  return is_partitioned(c) && !rules_splits(c->search->store.kind);
}

static inline bool threads_without_numbers(const struct rules_case *c) {
  return is_partitioned(c) && cycles_without_numbers(c);
}

static inline bool threads_and_discovery(const struct rules_case *c) {
  return is_partitioned(c) && rules_by_discovery(&c->search->reduce) != NULL;
}

static inline bool threads_and_forgets(const struct rules_case *c) {
  const struct forget_kind *kind = c->search->forget.kind;
  return is_partitioned(c) && kind != NULL && (!rules_evicts(kind) || rules_by_progress(kind));
}

static inline bool threads_and_chains(const struct rules_case *c) {
  return is_partitioned(c) && c->search->forget.chain;
}

static inline bool components_in_partitions(const struct rules_case *c) {
  return is_partitioned(c) && (c->asked & RULES_COMPONENTS);
}

static inline bool sets_and_option(const struct rules_case *c) {
  return c->explicit_option != NULL;
}

static inline bool sets_and_model(const struct rules_case *c) {
  return c->why_not_symbolic != NULL;
}

#endif
