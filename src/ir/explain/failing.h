/* failing.h - finds the values with which a statement failed. Private to this folder. */
#ifndef CAIRN_IR_EXPLAIN_FAILING_H
#define CAIRN_IR_EXPLAIN_FAILING_H

#include "ir/explain/reason.h"

#include "ts/describe/explain.h"

/* Implements ts_explain.fault. */
const char *failing_values(const struct ts_explain *, const uint8_t *before,
                           const struct ts_event_prefix *, struct arena *);

#endif
