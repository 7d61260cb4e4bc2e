/* types.h - types, variables, channels and expressions of the IR, and static facts about
 * expressions. Read ir.h first. */
#ifndef CAIRN_IR_TYPES_H
#define CAIRN_IR_TYPES_H

#include "base/arena.h"
#include "base/source.h"
#include "ts/ts.h"

struct ir_process;

/* ---- types ---- */

/* An integer type: the values that fit `bits` bits, two's complement if signed. */
struct ir_type {
  const char *name; /* as the language names it */
  uint8_t bits;     /* 1 to 32 */
  bool is_signed;
  bool is_channel;   /* the values are channel numbers; only for reports */
  uint32_t n_values; /* values[v] is the name of value v, or NULL; only for reports */
  const char *const *values;
};

/* ---- variables and channels ---- */

struct ir_variable {
  const char *name;
  struct ts_scope scope; /* without an owner */
  struct span span;
  const struct ts_call *call; /* the call whose body declares it, or NULL */
  const struct ir_type *type;
  uint32_t length; /* elements; 1 for a scalar */
  bool is_array;
  const char *element;    /* arrays only: as in struct ts_variable */
  const uint32_t *extent; /* arrays only: as in struct ts_variable */
  /* never assigned, and not in the state vector. A constant array is a table in the code; a
   * scalar is folded, and listed only for its name */
  bool is_const;
  struct ir_process *owner;        /* NULL: global */
  const int32_t *initial;          /* length values, already in range; NULL: zeros */
  const int32_t *original_initial; /* `initial` before optimisation, or NULL if unchanged */
  bool is_hidden;                  /* zero in every stored state; see ir_is_carried() */
  bool is_chosen;                  /* the starts differ in some element (starts.h) */
  bool is_internal;                /* as in struct ts_variable */
  bool is_unlisted;                /* no report shows it */
  /* Under weak memory: the global whose delayed or old values it holds, or counts; else NULL.
   * Messages name that instead. */
  const struct ir_variable *copy_of;
  /* filled by ir_layout(): */
  uint32_t offset, first_slot, variable;
  uint32_t position; /* with instances: its index among the globals or its owner's variables */
};

struct ir_channel {
  const char *name;
  struct ts_scope scope; /* without an owner */
  struct span span;
  uint32_t capacity; /* messages; 0: rendezvous */
  uint32_t n_fields;
  const struct ir_type *const *field; /* a NULL entry is untyped: values pass unchanged */
  bool typed;
  bool is_unordered; /* a multiset, whose messages are kept in ascending order */
  uint32_t index;    /* its index in model->channel */
  /* In Promela, channels are values, numbered from 1: first the global ones in the order of
   * model->channel, then those of the live processes by process number. Each instance of
   * `owner` creates its own copy of the channel; a global channel has no owner. At creation,
   * the number is assigned to an element of `handle`, unless that is NULL. */
  struct ir_process *owner;
  struct ir_variable *handle;
  uint32_t handle_element;
  /* Filled by ir_layout() if capacity > 0. The offsets of an owned channel are relative to the
   * frame of its process. */
  uint32_t count_offset; /* number of messages, one or two bytes */
  uint32_t count_slot, count_bytes;
  uint32_t data_offset, data_slot; /* message m, field f: see ir_channel_cell() */
  const struct ir_cell *column;    /* by field: what the columns before it take */
};

/* ---- expressions ---- */

