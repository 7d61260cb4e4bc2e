/* spin_text.h - prints the expression of an assertion as Spin does, for scripts that tell from
 * this text which assertion has failed. */
#ifndef CAIRN_LANG_PROMELA_PARSE_SPIN_TEXT_H
#define CAIRN_LANG_PROMELA_PARSE_SPIN_TEXT_H

#include "lang/promela/parse/ast.h"

/* As Spin's verifier prints it, or else its simulator. The expression must be resolved. */
const char *promela_spin_text(struct arena *, const struct promela_expr *, bool is_verifier);

#endif
