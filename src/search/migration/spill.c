/* spill.c - moves the queue and the parent links of a breadth-first search to disk.
 *
 * The queue is read in order and the links only for a counterexample, so that costs little
 * time. It happens once, when memory runs out and no migration helps, or when one needs the
 * memory.
 */
#include "search/migration/migration.h"

enum { SPILL_PART = 8 }; /* of the budget; to free less would gain few states */

/* A spilled queue cannot be saved, and the store `sorted` makes better use of the disk. */
static bool may_spill(const struct search *s) {
  const struct search_options *o = s->options;
  return o->disk.folder != NULL && o->checkpoint.write == NULL && !s->is_partition &&
         (s->store_kind->has & STORE_EXACT) && !search_may_sort(s);
}

bool search_spill(struct search *s, bool is_for_migration) {
  struct worker *w = s->worker;
  const uint64_t bytes =
      budget_used(s->budget, BUDGET_OPEN) + budget_used(s->budget, BUDGET_PARENTS);
  if (!may_spill(s) || s->disk.folder != NULL || w->frontier == NULL ||
      w->order->spill == NULL || s->migration.is_running || s->stop ||
      (!is_for_migration && bytes < budget_limit(s->budget) / SPILL_PART))
    return false;
  s->disk = s->options->disk;
  s->disk.cap = 0;
  if (!w->order->spill(w->frontier, &s->disk))
    return false;
  if (s->parents.n > 0)
    (void)parents_spill(&s->parents, &s->disk);
  return true;
}
