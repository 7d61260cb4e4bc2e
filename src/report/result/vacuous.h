/* vacuous.h - the reasons why a pass is vacuous, as text and as JSON. */
#ifndef CAIRN_REPORT_VACUOUS_H
#define CAIRN_REPORT_VACUOUS_H

#include "report/format/json.h"
#include "report/outcome.h"

/* Prints a line for each of the first findings. It begins with `head` and "vacuous: ". */
void vacuous_print(const struct outcome *, const char *head, bool color, FILE *);
/* Writes the key "vacuity". */
void vacuous_write(const struct outcome *, struct json *);

#endif
