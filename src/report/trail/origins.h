/* origins.h - where the values at the end of a run come from: the send of a message, or under
 * weak memory a delayed store. A value keeps its origin when it is copied. */
#ifndef CAIRN_REPORT_TRAIL_ORIGINS_H
#define CAIRN_REPORT_TRAIL_ORIGINS_H

#include "report/trail/steps.h"

#include "search/search.h"

struct origin_step {
  const struct ts_mover *mover; /* NULL: there is none, or it is unknown */
  uint32_t step;
};

struct origin {
  struct origin_step sent;   /* the send of the message in which the value came last */
  struct origin_step stored; /* the statement that wrote it */
  struct origin_step used;   /* the send of values that it read, if there is only one */
  uint32_t committed;        /* the step that took it from a store buffer, or 0 */
};

/* A run, and the point at which it is examined. */
struct origins_run {
  const struct ts *ts;
  const struct search_trail *trail;
  const struct ts_fault *fault; /* the fault that the last event raises, or NULL */
  bool is_claim;                /* the claim raises it, before the model moves */
};

/* The origin of each slot that is read. The first cell of a channel stands for its first
 * message. NULL if the model has neither channels nor weak memory, the run is too long, or the
 * budget is exhausted. */
const struct origin *origins_find(const struct origins_run *, const struct ts_reads *,
                                  struct arena *);

/* "P[0]: c!1 (m.pml:4)". */
void origins_print_statement(const struct ts_shape *, const struct ts_mover *,
                             const struct steps *);
/* Says who sent the values and the first messages that blocked processes read. */
void origins_print_senders(const struct origin *, const struct ts_reads *, const struct steps *,
                           int indent);

#endif
