/* interpreter.h - the interpreter of the IR behind the stepper (ts/stepper.h), the
 * explanations of reports, and models that are not compiled (native/interpret).
 *
 * It has the semantics of the compiled code, up to the first fault: what follows one is
 * unspecified. Unless it has a log, it prefers comparisons and increments to reads, because
 * they cover more states.
 */
#ifndef CAIRN_IR_STEP_INTERPRETER_H
#define CAIRN_IR_STEP_INTERPRETER_H

#include "ir/ir.h"
#include "ir/model/faults.h"

#include "base/pair_map.h"
#include "ts/stepper.h"

enum { STEP_MAX_VALUES = 512 }; /* of a message or a `run`; they are kept on the stack */
enum { STEP_MAX_DATA = 32 };    /* the fields of a message that travels as data (data.c) */

struct step_channel {
  const struct ir_channel *channel;
  const uint32_t *column; /* by field: the cell of the oldest message */
};

/* A channel of a state. The shift leads from the first instance of its owner to its own. */
struct step_queue {
  const struct step_channel *of;
  uint32_t shift;
};

struct step_edge {
  const struct ir_edge *edge;
  uint32_t statement;
  int32_t channel;      /* the number of its operation's channel if that is constant, else 0 */
  bool is_passive;      /* it may be the receive of a rendezvous */
  bool is_only_passive; /* it can only be such a receive */
};

enum step_location_flag { STEP_HAS_ELSE = 1, STEP_HAS_ESCAPES = 2, STEP_IS_DETERMINISTIC = 4 };

struct step_template {
  const struct step_edge *edge; /* by location */
  const uint32_t *first;        /* by location, and one more: its first edge; in DVE, action */
  const uint8_t *flags;         /* by location */
  const uint32_t *passive;      /* the edges with is_passive */
  const struct step_channel *channel;
  uint32_t n_passive, n_channels;
  struct ir_range priority; /* the priorities that its live instances can have */
};

/* A DVE process, or a template in a process slot. */
struct step_process {
  const struct ir_process *process;
  const struct step_template *tables;
  uint32_t number, shift, location; /* the last is a cell */
  uint32_t first_action;
};

struct interpreter;

struct step_model {
  struct ts_stepper stepper;
  const struct ir_model *model;
  const struct ir_actions *actions;
  const struct step_process *process;
  const uint32_t *in_slot; /* by process number, and one more: its first entry in `process` */
  const struct step_channel *channel; /* the global ones */
  const struct ts_range *hidden;
  uint32_t n_channels, n_hidden;
  int32_t max_priority;
  bool has_committed;
  const char *obstacle; /* why the model cannot be interpreted, after "because"; or NULL */
  /* Expressions may ask about steps, sums and data, which in turn evaluate expressions. */
  int32_t (*value)(struct interpreter *, const struct ir_expr *);
  struct stepper_datum (*datum)(struct interpreter *, const struct ir_expr *);
  bool (*is_enabled)(struct interpreter *, const struct step_process *);
  bool (*is_stuck)(struct interpreter *);
};

/* Learns what a step is about to do, for reports. A watched step ignores a `trace` and the
 * control cell, and its path needs only `read`, `is_at_least` and `write`. */
struct step_watcher {
  bool (*effect)(struct interpreter *, const struct ir_effect *); /* false: skip it */
  void (*start)(struct interpreter *, const struct ir_effect *, const struct step_process *);
  void (*store)(struct interpreter *, const struct ir_expr *target, uint32_t cell,
                int32_t value);
  /* The position in the buffer is its capacity for a lost message, and TS_NONE in a rendezvous.
   */
  void (*transfer)(struct interpreter *, uint32_t position);
};

/* What a step in a single state reports to ts_code.successors. With a log, a step goes on after
 * a fault that has a successor, and its path needs no `add`, `choose` or `total`. */
struct step_log {
  const struct ir_faults *faults;
  uint32_t broken;     /* the first fault with a successor, or TS_NONE */
  uint64_t *truncated; /* this and the next member: as in struct ts_batch */
  struct ts_trace *trace;
};

struct step_wrap {
  const struct ir_expr *x; /* NULL: none */
  int64_t exact;
};

