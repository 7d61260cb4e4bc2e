/* invariants.c - chooses the invariants of a run, and tests them. See invariants.h. */
#include "cli/runs/invariants.h"

#include "driver/load/claim_names.h"

#include "base/exit_status.h"
#include "ts/product/invariant.h"

/* True if the claim is violated exactly where invariant_wait() finds no edge. */
static bool is_invariant(const struct ts_shape *shape, const struct claim *claim) {
  return !claim->is_of_steps && invariant_is(shape, claim) && invariant_is_complete(claim);
}

static bool refuse(struct loaded *l, const char *claim) {
  return loaded_fail(l, EXIT_INVALID,
                     "%.300s cannot be checked along a log, since it is no formula [] p with a "
                     "condition p on one state; check it on the model with cairn check",
                     claim);
}

bool invariants_choose(struct invariants *all, struct loaded *l) {
  const struct ts_shape *shape = l->ts->shape;
  const struct ts_notes *notes = ts_notes(shape);
  const char *unknown = claim_names_unknown(l->arena, shape, l->config.properties.claims);
  if (unknown != NULL)
    return loaded_fail(l, EXIT_INVALID, "%s", unknown);
  for (uint32_t i = 0; i < shape->n_claims; i++) {
    const struct claim *claim = &shape->claim[i];
    if (!claim->is_requested && !claim_names_given(l->config.properties.claims, claim))
      *ARENA_PUSH(l->arena, &all->unchecked) = claim->name;
    else if (is_invariant(shape, claim))
      *ARENA_PUSH(l->arena, &all->claims) = i;
    else
      return refuse(l, claim->description);
  }
  for (uint32_t i = 0; i < shape->n_unchecked; i++) {
    if (shape->unchecked[i].kind != TS_UNCHECKED_CLAIM)
      continue;
    if (l->o->value[OPTION_CLAIM].given) /* the others were not loaded */
      return refuse(l, shape->unchecked[i].text);
    *ARENA_PUSH(l->arena, &all->unchecked) = shape->unchecked[i].text;
  }
  for (uint32_t i = 0; i < notes->n_unselected; i++)
    *ARENA_PUSH(l->arena, &all->unchecked) = notes->unselected[i];
  return true;
}

struct invariant_failure invariants_test(const struct invariants *all, const struct ts *ts,
                                         const uint8_t *state, uint32_t length) {
  const struct ts_shape *shape = ts->shape;
  uint32_t fault = TS_NONE;
  const uint32_t violated = all->n_texts == 0
                                ? shape->n_properties
                                : ts_code(ts)->violated(ts, state, length, 0, &fault);
  if (violated < shape->n_properties)
    return (struct invariant_failure){.kind = "the invariant ",
                                      .text = shape->property[violated].text};
  for (uint32_t i = 0; i < all->claims.n; i++) {
    const struct claim *claim = &shape->claim[all->claims.at[i]];
    if (invariant_wait(ts, claim, state, length) == TS_NONE)
      return (struct invariant_failure){.kind = "", .text = claim->description};
  }
  return (struct invariant_failure){0};
}
