/* waiters.h - blocked processes and what they wait for, as text and as JSON. */
#ifndef CAIRN_REPORT_TRAIL_WAITERS_H
#define CAIRN_REPORT_TRAIL_WAITERS_H

#include "report/trail/steps.h"

#include "ts/describe/explain.h"

/* Prints a table in the layout of the steps. */
void waiters_print(const struct ts_waiters *, const struct steps *);

void waiters_write_json(const struct ts_waiters *, struct json *, const char *key);

#endif
