/* claim.c - decides whether a model error in an atom is an error of the claim. See claim.h.
 *
 * An atom that raises an error is false in the letter. That is harmless if the formula does not
 * read it: short-circuit evaluation then gives the same values whatever that atom is.
 */
#include "ts/claim.h"

uint32_t claim_fault_read(const struct ts *system, const struct claim *claim,
                          const uint8_t *state, uint32_t length, uint64_t letter) {
  const uint64_t read = claim->reads(claim, letter);
  uint32_t fault = TS_NONE;
  for (uint32_t i = 0; i < claim->n_atoms && fault == TS_NONE; i++)
    if (read >> i & 1)
      ts_code(system)->letter(system, state, length, claim->first_atom + i, 1, &fault);
  return fault;
}
