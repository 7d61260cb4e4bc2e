/* due.c - decides when late.c and graft.c build the tree in mid-search.
 *
 * The tree holds the open states and their ancestors, and a search needs it only once it evicts
 * visited states. It is due when the memory in use or the number of stored states passes a
 * threshold. late.c builds it for state caching, and graft.c for --forget pseudo-root.
 *
 * Open states are those still to be expanded. State caching evicts others when memory is short,
 * and pseudo-root deletes a state once no further event can lead to it. Parent links are a
 * compact record of each state's predecessor, kept for counterexamples.
 */
#include "search/tree/inside.h"

/* True if more than `most` bytes are in use, or the stored states exceed half of the cache size
 * or the option migrate_after. Tests set that to force an early tree. */
bool due_at(const struct worker *w, uint64_t most) {
  const struct search_options *options = w->search->options;
  uint64_t stored = w->stats.stored;
  return budget_used_all(w->search->budget) > most ||
         (options->forget.cache_size > 0 && stored > options->forget.cache_size / 2) ||
         (options->store.migrate_after > 0 && stored > options->store.migrate_after);
}

/* True if the tree can wait for graft.c. The method must be one that deletes states after their
 * last incoming event and falls back to eviction, and the search breadth-first with parent
 * links. Half of the cache must be more than a batch, unless migrate_after is set. The tree is
 * built only between batches of successors, so a larger batch could overrun the cache first.
 * resumes_tree means that the search continues from a checkpoint that already has a tree. */
bool due_may_graft(const struct worker *w) {
  const struct search_options *options = w->search->options;
  const struct search_forget_options *forget = &options->forget;
  const unsigned both = FORGET_ONCE | FORGET_EVICTS;
  return forget->kind != NULL && (forget->kind->traits & both) == both &&
         (w->order->traits & FRONTIER_NUMBERED) && options->parents &&
         !w->search->resumes_tree &&
         (forget->cache_size == 0 || options->store.migrate_after > 0 ||
          forget->cache_size / 2 > SEARCH_MAX_ROWS);
}

/* True once 7/8 of the memory is used, or due_at() finds another threshold passed. */
bool due_for_graft(const struct worker *w) {
  const uint64_t limit = budget_limit(w->search->budget);
  return due_at(w, limit - limit / 8);
}
