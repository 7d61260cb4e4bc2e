/* mistakes.h - warnings and hints about common mistakes in formulas. */
#ifndef CAIRN_LANG_LTL_MISTAKES_H
#define CAIRN_LANG_LTL_MISTAKES_H

#include "base/diag.h"

/* Reports that `[] p -> q` is parsed as `([] p) -> q`, since `[] (p -> q)` is usually meant.
 * `left` is the span of `[] p`, which may also be an operand of && or || on the left side. A p
 * with `<>` is no mistake: `[] <> a -> q` and `[] (a -> <> b) -> q` assume fairness. Nor
 * is `[] ([] p -> <> q)`, a usual form of weak fairness. */
void ltl_report_implication(struct diag *, bool is_tolerant, struct span implication,
                            struct span left);

/* True, after an error, if an invariant has [] or <> where an operand begins. */
bool ltl_refuse_in_invariant(struct diag *, const struct source *);

/* Warns if the text of an atom looks like a formula in another notation, such as GFa or a & b.
 * Without a model, nothing else would reject it. */
void ltl_warn_other_notation(struct diag *, const char *text, struct span);

/* After a syntax error, adds the hint that this word is an operator and cannot be a name. */
void ltl_hint_at_reserved(struct diag *, const char *word, uint32_t length);

/* After a syntax error, adds a hint if the text has an arrow of another notation, such as "=>".
 * False if it has none. */
bool ltl_hint_at_arrows(struct diag *, const struct source *);

/* Likewise if the text uses G or F, or an operator such as `next` as a name. */
void ltl_hint_at_words(struct diag *, const struct source *);

/* Says how to write the leads-to operator of TLA+. */
void ltl_hint_at_leads_to(struct diag *);

/* After a syntax error that begins within "=>", "==>", "-->" or "<=>", says how to write that.
 * False if it is elsewhere. */
bool ltl_hint_at_arrow(struct diag *, struct span error);

/* The error for a unary operator, such as `next`, that may as well be the model's name. */
#define LTL_DECLARED "the model declares '%s', but a formula cannot use that name"

/* The error for `X(n) >= n`, and its hint. It means `X (n >= n)`, which holds in any model. */
#define LTL_NO_NEXT_VALUE                                                                      \
  "this operator applies to the whole comparison, and gives no next value"
void ltl_hint_at_old(struct diag *);

/* The error for "and" beside "or" in a condition about a DVE model, and its hint. */
#define LTL_MIXED "this mixes 'and' with 'or', which DVE and formulas group differently"
void ltl_hint_at_grouping(struct diag *);

#endif
