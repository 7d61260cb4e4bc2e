/* ir.h - the intermediate representation (IR): a network of extended finite automata.
 *
 * Promela and DVE are lowered to the IR, so layout, read and write sets, code generation and
 * reports are written once. A model has typed variables, channels and process *templates*
 * (proctypes). A template has control locations and edges. An edge has a guard, at most one
 * channel operation and a list of effects, evaluated in that order. The front end has resolved
 * names and checked types, so the passes report no user errors. A model lives in one arena.
 *
 * Differences between languages are data, not modes. DVE has committed locations and `late`
 * channel operations. Promela has atomic sequences, d_step, channels as values, and processes
 * that start and end (`has_instances`). A model pays only for the features that it uses.
 *
 * Process numbers. The initial processes are numbered from 0 in the order of model->active. A
 * new process gets the count of live processes as its number, since only the youngest can end
 * (IR_ENDS). Process n occupies *process slot* n of the state vector. In DVE, each template is
 * exactly one process, which never ends.
 *
 * Atomic sequences. After an edge with IR_KEEPS_CONTROL, no other process moves and the state
 * is not stored. If the process then blocks, the state is stored and any process may move. A
 * rendezvous send is followed at once by a receive, whose own flag decides whether the receiver
 * has control. At a location with IR_IN_DSTEP, only the first executable edge is taken, and
 * blocking is a model error. An event is a whole sequence, from one stored state to the next.
 */
#ifndef CAIRN_IR_IR_H
#define CAIRN_IR_IR_H

#include "ir/types.h"
#include "ts/claim.h"

/* ---- processes ---- */

enum ir_location_flag {
  IR_COMMITTED = 1, /* while some process is here, only processes at such locations move */
  IR_ACCEPTING = 2,
  IR_PROGRESS = 4,
  IR_VALID_END = 8, /* a process may stay here forever */
  IR_IN_DSTEP = 16, /* inside a d_step, so never in a stored state */
};

struct ir_location {
  const char *name;
  struct span span;
  unsigned flags;
};

/* The effects of an edge run in order, after the process has changed its location.
 *
 * A rendezvous evaluates both guards, the sender's first, and then all sent values in the old
 * state. It assigns them to the receiver's targets in order. Then the receiver moves and runs
 * its effects, and finally the sender does. An operation on a buffered channel comes before the
 * move, or after the effects if it is `late`. A synchronous system ignores channel operations.
 */
enum ir_effect_kind {
  IR_ASSIGN,
  IR_ASSERT, /* raises a fault if `value` is 0; the event continues */
  IR_PRINT,  /* prints `text` with the arguments; without a text, only evaluates one */
  /* starts `process` with the arguments and priority `value` (NULL: 1), and assigns its number
   * to `target`, if any. A model error if IR_MAX_LIVE processes are live */
  IR_RUN,
  IR_C_CODE, /* runs `fragment`, which may read and write all that it names (embedded.h) */
  /* gives process argument[0], if live, the priority `value`; a model error unless that is 1 to
   * 255 */
  IR_SET_PRIORITY
};

struct ir_effect {
  enum ir_effect_kind kind;
  struct span span;
  struct ir_expr *target; /* VARIABLE, ELEMENT or FOREIGN */
  struct ir_expr *value;
  const char *text; /* PRINT: the format, with escapes resolved; see struct ts_print */
  struct ir_process *process;
  const struct ir_fragment *fragment;
  uint32_t n_arguments;
  struct ir_expr *const *argument;
};

#define IR_MAX_LIVE 255u

/* The limit for a model with instances. A one-byte tag names the template; 0 is an empty
 * slot. */
#define IR_MAX_TEMPLATES 254u

/* The limit on channels that exist at once, where channels are values. */
#define IR_MAX_CHANNELS 255u

enum ir_sync { IR_NO_SYNC, IR_SEND, IR_RECEIVE };

enum ir_edge_flag {
  IR_KEEPS_CONTROL = 1, /* the process keeps control afterwards */
  IR_ENDS = 2,          /* removes the process; executable only if it is the youngest */
};

