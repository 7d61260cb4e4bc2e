/* grow.h - grows a Cleary set in place. Private to this folder. */
#ifndef CAIRN_STORE_CLEARY_GROW_H
#define CAIRN_STORE_CLEARY_GROW_H

#include "store/cleary/set.h"

/* Raises the capacity: grows by a fifth, or by a fourteenth if memory is short, or else lets
 * the table fill up to 95 percent. False if memory ran out; then either nothing has changed or
 * entries were lost. */
[[nodiscard]] bool cleary_raise_capacity(struct cleary *);

/* Widens the fields for a and b so that the key fits. Spare bits of a slot are assigned only
 * when a key needs them, since either field may be the next to grow. Fails like the above. */
bool cleary_widen(struct cleary *, struct cleary_key);

/* Redistributes the entries from the layout `old`. The set already has its new layout and
 * memory. Overflow entries for which there is no memory are lost. */
void cleary_spread(struct cleary *, const struct cleary_layout *old);

#endif
