/* settings.h - what restarts (restart.h) and failed audits change for all later searches. */
#ifndef CAIRN_DRIVER_JOB_SETTINGS_H
#define CAIRN_DRIVER_JOB_SETTINGS_H

#include "driver/attempt/attempt.h"

struct job_settings {
  uint32_t layout_size;  /* process slots; for a net, bits per counter */
  bool is_unmerged;      /* merging is ruled out */
  bool is_unreduced;     /* the reduced model did not compile, or the leader needs its memory */
  bool is_tied;          /* as in struct search_result */
  bool needs_full_store; /* see search_needs_full_store() */
  bool skips_tree;       /* as in struct search_store_options */
  bool ignores_growth;   /* likewise */
  bool suspends_none;    /* no search is suspended, since one has run out of memory */
  bool leads_alone;      /* until the leader's task ends, nothing else may hold memory */
  bool covers_none;      /* no search for refinement skips a state for one with a subset */
  uint32_t distrusted;   /* enum ts_reduction: the reductions that have failed an audit */
  bool distrusts_abstraction; /* an abstraction has failed an audit */
};

/* True if a reduction on which the attempt relies, or its abstraction, has failed an audit. */
static inline bool settings_distrust(const struct job_settings *settings,
                                     const struct attempt *a) {
  return (attempt_assumptions(a) & settings->distrusted) != 0 ||
         (settings->distrusts_abstraction && a->outcome.abstracted != NULL);
}

#endif
