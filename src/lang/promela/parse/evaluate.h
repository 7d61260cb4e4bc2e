/* evaluate.h - the value of a constant Promela expression. */
#ifndef CAIRN_LANG_PROMELA_PARSE_EVALUATE_H
#define CAIRN_LANG_PROMELA_PARSE_EVALUATE_H

#include "lang/promela/parse/ast_expr.h"

enum { PROMELA_NO_PID = -1 };

/* Evaluates an expression in which _pid is `pid`, unless that is PROMELA_NO_PID. False if that
 * needs anything else of the state, or is a model error. */
bool promela_evaluate(const struct promela_expr *, int32_t pid, int32_t *value);
/* Likewise without a pid, for an expression that its value is to replace. No later check can
 * see an operation in it that wraps, so *misfit gets the first one, unless it has a source. */
bool promela_evaluate_noting(const struct promela_expr *, int32_t *value, struct span *misfit);

#endif
