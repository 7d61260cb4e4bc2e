/* spill.c - moves the queue and the parent links of a breadth-first search to disk.
 *
 * The queue is read in order and the links only for a counterexample, so that costs little
 * time. It happens once, when memory runs out and no migration helps, or when one needs the
 * memory.
 */
#include "search/migration/migration.h"

enum { SPILL_PART = 8 }; /* of the budget; to free less would gain few states */

bool search_spill(struct search *s, bool is_for_migration) {
  struct worker *w = s->worker;
  const uint64_t bytes =
      budget_used(s->budget, BUDGET_OPEN) + budget_used(s->budget, BUDGET_PARENTS);
  if (s->options->disk.folder == NULL || s->disk.folder != NULL || w->frontier == NULL ||
      w->order->spill == NULL || !(s->store_kind->has & STORE_EXACT) ||
      s->migration.is_running || s->stop ||
      (!is_for_migration && bytes < budget_limit(s->budget) / SPILL_PART))
    return false;
  s->disk = s->options->disk;
  if (!w->order->spill(w->frontier, &s->disk))
    return false;
  if (s->parents.n > 0)
    (void)parents_spill(&s->parents, &s->disk);
  return true;
}
