/* errors.h - detects, counts and reports the errors of a search. */
#ifndef CAIRN_SEARCH_ERROR_ERRORS_H
#define CAIRN_SEARCH_ERROR_ERRORS_H

#include "search/core.h"

/* errors.c */

/* Records the faults among the newly fired rows [from, n), and removes rows that hold no
 * state. */
void worker_note_faults(struct worker *, const struct open *, uint32_t from);
/* Checks the state properties of row i, a new state. */
void worker_check_state(struct worker *, const struct rows *, uint32_t i, uint64_t depth);
void worker_note_deadlock(struct worker *, const struct open *);
/* True if an error was found and the search is not to look for more. */
static inline bool search_is_decided(const struct search *s) {
  return s->result->error.kind != SEARCH_NO_ERROR && !s->options->keep_going;
}

/* each.c */

/* Counts an error, and stops the search at max_errors. False if that limit was reached
 * before. */
bool worker_count_error(struct worker *);
/* Tests the observer's conditions in the new states among rows [from, to). */
void worker_observe(struct worker *, const struct rows *, uint32_t from, uint32_t to);
/* Tests those about events, in a state whose first firing has given the rows from `from` on. */
void worker_observe_events(struct worker *, const struct open *, uint32_t from, bool more);
/* Pass the trail of the error just counted to trails.write, if the options ask for that. */
void search_emit_error(struct search *, const struct search_error *,
                       const struct search_found *);
void search_emit_lasso(struct search *, const struct search_error *);
/* If search.requests is set, call these before and after firing a state. */
void search_open_requests(struct search *);
void search_serve_requests(struct search *, const struct open *);

#endif
