/* predecessors.h - the state of the generator that emits C code for undoing an action. Private
 * to this folder; read predecessors.c first. */
#ifndef CAIRN_NATIVE_EMIT_BACKWARD_PREDECESSORS_H
#define CAIRN_NATIVE_EMIT_BACKWARD_PREDECESSORS_H

#include "native/emit/emit.h"

#include "ir/backward/walk.h"

/* In the generated code, `s` is the state after the action and `row` its predecessor, in which
 * only the changed variables are valid. `continue` rejects the current candidate.
 *
 * Limits per action: loop iterations at run time; bytes of code; and the length of an array
 * written at a variable index, which needs a case for each element. PRED_DOMAIN is the most
 * values that a domain can number.
 */
enum { BEFORE_TURNS = 1024, BEFORE_ROOM = 1 << 16, BEFORE_ELEMENTS = 64, BEFORE_SPACE = 64 };
enum { BEFORE_TABLES = 1 << 16 }; /* entries of all tables together */
/* Limits per action: aliasing decisions, each of which doubles the cases; and changed elements
 * of one array whose index is known only at run time. */
enum { BEFORE_DECISIONS = 6, BEFORE_UNKNOWN_ELEMENTS = 7 };

/* The values of a variable, numbered from 0 so that a set of them fits in a 64-bit word. */
struct before_space {
  enum { BEFORE_NEW, BEFORE_MANY, BEFORE_NUMBERED } state;
  uint32_t n;
  int32_t value[BEFORE_SPACE];  /* ascending */
  bool dense;                   /* they are consecutive */
  bool has_values, has_numbers; /* the conversion tables have been emitted */
};

/* A slot that the action changed, or an element whose index is known only at run time. */
struct before_slot {
  uint32_t slot;                   /* for such an element, the first slot of the array */
  const struct ir_variable *array; /* NULL unless it is such an element */
  uint32_t index;                  /* the index is in the C variable i%u */
  const struct ir_expr *expr;      /* the index expression; NULL once a store may change it */
  bool is_hole;
  bool is_constant; /* its value is `value`; otherwise it is in the row */
  int32_t value;
  uint32_t loops;  /* loops open when its value became known */
  bool is_bounded; /* already within the bounds that hold before the first step */
  bool checked;    /* checked against the bounds and the other known slots */
};

struct before_temporary {
  bool seen;
  char text[32]; /* its value, in C */
  const struct ir_type *type;
};

struct before_part { /* a conjunct of a guard */
  const struct ir_expr *expr;
  bool done;
};

struct before {
  struct emit *e;
  const struct undo *u;
  const struct ir_action *action;
  const struct small_steps *steps;
  uint8_t *from;              /* a row with the source locations of the moving processes */
  struct before_space *space; /* by variable of the shape */
  uint32_t *brought;          /* by variable: loops open when it was copied into the row */
  uint32_t *table;    /* by two slot numbers of `pairs`: the status of their table (pairs.c) */
  uint64_t *possible; /* by slot number of `pairs`: its possible values; 0 if not computed */
  uint32_t entries, sets; /* table entries emitted; tables of sets emitted */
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
  uint32_t loops, names; /* open loops; C variable names used */
  uint32_t step, looped; /* the current step, from 1; the step that opened the outermost loop */
  /* For each test of two indexes that only run time can decide: whether this case assumes them
   * equal. */
  bool decision[BEFORE_DECISIONS];
  /* decisions used so far in this case; decisions fixed for it */
  uint32_t decided, n_decisions;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } lost;         /* slots of a received message whose values left no trace */
  bool lists;     /* the current function lists rows instead of counting them */
  uint32_t first; /* the action that its events begin with */
  bool fails;     /* the action cannot be compiled */
  bool over;      /* the code that would follow is unreachable */
};

struct before_text { /* a short fragment of C */
  char at[128];
};

/* ---- predecessors.c ---- */

/* Returns a generator for the actions of a model, and sets u->lists. */
struct before before_open_model(struct emit *, struct undo *);
/* Emits before_%u with that number, and also rows_%u if lists are compiled. False if the action
 * cannot be compiled; neither may then be called. `first` is the action that the events begin
 * with. */
bool before_print(struct before *, const struct ir_action *, const struct small_steps *,
                  uint32_t first, uint32_t number);

/* ---- dispatch.c ---- */

/* Emit the beginning and the end of n_compiled() or, with b->lists, of list_compiled(). */
void before_head(struct before *);
void before_tail(struct before *);
/* The statement in either of them that calls the function with that number. */
struct before_text before_call(const struct before *, uint32_t number);

/* ---- channel_ops.c ---- */

/* Undoes an operation on a statically known, buffered channel. */
void before_operate(struct before *, const struct small_step *);
/* Undoes a termination: restores the process, with unknown variables. */
void before_end(struct before *, const struct small_step *);
/* Undoes SMALL_MATCH: the received value must equal the expression. */
void before_equal(struct before *, const struct small_step *);

/* ---- slots.c: slots, and sets of values ---- */

