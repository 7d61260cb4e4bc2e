/* emit.h - declarations shared by the files of the C generator.
 *
 * native_emit() in emit.c prints one C text per model. The work is divided as follows.
 *   common/    expressions, effects, channels, and the tables that the code refers to
 *   static/    models with a fixed set of processes (DVE)
 *   dynamic/   models with instances of process templates (Promela)
 *   backward/  predecessors
 *   *.inc      run-time support, which is copied into the text
 *
 * An expression is printed in one pass into two texts. Its C text is appended to `expr`, which
 * serves as a stack; a parameter `from` is the position at which it starts. Anything that must
 * happen before it is evaluated, such as checks and their temporaries, is printed to `out` as
 * statements, because C does not define the order of evaluation within an expression.
 *
 * A *frame* is the part of the state that holds one process. A *handshake* is a rendezvous. A
 * *held* state is an unstored state inside an atomic sequence. An *escape* is the code that a
 * failed check runs.
 *
 * Generated code uses these names:
 *   s, row    the old state and the successor
 *   n, run    the number of successors so far, and the context of this call of successors()
 *   self, at  the moving process's number, and the offset of its frame
 *   act       the number of its first action
 *   changed   the components that the step has changed; process k is bit FIRST_SLOT + k
 *   broken    the first failed assertion of the step
 *   tried     an alternative to the location's `else` was executable
 *   group     if not 0, an executable `unless` escape, which disables the edges outside it
 */
#ifndef CAIRN_NATIVE_EMIT_EMIT_H
#define CAIRN_NATIVE_EMIT_EMIT_H

#include "native/emit/numbering.h"

#include "base/text.h"
#include "ir/ir.h"
#include "ts/ts.h"

struct undo;

/* The helpers that the printed code uses. Most are named after a section of an .inc file. */
enum emit_helper {
  EMIT_WANTED = 1,
  EMIT_FAILED = 1 << 1,
  EMIT_CUT = 1 << 2,
  EMIT_DIVIDE = 1 << 3,
  EMIT_MODULO = 1 << 4,
  EMIT_ADD_ROW = 1 << 5,
  EMIT_BROKE = 1 << 6,       /* faults that have a successor, such as assertions */
  EMIT_RUNS = 1 << 7,        /* sequences of steps through unstored states */
  EMIT_CYCLES = 1 << 8,      /* d_steps that may loop */
  EMIT_INNER = 1 << 9,       /* d_steps */
  EMIT_HANDSHAKES = 1 << 10, /* rendezvous on channels given by number */
  EMIT_WATCHED = 1 << 11,    /* the conditions of a receive may read the sender's location */
  EMIT_VALUES = 1 << 12,     /* messages in traces */
  EMIT_PROBES = 1 << 13,     /* tests of whether another process can move */
  EMIT_FIRST = 1 << 14,      /* the first live instance of a template */
  EMIT_CREATES = 1 << 15,    /* `run` statements */
  EMIT_CHANNELS = 1 << 16,   /* channels whose number is computed at run time */
  EMIT_CHANNEL_AT = 1 << 17, /* the table of their offsets */
  EMIT_CHANNEL_OF = 1 << 18, /* the table of their components */
  EMIT_CHANNEL_KIND = 1 << 19,
  EMIT_PIECES = 1 << 20,          /* embedded C */
  EMIT_ZEROES = 1 << 21,          /* rendezvous sends reset dead variables */
  EMIT_BEFORE = 1 << 22,          /* predecessors */
  EMIT_CONDITIONS = 1 << 23,      /* a condition may be a model error */
  EMIT_RECEIVER_FAILED = 1 << 24, /* a receiver's `provided` clause may be a model error */
  EMIT_JOINS = 1 << 25,           /* paths through a sequence are joined where they meet */
  EMIT_MOVERS = 1 << 26,          /* a joined path may contain a rendezvous */
  EMIT_RELAYS = 1 << 27,          /* the receiver of such a rendezvous may pass control on */
  EMIT_LOOPS = 1 << 28            /* functions for simple loops */
};

/* The scalar variables that a function keeps in the C variables r0, r1 and so on. Each is added
 * when it is first printed. */
struct emit_registers {
  const struct ir_variable **at;
  uint32_t n, capacity;
  bool has_cut;
  uint32_t first_cut; /* it finds this number in place[EMIT_PLACE_CUT] */
};
enum { EMIT_PLACE_CUT };

