/* supervisor.h - keeps a model's C from ending the program as if a check had passed.
 *
 * No substitute for exit() catches a system call in assembly language. So a command that may
 * run user C continues in a child process. The original process only waits, passes signals on,
 * and ends with the child's status if the child has announced one.
 */
#ifndef CAIRN_CLI_COMMON_SUPERVISOR_H
#define CAIRN_CLI_COMMON_SUPERVISOR_H

/* Returns in the child, or in the same process if that is supervised already or cannot fork.
 * The process must have no other threads and no children. */
void supervisor_begin(void);
/* Announces the status with which the program is about to end. */
void supervisor_announce(int status);

#endif
