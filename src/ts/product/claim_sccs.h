/* claim_sccs.h - the strongly connected components (SCCs) of a claim, classified by their
 * acceptance marks.
 *
 * A cycle of the product is also a cycle of the claim, so it stays within one SCC of the claim.
 * If the edges of that SCC lack a mark, no cycle in it is accepting. If each edge has all
 * marks, every cycle is. Only the remaining SCCs need a nested search (Černá and Pelánek,
 * "Relating hierarchy of temporal properties to model checking", MFCS 2003, section 4).
 */
#ifndef CAIRN_TS_PRODUCT_CLAIM_SCCS_H
#define CAIRN_TS_PRODUCT_CLAIM_SCCS_H

#include "ts/claim.h"

#include "base/arena.h"

enum claim_scc_marks {
  CLAIM_SCC_NONE, /* the edges of the SCC, taken together, lack a mark */
  CLAIM_SCC_ALL,  /* each of its edges has all marks */
  CLAIM_SCC_SOME
};

struct claim_scc {
  uint32_t id;    /* the same for all states of an SCC */
  uint32_t marks; /* enum claim_scc_marks */
};

/* Returns an array by state of the claim, in the arena. NULL if the budget is exhausted. A
 * cycle of representatives may pass through all SCCs that the group exchanges, so these get one
 * id. The group may be NULL. */
const struct claim_scc *claim_sccs(struct arena *, struct budget *, const struct claim *,
                                   const struct ts_group *);

#endif
