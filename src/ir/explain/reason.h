/* reason.h - describes, in terms of the model's text, the values that an expression reads in a
 * state, and why evaluating it fails. Private to this folder. */
#ifndef CAIRN_IR_EXPLAIN_REASON_H
#define CAIRN_IR_EXPLAIN_REASON_H

#include "ir/explain/deciding.h"

/* Lists each variable of the expression once, with `verb` before its value: "x is 1, applied[2]
 * is 0". Array elements and channels have their own names. If only some parts of a condition
 * decide its result, the list names them, and has their values only. Returns "" if there are
 * none. */
const char *reason_values(struct arena *, const struct evaluation *, const struct ir_expr *,
                          const char *verb);
/* The name that such a list gives to a variable or a similar term. */
const char *reason_name(struct arena *, const struct evaluation *, const struct ir_expr *);

/* Formats a value of the expression, using the name of a channel or a symbolic constant if its
 * type has one. */
const char *reason_value(struct arena *, const struct evaluation *, const struct ir_expr *,
                         int32_t value);

/* The text of an expression as the user wrote it, on one line. */
const char *reason_text(struct arena *, const struct evaluation *, const struct ir_expr *);

/* "x < y is false (in SAFE)". */
const char *reason_part(struct arena *, const struct evaluation *,
                        const struct deciding_part *);
/* True for the call of a `let`, whose list of values begins with its result. */
bool reason_is_call(const struct evaluation *, const struct ir_expr *);

/* Describes the value: "x + 10 is 260 (x = 250)". NULL if it is unknown. */
const char *reason_number(struct arena *, const struct evaluation *, const struct ir_expr *);
/* Likewise for an expression that should denote a channel, but does not. */
const char *reason_no_channel(struct arena *, const struct evaluation *,
                              const struct ir_expr *);

/* Explains why evaluating the expression fails: "the index i is 5". NULL if it does not fail,
 * or if the source text already shows why. */
const char *reason_failure(struct arena *, const struct evaluation *, const struct ir_expr *);

#endif
