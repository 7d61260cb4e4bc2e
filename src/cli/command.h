/* command.h - the subcommands: each takes parsed options and returns the exit
 * status. */
#ifndef CAIRN_CLI_COMMAND_H
#define CAIRN_CLI_COMMAND_H

#include "options/options.h"

int command_check(const struct options *);
/* For a command line of `check` that has a mistake: writes the JSON object that it asks
 * for, if that much of it was understood. Prints nothing. */
void command_check_refused(const struct options *);
/* The same with --mpi, in rank 0; the command line may have a mistake. */
struct launched;
int command_check_launched(const struct launched *);
int command_sim(const struct options *);
int command_trail(const struct options *);
/* The same, but the caller shows the confirmed run; false from `show` is a failure that it has
 * reported through the loader. */
struct shown;
int command_trail_with(const struct options *, bool (*show)(const struct shown *),
                       void *context);
int command_info(const struct options *);
int command_graph(const struct options *);
int command_automaton(const struct options *);
int command_bench(const struct options *);
int command_spin(const struct options *);

#endif
