/* idle_code.h - finds an entry's code among the tokens that no mutation covers, whatever its
 * lines look like. */
#ifndef CAIRN_CLI_MUTATE_IDLE_CODE_H
#define CAIRN_CLI_MUTATE_IDLE_CODE_H

#include "cli/mutate/entry.h"

/* The tokens of a file, in the campaign's arena. */
const struct idle_code *idle_code_open(const struct campaign *, const struct source *);
/* The next line, from 1, on which the code begins as a whole statement or operand; or 0. The
 * cursor starts at 0. */
uint32_t idle_code_next(const struct idle_code *, const struct baseline_entry *,
                        bool in_own_scope, uint32_t *cursor);

#endif
