/* symmetry_check.h - a decorator that tests a group's renamings against the successor function
 * (--check symmetry). */
#ifndef CAIRN_TS_CHECK_SYMMETRY_CHECK_H
#define CAIRN_TS_CHECK_SYMMETRY_CHECK_H

#include "ts/symmetry.h"

#include "base/budget.h"

struct symmetry_check_report {
  const char *complaint; /* the first failure, or NULL */
  uint64_t tested;       /* pairs of a state and a renaming */
  uint64_t untested;     /* pairs left out for lack of memory */
};

/* Wraps a model. The group must also preserve the claim, unless that is NULL. The result is
 * serial, or NULL if the budget is exhausted. */
struct ts *symmetry_check_open(const struct ts *, const struct ts_group *, const struct claim *,
                               struct budget *);
/* Tests one state, for a caller that chooses them. The batch's tick can end the test. */
void symmetry_check_test(struct ts *, const uint8_t *state, uint32_t length,
                         const struct ts_batch *);
struct symmetry_check_report symmetry_check_report(const struct ts *);
void symmetry_check_close(struct ts *);

#endif
