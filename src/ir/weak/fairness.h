/* fairness.h - lets the claims recognise the runs in which a store never arrives.
 *
 * A *queue* holds stores that have yet to arrive, in order, and is bounded. So a run is unfair
 * exactly if, from some point on, some queue is never empty and never gets another store.
 *
 * A *watch* looks at some queues in turn. It awaits the first one from its turn on that is not
 * empty, and moves on when that gets a store. Its *phase* is 0 while all queues are empty, and
 * otherwise alternates between 1 and 2, once for each event in which the watch moves on. A run
 * is fair exactly if no phase stays 1 forever or 2 forever, which the claims can test.
 */
#ifndef CAIRN_IR_WEAK_FAIRNESS_H
#define CAIRN_IR_WEAK_FAIRNESS_H

#include "ir/weak/build.h"

struct weak_watch {
  /* set by the caller: */
  uint32_t n_queues;
  struct ir_expr **length; /* by queue; NULL for one that is always empty */
  struct ir_expr *phase;   /* a reference */

  struct ir_variable *turn, *has_moved;
};

/* Adds the variables of the watch to the owner, which may be NULL. */
void weak_watch_open(struct weak *, struct weak_watch *, struct ir_process *owner);
/* The number of the queue that is awaited, or n_queues. */
struct ir_expr *weak_watch_awaited(struct weak *, const struct weak_watch *);
/* Adds the effects that follow a store to the queue. They may follow a commit too, since that
 * is progress all the more. */
void weak_watch_progress(struct weak_builder *, const struct weak_watch *,
                         struct ir_expr *queue);
/* Adds those that must end each event that may have changed a queue. */
void weak_watch_settle(struct weak_builder *, const struct weak_watch *);

#endif
