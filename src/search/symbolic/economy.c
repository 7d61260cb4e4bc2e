/* economy.c - see economy.h. */
#include "search/symbolic/economy.h"

#include "search/symbolic/saving.h"

static bool free_extras(struct race *r, const struct racer *own) {
  bool has_freed = false;
  atomic_store(&r->is_frugal, true);
  for (struct racer *x = r->racer; x < r->racer + RACERS; x++) {
    if (x->space == NULL || (x != own && x->step == STEP_RUNNING))
      continue;
    has_freed |= x->space->d.is_key != NULL;
    dd_drop_signatures(&x->space->d);
    has_freed |= saving_can_renew(x) && saving_discard(x);
  }
  return has_freed;
}

void economy_update(struct race *r, const struct racer *own) {
  if (atomic_load(&r->is_frugal) || !budget_has_plenty(r->budget, 0))
    free_extras(r, own);
}

bool economy_relieve(struct racer *own) {
  struct race *r = own->race;
  if (free_extras(r, own) || saving_discard(own))
    return true;
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS && !racer_is_coarse(own); x++)
    if (x->step == STEP_NONE && saving_discard(x))
      return true;
  return false;
}
