/* old_trail.c - see old_trail.h.
 *
 * Formats 1 and 2 hash a Promela model without the files that it includes. Format 1 hashes the
 * flag of --spin only if it is set. The computation is part of the formats, so it shares no
 * code with the current hash.
 */
#include "driver/load/old_trail.h"

#include <string.h>
#include <xxhash.h>

/* Computes the old hash with this value of --claim (NULL: none), and compares it with the
 * trail's. */
static bool matches(const struct trailfile *trail, const struct loaded *l, const char *claim) {
  const struct language_options *o = &l->how;
  const uint8_t flags[3] = {o->sends_may_lose, o->end_needs_empty, o->as_spin};
  uint64_t hash = XXH3_64bits(l->source->text, l->source->length);
  for (uint32_t i = 0; i < o->n_defines; i++)
    hash = XXH3_64bits_withSeed(o->define[i], strlen(o->define[i]) + 1, hash);
  if (claim != NULL)
    hash = XXH3_64bits_withSeed(claim, strlen(claim), hash);
  hash = XXH3_64bits_withSeed(flags, trail->format == 1 && !o->as_spin ? 2 : 3, hash);
  for (uint32_t i = 0; i < trail->n_invariants; i++)
    hash = XXH3_64bits_withSeed(trail->invariant[i], strlen(trail->invariant[i]), hash);
  return hash == trail->model_hash;
}

bool old_trail_matches(const struct trailfile *trail, const struct loaded *l) {
  if (trail->format > 2 || !(l->language->supports & LANGUAGE_SPIN))
    return false;
  if (l->how.n_claims > 0)
    return matches(trail, l, l->how.claim[0]);
  /* Format 1 hashes the value of --claim without recording it. */
  for (uint32_t i = 0; i < l->model->claims.n; i++)
    if (matches(trail, l, l->model->claims.at[i].name))
      return true;
  return matches(trail, l, NULL) || matches(trail, l, "none");
}

struct legacy old_trail_legacy(const struct trailfile *trail) {
  return (struct legacy){.unrevised = trail->merging == TS_MERGE_LEGACY ? IR_REVISION_1 : 0,
                         .keeps_selects = !trail->merges_selects};
}

bool old_trail_loosen(const struct trailfile *trail, struct loaded *l) {
  const struct ir_model *m = l->model;
  struct legacy *old = &l->how.legacy;
  if (m == NULL)
    return false;
  if (m->has_narrowed)
    old->keeps_slots = true;
  else if (m->may_stall && !old->overlooks_stalls)
    old->overlooks_stalls = true;
  else if (m->uses_priority && trail->merges && !old->keeps_priorities)
    old->keeps_priorities = true;
  else if (m->uses_priority && !old->is_basic)
    old->is_basic = true;
  else if (trail->merges && !old->overlooks_accesses)
    old->overlooks_accesses = true;
  else if (trail->format == 1 && m->has_instances && old->live_bound != IR_LIVE_UNBOUNDED)
    old->live_bound++;
  else if (m->embedded != NULL && !old->separates_c)
    old->separates_c = true;
  else
    return false;
  return true;
}
