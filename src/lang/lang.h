/* lang.h - the interface of the input languages.
 *
 * Each language has a folder and exports one constant struct language. To add one, write the
 * folder and add it to the list in languages.c.
 *
 * There are two kinds. IR languages parse a text into a checked ir_model (`parse`, `read`);
 * layout, code generation and `cairn info` are then shared (driver/load/loader.c). The others
 * build a runnable ts directly (`open`). Its shape describes what to print, and ts_notes can
 * add print functions where that is not enough.
 */
#ifndef CAIRN_LANG_LANG_H
#define CAIRN_LANG_LANG_H

#include "base/diag.h"
#include "ir/ir.h"
#include "lang/ltl/premises.h"

struct mutations;
struct symbols;
struct ts;

/* The conditions (conditions.h) whose claims replace all others. */
enum language_listing {
  LANGUAGE_CLAIMS,     /* none: the claims stay */
  LANGUAGE_CONDITIONS, /* those of the properties, for vacuity */
  LANGUAGE_PARTS,      /* the conjuncts of the goals */
  LANGUAGE_VALUES      /* that an expression has a certain value */
};

/* How to read a model, as given on the command line. A language ignores the options that it
 * does not support. All zeros are the defaults. */
struct language_options {
  const char *const *define; /* "NAME" or "NAME=VALUE" */
  uint32_t n_defines;
  uint32_t n_fixed;              /* the last defines, which the model cannot redefine */
  const char *const *include;    /* directories */
  const char *const *claim_file; /* read after the model */
  const char *const *link;       /* files and compiler arguments for embedded C */
  uint32_t n_includes, n_claim_files, n_links;
  const char *specification; /* the file of --refines, or NULL */
  /* The other file of such a check, to which the defines apply too. The loader reads it. */
  const struct source *companion;
  /* Accepts text that cannot mean what it says, such as a -D that the model redefines. For
   * `cairn spin`, for mutants, and for the commands of trails and checkpoints. */
  bool is_tolerant;
  bool ignores_xr_xs;
  bool forbids_overflow;   /* for the loader, which applies ir_forbid_overflow() */
  bool ignores_assertions; /* assertions are evaluated, but never fail */
  bool omits_claims;       /* the command checks none of the model's claims */
  bool skips_claims; /* Promela may take no names below as "none", if it has no trace to lose */
  /* names of the claims and formulas to check; "none": none; NULL: all */
  const char *const *claim;
  uint32_t n_claims;
  const char *const *formula; /* LTL formulas of the command line, parsed later */
  uint32_t n_formulas;
  enum premises_use premises; /* applies to all formulas */
  const char *const *goal;    /* the expressions of --reachable, parsed later */
  uint32_t n_goals;
  const char *const *value; /* those of --values, parsed only for LANGUAGE_VALUES */
  uint32_t n_values;
  enum language_listing listing;
  bool acceptance, progress;    /* add claims for accept labels; for progress labels */
  bool implies_progress;        /* like `progress`, if the model has such a label */
  enum ir_dead_ends dead_ends;  /* of `initially` */
  bool sends_may_lose;          /* a send to a full channel loses the message */
  bool end_needs_empty;         /* a valid end needs empty channels */
  const char *const *condition; /* conditions of the command line, parsed later */
  uint32_t n_conditions;
  bool as_spin;            /* follow Spin where it departs from its language reference */
  bool is_plain;           /* refuse what Spin's language lacks */
  bool reads_input;        /* a simulation: `chan STDIN` gets a buffer for the input */
  bool keeps_text;         /* the model keeps its text after preprocessing */
  bool allow_c;            /* C code in the model may run */
  bool no_remarks;         /* no notes on where Spin differs */
  bool no_suspects;        /* no warnings of valid text that is probably a mistake */
  unsigned compiler;       /* enum native_compiler: for models in C */
  bool backward;           /* compute predecessors, if the model allows it */
  bool lists_predecessors; /* predecessors will often be listed, not only counted */
  /* a C model given by callbacks; NULL: compile the text */
  const struct cairn_model *functions;
  uint32_t token_bits; /* nets: width of counters without a proven bound; 0: the smallest */
  uint32_t widened;    /* nets: the width that Cairn chose after an overflow, or 0 */
  struct legacy legacy;
  struct mutations *mutations; /* receives those of an IR language (mutation.h); or NULL */
};

/* An expression of the command line that is evaluated in each state: an invariant or a
 * measure. */
struct language_expression {
  const struct source *source;
  bool is_measure;
};

/* The name of a built-in invariant of nets. Using it makes the net a workflow net. */
#define LANGUAGE_PROPER "proper completion"

/* The options that a language supports. Others are refused, or draw a warning that they have no
 * effect (driver/load/loader.c). */
enum language_support {
  LANGUAGE_DEFINES = 1,
  LANGUAGE_CHANNELS = 2,    /* sends_may_lose, end_needs_empty */
  LANGUAGE_SPIN = 4,        /* as_spin, no_remarks */
  LANGUAGE_TOKENS = 8,      /* token_bits; safe places */
  LANGUAGE_STATEMENTS = 16, /* no_suspects, truncation, checks of merging and dead variables */
  LANGUAGE_ENDS = 32,       /* a deadlock in an invalid end state is an error by default */
  LANGUAGE_COMPILED = 64    /* the choice of compiler */
};

/* Every language has exactly one of the first two traits. */
enum language_traits {
  LANGUAGE_CHECKED = 1, /* yields a checked ir_model: parse, read */
  LANGUAGE_RUNS = 2,    /* yields a runnable ts: open */
  /* checking runs the author's code, so the user must name the file explicitly */
  LANGUAGE_IS_PROGRAM = 4,
  LANGUAGE_FLAT_LOGIC = 8, /* `and` and `or` have equal precedence */
  LANGUAGE_ARROWS = 16     /* P->x is a variable of the process P */
};

