/* representative.h - chooses one state among the renamings of a state (symmetry.h), and repeats
 * the renaming that led there. */
#ifndef CAIRN_TS_REPRESENTATIVE_H
#define CAIRN_TS_REPRESENTATIVE_H

#include "ts/symmetry_keys.h"

/* Replaces a state by its representative, and returns the components that may have changed.
 * The origin may be NULL, and does not change the result.
 * `claim_state` is NULL, or the part that goes with the state in a product, and is renamed too.
 * `who` is NULL, or has an entry for each member, which moves as that member does. */
uint64_t symmetry_represent(const struct ts_group *, const struct ts_origin *, uint8_t *state,
                            uint32_t length, uint32_t *claim_state, uint8_t *who);
/* Sets `who` to the identity. */
void symmetry_identity(const struct ts_group *, uint8_t *who);
/* Renames a state so that member who[i] comes to place i. `who` must be a result of
 * symmetry_represent(). */
void symmetry_arrange(const struct ts_group *, uint8_t *state, uint32_t length,
                      const uint8_t *who);
/* Replaces n parts by their images under that renaming. */
void symmetry_arrange_parts(const struct ts_group *, uint32_t *part, uint32_t n,
                            const uint8_t *who);

#endif
