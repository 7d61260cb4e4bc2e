/* settle.h - the placement of entries in a Cleary set. Private to this folder. */
#ifndef CAIRN_STORE_CLEARY_SETTLE_H
#define CAIRN_STORE_CLEARY_SETTLE_H

#include "store/cleary/set.h"

/* Puts a new entry into a bucket. False if no slot was found. Other entries may move in either
 * case. */
bool cleary_insert_entry(struct cleary *, const struct cleary_entry *);

/* Frees a slot of bucket p, and moves later entries back to restore the invariants. */
void cleary_free_slot(struct cleary *, uint64_t p, uint32_t hole);

/* Gives the overflow list a capacity of at least n. False if memory ran out. */
[[nodiscard]] bool cleary_reserve_overflow(struct cleary *, uint64_t n);

/* Appends an entry to the overflow list. If memory runs out, which can only happen while
 * growing, the entry is lost. All later insertions then fail, so the lost state is never
 * reported as new. */
void cleary_add_overflow(struct cleary *, const struct cleary_entry *);

/* Moves overflow entries into the table where that has become possible. */
void cleary_retry_overflow(struct cleary *);

#endif
