/* workflow.h - where a net starts and ends if its file does not say. */
#ifndef CAIRN_LANG_PNML_WORKFLOW_H
#define CAIRN_LANG_PNML_WORKFLOW_H

#include "lang/pnml/symmetric.h"

/* A workflow net without tokens gets one in its source place, and one without a final marking
 * ends with a token in its sink place. A node that is on no path between the two gets a
 * warning, and so does any other net without tokens. False after an error, which is in the
 * diag. */
bool workflow_complete(struct symmetric_net *, bool is_workflow, struct diag *);

#endif
