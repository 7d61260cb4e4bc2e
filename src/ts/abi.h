/* abi.h - the part of the next-state interface that compiled models see.
 *
 * ts.h includes this file, and the C generator puts the same text in front of every generated
 * model, so the two cannot disagree. In a generated model it includes no header and uses only
 * what a bare compiler provides.
 */
#ifndef CAIRN_TS_ABI_H
#define CAIRN_TS_ABI_H

#define TS_ABI 22u /* incremented whenever a declaration or contract here changes */

#ifdef CAIRN_GENERATED
typedef signed char int8_t;
typedef unsigned char uint8_t;
typedef short int16_t;
typedef unsigned short uint16_t;
typedef int int32_t;
typedef unsigned int uint32_t;
typedef long long int64_t;
typedef unsigned long long uint64_t;
#else
#include <stdint.h>
#endif

/* An action and one of its outcomes. The events of a state are ordered by action and then by
 * choice, so an event also serves as a cursor in that order. */
struct ts_event {
  uint32_t action, choice;
};

enum ts_fault_kind {
  TS_FINE,
  TS_ASSERTION,  /* an assertion failed; the successor exists */
  TS_MODEL_ERROR /* bad index, division by zero, a limit, etc.; the row holds no state */
};

/* Describes one successor. Edge i of a batch belongs to the state in row i. */
struct ts_edge {
  struct ts_event event;
  uint32_t length;  /* bytes of the state */
  uint16_t kind;    /* enum ts_fault_kind */
  uint16_t note;    /* for the caller's use; initially 0 */
  uint32_t fault;   /* index into shape->fault, if kind is not TS_FINE */
  uint32_t source;  /* for the caller's use: which state was expanded */
  uint64_t changed; /* bit i: component i may have changed; bit 63 covers all from 63 on */
};

struct ts_trace;

/* What a model has executed inside its events. */
struct ts_effort {
  uint64_t steps;      /* steps of atomic sequences; each copies a state */
  uint64_t iterations; /* iterations of loops in d_steps */
};

/* A buffer for successors: edge[i] describes the row at rows + i * stride. Rows are aligned to
 * 8 bytes, and are zero from the state's length up to ts_stride() of the system that fills
 * them. `stride` may be larger than that; the bytes between two rows are left alone. */
struct ts_batch {
  struct ts_edge *edge;
  uint8_t *rows;
  uint64_t stride;
  uint32_t n, capacity;
  /* NULL, or one word for each cut in shape->truncation: 0, or TS_CUT combined with the first
   * value that was truncated. */
  uint64_t *truncated;
  uint8_t *reached;       /* NULL, or a byte per notes->statement: 1 once it was executed */
  uint8_t *endless;       /* like `reached`: 1 if an event that never ends executed it */
  struct ts_trace *trace; /* NULL, or where to record the inner steps of an event */
  /* NULL, or called periodically during a very long event. It returns nonzero to request a
   * stop. */
  int32_t (*tick)(void *context);
  void *context;
  uint32_t joins; /* for the self-check: nonzero if paths are to be joined in this call */
  uint32_t defers_removals; /* for the audit: nonzero if a removal has no priority */
  uint32_t keeps_names;     /* nonzero if a quotient is not to rename the successors */
  struct ts_effort *effort; /* NULL, or counters to add to */
};

/* A trace records what happens inside one event, for reports. Each record consists of words:
 * the kind, the number of words that follow, and those words. Records of other events of the
 * same action may lie in between, so each step links to its predecessor, and the event is read
 * backwards from `last`. The sends, receives and prints of a step follow its record. */
enum ts_trace_kind {
  TS_TRACE_STEP,    /* record of the previous step or TS_NONE, action */
  TS_TRACE_SEND,    /* channel number, values */
  TS_TRACE_RECEIVE, /* channel number, values */
  TS_TRACE_PRINT    /* index into notes->print, arguments, bitmap of the unknown ones */
};

/* Selects an event by its inner steps. successors() is called with a trace, a batch of one row
 * and a cursor at the first step. It passes over the events with other steps, and joins no
 * paths. The event in which an assertion fails and the sequence never ends fits any guide. */
struct ts_guide {
  const uint32_t *action; /* the steps, as a trace lists them */
  uint32_t n;
  /* 0: all paths are explored, so that the event gets its ordinary choice. 1: only this path
   * is, and choices count the events that have it, of which there is almost always one. */
  uint32_t is_alone;
  uint32_t taken, tip; /* the steps matched so far, and the last one's record: 0 and TS_NONE */
};

