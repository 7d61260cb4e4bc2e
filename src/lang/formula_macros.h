/* formula_macros.h - the macros in a formula of the command line. */
#ifndef CAIRN_LANG_FORMULA_MACROS_H
#define CAIRN_LANG_FORMULA_MACROS_H

#include "lang/lang.h"

/* The formula with its macros expanded, if one of them is more than a proposition; otherwise
 * NULL. */
const struct source *formula_expand(const struct language *, struct ir_model *,
                                    const struct source *);

#endif