struct language {
  const char *name;       /* "dve" */
  const char *extensions; /* ".dve"; several are separated by spaces */
  const char *summary;
  unsigned traits;   /* enum language_traits */
  unsigned supports; /* enum language_support */

  /* Parses a model. Returns NULL after errors, which are in the diag; warnings may be there in
   * either case. NULL options mean the defaults. */
  struct ir_model *(*parse)(struct arena *, struct diag *, const struct source *,
                            const struct language_options *);

  /* Replaces `parse` and `read` in languages that bypass the IR: reads a model, adds the
   * expressions, and makes it ready to run, all in the arena. NULL after errors. */
  struct ts *(*open)(struct arena *, struct diag *, const struct source *,
                     const struct language_options *, const struct language_expression *,
                     uint32_t n_questions);

  /* Whether the text looks like this language, for files without a known extension. */
  bool (*recognises)(const struct source *);

  /* Parses an expression over the model's names (local ones as the language writes them:
   * Process.name, Process[0]:name). NULL if there were errors. */
  struct ir_expr *(*read)(struct ir_model *, struct diag *, const struct source *);
  /* Like `read`, for a proposition of a formula or an automaton. NULL: use `read`. */
  struct ir_expr *(*read_atom)(struct ir_model *, struct diag *, const struct source *);
  /* Like `read`, but the expression may have an IR_OLD; and whether a valid one has. Both may
   * be NULL. */
  struct ir_expr *(*read_step)(struct ir_model *, struct diag *, const struct source *);
  bool (*is_of_steps)(struct ir_model *, const struct source *);

  /* Adds the claims of a formula that only this language can parse, or reports its errors.
   * False if it is no such formula. May be NULL. */
  bool (*add_formula)(struct ir_model *, struct diag *, const struct source *, const char *name,
                      enum premises_use);

  /* The text with the model's macros expanded, or NULL if that fails. May be NULL itself. */
  const struct source *(*expand)(struct ir_model *, const struct source *);

  /* Frees what only parsing needs, once nothing more will be parsed for the model. May be
   * called repeatedly. NULL: there is nothing to free. */
  void (*finish)(struct ir_model *);

  /* Finds the symbols (symbols.h) of a text that may have errors. May be NULL. */
  void (*index)(struct arena *, const struct source *, const struct language_options *,
                struct symbols *);
};

/* All languages, ended by NULL. */
extern const struct language *const languages[];

/* Checks a language's functions against its traits. Returns the name of the first one that is
 * missing or undeclared, or NULL. */
const char *language_validate(const struct language *);

/* The language with this file's extension, or NULL. */
const struct language *language_of_file(const char *path);

/* The first language that recognises the text, or NULL. */
const struct language *language_of_text(const struct source *);

/* Parses a condition and adds it to the model as an invariant. False after errors. */
bool language_add_invariant(const struct language *, struct ir_model *, struct diag *,
                            const struct source *);
/* Parses an expression and adds it as a measure. A measure does not change the model's meaning,
 * so its hash stays the same. False after errors. */
bool language_add_measure(const struct language *, struct ir_model *, struct diag *,
                          const struct source *);

/* Parses an LTL formula over this language's expressions, and adds a claim that accepts the
 * runs that violate it. False after errors. */
bool language_add_formula(const struct language *, struct ir_model *, struct diag *,
                          const struct source *, enum premises_use);

/* Adds the claims of the options' goals, and then follows `listing`. False after
 * errors. */
bool language_add_goals(const struct language *, struct ir_model *, struct diag *,
                        const struct language_options *);

/* A callback that turns an expression into the next atom of a claim. `add` returns false after
 * reporting an error. */
struct claim;
struct language_atoms {
  void *context;
  bool (*add)(void *context, struct diag *, const struct source *text, struct span);
  const struct source *expanded; /* to be parsed in place of the formula's text, or NULL */
  enum premises_use premises;
  bool is_tolerant; /* as in struct language_options */
  bool is_flat;     /* the language has LANGUAGE_FLAT_LOGIC */
  /* Like ltl_reader.declares, for the names that `add` does not take alone. May be NULL. */
  bool (*declares)(void *context, const char *name, bool is_called);
  bool (*is_constant)(void *context, const char *name); /* NULL if no name is */
  const struct ir_model *arrows; /* the model, if it has LANGUAGE_ARROWS; or NULL */
};

/* A list of claims. Their atoms are numbered consecutively, and `hash` accumulates their
 * texts. */
struct language_claims {
  struct claim *at;
  uint32_t n, capacity, n_atoms;
  uint64_t hash;
};
/* For languages that bypass the IR: appends the claims of the command line, first the formulas,
 * then the automata from files and the goals. False after errors. */
bool language_read_claims(struct arena *, struct diag *, const struct language_options *,
                          const struct language_atoms *, struct language_claims *);

/* Adds a claim for each automaton in a text in the Hanoi omega-automata (HOA) format, whose
 * propositions are expressions of this language. False after errors. */
bool language_add_automaton(const struct language *, struct ir_model *, struct diag *,
                            const struct source *);
/* Sets stutter_invariant or `closure` of the claims for which it can, once all are added. With
 * `is_basic`, it only records that flag in each (ts/claim.h). */
void language_analyse_claims(struct ir_model *, bool is_basic);
/* Whether the name of a claim is that of an HOA file. */
bool language_is_automaton(const char *name);

/* Finds a whole word at or after `from`. Returns the offset of its end, or 0 if there is
 * none. */
uint32_t language_find_word(const struct source *, const char *word, uint32_t from);

#endif
