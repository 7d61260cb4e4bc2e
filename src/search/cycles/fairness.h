/* fairness.h - whether a component has a fair cycle.
 *
 * The goals of a cycle are the marks and, in the bits above them, the processes. A process is
 * satisfied by an event in which it moves, or by a state in which it is disabled. A strongly
 * connected set of states has a weakly fair accepting cycle exactly if it has all goals.
 */
#ifndef CAIRN_SEARCH_CYCLES_FAIRNESS_H
#define CAIRN_SEARCH_CYCLES_FAIRNESS_H

#include "search/cycles/region.h"

struct fair;

/* The limit on marks and processes together. */
#define FAIR_GOALS 64u

/* The processes of a shape that fairness is about. */
uint32_t fair_processes(const struct ts_shape *);

/* NULL if memory ran out. Processes for which no goal is left are not treated fairly. */
struct fair *fair_open(struct worker *, enum search_fairness);
void fair_close(struct fair *);

/* All goals. */
uint64_t fair_goals(const struct fair *);
/* The goals of the processes that move in an event. */
uint64_t fair_movers(struct fair *, const uint8_t *row, uint32_t length, struct ts_event);
/* Adds to `goals` those of the region's states [from, to) and of their events that stay in the
 * region. Returns early when it has all, or the region is stopped. */
uint64_t fair_collect(struct fair *, struct region *, uint64_t from, uint64_t to,
                      uint64_t goals);

/* Where a fair cycle is: from this state of the region on, and what it has to come across. */
struct fair_cycle {
  uint64_t start, goals;
};

/* Whether the region, which is strongly connected and has all goals, has a fair accepting
 * cycle. If so, the region's goals and `outside` are set for region_cycle(). False also if
 * memory ran out; then the region is stopped. */
bool fair_judge(struct fair *, struct region *, struct fair_cycle *);
/* Gives back what belongs to the last region that was judged. */
void fair_forget(struct fair *, struct region *);

#endif
