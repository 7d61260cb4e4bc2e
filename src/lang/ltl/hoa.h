/* hoa.h - reads the Hanoi omega-automata format, version 1.
 *
 * Supported are all acceptance conditions, on states or edges; state, edge and implicit labels;
 * aliases; and any number of initial states. Alternation and conditions with too many
 * alternatives (acceptance.h) are errors. No declared property is relied on.
 */
#ifndef CAIRN_LANG_LTL_HOA_H
#define CAIRN_LANG_LTL_HOA_H

#include "lang/ltl/buchi.h"
#include "lang/ltl/syntax.h"

struct hoa {
  struct buchi *buchi;
  const char *name;       /* from the header; "" if there is none */
  bool stutter_invariant; /* false also if that cannot be decided */
  bool declares_invariance;
  uint32_t n_atoms;
  const char *atom[LTL_ATOMS];
  struct span position[LTL_ATOMS];
  struct hoa *next; /* the next automaton in the file, or NULL */
};

#define HOA_STATES 1000000u

/* Returns the list of all automata in the text, or NULL after reporting one error. */
struct hoa *hoa_read(struct arena *, struct diag *, const struct source *);

#endif
