/* comparisons.h - messages on comparisons that do not test what they seem to, for any language
 * with the operators of C. */
#ifndef CAIRN_LANG_COMPARISONS_H
#define CAIRN_LANG_COMPARISONS_H

#include "base/diag.h"
#include "ir/ir.h"

/* A variable that is compared with a constant. */
struct comparison {
  struct span span;
  enum ir_expr_kind op;
  const char *variable;
  uint32_t bits; /* the width of the variable's type */
  bool is_signed;
  int32_t constant;
  bool is_constant_first;
};

/* True if the variable's type decides the comparison. */
bool comparison_is_constant(const struct comparison *);
void comparison_warn_constant(struct diag *, const struct comparison *);

/* True if the operands of a comparison are written alike, on both sides of its operator. Those
 * that only a macro, an inline or a binder makes equal are not. */
bool comparison_is_reflexive(struct span a, struct span b);
void comparison_warn_reflexive(struct diag *, struct span, enum ir_expr_kind op);

/* Reports a chain such as a <= x <= b, whose last operator is `op`. `conjunction` is the
 * language's operator. */
void comparison_report_chain(struct diag *, bool is_tolerant, struct span, enum ir_expr_kind op,
                             const char *conjunction);

#endif