/* Values are 32-bit two's complement, and overflow wraps.
 *
 *   kind          operands           value
 *   CONST         value              value
 *   VARIABLE      variable           the scalar
 *   ELEMENT       variable, a        element a; out of range: model error
 *   AT            process, location  1 if the process is at the location, else 0
 *   COUNT         channel            the number of messages in a buffered channel
 *   operators     a, b, c by arity   see operators.def
 *
 * The other kinds are *special*, and serve Promela. "Self" is the evaluating process, to which
 * local variables refer. In FOREIGN, NUMBER, ALIVE and LOCATED, a NULL `a` stands for the first
 * live instance of the template `process`.
 *
 *   CHECKED       a, value           a; a model error unless 0 <= a < value
 *   SELF          -                  the number of self (_pid)
 *   LIVE          -                  the number of live processes (_nr_pr)
 *   LAST          -                  the number of the process that moved last (_last)
 *   FOREIGN       process, a, b      remote reference: VARIABLE or ELEMENT b of process a;
 *                                    a model error unless that is a live instance of the
 *                                    template. Self evaluates the index in b
 *   NUMBER        process, a         the number of process a; not live: model error
 *   ALIVE         process, a         1 if process a is a live instance of the template
 *   LOCATED       process, a, location  1 if it is such an instance, and at the location
 *   PC_VALUE      a                  a number for the location of process a; 0 if not live
 *   ENABLED       a                  1 if process a has an executable edge, ignoring `provided`
 *   STUCK         -                  like TIMEOUT, but evaluated outside any process
 *   NONPROGRESS   -                  1 if no process is at a location with IR_PROGRESS
 *   ACCEPTED      -                  1 if some process is at a location with IR_ACCEPTING
 *   PRIORITY      a                  the priority of process a (NULL: self)
 *   LENGTH        a                  the number of messages in channel a; 0 for a rendezvous
 *   FREE_SPACE    a                  how many more messages fit into it; 0 for a rendezvous
 *   POLL          operation          1 if the receive is executable; one that keeps its
 *                                    message must not be on a rendezvous channel
 *   MESSAGE       a, message         a field of a message in channel a, or whether there is a
 *                                    message at that position. 0 if there is no such field
 *   ELSE          -                  only as a guard: 1 if no earlier edge of the location is
 *                                    executable; a rendezvous send needs a partner for that
 *   TIMEOUT       -                  1 if no process has an executable edge while TIMEOUT is 0
 *   MATCH DROP    a, -               only as values of a receive: see ir_operation
 *   C_EXPR        fragment           the value of embedded C (embedded.h)
 *   EXCLUSIVE     exclusion, a       the channel number a; a model error if another process
 *                                    has an `xr` or `xs` claim on this use
 *   OLD           a                  only in a query or an atom with `is_of_steps`, and never
 *                                    nested: the value of a before the step. In a single state,
 *                                    that of a
 */
enum ir_expr_kind {
  IR_CONST,
  IR_VARIABLE,
  IR_ELEMENT,
  IR_AT,
  IR_COUNT,
#define FAILURE(...)
#define OPERATOR(id, ...) IR_##id,
#include "ir/operators.def"
  IR_CHECKED,
  IR_SELF,
  IR_LIVE,
  IR_LAST,
  IR_FOREIGN,
  IR_NUMBER,
  IR_ALIVE,
  IR_LOCATED,
  IR_PC_VALUE,
  IR_ENABLED,
  IR_STUCK,
  IR_NONPROGRESS,
  IR_ACCEPTED,
  IR_PRIORITY,
  IR_LENGTH,
  IR_FREE_SPACE,
  IR_POLL,
  IR_ELSE,
  IR_TIMEOUT,
  IR_MATCH,
  IR_DROP,
  IR_C_EXPR,
  IR_EXCLUSIVE,
  IR_OLD,
  IR_MESSAGE,
  IR_EXPR_KINDS
};

static inline bool ir_is_special(enum ir_expr_kind kind) {
  return kind >= IR_CHECKED;
}

struct ir_operation;
struct ir_exclusion;
struct ir_fragment;

struct ir_range {
  int32_t low, high;
};

/* A value with several uses, such as an argument of a `let`. Each use is a SHARED node with the
 * same operand, so the expression is an acyclic graph, and as a tree may be exponentially
 * larger. The outermost SHARED node opens a *scope*, in which each value is computed on its
 * first use. Nothing else has several paths to it, and no value is used both inside and outside
 * an OLD.
 *
 * SHARED is the identity, so a pass needs no rule to be correct. To be fast, it must either use
 * ir_visit_expr() or ir_any_subexpr(), or stop where ir_is_vast() holds. */
struct ir_shared {
  uint32_t number; /* unique in its scope, and above those of the values that it uses */
  uint32_t size;   /* its nodes as a tree; it saturates */
  struct ir_range range;
};
enum { IR_MAX_SHARED = 1 << 14 /* in one scope */, IR_VAST = 1 << 12 /* a size */ };

struct ir_message {
  uint32_t position, field; /* the field is TS_NONE in a test of the position */
  struct ir_range range;
  const char *name; /* for reports: the name that is bound to it, or NULL */
};

/* The operand of an OVER joins one copy of an expression for each position in a channel. They
 * form a balanced tree, whose left half is the smaller. The copies differ only in the positions
 * of their MESSAGE nodes, and one without a message has no effect on the result. */
struct ir_messages {
  enum ir_expr_kind joint;
  uint32_t n_copies;
};

