/* phase.h - cutting the preparation of a model short at a deadline or a signal.
 *
 * A phase is a stretch of work before the search, such as parsing and compiling a model.
 * Between phase_begin() and phase_end(), arenas and long loops poll the thread's stop condition
 * (guard_stop_by()). Outside a phase nothing is cut, so results can be reported after the
 * deadline. Phases belong to a thread and do not nest.
 */
#ifndef CAIRN_BASE_PHASE_H
#define CAIRN_BASE_PHASE_H

/* The phase is not cut in its first `grace` seconds. */
void phase_begin(double grace);
/* True if the phase must end now; it then stays true until phase_end(). Reads the clock. */
bool phase_must_end(void);
/* Ends the phase, if there is one, even in its grace period: part of its work was abandoned. */
void phase_cut(void);
/* Ends the phase. True if one was active and had been cut short. */
bool phase_end(void);

#endif
