/* junit.h - an outcome as a JUnit report: a test suite for the model, a test for each property.
 *
 * A violation is a failure, and so is a vacuous pass under --fail-vacuous. An inconclusive
 * property and a rejected model are errors, so that no reader of the file takes them for a
 * success.
 */
#ifndef CAIRN_REPORT_JUNIT_H
#define CAIRN_REPORT_JUNIT_H

#include "report/outcome.h"

/* Writes a complete file for one model. */
void junit_write(const struct outcome *, FILE *);
/* Likewise for an outcome that has nothing but a model, a time, and a claim for each test. */
void junit_write_claims(const struct outcome *, FILE *);

/* The parts of a file for several models. */
void junit_begin(FILE *);
void junit_write_suite(const struct outcome *, FILE *);
void junit_end(FILE *);

#endif
