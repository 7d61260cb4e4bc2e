/* ts.h - the next-state interface: a model as a transition system.
 *
 * This is the interface between the front ends and the searches. A front end builds a `struct
 * ts`, a search explores it, and neither includes a header of the other.
 *
 * A ts has two parts. Its *shape* is constant data for reports and reductions: the layout of
 * the state vector, the actions, their read and write sets. Its *code* is a table of functions,
 * above all successors() (see abi.h). A *decorator* is a ts that wraps another one, such as the
 * product with a claim. Every ts obeys these rules:
 *   - A state is a byte string whose unused bytes are zero, so states can be compared and
 *     hashed as bytes.
 *   - A *slot* is one number in the state vector. Slots are little-endian, naturally aligned,
 *     and do not overlap.
 *   - The order of a state's events is the same under every compiler.
 *   - Read and write sets may be too large, but never too small. The self-check
 *     (check/self_check.h) tests this by running the model.
 *
 * The code may be replaced at any time by a faster compilation of the same text, so callers
 * fetch it with ts_code() once per expansion. Old code stays callable as long as the ts lives.
 *
 * For simplicity, each array element has its own slot, so a read or write set is a set of
 * slots.
 */
#ifndef CAIRN_TS_TS_H
#define CAIRN_TS_TS_H

#include "ts/abi.h"

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

/* The longest supported state vector, in bytes. */
#define TS_MAX_BYTES 65536u

/* Lists of numbers, stored in one array: list i is item[start[i]] to item[start[i+1]-1]. */
struct ts_rows {
  const uint32_t *start;
  const uint32_t *item;
};

struct ts_range { /* n slots, starting at `first` */
  uint32_t first, n;
};

struct ts_position { /* a position in the source text; `file` is NULL if there is none */
  const char *file;
  uint32_t line, column;
};

/* One call of an inline. */
struct ts_call {
  const char *text; /* "take(wanted)" */
  /* If its body is a single step, its name as an *action*: "take(2)"; otherwise NULL. */
  const char *action;
  struct ts_position position;
  const struct ts_call *outer; /* the call whose body contains this one, or NULL */
  const struct ts_call *first; /* of the copies that a binder makes of it; else itself */
  uint32_t n_parameters;
  const char **parameter, **argument;
};

enum ts_location_kind {
  TS_LABELLED,   /* the source text names it */
  TS_UNLABELLED, /* it is named after its line */
  TS_ENDED       /* it follows the last statement */
};

/* A process with a pid, as the owner of variables, channels and statements. */
struct ts_owner {
  const char *name, *type; /* "P[2]" and "P" */
  uint32_t pid;
  const uint8_t *kind; /* by control location: enum ts_location_kind */
};

/* The parts of a qualified name. In "P[2]:n:43[1]", the declared name is "n". */
struct ts_scope {
  const struct ts_owner *owner; /* may be NULL */
  /* If an inner block repeats a name: its line, and the length of the declared name. Else 0. */
  uint32_t line, length;
};

struct ts_variable { /* a variable, array, control location or channel part */
  const char *name;  /* qualified: "P_0.j" for a local, "P_0" for a location */
  struct ts_scope scope;
  uint32_t component;
  uint32_t first_slot, n_slots;
  bool is_array, is_location;
  bool is_unit;     /* in a net: its value says which of the places in `values` has the token */
  bool is_hidden;   /* omitted from reports, as where the model prints its own states */
  bool is_internal; /* the number of processes, the type of one, or the counter of a loop */
  bool is_priority; /* of a process */
  bool is_monitor;  /* the state of ts.monitor, whose values only number things */
  /* The pattern for an element's name, with "[]" for each index ("r[].in.a[]"), and the number
   * of values of each index. If NULL, an element is written as the name with one index. */
  const char *element;
  const uint32_t *extent;
  bool is_channel;           /* its values are channel numbers */
  uint32_t channel;          /* holds messages of notes->channel[channel - 1], or 0 */
  const char *const *values; /* names of the values, or NULL */
  uint32_t n_values;
  const char *type; /* as the language names it */
  struct ts_position position;
  const struct ts_call *call; /* the call whose body declares it, or NULL */
  /* Processes that exist at different times may share a part of the state vector. The variable
   * exists only while slot `exists_slot` has a value from exists_min to exists_max. If
   * exists_max is 0, it always exists. */
  uint32_t exists_slot, exists_min, exists_max;
};

