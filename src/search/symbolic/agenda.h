/* agenda.h - checks safety and invariants on the states that a racer has reached, and records
 * the answers.
 *
 * Until a racer has won, only the examiner (state.h) calls these. The answers that rest on a
 * complete set are published together with the choice of the winner, under one hold of the
 * lock. The functions that return a status release the lock meanwhile, and fail as racer_lock()
 * does.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_AGENDA_H
#define CAIRN_SEARCH_SYMBOLIC_AGENDA_H

#include "search/symbolic/state.h"

/* Records the answer, unless the question has one. The last one ends the race. */
void agenda_answer(struct race *, uint32_t question, struct symbolic_answer);
/* Gives this path to an error of the model to the open questions that can use it. */
void agenda_fail_all(struct race *, struct symbolic_answer);
/* If a reached state violates the question, gives it this answer, with a path that is built in
 * the racer's space. It ends the race if the compiled model does not confirm the path. */
enum dd_status agenda_refute(struct racer *, uint32_t question, struct symbolic_answer);
/* Checks safety and invariants in the set of the last space_count(). If that is complete and
 * has no error but deadlocks, it audits the set, and makes the racer the winner. */
enum dd_status agenda_examine(struct racer *);
/* For a breadth-first race: tests the space's next ring. */
enum dd_status agenda_widen(struct racer *);

#endif
