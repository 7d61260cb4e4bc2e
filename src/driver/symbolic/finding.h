/* finding.h - a set of states in which the symbolic engine has found no error, as the result of
 * attempts.
 *
 * A proof is audited once more on the way: a short explicit search of the same variant must
 * stay within the set, and the facts of the reductions are tested in the engine's samples.
 */
#ifndef CAIRN_DRIVER_SYMBOLIC_FINDING_H
#define CAIRN_DRIVER_SYMBOLIC_FINDING_H

#include "driver/symbolic/state.h"

struct finding {
  struct symbolic_report *report;     /* describes the exact set, or a coarse run */
  const struct search_result *result; /* from finding_make_result() */
  const char *digits;                 /* the number of states, in the job's arena; or NULL */
};

/* Makes a result without an error, which is a proof unless there is a limit. If its audit
 * fails, the report gets a complaint. The caller frees the result. */
void finding_make_result(struct job_sets *, struct symbolic_report *, enum search_limit,
                         struct search_result *);
/* Gives the task an attempt with this result, if it can take one. False if a reduction has
 * failed its audit. */
bool finding_keep(struct job_sets *, uint32_t task, const struct finding *);
/* For a coarse run with deadlocks, which proves only a part of a task that forbids them: sets
 * `faultless`. Returns likewise. */
bool finding_note_faultless(struct job_sets *, uint32_t task, const struct finding *);

#endif