struct interpreter {
  const struct step_model *m;
  struct stepper_path *path;
  struct stepper_path *old; /* what IR_OLD reads; NULL: `path` */
  const bool *is_written;   /* by cell: it may differ from that in `old`; NULL: any may */
  const struct step_watcher *watcher; /* may be NULL */
  const struct step_process *self;    /* NULL in a property */
  struct step_log *log;               /* may be NULL */
  struct step_scope *scope; /* the shared values that are known; NULL outside their scope */
  uint32_t fault;           /* with a log: the number of the fault, if it has failed */
  bool is_discarding;
  bool has_failed;
  const struct ir_expr *failing; /* the innermost expression that has failed, or NULL */
  struct step_wrap *wrap; /* receives the first sum or product that wraps around; or NULL */
  bool timeout, knows_timeout;
  bool has_guessed;     /* it has read embedded C, or a `timeout` that it does not know */
  bool has_hidden_data; /* hidden variables may not be 0 */
  bool is_summing;      /* within step_long_sum(), whose stack is too large to nest */
  bool is_probing;      /* it only tests whether processes can move */
  uint64_t probed[4];   /* by process number: the processes under that test */
  /* While a rendezvous is offered, its sender counts as being at its target. */
  const struct step_process *sender;
  uint32_t sender_at;
};

static inline void step_tell_transfer(struct interpreter *in, uint32_t position) {
  if (in->watcher != NULL && !in->has_failed)
    in->watcher->transfer(in, position);
}

static inline int32_t step_read(struct interpreter *in, uint32_t cell) {
  return in->path->read(in->path, cell);
}

static inline bool step_is_at_least(struct interpreter *in, uint32_t cell, int64_t bound) {
  return in->path->is_at_least(in->path, cell, bound);
}

static inline void step_write(struct interpreter *in, uint32_t cell, int32_t value) {
  in->path->write(in->path, cell, value);
}

static inline uint32_t step_choose(struct interpreter *in, uint32_t n) {
  return n > 1 ? in->path->choose(in->path, n) : 0;
}

static inline int32_t step_fit(int32_t value, const struct ir_type *type) {
  return type == NULL ? value : ir_truncate(value, type->bits, type->is_signed);
}

static inline uint32_t step_count_cell(struct step_queue q) {
  return q.of->channel->count_slot + q.shift;
}

static inline uint32_t step_field_cell(struct step_queue q, uint32_t field, uint32_t message) {
  return q.of->column[field] + q.shift + message;
}

static inline uint32_t step_priority_cell(const struct step_process *p) {
  return p->process->frame_slot + p->shift;
}

static inline bool step_is_match(const struct ir_expr *x) {
  return x->kind == IR_MATCH || x->kind == IR_CONST;
}

/* True for a variable or an element that is part of the state. */
static inline bool step_is_cell(const struct ir_expr *x) {
  return (x->kind == IR_VARIABLE || x->kind == IR_ELEMENT) && !x->variable->is_const &&
         x->variable->length > 0;
}

/* log.c */

/* Records a fault of a construct, unless there was one. Returns 0. */
int32_t step_raise(struct interpreter *, const void *construct, enum ir_numbered);
/* Likewise for an expression, or NULL. */
int32_t step_fail(struct interpreter *, const struct ir_expr *);
/* Likewise for a fault that has a successor. */
void step_break(struct interpreter *, const void *construct);
static inline bool step_logs_cuts(const struct interpreter *in) {
  return in->log != NULL && in->log->truncated != NULL && !in->has_failed;
}
void step_cut(struct interpreter *, const void *construct, int32_t value);
/* As step_fit(). A value that does not fit is a cut, or a fault if the model forbids that. */
int32_t step_truncate(struct interpreter *, const void *construct, int32_t value,
                      const struct ir_type *);
/* These append to the log's trace, if there is one and the step has not failed. */
void step_log_word(struct interpreter *, uint32_t);
void step_log_message(struct interpreter *, enum ts_trace_kind, int32_t channel,
                      const int32_t *value, uint32_t n);

/* processes.c */

