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
 * blocking is a model error. An event is a whole sequence.
 */
#ifndef CAIRN_IR_IR_H
#define CAIRN_IR_IR_H

#include "ir/forms.h"
#include "ir/legacy.h"
#include "ir/operators.h"
#include "ir/process.h"
#include "ir/properties.h"
#include "ir/starts.h"
#include "ir/types.h"
#include "ts/claim.h"
#include "ts/facts.h"
#include "ts/reductions.h"

/* ---- the model ---- */

struct ir_names {
  const char **at;
  uint32_t n, capacity;
};

struct ir_model {
  struct arena *arena;
  const char *name; /* file name */
  const char *language;
  bool no_suspects, is_tolerant; /* as in struct language_options */
  const struct source *source;
  uint64_t hash;    /* covers the text, the options and the invariants */
  bool synchronous; /* all processes move at once (DVE: system sync) */
  bool deadlock_is_error;
  bool has_instances;   /* processes as in Promela; otherwise exactly one per template */
  bool lossy;           /* sends to full channels lose the message */
  bool end_needs_empty; /* a valid end needs empty channels */
  bool uses_priority;   /* only executable processes of the highest priority move */
  bool uses_last;
  bool has_accept_label; /* in the text of a process, even if it marks no location */
  bool forbids_overflow; /* a value that does not fit is a model error */
  struct span misfit;    /* the first constant that the front end has wrapped, if any */
  struct span priority_use, last_use,
      status_use;                   /* first uses; status_use is of enabled() or pc_value() */
  struct span first_fairness;       /* the first mark of fairness; no source if there is none */
  bool assumes_fairness;            /* some claim does */
  bool wants_control;               /* ir_control() will be called */
  bool wants_backward, wants_lists; /* predecessors are needed; so is code that lists them */
  unsigned reductions;              /* enum ts_reduction: those to apply */
  unsigned checked; /* enum ts_reduction: not applied, but the self-check tests their facts */
  unsigned applied; /* enum ts_reduction: those that changed this model */
  enum ts_merging merging;
  enum ir_renamed renamed; /* what a symmetry may rename */
  bool removes_ended;      /* the youngest process is removed at once if it is at its end */
  bool is_distributed;     /* other ranks analyse it too, and must reach the same results */
  bool shares_searches; /* formulas `[] p` may be checked in the search for another property */
  bool merges_unfairly; /* something was merged that TS_MERGE_FAIR would not merge */
  bool merges_selects;  /* the loop of a `select` was merged */
  uint32_t n_merged;    /* edges into which a following edge was merged */
  uint32_t n_cleared;   /* effects that set dead variables to zero */
  uint32_t n_active;
  struct ir_process **active; /* the initial processes by number */
  uint32_t wanted_slots;      /* process slots that ir_layout() should provide; 0: it decides */
  struct legacy legacy;
  bool has_narrowed; /* ir_layout() denied a large template the slots that it cannot reach */
  bool may_stall; /* ir_merge() declined: a process without an event may hold up lower ones */
  /* filled by ir_layout() if has_instances: */
  uint32_t n_slots;
  struct ir_slot *slot;
  /* bound on the process slots needed. If it exceeds n_slots, a `run` that finds no free slot
   * requests a new layout */
  uint32_t max_slots;
  const char *slots_limit; /* describes the limit of Cairn that lowered max_slots, or NULL */
  bool has_tags;           /* frames begin with a byte for the tag */
  bool live_varies;        /* processes start or end, so one byte of the state counts them */
  bool runs_anywhere;      /* steps between the `run`s decide which slot each fills */
  uint32_t live_offset, live_slot, last_offset, last_slot;
  uint32_t n_symbols; /* symbol[v]: the name of symbolic value v, or NULL; for prints */
  const char *const *symbol;
  uint32_t n_globals, n_channels, n_processes, n_properties, n_unchecked;
  struct ir_variable **global;
  struct ir_channel **channel;
  struct ir_process **process; /* includes any property automaton */
  struct ir_property *property;
  uint32_t n_measures, measure_capacity, property_capacity; /* see properties.c */
  struct ir_measure *measure;
  struct ts_unchecked *unchecked;
  struct ir_atoms atoms; /* the atomic propositions of the claims */
  struct ir_changes changes;
  const struct ir_trace *trace; /* with instances only; NULL: none */
  struct ir_monitor *monitor;   /* with instances only; NULL: none */
  const struct ts_weak *weak;   /* with instances only; NULL: none. See weak/weak.h */
  struct ir_exclusives exclusives;
  struct ir_starts starts;
  struct ir_forms forms;
  struct ir_patch *patches;     /* what slicing has overwritten, latest first */
  struct ir_embedded *embedded; /* NULL: no embedded C */
  struct ir_claims claims;
  struct ir_dead_labels dead_labels;
  struct {
    struct span *at;
    uint32_t n, capacity;
  } empty_ranges; /* the assertions, and quantifiers in them, whose binders have no values */
  struct ir_names unselected; /* claims in the text that were not loaded */
  uint32_t claim_start;       /* see ts_notes */
  unsigned revised;           /* enum ir_revision: those that would change this model */
};