/* A term of the source text that is lowered to several nodes. All of them have its span, but
 * only the outermost has its value, and that one is marked. */
enum ir_term {
  IR_NO_TERM,
  IR_TERM_EMPTY,
  IR_TERM_NEMPTY,
  IR_TERM_FULL,
  IR_TERM_NFULL,
  IR_TERM_LABEL, /* P@label, an OR of the label's locations */
  IR_TERM_LIVE   /* _nr_pr, which counts the claim */
};

/* Large models consist mostly of expressions, so members that no kind uses together share a
 * union. Read them only for a kind that has them. `a` and `b` are NULL where unused. */
struct ir_expr {
  enum ir_expr_kind kind : 16;
  enum ir_term term : 4;
  bool is_argument : 1;  /* it is an inline's argument, so enclosing spans do not show it */
  bool is_in_macro : 1;  /* its span may be that of a whole macro call, or of a whole struct */
  bool is_restored : 1;  /* `a ^ b` that stands for the constant variable a (opt/slice.c) */
  bool is_load : 1;      /* a COND that stands for the variable or element c (weak/weak.h) */
  bool is_capacity : 1;  /* a CHECKED that fails when a store buffer is full */
  bool is_form : 1;      /* it stands for a quantifier or definition (forms.h) */
  bool is_checked : 1;   /* ir_forbid_overflow() has seen it */
  bool is_unchanged : 1; /* an EQ whose b is the OLD of a copy of a */
  union {
    int32_t value;
    uint32_t location;
  };
  struct span span;
  union {
    struct ir_variable *variable;
    struct ir_channel *channel;
    struct ir_process *process;
    const struct ir_operation *operation;
    const struct ir_exclusion *exclusion;
    const struct ir_fragment *fragment;
    const struct ir_shared *shared;
    const struct ir_message *message;
    const struct ir_messages *messages;
    const char *label; /* for IR_TERM_LABEL */
    struct ir_expr *c;
  };
  struct ir_expr *a, *b;
  const char *macro; /* for reports: the call of a macro that is just this condition, or NULL */
};

/* The third operand, or NULL. */
static inline const struct ir_expr *ir_third(const struct ir_expr *e) {
  return e->kind == IR_COND ? e->c : NULL;
}

/* True for the operators that only say something about their operand, whose value they have. */
static inline bool ir_is_identity(enum ir_expr_kind kind) {
  return kind == IR_SHARED || kind == IR_OVER;
}

/* True for a shared value that is too large to be traversed as a tree. NULL is allowed. */
static inline bool ir_is_vast(const struct ir_expr *e) {
  return e != NULL && e->kind == IR_SHARED && e->shared->size > IR_VAST;
}

/* The shared values that a traversal has met in one scope. */
struct ir_seen {
  uint64_t bit[IR_MAX_SHARED / 64];
};

/* Adds a SHARED node's value to the set. False if it was there. */
static inline bool ir_see(struct ir_seen *seen, const struct ir_expr *e) {
  const uint64_t bit = UINT64_C(1) << e->shared->number % 64;
  uint64_t *word = &seen->bit[e->shared->number / 64];
  const bool is_new = (*word & bit) == 0;
  *word |= bit;
  return is_new;
}

/* The expression that the author has written where this one stands. */
static inline const struct ir_expr *ir_as_written(const struct ir_expr *e) {
  if (e != NULL && e->kind == IR_EXACT)
    return e->a;
  return e != NULL && e->kind == IR_COND && e->is_load ? e->c : e;
}

/* True for what `unchanged` has become, and for conjunctions of that. */
static inline bool ir_is_unchanged(const struct ir_expr *e) {
  return e->is_unchanged ||
         (e->kind == IR_AND && ir_is_unchanged(e->b) && ir_is_unchanged(e->a));
}

/* The LENGTH, LOCATED or LIVE on which a term is built. Any other expression is its own. */
static inline const struct ir_expr *ir_term_base(const struct ir_expr *e) {
  const bool is_term = e->term != IR_NO_TERM;
  while (is_term && !ir_is_special(e->kind) && e->a != NULL)
    e = e->a;
  return e;
}

/* The operation of a POLL, or NULL for other kinds. */
static inline const struct ir_operation *ir_polled(const struct ir_expr *e) {
  return e->kind == IR_POLL ? e->operation : NULL;
}

