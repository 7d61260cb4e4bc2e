/* profile.h - the profile of a state space (ts/describe/profile.h) as text and as JSON. */
#ifndef CAIRN_REPORT_PROFILE_H
#define CAIRN_REPORT_PROFILE_H

#include "report/format/json.h"
#include "report/outcome.h"

/* Prints the first rows, or all of them if that was requested. */
void profile_print(const struct outcome *, FILE *);
/* Prints the advice that follows from the first row. False if there is none. */
bool profile_print_advice(const struct outcome *, FILE *);
/* Writes the key "profile". */
void profile_write(const struct outcome *, struct json *);
/* The end of a row: "12 values from 0 to 11; still growing". */
void profile_print_values(const struct outcome *, const struct profile_row *, FILE *);

#endif
