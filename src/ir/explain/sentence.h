/* sentence.h - says in a sentence why a condition is false in a state. Private to this folder.
 */
#ifndef CAIRN_IR_EXPLAIN_SENTENCE_H
#define CAIRN_IR_EXPLAIN_SENTENCE_H

#include "ir/explain/evaluate.h"

/* "sent < WRITES is false: sent is 2", or "inbox[0] is empty". The caller knows that the
 * condition is false, even if the state alone does not show it. */
const char *sentence_false(struct arena *, const struct evaluation *, const struct ir_expr *);

#endif