struct ts_slot { /* one number in the state vector */
  uint32_t variable, index;
  uint32_t offset; /* first byte in the vector */
  uint8_t bytes;   /* 1, 2 or 4 */
  /* The bits that its range needs, 0 to 8 * bytes. The remaining bits are zero, or copies of
   * the sign in a signed slot. */
  uint8_t bits;
  bool is_signed;
  /* Known to have no effect on events, faults, properties or slots without this flag. */
  bool is_inert;
};

struct ts_component { /* the globals, a process or a buffered channel */
  const char *name;
  uint32_t first_slot, n_slots;
  uint32_t offset, bytes;
};

enum ts_mover_role {
  TS_STATEMENT,
  TS_BOOKKEEPING, /* the counting of a loop */
  TS_IMPLICIT     /* no statement of the text: it enters a d_step or ends an atomic sequence */
};

struct ts_mover {     /* one process's part of an action */
  uint32_t component; /* the process that moves, or TS_NONE */
  uint8_t role;       /* enum ts_mover_role */
  bool may_meet;      /* an event that begins with it may have a rendezvous */
  bool is_exempt;     /* fairness does not apply to its process, or to this step */
  bool is_unfair;     /* its process, or the option that it opens, is marked `unfair` */
  bool is_forced;     /* it is no choice: it is within a d_step, or tests a `where` */
  bool is_arrival;    /* under weak memory, a delayed store arrives; that is exempt */
  bool is_select; /* it counts in a `select` that is a loop or, as a TS_STATEMENT, ends it */
  uint16_t n_entered;   /* how many of the calls around it begin with it */
  uint32_t location;    /* the number of `from` */
  bool is_merged;       /* the next step of its process is in the same event only by merging */
  uint32_t statement;   /* its index in ts_notes.statement, if there are any */
  uint32_t fence_place; /* 1 + the place in struct ts_weak that comes right after it, or 0 */
  /* The conditions of ts/fairness.h that it takes. It also enables the first n_enabled. */
  const uint32_t *condition;
  uint32_t n_taken, n_enabled;
  const struct ts_choice *choice; /* the innermost that it makes (ts/fairness.h), or NULL */
  const struct ts_owner *owner;   /* may be NULL */
  const char *name;               /* the process's name; NULL: use the component's name */
  const char *from, *to;          /* control locations, or NULL */
  const char *text;               /* the statement on one line */
  const char *sync;               /* its channel operation, if the action has two movers */
  const char *key;                /* stands for it in trail files; NULL: `text` does */
  const struct ts_call *call;     /* the innermost one around it, or NULL */
  struct ts_position position;
};

struct ts_action {
  uint32_t n_movers; /* 2 for a rendezvous, n for a synchronous step */
  const struct ts_mover *mover;
};

enum ts_property_kind {
  TS_PROPERTY_ASSERTION,
  TS_PROPERTY_INVARIANT,
  TS_PROPERTY_CLAIM,   /* in a product: a never claim has terminated */
  TS_PROPERTY_FORMULA, /* in a product: every continuation violates the formula */
  TS_PROPERTY_OBSERVED /* under refinement: the specification allows the initial values */
};

struct ts_property { /* must hold in every state */
  enum ts_property_kind kind;
  const char *text;
  struct ts_position position;
};

/* An atomic proposition of a claim. Unlike a property, it may be false. */
struct ts_atom {
  const char *text;
};

