/* lower.h - internal interface of the passes that lower the syntax tree to the IR.
 *
 * The passes run in this order: a scan for assignments and remote references (scan.c), the
 * automata (flow.h), variables and channels (variables.c), xr and xs (exclusive.c), the
 * processes (process.c, with step.c, expr.c and message.c), and the trace and claims (trace.c,
 * claim.c). The tree has already been checked, so they reject only what no later stage can
 * execute.
 */
#ifndef CAIRN_LANG_PROMELA_LOWER_LOWER_H
#define CAIRN_LANG_PROMELA_LOWER_LOWER_H

#include "base/diag.h"
#include "ir/ir.h"
#include "lang/ltl/premises.h"
#include "lang/promela/flow/flow.h"
#include "lang/promela/parse/ast.h"

/* The IR variables that store a Promela variable or field. A scalar, or an array of scalars,
 * has one. A struct has one per scalar field, in which the elements of all enclosing arrays are
 * flattened into one array. */
struct lower_storage {
  struct ir_variable *variable; /* NULL: a struct */
  struct lower_storage *field;
  const struct promela_variable *declared;
};

/* The lowering state of one proctype, never claim or trace. */
struct lower_frame {
  struct promela_proctype *proctype;
  struct ir_process *process;    /* NULL: a claim or a trace */
  struct lower_storage *storage; /* by index of the variable */
  struct flow flow;
};

struct lower_channels {
  struct ir_channel **at;
  uint32_t n, capacity;
};

struct promela_lower {
  struct ir_model ir; /* must be first: lower_of() casts the model back to this struct */
  struct promela_model *model;
  struct arena *arena;
  struct diag *diag;
  struct lower_storage *global; /* by index */
  struct lower_frame *frame;    /* by index of the proctype */
  bool *assigned;               /* by index of a global: it is assigned somewhere */
  bool *used_by_claim; /* by index of a global: a claim, trace or formula mentions it */
  bool *is_in_c;       /* by index of a global: it is hidden, and embedded C may name it */
  bool *used;          /* by index of a global: a process reads or writes it */
  bool in_claim;       /* a claim or formula is being scanned or lowered */
  const struct ir_process *process; /* the process being lowered, or NULL */
  const char *last_key;             /* the `key` of the latest edge */
  const struct promela_call *call;  /* the inline that the current step is in, or NULL */
  struct lower_channels channels;
  uint32_t *symbol_base; /* by mtype set: its offset in the symbol table */
  struct ir_type *mtype; /* by mtype set: its type */
  bool has_rendezvous;
  bool is_as_spin, ignores_assertions; /* as in struct language_options */
  struct {
    const struct promela_variable **at;
    uint32_t n, capacity;
  } truncated; /* declarations already warned of for a truncated initial value */
  struct {
    const struct promela_expr **at;
    uint32_t n, capacity;
  } dead_references; /* those to a dead label that have had a warning */
  struct {
    struct lower_pid {
      const struct promela_expr *reference;
      bool is_constant;
      int32_t number;                  /* if it is */
      const struct ir_process *reader; /* the process whose _pid it may use, or NULL */
    } *at;
    uint32_t n, capacity;
  } pids; /* the pids of remote references; a constant one only once for each proctype */
  uint32_t n_checked_pids;
  const bool **possible_pids; /* by process, as far as ir_possible_pids() has been called */
  bool in_omitted_claim;      /* the claim will not be checked, so its pids do not matter */
  bool has_own_error;         /* lower_check_own() has reported one */
  bool allows_c;              /* embedded C may run */
  bool has_c_macros;          /* embedded C defines macros */
  bool
      hides_c_addresses; /* it has other means to take an address without a & before the name */
  bool has_unread_c;     /* embedded C may have names that Cairn has not seen */
  const char *c_options; /* directives that stand for the options of its compiler, or NULL */
  struct {
    const char **at;
    uint32_t n, capacity;
  } c_headers;                      /* the paths of those that have been read */
  struct embedded_names *c_names;   /* identifiers in C (embedded.h); NULL until needed */
  uint32_t n_resolved;              /* C fragments whose variables are resolved */
  const struct ir_process *created; /* the process whose initialisers are lowered, or NULL */
  bool in_effect;                   /* lowering a statement other than a condition */
  bool initialising;                /* globals evaluate to their initial values */
  struct span initial_print;        /* a print in `initially`, which prints nothing; if any */
  bool in_initially;                /* that sequence is being scanned */
  bool is_unrolled;                 /* the expression being lowered is from a binder or `let` */
  struct ir_form *quantifier;       /* the one whose copies are being lowered, or NULL */
  struct lower_scope *scope;        /* of the shared values being lowered, or NULL */
  uint64_t n_scopes;
  bool in_old;       /* the value before a step is being lowered */
  uint32_t position; /* for the receive being lowered; see ir_operation */
  bool has_failed;
  bool lists_conditions;           /* LANGUAGE_CONDITIONS */
  bool has_claim;                  /* some search may run a claim */
  struct ir_variable *claim_count; /* see lower_claim_count(); NULL: not needed so far */
};

