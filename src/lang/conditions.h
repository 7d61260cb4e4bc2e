/* conditions.h - the conditions of a property that should hold in some reachable state.
 *
 * If one of them never does, the property passes vacuously. Each becomes a claim for
 * `[] !condition`, which driver/examine/ tests in a search of its own. The fairness premises of
 * a formula become one claim with pairs, which some run should meet. The rules are in
 * docs/tasks/liveness.md.
 *
 * The same searches explain --reachable (goal_parts.h) and answer --values, with conditions of
 * their own.
 */
#ifndef CAIRN_LANG_CONDITIONS_H
#define CAIRN_LANG_CONDITIONS_H

#include "lang/lang.h"

/* Appends a claim for each condition of `claim`, over the same atoms. `subject` becomes their
 * claim_condition.subject. */
void conditions_add(struct arena *, const struct claim *claim, uint32_t subject,
                    struct language_claims *out);
/* Likewise for the assertions of a DVE model, whose condition is that the process is in the
 * assertion's state. Adds the atoms to the model. */
void conditions_add_assertions(struct ir_model *, struct language_claims *out);

/* Reads an expression by the rules for claims, which may differ from those for invariants. NULL
 * after errors. */
struct ir_expr *conditions_read(const struct language *, struct ir_model *, struct diag *,
                                const struct source *);

/* The values of an expression that get a condition each. */
struct conditions_window {
  int32_t low;
  uint32_t n;
  bool has_outside; /* the expression may have others */
};
struct conditions_window conditions_window(const struct ir_expr *);
/* Adds the expression as a measure, and appends a claim for each value of its window. If it may
 * have others, two more follow: the condition that it has, and `e != e`, which stays open and
 * so keeps the expression visible. False after errors. */
bool conditions_add_values(const struct language *, struct ir_model *, struct diag *,
                           const char *text, uint32_t subject, struct language_claims *out);

/* Appends a claim without a finding, which stands for conditions that cannot be tested. */
void conditions_add_unknown(struct arena *, uint32_t subject, struct language_claims *out);
/* An invariant as a formula: `and`, `or`, `not` and `imply` become symbols. */
const struct source *conditions_source(struct arena *, const char *invariant);

/* False for a formula whose outermost operator is neither [] nor <>. */
bool conditions_cover_all_states(const struct claim *);
/* True if conditions_add() may add a claim. */
bool conditions_exist(struct arena *, const struct claim *);
/* Likewise for the text of an invariant. */
bool conditions_exist_in(struct arena *, const char *invariant);

#endif
