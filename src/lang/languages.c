/* languages.c - the list of the input languages in which models can be written.
 *
 * It is separate from lang.c, so that another program can link its own list.
 */
#include "lang/lang.h"

extern const struct language language_c, language_dve, language_promela, language_pnml;

const struct language *const languages[] = {&language_dve, &language_promela, &language_pnml,
                                            &language_c, NULL};
