/* session.h - one run of the symbolic engine for all tasks that it can answer. */
#ifndef CAIRN_DRIVER_SYMBOLIC_SESSION_H
#define CAIRN_DRIVER_SYMBOLIC_SESSION_H

#include "driver/job/sets.h"
#include "driver/symbolic/state.h"

/* True if the engine can answer the task, and that is open or has run out of memory. Refinement
 * has a variant of its own, so it waits for `sets_refine` (job/settings.h). */
bool session_may_answer(const struct job_tasks *, uint32_t task);
/* True if it can answer some task, or some query that the searches have left open. */
bool session_is_needed(const struct job_tasks *);
/* True if refinement waits for that, and the engine can check it. */
bool session_awaits_refinement(const struct job_tasks *);
/* Tells the engine which questions have been answered in other ways, or have become simpler,
 * and what a state costs the leader. */
void session_inform(struct job_sets *);
/* True if the engine runs beside the job, and has answers that wait for it. */
bool session_has_answers(const struct job_sets *);
/* True if the task can take an answer. One that has run out of memory is opened again. */
bool session_reopens(struct job_tasks *, uint32_t task);
/* As job_begin(), for an attempt with an empty result. */
struct attempt *session_begin(struct job_sets *, uint32_t task);
/* Sets `session` and `engine`, which has yet to be started. False after a failure. */
bool session_open(struct job_sets *);
/* Stops the engine, and frees its memory. */
void session_close(struct job_sets *);
/* Frees the saved work. Call it between two sessions. */
void session_drop_snapshots(struct job_sets *);
/* Under --engine symbolic with --checkpoint, writes that file. */
void session_checkpoint(struct job_sets *);
/* Waits until the engine pauses, shows its progress, and stops it when the job must stop. */
void session_wait(struct job_sets *);

/* results.c */

/* Completes the tasks that the paused engine has answered, and closes the session if it has
 * ended. Under --engine symbolic, a limit then makes its other tasks inconclusive. Returns the
 * engine's next state, which is SETS_UNTRIED if a new session should follow. */
enum job_sets_state results_take(struct job_sets *);

/* net_results.c */

/* Takes the engine's new answers about a net. The set of all markings must have passed its
 * audit. */
void net_results_take(struct job_sets *);

#endif
