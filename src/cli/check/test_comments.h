/* test_comments.h - the checks that a model lists in its comments, for `cairn test`. */
#ifndef CAIRN_CLI_CHECK_TEST_COMMENTS_H
#define CAIRN_CLI_CHECK_TEST_COMMENTS_H

#include "cli/check/child.h"

/* Appends a check for each line, or for each size of a line with --vary. `command` has the
 * options of `cairn test`, which apply unless the line has its own. A line with a mistake
 * becomes a check whose options have a `problem`. Returns why the file cannot be read, or NULL.
 */
const char *test_comments_read(struct arena *, const struct options *command, const char *path,
                               struct children *);

#endif
