/* places.h - the marks (options.h) of locked steps. pass.h declares the rest of places.c. */
#ifndef CAIRN_IR_WEAK_PLACES_H
#define CAIRN_IR_WEAK_PLACES_H

#include "ir/weak/steps.h"

/* Marks the statements of the stated steps, if the options ask for marks. */
void weak_note_locks(struct weak *, struct weak_steps);
/* In a mutant, states the steps that have such a statement. False after an error. */
bool weak_inherit_locks(struct weak *, struct weak_steps);

#endif
