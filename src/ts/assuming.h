/* assuming.h - a decorator that counts only the predecessors that a summary of observed states
 * allows.
 *
 * It serves models that are not compiled, and so cannot have the summary built into their code.
 * n_predecessors() lists the predecessors and tests each one. The lists themselves are not
 * filtered.
 */
#ifndef CAIRN_TS_ASSUMING_H
#define CAIRN_TS_ASSUMING_H

#include "ts/observed.h"

/* The system must compute predecessors and have states of a fixed length. It and the summary
 * must outlive the result, which only one thread may use. The summary is of what follows the
 * first `prefix` bytes of a state. NULL if the budget is exhausted. */
struct ts *assuming_open(const struct ts *, const struct observed *, uint32_t prefix,
                         struct budget *);
void assuming_close(struct ts *); /* accepts NULL */

#endif