struct ir_edge {
  struct span span;      /* the whole transition */
  uint32_t from, to;     /* locations */
  struct ir_expr *guard; /* NULL: true */
  enum ir_sync sync;
  struct ir_channel *channel;
  uint32_t n_values; /* sent expressions, or targets of a receive: 0 or channel->n_fields */
  struct ir_expr *const *value;
  bool late;                            /* buffered: the operation follows the effects (DVE) */
  const struct ir_operation *operation; /* on a channel value, or NULL; excludes `sync` */
  unsigned flags;                       /* enum ir_edge_flag */
  bool has_arguments;    /* `shown` is the span's text with an inline's arguments */
  const char *shown;     /* the statement's text if the span covers more, or NULL */
  struct span call_site; /* for a statement of an inline: the call */
  const void *call;      /* identifies that call, for reports */
  /* 0, or the number of an escape sequence (`unless`). A location's edges are tried in order.
   * An executable edge with a number disables the later ones that have a different number */
  uint32_t escape;
  uint32_t n_effects;
  const struct ir_effect *effect;
};

/* A statement to which no control path leads, for reports. */
struct ir_unreachable {
  struct span span, call_site; /* as in ir_edge */
  const void *call;
  bool is_end;
};

/* A process template. */
struct ir_process {
  const char *name;
  struct span span;
  uint32_t index; /* in model->process */
  uint32_t n_variables, n_locations, n_edges;
  struct ir_variable **variable;
  const struct ir_location *location;
  const struct ir_edge *edge;     /* in the order of the text */
  const struct ir_edge *original; /* the edges before optimisation, or NULL if unchanged */
  uint32_t n_unreachable;
  const struct ir_unreachable *unreachable;
  uint32_t initial;              /* location */
  uint32_t n_parameters;         /* the parameters are the first variables */
  uint32_t n_starts;             /* `start` holds the effects that run when an instance is */
  const struct ir_effect *start; /* created, once its variables and channels are set up */
  uint32_t n_cleared;            /* ir_clear_dead() added this many at the end of `start` */
  struct ir_expr *provided;      /* no edge is executable while this is 0; or NULL */
  int32_t priority;              /* of the initial instances; `run` gives 1 by default */
  bool is_deterministic;         /* a second executable edge at a location is a model error */
  bool is_property;              /* a property automaton, which is not part of the system */
  bool accepts;                  /* has an acceptance condition other than IR_ACCEPTING */
  /* filled by ir_layout(): */
  uint32_t component, location_offset, location_slot, location_bytes;
  /* With instances, offsets are relative to the frame, also those of local variables and
   * channels. Slot and variable numbers are those of the template's first instance; those of
   * another instance are shifted by a constant. */
  uint32_t frame_bytes, frame_slot, frame_variable;
  uint32_t priority_offset; /* one byte, if the model uses priorities */
  uint32_t n_instances, n_own_channels;
  bool can_end; /* an IR_ENDS edge is reachable in the control graph */
};

/* Edge i as it was before optimisation, for reports. */
static inline const struct ir_edge *ir_original_edge(const struct ir_process *p, uint32_t i) {
  return p->original != NULL ? &p->original[i] : &p->edge[i];
}

/* A value that may be known statically. */
struct ir_value {
  int32_t value;
  bool known;
};
static const struct ir_value ir_unknown = {0, false};

/* A possible process: one template in one process slot. */
struct ir_instance {
  struct ir_process *process;
  const struct ir_value *argument;     /* initial values of the parameters; NULL: unknown */
  uint32_t first_slot, first_variable; /* of this frame, in the shape */
  uint32_t first_action;               /* filled by ir_actions() */
};

/* A process slot: the fixed part of the state vector that holds process number n. The frames of
 * its instances overlap. If there are several, the first byte is a *tag* that names the current
 * template: its index in model->process + 1, or 0 if the slot is empty. */
struct ir_slot {
  uint32_t n_instances;
  struct ir_instance *instance;
  uint32_t offset, bytes, component;
  uint32_t tag_slot; /* TS_NONE if there is only one instance */
};

/* Must hold in every state. */
struct ir_property {
  struct span span;
  const char *text;
  bool is_assertion; /* else an invariant of the command line */
  struct ir_expr *condition;
};

