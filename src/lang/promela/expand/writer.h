/* writer.h - what the files of expand/ share. Read expand.h first.
 *
 * Statements and declarations are appended to a buffer, line by line. Expressions are returned
 * as strings. After a refusal the work goes on, and its text is dropped.
 */
#ifndef CAIRN_LANG_PROMELA_EXPAND_WRITER_H
#define CAIRN_LANG_PROMELA_EXPAND_WRITER_H

#include "base/diag.h"
#include "base/hash_table.h"
#include "lang/ltl/buchi.h"
#include "lang/promela/parse/ast.h"

/* The arguments of a `let` are shared, so the text can be much longer than the tree. */
enum { EXPAND_MAX_NODES = 1 << 24 };

/* For a claim that sees local steps and variables. */
#define EXPAND_UNREDUCED "use spin -o2 -o3 and -DNOREDUCE"

struct expand_buffer {
  char *at;
  uint32_t n, capacity;
};

/* A name of the output. That of a variable or label has the declaration as its `key`. */
struct expand_name {
  const void *key;
  const char *text;
};

struct expand_names {
  struct expand_name *at;
  uint32_t n, capacity;
  struct hash_table index;
};

struct expand_writer {
  struct arena *arena;
  struct diag *diag;
  const struct promela_model *model;
  struct expand_buffer *out;
  uint32_t depth;      /* of indentation */
  bool continues_line; /* the next line is appended to the "::" of an option */

  struct expand_names taken, renamed;                /* indexed by text, and by key */
  struct expand_names global_helpers, local_helpers; /* the variables that were added */
  struct expand_buffer added_globals, added_locals;  /* their declarations */
  const char *element; /* the field of the typedefs for further dimensions */
  struct {
    const struct promela_channel **at;
    uint32_t n, capacity;
  } channels; /* all channel initialisers */

  /* With `initially`: the flag that it sets, and the proctype of process 0. If that has other
   * instances too, process 0 gets a copy of it with the name `first_copy`. */
  const char *ready, *first_copy;
  const struct promela_proctype *first;
  const char **init_names; /* by proctype: the name under which an init is run */
  bool has_sent;           /* a send or receive has been written */

  /* The conditions of fairness, if a formula needs them. Their tests are for a claim. */
  bool has_premises;
  struct {
    struct expand_condition {
      const char *enabled, *taken;
      bool is_strong;
    } *at;
    uint32_t n, capacity;
  } conditions;
  struct {
    const char *idle, *round; /* macros: no condition is enabled; a round of them is complete */
    const char *goes_on, *advance; /* the guard and effect of a claim's step, or NULL */
  } premises;
  const char *taken_ghost; /* NULL if no option is marked */
  /* Unless NULL, an expression of this proctype is written as a claim sees it in process `pid`.
   */
  const struct promela_proctype *instance;
  int32_t pid;

  /* The old values of the current property of steps. */
  struct {
    struct expand_old {
      const char *value, *ghost, *renewal, *is_current;
    } *at;
    uint32_t n, capacity;
    struct hash_table index; /* by `value` */
  } olds;
  uint32_t n_old_ghosts;
  /* The text of an OLD or UNCHANGED. steps.c sets it, since that file uses expressions.c. */
  const char *(*step_word)(struct expand_writer *, const struct promela_expr *);

  const struct promela_proctype *proctype; /* the one being written */
  bool in_d_step, in_formula;
  bool is_round;       /* the next sequence is a whole round of a loop */
  bool is_beside_else; /* the next step opens an option of a selection with an else */
  bool follows_loop;   /* a break may lead to the next statement */
  const struct promela_stmt *labelled; /* the labels down to this one are already written */
  const struct promela_stmt *chosen;   /* the receive whose message has been chosen */
  const char *index_guard;             /* unless it holds, indices are to be 0; or NULL */
  bool needs_claim;                    /* Spin cannot read the formula in an ltl block */
  uint64_t n_nodes;                    /* of the expressions written so far */
};

/* ---- writer.c ---- */

#define EXPAND_TEXT(w, ...) arena_printf((w)->arena, __VA_ARGS__)

