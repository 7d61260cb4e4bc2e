/* inside.h - the steps inside one event, with the messages and prints of each.
 *
 * An event may be a whole atomic sequence. It is fired again with tracing on (struct ts_trace),
 * and its steps are found by following the trace's links back from the last one.
 */
#ifndef CAIRN_REPORT_INSIDE_H
#define CAIRN_REPORT_INSIDE_H

#include "ts/ts.h"

#include "base/budget.h"

#include <stdio.h>

struct inside {
  struct budget *budget;
  const uint8_t *before; /* the source state, which the caller owns */
  uint8_t *row;          /* the successor */
  uint32_t stride;
  struct ts_trace trace;
  uint32_t *step; /* the offsets of the step records in the trace, in order */
  uint32_t n_steps;
  uint64_t capacity;
};

/* False if the budget is exhausted. */
bool inside_open(struct inside *, const struct ts *, struct budget *);
void inside_close(struct inside *);

/* Fires the event and collects its steps. False if the model does not trace steps or memory ran
 * out; the caller then treats the event's action as its only step. */
bool inside_read(struct inside *, const struct ts *, const uint8_t *state, uint32_t length,
                 struct ts_event);

/* The action of step i. */
uint32_t inside_action(const struct inside *, uint32_t i);

enum inside_kind { INSIDE_SEND, INSIDE_RECEIVE, INSIDE_PRINT };

/* A message that is sent or received in a step, or what it prints. */
struct inside_note {
  enum inside_kind kind;
  const char *channel; /* its name; NULL for a print */
  uint32_t index;      /* of the channel in ts_notes.channel, or TS_NONE */
  const char *text;    /* the comma-separated values, or the printed text */
};

/* Calls `visit` with each message and print of step i, in order. */
void inside_each(const struct inside *, const struct ts_shape *, uint32_t i,
                 void (*visit)(void *context, const struct inside_note *), void *context);

/* Prints what step i prints, continuing the line that *is_open says has no end yet. False if it
 * prints nothing. */
bool inside_print_output(const struct inside *, const struct ts_shape *, uint32_t i, int indent,
                         FILE *, bool *is_open);

/* Prints the messages and prints of step i, each on an indented line. */
void inside_print(const struct inside *, const struct ts_shape *, uint32_t i, int indent,
                  FILE *);

#endif
