/* constants.h - local variables whose value is fixed by the process number. */
#ifndef CAIRN_IR_OPT_CONSTANTS_H
#define CAIRN_IR_OPT_CONSTANTS_H

#include "ir/opt/relevance.h"

struct ts_facts;

/* Makes the constants' readers independent of the stored value, provided that this becomes
 * zero, and drops them from the relevant variables, so that it does. */
void constants_replace(struct ir_model *, struct relevance *);
/* Lists the values that constants_replace() would assume, for the self-check. */
void constants_facts(struct ir_model *, const struct relevance *, struct ts_facts *);

#endif
