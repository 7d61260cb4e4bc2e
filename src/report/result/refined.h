/* refined.h - reports what a check of refinement has compared. Without --refines, the text is
 * empty and the JSON null. */
#ifndef CAIRN_REPORT_RESULT_REFINED_H
#define CAIRN_REPORT_RESULT_REFINED_H

#include "report/outcome.h"

struct json;

void refined_print(const struct outcome *, FILE *);
void refined_write(const struct outcome *, struct json *);

#endif