/* The context in which code is printed. A function that needs a different context for a part of
 * its code passes on a modified copy. */
struct emit_context {
  /* The name of the row being written. Variables that the current event has written are read
   * from it, and all others from the old state `s`. */
  const char *work;
  const char *now;          /* the state that special expressions read: "s" or "row" */
  const char *self;         /* the number of the evaluating process */
  const char *own_frame;    /* the offset of its frame */
  const char *frame;        /* frame offset for reading local variables */
  const char *target_frame; /* frame offset for writing them */
  /* In a synchronous system, the number of the writing process, from 1. Its writes go to both
   * `own` and `row`, and are checked for conflicts. 0 in other systems. */
  uint32_t mover;
  bool is_old;                    /* below an IR_OLD: EMIT_OLD takes the place of `s` */
  const struct emit_scope *scope; /* in the function of a shared value: its scope; else NULL */
  struct emit_registers *registers; /* may be NULL */
  struct emit_escape { /* the code for a failed check is head, fault number, tail */
    char head[96], tail[48];
    unsigned needs;   /* enum emit_helper */
    bool omits_fault; /* 0 stands for its number */
  } escape;
};

#define EMIT_OWN_FRAME "at"
#define EMIT_OLD       "before" /* the state that IR_OLD reads */

/* The most values of the model that one call passes singly. libtcc holds 256 operands. */
#define EMIT_MAX_ARGUMENTS 120u

struct emit {
  const struct ir_model *model;
  const struct ir_actions *actions;
  struct ts_shape *shape;
  struct arena *arena;
  /* counts_predecessors: also print the code of backward/. */
  bool fold_all, counts_predecessors;
  bool has_committed;    /* some location of the model is committed */
  uint32_t failed_start; /* see struct native_options */
  bool by_offset;        /* refer to variables by numeric offset instead of by name */
  bool is_backward;      /* the code of backward/ is being printed */
  bool is_folding;       /* the current function has shared cases (shared_cases.h) */

  struct text body, tables, expr, scratch;
  struct text shared; /* the functions of shared values, which follow the body */
  struct text *out;   /* where lines are printed; usually &body */
  uint32_t depth;     /* the level of indentation */
  uint32_t temps;     /* temporaries used in the current event */
  uint32_t lines;     /* printed so far */
  /* enum emit_helper */
  unsigned helpers;

  bool escaped; /* a check, whose jump may need a label, was printed since this was cleared */

  /* written[variable] == event if the current event has written the variable. */
  uint32_t *written, event;

  /* Prints a special expression (ir_is_special()) or a shared one, and returns its
   * nesting depth. This is a pointer so that expr.c does not depend on process_expr.c. */
  uint32_t (*special)(struct emit *, const struct emit_context *, const struct ir_expr *);

  /* Models with instances. Generated code addresses local variables relative to `at`. */
  bool has_frames;
  uint32_t labels;
  const struct channel_kinds *kinds; /* shared with the numbering */
  uint32_t max_zeroes;

  uint32_t *head, *tail, *next; /* lists of handshakes by the receiver's location */

  struct numbering numbering;
  const char *fault_base;  /* C text that precedes the fault number in a check */
  struct pair_map defined; /* see emit_define() */
  uint32_t n_tables;
  struct {
    const struct emit_scope **at;
    uint32_t n, capacity;
  } scopes;
};

/* ---- runtime_text.c ---- */

/* Appends an .inc text, omitting sections that `used` (enum emit_helper) does not need. */
void emit_runtime_text(struct text *, const char *text, unsigned used);

/* ---- text.c ---- */

