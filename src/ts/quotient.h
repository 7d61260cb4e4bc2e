/* quotient.h - a decorator that replaces each successor by its representative under a group of
 * renamings (symmetry.h). */
#ifndef CAIRN_TS_QUOTIENT_H
#define CAIRN_TS_QUOTIENT_H

#include "ts/symmetry.h"

#include "base/budget.h"

/* Wraps a model, which must outlive the result, as must the group. NULL if the budget is
 * exhausted. */
struct ts *quotient_open(const struct ts *, const struct ts_group *, struct budget *);
void quotient_close(struct ts *);
/* Adds to `reached` the statements that the renamings of the executed steps execute. False if
 * the result may include statements that no run of the model executes. */
bool quotient_complete_reached(const struct ts *quotient, uint8_t *reached);

/* True if quotient_complete_reached() is certain to give the statements that the model reaches.
 */
bool quotient_is_exact(const struct ts *model, const struct ts_group *, struct budget *);

/* Finding a representative takes about as long as this many iterations of a loop. */
enum { QUOTIENT_EFFORT = 16 };

#endif