uint32_t step_live(struct interpreter *);
/* The live process with this number, or NULL. */
const struct step_process *step_process(struct interpreter *, int64_t number);
/* The live instance of a template that has the lowest number, or NULL. */
const struct step_process *step_first_of(struct interpreter *, const struct ir_process *);
/* The template in this process slot, live or not; NULL if it cannot be there. */
const struct step_process *step_instance(const struct step_model *, uint32_t number,
                                         const struct ir_process *);
/* The location of a live process. */
uint32_t step_location(struct interpreter *, const struct step_process *);
bool step_is_at(struct interpreter *, const struct step_process *, uint32_t location);
/* The number of the first channel of a process. All older processes must be live. */
uint32_t step_first_channel(struct interpreter *, uint32_t number);
/* `of` is NULL if no channel has this number. */
struct step_queue step_find_channel(struct interpreter *, int32_t number);

/* changes.c */

/* False if no cell that a property's expression may read outside an IR_OLD is written. */
bool step_may_change(const struct step_model *, const struct ir_expr *, const bool *is_written);

/* expr.c */

int32_t step_value(struct interpreter *, const struct ir_expr *);
/* True if the process is at a label of the kind that IR_ACCEPTED or IR_NONPROGRESS tests. */
bool step_is_at_label(struct interpreter *, const struct step_process *, enum ir_expr_kind);
/* NULL is true. */
bool step_holds(struct interpreter *, const struct ir_expr *);
/* The cell of a VARIABLE, ELEMENT or FOREIGN; TS_NONE for a constant, or after a fault. */
uint32_t step_cell(struct interpreter *, const struct ir_expr *);
/* True if the value is computed from a hidden cell, other than through a comparison. */
bool step_is_hidden(const struct interpreter *, const struct ir_expr *);
/* Needs a path with `compare`. NULL stands for 0. */
bool step_compare_data(struct interpreter *, struct stepper_datum, const struct ir_expr *,
                       unsigned outcomes);
/* Splits `y + n`, `n + y` or `y - n` into y and a constant amount, which is 0 for any other. */
const struct ir_expr *step_split_sum(const struct ir_expr *, int32_t *amount);
/* True if the cell, which is in the range, stays there when the amount is added. */
bool step_sum_fits(struct interpreter *, uint32_t cell, int32_t amount, struct ir_range);
/* Fails if another process has claimed this use of the channel. */
void step_check_exclusive(struct interpreter *, const struct ir_expr *channel);
/* The channel of an operation, after that check. Fails if there is none. */
struct step_queue step_queue(struct interpreter *, const struct ir_expr *, int32_t *number);
/* Raises the errors of the values that a random receive matches. In a handshake, the channel is
 * NULL. */
void step_check_matches(struct interpreter *, const struct ir_operation *,
                        const struct ir_channel *);
/* The position of the message that a receive takes from a buffer, or TS_NONE. */
uint32_t step_find_message(struct interpreter *, const struct ir_operation *,
                           struct step_queue);
/* Whether an operation on a buffer is executable. */
bool step_is_ready(struct interpreter *, const struct ir_operation *, struct step_queue);

/* data.c: only the first two functions work on a path that lacks `get`. */

void step_copy(struct interpreter *, uint32_t to, uint32_t from);
/* True if the message of this operation travels as data. */
bool step_carries(const struct interpreter *, const struct ir_operation *);
struct stepper_datum step_datum(struct interpreter *, const struct ir_expr *);
void step_store_datum(struct interpreter *, const struct ir_expr *target, struct stepper_datum);
/* In these, the operation has as many values as its channel has fields. */
void step_compose_data(struct interpreter *, const struct ir_operation *,
                       const struct ir_channel *, struct stepper_datum *message);
void step_deliver_data(struct interpreter *, const struct ir_operation *,
                       const struct stepper_datum *message);

/* effects.c */

void step_store(struct interpreter *, const struct ir_expr *target, int32_t value);
void step_effects(struct interpreter *, const struct ir_effect *, uint32_t n);
/* Creates a process. All older processes must be live. */
void step_start(struct interpreter *, const struct step_process *, const int32_t *argument,
                uint32_t n_arguments, int32_t priority);
