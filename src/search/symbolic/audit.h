/* audit.h - tests a complete space without errors against the compiled model, in random states
 * and on walks from them. */
#ifndef CAIRN_SEARCH_SYMBOLIC_AUDIT_H
#define CAIRN_SEARCH_SYMBOLIC_AUDIT_H

#include "search/symbolic/space.h"

/* Sets `audited`, `samples`, and after a failure `complaint`. For a coarse run, `holds` says by
 * question what it has found to hold; otherwise it is NULL. */
enum dd_status symbolic_audit(struct space *, const bool *holds, struct symbolic_report *);
/* Gives the profile of the options a sample of the reached states. */
void symbolic_sample(struct space *);

#endif