/* The C lvalue of a changed slot, or of any slot. */
struct before_text before_cell(const struct before *, const struct before_slot *);
struct before_text before_cell_of(const struct before *, uint32_t slot);
/* Emits `if (condition) continue;`. */
void before_reject(struct before *, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* The entry of a slot, or NULL if it is not statically known to be changed. */
struct before_slot *before_find(const struct before *, uint32_t slot);
/* Adds an entry that marks the slot as changed and unknown. */
struct before_slot *before_change(struct before *, uint32_t slot);
/* Records and emits that the slot had a constant value. */
void before_constant(struct before *, uint32_t slot, uint32_t value);
/* Makes the code use the copy of the variable in `row` from now on. */
void before_bring(struct before *, const struct ir_variable *);
/* True if the slot's variable is in `row`. */
bool before_is_written(const struct before *, uint32_t slot);
const struct before_space *before_space(struct before *, uint32_t slot);
/* True if the slot's values are numbered. Otherwise all elements that it may be must have the
 * same bounds and no pairs, or b->unsupported is set. */
bool before_is_numbered(struct before *, const struct before_slot *);
/* A set of values as a bit mask over the domain. */
uint64_t before_bits(const struct before_space *, const struct values *);
/* The size of the domain, rounded up to a power of two. */
uint32_t before_size(const struct before_space *);
/* C code for the number of a value. A value outside the domain gives some number below
 * pred_domain_size(). */
struct before_text before_number(struct before *, uint32_t slot, const char *cell);
/* C code for the value that has this number. */
struct before_text before_value(struct before *, uint32_t slot, const char *number);
/* The values that a changed slot may have before the first step or, with `ever`, at any
 * time. */
struct values before_values(const struct before *, const struct before_slot *, bool ever);
/* True if no step up to the current one stores to the variable, so that the unknown is its
 * value before the first step. */
bool before_is_first(const struct before *, const struct before_slot *);
/* Emits code that rejects values of `name` outside the set. `unless` is prefixed to each
 * test. */
void before_need(struct before *, const struct values *, const char *name, const char *unless);
/* A prefix such as `i3 != 2 && `, which disables a test of the slot if it is an unchecked
 * changed element other than `mine`. */
struct before_text before_unless(const struct before *, uint32_t slot,
                                 const struct before_slot *mine);

/* ---- array_writes.c: aliasing of array elements ---- */

bool before_mentions(const struct ir_expr *, const struct ir_variable *);
/* True if the expression reads the location of a process. */
bool before_asks_where(const struct ir_expr *);
/* True if code inside the open loops may have read that element from the row. */
bool before_was_read(const struct before *, const struct ir_variable *, uint32_t element);
enum before_relation { BEFORE_SAME, BEFORE_DIFFERENT, BEFORE_UNKNOWN };
/* Whether a changed slot is the one that a reference to the same variable denotes. */
enum before_relation before_relate(const struct before_slot *, const struct ir_expr *);
/* The changed slot that aliases an element, or NULL. The element is number `element` if `index`
 * is NULL; otherwise its index is in the C variable i<element>. If aliasing is undecidable,
 * this picks a case and emits the test for it. */
struct before_slot *before_same(struct before *, const struct ir_variable *,
                                const struct ir_expr *index, uint32_t element);
/* Advances to the next combination of aliasing decisions. False if there is none. */
bool before_next_case(struct before *);

/* ---- pairs.c ---- */

/* Emits the checks of a known slot against its bounds and the other known slots. */
void before_check(struct before *, struct before_slot *);
/* Declares the C variable m<set>: the values of the unknown that are compatible with the known
 * slots. */
void before_cut(struct before *, const struct before_slot *, uint32_t set);
/* True if the values of the two unknowns do not constrain each other. */
bool before_is_apart(struct before *, const struct before_slot *, const struct before_slot *);

/* ---- inverse.c ---- */

/* If the expression depends only on one unknown, opens a loop over those of its values that
 * give the stored result. False if this does not apply. */
bool before_invert(struct before *, const struct ir_expr *, const struct ir_type *,
                   const struct before_temporary *);

/* ---- solve.c ---- */

/* An unknown that the expression may read, or NULL. *certain is set if it definitely reads that
 * one. */
struct before_slot *before_hole_in(const struct before *, const struct ir_expr *,
                                   bool *certain);
/* Opens a loop over one unknown of the expression, preferring the one with the fewest
 * values. */
void before_each_of_one(struct before *, const struct ir_expr *);
/* Opens a loop over each unknown that the expression depends on. */
void before_each(struct before *, const struct ir_expr *);
/* Emits an assignment to the unknown, which is known from here on. */
void before_set(struct before *, struct before_slot *, const char *value);
/* Call after emitting a loop head: records the loop and emits the check of the iteration
 * limit. */
void before_open(struct before *);
/* Emits code that solves `expr == want` for an unknown. Returns 0 if it cannot; otherwise the
 * number of low bits of the expression that are then certain to equal those of `want`. */
uint32_t before_solve(struct before *, const struct ir_expr *, const char *want, uint32_t bits);
/* C code for a value truncated to a type. */
struct before_text before_as(const char *value, const struct ir_type *);
/* Undoes SMALL_GUARD: rejects candidates in which the condition is false. */
void before_ask(struct before *, const struct ir_expr *);
/* Rejects candidates in which the expression, truncated to `first` and then `second`, differs
 * from `want`. */
void before_compare(struct before *, const struct ir_expr *, const struct ir_type *first,
                    const struct ir_type *second, const char *want);
/* Call when all steps are undone: emits the guards, fills the remaining unknowns, and counts or
 * lists the rows. */
void before_begin(struct before *);

#endif