/* True if `holds` is true of the expression or of any subexpression. The operands of a POLL's
 * operation are not visited; `holds` must handle them. Shared values are searched once. */
bool ir_any_subexpr(const struct ir_expr *,
                    bool (*holds)(const struct ir_expr *, const void *context),
                    const void *context);

/* True if both are the same constant, the same variable, or identical sums and differences of
 * these, and so have the same value in any state. False for any other kind. NULL equals only
 * NULL. */
bool ir_same_sum(const struct ir_expr *, const struct ir_expr *);

/* A send or receive on a channel value. Its executability is part of the edge's guard.
 *
 * A send needs free space, or a partner on a rendezvous channel. With model->lossy, a send to a
 * full channel is executable and loses the message. Values are truncated to the fields' types.
 * A `sorted` send (!!) inserts before the first greater message, comparing fields in order with
 * the untruncated values.
 *
 * A receive needs the first message to equal its MATCH and CONST values; a `random` one (??)
 * takes the first message that does. The other fields are assigned in order, truncated to the
 * targets' types, except that DROP discards its field. With `keep`, the message stays.
 *
 * On an unordered channel, every send is sorted by the truncated values, and a POLL is random.
 * A receive that may use one `is_placed`: it has an edge for each `position`, which takes the
 * message there if that matches and differs from the one before. These edges are adjacent. On
 * any other channel, only the edge with position 0 can be executable.
 *
 * An invalid channel number is a model error. So is executing an operation with the wrong
 * number of values, whereas a test of executability (guard, POLL) ignores excess values.
 */
struct ir_operation {
  struct span span;
  struct ir_expr *channel;
  bool is_send, sorted, random, keep, is_placed;
  uint32_t position;
  uint32_t n_values;
  struct ir_expr *const *value;
};

/* True if the operation may act anywhere in the buffer, and not only at its proper end. */
static inline bool ir_acts_anywhere(const struct ir_operation *o, const struct ir_channel *c) {
  return c->is_unordered || (o->is_send ? o->sorted : o->random);
}

/* True for all edges of a placed receive but the first. NULL is allowed. */
static inline bool ir_is_later_place(const struct ir_operation *o) {
  return o != NULL && o->position > 0;
}

/* ---- static facts about expressions ---- */

/* The size of a type in the state vector: 1, 2 or 4 bytes. NULL counts as 4. */
uint32_t ir_type_bytes(const struct ir_type *);

/* Bounds on the value of an expression, derived from types alone. They serve to omit checks
 * that cannot fail. */
struct ir_range ir_range(const struct ir_expr *);
/* The range of an operator's result. For a unary operator, pass `a` twice. */
struct ir_range ir_range_of_operator(enum ir_expr_kind, struct ir_range a, struct ir_range b);
/* True if its exact result may need more than 32 bits. */
bool ir_operator_wraps(enum ir_expr_kind, struct ir_range a, struct ir_range b);
/* Likewise for the outermost operator of an expression. */
bool ir_wraps(const struct ir_expr *);
/* A sum, difference or product before it wraps to 32 bits; 0 for other operators. */
static inline int64_t ir_unwrapped(enum ir_expr_kind kind, int64_t a, int64_t b) {
  return kind == IR_ADD ? a + b : kind == IR_SUB ? a - b : kind == IR_MUL ? a * b : 0;
}
/* True for a complement, and for bit operations on one. Its upper bits are meant to be lost. */
bool ir_is_mask(const struct ir_expr *);
/* True if evaluation may raise a model error. When in doubt, the answer is true. */
bool ir_may_fail(const struct ir_expr *);
/* Likewise for the outermost node alone, given that its operands have values. */
bool ir_node_may_fail(const struct ir_expr *);
struct ir_range ir_type_range(const struct ir_type *); /* NULL: all 32-bit values */
static inline uint32_t ir_type_bits(const struct ir_type *type) {
  return type == NULL ? 32 : type->bits;
}
/* Truncates a value to 0 to 32 bits, and extends the sign if is_signed. */
int32_t ir_truncate(int32_t value, uint32_t bits, bool is_signed);

struct ir_model;
/* For explanations: the source text, cut to `width`, unless that would show the parameter of an
 * inline or the call of a macro. The text is then rebuilt. */
const char *ir_expr_shown(struct arena *, const struct ir_model *, const struct ir_expr *,
                          uint32_t width);
/* An expression in the notation of C, for messages. Arena-owned. */
const char *ir_expr_text(struct arena *, const struct ir_expr *);

#endif