struct claim;
struct claim_scc;

/* A numeric expression that the user wants evaluated in each state. */
struct ts_measure {
  const char *text;
  int64_t min, max; /* bounds on its value */
};

/* The expression of an assertion, as Spin's verifier and its simulator print it. */
struct ts_spin_text {
  const char *verifier, *simulator;
};

/* An error that an event can raise. By default it is a model error, such as a division by
 * zero. */
struct ts_fault {
  const char *message; /* one sentence, without the position */
  const char *key;     /* identifies it in trail files; NULL: the message does */
  struct ts_position position;
  const struct ts_spin_text *spin_text; /* an assertion's text, under --spin; else NULL */
  bool is_assertion;  /* even if the event never ends, and so has no successor */
  bool is_limit;      /* a limit of Cairn, not a mistake in the model */
  bool is_overflow;   /* a limit: a buffer of weak memory is full */
  bool is_capacity;   /* a model error: there would be too many processes or channels */
  bool is_abort;      /* a model error: embedded C has called abort() or uerror() */
  bool is_trace;      /* an assertion that is reported as a violated `trace` */
  bool is_exclusive;  /* a model error that is reported as a violated `xr` or `xs` */
  bool is_index;      /* a model error that an index out of range may cause */
  bool is_channel;    /* a model error that a value which is no channel may cause */
  bool is_rejection;  /* a monitor has rejected the output */
  bool has_successor; /* its event may have a successor without being a failed assertion */
  bool is_late;       /* numbered after the other faults, whose numbers older trails rely on */
};

/* A statement, for the report of unreached code. All instances of a process template share
 * it. */
struct ts_statement {
  const char *process, *text; /* `process` is the template's name */
  const char *format;         /* a print's format, as in struct ts_print; else NULL */
  struct ts_position position;
  struct ts_position call_site; /* for a statement of an inline: the position of the call */
  const void *call;             /* identifies that call */
  bool is_trivial;              /* else, skip or a jump: not worth reporting */
  bool is_end;                  /* the end of the process */
  bool is_assert;               /* an `assert` as such, not the call of a macro */
  bool is_check;                /* an assertion that is meant to be executed */
  bool is_first;                /* an instance of its template begins here */
  bool is_initial;              /* control is here from the start */
  uint32_t from, to;            /* control locations, numbered across all templates */
  uint32_t starts;              /* initial location of the process that it runs, or TS_NONE */
};

/* A place at which a step may lose something without an error: a *cut*. */
struct ts_cut {
  enum ts_cut_kind {
    TS_CUT_VARIABLE, /* it truncates the value of a variable or parameter */
    TS_CUT_FIELD,    /* or that of a message field */
    TS_CUT_RESULT,   /* an int gets the result of an operation that has wrapped */
    TS_CUT_OPTION    /* a d_step passes over an executable option */
  } kind;
  const char *name; /* of the variable or field; the text of the option */
  struct ts_position position;
  uint8_t bits; /* the type of a variable */
  bool is_signed;
  /* A report does not mention it unasked: it is meant, as in `x = ~x`, or internal, or it may
   * be that of a rendezvous which no process accepts. */
  bool is_quiet;
};

struct ts_print {     /* a print statement */
  const char *format; /* with conversions d, u, x, o, c, and e for a symbol's name */
  struct ts_position position;
};

struct ts_field { /* a field of a message */
  uint32_t n_values;
  const char *const *values; /* names of the values, or NULL */
  bool is_channel;           /* the values are channel numbers */
  bool is_signed;
  uint8_t bits; /* values are truncated to this width when sent */
};

