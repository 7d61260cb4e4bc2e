/* varied.h - warns of a macro of --vary whose value cannot matter. */
#ifndef CAIRN_LANG_PROMELA_VARIED_H
#define CAIRN_LANG_PROMELA_VARIED_H

#include "lang/promela/text/token.h"

/* Warns if the files that were read only test whether the macro of `define`, "NAME=VALUE", is
 * defined. */
void varied_warn(struct arena *, struct diag *, const struct source *model,
                 const struct promela_pp_options *, const char *define);

#endif
