/* ast.h - the checked syntax tree of a Promela model, made by promela_read().
 *
 * The tree is plain data in the model's arena. Macros and inlines are expanded, names are
 * resolved, types are attached, and gotos and breaks point to their labels and loops. Control
 * structure stays as written. For simplicity, all expressions share one node type, and so do
 * all statements; each kind uses only some of the fields.
 *
 * Positions. `span` is always text that the user wrote. For code from a macro it is the
 * outermost macro call. For code from an inline it lies in the inline's definition, and `call`
 * identifies the call. An inline's argument keeps the span where it was written.
 *
 * Limits. Sequences and parentheses nest at most PROMELA_MAX_DEPTH deep, and the `height` of an
 * expression is at most 4 * PROMELA_MAX_DEPTH, so passes may recurse.
 */
#ifndef CAIRN_LANG_PROMELA_PARSE_AST_H
#define CAIRN_LANG_PROMELA_PARSE_AST_H

#include "base/source.h"

#include <stdbool.h>
#include <stdint.h>

#define PROMELA_MAX_DEPTH 500u

struct promela_expr;
struct promela_label;
struct promela_proctype;
struct promela_sequence;
struct promela_stmt;
struct promela_struct;
struct promela_variable;

struct promela_exprs {
  struct promela_expr **at;
  uint32_t n, capacity;
};

struct promela_variables {
  struct promela_variable **at;
  uint32_t n, capacity;
};

struct promela_argument {
  const char *parameter, *text;
};

/* One call of an inline. */
struct promela_call {
  const char *name; /* of the inline */
  struct span span; /* the name and arguments at the call site */
  struct span definition;
  const struct promela_call *outer;        /* the enclosing call, or NULL */
  const struct promela_argument *argument; /* freed with the model's `tree` arena */
  uint32_t n_arguments;
};

/* ---- types ---- */

enum promela_base {
  PROMELA_BIT,      /* also bool; 0 and 1 */
  PROMELA_BYTE,     /* 0 .. 255 */
  PROMELA_PID,      /* as byte */
  PROMELA_SHORT,    /* 16 bits, signed */
  PROMELA_INT,      /* 32 bits, signed */
  PROMELA_UNSIGNED, /* `bits` bits */
  PROMELA_MTYPE,    /* an mtype constant's number, in a byte; 0: none */
  PROMELA_CHAN,     /* a channel's number, in a byte; 0: none */
  PROMELA_STRUCT
};

struct promela_type {
  enum promela_base base;
  bool is_bool;                           /* written `bool` */
  uint8_t bits;                           /* 1, 8, 16 or 32; unsigned: 1 to 32; struct: 0 */
  bool is_signed;                         /* short and int */
  const struct promela_struct *structure; /* of a STRUCT */
  const struct promela_mtype *mtype;      /* of an MTYPE: which set */
};

/* A constant of the set `mtype` or `mtype:name`, which has at most 255. They are numbered from
 * 1 as in Spin: within a declaration the last name has the smallest value, and later
 * declarations of the same set continue upwards. */
struct promela_symbol {
  const char *name;
  struct span span;
  int32_t value;
  const struct promela_mtype *mtype;
};

struct promela_mtype {
  const char *name; /* NULL: plain mtype */
  struct {
    struct promela_symbol **at;
    uint32_t n, capacity;
  } symbols; /* in the order of the text */
};

/* A typedef. Fields are variables with a `structure`; they may be arrays, have
 * initial values, and be channels with an initialiser. Never recursive. */
struct promela_struct {
  const char *name;
  struct span span;
  struct promela_variables fields;
};

/* ---- variables and channels ---- */

/* A channel initialiser, `[capacity] of { types }`. It creates one channel for each array
 * element, enclosing struct and process instance. A STRUCT field is flattened into its scalars,
 * in order and element by element; `n_scalars` counts the flattened fields. */
struct promela_channel {
  struct span span;
  uint32_t capacity; /* 0: rendezvous */
  struct {
    struct promela_type *at;
    uint32_t n, capacity;
  } fields;
  uint32_t n_scalars;
};

enum promela_visibility {
  PROMELA_PLAIN,
  PROMELA_HIDDEN, /* not part of the state */
  PROMELA_SHOW,   /* concerns output only */
  PROMELA_LOCAL   /* a promise about its use, which is ignored */
};

struct promela_variable {
  const char *name; /* as written: names of inner blocks may repeat */
  struct span span;
  const struct promela_call *call;
  struct promela_type type;
  bool is_array;
  uint32_t length; /* elements; 1 if not an array */
  enum promela_visibility visibility;
  const struct promela_struct *structure; /* for a field: its typedef */
  struct promela_proctype *owner;         /* NULL: global or a field */
  bool is_parameter;
  uint32_t index; /* in owner->variables (parameters first), model->globals or
                     structure->fields */
  uint32_t depth; /* of the declaring block: 0 for parameters and globals, 1 for the body */
  uint32_t block; /* number of that block in its proctype; the body is 1 */