/* A channel. In a state, channel number n is the n-th of those that exist there. */
struct ts_channel {
  const char *name; /* "c[1]", or "P[2]:c" if it is local to a process */
  struct ts_scope scope;
  uint32_t capacity, n_fields;
  bool is_unordered;
  const struct ts_field *field;
  /* Buffered channels only. The channel occupies n_slots slots from `first`, and slot `count`
   * holds the number of messages. cells[f] is the slot of field f of the oldest message; the
   * same field of later messages follows it. */
  uint32_t first, n_slots, count;
  const uint32_t *cells;
  uint32_t exists_slot, exists_min, exists_max; /* as in ts_variable */
};

/* Which statements may be merged. This decides what the events of a model are, so trails and
 * checkpoints record it. */
enum ts_merging {
  TS_MERGE_DEFAULT,
  TS_MERGE_FAIR,  /* also preserves which processes are enabled */
  TS_MERGE_LEGACY /* as in trail format 3 and checkpoint format 14: also merges atomic loops */
};

/* Errors of a Petri net that no single state or event causes. Such an error has the index
 * TS_FLAWS * node + flaw, which ts_explain.flaw() describes. */
enum ts_flaw {
  TS_UNBOUNDED,      /* node: a place that the last events of the trail fill forever */
  TS_NO_COMPLETION,  /* no final marking can be reached after the trail */
  TS_NEVER_FIRES,    /* node: a transition of the source text; the trail is empty */
  TS_NOT_LIVE,       /* node: such a transition, which can never fire after the trail */
  TS_NOT_REVERSIBLE, /* the initial marking cannot be reached after the trail */
  TS_FLAWS = 8
};

struct observations_source;
struct ts_control;
struct ts_explain;
struct ts_facts;
struct ts_fairness;
struct ts_group;
struct ts_shape;
struct ts_stepper;
struct ts_symmetry;
struct ts_weak;

/* Functions with which a model prints itself. Where one is NULL, reports use the names and
 * texts in the shape. Call them through describe/wording.h. */
struct ts_printer {
  const struct ts_shape *shape; /* the model's own shape, to which the arguments refer */
  /* Prints the value of a slot. */
  void (*value)(const struct ts_shape *, uint32_t slot, const uint8_t *state, char *text,
                size_t size);
  /* Prints what an event does in a state. This replaces the text of its action. */
  void (*event)(const struct ts_shape *, struct ts_event, const uint8_t *state, char *text,
                size_t size);
  /* Prints a whole state, as lines that are shown in addition to its variables. */
  void (*state)(const struct ts_shape *, const uint8_t *state, char *text, size_t size);
};

/* Information for reports that only some languages provide. */
struct ts_notes {
  const struct ts_printer *printer; /* may be NULL */
  const struct ts_explain *explain; /* ts/describe/explain.h, or NULL */
  const struct ts_weak *weak;       /* ts/weak.h; NULL under sequential consistency */
  const struct observations_source *observations; /* set only under ts/refine/monitored.h */
  const char *const *unselected; /* names of claims in the text that were not loaded */
  uint32_t n_unselected;
  const char *const *exempt; /* names of the templates to which fairness does not apply */
  uint32_t n_exempt;
  uint32_t claim_start;  /* 1 + the change that a claim applies to the initial state, or 0 */
  uint32_t n_asserts;    /* assertions in the text */
  bool forbids_overflow; /* that is among the model errors */
  bool has_accepting, has_progress; /* whether any process has such a label */
  uint32_t n_locations;             /* control locations that `statement` refers to */
  uint32_t n_statements, n_prints, n_channels, n_symbols;
  const struct ts_statement *statement; /* indexed like ts_batch.reached */
  const struct ts_print *print;
  const struct ts_channel *channel;
  const char *const *symbol; /* the name of each value, or NULL */
  /* By action: its label for tools that compare behaviour, which several may share. NULL: the
   * texts of the actions serve. */
  const char *const *label;
};

