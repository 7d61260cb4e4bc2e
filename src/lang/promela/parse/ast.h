/* ast.h - the checked syntax tree of a Promela model, made by promela_read().
 *
 * The tree is plain data in the model's arena. Macros and inlines are expanded, names are
 * resolved, types are attached, and gotos and breaks point to their labels and loops. Binders
 * and calls of `let` are unrolled, and may share subtrees. Control structure otherwise stays as
 * written. For simplicity, all expressions share one node type, and so do
 * all statements; each kind uses only some of the fields.
 *
 * Positions. `span` is always text that the user wrote. For code from a macro it is the
 * outermost macro call, unless it lies within one argument. For code from an inline it lies in
 * the inline's definition, and `call` identifies the call. An inline's argument keeps the span
 * where it was written.
 *
 * Limits. Sequences and parentheses nest about PROMELA_MAX_DEPTH deep, and twice that in a
 * formula. The `height` of an expression is at most about 4 * PROMELA_MAX_DEPTH, so passes may
 * recurse.
 */
#ifndef CAIRN_LANG_PROMELA_PARSE_AST_H
#define CAIRN_LANG_PROMELA_PARSE_AST_H

#include "base/pair_map.h"
#include "ir/fairness.h"
#include "lang/promela/parse/ast_decl.h"
#include "lang/promela/parse/ast_expr.h"

#define PROMELA_MAX_DEPTH      500u
#define PROMELA_MAX_DIMENSIONS 16u

/* Bytes in the text of a statement, and in the key of a part of one. */
enum { PROMELA_TEXT_WIDTH = 160, PROMELA_PART_WIDTH = 60 };

struct promela_sequence;
struct promela_stmt;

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
 *  D_STEP        body, loop            loop: the one around it, or NULL
 *  BLOCK         body                  braces, the body of an inline (then `inlined`), or the
 *                                      copies of an `each`, of which there may be none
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

/* A list of statements. Only that of a generated block can be empty. */
struct promela_sequence {
  struct span span;
  const struct ir_fairness
      *fairness;            /* the mark of an option, which others may share; or NULL */
  struct ts_choice *choice; /* of an option that the text contains; else NULL */
  struct promela_stmt **at;
  uint32_t n, capacity;
};

struct promela_options {
  struct promela_sequence **at;
  uint32_t n, capacity;
};

struct promela_label_list {
  struct promela_label **at;
  uint32_t n, capacity;
};

/* What reports show, and what stands for it in trail files (shown.c). NULL: the span's text. */
struct promela_text {
  const char *shown, *key;
};

/* The parts of a for or select head. */
struct promela_loop_head {
  struct promela_text target, a, b;
  struct ts_choice *choice; /* of a select */
};

struct promela_stmt {
  enum promela_stmt_kind kind;
  struct span
      span; /* IF, DO, FOR: only the head; ATOMIC, D_STEP, BLOCK: the keyword or brace */
  const struct promela_call *call;
  /* one line, with macros and inline arguments expanded; only the head of a compound statement
   * ("if", "for (i : 1 .. N)") */
  const char *code;
  struct promela_text display;
  struct span whole;                    /* `span`, widened to a macro call around it */
  const struct promela_loop_head *head; /* FOR, FOR_IN, SELECT */
  struct promela_label_list labels;     /* in the order of the text */

  uint32_t first_token, end_token; /* numbered as the parser consumes them; without labels */

  bool sorted, random, peek; /* SEND, RECEIVE */
  bool has_literal_bounds;   /* SELECT: both bounds are literals, outside inlines */
  bool has_arguments; /* `display` is the span's text with inline arguments substituted */
  bool is_counting;   /* made up for the head of a loop */
  bool is_implied;    /* made up for a label without a statement */
  bool is_generated;  /* an `each`, or made up for a binder */
  bool may_lack_copy; /* an `each` that opens an option is a skip for some instance */
  bool at_start;      /* DECLARE: precedes all statements of the proctype */
  const struct promela_call *inlined; /* BLOCK: the body of this call */
  struct promela_expr *selected; /* in a statement made up for a SELECT's loop: its variable */
  const char *values; /* for reports: those of the binders around it, "i = 1"; or NULL */
  struct promela_expr *where; /* a further condition for its step; NULL in a condition */
  /* For reports: the part of its conditions that says which instances have it; or NULL. */
  struct promela_expr *instances;
  struct promela_expr *target, *a, *b;
  struct promela_exprs arguments;
  struct promela_variables variables;
  struct promela_options options;
  struct promela_sequence *body, *escape;
  struct promela_label *label;
  struct promela_stmt *loop;
  const char *text, *precondition;
};

/* The text that names the statement in trail files, unless there is a key in `display`. */
static inline struct span promela_key_span(const struct promela_stmt *stmt) {
  return stmt->whole.source != NULL ? stmt->whole : stmt->span;
}

