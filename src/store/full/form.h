/* form.h - decides whether the store `full` packs its states or encodes them.
 *
 * A packed state has the bits of its types (ts/pack.h), and an encoded one only those that have
 * been seen to vary (ts/codec.h). A store with a codec packs its first states, learns from
 * them, and then encodes. It returns to packing, for good, if the encoding outgrows the packed
 * form, which can omit the zeros of a single state. Stored states keep their form.
 */
#ifndef CAIRN_STORE_FULL_FORM_H
#define CAIRN_STORE_FULL_FORM_H

#include "store/full/layout.h"

enum { FULL_FIRST_REVIEW = 2 * CODEC_SAMPLE };

/* Writes a stored state to a row, and returns its length. */
uint32_t full_restore(const struct store *s, uint64_t id, uint8_t *row);

/* Whether a stored state equals one that is in the other form: packed if it is encoded, and
 * encoded if it is packed. */
bool full_same_across(struct full_worker *worker, uint64_t id, struct codec_state sought);

/* Decides in which form to store the next states. `is_offered`: they arrive encoded. */
void full_review(struct full_worker *worker, bool is_offered);

/* Extends the codec, so that it covers this row. If that is impossible, returns false, and the
 * store goes on without it. */
bool full_cover(struct full_worker *worker, const uint8_t *row, uint32_t length);

#endif
