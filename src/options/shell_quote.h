/* shell_quote.h - words as a shell takes them, and suites of `cairn bench`. */
#ifndef CAIRN_OPTIONS_SHELL_QUOTE_H
#define CAIRN_OPTIONS_SHELL_QUOTE_H

#include "base/arena.h"

/* In quotes if it has anything but letters, digits and ./_-+=:,@%. */
const char *quoted_word(struct arena *, const char *word);

#endif
