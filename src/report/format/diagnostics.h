/* diagnostics.h - messages about a model as JSON. */
#ifndef CAIRN_REPORT_DIAGNOSTICS_H
#define CAIRN_REPORT_DIAGNOSTICS_H

#include "report/format/json.h"

#include "base/diag.h"

/* Writes an array of objects, which is empty if `diag` is NULL. */
void diagnostics_write(struct json *, const char *key, const struct diag *);

/* Prints each diagnostic as an object on its own line. */
void diagnostics_print(const struct diag *, FILE *);

#endif