  /* At most one of these three initialisers is set. `initial` applies to every element of an
   * array. It is constant for a field; for a global it may use earlier globals, and for a local
   * any visible variable. */
  struct promela_expr *initial;
  struct promela_exprs list; /* = { 1, 2, 3 }: constants; the last one fills the rest */
  struct promela_channel *channel;
};

/* ---- expressions ---- */

/*  kind          operands             value (32 bits, signed)
 *  CONST         value, symbol        a number, true, skip; of an mtype name: its number
 *  VARIABLE      variable, a          the variable, or its element a. Without an index an
 *                                     array stands for itself only in FOR_IN and EXCLUSIVE
 *  FIELD         b, variable, a       field of the struct b (VARIABLE, FIELD), or its element a
 *  PID_VALUE     -                    _pid, own process number
 *  NR_PR         -                    _nr_pr
 *  LAST          -                    _last, the process that made the last step
 *  PRIORITY      -                    _priority, of this process
 *  SCRATCH       -                    `_`: only as the target of a receive or an assignment;
 *                                     the value is dropped
 *  NEG CPL NOT   a                    -a  ~a  !a
 *  MUL .. BOR    a, b                 as in C; DIV and MOD towards zero, SHR keeps the sign
 *  AND OR        a, b                 0 or 1, lazy from the left
 *  COND          a, b, c              (a -> b : c), lazy
 *  LEN           a                    messages in channel a
 *  EMPTY NEMPTY FULL NFULL
 *                a                    0 or 1
 *  POLL          a, arguments,        a?[args] a??[args]: could be received now; arguments as
 *                random               of RECEIVE
 *  RUN           proctype, arguments, number of the new process; 0, and not executable, if
 *                priority             there are too many. priority is NULL if omitted
 *  ENABLED       a                    the process a can move
 *  PC_VALUE      a                    control location of the process a, as a number
 *  GET_PRIORITY  a                    of the process a
 *  TIMEOUT       -                    no statement anywhere is executable
 *  NP            -                    np_: no process is at a progress label
 *  REMOTE_LABEL  proctype, a, label   P[a]@L: process a (NULL: the only one of P) is at L, of
 *                                     which there may be more; `label` is one of them
 *  REMOTE_VAR    proctype, a, b       P[a]:x: b is a VARIABLE of P, or PID_VALUE (P[a]:_p is a
 *                                     PC_VALUE)
 *  C_EXPR        text, precondition   c_expr [precondition] { text }; precondition or NULL
 *  EVAL          a                    only in a receive or poll: matches this value
 *  ALWAYS EVENTUALLY NEXT
 *                a                    [] <> X, only in formulas, like those below
 *  UNTIL WEAK_UNTIL RELEASE
 *                a, b                 U W V
 *  IMPLIES EQUIVALENT
 *                a, b                 -> <->
 *
 * `type` is the declared type for VARIABLE and FIELD, an MTYPE for a
 * CONST with a symbol, and otherwise INT (BIT for truth values).
 * Executability: the statement EXPR is enabled if its value is not 0. */
enum promela_expr_kind {
  PROMELA_CONST,
  PROMELA_VARIABLE,
  PROMELA_FIELD,
  PROMELA_PID_VALUE,
  PROMELA_NR_PR,
  PROMELA_LAST,
  PROMELA_PRIORITY,
  PROMELA_SCRATCH,
  PROMELA_NEG,
  PROMELA_CPL,
  PROMELA_NOT,
  PROMELA_MUL,
  PROMELA_DIV,
  PROMELA_MOD,
  PROMELA_ADD,
  PROMELA_SUB,
  PROMELA_SHL,
  PROMELA_SHR,
  PROMELA_LT,
  PROMELA_LE,
  PROMELA_GT,
  PROMELA_GE,
  PROMELA_EQ,
  PROMELA_NE,
  PROMELA_BAND,
  PROMELA_BXOR,
  PROMELA_BOR,
  PROMELA_AND,
  PROMELA_OR,
  PROMELA_COND,
  PROMELA_LEN,
  PROMELA_EMPTY,
  PROMELA_NEMPTY,
  PROMELA_FULL,
  PROMELA_NFULL,
  PROMELA_POLL,
  PROMELA_RUN,
  PROMELA_ENABLED,
  PROMELA_PC_VALUE,
  PROMELA_GET_PRIORITY,
  PROMELA_TIMEOUT,
  PROMELA_NP,
  PROMELA_REMOTE_LABEL,
  PROMELA_REMOTE_VAR,
  PROMELA_C_EXPR,
  PROMELA_EVAL,
  PROMELA_ALWAYS,
  PROMELA_EVENTUALLY,
  PROMELA_NEXT,
  PROMELA_UNTIL,
  PROMELA_WEAK_UNTIL,
  PROMELA_RELEASE,
  PROMELA_IMPLIES,
  PROMELA_EQUIVALENT
};

