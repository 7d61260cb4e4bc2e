/* shell_quote.h - quoting words for a shell, and for the suites of `cairn bench`. */
#ifndef CAIRN_OPTIONS_SHELL_QUOTE_H
#define CAIRN_OPTIONS_SHELL_QUOTE_H

#include "base/arena.h"

/* The word, quoted if it is empty or has anything but letters, digits and ./_-+=:,@%. */
const char *shell_quote(struct arena *, const char *word);

#endif
