/* unused.h - warns of -D definitions that a model in C never uses. */
#ifndef CAIRN_LANG_C_UNUSED_H
#define CAIRN_LANG_C_UNUSED_H

#include "base/diag.h"

/* Warns if the text never uses the name in `define` ("NAME=VALUE"), and suggests a similar
 * one. */
void c_warn_of_unused(struct arena *, struct diag *, const struct source *, const char *define);

#endif