/* A property in the model that Cairn does not check. */
struct ts_unchecked {
  enum ts_unchecked_kind {
    TS_UNCHECKED_CLAIM,       /* a formula, a never claim or a property process */
    TS_UNCHECKED_ACCEPTANCE,  /* the accepting states of the system's processes */
    TS_UNCHECKED_TRACE,       /* a trace or notrace assertion */
    TS_UNCHECKED_DETERMINISM, /* the determinism of a process that declares it */
    TS_UNCHECKED_START /* the initial state may be another; this concerns every property */
  } kind;
  const char *text;  /* names it, for messages */
  const char *claim; /* the name by which --claim selects it, or NULL */
};

/* The constant description of a model. Each array `x` has n_xs elements. */
struct ts_shape {
  const char *name;       /* the model's file name */
  uint64_t model_hash;    /* covers the text and the options that change its meaning */
  uint32_t max_bytes;     /* longest vector */
  bool fixed_length;      /* all vectors have max_bytes bytes */
  bool deadlock_is_error; /* unless the user says otherwise */
  bool has_end_states;    /* valid end states exist, so a deadlock is an invalid end state */
  const struct ts_unchecked *unchecked;
  uint32_t n_unchecked;
  uint32_t n_initial;
  const char *n_chosen; /* in decimal, the outcomes of `initially`; NULL if there is none */
  /* NULL, or these as a set (starts.h). Unless the next member is NULL too, the initial states
   * differ only in its cells. That gives the slot of each, or TS_NONE if it has none. */
  struct ts_starts *starts;
  const uint32_t *start_slot;
  /* The state vector is laid out for `process_slots` processes; 0 means the model's default. An
   * event that needs more raises fault no_slot_fault - 1 (0: no event can). That is not an
   * error of the model, which has to be laid out again with more process slots. In a net,
   * `process_slots` is the number of bits of the widened counters. */
  uint32_t process_slots, no_slot_fault;
  uint32_t n_variables, n_slots, n_components, n_actions, n_properties, n_faults, n_truncations;
  uint32_t max_events;       /* bound on the events of one state; TS_NONE: unknown */
  uint32_t max_predecessors; /* bound on the events into one state; 0: unknown */
  const struct ts_variable *variable;
  const struct ts_slot *slot;
  const struct ts_component *component;
  const struct ts_action *action;
  const struct ts_property *property;
  const struct ts_fault *fault;
  const struct ts_cut *truncation;
  const struct ts_notes *notes; /* NULL: none; see ts_notes() */
  uint32_t n_measures;
  const struct ts_measure *measure; /* for ts_code.measure */
  uint32_t n_atoms;
  const struct ts_atom *atom; /* for ts_code.letter */
  uint32_t n_changes;
  struct ts_rows changes; /* for ts_code.change: the slots that each may write */
  uint32_t n_claims;
  const struct claim *claim; /* properties of infinite runs; see ts/claim.h */
  uint32_t n_marks;          /* in a product: acceptance marks for ts_code.marks, at most 64 */
  const struct claim *product_of; /* the claim of this product; NULL if it is not a product */
  const struct claim_scc *claim_scc; /* by state of that claim; see ts/product/claim_sccs.h */
  /* By action: what its guard and effect may read and write. An item below n_slots is that
   * slot, and item n_slots + g stands for all slots of group g. Actions share groups, which
   * keeps the sets short with long arrays or many processes. Group g is group[group_start[g]]
   * to group[group_start[g+1]-1], ascending and disjoint. See ts/sets.h. */
  struct ts_rows reads, writes;
  /* By action: the 8-byte words that it may change, ascending. `start` is NULL if they are not
   * listed. In long states these are far fewer than the words of the changed components. */
  struct ts_rows words;
  uint32_t n_groups;
  const uint32_t *group_start;
  const struct ts_range *group;
  const struct ts_facts *facts;       /* ts/facts.h; NULL if nothing is assumed */
  const struct ts_fairness *fairness; /* ts/fairness.h; NULL if the model states none */
  const struct ts_control *control;   /* ts/control.h; NULL unless requested and known */
  const struct ts_symmetry *symmetry; /* ts/symmetry.h; NULL unless requested */
  const struct ts_group *renamings; /* set in a quotient (quotient.h) or its product; or NULL */
};

