/* goal_parts.h - the parts of a goal `c` or `<> c` of --reachable, as conditions
 * (conditions.h).
 *
 * They are the conjuncts of c once negations are moved inwards: `!(a || b)` has `!a` and `!b`.
 */
#ifndef CAIRN_LANG_GOAL_PARTS_H
#define CAIRN_LANG_GOAL_PARTS_H

#include "lang/lang.h"

/* Appends a claim for each part of each goal. The finding is the part's text. */
void goal_parts_add(const struct language *, struct ir_model *, struct language_claims *out);
/* True if the claim is that of a goal with several parts. */
bool goal_parts_exist(struct arena *, const struct ir_model *, const struct claim *);

#endif