/* True while `initially` is lowered, as a model of its own. */
static inline bool lower_is_setup(const struct promela_lower *l) {
  return l->model->proctypes.n == 1 && l->model->proctypes.at[0]->kind == PROMELA_INITIALLY;
}

/* As promela_record_revision() (parse/remark.h), but records the revision in the IR. */
static inline bool lower_record_revision(struct promela_lower *l, enum ir_revision revision,
                                         bool affects) {
  if (!affects)
    return false;
  l->ir.revised |= revision;
  return !(l->ir.legacy.unrevised & revision);
}

struct lower_exprs {
  struct ir_expr **at;
  uint32_t n, capacity;
};

struct lower_effects {
  struct ir_effect *at;
  uint32_t n, capacity;
};

/* ---- shared.c ---- */

/* Like lower_form() for all forms of an expression, but shares values (ir/types.h). */
struct ir_expr *lower_sharing(struct promela_lower *, const struct promela_expr *,
                              struct ir_expr *(*lower)(struct promela_lower *,
                                                       const struct promela_expr *));

/* ---- scan.c ---- */

/* Fills in `assigned`, `used_by_claim`, `used`, and each flow's `remote` labels. */
struct language_options;
void lower_scan(struct promela_lower *, const struct language_options *);

/* ---- variables.c ---- */

void lower_globals(struct promela_lower *);
/* Creates the locals of a proctype, parameters first. Initial values that are known only at run
 * time become start effects. */
void lower_locals(struct promela_lower *, struct lower_frame *);

/* Creates the variables of a never claim, as globals that only the claim uses. Returns why that
 * is impossible, or NULL. */
const char *lower_claim_variables(struct promela_lower *, struct lower_frame *);

/* ---- hidden.c ---- */

/* Decides which hidden variables must stay in the state, and reports a remark for each. */
void lower_hidden(struct promela_lower *);
/* Keeps in the state all hidden variables that a state condition reads. */
void lower_unhide(struct promela_lower *, const struct ir_expr *);

/* ---- fold.c ---- */

struct ir_expr *lower_constant(struct promela_lower *, int32_t value, struct span);
struct ir_expr *lower_new(struct promela_lower *, enum ir_expr_kind, struct span);
struct ir_expr *lower_unary(struct promela_lower *, enum ir_expr_kind, struct ir_expr *);
struct ir_expr *lower_binary(struct promela_lower *, enum ir_expr_kind, struct ir_expr *a,
                             struct ir_expr *b);
/* The conjunction of two guards, either of which may be NULL for true. */
struct ir_expr *lower_both(struct promela_lower *, struct ir_expr *a, struct ir_expr *b);
/* The disjunction of n > 0 conditions, in their order. Its height is logarithmic. */
struct ir_expr *lower_any(struct promela_lower *, struct ir_expr *const *, uint32_t n);

/* Records a use of a channel (a set of enum ir_use), for checking xr and xs. */
void lower_use(struct promela_lower *, struct ir_expr *channel, unsigned use);

/* ---- forms.c ---- */

typedef struct ir_expr *lower_function(struct promela_lower *, const struct promela_expr *);
/* Lowers an expression with `lower`, and records its forms from the given one inwards. */
struct ir_expr *lower_form(struct promela_lower *, const struct promela_expr *,
                           const struct promela_form *, lower_function *lower);

/* ---- initially.c ---- */

/* These report a part of `initially` that it cannot have. */
void lower_check_initially_expr(struct promela_lower *, const struct promela_expr *);
void lower_check_initially_target(struct promela_lower *, const struct promela_expr *);
void lower_check_initially_stmt(struct promela_lower *, const struct promela_stmt *);

/* ---- expr.c ---- */

/* Appends one expression for each scalar element of a variable. */
void lower_elements(struct promela_lower *, const struct lower_storage *, struct span,
                    struct lower_exprs *);
