/* due.c - decides when late.c and graft.c build the tree in mid-search. */
#include "search/tree/inside.h"

/* Tests set migrate_after to force an early tree. */
bool due_at(const struct worker *w, uint64_t most) {
  const struct search_options *options = w->search->options;
  uint64_t stored = w->stats.stored;
  return budget_used_all(w->search->budget) > most ||
         (options->forget.cache_size > 0 && stored > options->forget.cache_size / 2) ||
         (options->store.migrate_after > 0 && stored > options->store.migrate_after);
}

/* The tree is built only between batches of successors, so half of the cache must be more than
 * a batch, which could otherwise overrun it first. */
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

/* The tree gets a quarter of the budget, or half of what the program and the model leave. */
static uint64_t most_before_graft(const struct worker *w) {
  const struct budget *budget = w->search->budget;
  const uint64_t limit = budget_limit(budget);
  const uint64_t usable = budget_used(budget, BUDGET_STORE) + budget_used(budget, BUDGET_OPEN) +
                          budget_used(budget, BUDGET_PARENTS) + budget_left(budget);
  return limit - MIN_OF(limit / 4, usable / 2);
}

bool due_is_memory_low(const struct worker *w) {
  return budget_used_all(w->search->budget) > most_before_graft(w);
}

bool due_for_graft(const struct worker *w) {
  return due_at(w, most_before_graft(w));
}