/* Makes successors() follow one random path from each first step, for a simulation. The
 * cursor's choice must be 0, and the batch needs a spare row for each alternative of a step. In
 * each edge, `source` is the record of its last step. A path that reaches max_steps ends there,
 * and its `note` is 1 + the component of the process that keeps control. */
struct ts_draw {
  uint64_t seed;
  uint32_t max_steps;
};

struct ts_trace {
  uint32_t *at;
  uint32_t n;                 /* words produced; those beyond the capacity are not written */
  uint32_t capacity;          /* words that `at` can hold */
  uint32_t last;              /* record of the last step of the event that was returned */
  struct ts_guide *guide;     /* may be NULL */
  const struct ts_draw *draw; /* may be NULL; excludes a guide */
};

/* The entry point to a model's embedded C, which is compiled separately. `struct ts` begins
 * with a pointer to this. call() runs fragment number `piece` for process `self`, whose local
 * variables are at offset `frame`, in a state with `live` processes. It may change the row. It
 * returns 0 and stores the fragment's result in *value, or returns an error: a crash of
 * base/guard.h, numbered from 1, or one of the codes below. */
struct ts_fragments {
  uint32_t (*call)(const struct ts_fragments *, uint32_t piece, uint8_t *row, uint32_t frame,
                   uint32_t self, uint32_t live, int32_t *value);
  /* The initial state, if C has taken part in it. That must not run again. Otherwise NULL. */
  const uint8_t *first;
};
/* REFUSED: the precondition of the fragment is false. STOPPED: it was interrupted. ENDS is one
 * more than the last code. */
enum { TS_FRAGMENT_REFUSED = 6, TS_FRAGMENT_STOPPED, TS_FRAGMENT_ENDS };

/* A monitor is a deterministic automaton that reads what a model prints. Its state is two
 * numbers, initially 0 and never negative, within the model's state. So it moves with each
 * print, also inside an atomic sequence. `struct ts` has a pointer to it as its second member.
 *
 * read() gets the index of the print in notes->statement, its n arguments and the bitmap of the
 * unknown ones. It updates `state` and returns 1, or returns 0 to reject the run. The event
 * then ends at once, in a fault with `is_rejection`. */
struct ts_monitor {
  int32_t (*read)(void *context, int32_t state[2], uint32_t statement, const int32_t *argument,
                  uint32_t n, uint32_t unknown);
  void *context;
};

struct ts;

/* A callback that receives a predecessor and the first action of its event. found() returns 0
 * to continue, or 1 to stop. */
struct ts_lister {
  int32_t (*found)(void *context, uint8_t *row, uint32_t action);
  void *context;
};

/* The result of listing successors or predecessors. After the last two, the rows that were
 * appended are invalid. */
enum ts_status {
  TS_DONE,    /* all have been appended */
  TS_MORE,    /* the batch is full: call again with the cursor, which is at the next event */
  TS_STOPPED, /* successors only: the batch's tick requested a stop */
  TS_UNKNOWN  /* predecessors only: they cannot be computed for this state */
};

/* What a compiled model exports, as `cairn_code`. All functions are pure: they read their
 * arguments and write only through their output parameters. */
struct ts_code {
  uint32_t abi;

  /* Writes initial state number `which` to a row that the caller has zeroed. Returns its
   * length. */
  uint32_t (*initial)(const struct ts *, uint32_t which, uint8_t *row);

  /* Appends the successors of `state`, starting at *cursor and omitting the actions in the
   * bitmap `skip`, which may be NULL. The order is always the same. Returns an enum ts_status.
   */
  int32_t (*successors)(const struct ts *, const uint8_t *state, uint32_t length,
                        struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out);

  /* Returns the index of the first property, starting at `from`, that does not hold in `state`,
   * or shape->n_properties. *fault is the model error that its evaluation raised, or
   * TS_NONE. */
  uint32_t (*violated)(const struct ts *, const uint8_t *state, uint32_t length, uint32_t from,
                       uint32_t *fault);

  /* Lists the inner steps of an event that passes through unstored states, as an atomic
   * sequence does. Writes at most `capacity` actions and returns their full number. NULL if
   * every event is a single step. */
  uint32_t (*steps)(const struct ts *, const uint8_t *state, uint32_t length, struct ts_event,
                    uint32_t *action, uint32_t capacity);

  /* Nonzero if a state without events is a valid end state. NULL if none is. */
  int32_t (*ends)(const struct ts *, const uint8_t *state, uint32_t length);

