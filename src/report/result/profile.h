/* profile.h - the profile of a state space (ts/describe/profile.h) as text and as JSON. */
#ifndef CAIRN_REPORT_PROFILE_H
#define CAIRN_REPORT_PROFILE_H

#include "report/format/json.h"
#include "report/outcome.h"

/* Prints the first rows, or all of them if that was requested. */
void profile_print(const struct outcome *, FILE *);
/* All advice together takes at most this many lines, of this many columns after the label. */
enum { ADVICE_LINES = 6, ADVICE_COLUMNS = 68 };
#define ADVICE_LABEL  "advice      "
#define ADVICE_INDENT "            "

/* Prints the most useful change to the model, and others while all fit in `max_lines`. Returns
 * the number of lines. With a NULL stream it only counts them. */
uint32_t profile_advise(const struct outcome *, uint32_t max_lines, FILE *);
static inline void profile_print_advice(const struct outcome *run, FILE *out) {
  profile_advise(run, ADVICE_LINES, out);
}
/* Writes the key "profile". */
void profile_write(const struct outcome *, struct json *);
/* The end of a row: "12 values from 0 to 11; still growing". */
void profile_print_values(const struct outcome *, const struct profile_row *, FILE *);

#endif
