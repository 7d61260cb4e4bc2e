/* activities.h - the CPU time of each activity of a verification, as text and as JSON. */
#ifndef CAIRN_REPORT_RESULT_ACTIVITIES_H
#define CAIRN_REPORT_RESULT_ACTIVITIES_H

#include "report/format/json.h"

#include <stdio.h>

enum { OUTCOME_ACTIVITIES = 32 };

struct outcome_cpu { /* in seconds of CPU time, without the system's C compiler */
  struct outcome_activity {
    const char *name;
    double seconds;
  } activity[OUTCOME_ACTIVITIES]; /* the activities that have run */
  uint32_t n;
  uint32_t cores; /* the cores that the plan has divided */
  double path;    /* the critical path; 0 unless it was measured */
};

/* Both accept NULL. */
void activities_print(const struct outcome_cpu *, FILE *);
void activities_write(const struct outcome_cpu *, struct json *);

#endif
