/* agenda.h - decides when each question is checked, and records the answers.
 *
 * Safety and invariants are checked during the search (race.h), on the states reached so far.
 * The late questions, such as LTL, CTL and bounds, wait for the complete reachable set.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_AGENDA_H
#define CAIRN_SEARCH_SYMBOLIC_AGENDA_H

#include "search/symbolic/state.h"

/* Records the answer, unless the question has one. The last one ends the race. */
void agenda_answer(struct race *, uint32_t question, struct symbolic_answer);
/* Gives this path to an error of the model to the open questions that can use it. */
void agenda_fail_all(struct race *, struct symbolic_answer);
/* Checks safety and invariants in the set of the last space_count(). If that is complete and
 * has no error but deadlocks, it sets `allowance`, which starts the late questions. */
enum dd_status agenda_examine(struct race *, struct space *);
/* For a breadth-first race: tests the space's next ring. */
enum dd_status agenda_widen(struct race *, struct space *);
/* Works on one late question, in the best space. */
enum dd_status agenda_continue(struct race *);

#endif
