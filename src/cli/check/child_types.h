/* child_types.h - a check in a child process, and its reply. See child.h. */
#ifndef CAIRN_CLI_CHECK_CHILD_TYPES_H
#define CAIRN_CLI_CHECK_CHILD_TYPES_H

#include "options/options.h"

#include "base/arena.h"
#include "report/outcome.h"
#include "transport/ranks.h"

#include <sys/types.h>

/* The texts that follow the header of a child's reply, in this order. CHILD_REMARKS are the
 * reasons why a pass is vacuous or ignores deadlocks, and CHILD_PROFILE is the profile with the
 * advice. */
enum child_text {
  CHILD_SENTENCE,
  CHILD_CAUSE,
  CHILD_UNMET, /* expectations */
  CHILD_TRAIL_COMMAND,
  CHILD_WITNESSES, /* the commands that show them */
  CHILD_REMARKS,
  CHILD_PROFILE,
  CHILD_MESSAGES,
  CHILD_JSON,
  CHILD_JUNIT,
  CHILD_INPUTS,     /* remote_list_inputs() */
  CHILD_PROPERTIES, /* this and the next two are written by struct child_hooks */
  CHILD_TRAIL,
  CHILD_REPORT,
  CHILD_TEXTS
};

struct child_head {
  bool was_stopped; /* by a signal, which may have reached only the child, as SIGXCPU does */
  enum outcome_verdict verdict;
  int status;    /* the exit status that the check alone would have */
  bool searched; /* the next members are valid */
  bool is_vacuous, is_reduced;
  uint64_t stored, largest; /* states of the search that decides, and of the largest one */
  struct number states;     /* `stored` as text, also beyond 64 bits */
  bool is_abstract;         /* some proof has not counted the model's states */
  bool may_lack_memory;     /* more might have decided what it has left undecided */
  bool skips_deadlocks;     /* deadlocks are errors, but only formulas were checked */
  bool has_withheld_trail;
  bool is_void;     /* its rank may have had other files, so rank 0 must repeat it */
  bool was_cut_off; /* by child_stop_if_short_of_cores() */
  uint64_t resident;
  double seconds, elapsed; /* the time of the searches, and of the whole check */
  uint64_t length[CHILD_TEXTS];
};

struct driver;

struct child_share { /* a share of the machine; all 0: the whole */
  uint32_t cores;
  uint64_t memory; /* unless its --memory is less */
  bool withholds_trails;
};

struct child;

struct child_hooks { /* run in the child before and after the check; either may be NULL */
  /* True if it has replied itself, in `head` and the texts. A child that has it shows no
   * progress and writes no trail. */
  bool (*prepare)(struct child *, FILE *const *text);
  void (*describe)(const struct child *, struct driver *, FILE *const *text);
};

struct child {
  const struct options *o; /* with the model as its only operand */
  const char *title;       /* for messages and in JUnit */
  const char *label;       /* in the first column of the table */
  /* Only for `cairn test`: the options as the model lists them, the command that repeats the
   * check or NULL, and as in struct driver_mode. */
  const char *words, *command, *test_suffix;
  bool wants_json, skips_shortening;
  bool is_trial;            /* it tests fences: no trail, and no check without weak memory */
  struct child_share share; /* a child with a share shows no progress */
  const struct child_hooks *hooks; /* may be NULL */
  const char **hint;               /* texts for `hooks` */
  uint32_t n_hints;
  bool wants_trail; /* `hooks` are to write CHILD_TRAIL */
  bool lists_inputs;
  bool is_first;  /* it is its command's first, and alone: nothing has read standard input */
  bool is_served; /* it runs for another rank */
  struct ranks *ranks; /* needed unless `rank` is 0 */
  uint32_t rank; /* the rank that runs it, with one core and its own memory; 0: this process */
  struct ranks_message message; /* the reply of that rank, until child_finish() */
  pid_t pid;
  bool is_stopped; /* by child_stop() */
  int reply;       /* becomes readable when the check is over */
  struct child_head head;
  const char *text[CHILD_TEXTS]; /* CHILD_JSON is valid only if it is wanted */
};

struct children {
  struct child *at;
  uint32_t n, capacity;
};

#endif
