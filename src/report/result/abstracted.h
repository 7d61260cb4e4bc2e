/* abstracted.h - the counters and buffers that a proof has abstracted, as text and as JSON. */
#ifndef CAIRN_REPORT_ABSTRACTED_H
#define CAIRN_REPORT_ABSTRACTED_H

#include "report/format/json.h"

#include "search/statistics.h"

/* " with ranges for t and u, and sets of messages for c"; nothing for NULL. */
void abstracted_print(const struct search_abstracted *, FILE *);
/* Writes the key "abstraction", from these members of struct outcome. */
void abstracted_write(const struct search_abstracted *abstracted,
                      const struct search_abstracted *faultless, struct json *);

#endif
