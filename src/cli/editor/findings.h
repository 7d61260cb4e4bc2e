/* findings.h - puts the results of a check at their lines. */
#ifndef CAIRN_CLI_EDITOR_FINDINGS_H
#define CAIRN_CLI_EDITOR_FINDINGS_H

#include "cli/editor/workspace.h"

struct driver;

/* The object of `cairn check --json`, without the counterexample and with all numbers as reals.
 * It and the rows of the profile also have a "message", and the error a "file" and a "line". */
json_t *findings_report(struct driver *);
/* Replaces the document's findings and violations. */
void findings_take(struct workspace *, struct document *, const json_t *report);
/* One sentence with the verdict. The caller owns it. */
json_t *findings_summary(const json_t *report, bool is_current);

#endif
