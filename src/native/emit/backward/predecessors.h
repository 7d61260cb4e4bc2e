/* predecessors.h - the state of the generator that emits C code for undoing an action. Private
 * to this folder; read predecessors.c first. */
#ifndef CAIRN_NATIVE_EMIT_BACKWARD_PREDECESSORS_H
#define CAIRN_NATIVE_EMIT_BACKWARD_PREDECESSORS_H

#include "native/emit/emit.h"

#include "ir/backward/walk.h"

/* An action is a list of small steps, which are undone from last to first. An *unknown* is the
 * old value of a slot that the action overwrote, until the code has found it. *Bounds* are the
 * values that static analysis allows for a slot.
 *
 * In the generated code, `s` is the state after the action and `row` the *candidate* for its
 * predecessor, in which only the changed variables are valid. `continue` rejects the candidate.
 *
 * Limits per action: loop iterations at run time; bytes of code; and the length of an array
 * written at a variable index, which needs a case for each element. PRED_DOMAIN is the most
 * values that a domain can number. */
enum {
  PRED_MAX_ITERATIONS = 1024,
  PRED_MAX_CODE = 1 << 16,
  PRED_MAX_ELEMENTS = 64,
  PRED_DOMAIN = 64
};
enum { PRED_MAX_ENTRIES = 1 << 16 }; /* entries of all tables together */
/* Limits per action: aliasing decisions, each of which doubles the cases; and changed elements
 * of one array whose index is known only at run time. */
enum { PRED_MAX_DECISIONS = 6, PRED_MAX_INDEXED = 7 };

/* The values of a variable, numbered from 0 so that a set of them fits in a 64-bit word. */
struct pred_domain {
  enum { PRED_NEW, PRED_TOO_MANY, PRED_NUMBERED } state;
  uint32_t n;
  int32_t value[PRED_DOMAIN];   /* ascending */
  bool dense;                   /* the values are consecutive */
  bool has_values, has_numbers; /* the conversion tables have been emitted */
};

/* A slot that the action changed, or an element whose index is known only at run time. */
struct pred_slot {
  uint32_t slot;                   /* for such an element, the first slot of the array */
  const struct ir_variable *array; /* NULL unless it is such an element */
  uint32_t index;                  /* the index is in the C variable i%u */
  const struct ir_expr *expr;      /* the index expression; NULL once a store may change it */
  bool is_unknown;
  bool is_constant; /* its value is `value`; otherwise it is in the row */
  int32_t value;
  uint32_t loops;  /* loops open when its value became known */
  bool is_bounded; /* already within the bounds that hold before the first step */
  bool checked;    /* checked against the bounds and the other known slots */
};

struct pred_temporary {
  bool seen;
  char text[32]; /* its value, in C */
  const struct ir_type *type;
};

struct pred_conjunct { /* a conjunct of a guard */
  const struct ir_expr *expr;
  bool done;
};

struct pred_gen {
  struct emit *e;
  const struct undo *u;
  const struct ir_action *action;
  const struct small_steps *steps;
  uint8_t *from;              /* a row with the source locations of the moving processes */
  struct pred_domain *domain; /* by variable of the shape */
  uint32_t *copied_at;        /* by variable: loops open when it was copied into the row */
  uint32_t *table;    /* by two slot numbers of `pairs`: the status of their table (pairs.c) */
  uint64_t *possible; /* by slot number of `pairs`: its possible values; 0 if not computed */
  uint32_t entries, sets; /* table entries emitted; tables of sets emitted */
  struct emit_context in;
  struct {
    struct pred_slot *at;
    uint32_t n, capacity;
  } changed;
  struct {
    struct pred_conjunct *at;
    uint32_t n, capacity;
  } conjunct;
  struct pred_temporary *temporary;
  uint32_t loops, names; /* open loops; C variable names used */
  uint32_t step,
      first_loop_step; /* the current step, from 1; the step that opened the outermost loop */
  /* For each test of two indexes that only run time can decide: whether this case assumes them
   * equal. */
  bool decision[PRED_MAX_DECISIONS];
  /* decisions used so far in this case; decisions fixed for it */
  uint32_t decided, n_decisions;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } lost;           /* slots of a received message whose values left no trace */
  bool lists;       /* the current function lists rows instead of counting them */
  uint32_t first;   /* the action that its events begin with */
  bool unsupported; /* the action is left to the interpreter */
  bool unreachable; /* the code so far rejects every candidate */
};

