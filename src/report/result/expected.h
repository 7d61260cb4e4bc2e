/* expected.h - what became of the expectations of --expect. */
#ifndef CAIRN_REPORT_RESULT_EXPECTED_H
#define CAIRN_REPORT_RESULT_EXPECTED_H

#include "report/outcome.h"

/* An expectation as a test: verified if it is met, inconclusive if that is what was found
 * instead, and otherwise violated. */
static inline enum outcome_verdict expected_result(const struct outcome_expectation *e) {
  return e->is_met                          ? OUTCOME_VERIFIED
         : e->found == OUTCOME_INCONCLUSIVE ? OUTCOME_INCONCLUSIVE
                                            : OUTCOME_VIOLATED;
}

/* The worst of these results. */
static inline enum outcome_verdict expected_verdict(const struct outcome *run) {
  enum outcome_verdict all = OUTCOME_VERIFIED;
  for (uint32_t i = 0; i < run->expectations.n && all != OUTCOME_VIOLATED; i++)
    if (!run->expectations.at[i].is_met)
      all = expected_result(&run->expectations.at[i]);
  return all;
}

/* Prints a line for each expectation that is not met, or met by another error, after `indent`.
 */
void expected_print_unmet(const struct outcome *, const char *indent, bool color, FILE *);
/* Prints those lines, or one that says that all are met. Nothing without expectations. */
void expected_print(const struct outcome *, bool color, FILE *);
/* Writes the array "expectations". */
void expected_write(const struct outcome *, struct json *);

#endif
