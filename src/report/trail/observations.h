/* observations.h - explains a counterexample to refinement: what the model has observed, and
 * what the specification could have done instead. */
#ifndef CAIRN_REPORT_TRAIL_OBSERVATIONS_H
#define CAIRN_REPORT_TRAIL_OBSERVATIONS_H

#include "report/trail/steps.h"

struct json;

/* Where the specification blocks or fails, after the last observation that it has made. */
struct observations_obstacle {
  const char *text;
  struct ts_position position;
  bool fails;
};

struct observations {
  const char *specification; /* its file; NULL if there is no explanation */
  struct remarks made;       /* the last is rejected; step 0 has the initial values */
  struct remarks numbered;   /* the same, to be shown below their steps */
  struct {
    const char **at;
    uint32_t n, capacity;
  } instead;          /* those that the specification offers, the most similar first */
  uint32_t n_offered; /* with those that are not listed */
  struct {
    struct observations_obstacle *at;
    uint32_t n, capacity;
  } obstacles;
};

/* In the notes of a model that is observed for refinement. */
struct observations_source {
  const char *specification;
  /* Explains a trail that ends in a rejection. The texts live as long as the model. False if a
   * limit has prevented that. */
  bool (*find)(const struct observations_source *, const struct ts *,
               const struct search_trail *, struct observations *);
};

/* Both do nothing without an explanation. The second adds members to an open object. */
void observations_print(const struct observations *, const struct steps *);
void observations_write_json(const struct observations *, struct json *);

#endif