/* True if a process changes its location before the effects of its edge, and not after. */
static inline bool ir_moves_first(const struct ir_model *m) {
  return !m->has_instances || (m->legacy.unrevised & IR_REVISION_2);
}

/* The number of the channel that an expression always denotes, without failing; or 0. */
int32_t ir_fixed_channel(const struct ir_model *, const struct ir_expr *);

/* True if an operation on a rendezvous channel is tried only when a message is offered. */
static inline bool ir_awaits_offer(const struct ir_model *m, const struct ir_operation *o) {
  return !o->is_send && (!o->keep || (m->legacy.unrevised & IR_REVISION_2));
}

/* Add an invariant or a measure from the command line; the source is its text. An invariant
 * changes the model's hash. A measure does not, because it leaves the model's meaning alone. */
void ir_add_invariant(struct ir_model *, const struct source *, struct ir_expr *condition);
void ir_add_measure(struct ir_model *, const struct source *, struct ir_expr *value);

/* The next four are for models with instances, before ir_layout(). */

/* Gives the model the state of a monitor, which reads all prints or else none. */
void ir_add_monitor(struct ir_model *, const struct ts_monitor *, bool reads_prints);
/* Adds each value as a measure, and makes the reductions preserve their sequence. */
void ir_add_shown(struct ir_model *, const struct ir_shown *, uint32_t n);
/* Removes the invariants and claims. On request, assertions and the trace no longer fail. */
void ir_drop_properties(struct ir_model *, bool with_assertions);
/* Adds the claim that stands for refinement. */
void ir_add_refinement(struct ir_model *);

/* The format that the edge prints, or NULL. */
const char *ir_edge_format(const struct ir_edge *);

/* Adds an atomic proposition and returns its number. The atoms of one claim must be added
 * consecutively. */
uint32_t ir_add_atom(struct ir_model *, const char *text, struct span, struct ir_expr *);
bool ir_has_step_atoms(const struct ir_model *);
/* Appends a variable to those of a process, or to the globals if that is NULL. */
void ir_add_variable(struct ir_model *, struct ir_variable *, struct ir_process *);

/* Adds a one-state claim that accepts the runs on which the condition holds infinitely often.
 * `description` is used in messages and is not copied. */
void ir_add_acceptance(struct ir_model *, const char *description, struct span,
                       struct ir_expr *);

/* Sets `assumes_fairness` in the claims whose verdict the marks of fairness can change. Call it
 * once their stutter invariance is known. */
void ir_assume_fairness(struct ir_model *);

/* ---- overflow ---- */

/* Makes it a model error if arithmetic wraps in a statement, an assertion or an invariant, or
 * if a variable or field gets a value that does not fit. Call it before ir_layout(). */
void ir_forbid_overflow(struct ir_model *);
/* For front ends: records a constant that has wrapped, which no run-time check can see. */
static inline void ir_note_misfit(struct ir_model *m, struct span span) {
  if (m->misfit.source == NULL)
    m->misfit = span;
}
/* As ir_fold(), and records a result that has wrapped. */
bool ir_fold_noting(struct ir_model *, struct span, enum ir_expr_kind, const int32_t operand[2],
                    int32_t *value);

/* ---- hidden variables ---- */

/* True if an event may read the global's initial value, or one that an earlier event wrote.
 * Such a variable must not be hidden. When in doubt, the answer is true. */
