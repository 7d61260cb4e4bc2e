/* run_json.h - a run as JSON, for programs and for the HTML page.
 *
 * The first and last states are written in full. Each step lists only what it changes.
 */
#ifndef CAIRN_REPORT_RUN_JSON_H
#define CAIRN_REPORT_RUN_JSON_H

#include "report/format/json.h"

#include "base/budget.h"
#include "search/search.h"
#include "ts/ts.h"

#define RUN_JSON_MAX_STEPS 10000u

enum run_json_form {
  RUN_JSON_SHORT, /* a run with more than RUN_JSON_MAX_STEPS loses its middle */
  RUN_JSON_WHOLE,
  RUN_JSON_PAGE /* whole, and with the places of a net one by one */
};

/* Replays the trail and writes the run under `key`, or null if the budget is exhausted. */
void run_json_write(struct json *, const char *key, const struct ts *,
                    const struct search_trail *, enum run_json_form, struct budget *);

#endif
