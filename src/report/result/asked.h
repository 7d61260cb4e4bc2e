/* asked.h - the answers to --reachable and --values, with which a report opens. */
#ifndef CAIRN_REPORT_RESULT_ASKED_H
#define CAIRN_REPORT_RESULT_ASKED_H

#include "report/format/json.h"
#include "report/outcome.h"

/* ASKED_SCREEN has only a few answers to --reachable. ASKED_BRIEF also shortens the rest. */
enum asked_length { ASKED_FULL, ASKED_SCREEN, ASKED_BRIEF };

/* Prints the answers to --reachable, each line after `head`. The positive ones are left out
 * first; the table of properties has them too. */
void asked_print_goals(const struct outcome *, const char *head, enum asked_length, bool color,
                       FILE *);
void asked_print_values(const struct outcome *, const char *head, enum asked_length, FILE *);
/* Both, and then the verdict, unless that would repeat an answer. */
void asked_print_with_verdict(const struct outcome *, enum asked_length, bool color, FILE *);

/* The key "never_true" of a claim, and the key "values". */
void asked_write_parts(const struct outcome_claim *, struct json *);
void asked_write_values(const struct outcome *, struct json *);

#endif
