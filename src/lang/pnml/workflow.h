/* workflow.h - default initial and final markings for workflow nets. */
#ifndef CAIRN_LANG_PNML_WORKFLOW_H
#define CAIRN_LANG_PNML_WORKFLOW_H

#include "lang/pnml/symmetric.h"

/* If `is_workflow`, a net without tokens gets one in its source place, a net without a final
 * marking ends with one in its sink place, and a node on no path between the two draws a
 * warning. Any other net only draws a warning if it has no tokens. False after an error, which
 * is in the diag. */
bool workflow_complete(struct symmetric_net *, bool is_workflow, struct diag *);

#endif
