/* properties.h - what is checked or observed in a model of the IR: invariants, claims, traces,
 * exclusive use of channels, and measures. Read ir.h first. */
#ifndef CAIRN_IR_PROPERTIES_H
#define CAIRN_IR_PROPERTIES_H

#include "ir/process.h"
#include "ts/claim.h"

/* Must hold in every state. */
struct ir_property {
  struct span span;
  const char *text;
  bool is_assertion; /* else an invariant of the command line */
  bool is_of_steps;  /* the atom of a claim with `is_of_steps` */
  struct ir_expr *condition;
};

struct ir_claims {
  struct claim *at;
  uint32_t n, capacity;
};

/* Promela's `trace` and `notrace`: an automaton that moves on the sends and receives of some
 * channels, by any process. In a trace, each watched operation must match an edge of the
 * current location. A negated trace must not reach its end, and stops watching once an
 * operation matches no edge. */
enum { IR_TRACE_RECEIVES = 1, IR_TRACE_SENDS = 2 };

struct ir_trace_edge {
  uint32_t from, to;
  bool any; /* matches every message */
  bool is_send;
  uint32_t channel, n_values;   /* the channel's number; how many leading fields are compared */
  struct ir_expr *const *value; /* expressions over globals; NULL matches any value */
};

struct ir_trace {
  struct span span;
  const char *message;            /* reported when it is violated */
  struct ir_variable *location;   /* the global that holds its location */
  bool negated, has_accept_label; /* accept labels have no effect */
  uint32_t end;                   /* the final location, which has no edges */
  /* By location: where it is in the text, if a run must not come to rest there; else without a
   * source. A run in which all processes have ended is not tested. NULL: no run is. */
  const struct span *unfinished;
  uint32_t n_locations, n_edges;
  const struct ir_trace_edge *edge; /* sorted by `from` */
  uint32_t n_channels;              /* length of `watched` */
  const uint8_t *watched;           /* by channel number: IR_TRACE_RECEIVES, IR_TRACE_SENDS */
};

/* Exclusive use of channels (Promela's `xr` and `xs`). A process may claim that, while it
 * lives, no other process receives from a channel, or sends to it. Testing a channel's contents
 * counts as both uses. A use that violates a claim is a model error, even if the step is not
 * executable. */
enum ir_use { IR_RECEIVES = 1, IR_SENDS = 2 };

struct ir_exclusive_claim {
  const struct ir_process *process;
  const struct ir_expr *channel; /* evaluated by the claiming process */
  enum ir_use use;
  const char *name; /* the channel as the claim writes it, for messages */
};

/* A use of a channel that may need a run-time check. */
struct ir_exclusive_use {
  struct ir_expr *channel; /* the channel expression; may be overwritten with EXCLUSIVE */
  struct ir_expr original; /* a copy of it as the front end made it */
  const struct ir_process *process;
  unsigned use; /* enum ir_use */
};

/* An instance whose claim a use may violate. */
struct ir_claimant {
  const struct ir_exclusive_claim *claim;
  uint32_t number;         /* its process slot */
  struct ir_value channel; /* the claimed channel's number, if that is constant */
};

/* The claims against which an EXCLUSIVE expression checks a use. */
struct ir_exclusion {
  const struct ir_process *process; /* the template that uses the channel */
  uint32_t n;
  const struct ir_claimant *claimant;
};

struct ir_exclusives {
  struct {
    struct ir_exclusive_claim *at;
    uint32_t n, capacity;
  } claim;
  struct {
    struct ir_exclusive_use *at;
    uint32_t n, capacity;
  } use;
};

/* The assignments that a claim makes to its own variables. These are globals that no process
 * refers to. */
struct ir_change {
  uint32_t n_effects;
  const struct ir_effect *effect;
};

struct ir_changes {
  struct ir_change *at;
  uint32_t n, capacity;
};

struct ir_atoms {
  struct ir_property *at;
  uint32_t n, capacity;
};

/* A reference to a label at which no process can be. */
struct ir_dead_label {
  const char *name;
  struct span span;
  uint32_t claim; /* the claim that refers to it; TS_NONE: an invariant or a process */
};

struct ir_dead_labels {
  struct ir_dead_label *at;
  uint32_t n, capacity;
};

struct ir_monitor {
  const struct ts_monitor *code;
  struct ir_variable state;
  const struct ir_expr *element[2]; /* the elements of `state` */
};

/* A value that is compared with a specification, as two trees that share no node. */
struct ir_shown {
  struct ir_expr *value, *copy;
};

/* A numeric expression that the user wants evaluated in each state. */
struct ir_measure {
  const char *text;
  struct ir_expr *value;
};

#endif
