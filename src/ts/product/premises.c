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
