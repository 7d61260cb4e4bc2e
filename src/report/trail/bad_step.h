/* bad_step.h - explains how a counterexample violates a property of steps. */
#ifndef CAIRN_REPORT_BAD_STEP_H
#define CAIRN_REPORT_BAD_STEP_H

#include "report/trail/steps.h"

#include "report/format/json.h"
#include "ts/describe/explain.h"

struct bad_step {
  bool is_found;     /* the property is false, or a model error */
  bool stands_still; /* it is so without a step, in the last state */
  bool is_undefined;
  struct { /* the variables that the property reads and the last step changes */
    struct bad_step_change {
      const char *name, *old, *now;
    } *at;
    uint32_t n, capacity;
  } changes;
};

/* The end of a trail of a product. */
struct bad_step_end {
  const struct ts *ts;
  const struct ts_edge *edge; /* the last event, or NULL */
  /* The state before it, and the last state. They are the same after a model error. */
  const uint8_t *before, *last;
  uint32_t before_length;
};

/* For a violated claim or a model error. Returns the values involved, and adds to `reads`, if
 * the claim is a property of steps and is to blame. */
const char *bad_step_find(const struct bad_step_end *, struct arena *, struct ts_reads *,
                          struct bad_step *);
void bad_step_print(const struct bad_step *, const struct steps *);
/* Writes the object "step", if there is one. */
void bad_step_write_json(const struct bad_step *, struct json *);

#endif
