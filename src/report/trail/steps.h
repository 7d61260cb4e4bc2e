/* steps.h - states and steps of a run as text.
 *
 * A step shows the process that moved, the source position and the statement, and below them
 * the variables that changed. The mover's own change of location is not listed, since the
 * statement shows it. The state of a claim is left out, but its propositions are shown.
 */
#ifndef CAIRN_REPORT_STEPS_H
#define CAIRN_REPORT_STEPS_H

#include "report/trail/filter.h"
#include "report/trail/propositions.h"
#include "report/trail/remarks.h"
#include "report/trail/steps_label.h"
#include "search/search.h"
#include "ts/describe/inside.h"

#include "ts/ts.h"

#include "base/budget.h"

#include <stdio.h>

struct steps {
  const struct ts *ts;
  FILE *out;
  bool full; /* whole states instead of changes, and all statements */
  bool
      is_unfolded; /* each counting step of a select, and each blocked process, has its lines */
  bool omits_last_fault; /* the verdict that follows the steps says it */
  bool color;
  int columns; /* the line width, from steps_columns() */
  int process_width, position_width, number_width;
  const char *folder; /* its first folder_length bytes begin the file of every statement */
  size_t folder_length;
  const char
      *only_file; /* the one file of all statements, if a terminal cannot repeat it; or NULL */
  /* For steps_replay(): steps in [skip_from, skip_to) are left out. */
  uint32_t skip_from, skip_to;
  uint32_t n_events, n_cycle;  /* the trail's events, and those in its cycle, if it has one */
  bool grows;                  /* the cycle leads to a larger marking */
  struct inside *inside;       /* finds the steps inside an event, or NULL */
  struct details *details;     /* describes the latest event */
  const struct filter *filter; /* may be NULL */
  struct remarks remarks;
  const struct ts_waiters *waiters; /* in the state that steps_state() prints, or NULL */
  uint32_t n_shown;                 /* steps that steps_replay() has printed */
  /* The wraps in the steps that it has not printed, and the first of them. */
  uint64_t n_hidden_wraps;
  uint32_t hidden_step;
  struct details_wrap hidden_wrap;
  uint32_t n_unsearched; /* the last steps before skip_to, whose wraps are unknown */
  uint8_t *any_initial;  /* the bits that are set in some initial state */
  uint8_t *previous;
  uint32_t previous_length;
  struct propositions values; /* in the previous state */
  uint64_t unblamed;          /* as in struct why: these are shown only with `full` */
};

/* Computes the column widths and allocates buffers. False if the budget is exhausted. */
bool steps_open(struct steps *, const struct ts *, FILE *out, struct budget *);
void steps_close(struct steps *, struct budget *);

/* The indent of the lines below a step. */
static inline int steps_indent(const struct steps *steps) {
  return steps->number_width + 4;
}

/* The indent of the values of a failure: below a step, or below the verdict if there is no
 * column of step numbers. */
static inline int steps_note_indent(const struct steps *steps) {
  return steps->number_width > 0 ? steps_indent(steps) : 2;
}

/* A file, or NULL, as columns show it: without the folder that all statements share. */
const char *steps_file(const struct steps *, const char *file);

/* "m.pml:7", or "line 7" in `only_file`. The position must have a file. */
void steps_print_place(const struct steps *, const struct ts_position *);

/* Prints a state. Unless `full` is set, zero variables and empty channels are omitted, and the
 * equal elements of an array are listed as one. */
void steps_state(const struct steps *, const uint8_t *state, bool full);

/* Prints `label` and the values of the propositions in `which`, if there are any. */
void steps_propositions(const struct steps *, const char *label, struct propositions,
                        uint64_t which);

/* Prints the step from `before` to `after`, which is NULL if the event has no successor. */
void steps_step(const struct steps *, uint64_t number, const struct ts_edge *edge,
                const uint8_t *before, uint32_t before_length, const uint8_t *after);

/* Prints only the output of the event's print statements. */
void steps_output(const struct steps *, struct ts_event, const uint8_t *before,
                  uint32_t length);

/* The line width: the terminal's, or else 96. */
int steps_columns(FILE *);
/* Prints an empty line, except on a terminal, where it would push a step out of view. */
void steps_gap(const struct steps *);

/* Prints the initial state and the steps of a trail, until the stream has an error. False if
 * the replay fails (search_walk_close()). */
bool steps_replay(struct steps *, const struct search_trail *, struct budget *);

/* Sums up the steps that steps_replay() has not printed, if there are any. */
void steps_print_hidden(const struct steps *);

#endif
