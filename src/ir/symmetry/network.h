/* network.h - a model as the proof of its symmetry sees it: a fixed list of processes, whose
 * steps are symbolic.
 *
 * The proof covers the states *behind the gate*: every `run` has happened, and no process has
 * been removed. Each process number then has one proctype and known arguments, and each channel
 * number one channel. A *node* is a location at which a step begins or ends. A *step* is an
 * edge, together with as much of its atomic sequence as is deterministic.
 *
 * The files run in the order of the sections below. src/ir/PROOFS.md has the
 * argument.
 */
#ifndef CAIRN_IR_SYMMETRY_NETWORK_H
#define CAIRN_IR_SYMMETRY_NETWORK_H

#include "ir/symmetry/term.h"
#include "ts/symmetry.h"

/* The conditions under which an evaluation raises each kind of fault. */
enum { FAULT_ERROR, FAULT_ASSERTION, FAULT_PRINT, FAULT_EXCLUSIVE, FAULT_KINDS };
struct faults {
  uint32_t of[FAULT_KINDS];
};

static inline bool has_faults(const struct faults *f) {
  for (uint32_t kind = 0; kind < FAULT_KINDS; kind++)
    if (f->of[kind] != TERM_FALSE)
      return true;
  return false;
}

/* The parts of a step, which are evaluated under different conditions. */
enum { PHASE_GUARD, PHASE_MESSAGE, PHASE_EFFECT, PHASES };

enum step_flag {
  STEP_CONTINUES = 1, /* the process keeps control */
  STEP_ELSE = 2,
  STEP_ESCAPE = 4,      /* it begins the escape of an `unless` */
  STEP_SAME_ESCAPE = 8, /* it has the escape number of the edge before it */
  STEP_SENDS = 16,
  STEP_RECEIVES = 32,
  STEP_SORTED = 64,
  STEP_RANDOM = 128,
  STEP_KEEPS = 256,      /* the message stays in the channel */
  STEP_LATE = 512,       /* the channel operation follows the effects */
  STEP_BAD_ARITY = 1024, /* the number of values is not that of the channel's fields */
  STEP_RUNS = 2048       /* it starts a process, which cannot happen behind the gate */
};

/* A term for a cell, or for an edge. */
struct binding {
  uint32_t key, term;
};

struct bindings {
  struct binding *at;
  uint32_t n, capacity;
};

/* A message that a later edge of a step puts into an unordered channel, under a condition. */
struct message {
  uint32_t channel, condition;
  const uint32_t *field;
};

/* An operation on a computed channel gives one step for each channel that it may denote, and
 * one without a channel for invalid numbers. */
struct step {
  uint32_t from, to;
  uint32_t edge;  /* the first one, as an index into actor.edge */
  uint32_t rank;  /* steps of a node with the same rank may be listed in any order */
  unsigned flags; /* enum step_flag */
  uint32_t guard;
  struct faults faults[PHASES];
  uint32_t channel, selector; /* the channel's index, or TS_NONE; the term for its number */
  uint32_t match;             /* the condition of a receive on the message */
  /* By field: the value sent, or the one that a receive demands; TERM_NONE if there is none. */
  uint32_t *field;
  uint32_t n_fields;
  uint64_t used_fields; /* the fields that a receive compares or stores; bit i % 64 */
  /* The cells that it changes, all at once. A write to the count of a channel is the number of
   * messages that later edges append. If the channel is ordered, that is 0 or 1, and the writes
   * to its fields are that message. */
  struct bindings writes;
  struct {
    struct message *at;
    uint32_t n, capacity;
  } messages;               /* in any order */
  struct bindings executes; /* the conditions under which it executes edges, by their index */
  bool is_shared, waits;    /* the step, or its guard, accesses what others can access */
};

struct node {
  bool is_reached; /* by constant propagation */
  bool is_node;
  bool is_covered; /* the gate admits states in which the process is here */
  bool is_early;   /* a `run` may follow */
  uint32_t first_step, n_steps;
  uint32_t provided;
  struct faults provided_faults;
  struct ir_value *known; /* by tracked cell; NULL unless is_reached */
};

/* A process. */
struct actor {
  const struct ir_process *process;
  const struct ir_instance *instance;    /* NULL in a model without instances */
  const struct ir_value *argument;       /* NULL: unknown */
  const struct ir_range *argument_range; /* bounds on the arguments, if it is run */
  const struct ir_edge **edge;           /* sorted by location */
  const uint32_t *first_edge;            /* by location */
  uint32_t shift;                        /* in slots, from the first instance of its proctype */
  uint32_t location;                     /* the cell that holds it */
  uint32_t first_channel;                /* the first channel that it owns */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } tracked;         /* the cells that no other process or property accesses */
  struct node *node; /* by location */
  struct step start; /* the values that its variables get when it is created */
  struct {
    struct step *at;
    uint32_t n, capacity;
  } step;
};

