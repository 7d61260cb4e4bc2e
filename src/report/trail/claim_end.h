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

#endif
