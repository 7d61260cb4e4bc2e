/* mutate.h - lists the mutations of a Promela model (lang/mutation.h). */
#ifndef CAIRN_LANG_PROMELA_MUTATE_H
#define CAIRN_LANG_PROMELA_MUTATE_H

#include "lang/mutation.h"
#include "lang/promela/parse/parser.h"

/* Makes the parser keep what promela_mutate() needs. Call it before parsing. */
void promela_mutate_prepare(struct promela_parser *);
/* Call it after parsing. `later` holds the expanded properties of the command line, and the
 * conditions of the preprocessor. */
void promela_mutate(const struct promela_parser *, const struct promela_tokens *later,
                    struct mutations *);

#endif