void emit_line(struct emit *, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Inserts a line of at most 256 bytes at position `at` of the output. */
void emit_insert(struct emit *, size_t at, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Inserts `line` at position `at` if `word` occurs after it. True if it did. */
bool emit_declare(struct emit *, size_t at, const char *word, const char *line);
/* Prints the line head, expression, tail. The expression starts at `from` in `expr`, and is
 * removed from there. */
void emit_statement(struct emit *, const char *head, size_t from, const char *tail);
/* Removes the text from position `from` to the end of `expr`. */
void emit_drop(struct emit *, size_t from);
/* These append the names of the offset constants in generated code. */
void emit_variable_name(struct text *, const struct ir_variable *);
void emit_location_name(struct text *, const struct ir_process *);
void emit_channel_name(struct text *, const struct ir_channel *, uint32_t field);
void emit_count_name(struct text *, const struct ir_channel *);
/* Appends a variable's name, or its offset if steps on different variables may share code. */
void emit_variable_ref(const struct emit *, struct text *, const struct ir_variable *);
/* Prints a comment with the edge's source line, process and locations. */
void emit_edge_comment(struct emit *, const char *role, const struct ir_process *,
                       const struct ir_edge *);

/* ---- tables.c ---- */

/* The number that ir/model/faults.h gave a construct; a fault's may be IR_NO_CHECK. It is an
 * internal error if there is none. */
uint32_t emit_number(const struct emit *, const void *construct, enum ir_numbered);
/* Likewise for an ELEMENT, CHECKED or operator that may fail. */
uint32_t emit_operand_fault(struct emit *, const struct ir_expr *);
/* The number of a table or function that is printed once. A new one gets `next`. */
uint32_t emit_define(struct emit *, const void *key, uint32_t next);
/* The number of the table for a constant array. Prints the table on first use. */
uint32_t emit_table(struct emit *, const struct ir_variable *);

/* ---- checks.c ---- */

/* Assigns the expression at `from` to a temporary, whose name replaces it in `expr`. */
void emit_spill(struct emit *, size_t from);
/* A context that reads `now` and writes `work`. Its escape is not set yet. */
struct emit_context emit_context(const char *now, const char *work);
/* Sets the code for a failed check, which calls the helpers in `needs`. `head` and `tail` are
 * copied, and truncated if too long. */
void emit_escape(struct emit_context *, unsigned needs, const char *head, const char *tail);
/* Prints a check that raises `fault` if the formatted condition holds. Prints nothing
 * for IR_NO_CHECK. */
void emit_check(struct emit *, const struct emit_context *, uint32_t fault, const char *format,
                ...) __attribute__((format(printf, 4, 5)));
/* Like emit_check(), for a computed fault: `fault` is C text, whose value may be TS_NONE. */
void emit_check_fault(struct emit *, const struct emit_context *, const char *fault);
/* To access a *cell*, which is a number of 1, 2 or 4 bytes in the vector `base`, print
 * emit_cell(), then its offset, then emit_cell_end(). */
void emit_cell(struct text *, const char *base, uint32_t bytes, bool is_signed);
const char *emit_cell_end(uint32_t bytes, bool is_signed);
/* Appends the register of a variable. False if it is an array, or the context has no registers.
 */
bool emit_register(struct emit *, const struct emit_context *, struct text *,
                   const struct ir_variable *);
void emit_mark_written(struct emit *, uint32_t slot);
/* The vector to read a slot from: in->work if the event has written its variable, else "s". */
const char *emit_base(const struct emit *, const struct emit_context *, uint32_t slot);

/* ---- expr.c ---- */

/* These append an expression to `expr`. emit_operand() adds parentheses where needed, and
 * emit_bare() omits the outer ones. emit_truth() converts the value to 0 or 1. */
void emit_operand(struct emit *, const struct emit_context *, const struct ir_expr *);
void emit_bare(struct emit *, const struct emit_context *, const struct ir_expr *);
void emit_truth(struct emit *, const struct emit_context *, const struct ir_expr *, bool bare);
/* Whether value ranges decide a guard (NULL: true). EMIT_DEPENDS if it may also fail. */
enum emit_decided { EMIT_NEVER, EMIT_ALWAYS, EMIT_DEPENDS };
enum emit_decided emit_decide(struct emit *, const struct emit_context *,
                              const struct ir_expr *);
/* Evaluates an expression into a temporary and writes its name. `expr` stays unchanged. */
void emit_spill_operand(struct emit *, const struct emit_context *, const struct ir_expr *,
                        char *name, size_t size);
/* Appends the index of an array element to `expr`, with a bounds check if it needs one. */
void emit_index(struct emit *, const struct emit_context *, const struct ir_expr *reference);

/* ---- shared_values.c ---- */

/* Appends the use of a shared value. */
void emit_shared(struct emit *, const struct emit_context *, const struct ir_expr *);

/* ---- write.c ---- */

/* Begins a new event, which has written no variable yet. */
void emit_begin_event(struct emit *);
/* Prints the update of the control location. */
void emit_move(struct emit *, const struct emit_context *, const struct ir_process *,
               const struct ir_edge *);
/* Prints the send or receive of an edge on a buffered channel (DVE). */
void emit_channel(struct emit *, const struct emit_context *, const struct ir_edge *);
/* Prints the assignment of the sent values to the receiver's targets (DVE rendezvous). */
void emit_transfer(struct emit *, const struct emit_context *, const struct ir_edge *sender,
                   const struct ir_edge *receiver);

/* A value for emit_store() to assign. `text` is a C expression without side effects. */
struct emit_value {
  const char *text;
  struct ir_range range;
};
void emit_store(struct emit *, const struct emit_context *, const struct ir_expr *target,
                const struct emit_value *);
/* Truncates the value at `from` in `expr` to a type, unless its range already fits. */
void emit_fit(struct emit *, const struct emit_context *, size_t from, struct ir_range,
              const struct ir_type *, const void *key);
/* Prints the statement that records the cut of `key` with a value, as the body of an `if`. */
void emit_cut(struct emit *, const struct emit_context *, const void *key, const char *value);
void emit_assign(struct emit *, const struct emit_context *, const struct ir_effect *);

/* ---- c_calls.c ---- */

/* If the model has embedded C, prints the initialisation of run->pieces from `ts`. `run` is the
 * prefix for the member, such as "run->". */
void emit_init_fragments(struct emit *, const char *run);
/* Prints a call of a fragment on a row. The result goes to the variable named `value`. */
void emit_fragment_call(struct emit *, const struct emit_context *, const struct ir_fragment *,
                        const char *row, const char *value);
void emit_c_code(struct emit *, const struct emit_context *, const struct ir_effect *);
void emit_c_writes(struct emit *, const struct emit_context *, const struct ir_fragment *);

/* ---- effect.c ---- */

void emit_effects(struct emit *, const struct emit_context *, const struct ir_edge *);
/* Prints the arguments of start_P(): the temporaries a<label>_<i> for the first `n_given`
 * parameters, and 0 for the others. Those from EMIT_MAX_ARGUMENTS on form one array. */
void emit_start_arguments(struct text *, const struct ir_process *, uint32_t label,
                          uint32_t n_given);
void emit_effect_list(struct emit *, const struct emit_context *, const struct ir_effect *,
                      uint32_t n);

/* ---- models with instances ---- */

/* process_expr.c */
uint32_t emit_special(struct emit *, const struct emit_context *, const struct ir_expr *);
/* Prints the check that no other process has claimed this use of a channel with xr or xs. */
void emit_exclusive(struct emit *, const struct emit_context *, const struct ir_expr *channel);
/* Prints the checked lookup of the frame that an IR_FOREIGN refers to, and writes the name of
 * the variable that holds its offset. */
void emit_foreign_frame(struct emit *, const struct emit_context *, const struct ir_expr *,
                        bool is_target, char name[24]);

/* channels.c */
struct emit_chan_ref {              /* how generated code refers to a channel */
  const struct ir_channel *channel; /* the channel, or another of the same kind */
  char at[24];                      /* its offset; this and the next two are C text */
  char component[24];
  char number[24];
  uint32_t value;    /* the channel's number if that is constant, else 0 */
  size_t lookup_end; /* the output position just after emit_search_channel() */
};
/* If the expression always denotes one global channel, returns it and fills in the reference.
 * Otherwise returns NULL. */
const struct ir_channel *emit_constant_channel(const struct emit *, const struct ir_expr *,
                                               struct emit_chan_ref *);
/* Prints the run-time lookup of a channel number, and fills in the reference except for
 * `channel`. True if there are several kinds; `kind` then names the variable that selects
 * one. */
bool emit_search_channel(struct emit *, const struct emit_context *, const struct ir_expr *,
                         struct emit_chan_ref *, char kind[24]);
/* Call after the code that uses the lookup. Declares the variables that this code mentions. */
void emit_end_search(struct emit *, const struct emit_chan_ref *, const char *kind);
/* Appends to `expr` the condition under which an operation on a buffered channel is executable.
 * `at` receives the C text for the index of the matching message; it is NULL for a poll. */
void emit_executable(struct emit *, const struct emit_context *, const struct ir_operation *,
                     const struct emit_chan_ref *, char at[24]);
/* Appends to `expr` the condition that the offered rendezvous message matches a receive. False
 * if every message matches, so that nothing was appended. */
bool emit_matches(struct emit *, const struct emit_context *, const struct ir_operation *);
void emit_find_channel(struct emit *); /* prints the tables and the function for lookups */
/* The offset of field f's array within a channel. The next two functions write to `out` the C
 * text for field f of message `index`, and for the message count. */
uint32_t emit_chan_column(const struct ir_channel *, uint32_t f);
const char *emit_chan_cell(char *out, size_t size, const struct emit_chan_ref *,
                           const char *base, uint32_t f, const char *index);
const char *emit_chan_count(char *out, size_t size, const struct emit_chan_ref *,
                            const char *base);
/* The number of an operation's values for which the channel has a field. */
uint32_t emit_used_values(const struct ir_operation *, const struct ir_channel *);

/* channel_ops.c: prints a send or receive on a buffered channel. `at` is from
 * emit_executable(). */
void emit_buffered_op(struct emit *, const struct emit_context *, const struct ir_operation *,
                      const struct emit_chan_ref *, const char *at);
/* Prints the functions that this code calls, for each kind of channel. */
void emit_channel_functions(struct emit *);
/* The parts of a rendezvous: storing the sent values in run->value, listing the sender's dead
 * variables in run->zero, and assigning the values in the receiver. */
void emit_rv_send(struct emit *, const struct emit_context *, const struct ir_operation *,
                  const struct emit_chan_ref *);
void emit_rv_resets(struct emit *, const struct ir_edge *);
void emit_rv_receive(struct emit *, const struct emit_context *, const struct ir_operation *);

/* instances.c: prints the functions of a model with instances. emit_needed() is called after
 * all other code, and prints the helpers that it uses. */
void emit_instances(struct emit *);
void emit_needed(struct emit *);

/* trace.c: prints observe(), which advances the model's trace or notrace, if it has one. */
void emit_trace(struct emit *);
/* True if the trace may observe the operation. `channel` is the number of its channel, or 0 if
 * that is known only at run time. */
bool emit_is_observed(const struct emit *, const struct ir_operation *, uint32_t channel,
                      bool handshake);
/* These print a call of observe(), with the message as the name of an array or as single
 * values. The variables `row`, `changed` and `broken` must be in scope. */
void emit_observe(struct emit *, const struct emit_context *, bool sends, const char *number,
                  const char *values);
void emit_observe_message(struct emit *, const struct emit_context *, bool sends,
                          const char *number, const char *const *value, uint32_t n);

/* process.c: prints the step functions of a template. */
void emit_steps(struct emit *, const struct ir_process *);

/* meeting.c: true if an atomic sequence may branch and then reach a rendezvous send. */
bool emit_may_hand_over(const struct ir_model *);
/* True if a process that keeps control after a receive may send within a sequence. */
bool emit_may_relay(const struct ir_model *);

/* start.c: these print the functions that create processes, and the initial state. */
void emit_starts(struct emit *);
void emit_initial_state(struct emit *);

/* frames.c: these print the tables of process slots and, after all other code, the functions
 * that read them. */
void emit_frames(struct emit *);
void emit_frame_functions(struct emit *);
/* Prints a switch that sets `l` to the control location of process `i` in the state `base`. */
void emit_locations(struct emit *, const char *base);
/* Prints a table `name` with a flag per template and location, which mark() sets, and a table
 * `name`_first with each template's first index. */
void emit_flags(struct emit *, const char *name,
                void (*mark)(const struct ir_process *, bool *flag));
/* Prints the macros that machine.inc and the files after it need. */
void emit_machine_head(struct emit *, struct text *);

/* next_state.c: these print successors() and ends() and, later, the helpers that they use. */
void emit_next_state(struct emit *);
void emit_next_state_helpers(struct emit *);

/* backward/predecessors.c: prints the function that counts a state's predecessors, for as many
 * actions as possible, and records which actions it covers. */
void emit_predecessors(struct emit *, struct undo *);
/* backward/instances.c: does so for a model with instances. */
void emit_instance_predecessors(struct emit *, struct undo *);

/* ---- event.c, sync.c ---- */

void emit_process(struct emit *, const struct ir_process *);
void emit_successors(struct emit *);
void emit_sync_step(struct emit *);
/* The components that an action may change, in the format of ts_edge.changed. */
uint64_t emit_changed(const struct emit *, uint32_t action);

#endif
