/* join_check.h - a decorator that tests the joining of paths through atomic sequences.
 *
 * It wraps a model that joins paths only on request (ts_batch.joins), and behaves like it. In
 * every expanded state it compares the events with and without joining, and keeps the first
 * complaint.
 */
#ifndef CAIRN_TS_CHECK_JOIN_CHECK_H
#define CAIRN_TS_CHECK_JOIN_CHECK_H

#include "ts/ts.h"

#include "base/budget.h"

struct join_check_report {
  const char *complaint;   /* owned by the decorator; NULL: none */
  uint64_t events, joined; /* in the states tested, without and with joining */
  uint64_t untested;       /* states for which memory ran out */
};

/* For use by one thread. The model must outlive the result. NULL if the budget is exhausted. */
struct ts *join_check_open(const struct ts *, struct budget *);
struct join_check_report join_check_report(const struct ts *);
void join_check_close(struct ts *);

#endif
