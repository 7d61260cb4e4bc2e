/* untaken.h - the options that a process could take in the cycle of a lasso, and never does.
 *
 * Only a mark of fairness on such an option excludes the run.
 */
#ifndef CAIRN_REPORT_TRAIL_UNTAKEN_H
#define CAIRN_REPORT_TRAIL_UNTAKEN_H

#include "report/trail/steps.h"

#include "base/arena.h"
#include "ts/fairness.h"

struct untaken_option {
  const char *process, *statement;
  struct ts_position position;
  const struct ts_call *call; /* of the inline around it, or NULL */
  uint32_t enabled;           /* the number of the cycle's states in which it is enabled */
  bool is_value; /* a value of a select that is a loop, so `enabled` also counts states beside
                    the cycle */
  /* Its process, if the cycle has no step of that but the counting of a select; else NULL. */
  const struct ts_owner *idle;
  bool is_alone; /* the process has no other statement here */
  /* The cycle removes the process and starts another in its place. No mark on it can exclude
   * the cycle, because a process that ends has met all its conditions of fairness. */
  bool is_replaced;
  /* The innermost option that it opens, that can take a mark and that the cycle never takes.
   * Without one, its innermost choice. May be NULL. */
  const struct ts_choice *choice;
};

struct untaken {
  struct untaken_option *at;
  uint32_t n, capacity;
};

/* `constant` has a bit for each proposition that never changes in the cycle. The result lives
 * in the arena, which jumps to its guard if memory runs out. It is empty if the cycle takes too
 * long to examine. */
struct untaken untaken_find(const struct ts *product, const struct search_trail *,
                            uint64_t constant, struct budget *, struct arena *);

#endif
