/* gate.h - the one function that turns evidence into a verdict.
 *
 * Whatever produces a result states what it has established. Evidence that is left out makes
 * the verdict inconclusive, so no decisive verdict is a default.
 */
#ifndef CAIRN_SEARCH_GATE_H
#define CAIRN_SEARCH_GATE_H

#include "search/search.h"

enum gate_evidence {
  GATE_COMPLETE = 1, /* every reachable state was tested, or a proof covers them */
  GATE_EXACT = 2,    /* no method may have confused two states */
  GATE_AUDITED = 4,  /* the audits that were due have had their turn, and none has failed */
  GATE_ERROR = 8,    /* one was seen, confirmed or not */
  /* Its trail is a run of the unreduced model with the claim, unless --no-parents, a lack of
   * memory or a full journal of embedded C has left an explicit search without one. */
  GATE_REPLAYED = 16,
  GATE_DOUBTED = 32, /* there is a reason not to take the result at face value */
  GATE_PROOF = GATE_COMPLETE | GATE_EXACT | GATE_AUDITED
};

static inline enum search_verdict gate_verdict(unsigned evidence) {
  if (evidence & GATE_DOUBTED)
    return SEARCH_INCONCLUSIVE;
  if (evidence & GATE_ERROR)
    return evidence & GATE_REPLAYED ? SEARCH_VIOLATED : SEARCH_INCONCLUSIVE;
  return (evidence & GATE_PROOF) == GATE_PROOF ? SEARCH_VERIFIED : SEARCH_INCONCLUSIVE;
}

#endif
