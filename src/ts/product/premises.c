/* premises.c - see premises.h. */
#include "ts/product/premises.h"

#include "ts/product/claim_steps.h"

#include "base/hash_chain.h"

void premises_read(const struct ts *product, const uint8_t *state, uint32_t length,
                   uint64_t *triggered, uint64_t *met) {
  const struct claim *claim = product->shape->product_of;
  for (uint32_t i = 0; i < claim->n_pairs; i++) {
    uint32_t fault; /* the state then has no successor, and is on no cycle */
    const struct claim *premise = &claim->premise[i];
    const uint64_t letter = claim_letter(product, premise, state, length, &fault);
    if (product_edge_enabled(&premise->edge[CLAIM_TRIGGER], letter))
      bits_set(triggered, i);
    if (product_edge_enabled(&premise->edge[CLAIM_RESPONSE], letter))
      bits_set(met, i);
  }
}

bool premises_are_met(const struct premise_tally *tally) {
  for (uint32_t i = 0; i < BITS_WORDS(CLAIM_PREMISES); i++)
    if ((tally->triggered[i] & ~tally->met[i]) != 0)
      return false;
  return true;
}

uint32_t premises_fault(const struct ts *system, const struct claim *claim,
                        const uint8_t *state, uint32_t length) {
  uint32_t fault = TS_NONE;
  for (uint32_t i = 0; i < claim->n_pairs && fault == TS_NONE; i++)
    claim_letter(system, &claim->premise[i], state, length, &fault);
  return fault;
}

uint64_t premises_hash_letters(const struct ts *system, const struct claim *claim,
                               const uint8_t *state, uint32_t length, uint32_t *fault) {
  uint64_t hash = claim_letter(system, claim, state, length, fault);
  for (uint32_t i = 0; i < claim->n_pairs; i++) {
    uint32_t own;
    hash = hash_chain(hash, claim_letter(system, &claim->premise[i], state, length, &own));
    *fault = *fault != TS_NONE ? *fault : own;
  }
  return hash;
}

struct claim premises_alone(const struct claim *claim) {
  static const struct claim_cube always = {0, 0};
  static const struct claim_edge loop = {.marks = 1, .cube = &always, .n_cubes = 1};
  static const uint32_t first[] = {0, 1};
  return (struct claim){.name = claim->name,
                        .description = claim->description,
                        .position = claim->position,
                        .n_states = 1,
                        .n_marks = 1,
                        .edge = &loop,
                        .first = first,
                        .first_atom = claim->premise[0].first_atom,
                        .stutter_invariant = true,
                        .has_cycles = true,
                        .premise = claim->premise,
                        .n_premises = claim->n_premises,
                        .n_pairs = claim->n_premises};
}
