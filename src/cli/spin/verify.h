/* verify.h - one verification of `cairn spin`: verify.c decides what to check, search.c runs
 * the searches, log.c collects their errors and report.c prints the result. */
#ifndef CAIRN_CLI_SPIN_VERIFY_H
#define CAIRN_CLI_SPIN_VERIFY_H

#include "cli/spin/spin.h"
#include "driver/driver.h"

#include <pthread.h>

struct spin_search { /* what the search checks */
  const char *claim; /* may be NULL */
  bool acceptance, progress;
  bool ignores_cycles; /* the claim may have some, which are no errors */
  bool skips_ends;     /* -a disables the check for invalid end states */
  bool has_unchecked;  /* the model has a property that Cairn cannot check */
  bool has_trace;
  bool writes_trails;         /* its embedded C calls putrail() */
  struct spin_words property; /* the options of `cairn check` that say all this */
};

/* log.c */

struct spin_line { /* one of the two is NULL */
  const char *text;
  const char *path; /* a trail that was written */
};

struct spin_log {
  struct spin *s;
  pthread_mutex_t lock;
  uint64_t number; /* the number of the last error */
  struct {
    struct spin_line *at;
    uint32_t n, capacity;
  } lines;
  struct {
    struct search_error *at; /* their trails are not kept */
    uint32_t n, capacity;
  } distinct;
};

/* The callbacks of struct driver_mode. A reset also deletes the trails in the log. */
void spin_log_reset(void *log);
void spin_log_error(void *log, const struct ts_shape *, const struct search_error *,
                    uint64_t depth);
void spin_log_trail(void *log, const char *path);
void spin_log_print(const struct spin_log *);
/* Moves the lines to `aside` and renames their trails, so that another search can run. */
void spin_log_set_aside(struct spin_log *, struct spin_log *aside);
/* Either puts them back in place of the present ones, or deletes them. */
void spin_log_end_aside(struct spin_log *, struct spin_log *aside, bool restores);

/* search.c */

struct spin_result {
  struct driver *driver;         /* NULL after a message */
  char *messages;                /* the driver's messages, from malloc(); or NULL */
  uint64_t table_bytes;          /* the size of the bit table; 0: another store was used */
  bool is_too_deep;              /* states beyond the depth of -m were left out */
  enum search_limit first_limit; /* with is_too_deep: what ended the unbounded search */
};

/* Runs the searches that the flags ask for, and returns the one to report. */
struct spin_result spin_search(struct spin *, const struct spin_search *, struct spin_log *);
void spin_result_close(struct spin_result *);

/* report.c */

/* pan's words for an error. */
const char *spin_error_text(struct arena *, const struct ts_shape *,
                            const struct search_error *);
void spin_print_summary(const struct spin *, const struct spin_search *,
                        const struct spin_result *);

#endif
