/* defines.h - recognises a misspelt -D, for the languages with a preprocessor. */
#ifndef CAIRN_LANG_DEFINES_H
#define CAIRN_LANG_DEFINES_H

#include <stdint.h>

/* The one of the model's n macros that was meant by `define`, or NULL. That is "NAME" or
 * "NAME=VALUE", with a name that the model never uses. */
const char *defines_intended(const char *define, const char *const *macro, uint32_t n);

#endif
