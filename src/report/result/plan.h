/* plan.h - what the automatic plan chose, as a line of text and as JSON. */
#ifndef CAIRN_REPORT_PLAN_H
#define CAIRN_REPORT_PLAN_H

#include "report/format/json.h"

#include "ts/reductions.h"
#include "ts/ts.h"

enum plan_stage {
  PLAN_FIRST, /* the short plain search */
  PLAN_MAIN,
  PLAN_PROBE
};

/* A feature that switches reductions off. */
struct plan_obstacle {
  unsigned reductions; /* enum ts_reduction */
  const char *cause;   /* follows "because of" */
  const char *claim;   /* follows the cause; or NULL */
  struct ts_position place;
};

struct plan_report {
  enum plan_stage stage;
  unsigned reductions; /* enum ts_reduction */
  const char *order;
  const struct ts_group *symmetry; /* as in struct outcome */
  uint64_t first_states; /* states of the preceding plain search; 0 if there was none */
  uint64_t probes;
  uint32_t slow_threads; /* threads that a search gave up for a single one; else 0 */
  uint32_t n_shared;     /* claims that the search for another property answered */
  bool is_symbolic;
  /* The states that the symbolic engine had found when it ended without an answer; or NULL. */
  const char *covered;
  uint64_t n_covered;
  bool covers_all;
  bool favours_sets; /* `covered` is all states, or far more than the explicit search's */
  bool has_trail, is_shortest;
  const struct plan_obstacle *obstacle;
  uint32_t n_obstacles;
};

/* "plain", "reduced" or "probe". */
const char *plan_stage_name(enum plan_stage, unsigned reductions);
void plan_report_print(const struct plan_report *, FILE *);
/* Writes the key "plan". The report may be NULL. */
void plan_report_write(const struct plan_report *, struct json *);

#endif
