/* sim.h - the state of a simulation, shared by the files of `cairn sim`. */
#ifndef CAIRN_CLI_SIM_SIM_H
#define CAIRN_CLI_SIM_SIM_H

#include "cli/sim/events.h"
#include "cli/trail/open_trail.h"
#include "driver/load/loader.h"

#include "report/trail/run_table.h"
#include "report/trail/why.h"
#include "ts/memory.h"

#include <string.h>

/* Why the run ended. SIM_CLAIM_STUCK: the product with the claim has no successor. SIM_STOPPED:
 * only the claim still moves. */
enum sim_end {
  SIM_LIMIT,
  SIM_VALID_END,
  SIM_DEADLOCK,
  SIM_CLAIM_STUCK,
  SIM_STOPPED,
  SIM_MODEL_ERROR,
  SIM_QUIT
};

/* The longest error message. */
#define SIM_TEXT 400u

struct display;

struct sim {
  const struct options *o;
  bool (*show)(const struct display *); /* passed to command_sim_with(), or NULL */
  void *context;
  struct loaded loaded;
  const struct ts *ts; /* the model, or its product with a claim */
  struct ts *product;  /* the latter, or NULL */
  struct steps steps;
  struct run_table *table; /* that of --table, or NULL */
  struct sim_events events;
  struct open_trail trail;    /* the trail of --from; zero without that option */
  struct search_trail prefix; /* the part of it with which the run begins */
  bool is_interactive;
  bool shows_steps; /* steps are printed on standard output */
  bool is_quiet;    /* --quiet: only the model's own output is printed */
  bool is_silent;   /* an option sends a file to standard output */
  bool has_error;   /* the run violated a property, or an event ended in a model error */
  uint8_t *states;  /* one row each: the whole run if interactive, else its last state */
  struct sim_entry {
    uint32_t length;
    uint32_t holder; /* the process that is inside an atomic sequence (events.h) */
  } *entry;          /* one for each row */
  uint64_t n, capacity;
  uint64_t n_steps; /* steps so far */
  uint64_t seed, random;
  enum sim_end end;
  uint32_t initial;
  /* the event of each step, if keeps_events: for charts and JSON after the run */
  struct ts_event *event;
  uint64_t n_events, event_capacity;
  bool keeps_events;
  uint64_t error_step;
  char error[SIM_TEXT]; /* the first violation, or "" */
  struct why why;       /* after a deadlock: what each process waits for */
};

static inline uint8_t *sim_state(const struct sim *s, uint64_t i) {
  return s->states + i * s->events.expand.batch.stride;
}

/* The run so far, if keeps_events. */
static inline struct search_trail sim_trail(const struct sim *s) {
  return (struct search_trail){
      .initial = s->initial, .n_events = (uint32_t)s->n_events, .event = s->event};
}

/* True if the options name a claim or a formula that is to run with the model. */
static inline bool sim_has_claim(const struct options *o) {
  return o->value[OPTION_LTL].given ||
         (o->value[OPTION_CLAIM].given && strcmp(o->value[OPTION_CLAIM].text, "none") != 0);
}

/* Loads the model for the trail of --from, and sets `prefix` (from_trail.c). False after a
 * message. */
bool sim_open_from(struct sim *);

/* Enters an initial state and takes the steps of the prefix (run.c). False if memory ran
 * out, or after a message. */
bool sim_begin(struct sim *);

/* Lists the events of the current state in events.expand. False if memory ran out. */
bool sim_list(struct sim *);

/* Fires event `i` of the current state and shows it. Sets *failed if the run cannot go on after
 * it. False if memory ran out. */
bool sim_take(struct sim *, uint32_t i, bool *failed);

/* Prints the run so far as a table. */
void sim_print_table(struct sim *);

/* For a state without events: sets `end` and reports it. */
void sim_report_end(struct sim *);

/* Lets the user choose each event (interactive.c). False if memory ran out. */
bool sim_run_interactive(struct sim *);

/* After the run, writes the table, charts and JSON that the options request (output.c). The
 * arena must be guarded. False after an error, which has been reported. */
bool sim_show(struct sim *);

#endif