struct lower_storage *lower_storage_of(struct promela_lower *, const struct promela_variable *);
struct ir_expr *lower_expr(struct promela_lower *, const struct promela_expr *);
/* Lowers (a -> b : c), using `part` for the operands. */
/* Lowers a variable or field as an lvalue: an IR_VARIABLE or IR_ELEMENT. */
struct ir_expr *lower_target(struct promela_lower *, const struct promela_expr *);
/* Appends the lowered arguments, with each struct flattened into its scalars. */
void lower_arguments(struct promela_lower *, const struct promela_exprs *,
                     struct lower_exprs *);
struct ir_operation *lower_operation(struct promela_lower *, struct span,
                                     const struct promela_expr *channel,
                                     const struct lower_exprs *values);
struct ir_operation *lower_receive(struct promela_lower *, struct span,
                                   const struct promela_expr *channel,
                                   const struct promela_exprs *, bool random, bool keep);

/* ---- remote.c ---- */

/* Reports _pid and _priority in a claim or formula, which has no process. */
void lower_check_own(struct promela_lower *, const struct promela_expr *constant);
/* Sets `is_idle` in the expression, or NULL, and in its parts. Returns true if it is a constant
 * that is false. */
bool lower_mark_idle(struct promela_expr *, bool is_idle);
/* Records the pid of the remote reference `e`. `number` may be NULL. */
void lower_note_pid(struct promela_lower *, const struct promela_expr *e,
                    const struct ir_expr *number);
/* Reports the recorded pids that their proctype can never have. The processes are complete. */
void lower_check_pids(struct promela_lower *);
/* Warns, once, of a reference to a label at which no process can be. */
void lower_warn_of_dead_label(struct promela_lower *, const struct promela_expr *);

/* Sets `is_check` in the edges of the process being lowered (assertions.c). */
void lower_mark_checks(struct promela_lower *, struct ir_edge *, uint32_t n);
/* For the fault of a statement: NULL unless it is an assertion, and Spin is to be followed. */
const struct ts_spin_text *lower_spin_text(struct promela_lower *, const struct promela_stmt *);

/* Makes the remote variable `e`, lowered to `value`, read 0 while its process is not alive. */
struct ir_expr *lower_zero_unless_alive(struct promela_lower *, const struct promela_expr *e,
                                        struct ir_expr *value);

/* For a use of _nr_pr: the variable to add to it, which is 1 in searches with a claim. NULL if
 * claims are not counted. */
struct ir_variable *lower_claim_count(struct promela_lower *, struct span);

/* ---- exclusive.c ---- */

/* Records the xr and xs declarations of a proctype. */
void lower_exclusive(struct promela_lower *, const struct lower_frame *);

/* ---- message.c ---- */

struct ir_operation *lower_send(struct promela_lower *, const struct promela_stmt *);
/* The most messages of an unordered channel that the expression may denote; 0 if there is none.
 */
uint32_t lower_unordered_size(const struct promela_lower *, const struct promela_expr *channel);
/* The poll that holds if the receive, or another edge of its statement, is executable. */
struct ir_expr *lower_poll_for(struct promela_lower *, const struct ir_operation *receive,
                               struct span);
/* An expression for whether the edge is executable; NULL if it always is. */
struct ir_expr *lower_executable(struct promela_lower *, const struct ir_edge *edge);
/* The condition that the edge is a rendezvous send, which fails in a d_step; NULL if it never
 * is. */
struct ir_expr *lower_sends_rendezvous(struct promela_lower *, const struct ir_edge *);
/* An expression that is 1 if channel `a` is a rendezvous channel. */
struct ir_expr *lower_is_rendezvous(struct promela_lower *, struct ir_expr *a);

/* ---- step.c ---- */

static inline const struct ts_call *lower_shown_call(const struct promela_call *call) {
  return call == NULL ? NULL : call->shown;
}
/* Fills in the guard, channel operation, effects and position of the node's edge. */
void lower_step(struct promela_lower *, const struct flow_node *, struct ir_edge *);

/* ---- embedded.c, members.c ---- */

/* Passes --link and -I on to the compiler of the embedded C, if the model has any. */
void lower_note_links(struct promela_lower *, const struct language_options *);
/* Calls lower_note_c() on all C text outside processes. */
void lower_note_c_globals(struct promela_lower *);
/* Records which globals the C text may assign and which features it uses. Reports an error if
 * it may not run. `text` may be NULL. */
