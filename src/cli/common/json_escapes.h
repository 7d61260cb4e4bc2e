/* json_escapes.h - repairs the escapes in other programs' JSON that Jansson would refuse. */
#ifndef CAIRN_CLI_COMMON_JSON_ESCAPES_H
#define CAIRN_CLI_COMMON_JSON_ESCAPES_H

#include <stddef.h>

/* Replaces, in place, the escape of each lone surrogate by that of U+FFFD. Likewise the escape
 * of NUL, unless `keeps_nul`. */
void json_repair_escapes(char *text, size_t length, bool keeps_nul);

#endif