/* The notes of a shape, or empty ones. */
static inline const struct ts_notes *ts_notes(const struct ts_shape *shape) {
  static const struct ts_notes none;
  return shape->notes == NULL ? &none : shape->notes;
}

/* False for a NULL shape. */
static inline bool ts_has_unchecked_start(const struct ts_shape *shape) {
  for (uint32_t i = 0; shape != NULL && i < shape->n_unchecked; i++)
    if (shape->unchecked[i].kind == TS_UNCHECKED_START)
      return true;
  return false;
}

struct ts {
  const struct ts_fragments *fragments; /* embedded C, or NULL; must be first (see abi.h) */
  const struct ts_monitor *monitor;     /* may be NULL; must be second */
  const struct ts_shape *shape;
  _Atomic(const struct ts_code *) code;
  const void *self; /* private data of a decorator or of a model written in C */
  /* The decorator that keeps data about the states it has seen (ts/unmatched.h), or NULL. It is
   * reset before each search. */
  struct ts *stateful;
  struct ts_memory *memory;  /* ts/memory.h; NULL: the model has none */
  struct ts_memory *statics; /* the variables of a model in C, which are never reset; or NULL */
  const struct ts_stepper *stepper; /* ts/stepper.h; NULL in a decorator or a model in C */
  /* The code keeps data between calls, so only one thread may use it. Otherwise any number of
   * threads may call it at once, each with its own batch. */
  bool is_serial;
};

static inline const struct ts_code *ts_code(const struct ts *ts) {
  return atomic_load_explicit(&ts->code, memory_order_acquire);
}

/* The size of a row, which is a buffer for one state: max_bytes rounded up to a multiple of
 * 8. */
static inline uint32_t ts_stride(const struct ts_shape *shape) {
  return (shape->max_bytes + 7u) & ~7u;
}

/* Copies a state into a row and zeroes the rest of the row. */
void ts_copy(const struct ts_shape *, uint8_t *row, const uint8_t *state, uint32_t length);

/* The value of a slot in a state. */
int64_t ts_value(const struct ts_slot *, const uint8_t *state);

/* Writes the lowest `bytes` bytes of a value in little-endian order, as a slot holds them. */
static inline void ts_write(uint8_t *at, uint32_t bytes, uint32_t value) {
  for (uint32_t i = 0; i < bytes; i++)
    at[i] = (uint8_t)(value >> (8 * i));
}

/* Writes the name of a slot's variable or array element, truncated to `size` bytes. */
void ts_slot_name(const struct ts_shape *, uint32_t slot, char *text, size_t size);

/* True if the slot's variable exists in this state; see ts_variable.exists_slot. */
bool ts_slot_exists(const struct ts_shape *, uint32_t slot, const uint8_t *state);

/* The index in notes->channel of the channel with this number, from 1, in a state, or TS_NONE.
 */
uint32_t ts_find_channel(const struct ts_shape *, int64_t number, const uint8_t *state);

/* True if a state without events is a valid end state, and so not a deadlock. */
bool ts_is_valid_end(const struct ts *, const uint8_t *state, uint32_t length);

/* Fires one event, and writes the result to *edge and `row` (ts_stride() bytes). False if the
 * event is not enabled in the state. */
bool ts_fire(const struct ts *, const uint8_t *state, uint32_t length, struct ts_event,
             struct ts_edge *edge, uint8_t *row);
/* Like ts_fire(), for replays: records the event's inner steps in the trace, unless that is
 * NULL, and fails if guard_tick_overdue() ends a long event. */
bool ts_fire_traced(const struct ts *, const uint8_t *state, uint32_t length, struct ts_event,
                    struct ts_edge *edge, uint8_t *row, struct ts_trace *);

#endif
