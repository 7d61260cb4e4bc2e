/* handlers.h - finds the parts of loops that could be atomic, for the profile. Private to this
 * folder. */
#ifndef CAIRN_IR_EXPLAIN_HANDLERS_H
#define CAIRN_IR_EXPLAIN_HANDLERS_H

#include "ts/describe/explain.h"

/* Implements ts_explain.handlers. */
bool handlers_find(const struct ts_explain *, const char *type, struct ts_handler *,
                   struct budget *);

#endif
