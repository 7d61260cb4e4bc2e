/* cuts.h - what a proof mentions because its author may not have meant it: values that wrap
 * around, and options that a d_step passes over (struct ts_cut). */
#ifndef CAIRN_REPORT_RESULT_CUTS_H
#define CAIRN_REPORT_RESULT_CUTS_H

#include "report/format/json.h"
#include "report/outcome.h"

enum { CUTS_MAX = 16 };

/* The first few in the order of the text, with one for each variable. They outlive the compiled
 * models, and adding one cannot fail. */
struct cuts {
  struct cuts_entry {
    enum ts_cut_kind kind;
    char name[80], file[256];
    uint32_t line, column;
    int32_t value, kept; /* the value before and after, as far as the kind has them */
  } at[CUTS_MAX];
  uint32_t n;
  bool has_more;
};

/* Adds a cut that has happened, with the value that the search recorded, and its truncation. */
void cuts_add(struct cuts *, const struct ts_cut *, int32_t value, int32_t kept);

/* A line for each of the first few, if the outcome is a proof. */
void cuts_print(const struct outcome *, const char *head, FILE *);
/* The JSON key "notes". */
void cuts_write(const struct outcome *, struct json *);

#endif