/* The number of values of a SELECT, if they are constant and few enough for one step; else 0.
 */
static inline uint32_t promela_select_size(const struct promela_stmt *stmt) {
  enum { MOST = 33 };
  if (stmt->a->kind != PROMELA_CONST || stmt->b->kind != PROMELA_CONST)
    return 0;
  const int64_t n = (int64_t)stmt->b->value - stmt->a->value + 1;
  return n < 1 || n > MOST ? 0 : (uint32_t)n;
}

/* A label. The prefixes "end", "accept" and "progress" set the corresponding flags. */
struct promela_label {
  const char *name;
  struct span span;
  const struct promela_call *call; /* the call of an inline whose body declares it */
  struct promela_proctype *owner;
  struct promela_stmt *stmt;   /* the labelled statement */
  struct promela_stmt *d_step; /* the outermost enclosing d_step, or NULL */
  uint32_t block;              /* numbered like promela_variable.block */
  uint32_t home;               /* the block that has it in Spin; see promela_home() */
  bool is_end, is_accept, is_progress;
  bool is_used;  /* by a goto or a remote reference */
  uint32_t flow; /* 1 + its index in flow.labels; 0: not entered */
};

static inline bool promela_is_special(const struct promela_label *label) {
  return label->is_end || label->is_accept || label->is_progress;
}

/* ---- proctypes and the model ---- */

enum promela_process_kind {
  PROMELA_PROCTYPE,
  PROMELA_INIT,
  PROMELA_INITIALLY, /* runs before the initial state, so it is not in model->proctypes */
  PROMELA_NEVER,
  PROMELA_TRACE, /* its statements are SEND, RECEIVE and control only */
  PROMELA_NOTRACE
};

struct promela_proctype {
  enum promela_process_kind kind;
  const char *name;   /* ":init:" for init; "never_0" and so on for an unnamed claim */
  struct span span;   /* the name, or the keyword init, never … */
  struct span end;    /* the brace that closes it */
  uint32_t index;     /* its index in model->proctypes */
  bool deterministic; /* D_proctype */
  bool is_run;        /* instantiated by some `run` */
  uint32_t n_active;  /* instances at the start, in the order of the text; init: 1 */
  struct promela_expr *priority;      /* CONST or NULL */
  struct promela_expr *provided;      /* NULL: always */
  uint32_t n_parameters;              /* the parameters come first in `variables` */
  struct promela_variables variables; /* the locals of all blocks, in source order */
  struct promela_sequence body;
  struct promela_label_list labels;
  struct promela_sequence exclusive; /* its xr and xs statements */
  uint32_t n_blocks;
  const struct ir_fairness *fairness; /* this and the next member: as in struct ir_process */
  uint32_t n_option_marks;
};

struct promela_formula {
  const char *name;  /* if unnamed: ltl_N by position, until lower_name_formulas() */
  const char *alias; /* may be NULL */
  bool is_named;
  struct span span;
  struct promela_expr *formula;
  const char *code;
};

struct promela_let;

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
  const struct source *macros; /* the macros' definitions at the end of the text, or NULL */
  const char *preprocessed;    /* the text, if the options ask for it */
  bool as_spin;                /* follow Spin where it departs from its language reference */
  bool is_plain;               /* refuse the forms that Spin lacks */
  bool is_tolerant;            /* as in struct language_options */
  unsigned revised, unrevised; /* as in struct ir_model and struct legacy */
  bool no_remarks;             /* do not report these differences */
  struct {
    struct promela_remark *at;
    uint32_t n, capacity;
  } remarks;
  bool no_suspects; /* omit the warnings of suspect.c */
  struct {
    struct promela_suspect {
      struct span span;
      uint32_t field;
    } *at;
    uint32_t n, capacity;
  } suspects; /* the declarations, or fields of channels, that have had such a warning */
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
  struct {
    struct promela_let **at;
    uint32_t n, capacity;
  } lets; /* in `tree` */
  struct {
    struct promela_asserted {
      struct span span;
      bool has_values; /* in some call of its inline, or some copy of an outer binder */
    } *at;
    uint32_t n, capacity;
    struct pair_map index;            /* by source and offset */
  } asserted;                         /* the assertions, and the quantifiers in them */
  uint64_t n_walks;                   /* see struct promela_shared */
  uint32_t max_capacity;              /* of the channels that are declared so far */
  struct promela_proctype *initially; /* may be NULL */
  struct span first_fairness;         /* as in struct ir_model */
  /* Features that need special support in the search. */
  struct span misfit;    /* the first constant that is too large for an int, if any */
  bool has_long_channel; /* the length of some channel does not fit a byte */
  bool uses_pc_value, uses_last, uses_priority, uses_c_code, uses_provided, uses_unless;
  struct span priority_use, last_use, status_use; /* as in struct ir_model */
};

#endif
