/* kind.h - classifies a Büchi automaton by properties that a search can exploit. */
#ifndef CAIRN_LANG_LTL_KIND_H
#define CAIRN_LANG_LTL_KIND_H

#include "lang/ltl/buchi.h"

/* Properties of this automaton. Another one for the same language may have more. */
struct kind {
  bool safety;        /* every infinite run is accepted */
  bool terminal;      /* once an accepting component is reached, every word is accepted */
  bool weak;          /* in each component, all cycles accept or none does */
  bool deterministic; /* no letter leaves a choice */
  bool complete;      /* every state reads every letter */
};

/* The automaton should be clean (clean.h), or properties may be missed. */
struct kind kind_of(const struct buchi *);

/* Lists the properties as "terminal, weak, deterministic", in the arena; "" if there are
 * none. */
const char *kind_words(struct arena *, const struct kind *);

#endif
