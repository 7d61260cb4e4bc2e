/* child.h - one verification in a child process, so that it has a memory budget of its own, and
 * neither an invalid model nor a crash stops the others. */
#ifndef CAIRN_CLI_CHECK_CHILD_H
#define CAIRN_CLI_CHECK_CHILD_H

#include "options/options.h"

#include "base/arena.h"
#include "report/outcome.h"

#include <sys/types.h>

/* The texts that follow the header of a child's reply, in this order. CHILD_REMARKS are the
 * reasons why a pass is vacuous or ignores deadlocks, and CHILD_PROFILE is the profile with the
 * advice. */
enum child_text {
  CHILD_SENTENCE,
  CHILD_UNMET, /* expectations */
  CHILD_TRAIL_COMMAND,
  CHILD_WITNESSES, /* the commands that show them */
  CHILD_REMARKS,
  CHILD_PROFILE,
  CHILD_MESSAGES,
  CHILD_JSON,
  CHILD_JUNIT,
  CHILD_PROPERTIES, /* this and the next two are written by the hooks of struct child */
  CHILD_TRAIL,
  CHILD_REPORT,
  CHILD_TEXTS
};

struct child_head {
  bool was_stopped; /* by a signal, which may have reached only the child, as SIGXCPU does */
  enum outcome_verdict verdict;
  int status;    /* with which the check alone would exit */
  bool searched; /* the next members are valid */
  bool is_vacuous, is_reduced;
  uint64_t stored, largest; /* states of the search that decides, and of the largest one */
  struct number states;     /* `stored` as text, also beyond 64 bits */
  bool is_abstract;         /* some proof has not counted the model's states */
  bool may_lack_memory;     /* more might have decided what it has left undecided */
  bool has_withheld_trail;
  bool was_cut_off; /* by child_stop_if_short_of_cores() */
  uint64_t resident;
  double seconds, elapsed; /* of the searches, and of all */
  uint64_t length[CHILD_TEXTS];
};

struct driver;

struct child_share { /* of the machine; all 0: the whole */
  uint32_t cores;
  uint64_t memory; /* unless its --memory is less */
  bool withholds_trails;
};

struct child {
  const struct options *o; /* with the model as its only operand */
  const char *title;       /* for messages and in JUnit */
  const char *label;       /* in the first column of the table */
  /* Only for `cairn test`: the options as the model lists them, the command that repeats the
   * check or NULL, and as in struct driver_mode. */
  const char *words, *command, *test_suffix;
  bool wants_json, skips_shortening;
  struct child_share share; /* with one, it shows no progress */
  /* Hooks that run in the child before and after the check; or NULL. If the first returns true,
   * it has found a violation itself. A child that has it shows no progress and writes no trail.
   */
  bool (*prepare)(struct child *, FILE *const *text);
  void (*describe)(const struct child *, struct driver *, FILE *const *text);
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

/* Starts the check. With --stats, the whole report is printed. False if no process could be
 * started. The child closes its copy of `batch`, unless that is NULL, so that the other checks
 * and their replies do not count against its budget. */
bool child_start(struct child *, struct arena *batch);
/* Asks the check to end, without ending the command. */
void child_stop(struct child *);
/* Likewise, but only if its plan would use more cores than its share has. */
void child_stop_if_short_of_cores(const struct child *);
/* Waits for a moment. Returns the position of a check that is over, or else n. A request to
 * stop is passed on to all. */
uint32_t child_await_any(struct child *const *running, uint32_t n);
/* Shows a line on the terminal in place of the last one; "" erases that. */
void child_show_progress(const char *line);
/* Waits for the check, and fills in `head` and `text`. A request to stop is passed on. */
void child_finish(struct child *, struct arena *);
void child_show_messages(const struct child *);

#endif
