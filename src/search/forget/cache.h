/* cache.h - the eviction of states that have left the tree, shared by state caching, the
 * sweep-line and the pseudo-root fallback. Private to this folder. */
#ifndef CAIRN_SEARCH_FORGET_CACHE_H
#define CAIRN_SEARCH_FORGET_CACHE_H

#include "search/forget/candidates.h"
#include "search/forget/forget.h"
#include "search/forget/marks.h"
#include "search/forget/strategy.h"

struct cache {
  struct forget_config config;
  struct candidates *candidates; /* NULL if they are marked */
  struct marks marks;
  uint8_t *row;
};

/* False if the budget is exhausted; cache_end() works even then. */
[[nodiscard]] bool cache_begin(struct cache *, const struct forget_config *);
void cache_end(struct cache *);

/* Makes a state without a node a candidate. False if memory ran out. */
[[nodiscard]] bool cache_add_state(struct cache *, uint64_t ref, uint32_t rank);
/* For tdtree_hooks.leaves: makes a node's state a candidate for eviction, unless it is
 * persistent (never to be deleted) or already deleted. False if memory ran out. */
[[nodiscard]] bool cache_add_candidate(struct cache *, uint32_t node);
/* For tdtree_hooks.matched, if the strategy counts: an event led to this stored state. */
void cache_count(struct cache *, uint64_t ref);
/* As forget_kind.drop(), lowest rank first. */
uint64_t cache_evict(struct cache *, uint64_t n);
/* Removes a state from the store. False if it stays because memory ran out. */
bool cache_forget(struct cache *, uint64_t ref);
/* Saves or loads the candidates. False if memory ran out or the file was refused. */
[[nodiscard]] bool cache_serialize(struct cache *, struct sink *);

#endif