/* Appends text as it is. */
void expand_put(struct expand_writer *, const char *);
/* Begins an indented line. A long one is broken after operators. */
void expand_line(struct expand_writer *, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Begins a line that ends with `{`, and ends that block. */
void expand_begin(struct expand_writer *, const char *head);
void expand_end(struct expand_writer *);
const char *expand_contents(struct expand_writer *, const struct expand_buffer *);
/* Appends an item to a list, which may be empty. */
const char *expand_join(struct expand_writer *, const char *list, const char *separator,
                        const char *item);
/* The same without a copy of the list, for one that may be as long as an array. */
void expand_append(struct expand_writer *, struct expand_buffer *list, const char *separator,
                   const char *item);
void expand_refuse(struct expand_writer *, struct span, const char *what, const char *hint);

/* ---- names.c ---- */

/* Gives each local and label a name that is unique in its proctype, and hides no global. */
void expand_choose_names(struct expand_writer *);
const char *expand_variable_name(struct expand_writer *, const struct promela_variable *);
const char *expand_label_name(struct expand_writer *, const struct promela_label *);
/* Keeps a text for a part of the tree, unless it has one. expand_noted() returns that, or NULL.
 * A statement has its number for `taken_ghost`, and its `labels` have an added label. */
void expand_note(struct expand_writer *, const void *key, const char *text);
const char *expand_noted(struct expand_writer *, const void *key);
/* A new name: `wanted`, or that with a number. */
const char *expand_fresh(struct expand_writer *, const char *wanted);
/* The name of an added variable, which is declared on its first use: `before NAME after`. */
const char *expand_helper(struct expand_writer *, bool is_local, const char *before,
                          const char *wanted, const char *after);

/* ---- expressions.c ---- */

const char *expand_value(struct expand_writer *, const struct promela_expr *);
/* For a place where only its truth matters, and Spin accepts empty() and the like. */
const char *expand_condition(struct expand_writer *, const struct promela_expr *);
/* Like expand_condition(), as an operand of &&. */
const char *expand_conjunct(struct expand_writer *, const struct promela_expr *);
/* The value, reduced to the range of a type. */
const char *expand_truncated(struct expand_writer *, const struct promela_expr *,
                             const struct promela_type *);
/* The arguments of a run or printf, or the targets of a receive or poll. */
const char *expand_list(struct expand_writer *, const struct promela_exprs *);
const char *expand_targets(struct expand_writer *, const struct promela_exprs *);
/* P[pid] for w->instance. */
const char *expand_instance(struct expand_writer *);
/* True if the array is written with typedefs. Others of several dimensions are made flat. */
bool expand_is_nested(const struct promela_variable *);

/* What is known of the channels that an expression may denote. */
struct expand_channel {
  const struct promela_channel *unordered; /* the largest, or NULL if they are ordered */
  bool may_meet;                           /* one is a rendezvous channel */
  uint32_t capacity;                       /* if all have the same, or else 0 */
};
/* `message`, unless NULL, rules out the channels with another number of fields, and a mixture
 * of ordered and unordered ones is then refused. */
struct expand_channel expand_channel_of(struct expand_writer *, const struct promela_expr *,
                                        const struct promela_exprs *message);

/* ---- declarations.c ---- */

/* The elements and fields of a variable. */
struct expand_scalars {
  struct expand_scalar {
    const char *text;
    const struct promela_variable *variable; /* the innermost */
    uint32_t element;
  } *at;
  uint32_t n, capacity;
};

void expand_struct_scalars(struct expand_writer *, const char *text,
                           const struct promela_struct *, struct expand_scalars *);
/* Without its semicolon. Writes the typedefs that it needs. */
const char *expand_declaration(struct expand_writer *, const struct promela_variable *,
                               bool has_value);
/* Assignments of a local's initial value, or of what it has before its declaration. */
const char *expand_assignments(struct expand_writer *, const struct promela_variable *,
                               bool has_value);
/* Writes the mtypes, typedefs and globals. */
void expand_globals(struct expand_writer *);

/* ---- channels.c ---- */

/* Writes a send or receive, with its `where`. */
void expand_message(struct expand_writer *, const struct promela_stmt *);
/* True for a receive that chooses among the messages of an unordered channel. It is written as
 * an atomic sequence: expand_choice(), and then expand_message() within a d_step. */
bool expand_has_choice(struct expand_writer *, const struct promela_stmt *);
void expand_choice(struct expand_writer *, const struct promela_stmt *);

/* ---- fairness.c, premises.c, steps.c ---- */

/* Fills w->conditions, and notes what the processes need for them. */
void expand_find_conditions(struct expand_writer *);
void expand_warn_of_fairness(struct expand_writer *);
/* Writes the definitions of w->premises. */
void expand_write_premises(struct expand_writer *);
/* The rest of a claim after its head. Atoms 0 and 1 are `idle` and `round`. */
void expand_fair_claim(struct expand_writer *, const struct buchi *, const char *const *atom);
void expand_step_property(struct expand_writer *, const struct promela_formula *);

/* ---- statements.c, processes.c, formulas.c ---- */

/* The first statement that is written, or NULL. */
const struct promela_stmt *expand_first(const struct promela_sequence *);
/* True of braces, an atomic sequence and a d_step. */
bool expand_is_block(const struct promela_stmt *);
/* Writes the statements, with separators between them. False if that was
 * nothing. */
bool expand_statements(struct expand_writer *, const struct promela_sequence *);
/* True if the declaration of this local is no step, but takes effect when its process starts.
 */
bool expand_is_set_at_start(const struct promela_variable *);
/* Chooses the names for `initially`. */
void expand_plan_setup(struct expand_writer *);
void expand_processes(struct expand_writer *);
/* True if the formula only says what holds at first or always, so fairness cannot matter. */
bool expand_is_invariant(const struct promela_expr *);
void expand_formulas(struct expand_writer *);

#endif
