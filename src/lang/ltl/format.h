/* format.h - prints automata as plain text, for Graphviz, as never claims, or in HOA format. */
#ifndef CAIRN_LANG_LTL_FORMAT_H
#define CAIRN_LANG_LTL_FORMAT_H

#include "lang/ltl/buchi.h"
#include "lang/ltl/kind.h"

#include <stdio.h>

struct format_automaton {
  const struct buchi *buchi;
  const char *formula; /* the text of its formula */
  uint32_t n_atoms;
  const char *const *atom; /* the text of each atom */
  struct kind kind;
  bool stutter_invariant; /* false if unknown */
  bool asserts;           /* a never claim fails an assertion instead of ending, as Spin's do */
};

/* Each function prints the whole automaton. The caller checks the stream for errors. */
void format_text(FILE *, const struct format_automaton *);
void format_dot(FILE *, const struct format_automaton *);
/* The Hanoi omega-automata format, version 1. */
void format_hoa(FILE *, const struct format_automaton *);
/* A Promela never claim. The automaton must have state_marks and at most one mark. */
void format_never(FILE *, const struct format_automaton *);

#endif
