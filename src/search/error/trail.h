/* trail.h - builds and replays the counterexample of a search. */
#ifndef CAIRN_SEARCH_ERROR_TRAIL_H
#define CAIRN_SEARCH_ERROR_TRAIL_H

#include "search/error/walk.h"

/* trail.c */

/* Returns an initial state, in a row of worker.walk, and sets *length. */
const uint8_t *worker_walk_initial(struct worker *, uint32_t which, uint32_t *length);
/* Takes one step of a path: finds the event that yields successor number nth of the state in
 * `row`, which was itself discovered by action `by`. The successor overwrites the row that
 * worker_walk_initial() returned, and *length is updated. False if there is no such
 * successor. */
bool worker_follow(struct worker *, const uint8_t *row, uint32_t *length, uint32_t by,
                   uint32_t nth, struct ts_event *event);

/* Builds the trail of the recorded error, if there is one and it has no trail yet. */
void search_keep_trail(struct search *);
/* Builds the trail of the error just recorded, replacing that of an earlier one. */
void search_replace_trail(struct search *);
/* Whether a state shows the recorded error, which must be an error of a state. Uses
 * worker.walk. */
bool worker_is_error_state(struct worker *, const uint8_t *row, uint32_t length);
/* Whether an edge shows the recorded error, which must be an error of an event. */
bool worker_is_error_edge(const struct worker *, const struct ts_edge *);
/* Whether the edge, or a property in the state, is an error at which the search would stop. */
bool search_ends_run(const struct search *, const struct ts_edge *);
bool search_stops_in(const struct search *, const uint8_t *row, uint32_t length);
/* Builds the trail of the first error if necessary, and replays it unless that was done. */
void search_confirm_trail(struct search *);

/* lasso.c */

/* As search_trail_cycles(), using worker.walk. */
bool worker_trail_cycles(struct worker *, const struct search_trail *);
/* Records an accepting cycle as a lasso of n events. The first names the initial state, and the
 * last n_cycle form the cycle. With a lossy store the lasso is replayed first, and dropped if
 * it is spurious. With n == 0 the cycle is recorded without a trail. False if the lasso is
 * too long. */
bool worker_note_cycle(struct worker *, const struct ts_event *event, uint64_t n,
                       uint64_t n_cycle);

/* Whether worker_note_cycle() needs the events. It does not if the cycle is only counted and
 * the store is exact. */
static inline bool worker_wants_cycle(const struct worker *w) {
  return w->search->result->error.kind == SEARCH_NO_ERROR ||
         w->search->options->trails.of_errors || !(w->search->store_kind->has & STORE_EXACT);
}

#endif
