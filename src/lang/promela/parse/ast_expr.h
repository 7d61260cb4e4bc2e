/* ast_expr.h - expressions in the Promela syntax tree. Read ast.h first. */
#ifndef CAIRN_LANG_PROMELA_PARSE_AST_EXPR_H
#define CAIRN_LANG_PROMELA_PARSE_AST_EXPR_H

#include "ir/forms.h"
#include "ir/operators.h"
#include "lang/promela/parse/ast_decl.h"

struct promela_label;

/*  kind          operands             value (32 bits, signed)
 *  CONST         value, symbol        a number, true, skip; of an mtype name: its number
 *  VARIABLE      variable, a          the variable, or its element a. Without an index an
 *                                     array stands for itself only in FOR_IN and EXCLUSIVE.
 *                                     `arguments` has the indices of further dimensions
 *  FIELD         b, variable, a       field of the struct b (VARIABLE, FIELD), or its element a
 *  PID_VALUE     -                    _pid, own process number
 *  NR_PR         -                    _nr_pr
 *  LAST          -                    _last, the process that made the last step
 *  PRIORITY      -                    _priority, of this process
 *  SCRATCH       -                    `_`: only as the target of a receive or an assignment;
 *                                     the value is dropped
 *  operators     a, b, c by arity     as in ir/operators.def; COND is (a -> b : c), and IMPLY
 *                                     does not occur
 *  LEN           a                    messages in channel a
 *  EMPTY NEMPTY FULL NFULL
 *                a                    0 or 1
 *  POLL          a, arguments,        a?[args] a??[args]: could be received now; arguments as
 *                random               of RECEIVE
 *  MESSAGE       a, value, position,  field `value` of the message at this position in channel
 *                capacity, text       a, or for -1 whether there is one. text: its bound name
 *  OVER          a, value, capacity   a, which joins the copies for these positions by the
 *                                     operator `value`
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
 *  OLD           a                    only in formulas: the value of a before a step
 *  UNCHANGED     arguments            only in formulas: each equals its OLD. One that `is_part`
 *                                     may be a struct, or lack its last indices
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
#define FAILURE(...)
#define OPERATOR(id, ...) PROMELA_##id = IR_##id,
#include "ir/operators.def"
  PROMELA_VARIABLE,
  PROMELA_FIELD,
  PROMELA_PID_VALUE,
  PROMELA_NR_PR,
  PROMELA_LAST,
  PROMELA_PRIORITY,
  PROMELA_SCRATCH,
  PROMELA_LEN,
  PROMELA_EMPTY,
  PROMELA_NEMPTY,
  PROMELA_FULL,
  PROMELA_NFULL,
  PROMELA_POLL,
  PROMELA_MESSAGE,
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
  PROMELA_OLD,
  PROMELA_UNCHANGED,
  PROMELA_ALWAYS,
  PROMELA_EVENTUALLY,
  PROMELA_NEXT,
  PROMELA_UNTIL,
  PROMELA_WEAK_UNTIL,
  PROMELA_RELEASE,
  PROMELA_IMPLIES,
  PROMELA_EQUIVALENT
};

/* A quantifier, a copy of its body or the call of a `let` that an expression stands for. */
struct promela_form {
  enum ir_form_kind kind;
  const char *text; /* as in struct ir_form */
  const struct promela_form *inner;
};

/* A value that several nodes stand for: an argument of a `let`, or the result of a call. Each
 * of them is a shallow copy of `value`, so as a tree an expression may be exponentially large.
 * A pass therefore enters the value once, and keeps its result here. It is never temporal. */
struct promela_shared {
  const struct promela_expr *value;
  uint32_t size;      /* its nodes as a tree; it saturates */
  uint64_t *n_walks;  /* the model's count of them, which gives each its number */
  uint64_t last_walk; /* the latest one that has entered it */
  bool is_checked, is_marked, is_idle; /* by promela_check_value() and lower_mark_idle() */
  const void *scanned_by;
  struct {
    bool is_valid, is_known;
    int32_t pid, value;
  } evaluated;                  /* the latest result of promela_evaluate() */
  struct lower_shared *lowered; /* see lower/shared.c */
};

struct promela_expr {
  enum promela_expr_kind kind;
  struct span span;
  const struct promela_call *call;
  struct promela_type type;
  uint32_t height;    /* 1 for a leaf */
  bool random;        /* POLL: ??. AND, OR: contains empty, nempty, full or nfull */
  bool parenthesised; /* written in parentheses */
  bool is_in_macro;   /* its name or last token is from the body or an argument of a macro */
  bool is_unrolled;   /* it was read under a binder or in a `let`, or stands for one */
  bool is_bound;      /* it replaces a bound name, so enclosing spans do not show it */
  bool is_joint;      /* an operator that unrolling has added */
  bool is_idle;       /* a constant guard rules it out; set by lower_mark_idle() */
  bool is_part; /* a variable, field or remote variable that is an argument of UNCHANGED */
  int32_t value;
  uint16_t position, capacity;
  struct promela_shared *shared;   /* the value that it is a use of, or NULL */
  const struct promela_form *form; /* the outermost one, or NULL */
  const char *macro;               /* as in struct ir_expr */
  const struct promela_symbol *symbol;
  struct promela_variable *variable;
  struct promela_proctype *proctype;
  struct promela_label *label;
  struct promela_expr *a, *b, *c;
  struct promela_exprs arguments;
  struct promela_expr *priority;
  /* CONST: `text` is _pid or _priority in a claim, or NULL. In a remote reference and its b, it
   * is the name after the sign, which is resolved only at the end. */
  const char *text, *precondition;
};

/* The operator of the IR, or IR_CONST if the expression has none. */
static inline enum ir_expr_kind promela_operator(const struct promela_expr *e) {
  return e->kind > PROMELA_CONST && e->kind < PROMELA_VARIABLE ? (enum ir_expr_kind)e->kind
                                                               : IR_CONST;
}

/* Whether there is a temporal operator inside. These come last in the enum, from PROMELA_ALWAYS
 * on. NULL has none. */
static inline bool promela_is_temporal(const struct promela_expr *e) {
  if (e == NULL || e->shared != NULL)
    return false;
  if (e->kind == PROMELA_NOT || e->kind == PROMELA_AND || e->kind == PROMELA_OR ||
      e->kind == PROMELA_IMPLIES || e->kind == PROMELA_EQUIVALENT)
    return promela_is_temporal(e->a) || promela_is_temporal(e->b);
  return e->kind >= PROMELA_ALWAYS;
}

/* The first node that passes the test, or NULL. A shared value is searched once (find.c). */
typedef bool promela_test(const struct promela_expr *, const void *context);
const struct promela_expr *promela_find(const struct promela_expr *e, promela_test *test,
                                        const void *context);
/* Its nodes as a tree. It saturates. */
uint32_t promela_size(const struct promela_expr *);
/* For promela_find(): a variable or field that is this struct promela_variable. */
bool promela_is_use_of(const struct promela_expr *, const void *variable);

#endif
