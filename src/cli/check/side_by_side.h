/* side_by_side.h - runs the checks of a batch on all cores and within one memory budget, and
 * delivers their replies in order.
 *
 * A check that shares the machine has a part of the cores and of the memory. It is repeated
 * alone if it runs out of that memory, or is slow for lack of cores, so the verdicts are those
 * of checks that run one after the other. Under --mpi, a check has a rank instead.
 */
#ifndef CAIRN_CLI_CHECK_SIDE_BY_SIDE_H
#define CAIRN_CLI_CHECK_SIDE_BY_SIDE_H

#include "cli/check/child.h"

enum side_by_side_end {
  SIDE_BY_SIDE_ALL,     /* the caller wants all replies, unless a signal comes */
  SIDE_BY_SIDE_ANY,     /* the caller may stop after any reply */
  SIDE_BY_SIDE_GROWING, /* as SIDE_BY_SIDE_ANY, and each check is larger than the one before */
};

struct side_by_side;

/* `o` are the options of the whole command. The state lives in the arena, as the replies do. */
struct side_by_side *side_by_side_open(const struct options *o, struct children checks,
                                       enum side_by_side_end, struct arena *);
/* Fills in the reply of the next check, while later ones run too. False if no process could be
 * started for it. */
bool side_by_side_next(struct side_by_side *);
/* True if the next check has been started, so that it has a reply even after a signal. */
bool side_by_side_has_begun(const struct side_by_side *);
/* Ends the checks whose replies are not wanted. They have written no file. */
void side_by_side_close(struct side_by_side *);

#endif