struct promela_expr {
  enum promela_expr_kind kind;
  struct span span;
  const struct promela_call *call;
  struct promela_type type;
  uint32_t height;    /* of the tree; 1 for a leaf */
  bool random;        /* POLL: ??. AND, OR: contains empty, nempty, full or nfull */
  bool parenthesised; /* written in parentheses */
  int32_t value;
  const struct promela_symbol *symbol;
  struct promela_variable *variable;
  struct promela_proctype *proctype;
  struct promela_label *label;
  struct promela_expr *a, *b, *c;
  struct promela_exprs arguments;
  struct promela_expr *priority;
  const char *text, *precondition;
};

/* ---- statements ---- */

/*  kind          fields                meaning
 *  EXPR          a                     waits until a is not 0 (skip is `1`; run is here)
 *  ASSIGN        target, a             target = a
 *  INCREMENT     target                target++
 *  DECREMENT     target                target--
 *  ASSERT        a, text               text: the condition as it was written
 *  PRINTF        text, arguments       text without its quotes, escapes as written
 *  PRINTM        a                     prints a symbol by its name
 *  SEND          a, arguments, sorted  a!args  a!!args
 *  RECEIVE       a, arguments,         a?args  a??args; peek: a?<args>, the message stays.
 *                random, peek          An argument is a target (VARIABLE, FIELD, SCRATCH) or
 *                                      must match (CONST, EVAL)
 *  IF            options               one whose first statement is executable
 *  DO            options               the same, repeated until a BREAK
 *  ATOMIC        body
 *  D_STEP        body
 *  BLOCK         body                  braces, or the body of an inline (then `inlined`)
 *  UNLESS        body, escape          at each statement of body, escape's first one goes
 *                                      first. Labels before it are those of body's statement
 *  GOTO          label
 *  BREAK         loop                  DO, FOR or FOR_IN
 *  ELSE          -                     first in an option: no other option is executable
 *  FOR           target, a, b, body    target = a; do :: target <= b -> body; target++
 *                                      :: else -> break od
 *  FOR_IN        target, a, body       a an array: target runs over its indices. a a channel
 *                                      (or an element of an array of them): each of its
 *                                      len(a) messages is received into target, a struct of
 *                                      the type of the channel's only field, and sent back
 *  SELECT        target, a, b          target = any of a .. b
 *  DECLARE       variables             each takes its initial value here (none: 0), not at the
 *                                      start of the process, unless `at_start`
 *  EXCLUSIVE     arguments, text       xr or xs (text) of these channels: no step
 *  SET_PRIORITY  a, b                  of the process a to b
 *  C_CODE        text, precondition    c_code [precondition] { text }
 *
 * Arguments of SEND and RECEIVE are those written, in order; `q!a(b,c)` has three.
 * A struct among them stands for its scalar fields. Their number may differ from
 * the channel's where Spin accepts that (a channel known only at run time). */
enum promela_stmt_kind {
  PROMELA_EXPR,
  PROMELA_ASSIGN,
  PROMELA_INCREMENT,
  PROMELA_DECREMENT,
  PROMELA_ASSERT,
  PROMELA_PRINTF,
  PROMELA_PRINTM,
  PROMELA_SEND,
  PROMELA_RECEIVE,
  PROMELA_IF,
  PROMELA_DO,
  PROMELA_ATOMIC,
  PROMELA_D_STEP,
  PROMELA_BLOCK,
  PROMELA_UNLESS,
  PROMELA_GOTO,
  PROMELA_BREAK,
  PROMELA_ELSE,
  PROMELA_FOR,
  PROMELA_FOR_IN,
  PROMELA_SELECT,
  PROMELA_DECLARE,
  PROMELA_EXCLUSIVE,
  PROMELA_SET_PRIORITY,
  PROMELA_C_CODE
};

/* A list of statements; never empty in an accepted model. */
struct promela_sequence {
  struct span span;
  struct promela_stmt **at;
  uint32_t n, capacity;
};

struct promela_label_list {
  struct promela_label **at;
  uint32_t n, capacity;
};

/* The display texts of the parts of a for or select head; see promela_stmt.display. */
struct promela_loop_head {
  const char *target, *a, *b;
};

