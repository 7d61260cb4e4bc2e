/* translate.h - translates an LTL formula to a Büchi automaton for the words that satisfy
 * it. */
#ifndef CAIRN_LANG_LTL_TRANSLATE_H
#define CAIRN_LANG_LTL_TRANSLATE_H

#include "lang/ltl/buchi.h"
#include "lang/ltl/syntax.h"

/* Optimisations that tests can switch off. None changes the language. */
enum translate_step {
  TRANSLATE_REWRITE = 1,   /* simplify the formula */
  TRANSLATE_SUSPEND = 2,   /* suspend alternating subformulas (generalised.c) */
  TRANSLATE_CLEAN = 4,     /* drop useless states, edges and marks */
  TRANSLATE_FORWARD = 8,   /* forward simulation */
  TRANSLATE_BACKWARD = 16, /* backward simulation */
  TRANSLATE_REDIRECT = 32, /* redirect edges to states with the same language */
  TRANSLATE_ALL = 63
};

enum translate_acceptance {
  TRANSLATE_GENERALISED, /* any number of marks, on edges */
  TRANSLATE_EDGES,       /* at most one mark, on edges */
  TRANSLATE_STATES       /* at most one mark, on states */
};

struct translate_options {
  bool negated; /* translate the negation of the formula */
  unsigned steps;
  enum translate_acceptance acceptance;
};

/* Returns an automaton in the arena, or NULL with a reason in *why if it would be too large. */
struct buchi *translate(struct arena *, const struct ltl_node *,
                        const struct translate_options *, const char **why);

/* Applies the reductions and the acceptance conversion to an existing automaton. */
struct buchi *translate_reduce(const struct buchi *, const struct translate_options *);

#endif
