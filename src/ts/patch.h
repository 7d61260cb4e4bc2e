/* patch.h - packs a successor by patching the packed form of its parent.
 *
 * An event changes only a few components, so packing a long row spends most of its time on
 * unchanged words. Instead, the packed parent is scanned once to find the offset of each word.
 * For each successor, only the words of changed components are packed, and the rest is copied.
 * This matters where states are not encoded (codec.h), and saves up to a third of a search.
 */
#ifndef CAIRN_TS_PATCH_H
#define CAIRN_TS_PATCH_H

#include "ts/pack.h"

struct patch; /* one for each worker */

/* True if the rows of this shape are long enough for patching to pay off. */
bool patch_is_long(const struct ts_shape *);
/* True if patching should be used: rows are long, the form is sparse, and the components are in
 * ascending order. */
bool patch_is_useful(const struct pack *, const struct ts_shape *);

/* NULL if the budget is exhausted. */
struct patch *patch_open(const struct pack *, const struct ts_shape *, struct budget *);
void patch_close(struct patch *);
/* The memory that one `struct patch` takes. */
size_t patch_bytes(const struct pack *);

/* Sets the parent for later calls of patch_row(). It is not copied, so it must not move. */
void patch_set_parent(struct patch *, const uint8_t *packed);

/* Gives the same result as pack_row(), for a row that the edge leads to from the parent. */
uint32_t patch_row(const struct patch *, const uint8_t *row, const struct ts_edge *,
                   uint8_t *packed);

#endif
