/* includers.h - finds the model on disk that includes an open file.
 *
 * It becomes a document, and so the file's root, for as long as the file cannot be read alone.
 */
#ifndef CAIRN_CLI_EDITOR_INCLUDERS_H
#define CAIRN_CLI_EDITOR_INCLUDERS_H

#include "cli/editor/workspace.h"

/* Reads a document, and sets its `includes` and `fails`. */
typedef void includers_parse(const struct workspace *, struct document *);

/* Parses the stale documents, and adds and removes those on disk. */
void includers_update(struct workspace *, includers_parse *);

#endif
