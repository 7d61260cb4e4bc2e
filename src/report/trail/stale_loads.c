/* stale_loads.c - see stale_loads.h. */
#include "report/trail/stale_loads.h"

struct stale_loads stale_loads_open(struct arena *arena, uint32_t n_slots) {
  return (struct stale_loads){.n_slots = n_slots, .of = ARENA_ARRAY(arena, n_slots, uint64_t)};
}

uint32_t stale_loads_add(struct stale_loads *s, uint32_t slot) {
  const uint32_t position = s->n++ % STALE_LOADS;
  const uint64_t bit = UINT64_C(1) << position;
  for (uint32_t i = 0; i < s->n_slots && s->n > STALE_LOADS; i++)
    s->of[i] &= ~bit;
  s->tested &= ~bit;
  s->waiting |= bit;
  s->slot[position] = slot;
  return position;
}

void stale_loads_flow(struct stale_loads *s, const struct ts_flow *flow) {
  uint64_t loads = flow->is_added ? 0 : s->waiting;
  s->waiting &= ~loads;
  for (uint32_t i = 0; i < flow->reads->n; i++)
    loads |= s->of[flow->reads->slot[i]];
  if (flow->target != TS_NONE)
    s->of[flow->target] = loads;
  else if (!flow->is_passive)
    s->tested |= loads;
  if (!flow->is_added)
    s->latest = loads;
}

void stale_loads_delay(struct stale_loads *s, uint32_t slot) {
  s->of[slot] |= s->latest;
}

/* The statement that fails has the latest flow, or none if it ends early. */
enum stale_use stale_loads_use(const struct stale_loads *s, uint32_t position,
                               const struct ts_reads *failing) {
  const uint64_t bit = UINT64_C(1) << position;
  const bool is_last = failing != NULL && ((s->latest | s->waiting) & bit) != 0;
  for (uint32_t i = 0; failing != NULL && i < failing->n; i++)
    if ((s->of[failing->slot[i]] & bit) != 0 ||
        (is_last && failing->slot[i] == s->slot[position]))
      return STALE_FAILED;
  return is_last || (s->tested & bit) != 0 ? STALE_TESTED : STALE_UNUSED;
}