void lower_note_c(struct promela_lower *, const char *text, struct span);
/* Records only the identifiers of C text that is parsed later. */
void lower_note_c_names(struct promela_lower *, const char *text);
/* After all of these, finds the hidden globals that the text names. */
void lower_note_c_hidden(struct promela_lower *);
/* Generates the C declarations of the globals and locals, and IR variables for c_state and
 * c_track. Requires the model's variables. */
void lower_embedded(struct promela_lower *);
/* Creates the fragment of a c_code or c_expr in the current process. */
struct ir_fragment *lower_fragment(struct promela_lower *, const char *text,
                                   const char *precondition, struct span, bool is_expression);
/* Determines which variables the new fragments access. */
void lower_resolve_c(struct promela_lower *);
/* Lists the initial state as unchecked if embedded C may make it differ from Spin's. */
void lower_check_c_order(struct promela_lower *);

/* ---- print.c ---- */

void lower_print(struct promela_lower *, const struct promela_stmt *, struct ir_effect *);
void lower_symbols(struct promela_lower *);

/* ---- process.c ---- */

/* Creates the locations and edges of a proctype. */
void lower_process(struct promela_lower *, struct lower_frame *);

/* ---- trace.c ---- */

/* Lowers the trace or notrace, unless the claim "none" is selected. */
void lower_trace(struct promela_lower *, const struct language_options *);

/* ---- formula.c, claim.c, claim_selection.c ---- */

/* Builds the automaton of a never claim. Returns why it cannot be run ("" if an error has been
 * reported), or NULL. */
const char *lower_never(struct promela_lower *, struct lower_frame *, struct claim *);
/* Lowers the selected formulas and never claims. Those that cannot be run are listed as
 * unchecked. */
/* Adds the claims for a formula of the command line, which are named by its text. */
void lower_requested_formula(struct promela_lower *, struct promela_expr *, const char *text,
                             enum premises_use);
void lower_claims(struct promela_lower *, const struct language_options *);
struct lower_formula_rules {
  enum premises_use premises;
  /* A constant condition is an ordinary atom, as in Spin, and does not simplify the automaton.
   */
  bool keeps_constants;
};
/* Builds the claim that accepts the violations of a formula. Returns false, with the reason in
 * *why, if it would be too large. */
bool lower_formula(struct promela_lower *, const struct promela_formula *,
                   struct lower_formula_rules, struct claim *, const char **why);
/* Sets claim->formula for the claim of that formula. */
void lower_split_formula(struct promela_lower *, const struct promela_formula *,
                         struct claim *);
/* Turns a condition into a literal (*cube) of the claim whose atoms start at index `first`,
 * adding an atom if needed. An empty cube means always true. Returns false if the condition is
 * never true, or, setting *too_many, if the claim already has 64 atoms. */
struct claim_cube;
bool lower_atom(struct promela_lower *, const struct promela_expr *, uint32_t first,
                struct claim_cube *, bool *too_many);
bool lower_atom_of(struct promela_lower *, const char *text, struct ir_expr *, uint32_t first,
                   struct claim_cube *, bool *too_many);

/* ---- labels.c ---- */

bool lower_has_accept_labels(const struct promela_lower *);
/* Whether the text of a process that may run has a label with this flag: IR_ACCEPTING or
 * IR_PROGRESS. */
bool lower_is_labelled(const struct promela_model *, unsigned flag);
/* Whether the options ask for the search for non-progress cycles, or a label does. */
bool lower_checks_progress(const struct promela_model *, const struct language_options *);
/* For a model whose accept labels are checked: reports those that an event passes. */
void lower_warn_of_inner_labels(struct promela_lower *);
/* The condition that some process is at an accept label. */
struct ir_expr *lower_accepted(struct promela_lower *);
/* Makes the claim that lower_formula() made last accept at accept labels too, as a never claim
 * does. Returns why that is not possible, or NULL. */
const char *lower_join_accept_labels(struct promela_lower *, struct claim *);
/* Adds the claim that accepts cycles without progress. */
void lower_progress_claim(struct promela_lower *);

/* ---- lower.c ---- */

/* Lowers the tree to the IR. Returns NULL after reporting errors. */
struct ir_model *lower_model(struct diag *, struct promela_model *,
                             const struct language_options *);
/* The lowering state of a model made by lower_model(). */
struct promela_lower *lower_of(struct ir_model *);
/* Copies into the IR which features that affect the layout or rule out reductions the parser
 * has seen. Call it again after parsing an expression of the command line. */
void lower_features(struct promela_lower *);

/* ---- preemption.c ---- */

/* Remarks on the first atomic sequence that a priority may interrupt, and on rendezvous. */
void lower_note_preemption(struct promela_lower *);

#endif
