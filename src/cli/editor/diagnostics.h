/* diagnostics.h - the messages of the front end about the open documents, for the editor. */
#ifndef CAIRN_CLI_EDITOR_DIAGNOSTICS_H
#define CAIRN_CLI_EDITOR_DIAGNOSTICS_H

#include "cli/editor/workspace.h"

enum editor_severity { EDITOR_ERROR = 1, EDITOR_WARNING, EDITOR_INFORMATION, EDITOR_HINT };

/* Adds a diagnostic to the array of its URI in `table`, and returns it. Takes over the values.
 */
json_t *editor_add_diagnostic(json_t *table, json_t *uri, json_t *range, enum editor_severity,
                              json_t *message);

/* Parses the stale documents, and publishes all diagnostics and findings that have changed. */
void editor_publish(struct workspace *);

#endif
