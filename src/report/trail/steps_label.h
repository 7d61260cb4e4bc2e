/* steps_label.h - the processes, positions and statements of an event, as strings. */
#ifndef CAIRN_REPORT_TRAIL_STEPS_LABEL_H
#define CAIRN_REPORT_TRAIL_STEPS_LABEL_H

#include "report/format/json.h"
#include "ts/describe/inside.h"

#include "ts/ts.h"

/* At most this many steps inside an event are listed. */
#define STEPS_INNER 256u

/* The name of the moving process; "" if there is none. */
const char *steps_mover(const struct ts_shape *, const struct ts_mover *);

/* The text of the mover's statement, or "has ended". */
const char *steps_statement(const struct ts_shape *, const struct ts_mover *);
/* The same within an event, which may be a model error of the claim. */
const char *steps_statement_in(const struct ts_shape *, const struct ts_edge *,
                               const struct ts_mover *);
/* The same for trail files, whose words never change. */
const char *steps_stable_statement(const struct ts_shape *, const struct ts_mover *);

/* For a mover that counts in a select, the one that ends the select, and has its text; else the
 * mover itself. */
const struct ts_mover *steps_as_written(const struct ts_shape *, const struct ts_mover *);

/* True if a claim takes this step alone because the system is stuck outside a valid end. */
bool steps_is_deadlocked(const struct ts *, const struct ts_edge *, const uint8_t *state,
                         uint32_t length);

/* The mover's statement, preceded by "from -> to" in languages with named locations. */
void steps_mover_text(const struct ts_shape *, const struct ts_mover *, const char *statement,
                      char *text, size_t size);

/* "model.pml:12 (loop)", with the label in front of the statement if there is one. Returns what
 * snprintf() does. */
int steps_position_text(const struct ts_mover *, char *text, size_t size);

struct steps_cycle_text {
  char at[64];
};

/* "steps 3 to 8 repeat forever", for the last n_cycle events of a trail. */
struct steps_cycle_text steps_cycle_text(uint32_t n_events, uint32_t n_cycle);

/* Writes the keys "file" and "line". */
void steps_write_position(struct json *, const struct ts_position *);

/* Gives the chain of calls, innermost first: as lines, or as the array "calls". */
void steps_print_calls(const struct ts_call *, int indent, FILE *);
void steps_write_calls(struct json *, const struct ts_call *);

/* Stores the actions of the steps inside an event, at most STEPS_INNER, and returns their
 * number. An event without inner steps gives its own action. `inside` may be NULL. */
uint32_t steps_inner(const struct ts *, struct inside *, const uint8_t *before, uint32_t length,
                     struct ts_event, uint32_t *action);

/* True if the action is no statement of the text. */
bool steps_is_implicit(const struct ts_shape *, uint32_t action);

struct steps_label_options {
  struct inside *inside;      /* finds the steps inside an event, or NULL */
  uint32_t length;            /* the length of the source state */
  bool statements;            /* omit locations, which the graph's nodes already show */
  const struct ts_edge *edge; /* the event's edge; may be NULL if the event has a successor */
};

/* The statements of an event on one line: "P_0: NCS -> choose {…}; Q: …". Cut to
 * fit; control bytes become "?". */
void steps_label(const struct ts *, const struct steps_label_options *, const uint8_t *before,
                 struct ts_event, char *text, size_t size);

/* "assertion", "model error" and so on, for the fault that the edge raised. */
const char *steps_fault_kind(const struct ts_fault *, const struct ts_edge *);

#endif
