/* predecessors.h - one action undone, while it is printed. Private to the files before*.c; read
 * predecessors.c first.
 */
#ifndef CAIRN_NATIVE_EMIT_BACKWARD_PREDECESSORS_H
#define CAIRN_NATIVE_EMIT_BACKWARD_PREDECESSORS_H

#include "native/emit/emit.h"

#include "ir/backward/walk.h"

/* In the C code `s` is the state after the action, and `row` the one before, of which only
 * variables that were changed are there. `continue` ends what is tried.
 *
 * What one action takes at most: loops turned, in the code; bytes of code; elements of an array
 * of which one is written, and the C code looks at each. */
enum { BEFORE_TURNS = 1024, BEFORE_ROOM = 1 << 16, BEFORE_ELEMENTS = 64, BEFORE_SPACE = 64 };
enum { BEFORE_TABLES = 1 << 16 }; /* entries of all tables together */
/* Decisions of one action, each of which makes two cases of one; and changed elements of one
 * array of which C knows the index only. */
enum { BEFORE_DECISIONS = 6, BEFORE_UNKNOWN_ELEMENTS = 7 };

/* The values of a variable, numbered from 0: a set of them is a word of 64 bits. */
struct before_space {
  enum { BEFORE_NEW, BEFORE_MANY, BEFORE_NUMBERED } state;
  uint32_t n;
  int32_t value[BEFORE_SPACE];  /* ascending */
  bool dense;                   /* they follow each other */
  bool has_values, has_numbers; /* tables of them were printed */
};

/* A slot that the action has changed, or an element of which C knows the index only. */
struct before_slot {
  uint32_t slot;                   /* the first one of the array, for an element */
  const struct ir_variable *array; /* not NULL: an element, */
  uint32_t index;                  /* whose index is in i%u, */
  const struct ir_expr *expr;      /* and is what this says until another store; or NULL */
  bool is_hole;
  bool is_constant; /* its value is `value`; else it is in the row */
  int32_t value;
  uint32_t loops;  /* that were open when its value became known */
  bool is_bounded; /* it is among what the slot had before the first step, */
  bool checked;    /* and goes with all that is known */
};

struct before_temporary {
  bool seen;
  char text[32]; /* its value, in C */
  const struct ir_type *type;
};

struct before_part { /* of a guard */
  const struct ir_expr *expr;
  bool done;
};

struct before {
  struct emit *e;
  const struct undo *u;
  const struct ir_action *action;
  const struct small_steps *steps;
  uint8_t *from;              /* a row with the locations that the movers come from */
  struct before_space *space; /* by variable of the shape */
  uint32_t *brought;  /* by variable: the loops that were open when it came into the row */
  uint32_t *table;    /* by two numbers of pairs: 1 + what is known of it; 0: nothing */
  uint64_t *possible; /* by number of pairs: the values that it has at all; 0: not known yet */
  uint32_t entries, sets; /* of tables that were printed, and tables of sets */
  struct emit_context in;
  struct {
    struct before_slot *at;
    uint32_t n, capacity;
  } changed;
  struct {
    struct before_part *at;
    uint32_t n, capacity;
  } part;
  struct before_temporary *temporary;
  uint32_t loops, names; /* open, and used */
  uint32_t step, looped; /* in hand, counted from 1; where the first open loop began */
  /* Whether two indexes are the same, where only C knows: one case after the other. */
  bool decision[BEFORE_DECISIONS];
  uint32_t decided, n_decisions; /* in this case so far; and those of it that are to be */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } lost;         /* slots of a received message of which nobody knows what they had */
  bool lists;     /* the function in hand lists whole rows; else it counts them */
  uint32_t first; /* the action that its events begin with */
  bool fails;     /* the compiler does not take this action */
  bool over;      /* what follows is never reached */
};

struct before_text { /* a short piece of C */
  char at[128];
};

/* ---- predecessors.c ---- */

/* What is the same for all actions of a model. */
struct before before_open_model(struct emit *, struct undo *);
/* Prints the function before_%u with that number, and rows_%u where lists are compiled; false:
 * they are not to be called. `first`: the action that the events begin with. */
bool before_print(struct before *, const struct ir_action *, const struct small_steps *,
                  uint32_t first, uint32_t number);

/* ---- dispatch.c ---- */

/* Print what n_compiled(), or (b->lists) list_compiled(), begins and ends with. */
void before_head(struct before *);
void before_tail(struct before *);
/* The statement in it that calls the function of that number. */
struct before_text before_call(const struct before *, uint32_t number);

/* ---- channel_ops.c ---- */

/* Undoes an operation on a channel with places that is always the same. */
void before_operate(struct before *, const struct small_step *);
/* The process is there again. */
void before_end(struct before *, const struct small_step *);
/* What is received is what the expression says. */
void before_equal(struct before *, const struct small_step *);

/* ---- slots.c: slots, and sets of values ---- */

