/* claim.h - converts formulas and Büchi automata to claims for the search (ts/claim.h). */
#ifndef CAIRN_LANG_LTL_CLAIM_H
#define CAIRN_LANG_LTL_CLAIM_H

#include "ir/ir.h"
#include "lang/ltl/buchi.h"
#include "lang/ltl/syntax.h"

/* If the automaton is terminal and the claim has no pairs, its accepting states become error
 * states and no cycle search is needed. If it is weak, all edges inside accepting components
 * get the one mark. The claim lives in the arena. */

/* Makes the claim that accepts the violations of a formula. The caller has set the claim's
 * name, description and atoms. Returns false with a reason in *why if the automaton would be
 * too large. */
bool ltl_claim_make(struct arena *, const struct ltl_node *, struct claim *claim,
                    const char **why);

/* Makes the claim stand for a formula that could not be translated, for this reason. */
void ltl_claim_too_large(struct arena *, struct claim *claim, const char *why);

/* Makes the claim of an existing automaton, which is reduced first. */
void ltl_claim_from_buchi(const struct buchi *, struct claim *claim);

const struct claim_cube *ltl_claim_cubes(struct arena *, struct label);

#endif
