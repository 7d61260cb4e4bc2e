/* recording.h - a run with all its states, for the debugger. Position k is the state after k
 * steps. */
#ifndef CAIRN_CLI_EDITOR_RECORDING_H
#define CAIRN_CLI_EDITOR_RECORDING_H

#include "cli/trail/display.h"

#include "report/trail/steps.h"

#include "base/capture.h"

#include <jansson.h>

enum { RECORDING_EXPRESSIONS = 8 }; /* that stay compiled */

struct recording {
  const struct display *run;
  const struct ts_shape *shape;
  uint32_t n_steps;
  uint32_t cycle_start; /* a position, or TS_NONE */
  const char *caveat;   /* if the values at the failure are unknown: which are shown */
  size_t stride;
  uint8_t *states;      /* by position, and then the last one for recording_values() */
  struct ts_edge *edge; /* by position: the edge to it, with the length of its state */
  struct steps steps;   /* prints into `text` */
  struct capture text;
  struct recording_expression {
    char *text;          /* NULL: unused */
    struct loaded model; /* has `text` as its last measure and invariant */
  } expression[RECORDING_EXPRESSIONS];
  uint32_t n_compiled;
};

/* Replays the run. False after a message. Close it in any case. */
bool recording_open(struct recording *, const struct display *);
void recording_close(struct recording *);

static inline const uint8_t *recording_state(const struct recording *r, uint32_t position) {
  return r->states + position * r->stride;
}

/* Likewise, but a last step that fails is executed only up to there. */
static inline const uint8_t *recording_values(const struct recording *r, uint32_t position) {
  return recording_state(r, position == r->n_steps ? position + 1 : position);
}

/* The first process that moves in the step to a position from 1 on; NULL if none does. */
const struct ts_mover *recording_mover(const struct recording *, uint32_t position);
/* The statements of that step, until the next call for another one. */
const struct details *recording_details(struct recording *, uint32_t position);

/* True if the step to a position only counts in a select, and so is not printed. */
bool recording_is_folded(struct recording *, uint32_t position);
/* True if the same process then goes on with that select. The debugger does not stop there. */
bool recording_is_within_select(struct recording *, uint32_t position);
/* The nearest other position that is not within a select, or this one at an end of the run.
 * `direction` is 1 or -1. */
uint32_t recording_neighbour(struct recording *, uint32_t position, int direction);

/* The caller owns these texts: the step to a position, as `cairn trail` prints it; and how the
 * run ends. */
json_t *recording_step_text(struct recording *, uint32_t position);
json_t *recording_ending(struct recording *);
/* The explanation of the error, as `cairn trail` prints it after the steps. */
json_t *recording_cause(struct recording *, struct arena *);

/* The value of an expression over globals and remote references, or else why it has none. */
bool recording_evaluate(struct recording *, uint32_t position, const char *expression,
                        json_t **text);

#endif
