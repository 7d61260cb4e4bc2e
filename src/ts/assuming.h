/* assuming.h - a system that counts only those predecessors that observations allow.
 *
 * For models that are not compiled, and so cannot have the observations built in: the
 * predecessors are listed, and tested one by one. Lists stay as they are.
 */
#ifndef CAIRN_TS_ASSUMING_H
#define CAIRN_TS_ASSUMING_H

#include "ts/observed.h"

/* Around a system that goes backward, and whose states are equally long. It and the
 * observations must outlive the result, which serves one thread. NULL if the budget is
 * exhausted. */
struct ts *assuming_open(const struct ts *, const struct observed *, struct budget *);
void assuming_close(struct ts *); /* NULL: nothing happens */

#endif
