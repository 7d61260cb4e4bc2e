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

#define RUN_JSON_MAX_STEPS 10000u /* in the JSON of a check */
#define RUN_JSON_WHOLE     UINT32_MAX

/* Replays the trail and writes the run under `key`, or null if the budget is exhausted. A run
 * with more than `max_steps` loses its middle. */
void run_json_write(struct json *, const char *key, const struct ts *,
                    const struct search_trail *, uint32_t max_steps, struct budget *);

#endif
