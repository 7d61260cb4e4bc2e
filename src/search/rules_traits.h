/* rules_traits.h - predicates on the traits of methods, for the rules and their messages. */
#ifndef CAIRN_SEARCH_RULES_TRAITS_H
#define CAIRN_SEARCH_RULES_TRAITS_H

#include "search/engine.h"
#include "search/forget/forget.h"
#include "search/frontier/frontier.h"
#include "search/reduce/reduce.h"

static inline bool rules_can_forget(const struct store_kind *store) {
  return (store->has & STORE_EXACT) && (store->has & STORE_REMOVES) &&
         (store->has & STORE_GETS);
}

/* State caching also works with a store that rebuilds states along the tree. */
static inline bool rules_can_cache(const struct store_kind *store) {
  return rules_can_forget(store) || (store->has & STORE_REBUILDS);
}

static inline bool rules_by_progress(const struct forget_kind *forget) {
  return (forget->traits & FORGET_CLASSES) != 0;
}

/* Whether the method always evicts states that may be reached again when memory is needed. */
static inline bool rules_evicts(const struct forget_kind *forget) {
  return (forget->traits & FORGET_EVICTS) != 0 && (forget->traits & FORGET_ONCE) == 0;
}

static inline bool rules_uses_predecessors(const struct forget_kind *forget) {
  return (forget->traits & FORGET_BACKWARD) != 0;
}

static inline bool rules_can_migrate(const struct frontier_kind *order) {
  return (order->traits & FRONTIER_MIGRATES) != 0;
}

static inline bool rules_needs_parents(const struct frontier_kind *order) {
  return (order->traits & (FRONTIER_PATH | FRONTIER_TREE)) == 0;
}

static inline bool rules_has_stack(const struct frontier_kind *order) {
  return (order->traits & FRONTIER_STACK) != 0;
}

static inline bool rules_by_path(const struct reduction_kind *reduction) {
  return (reduction->traits & REDUCTION_PATH) != 0;
}

static inline bool rules_is_por(const struct reduction_kind *reduction) {
  return (reduction->traits & REDUCTION_CHOOSES) != 0;
}

/* The reduction that skips events by how a state was discovered, or NULL. */
static inline const struct reduction_kind *rules_by_discovery(
    const struct search_reduce_options *reduce) {
  return reduce->secondary != NULL || reduce->kind == NULL || rules_is_por(reduce->kind)
             ? reduce->secondary
             : reduce->kind;
}

/* The reduction that `parameter` and `forced` apply to, or NULL. */
static inline const struct reduction_kind *rules_numbered(
    const struct search_reduce_options *reduce) {
  return reduce->secondary != NULL ? reduce->secondary : reduce->kind;
}

static inline bool rules_is_path(const struct frontier_kind *order) {
  return (order->traits & FRONTIER_PATH) != 0 && (order->traits & FRONTIER_STACK) != 0;
}

static inline bool rules_numbers(const struct store_kind *store) {
  return (store->has & STORE_IDS) != 0 && (store->has & STORE_GETS) != 0;
}

static inline bool rules_is_numbered(const struct frontier_kind *order) {
  return (order->traits & FRONTIER_NUMBERED) != 0;
}

static inline bool rules_has_levels(const struct frontier_kind *order) {
  return (order->traits & FRONTIER_LEVELS) != 0 && rules_is_numbered(order);
}

/* A store can be partitioned by hash unless it rebuilds states from others, or is exact without
 * keeping states individually. Such stores depend on what neighbouring states share. */
static inline bool rules_splits(const struct store_kind *store) {
  return !(store->has & STORE_REBUILDS) &&
         ((store->has & (STORE_GETS | STORE_DEFERS)) || !(store->has & STORE_EXACT));
}

/* Whether the search algorithm does without looking up or retrieving single states. */
static inline bool rules_may_defer(const struct search_options *o) {
  return o->engine == NULL ||
         (o->parallel.partitions == 0 && !(o->engine->needs & (ENGINE_PATH | ENGINE_GETS)));
}

/* Whether the methods let the store `auto` migrate to `sorted`. */
static inline bool rules_may_sort(const struct search_options *o) {
  return rules_may_defer(o) && rules_has_levels(o->order.kind) && o->forget.kind == NULL &&
         rules_by_discovery(&o->reduce) == NULL;
}

static inline bool rules_keeps_bits(const struct store_kind *store) {
  return (store->has & STORE_KEEPS_BITS) != 0;
}

/* Whether a path-based reduction is sound with this forgetting method. It must rely only on the
 * events fired along the path, and the method must leave the search order alone. The proof is
 * then by visits rather than states (src/search/reduce/PROOFS.md). */
static inline bool rules_sleeps_in_cache(const struct reduction_kind *kind, uint32_t parameter,
                                         const struct forget_kind *forget) {
  return (kind->traits & REDUCTION_WITH_POR) && reduction_may_lose(kind, parameter) &&
         rules_evicts(forget) && !rules_by_progress(forget);
}

#endif
