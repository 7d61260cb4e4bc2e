/* claims.h - restricts the claims to the runs of the memory model.
 *
 * The rewritten model has two other kinds of run. In an unfair one, some store never arrives
 * (fairness.h). In the other, a fence, a locked step or a store to a full buffer commits
 * earlier stores. That takes one step instead of several, and so skips states of memory.
 */
#ifndef CAIRN_IR_WEAK_CLAIMS_H
#define CAIRN_IR_WEAK_CLAIMS_H

#include "ir/weak/pass.h"

#include "ts/claim.h"

/* True if some claim may tell several commits in one step from the same commits in steps of
 * their own. */
bool weak_claims_see_commits(const struct weak *);

/* Makes the claims with cycles accept only fair runs, and makes those that see commits stop
 * where weak.was_full or weak.was_forced is set. `phases` is the array of the phases of all
 * watches (fairness.h), or NULL if fairness is not needed. False after an error. */
bool weak_restrict_claims(struct weak *, struct ir_variable *phases);

#endif