struct pred_text { /* a short fragment of C */
  char at[128];
};

/* ---- predecessors.c ---- */

/* Returns a generator for the actions of a model, and sets u->lists. */
struct pred_gen pred_open_model(struct emit *, struct undo *);
/* Emits before_%u with that number, and also rows_%u if lists are compiled. False if the action
 * cannot be compiled; neither may then be called. `first` is the action that the events begin
 * with. */
bool pred_print(struct pred_gen *, const struct ir_action *, const struct small_steps *,
                uint32_t first, uint32_t number);

/* ---- dispatch.c ---- */

/* Emit the beginning and the end of n_compiled() or, with b->lists, of list_compiled(). Their
 * result is `n`, or TS_NONE if the code gave up. */
void pred_head(struct pred_gen *);
void pred_tail(struct pred_gen *);
/* The statement in either of them that calls the function with that number. */
struct pred_text pred_call(const struct pred_gen *, uint32_t number);

/* ---- channel_ops.c ---- */

/* Undoes an operation on a statically known, buffered channel. */
void pred_channel_op(struct pred_gen *, const struct small_step *);
/* Undoes a termination: restores the process, with unknown variables. */
void pred_terminate(struct pred_gen *, const struct small_step *);
/* Undoes SMALL_MATCH: the received value must equal the expression. */
void pred_match(struct pred_gen *, const struct small_step *);

/* ---- slots.c: slots, and sets of values ---- */

