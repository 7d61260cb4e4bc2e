/* mutate_operators.h - the mutations of the comparisons, && and || among the tokens from
 * `first` up to `end`. The caller fills in where they are used. */
#ifndef CAIRN_LANG_PROMELA_MUTATE_OPERATORS_H
#define CAIRN_LANG_PROMELA_MUTATE_OPERATORS_H

#include "lang/mutation.h"
#include "lang/promela/text/token.h"

/* The tokens are expressions, with commas between them. */
void mutate_operators(struct arena *, const struct promela_token *first,
                      const struct promela_token *end, bool is_guard, struct mutations *);
/* The tokens may be anything, so each && and || gives two incidental uses without operands. */
void mutate_operators_in_place(struct arena *, const struct promela_token *first,
                               const struct promela_token *end, struct mutations *);

#endif