struct promela_stmt {
  enum promela_stmt_kind kind;
  struct span
      span; /* IF, DO, FOR: only the head; ATOMIC, D_STEP, BLOCK: the keyword or brace */
  const struct promela_call *call;
  /* one line, with macros and inline arguments expanded; only the head of a compound statement
   * ("if", "for (i : 1 .. N)") */
  const char *code;
  const char *display; /* text for trails if it differs from the span's, or NULL */
  const struct promela_loop_head *head; /* FOR, FOR_IN, SELECT */
  struct promela_label_list labels;     /* its labels, in order */

  bool sorted, random, peek; /* SEND, RECEIVE */
  bool has_literal_bounds;   /* SELECT: both bounds are literals, outside inlines */
  bool has_arguments; /* `display` is the span's text with inline arguments substituted */
  bool at_start;      /* DECLARE: precedes all statements of the proctype */
  const struct promela_call *inlined; /* BLOCK: the body of this call */
  struct promela_expr *target, *a, *b;
  struct promela_exprs arguments;
  struct promela_variables variables;
  struct {
    struct promela_sequence **at;
    uint32_t n, capacity;
  } options;
  struct promela_sequence *body, *escape;
  struct promela_label *label;
  struct promela_stmt *loop;
  const char *text, *precondition;
};

/* A label. The prefixes "end", "accept" and "progress" set the corresponding flags. */
struct promela_label {
  const char *name;
  struct span span;
  const struct promela_call *call; /* the call of an inline whose body declares it */
  struct promela_proctype *owner;
  struct promela_stmt *stmt;   /* the labelled statement */
  struct promela_stmt *d_step; /* the outermost enclosing d_step, or NULL */
  uint32_t block;              /* numbered like promela_variable.block */
  bool is_end, is_accept, is_progress;
  bool is_used;  /* by a goto or a remote reference */
  uint32_t flow; /* 1 + its index in flow.labels; 0: not entered */
};

/* ---- proctypes and the model ---- */

enum promela_process_kind {
  PROMELA_PROCTYPE,
  PROMELA_INIT,
  PROMELA_NEVER,
  PROMELA_TRACE, /* its statements are SEND, RECEIVE and control only */
  PROMELA_NOTRACE
};

struct promela_proctype {
  enum promela_process_kind kind;
  const char *name;   /* ":init:" for init; "never_0" and so on for an unnamed claim */
  struct span span;   /* the name, or the keyword init, never … */
  struct span end;    /* the brace that closes it */
  uint32_t index;     /* in model->proctypes */
  bool deterministic; /* D_proctype */
  bool is_run;        /* instantiated by some `run` */
  uint32_t n_active;  /* instances at the start, in the order of the text; init: 1 */
  struct promela_expr *priority;      /* CONST or NULL */
  struct promela_expr *provided;      /* NULL: always */
  uint32_t n_parameters;              /* they come first in `variables` */
  struct promela_variables variables; /* the locals of all blocks, in source order */
  struct promela_sequence body;
  struct promela_label_list labels;
  struct promela_sequence exclusive; /* its xr and xs statements */
  uint32_t n_blocks;
};

struct promela_formula {
  const char *name;  /* if unnamed: ltl_N by position, until lower_name_formulas() */
  const char *alias; /* or NULL */
  bool is_named;
  struct span span;
  struct promela_expr *formula;
  const char *code;
};

/* c_decl, c_code, c_state, c_track outside of processes, in the order of the text. */
enum promela_c_kind { PROMELA_C_DECL, PROMELA_C_GLOBAL_CODE, PROMELA_C_STATE, PROMELA_C_TRACK };

struct promela_c_global {
  enum promela_c_kind kind;
  struct span span;
  const char *text[3]; /* the text in braces; STATE, TRACK: two or three strings */
};

/* A reported difference from Spin (remark.h). */
struct promela_remark {
  struct span span;
  const char *text;
};

struct promela_model {
  struct arena *arena;
  struct arena *tree; /* child arena for expressions and statements; freed after lowering */
  const struct source *source;
  bool as_spin;    /* follow Spin where it departs from its language reference */
  bool no_remarks; /* do not report these differences */
  struct {
    struct promela_remark *at;
    uint32_t n, capacity;
  } remarks;
  struct {
    struct promela_mtype **at;
    uint32_t n, capacity;
  } mtypes;
  struct {
    struct promela_struct **at;
    uint32_t n, capacity;
  } structs;
  struct promela_variables globals; /* in the order of the text */
  struct {
    struct promela_proctype **at;
    uint32_t n, capacity;
  } proctypes; /* in source order, including never claims and traces */
  struct {
    struct promela_formula **at;
    uint32_t n, capacity;
  } formulas;
  struct {
    struct promela_c_global *at;
    uint32_t n, capacity;
  } c_globals;
  /* Features that need special support in the search. */
  bool uses_enabled, uses_pc_value, uses_last, uses_np, uses_priority, uses_c_code,
      uses_provided, uses_unless;
  struct span priority_use, last_use, status_use; /* as in struct ir_model */
};

#endif