struct ir_names {
  const char **at;
  uint32_t n, capacity;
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
  uint32_t n_edges;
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

/* A numeric expression that the user wants evaluated in each state. */
struct ir_measure {
  const char *text;
  struct ir_expr *value;
};

/* Optimisations of the IR that reduce the number of states. See opt/opt.h. */
enum ir_reduction {
  IR_MERGE = 1, /* statement merging: a local step is joined to the step before it */
  IR_DEAD = 2   /* dead variables, which are written before their next read, are set to zero */
};

struct ir_model {
  struct arena *arena;
  const char *name; /* file name */
  const char *language;
  const struct source *source;
  uint64_t hash;    /* of the text, the options and the invariants */
  bool synchronous; /* all processes move at once (DVE: system sync) */
  bool deadlock_is_error;
  bool has_instances;   /* processes as in Promela; otherwise exactly one per template */
  bool lossy;           /* sends to full channels lose the message */
  bool end_needs_empty; /* a valid end needs empty channels */
  bool uses_priority;   /* only executable processes of the highest priority move */
  bool uses_last;
  struct span priority_use, last_use,
      status_use;                   /* first uses; status_use is of enabled() or pc_value() */
  bool wants_control;               /* ir_control() will be called */
  bool wants_backward, wants_lists; /* predecessors are needed; so is code that lists them */
  const struct observed *assumed;   /* assumed in computing predecessors, or NULL */
  unsigned reductions;              /* enum ir_reduction: those to apply */
  unsigned checked; /* likewise: not applied, but the self-check tests their facts */
  enum ts_merging merging;
  bool merges_unfairly; /* something was merged that TS_MERGE_FAIR would not merge */
  uint32_t n_merged;    /* edges into which a following edge was merged */
  uint32_t n_cleared;   /* effects that set dead variables to zero */
  uint32_t n_active;
  struct ir_process **active; /* the initial processes by number */
  uint32_t wanted_slots;      /* process slots that ir_layout() should provide; 0: it decides */
  /* How ir_layout() bounds the number of processes. The looser bounds reproduce the action
   * numbers in trails of format 1. */
  enum ir_live_bound { IR_LIVE_TIGHT, IR_LIVE_BY_LOCALS, IR_LIVE_UNBOUNDED } live_bound;
  /* filled by ir_layout() if has_instances: */
  uint32_t n_slots;
  struct ir_slot *slot;
  /* bound on the process slots needed. If it exceeds n_slots, a `run` that finds no free slot
   * requests a new layout */
  uint32_t max_slots;
  const char *slots_limit; /* describes the limit of Cairn that lowered max_slots, or NULL */
  bool has_tags;           /* frames begin with a byte for the tag */
  bool live_varies;        /* processes start or end, so one byte of the state counts them */
  uint32_t live_offset, live_slot, last_offset, last_slot;
  uint32_t n_symbols; /* symbol[v]: the name of symbolic value v, or NULL; for prints */
  const char *const *symbol;
  uint32_t n_globals, n_channels, n_processes, n_properties, n_unchecked;
  struct ir_variable **global;
  struct ir_channel **channel;
  struct ir_process **process; /* includes any property automaton */
  struct ir_property *property;
  uint32_t n_measures;
  struct ir_measure *measure;
  const char **unchecked;
  struct ir_atoms atoms; /* the atomic propositions of the claims */
  struct ir_changes changes;
  const struct ir_trace *trace; /* with instances only; NULL: none */
  struct ir_exclusives exclusives;
  struct ir_embedded *embedded; /* NULL: no embedded C */
  struct ir_claims claims;
  struct ir_names unselected; /* claims in the text that were not loaded */
  uint32_t claim_start;       /* see ts_notes */
  bool is_revised; /* revisions 0 and 1 of the language's rules differ for this model, so trails
                    * and checkpoints record which one applies */
};

/* Add an invariant or a measure from the command line; the source is its text. An invariant
 * changes the model's hash. A measure does not, because it leaves the model's meaning alone. */
void ir_add_invariant(struct ir_model *, const struct source *, struct ir_expr *condition);
void ir_add_measure(struct ir_model *, const struct source *, struct ir_expr *value);

/* Adds an atomic proposition and returns its number. The atoms of one claim must be added
 * consecutively. */
uint32_t ir_add_atom(struct ir_model *, const char *text, struct span, struct ir_expr *);
/* Appends a variable to those of a process, or to the globals if that is NULL. */
void ir_add_variable(struct ir_model *, struct ir_variable *, struct ir_process *);

/* Adds a one-state claim that accepts the runs on which the condition holds infinitely often.
 * `description` is used in messages and is not copied. */
void ir_add_acceptance(struct ir_model *, const char *description, struct span,
                       struct ir_expr *);

/* ---- hidden variables ---- */

/* True if an event may read the global's initial value, or one that an earlier event wrote.
 * Such a variable must not be hidden. When in doubt, the answer is true. */
bool ir_is_carried(const struct ir_model *, const struct ir_variable *);
/* True if the expression may read the variable. */
bool ir_is_read(const struct ir_expr *, const struct ir_variable *);

/* ---- layout ---- */

/* Lays out the state vector and fills in the model's layout fields. Returns a shape with
 * variables, slots, components and lengths, but no actions yet. The components are the globals
 * (if any), each process and each buffered channel. Returns NULL, with a message in *why, if
 * the vector would be longer than TS_MAX_BYTES. */
struct ts_notes;
struct ts_shape *ir_layout(struct ir_model *, const char **why);

/* After ir_layout(): wraps in EXCLUSIVE each use of a channel that may violate the `xr` or `xs`
 * claim of another process. */
void ir_add_exclusive_checks(struct ir_model *);
/* Undoes ir_add_exclusive_checks(). */
void ir_remove_exclusive_checks(struct ir_model *);

/* The first phase of ir_layout() for a model with instances: decides which templates may occupy
 * each process slot (process_slots.c). It assigns no offsets. */
void ir_assign_slots(struct ir_model *);
/* The slots, variables and components of a model with instances (frames.c). ir_frames() returns
 * false if they exceed a limit. */
struct ir_frames {
  struct ts_variable *variable;
  struct ts_slot *slot;
  struct ts_component *component;
  uint32_t n_variables, n_slots, n_components, bytes;
};
bool ir_frames(struct ir_model *, struct ir_frames *);

/* The writable notes of a shape under construction. The first call creates them. */
struct ts_notes *ir_notes(const struct ir_model *, struct ts_shape *);

/* Lists the channels in the shape's notes, and marks the variables that hold their contents. */
struct ts_variable;
void ir_channels(const struct ir_model *, struct ts_variable *, struct ts_shape *);

/* File, line and column of the beginning of a span. */
struct ts_position ir_position(struct span);

/* The position in the state vector of one field of one buffered message. Message 0 is the
 * oldest, and unused cells are zero. */
struct ir_cell {
  uint32_t offset, slot;
};
struct ir_cell ir_channel_cell(const struct ir_channel *, uint32_t message, uint32_t field);

/* ---- actions ---- */

/* An action consists of moves: one edge, or the two edges of a rendezvous, the sender's first.
 *
 * A synchronous system has one action per edge, which never fires alone, and a last action
 * without moves: the common step. That has one event for each combination of one enabled edge
 * per process, and these edges are the event's inner steps.
 *
 * A model with instances has one action per instance and edge, highest process slot first. Its
 * rendezvous are identified by the sender's action and the event's choice.
 */
struct ir_move {
  const struct ir_process *process;
  const struct ir_edge *edge;
  uint32_t number; /* of the process that moves, if the model has instances */
};

struct ir_action {
  uint32_t n_moves;
  const struct ir_move *move;
};

struct ir_actions {
  uint32_t n;
  const struct ir_action *at;
  /* by process: its first action (n_processes + 1); NULL with instances */
  const uint32_t *first;
};

/* ir_actions() lists the actions in the order of events: by first process, location and text
 * order of the edge, then by the receiver's process and edge. It returns NULL, with a message
 * in *why, if there would be more than IR_MAX_ACTIONS. */
#define IR_MAX_ACTIONS (1u << 20)
const struct ir_actions *ir_actions(const struct ir_model *, const char **why);
/* The edges of a process, sorted by location and then in the order of the text. */
const struct ir_edge **ir_edges_in_order(struct arena *, const struct ir_process *);
/* By location: the index of its first edge in ir_edges_in_order(); n_locations + 1 entries. */
const uint32_t *ir_edges_first(struct arena *, const struct ir_process *);

/* Adds the actions to the shape: their texts, their read and write sets, and a bound on the
 * events of one state. An index that is not constant accesses the whole array. */
void ir_access(const struct ir_model *, const struct ir_actions *, struct ts_shape *);

/* Adds to the shape's notes the functions that explain its states (ts/describe/explain.h). The
 * model and its actions must outlive the shape. */
void ir_explain(const struct ir_model *, const struct ir_actions *, struct ts_shape *);

/* The statement of an edge on one line. */
const char *ir_edge_text(struct arena *, const struct ir_model *, const struct ir_edge *);

/* Adds to the shape the control flow and accesses that partial order reduction needs
 * (ts/control.h). Adds nothing if all steps depend on each other: in a synchronous system, with
 * priorities, or if the model reads `_last`. */
void ir_control(const struct ir_model *, const struct ir_actions *, struct ts_shape *);

/* True if a process other than the property has a committed location. */
bool ir_has_committed(const struct ir_model *);

/* True if analyses may give up when they cost too much. Files written with TS_MERGE_LEGACY need
 * the exact results. */
static inline bool ir_has_budgets(const struct ir_model *m) {
  return m->merging != TS_MERGE_LEGACY;
}

#endif
