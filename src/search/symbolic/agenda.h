/* agenda.h - asks the questions of a race (race.h), and records their answers. */
#ifndef CAIRN_SEARCH_SYMBOLIC_AGENDA_H
#define CAIRN_SEARCH_SYMBOLIC_AGENDA_H

#include "search/symbolic/state.h"

/* Records the answer, unless the question has one. The last one ends the race. */
void agenda_answer(struct race *, uint32_t question, struct symbolic_answer);
/* Gives this path to an error of the model to the open questions that can use it. */
void agenda_fail_all(struct race *, struct symbolic_answer);
/* Tests the open questions in the states that a space has counted last. If those are all, and
 * late questions are left, it sets `allowance`. */
enum dd_status agenda_examine(struct race *, struct space *);
/* For a breadth-first race: tests the space's next ring. */
enum dd_status agenda_widen(struct race *, struct space *);
/* Works on one late question, in the best space. */
enum dd_status agenda_continue(struct race *);

#endif
