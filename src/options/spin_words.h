/* spin_words.h - Spin's command line: recognising it, and hints for those who type it
 * elsewhere. */
#ifndef CAIRN_OPTIONS_SPIN_WORDS_H
#define CAIRN_OPTIONS_SPIN_WORDS_H

#include "options/options.h"

/* True if the program was called by the name "spin". */
bool spin_words_is_link(int argc, char **argv);
/* True if the program was called as "spin" or `cairn spin`. The options then hold the unparsed
 * arguments. */
bool spin_words_take(struct options *, int argc, char **argv);
/* A suffix for the message about an unknown option of `cairn check`; "" unless it is Spin's. */
const char *spin_words_hint(const struct options *, const char *word);

#endif