/* Adds a message, whose values need not be truncated. False if the buffer is full. */
bool step_enqueue(struct interpreter *, struct step_queue, const int32_t *value,
                  bool is_sorted);
void step_dequeue(struct interpreter *, struct step_queue, uint32_t position);
/* Moves the automaton of a `trace`, if that watches the operation. */
void step_observe(struct interpreter *, bool is_send, int32_t channel, const int32_t *value);

/* options.c: which edges of a process with instances are executable */

struct step_offer { /* the offer of a rendezvous */
  int32_t channel;
  uint32_t n_fields;
  bool has_data; /* the message is in `datum`, and not in `value` */
  int32_t value[STEP_MAX_VALUES];
  struct stepper_datum datum[STEP_MAX_DATA];
};

enum step_readiness {
  STEP_BLOCKED,
  STEP_READY,
  STEP_OFFERS /* a rendezvous send, which is executable if it finds a partner */
};

/* Goes through the edges of a location in order, since later ones depend on earlier ones. */
struct step_scan {
  uint32_t k, end; /* the next edge, and the end of the location's */
  uint32_t escape, n_ready;
  unsigned flags; /* enum step_location_flag */
};

/* True if a live process of a higher priority than in->self can move. */
bool step_is_preempted(struct interpreter *);
/* True unless `provided` or a priority holds in->self back at this location. */
bool step_may_move(struct interpreter *, uint32_t location);
struct step_scan step_scan_begin(const struct interpreter *, uint32_t location);
/* The conditions of one edge, apart from escapes and partners. */
enum step_readiness step_test_edge(struct interpreter *, const struct step_scan *,
                                   const struct ir_edge *);
enum step_readiness step_scan_next(struct interpreter *, struct step_scan *);
/* Likewise for edge k, after those earlier ones on which it depends. */
enum step_readiness step_scan_to(struct interpreter *, struct step_scan *, uint32_t k);
/* Evaluates the message of an edge. False unless that is a rendezvous send. */
bool step_compose(struct interpreter *, const struct ir_edge *, struct step_offer *);
/* Whether a receive on the offer's channel matches its message. */
bool step_accepts(struct interpreter *, const struct ir_operation *, const struct step_offer *);
/* Counts the other processes that may receive from the channel, and finds number `which`. */
uint32_t step_listeners(const struct interpreter *, int32_t channel, uint32_t which,
                        const struct step_process **);
/* Likewise the edges with which that process accepts what in->self offers on `edge`. */
uint32_t step_matching_receives(struct interpreter *, const struct step_process *,
                                const struct ir_edge *edge, const struct step_offer *,
                                uint32_t which, uint32_t *k);
bool step_has_partner(struct interpreter *, const struct ir_edge *);
bool step_is_enabled(struct interpreter *, const struct step_process *);
bool step_is_stuck(struct interpreter *);

/* promela.c and dve.c: follow a path of in->self. False if it is blocked. */

bool step_follow_instance(struct interpreter *);
/* Likewise from a stored state, if the first step is by edge k. */
bool step_follow_edge(struct interpreter *, uint32_t k);
bool step_follow_process(struct interpreter *);
/* These execute one action that is known to be executable. With instances it is one of
 * in->self, and the offer keeps the message of a rendezvous from its send to its receive. */
void step_repeat_edge(struct interpreter *, uint32_t action, struct step_offer *);
void step_take_action(struct interpreter *, const struct ir_action *);

/* Their parts. These execute edge k of in->self: one that is no rendezvous, the send of one,
 * and its receive. They return the edge, or after a fault possibly NULL. */
const struct ir_edge *step_execute(struct interpreter *, uint32_t k);
void step_hand_over(struct interpreter *, uint32_t k);
const struct ir_edge *step_take_over(struct interpreter *, uint32_t k,
                                     const struct step_offer *);
/* The first executable edge at a location inside a d_step. Fails if there is none. */
uint32_t step_next_inside(struct interpreter *, uint32_t location);
/* Whether a DVE action is executable, given that its first process is at its source. */
bool step_is_executable(struct interpreter *, const struct ir_action *);

#endif