bool ir_is_carried(const struct ir_model *, const struct ir_variable *);
/* True if the expression may read the variable. */
bool ir_is_read(const struct ir_expr *, const struct ir_variable *);

/* ---- layout ---- */

/* Lays out the state vector and fills in the model's layout fields. Returns a shape with
 * variables, slots, components and lengths, but no actions yet. Returns NULL, with a message in
 * *why, if the vector would be longer than TS_MAX_BYTES. */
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
/* For each pid below IR_MAX_LIVE, false if no instance of the template can have it. */
const bool *ir_possible_pids(struct ir_model *, const struct ir_process *);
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

/* Likewise the assumptions of its reductions. */
struct ts_facts *ir_facts(const struct ir_model *, struct ts_shape *);
/* How these identify an instance in the process slot `number`. */
struct ts_instance ir_instance_facts(const struct ir_model *, uint32_t number,
                                     const struct ir_instance *);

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
/* Sets `column`; part of the layout. */
void ir_arrange_columns(struct arena *, struct ir_channel *);
struct ir_cell ir_channel_cell(const struct ir_channel *, uint32_t message, uint32_t field);

/* ---- actions ---- */

/* A *move* is one process's edge in an action. In a rendezvous, the sender's comes first.
 *
 * A synchronous system has one action per edge, which never fires alone, and a last action
 * without moves: the common step. That has one event for each combination of one enabled edge
 * per process, and these edges are the event's inner steps.
 *
 * A model with instances has one action per instance and edge, highest process slot first. Its
 * rendezvous are identified by the sender's action and the event's choice. */
struct ir_move {
  const struct ir_process *process;
  const struct ir_edge *edge;
  uint32_t number; /* the process that moves, if the model has instances */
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
 * events of one state. An index that is not constant accesses the whole array.
 * Requires the layout, and the actions of the edges as they will run. The sets may be too
 * large, but never too small: the reductions rely on that. */
void ir_access(const struct ir_model *, const struct ir_actions *, struct ts_shape *);

/* The part of ir_access() for a model with marks of fairness. `mover` is by action. */
void ir_add_conditions(const struct ir_model *, const struct ir_actions *,
                       struct ts_mover **mover, struct ts_shape *);

/* The interpreter of the model (ts/stepper.h), in its arena. */
const struct ts_stepper *ir_stepper(const struct ir_model *, const struct ir_actions *,
                                    const struct ts_shape *);

/* Adds to the shape's notes the functions that explain its states (ts/describe/explain.h). The
 * model and its actions must outlive the shape. */
void ir_explain(const struct ir_model *, const struct ir_actions *, const struct ts_stepper *,
                struct ts_shape *);

/* After ir_explain(): evaluates an expression that need not be part of the model, outside any
 * process. `before` is what IR_OLD reads; NULL: the state. False if that is a model error, or
 * needs more than these. */
bool ir_query(const struct ts_shape *, const struct ir_expr *, const uint8_t *state,
              const uint8_t *before, int32_t *);

/* The statement of an edge on one line. */
const char *ir_edge_text(struct arena *, const struct ir_model *, const struct ir_edge *);

/* Adds to the shape the control flow and accesses that partial order reduction needs
 * (ts/control.h). Adds nothing if a feature rules that out, or the analysis gives up.
 * Requires and promises the same as ir_access(). */
void ir_control(const struct ir_model *, const struct ir_actions *, struct ts_shape *);

/* The features that the text of the model shows, as bits by enum model_feature. */
uint32_t ir_features(const struct ir_model *);
/* Where one of them first occurs; no source if that is not known. */
struct span ir_feature_span(const struct ir_model *, enum model_feature);
static inline bool ir_excludes(const struct ir_model *m, enum ts_reduction reduction) {
  return ts_excluding(ir_features(m), reduction) != MODEL_FEATURES;
}

/* True if the model has an expression of this kind. */
bool ir_model_uses(const struct ir_model *, enum ir_expr_kind);

/* True if a process other than the property has a committed location. */
bool ir_has_committed(const struct ir_model *);

/* True if analyses may give up when they cost too much. Files written with TS_MERGE_LEGACY need
 * the exact results. */
static inline bool ir_has_budgets(const struct ir_model *m) {
  return m->merging != TS_MERGE_LEGACY;
}

#endif
