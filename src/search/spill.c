/* spill.c - see spill.h.
 *
 * The queue is read in order and the links only for a counterexample, so that costs little
 * time. It happens once, when memory runs out and no migration helps, when one needs the
 * memory, or before states are evicted.
 */
#include "search/spill.h"

enum { SPILL_PART = 8 }; /* of the budget; to free less would gain few states */

/* A spilled queue cannot be saved. */
static bool may_spill(const struct search *s) {
  const struct search_options *o = s->options;
  return o->disk.folder != NULL && o->checkpoint.write == NULL && !s->is_partition &&
         (s->store_kind->has & STORE_EXACT) && !search_defers(s);
}

bool search_spill(struct search *s, bool is_any_gain_useful) {
  struct worker *w = s->worker;
  const uint64_t bytes =
      budget_used(s->budget, BUDGET_OPEN) + budget_used(s->budget, BUDGET_PARENTS);
  if (!may_spill(s) || s->has_spilled || s->disk.error != 0 || w->frontier == NULL ||
      w->order->spill == NULL || s->migration.is_running || s->stop ||
      (!is_any_gain_useful && bytes < budget_limit(s->budget) / SPILL_PART))
    return false;
  s->has_spilled = true;
  search_use_disk(s);
  if (s->options->forget.kind == NULL)
    s->disk.cap = 0; /* the memory bounds such a search, and so its files */
  if (!w->order->spill(w->frontier, &s->disk))
    return false;
  if (s->parents.n > 0)
    (void)parents_spill(&s->parents, &s->disk);
  return true;
}
