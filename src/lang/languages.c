/* languages.c - the list of the input languages in which models can be written.
 *
 * Each entry is a front end: a constant struct with the language's name, its file extensions
 * and the functions that read a model. DVE is the language of the model checker DiVinE, PNML
 * describes Petri nets, and a model in C supplies its own successor function. A file's language
 * is the first whose extension matches, or else the first that recognises the text.
 *
 * The list is separate from lang.c, which searches it, so that another program can link its
 * own.
 */
#include "lang/lang.h"

extern const struct language language_c, language_dve, language_promela, language_pnml;

const struct language *const languages[] = {&language_dve, &language_promela, &language_pnml,
                                            &language_c, NULL};
