/* fairness.h - says under which conditions of fairness the liveness properties were checked. */
#ifndef CAIRN_REPORT_RESULT_FAIRNESS_H
#define CAIRN_REPORT_RESULT_FAIRNESS_H

#include "report/format/json.h"
#include "report/outcome.h"

/* Prints a line that begins with the label, if a verdict rests on stated fairness, or on a
 * model that could state some and does not. */
void fairness_print(const struct outcome *, const char *label, FILE *);
/* Writes the array "conditions". */
void fairness_write(const struct outcome *, struct json *);

#endif