/* The C lvalue of a changed slot, or of any slot. */
struct pred_text pred_cell(const struct pred_gen *, const struct pred_slot *);
struct pred_text pred_cell_of(const struct pred_gen *, uint32_t slot);
/* Emits `if (condition) continue;`. */
void pred_reject(struct pred_gen *, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* The entry of a slot, or NULL if it is not statically known to be changed. */
struct pred_slot *pred_find(const struct pred_gen *, uint32_t slot);
/* Adds an entry that marks the slot as changed and unknown. */
struct pred_slot *pred_change(struct pred_gen *, uint32_t slot);
/* Records and emits that the slot had a constant value. */
void pred_constant(struct pred_gen *, uint32_t slot, uint32_t value);
/* Makes the code use the copy of the variable in `row` from now on. */
void pred_copy_to_row(struct pred_gen *, const struct ir_variable *);
/* True if the slot's variable is in `row`. */
bool pred_is_written(const struct pred_gen *, uint32_t slot);
const struct pred_domain *pred_domain(struct pred_gen *, uint32_t slot);
/* True if the slot's values are numbered. Otherwise all elements that it may be must have the
 * same bounds and no pairs, or b->unsupported is set. */
bool pred_is_numbered(struct pred_gen *, const struct pred_slot *);
/* A set of values as a bit mask over the domain. */
uint64_t pred_bits(const struct pred_domain *, const struct values *);
/* The size of the domain, rounded up to a power of two. */
uint32_t pred_domain_size(const struct pred_domain *);
/* C code for the number of a value. A value outside the domain gives some number below
 * pred_domain_size(). */
struct pred_text pred_number(struct pred_gen *, uint32_t slot, const char *cell);
/* C code for the value that has this number. */
struct pred_text pred_value(struct pred_gen *, uint32_t slot, const char *number);
/* The values that a changed slot may have before the first step or, with `ever`, at any
 * time. */
struct values pred_values(const struct pred_gen *, const struct pred_slot *, bool ever);
/* True if no step up to the current one stores to the variable, so that the unknown is its
 * value before the first step. */
bool pred_is_first(const struct pred_gen *, const struct pred_slot *);
/* Emits code that rejects values of `name` outside the set. `unless` is prefixed to each
 * test. */
void pred_require(struct pred_gen *, const struct values *, const char *name,
                  const char *unless);
/* A prefix such as `i3 != 2 && `, which disables a test of the slot if it is an unchecked
 * changed element other than `mine`. */
struct pred_text pred_unless(const struct pred_gen *, uint32_t slot,
                             const struct pred_slot *mine);

/* ---- array_writes.c: aliasing of array elements ---- */

bool pred_mentions(const struct ir_expr *, const struct ir_variable *);
/* True if the expression reads the location of a process. */
bool pred_reads_location(const struct ir_expr *);
/* True if code inside the open loops may have read that element from the row. The caller must
 * then not overwrite it, since the next iteration would read the wrong value. */
bool pred_was_read(const struct pred_gen *, const struct ir_variable *, uint32_t element);
enum pred_relation { PRED_SAME, PRED_DIFFERENT, PRED_MAY_ALIAS };
/* Whether a changed slot is the one that a reference to the same variable denotes. */
enum pred_relation pred_relate(const struct pred_slot *, const struct ir_expr *);
/* The changed slot that aliases an element, or NULL. The element is number `element` if `index`
 * is NULL; otherwise its index is in the C variable i<element>. If aliasing is undecidable,
 * this picks a case and emits the test for it. */
struct pred_slot *pred_find_alias(struct pred_gen *, const struct ir_variable *,
                                  const struct ir_expr *index, uint32_t element);
/* Advances to the next combination of aliasing decisions. False if there is none. */
bool pred_next_case(struct pred_gen *);

/* ---- pairs.c ---- */

/* Emits the checks of a known slot against its bounds and the other known slots. */
void pred_check(struct pred_gen *, struct pred_slot *);
/* Declares the C variable m<set>: the values of the unknown that are compatible with its bounds
 * and the known slots. */
void pred_candidates(struct pred_gen *, const struct pred_slot *, uint32_t set);
/* True if two unknowns do not constrain each other, whichever elements they are. */
bool pred_independent(struct pred_gen *, const struct pred_slot *, const struct pred_slot *);

/* ---- inverse.c ---- */

/* If the expression depends only on one unknown, opens a loop over those of its values that
 * give the stored result. False if this does not apply. */
bool pred_invert(struct pred_gen *, const struct ir_expr *, const struct ir_type *,
                 const struct pred_temporary *);

/* ---- solve.c ---- */

/* An unknown that the expression may read, or NULL. *certain is set if it definitely reads that
 * one. */
struct pred_slot *pred_unknown_in(const struct pred_gen *, const struct ir_expr *,
                                  bool *certain);
/* Opens a loop over one unknown of the expression, preferring the one with the fewest
 * values. */
void pred_enumerate_one(struct pred_gen *, const struct ir_expr *);
/* Opens a loop over each unknown that the expression depends on. */
void pred_enumerate(struct pred_gen *, const struct ir_expr *);
/* Emits an assignment to the unknown, which is known from here on. */
void pred_set(struct pred_gen *, struct pred_slot *, const char *value);
/* Call after emitting a loop head: records the loop and emits the check of the iteration
 * limit. */
void pred_open_loop(struct pred_gen *);
/* Emits code that solves `expr == want` for an unknown. Returns 0 if it cannot; otherwise the
 * number of low bits of the expression that are then certain to equal those of `want`. */
uint32_t pred_solve(struct pred_gen *, const struct ir_expr *, const char *want, uint32_t bits);
/* C code for a value truncated to a type. */
struct pred_text pred_cast(const char *value, const struct ir_type *);
/* Undoes SMALL_GUARD: rejects candidates in which the condition is false. */
void pred_guard(struct pred_gen *, const struct ir_expr *);
/* Rejects candidates in which the expression, truncated to `first` and then `second`, differs
 * from `want`. */
void pred_compare(struct pred_gen *, const struct ir_expr *, const struct ir_type *first,
                  const struct ir_type *second, const char *want);
/* Call when all steps are undone: emits the guards, fills the remaining unknowns, and counts or
 * lists the rows. */
void pred_event_start(struct pred_gen *);

#endif
