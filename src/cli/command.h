/* command.h - the subcommands: each takes parsed options and returns the exit
 * status. */
#ifndef CAIRN_CLI_COMMAND_H
#define CAIRN_CLI_COMMAND_H

#include "options/options.h"

int command_check(const struct options *);
/* For an invalid command line of `check`: writes the JSON report, if a usable --json option was
 * parsed. Prints no message. */
void command_check_refused(const struct options *);
/* In rank 0: one check with --mpi, or an invalid command line with that option. */
struct mpi_launch;
int command_check_launched(const struct mpi_launch *);
int command_find_fences(const struct options *); /* `cairn check --find-fences` */
int command_test(const struct options *);
int command_mutate(const struct options *);
int command_conform(const struct options *);
int command_cover(const struct options *);
int command_sim(const struct options *);
int command_trail(const struct options *);
/* Like command_trail(), but `show` displays the confirmed run. If it returns false, it must
 * have reported the failure through the loader. */
struct display;
int command_trail_with(const struct options *, bool (*show)(const struct display *),
                       void *context);
/* Likewise for a random run of `cairn sim`, which is not printed. */
int command_sim_with(const struct options *, bool (*show)(const struct display *),
                     void *context);
int command_lsp(const struct options *);
int command_dap(const struct options *);
int command_info(const struct options *);
int command_graph(const struct options *);
int command_expand(const struct options *);
int command_automaton(const struct options *);
int command_bench(const struct options *);
int command_spin(const struct options *);

#endif
