/* guesses.h - lists the locked steps and the guesses for the report (ts/weak.h). */
#ifndef CAIRN_IR_WEAK_GUESSES_H
#define CAIRN_IR_WEAK_GUESSES_H

#include "ir/weak/pass.h"

/* "12" or "lock.h:12", as the options name a line. */
const char *weak_line_name(struct weak *, struct ts_position);

/* Lists a step as locked, by one of its edges. */
void weak_list_locked(struct weak *, const struct ir_edge *, enum ts_lock_reason);

/* Notes a guess about a step. True if this reading follows it; the step is then listed too. */
bool weak_follows_guess(struct weak *, const struct ir_edge *, enum ts_lock_reason);
/* After that has returned false: the guess is also about this statement. */
void weak_extend_guess(struct weak *, const struct ir_edge *);

#endif
