/* explain.h - explanations for reports: why processes are blocked, with which values a
 * condition failed, and what an event did with values and messages.
 *
 * Only the front end knows what a statement requires, so this interface just passes on its
 * answers. Nothing here is called during a search. All texts are allocated in the given arena,
 * which jumps to its guard if memory runs out.
 */
#ifndef CAIRN_TS_DESCRIBE_EXPLAIN_H
#define CAIRN_TS_DESCRIBE_EXPLAIN_H

#include "ts/weak.h"

#include "base/arena.h"

/* A statement that is not executable in the state. */
struct ts_blocked {
  const char *statement; /* on one line; "" if it is not worth showing */
  const char *sentence;  /* why it is blocked: "c is empty". "" if unknown */
  bool is_mismatch;      /* a receive that cannot take the first message of a buffer */
  bool is_guard; /* the sentence is about a condition, so it needs no statement beside it */
  struct ts_position position;
  const struct ts_call *call;
};

/* A blocked process, or a whole net. */
struct ts_waiter {
  const char *process;          /* the process's name */
  const struct ts_owner *owner; /* may be NULL */
  const char *label;            /* the name of its control location; NULL if TS_UNLABELLED */
  struct ts_position position;  /* the position of its next statement */
  bool is_at_end;               /* it is at a valid end state */
  bool has_ended;               /* it only waits to be removed */
  bool is_at_loop;              /* it is at the head of its outermost loop */
  bool is_in_atomic;            /* it has begun an atomic sequence, and not finished it */
  bool only_receives;           /* all its statements there are receives */
  uint32_t n_blocked, n_more;   /* statements listed, and statements omitted */
  const struct ts_blocked *blocked;
};

struct ts_waiters {
  uint32_t n;
  const struct ts_waiter *at;
  struct ts_position unfinished; /* where a trace assertion must not stop; else no file */
  const char *leftover;          /* the messages that make the state an invalid end; or NULL */
  /* What blocks those that are not at a valid end: the variables of guards, and the first cell
   * of a channel whose first message does not match. May be NULL. */
  const struct ts_reads *reads;
};

/* The statements that an event executed up to a fault, as actions. */
struct ts_event_prefix {
  const uint32_t *action;
  uint32_t n;
  struct ts_position position;        /* the position of the fault */
  struct ts_reads *reads;             /* receives what the failing statement reads; or NULL */
  const struct ts_observer *observer; /* learns what happens before the fault; or NULL */
  uint8_t *after; /* receives the state that they reach, without a claim; or NULL */
};

/* A value that did not fit where it was stored or sent, or an operation in a condition whose
 * result did not fit an int. */
struct ts_wrap {
  const char *target; /* the variable, channel or operation; valid only during the call */
  const struct ts_scope *scope; /* the scope of `target`; NULL for an operation */
  uint32_t field;               /* the message's field, from 1; 0 for a variable */
  int64_t value;
  int64_t stored, low, high; /* what became of it, and the range of the target */
  struct ts_position position;
};

enum ts_transfer_kind {
  TS_NO_TRANSFER,
  TS_SEND,
  TS_LOSE, /* a send to a full channel that loses the message */
  TS_RECEIVE,
  TS_PEEK /* a receive that leaves the message in the channel */
};

/* What a step does with a message. A rendezvous that is a single action is only a TS_SEND. */
struct ts_transfer {
  enum ts_transfer_kind kind;
  uint32_t channel;  /* an index into ts_notes.channel; TS_NONE if unknown */
  uint32_t position; /* the message's index in the buffer, 0 at the front; TS_NONE: unknown */
};

/* What else a step may do. */
enum ts_deed {
  TS_TESTS,    /* a condition other than else */
  TS_CHOOSES,  /* another statement was executable too */
  TS_REWRITES, /* a slot gets the value that it has */
  TS_CHANGES,  /* a slot; with TS_NONE, it starts a process */
  TS_OBSCURES, /* it may write any slot, as C code does */
  TS_FAILS
};

/* A use of values: an assignment, which follows at once, or else a condition, a message, or the
 * arguments of `run` or of a print. */
struct ts_flow {
  const struct ts_reads *reads; /* the slots from which it is computed */
  uint32_t target;              /* the slot that is assigned, or TS_NONE */
  uint32_t source;              /* the slot of which that becomes a copy, or TS_NONE */
  bool is_received;             /* it gets a field of the latest message */
  bool is_passive;              /* an assertion or a print, on which no later step depends */
  bool is_added;                /* weak memory has added it */
};

/* Callbacks for what happens inside an event. `step` counts its inner steps from 0. `value` has
 * the fields of the message, or is NULL if they are unknown. All but `deed` may be NULL. */
struct ts_observer {
  void (*wrap)(void *context, const struct ts_wrap *);
  void (*transfer)(void *context, uint32_t step, const struct ts_transfer *,
                   const int32_t *value);
  void (*deed)(void *context, uint32_t step, enum ts_deed, uint32_t slot);
  void (*mark)(void *context, const struct ts_mark *);
  /* A step with ts_mover.is_select begins while the select's variable has this value. */
  void (*select)(void *context, uint32_t step, uint32_t slot, int32_t value);
  void (*flow)(void *context, uint32_t step, const struct ts_flow *);
  void *context;
};

