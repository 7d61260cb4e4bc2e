/* audit.h - what the audits of a verification have tested and found, as text and as JSON. */
#ifndef CAIRN_REPORT_AUDIT_H
#define CAIRN_REPORT_AUDIT_H

#include "report/format/json.h"

struct audit_summary {
  uint64_t audits;  /* reduced searches and proofs that were audited; 0: there is no report */
  uint64_t partial; /* audits in which only a sample was tested */
  uint64_t missed;  /* audits in which no state could be tested in full */
  uint64_t sampled; /* states of the searches that were tested */
  uint64_t walked;  /* further states that were */
  const char *failure;       /* the first fact that did not hold, or NULL */
  const char *switched_off;  /* because of failures, as a phrase such as "por and merge" */
  uint32_t has_disagreement; /* interpreter and compiled model disagree; nothing is verified */
  uint32_t lacks_compiled;   /* a proof had no compiled model to compare the interpreter with */
  bool has_withdrawn;        /* an audit has failed when no search could be repeated */
};

/* Warns that a fact has failed, and that the answer is sought again without these methods.
 * NULL: no other method can be trusted either. */
void audit_summary_warn(const char *complaint, const char *methods, FILE *);
/* What follows a proof in a line of the report: nothing, unless an audit could not run. */
const char *audit_summary_caveat(const struct audit_summary *);
/* Prints the line `audit`, if there was one. */
void audit_summary_print(const struct audit_summary *, FILE *);
/* Writes the keys "interpreter_only" and "audit". */
void audit_summary_write(const struct audit_summary *, struct json *);

#endif
