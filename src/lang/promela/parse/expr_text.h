/* expr_text.h - prints an expression from its tree, for one that has no text of its own because
 * it is part of a macro. */
#ifndef CAIRN_LANG_PROMELA_PARSE_EXPR_TEXT_H
#define CAIRN_LANG_PROMELA_PARSE_EXPR_TEXT_H

#include "lang/promela/parse/ast.h"

/* The expression must be resolved, and have no temporal operator. */
const char *promela_expr_text(struct arena *, const struct promela_expr *);

#endif
