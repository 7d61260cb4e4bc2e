/* locals.h - which local variable a name means outside the scopes of its proctype: in a remote
 * reference, and in embedded C. */
#ifndef CAIRN_LANG_PROMELA_PARSE_LOCALS_H
#define CAIRN_LANG_PROMELA_PARSE_LOCALS_H

#include "lang/promela/parse/ast.h"

/* The parameter or variable of the body; or else the first of a block, or else of an inline; or
 * NULL. For a mere message, pass no model, so that no revision is recorded for its trails. */
struct promela_variable *promela_local_named(struct promela_model *,
                                             const struct promela_proctype *, const char *name);

#endif
