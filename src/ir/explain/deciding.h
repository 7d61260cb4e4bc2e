/* deciding.h - the parts of a condition that decide its result. Private to this folder.
 *
 * Of a false conjunction these are its false operands, and of a false disjunction all of them.
 */
#ifndef CAIRN_IR_EXPLAIN_DECIDING_H
#define CAIRN_IR_EXPLAIN_DECIDING_H

#include "ir/explain/evaluate.h"

struct deciding_macro {
  const char *call;
  const struct deciding_macro *outer;
};

struct deciding_part {
  const struct ir_expr *x; /* no negation, unless it is a term or a form */
  bool result;
  const struct deciding_macro *macro; /* the innermost one around it, or NULL */
};

struct deciding {
  struct deciding_part *at;
  uint32_t n, capacity;
  bool is_whole; /* no operand was left out */
};

/* True for !, &&, || and ->, unless the author has written something else, such as full(c). */
bool deciding_is_connective(const struct ir_expr *);

/* The parts of `x`, which has this result. A connective of which every operand decides is one
 * part; with `splits`, only if it is a macro with many of them. Quantifiers and calls of `let`
 * below `x` are not entered. */
struct deciding deciding_parts(struct arena *, const struct evaluation *,
                               const struct ir_expr *x, bool result, bool splits);

/* " (in OK(2), in SAFE)", without a macro whose call is the part's `text`; or "". */
const char *deciding_place(struct arena *, const struct deciding_part *, const char *text);

#endif