/* Why a statement fails for lack of a channel. */
enum ts_lack {
  TS_NO_LACK,
  TS_UNINITIALISED, /* a channel variable is 0 */
  TS_NO_KEYBOARD    /* it is STDIN */
};

/* The variables that a failed condition reads, as slots of the model without a claim. A channel
 * is given by the slot of its length. */
enum { TS_MAX_READS = 256 };
struct ts_reads {
  uint32_t n, slot[TS_MAX_READS];
  uint32_t place[TS_MAX_READS]; /* within the unit of a net; else 0 */
  bool has_more;
  bool wants_added; /* set by the caller: also list the variables that weak memory has added */
  enum ts_lack lack;
  const char *values; /* the slots' values for people, as in "v = 2, applied[1] = 0"; or NULL */
};

void ts_reads_add(struct ts_reads *, uint32_t slot, uint32_t place);
/* Appends a list to `values`, unless they have it already. */
void ts_reads_add_values(struct ts_reads *, const char *values, struct arena *);

/* Variables whose values grow, and the counters among them from which these values come. */
enum { TS_MAX_GROWING = 64 };
struct ts_growth {
  uint32_t n, variable[TS_MAX_GROWING]; /* a local is given by its first instance */
  uint32_t counter[TS_MAX_GROWING];     /* an index into `variable`; TS_NONE if unknown */
  uint64_t bounded; /* a bit by index into `variable`: the text of the model sets a limit */
};

/* A *handler* is a part of a loop in which its process need not wait, but others may interrupt
 * it. Each control location has one of these; the lines are in that of the handler's root. */
struct ts_handler {
  uint32_t root; /* the location that stands for the handler around this one, or TS_NONE */
  uint32_t first_line, last_line;
  bool is_busy; /* the location is in a loop, and its template acts on others in one */
  const char *file;
};

/* The functions that a front end provides in ts_notes.explain. Any of them may be NULL. */
struct ts_explain {
  const void *model;
  const struct ts_shape *shape; /* the shape to which the states belong */
  void (*waiters)(const struct ts_explain *, const uint8_t *state, struct arena *,
                  struct ts_waiters *);
  /* Returns the values that a property reads, as "x = 3, y = 0", or NULL. */
  const char *(*property)(const struct ts_explain *, uint32_t property, const uint8_t *state,
                          struct arena *);
  /* Adds what property i reads, or else proposition i. */
  void (*reads)(const struct ts_explain *, bool is_property, uint32_t i, const uint8_t *state,
                struct arena *, struct ts_reads *);
  /* For the atom of a property of steps, and the states before and after a step: adds what it
   * reads, and returns the values as property() does. */
  const char *(*step)(const struct ts_explain *, uint32_t atom, const uint8_t *const state[2],
                      struct arena *, struct ts_reads *);
  const char *(*fault)(const struct ts_explain *, const uint8_t *before,
                       const struct ts_event_prefix *, struct arena *);
  bool (*event)(const struct ts_explain *, const uint8_t *before,
                const struct ts_event_prefix *, const struct ts_observer *, struct budget *);
  /* Fills in the counters. False if the budget is exhausted. */
  bool (*counters)(const struct ts_explain *, struct ts_growth *, struct budget *);
  /* Fills in an entry for each location of a template. False if the model cannot have `atomic`,
   * or the budget is exhausted. */
  bool (*handlers)(const struct ts_explain *, const char *type, struct ts_handler *,
                   struct budget *);
  /* Describes a net's error, given its index; see enum ts_flaw. */
  void (*flaw)(const struct ts_explain *, uint32_t index, char *text, size_t size);
};

/* These accept any ts, including a product. If the model has no explanation, they give an empty
 * list or NULL. */
void ts_explain_waiters(const struct ts *, const uint8_t *state, struct arena *,
                        struct ts_waiters *);
const char *ts_explain_property(const struct ts *, uint32_t property, const uint8_t *state,
                                struct arena *);
/* Adds what a property reads. That which a product adds reads the claim's propositions. */
void ts_explain_reads(const struct ts *, uint32_t property, const uint8_t *state,
                      struct arena *, struct ts_reads *);
/* Likewise for one proposition of a product's claim. */
void ts_explain_proposition(const struct ts *, uint32_t i, const uint8_t *state, struct arena *,
                            struct ts_reads *);
/* The values with which the last of the statements failed. `before` is the state before the
 * event. */
const char *ts_explain_fault(const struct ts *, const uint8_t *before,
                             const struct ts_event_prefix *, struct arena *);
/* Tells the observer what the steps of an event do, or with NULL steps what the creation of the
 * initial state `before` did. False if the budget is exhausted. */
bool ts_explain_event(const struct ts *, const uint8_t *before, const struct ts_event_prefix *,
                      const struct ts_observer *, struct budget *);

#endif
