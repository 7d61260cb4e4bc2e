/* claim_end.h - ends the counterexample to a claim in the state that violates it.
 *
 * A claim reads a state in the step that leaves it. A search therefore meets the claim's error
 * state one step after the state that is to blame, and that step may undo the violation.
 */
#ifndef CAIRN_REPORT_TRAIL_CLAIM_END_H
#define CAIRN_REPORT_TRAIL_CLAIM_END_H

#include "search/search.h"

/* Removes that step from a trail of `ts`. Any other trail stays as it is, also one that has
 * been trimmed. */
void claim_end_trim(const struct ts *ts, struct search_error *, struct budget *);
/* If the claim is violated on the way to an error, or in the state that has it, makes that the
 * error and returns true. If the last event `may_be_merged`, the state after it counts too. An
 * initial state with a model error may be unfinished, and violates nothing. */
bool claim_end_blame(const struct ts *ts, struct search_error *, bool may_be_merged,
                     struct budget *);

#endif
