/* lower.h - declarations shared by the files of the lowering pass.
 *
 * Lowering checks the syntax tree and translates it to the IR in two rounds. The first declares
 * all names, which permits forward references; the second lowers the bodies of processes. Each
 * statement gets at most one message: its first error sets `failed`, which suppresses the
 * others.
 */
#ifndef CAIRN_LANG_DVE_LOWER_H
#define CAIRN_LANG_DVE_LOWER_H

#include "base/diag.h"
#include "lang/dve/names.h"
#include "lang/dve/syntax.h"
#include "lang/lang.h"

struct dve_properties {
  struct ir_property *at;
  uint32_t n, capacity;
};

#define DVE_LEAVES_BITS 10

struct dve_lower {
  struct arena *arena;
  struct diag *diag;
  struct ir_model *model;
  struct dve_names *names;
  const struct dve_channels *channels; /* the syntax trees, in the order of model->channel */
  const struct ir_process *scope;      /* the process being lowered; NULL: top level */
  uint32_t location; /* the location in which the current expression is evaluated */
  bool initialising; /* variables stand for their initial values */
  bool failed;
  bool warned_bare_array; /* the warning about an array without an index was given */
  bool in_assertion;
  bool in_operand; /* the current expression is an operand or index */
  struct ir_expr *leaf[1u << DVE_LEAVES_BITS]; /* a cache of shareable leaves */
  const struct dve_expr
      *first_link; /* begins a chain of comparisons, which is reported as a whole */
  struct dve_properties properties;
  struct ir_expr **asserted; /* conditions of the property process's assertions, in order */
};

/* Reports an error unless the statement has already failed. True if it reported, so that a hint
 * may follow. */
#define DVE_LOWER_ERROR(l, span, ...)                                                          \
  ((l)->failed ? false : ((l)->failed = true, diag_error((l)->diag, (span), __VA_ARGS__), true))

static inline int dve_name_length(struct span name) {
  return (int)(name.end - name.begin);
}

/* The two arguments that print a span with "%.*s". */
#define DVE_NAME(span) dve_name_length(span), (span).source->text + (span).begin

/* Adds "did you mean" to the last error if a name is close. */
void dve_suggest(struct dve_lower *, unsigned kinds, const struct ir_process *scope,
                 struct span wrong);

/* ---- claim.c ---- */

/* Adds the property process to the model as a claim. Returns NULL, or the reason why it cannot
 * be checked. */
const char *dve_lower_claim(struct dve_lower *, struct ir_process *,
                            const struct dve_process *);

/* The number of the named location, which must exist. */
static inline uint32_t dve_location(const struct dve_lower *l, const struct ir_process *process,
                                    struct span name) {
  return dve_names_find(l->names, process, true, name)->location;
}

/* ---- acceptance.c ---- */

/* Adds a claim for the accept sections of the ordinary processes, if they have any. Returns
 * NULL, or the reason why it cannot be checked. */
const char *dve_lower_acceptance(struct dve_lower *, const struct dve_file *);

/* ---- lower_expr.c ---- */

/* Lowers an expression and folds constants. Returns NULL after reporting an error. */
struct ir_expr *dve_lower_expr(struct dve_lower *, const struct dve_expr *);
/* Lowers the target of an assignment to an IR_VARIABLE or IR_ELEMENT, or returns NULL after an
 * error. */
struct ir_expr *dve_lower_target(struct dve_lower *, const struct dve_expr *);
/* Evaluates a constant expression, or returns false after an error. `what` names it in the
 * message. */
bool dve_lower_constant(struct dve_lower *, const struct dve_expr *, const char *what,
                        int32_t *value);
/* Builds `left op right`, and folds it if constants decide its value. */
struct ir_expr *dve_lower_binary(struct dve_lower *, enum ir_expr_kind, struct ir_expr *left,
                                 struct ir_expr *right, struct span);

/* ---- lower_decl.c ---- */

/* Declares a symbol. Returns false after an error if the name is taken. */
bool dve_declare(struct dve_lower *, const struct dve_symbol *);
/* Lowers and declares the variables of `owner` (NULL: the globals), and sets *n to their
 * number. */
struct ir_variable **dve_lower_variables(struct dve_lower *, const struct dve_variables *,
                                         struct ir_process *owner, uint32_t *n);
void dve_lower_channels(struct dve_lower *, const struct dve_channels *);
/* Makes an untyped channel carry n values. */
void dve_widen_channel(struct dve_lower *, struct ir_channel *, uint32_t n);

/* ---- lower_process.c ---- */

/* The first round: declares a process, its variables and its locations. */
struct ir_process *dve_lower_process_names(struct dve_lower *, const struct dve_process *);
/* The second round: lowers its edges and assertions. */
void dve_lower_process_body(struct dve_lower *, const struct dve_process *,
                            struct ir_process *);

/* ---- lower_sync.c ---- */

/* Infers how many values each untyped channel carries. */
void dve_lower_arity(struct dve_lower *, const struct dve_file *);
/* Lowers the channel operation of a transition. */
void dve_lower_sync(struct dve_lower *, const struct dve_transition *, struct ir_edge *);

/* ---- handshake.c ---- */

/* Warns if both partners of a rendezvous may assign the same variable. */
void dve_check_handshakes(struct dve_lower *);

/* ---- lower.c ---- */

/* Returns the model, or NULL after reporting errors. */
struct ir_model *dve_lower_file(struct arena *, struct diag *, const struct source *,
                                const struct dve_file *, const struct language_options *);

/* ---- mutate.c ---- */

struct mutations;
void dve_mutate(const struct dve_file *, const struct ir_model *, struct mutations *);

#endif
