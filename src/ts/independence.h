/* independence.h - which actions commute, so that only one of their orders needs exploring.
 *
 * The relation is symmetric and irreflexive, and has the diamond property of Bosnacki, Elkind,
 * Genest and Peled, "On commutativity based edge lean search", section 2: if a followed by b
 * leads from one state to another, then so does b followed by a.
 *
 * It is derived from the shape's read and write sets: two actions are independent if neither
 * writes what the other reads or writes. The second action then reads the same values whether
 * or not the first was fired, so it is equally enabled, and has the same effect and the same
 * faults. The sets cover whole events, including atomic sequences and both sides of a
 * rendezvous.
 *
 * An action's bitmap is computed on demand, since most actions of a large model may never fire.
 * If a shape has no read and write sets, no actions are independent.
 */
#ifndef CAIRN_TS_INDEPENDENCE_H
#define CAIRN_TS_INDEPENDENCE_H

#include "ts/ts.h"

#include "base/budget.h"

struct independence;

/* `rank` gives each action's position in a total order; if it is NULL, actions are ordered by
 * number. The shape and the ranks must outlive the result. NULL if the budget is exhausted. */
struct independence *independence_open(const struct ts_shape *, const uint32_t *rank,
                                       struct budget *);
void independence_close(struct independence *); /* accepts NULL */

/* A bitmap of the actions that are independent of `action`. It stays valid until 63 other
 * actions have been looked up. NULL if the budget is exhausted; treat that as the empty set. */
const uint64_t *independence_of(struct independence *, uint32_t action);
/* Like independence_of(), but only the actions of lower rank. They need not be fired directly
 * after `action`. */
const uint64_t *independence_before(struct independence *, uint32_t action);

#endif
