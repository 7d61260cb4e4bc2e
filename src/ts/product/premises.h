/* premises.h - evaluates the fairness premises of a claim (ts/claim.h) in states. */
#ifndef CAIRN_TS_PRODUCT_PREMISES_H
#define CAIRN_TS_PRODUCT_PREMISES_H

#include "ts/claim.h"

#include "base/bits.h"

/* The premises whose trigger holds in one of some states, and those whose response does. */
struct premise_tally {
  uint64_t triggered[BITS_WORDS(CLAIM_PREMISES)], met[BITS_WORDS(CLAIM_PREMISES)];
};

/* Adds a state of a product to two sets of its claim's pairs, as in struct premise_tally. */
void premises_read(const struct ts *product, const uint8_t *state, uint32_t length,
                   uint64_t *triggered, uint64_t *met);

/* True if a cycle through the tallied states meets every pair. */
bool premises_are_met(const struct premise_tally *);

/* The first model error that a pair of the claim raises in a state of the system, or TS_NONE.
 */
uint32_t premises_fault(const struct ts *system, const struct claim *, const uint8_t *state,
                        uint32_t length);

/* A hash of the letters of the claim and of its pairs in a state of the system. Sets *fault to
 * the first model error that one of them reads, or to TS_NONE. */
uint64_t premises_hash_letters(const struct ts *system, const struct claim *,
                               const uint8_t *state, uint32_t length, uint32_t *fault);

#endif
