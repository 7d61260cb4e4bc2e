/* fairness.h - the marks with which a model states its fairness. Each becomes a condition
 * (ts/fairness.h) of every instance that has one of its edges. Read ir.h first. */
#ifndef CAIRN_IR_FAIRNESS_H
#define CAIRN_IR_FAIRNESS_H

#include "base/source.h"

enum ir_fairness_kind { IR_UNFAIR, IR_WEAKLY_FAIR, IR_STRONGLY_FAIR };

/* The mark of a template, or of some options for one choice of values. */
struct ir_fairness {
  enum ir_fairness_kind kind;
  struct span span;
  const char *values; /* as in struct ts_fair_condition */
  const char *action; /* likewise */
  uint32_t index;     /* among the marks of the template's options */
};

/* The marks of the options that a step opens, from the innermost outwards. */
struct ir_marked {
  const struct ir_fairness *mark;
  const struct ir_marked *outer;
};

#endif
