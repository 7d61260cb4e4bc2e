/* premises.h - makes the claim of a formula without translating its fairness premises.
 *
 * The automaton of n premises such as `[] <> p -> [] <> q` has 3^n states. So they become
 * conditions on the cycle (Streett pairs, see ts/claim.h), and only the rest is translated.
 * src/search/PROOFS.md has the argument.
 */
#ifndef CAIRN_LANG_LTL_PREMISES_H
#define CAIRN_LANG_LTL_PREMISES_H

#include "ir/ir.h"
#include "lang/ltl/syntax.h"

/* Checkpoints store it. */
enum premises_use {
  PREMISES_IGNORED,    /* the whole formula is translated */
  PREMISES_TRANSLATED, /* likewise, but the claim lists them, for reports and for vacuity */
  PREMISES_AS_PAIRS    /* the search enforces them */
};

/* Atoms of a formula, by their numbers in it. */
struct premises_atoms {
  uint32_t *at, n, capacity;
};

/* Like ltl_claim_make(), for a formula with any number of atoms, which must be the last ones of
 * the model. Each premise has its own range of atoms, so that no letter needs more than 64
 * bits. The caller must therefore append a copy of each atom in *copies to those of the model.
 * If the formula has more than LTL_ATOMS atoms, the claim's own range and its `formula` become
 * those of the rest. */
bool premises_make_claim(struct arena *, const struct ltl_node *formula, enum premises_use,
                         struct claim *, struct premises_atoms *copies, const char **why);

/* Sets *whole to a claim whose automaton includes the premises, for listings. False if that
 * is too large. */
bool premises_translate(struct arena *, const struct claim *, struct claim *whole);

#endif
