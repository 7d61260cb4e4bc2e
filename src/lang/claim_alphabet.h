/* claim_alphabet.h - the combinations of truth values that a claim's atoms can have. */
#ifndef CAIRN_LANG_CLAIM_ALPHABET_H
#define CAIRN_LANG_CLAIM_ALPHABET_H

#include "lang/ltl/profiles.h"

#include "ir/ir.h"

/* True if the expressions have the same syntax tree. Either may be NULL. */
bool claim_same_expr(const struct ir_expr *, const struct ir_expr *);

/* Lists, in the arena, all letters of n atoms that can occur, and perhaps more. False if there
 * are too many. `guarded` is that of the claim (ts/claim.h). */
bool claim_alphabet(struct arena *, const struct ir_property *atom, uint32_t n,
                    uint64_t guarded, struct alphabet *);

#endif
