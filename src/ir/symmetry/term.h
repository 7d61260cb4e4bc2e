/* term.h - symbolic values in a normal form, as functions of the cells of a state.
 *
 * A *cell* is a slot of the state vector, or another input of a step, such as a field of the
 * message that it receives. Equal terms have equal numbers. The normal form ignores the order
 * of commutative operands, and turns every function of one cell with few values into a table.
 * So `who - 1`, `owner < N` and `(turn + 1) % N` need no rules of their own.
 *
 * All rewriting preserves the value in every state whose cells have their listed values. The
 * one exception is an evaluation that raises a model error: its value is arbitrary.
 */
#ifndef CAIRN_IR_SYMMETRY_TERM_H
#define CAIRN_IR_SYMMETRY_TERM_H

#include "ir/ir.h"

#include "base/hash_table.h"

/* A set of values, in ascending order. */
struct value_list {
  int32_t *at;
  uint32_t n;
  bool is_any; /* too many to list */
};

struct cell {
  struct value_list values; /* what it may hold between steps */
  struct ir_range range;    /* the range of its type */
  bool is_constant;         /* it has one value, and writes to it have no effect */
  bool is_hidden;           /* zero in every stored state */
  bool is_pinned;           /* no renaming may move it or change its value */
  /* The process whose constant propagation tracks it, and its index there; or TS_NONE. */
  uint32_t owner, tracked;
  uint32_t channel; /* the channel whose message count or field it is, or TS_NONE */
  uint32_t locates; /* the process whose location it is, or TS_NONE */
};

enum term_kind {
  TERM_CONST,    /* `value` */
  TERM_CELL,     /* cell `value` */
  TERM_TABLE,    /* arg[i] as a number, where cell `value` has its i-th value */
  TERM_OPERATOR, /* `op` of the arguments; IR_ADD also adds `value` */
  TERM_TRUNCATE, /* the lowest `value` bits of arg[0], as a signed number if `op` is 1 */
  TERM_SWITCH,   /* pairs of a condition and a value; at most one condition holds */
  TERM_PRINTED,  /* the state of a monitor after print `value` of the further arguments */
  TERM_POLL /* arg[0] for the first message in channel `value`, or for some if `op` is 1; any
             * other `op` joins it for all */
};

/* Term numbers. TERM_NONE is no term. */
enum { TERM_NONE, TERM_FALSE, TERM_TRUE };

struct term {
  uint8_t kind, op;
  uint16_t height; /* 0 if no argument is a term */
  int32_t value;
  uint32_t n;
  const uint32_t *arg;
  struct ir_range range;
  uint32_t negation; /* a condition's negation, once it is known */
};

/* A cache of conjunctions and disjunctions, which unrolled loops repeat in every step. */
enum { TERMS_JOINED = 4093 };
struct joined {
  uint32_t a, b, op, result;
};

struct terms {
  struct arena *arena;
  struct cell *cell;
  bool has_tables; /* the cells' values are complete, so terms may rely on them */
  struct {
    struct term *at;
    uint32_t n, capacity;
  } term;
  struct hash_table index;
  struct joined *joined;
  struct { /* operands under construction; a function pops what it pushes */
    uint32_t *at;
    uint32_t n, capacity;
  } stack;
  int64_t work;       /* the work that is left */
  jmp_buf *exhausted; /* where to go when none is */
};

/* ---- term.c ---- */

/* Call once `arena`, `work` and `exhausted` are set. */
void terms_open(struct terms *);
void terms_spend(struct terms *, uint64_t work);

/* A copy, since making terms moves them. */
static inline struct term term_at(const struct terms *t, uint32_t id) {
  return t->term.at[id];
}

static inline bool term_is_const(const struct terms *t, uint32_t id) {
  return t->term.at[id].kind == TERM_CONST;
}

static inline bool term_is_operator(const struct terms *t, uint32_t id, enum ir_expr_kind op) {
  return t->term.at[id].kind == TERM_OPERATOR && t->term.at[id].op == op;
}

void term_push(struct terms *, uint32_t id);
/* Sorts the stack from `mark` on. */
void term_sort(struct terms *, uint32_t mark);
/* The term with the kind, op, value and range of `head`. Pops its arguments from `mark` on.
 * Uses up all work if the term is too deep to recurse over. */
uint32_t term_make(struct terms *, struct term head, uint32_t mark);
uint32_t term_const(struct terms *, int32_t value);
/* The value that a cell has before a step. */
uint32_t term_cell(struct terms *, uint32_t cell);
/* Pops a number for each value of the cell. */
uint32_t term_table(struct terms *, uint32_t cell, uint32_t mark);
/* Applies an operator to constants, or to tables of one cell; otherwise returns TERM_NONE. */
uint32_t term_tabulate(struct terms *, enum ir_expr_kind, uint32_t a, uint32_t b);
/* For a property of steps: the value that a term, which is no switch, had before the step. It
 * is an operator IR_OLD, or a constant. */
uint32_t term_old(struct terms *, uint32_t a);
/* If `a` depends only on the state before the step, the term of which it is the term_old();
 * otherwise TERM_NONE. */
uint32_t term_before(const struct terms *, uint32_t a);
/* The index of a value in a list, or TS_NONE. */
uint32_t value_list_find(const struct value_list *, int32_t value);

/* ---- logic.c; a condition is a term that is 0 or 1, and is no switch ---- */

uint32_t term_truth(struct terms *, uint32_t a);
uint32_t term_not(struct terms *, uint32_t condition);
uint32_t term_and(struct terms *, uint32_t a, uint32_t b);
uint32_t term_or(struct terms *, uint32_t a, uint32_t b);
/* An equivalent condition, in which a conjunction says the same of both sides of an equality.
 * `a != 0 && a == b` is then symmetric in a and b. */
uint32_t term_close_equalities(struct terms *, uint32_t condition);
/* Pops conditions, and joins them by IR_AND or IR_OR. */
uint32_t term_junction(struct terms *, enum ir_expr_kind, uint32_t mark);
/* `op` is IR_EQ or IR_LT. */
uint32_t term_compare(struct terms *, enum ir_expr_kind op, uint32_t a, uint32_t b);
/* Pops pairs of a condition and a value. The conditions must exclude each other, and may all be
 * false only together with a model error. */
uint32_t term_switch(struct terms *, uint32_t mark);
uint32_t term_choose(struct terms *, uint32_t condition, uint32_t then, uint32_t otherwise);

/* ---- arithmetic.c ---- */

/* Any operator without IR_LAZY. */
uint32_t term_apply(struct terms *, enum ir_expr_kind, uint32_t a, uint32_t b);
/* The value after an assignment to a cell with this range. */
uint32_t term_truncate(struct terms *, uint32_t a, struct ir_range);
/* term_choose() for two values of a cell with this range. A conditional increment becomes a
 * summand, so that the order of several does not matter. */
uint32_t term_merge(struct terms *, uint32_t condition, uint32_t then, uint32_t otherwise,
                    struct ir_range);
/* Turns a small sum of tables, such as the index of a matrix, into a switch of constants. */
uint32_t term_enumerate(struct terms *, uint32_t a);

#endif