struct before_text before_cell(const struct before *, const struct before_slot *);
struct before_text before_cell_of(const struct before *, uint32_t slot);
void before_reject(struct before *, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* The entry of a slot, or NULL: it is not changed, as far as is known here. */
struct before_slot *before_find(const struct before *, uint32_t slot);
/* A slot that is changed from now on, and a hole: its entry. */
struct before_slot *before_change(struct before *, uint32_t slot);
/* It was always that. */
void before_constant(struct before *, uint32_t slot, uint32_t value);
/* The variable is in `row` from now on; whether that of the slot is. */
void before_bring(struct before *, const struct ir_variable *);
bool before_is_written(const struct before *, uint32_t slot);
const struct before_space *before_space(struct before *, uint32_t slot);
/* Whether the values of this slot are numbered; else they are the same for all elements. */
bool before_is_numbered(struct before *, const struct before_slot *);
/* A set of values, as bits of the numbers in that space. */
uint64_t before_bits(const struct before_space *, const struct values *);
/* The least power of two above all numbers. */
uint32_t before_size(const struct before_space *);
/* The number of a value, worked out in C; what is no value has any number below the size. */
struct before_text before_number(struct before *, uint32_t slot, const char *cell);
/* The value of that number. */
struct before_text before_value(struct before *, uint32_t slot, const char *number);
/* What a changed slot may have had before the first step, or `ever`. */
struct values before_values(const struct before *, const struct before_slot *, bool ever);
/* Whether no step before the one in hand stores to the variable: what the hole has is what it
 * had before the first step. */
bool before_is_first(const struct before *, const struct before_slot *);
/* Rejects values of a C variable that are not in the set. */
void before_need(struct before *, const struct values *, const char *name, const char *unless);
/* `i3 != 2 && `: the slot is no element that is not known yet. */
struct before_text before_unless(const struct before *, uint32_t slot,
                                 const struct before_slot *mine);

/* ---- array_writes.c: elements of one array, and which of them are the same ---- */

bool before_mentions(const struct ir_expr *, const struct ir_variable *);
/* Whether it depends on where a process is. */
bool before_asks_where(const struct ir_expr *);
/* Whether C code within the loops that are open has read that element from the row. */
bool before_was_read(const struct before *, const struct ir_variable *, uint32_t element);
enum before_relation { BEFORE_SAME, BEFORE_DIFFERENT, BEFORE_UNKNOWN };
/* Of a changed slot to a reference to the same variable. */
enum before_relation before_relate(const struct before_slot *, const struct ir_expr *);
/* The changed slot that this element is: of that number (`index` NULL), or whose index is in
 * i%u. NULL: it is none of them, which the code makes sure of. */
struct before_slot *before_same(struct before *, const struct ir_variable *,
                                const struct ir_expr *index, uint32_t element);
/* Goes on with the next case of the action; false: there is none. */
bool before_next_case(struct before *);

/* ---- pairs.c ---- */

/* Rejects what does not go with the rest, once the value of the slot is known. */
void before_check(struct before *, struct before_slot *);
/* Declares the C variable m%u: the set of the values of the hole that go with the rest. */
void before_cut(struct before *, const struct before_slot *, uint32_t set);
/* Whether what one hole has says nothing about the other one. */
bool before_is_apart(struct before *, const struct before_slot *, const struct before_slot *);

/* ---- inverse.c ---- */

/* Whether what is stored depends on one hole alone, and goes on with each value of it that
 * gives what was stored. */
bool before_invert(struct before *, const struct ir_expr *, const struct ir_type *,
                   const struct before_temporary *);

/* ---- solve.c ---- */

/* A hole in an expression; NULL: there is none. *certain: it is this one. */
struct before_slot *before_hole_in(const struct before *, const struct ir_expr *,
                                   bool *certain);
/* Goes on with each value of one hole of the expression, of those that have fewest. */
void before_each_of_one(struct before *, const struct ir_expr *);
/* Goes on with each value of each hole that it depends on. */
void before_each(struct before *, const struct ir_expr *);
/* The hole is known from here on; what follows is inside of one more loop. */
void before_set(struct before *, struct before_slot *, const char *value);
void before_open(struct before *);
/* Whether the hole can be solved for, and that printed: then it is known. Returns 0 if not, or
 * how many of the lowest bits of the expression are those of `want` for certain. */
uint32_t before_solve(struct before *, const struct ir_expr *, const char *want, uint32_t bits);
/* A value in C, cut to a type. */
struct before_text before_as(const char *value, const struct ir_type *);
/* Rejects where it does not hold, within the action. */
void before_ask(struct before *, const struct ir_expr *);
/* Rejects where `cut(expr) != want`. */
void before_compare(struct before *, const struct ir_expr *, const struct ir_type *first,
                    const struct ir_type *second, const char *want);
/* After the first step: guards, what is left of the holes, and counting. */
void before_begin(struct before *);

#endif
