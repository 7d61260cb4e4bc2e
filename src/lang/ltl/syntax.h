/* syntax.h - the syntax tree of an LTL formula, with source positions.
 *
 * Atoms (atomic propositions) are expressions of the language that embeds the formula. The tree
 * refers to them by number, and the formula keeps their text. A front end that parses formulas
 * with its own grammar builds the tree with ltl_node_make(); all others call ltl_parse()
 * (parse.h).
 */
#ifndef CAIRN_LANG_LTL_SYNTAX_H
#define CAIRN_LANG_LTL_SYNTAX_H

#include "base/diag.h"

/* The operators, their operands, and their spellings in Spin.
 *
 *   TRUE FALSE   -
 *   ATOM         atom    the number of an expression
 *   NOT          a       !
 *   NEXT         a       X   next
 *   EVENTUALLY   a       <>  eventually
 *   ALWAYS       a       []  always
 *   AND OR       a, b    && ||, also written /\ \/
 *   IMPLIES      a, b    ->  implies
 *   EQUIVALENT   a, b    <-> equivalent
 *   UNTIL        a, b    U   until stronguntil
 *   WEAK_UNTIL   a, b    W   weakuntil
 *   RELEASE      a, b    V   release
 */
enum ltl_op {
  LTL_TRUE,
  LTL_FALSE,
  LTL_ATOM,
  LTL_NOT,
  LTL_NEXT,
  LTL_EVENTUALLY,
  LTL_ALWAYS,
  LTL_AND,
  LTL_OR,
  LTL_IMPLIES,
  LTL_EQUIVALENT,
  LTL_UNTIL,
  LTL_WEAK_UNTIL,
  LTL_RELEASE
};

struct ltl_node {
  enum ltl_op op;
  uint32_t atom;   /* only for LTL_ATOM */
  uint32_t height; /* nodes on the longest path to a leaf */
  bool grouped;    /* written in parentheses */
  /* LTL_AS_SPIN: the last of a sequence of Boolean operators that the usual precedence would
   * not group from left to right */
  bool is_regrouped;
  bool is_braced;     /* an atom in braces, which its span includes */
  bool is_joint;      /* it joins the copies that a quantifier has made, and has no text */
  bool is_copy;       /* it lies within such a copy, and shares its span with the others */
  bool is_untestable; /* an atom without a number, which vacuity cannot test in a state */
  const char *values; /* of the root of a copy: "c = 3"; otherwise NULL */
  const struct ltl_node *a, *b;
  struct span span;
  const char *text; /* for reports, if the span does not show it; or NULL */
};

/* The most atoms that can be translated: automaton labels have one bit for each. */
#define LTL_ATOMS 64u

/* The most nested operators, and so the maximum height of a tree. Passes can recurse safely. */
#define LTL_NESTING 1000u
#define LTL_HEIGHT  (LTL_NESTING + 1)
/* The maximum length of a formula. The parser rescans a group once per level of nesting. */
#define LTL_BYTES   65536u

struct ltl_formula {
  const struct ltl_node *root;
  uint32_t n_atoms;
  const char *atom[LTL_ATOMS]; /* the source text of each, on one line */
  struct span position[LTL_ATOMS];
};

/* Allocates a node; absent operands are NULL. The caller enforces LTL_HEIGHT. */
struct ltl_node *ltl_node_make(struct arena *, enum ltl_op, const struct ltl_node *a,
                               const struct ltl_node *b, struct span);

/* True if the formula has a temporal operator. Accepts NULL. */
static inline bool ltl_is_temporal(const struct ltl_node *f) {
  return f != NULL && ((f->op >= LTL_NEXT && f->op <= LTL_ALWAYS) || f->op >= LTL_UNTIL ||
                       ltl_is_temporal(f->a) || ltl_is_temporal(f->b));
}

#endif
