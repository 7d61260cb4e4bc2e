/* forms.h - the quantifiers and definitions from which expressions were unrolled.
 *
 * They have no effect on the model's meaning. Reports use them to show the author's text, and
 * the values for which a quantifier holds or fails. Read ir.h first.
 */
#ifndef CAIRN_IR_FORMS_H
#define CAIRN_IR_FORMS_H

#include "base/pair_map.h"

struct ir_expr;

enum ir_form_kind {
  IR_FORALL,
  IR_EXISTS,
  IR_COUNT_OF,
  IR_SUM,
  IR_LEAST,
  IR_GREATEST,
  IR_LET, /* the call of a definition */
  IR_COPY /* the condition or summand of a quantifier for one choice of values */
};

struct ir_form {
  enum ir_form_kind kind;
  const char *text; /* as written; of a COPY: its values, "a = 1, b = 2" */
  const struct ir_expr *value;
  const struct ir_form *inner; /* the next form that `value` stands for, or NULL */
  struct {
    const struct ir_form **at;
    uint32_t n, capacity;
  } copies; /* of a quantifier, in the order of evaluation */
};

/* The outermost form of each expression that has one. */
struct ir_forms {
  struct pair_map index;
  const struct ir_form **at;
  uint32_t n, capacity;
};

/* NULL if there is none. */
static inline const struct ir_form *ir_form_of(const struct ir_forms *forms,
                                               const struct ir_expr *e) {
  const uint32_t i = pair_map_find(&forms->index, (uintptr_t)e, 0);
  return i == PAIR_MAP_NONE ? NULL : forms->at[i];
}

#endif
