/* child.h - one verification in a child process, so that it has a memory budget of its own, and
 * neither an invalid model nor a crash stops the others. Under --mpi, another rank may start
 * the process. */
#ifndef CAIRN_CLI_CHECK_CHILD_H
#define CAIRN_CLI_CHECK_CHILD_H

#include "cli/check/child_types.h"

/* Starts the check. With --stats, the whole report is printed. False if no process could be
 * started. The child closes its copy of `batch`, unless that is NULL, so that the other checks
 * and their replies do not count against its budget. */
bool child_start(struct child *, struct arena *batch);
/* Asks the check to end, without ending the command. */
void child_stop(struct child *);
/* Likewise, but only if its plan would use more cores than its share has. */
void child_stop_if_short_of_cores(const struct child *);
/* Waits for a moment. Returns the position of a check that is over, or else n. A request to
 * stop is passed on to all. If one runs in another rank, the list must have all such. */
uint32_t child_await_any(struct child *const *running, uint32_t n);
/* Shows a line on the terminal in place of the last one; "" erases that. */
void child_show_progress(const char *line);
/* Waits for the check, and fills in `head` and `text`. A request to stop is passed on. */
void child_finish(struct child *, struct arena *);
void child_show_messages(const struct child *);

#endif