struct channel {
  const struct ir_channel *declared;
  uint32_t shift;       /* the `shift` of its owner */
  uint32_t count;       /* the cell of the number of messages, or TS_NONE for a rendezvous */
  uint32_t first_field; /* the cells that stand for the fields of any one message */
};

/* The cells after the slots. They stand for values that no renaming changes. */
enum { INPUT_LIVE, INPUT_TIMEOUT, INPUT_STUCK, INPUT_NONPROGRESS, INPUT_ACCEPTED, INPUTS };

struct network {
  struct ir_model *model;
  const struct ir_actions *actions;
  const struct ts_shape *shape;
  struct arena *arena; /* for all of this; closed once the groups are built */
  struct terms terms;
  int64_t loop_work; /* a reserve, from which long steps add to the work that is left */
  int64_t data_work; /* the work that is left for the search for interchangeable data */
  /* The conditions of stated fairness, and those of each action; set when first needed. */
  const struct ts_fairness *fairness;
  const struct ts_mover *mover;
  uint32_t n_cells, n_actors, n_channels;
  uint32_t max_values; /* the most values that a cell's list may have */
  struct actor *actor; /* by process number */
  struct channel *channel;
  struct instance_constants *constants; /* NULL in a model without instances */
  uint32_t creator;                     /* the process that runs the others, or TS_NONE */
  /* The processes from first_removable on can be removed behind the gate. Those from `joined`
   * on are, once all of them have ended; it is TS_NONE if neither a test of _nr_pr nor fairness
   * needs that. */
  uint32_t first_removable, joined;
  struct ts_obstacle join; /* why it is needed */
  bool waits_for_removals; /* a process uses `timeout`, and some process can be removed */
  struct ts_obstacle *obstacle;
};

/* ---- network.c ---- */

/* Ends the analysis with an obstacle. The text must outlive the network. */
[[noreturn]] void network_refuse(struct network *, const char *cause, struct span);
/* True if the control graphs have the same size, so that one may be a copy of the other. */
bool network_is_alike(const struct ir_process *, const struct ir_process *);
/* A quick test that spares many models the analysis. */
bool network_may_have_copies(const struct ir_model *);
/* Lists the processes. False if no two of them are alike. */
bool network_find_actors(struct network *);
/* True if two edges are copies of one option, as `any` and a short `select` make them. */
bool network_are_copies(const struct ir_edge *, const struct ir_edge *);
/* The same quick test for data: true if some process chooses among the values of a range. */
bool network_has_choice(const struct ir_model *);
/* Lists the channels and the cells. */
void network_find_cells(struct network *);
/* The cell of a variable's first element. A local of a proctype is that of `self`. */
uint32_t network_cell(const struct network *, const struct actor *self,
                      const struct ir_variable *);
/* Adds a value to a list. True if that changed it. */
bool network_add_value(struct network *, struct value_list *, int32_t value);

/* ---- propagate.c: fills actor.start, node.is_reached and node.known ---- */

struct machine;
void network_propagate(struct machine *, struct actor *);

/* ---- steps.c: finds the nodes and their steps ---- */

void network_find_steps(struct machine *, struct actor *);
/* edges.c: refuses errors that the steps do not describe exactly. Call it after the last pass.
 */
void network_check_handshakes(struct network *);

/* ---- values.c ---- */

/* Extends the values of the cells until no step writes another. True if there were new ones. */
bool network_close_values(struct network *);
/* Makes the tracked cells with one value known everywhere. */
void network_settle_values(struct network *);

/* ---- gate.c ---- */

/* Sets node.is_covered. With `skips_setup`, the gate also waits for the code with which `init`
 * prepares the data. False if that makes no difference. */
bool network_cover(struct network *, bool skips_setup);
/* True if fairness to processes or marks may apply. */
bool network_is_fair(const struct network *);
/* Finds out which removals the model waits for. */
void network_find_removals(struct network *);
/* Refuses the model if it can tell that processes are not removed. */
void network_check_removals(struct network *);
/* Keeps processes from being removed behind the gate. Returns how many must be live for
 * none to be removed, or TS_NONE if the model needed no change. */
uint32_t network_disable_removals(struct network *);

/* ---- removals.c ---- */

/* How the translation of a counterexample removes a process. It outlives the network. */
struct ts_removals network_removals(const struct network *, uint32_t number);

#endif