  /* Records the values truncated while the initial state is built, in the format of
   * ts_batch.truncated. NULL if there are none. */
  void (*initial_cuts)(const struct ts *, uint64_t *truncated);

  /* Returns the value of shape->measure[which], or 0 if its evaluation raises a model error.
   * NULL if there are no measures. */
  int32_t (*measure)(const struct ts *, const uint8_t *state, uint32_t length, uint32_t which);

  /* Evaluates n atoms in a state: bit i of the result is shape->atom[first + i]. An atom that
   * raises a model error is false and sets *fault, which is otherwise TS_NONE. NULL if there
   * are no atoms. */
  uint64_t (*letter)(const struct ts *, const uint8_t *state, uint32_t length, uint32_t first,
                     uint32_t n, uint32_t *fault);

  /* Applies change number `which` in place. A change is a claim's update of its own variables.
   * Returns the fault that it raised, or TS_NONE. NULL if there are no changes. */
  uint32_t (*change)(const struct ts *, uint8_t *state, uint32_t length, uint32_t which);

  /* Returns the acceptance marks of an event that is enabled in this state. A cycle that has
   * all shape->n_marks marks is an error. NULL if no cycle is an error. */
  uint64_t (*marks)(const struct ts *, const uint8_t *state, uint32_t length, struct ts_event);

  /* Writes to `row` the state from which `event` led to this one, and returns its length.
   * Returns 0 if the event cannot have led here, and TS_NONE if there are several such states
   * or they cannot be computed. The result may be unreachable, but no reachable predecessor is
   * missed. NULL if the model cannot undo events. */
  uint32_t (*undo)(const struct ts *, const uint8_t *state, uint32_t length, struct ts_event,
                   uint8_t *row);

  /* A model has either all of the next three functions, or none (NULL).
   *
   * Appends the predecessors of a state: one row for each pair of a state and an event that
   * leads from it to this one. They may be unreachable, but no reachable one is omitted.
   * *cursor is {0, 0} in the first call. Returns an enum ts_status. */
  int32_t (*predecessors)(const struct ts *, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, struct ts_batch *out);
  /* Counts the rows of predecessors() without listing them, so two events from one state count
   * twice. The state must be reachable: conditions that hold in all reachable states are not
   * tested, and for other states the result is arbitrary. Returns TS_NONE if the count cannot
   * be computed, which need not happen in the same states in which predecessors() fails. */
  uint32_t (*n_predecessors)(const struct ts *, const uint8_t *state, uint32_t length);
  /* Like predecessors(), but lists all that the types of the variables allow, reachable or not.
   * A process may be at any location outside a d_step. This may be slow. */
  int32_t (*all_predecessors)(const struct ts *, const uint8_t *state, uint32_t length,
                              struct ts_event *cursor, struct ts_batch *out);
  /* Counts the distinct states and the events that predecessors() lists, or all_predecessors()
   * if `all` is nonzero. Values that the state does not determine are multiplied instead of
   * enumerated, so this may succeed where the lists are too long. Returns 1, or 0 if the caller
   * has to list the predecessors. NULL if it always has to. */
  int32_t (*n_sources)(const struct ts *, const uint8_t *state, uint32_t length, int32_t all,
                       uint64_t *states, uint64_t *events);
  /* A helper of n_predecessors(): the count for those actions that compiled code handles. NULL
   * if there are none. */
  uint32_t (*n_compiled)(const struct ts *, const uint8_t *state, uint32_t length);
  /* A helper of predecessors() and undo(). Passes to the lister each predecessor by an event
   * whose last step is `action`, which must be one that compiled code handles. `state` is a
   * whole row, in which the action's process is at the action's target. Returns 0, or TS_NONE
   * if there are too many or found() asked to stop. NULL if listing is not compiled. */
  uint32_t (*list_compiled)(const uint8_t *state, uint32_t action, const struct ts_lister *);

  /* Nonzero if the step from one state to another satisfies shape->atom[atom], which must be
   * that of a claim with `is_of_steps`. letter() gives its value for two equal states. Sets
   * *fault as letter() does. NULL if there is no such claim. */
  int32_t (*allows)(const struct ts *, const uint8_t *before, const uint8_t *after,
                    uint32_t atom, uint32_t *fault);
};

#define TS_NONE 0xFFFFFFFFu
#define TS_CUT  (1ull << 32) /* a flag above the 32 bits of a truncated value */

#endif
