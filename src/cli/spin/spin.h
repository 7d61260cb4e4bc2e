/* spin.h - `cairn spin`: Spin's command line, translated into Cairn's.
 *
 * flags.c parses the arguments into settings. verify.c and run.c turn the settings into options
 * of `cairn check`, `trail` and `sim`, and print the results in Spin's formats, on which users'
 * scripts depend. pan_c.c writes a pan.c that calls `cairn spin` again.
 */
#ifndef CAIRN_CLI_SPIN_SPIN_H
#define CAIRN_CLI_SPIN_SPIN_H

#include "options/options.h"

#include "base/arena.h"
#include "report/outcome.h"
#include "ts/claim.h"

/* Spin's exit status for every failure. */
enum { SPIN_FAILED = 1 };

/* The file that holds the formula of -f or -F, and the name of that formula. */
#define SPIN_FORMULA_FILE "_spin_nvr.tmp"
#define SPIN_FORMULA_NAME "formula"

enum spin_setting {
  SPIN_IGNORED,
  SPIN_REFUSED,
  /* Repeatable; the value is an option of Cairn's. */
  SPIN_MODEL_OPTION, /* for every command that reads the model */
  SPIN_C_MACRO,      /* for its embedded C, if it has any */
  /* What to do. */
  SPIN_HELP,
  SPIN_VERSION,
  SPIN_GENERATE,
  SPIN_RUN,
  SPIN_PAN,    /* the descriptor from which pan hands over the model's files */
  SPIN_REPLAY, /* the number of the trail, or "" */
  SPIN_TRAIL,
  SPIN_SUFFIX,
  SPIN_FORMULA,
  SPIN_FORMULA_PATH,
  SPIN_INTERACTIVE,
  SPIN_CHART,
  /* How to show a run. */
  SPIN_STATEMENTS,
  SPIN_GLOBALS,
  SPIN_LOCALS,
  SPIN_SENDS,
  SPIN_RECEIVES,
  SPIN_COLUMNS,
  SPIN_UNCHANGED,
  SPIN_NO_INDENT,
  SPIN_NO_FINAL,
  SPIN_NO_PRINTF,
  SPIN_ONLY_PRINTF,
  SPIN_FLUSH,
  SPIN_STEPS,
  SPIN_SKIP,
  SPIN_SEED,
  /* What to verify. */
  SPIN_CLAIM,
  SPIN_NO_CLAIM,
  SPIN_ACCEPTANCE,
  SPIN_PROGRESS,
  SPIN_NP,
  SPIN_SAFETY,
  SPIN_FAIR,
  SPIN_NO_ENDS,
  SPIN_EMPTY_ENDS,
  SPIN_NO_XR_XS,
  SPIN_ERRORS,
  SPIN_ALL_TRAILS,
  SPIN_NO_UNREACHED,
  /* How to search. */
  SPIN_BFS,
  SPIN_SHORTEST,
  SPIN_NO_REDUCE,
  SPIN_STORE,
  SPIN_TABLE_BITS,
  SPIN_HASHES,
  SPIN_CORES,
  SPIN_MEGABYTES,
  SPIN_MINUTES,
  SPIN_SETTINGS
};

struct spin_words {
  const char **at;
  uint32_t n, capacity;
};

struct spin {
  struct arena *arena;
  char **word;                    /* the arguments, ended by NULL */
  const char *model;              /* the last word; NULL: there is none */
  const char *set[SPIN_SETTINGS]; /* the last value given; "" for a plain flag; NULL if unset */
  struct spin_words model_options, c_macros;
  struct {
    struct given_file *at;
    uint32_t n, capacity;
  } files; /* the model's files as they were at `spin -a` */
};

static inline bool spin_has(const struct spin *s, enum spin_setting setting) {
  return s->set[setting] != NULL;
}

static inline bool spin_has_formula(const struct spin *s) {
  return spin_has(s, SPIN_FORMULA) || spin_has(s, SPIN_FORMULA_PATH);
}

/* flags.c */

/* Parses `word` into the settings and the model. False after a message. */
bool spin_read_flags(struct spin *);
/* The i-th macro that is recognised when pan.c is compiled, without "-D"; NULL after the
 * last. */
const char *spin_macro(uint32_t i);

/* words.c */

void spin_add(struct spin *, struct spin_words *, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Begins a Cairn command line: the command, and the options for reading the model. */
struct spin_words spin_command(struct spin *, const char *command);
/* Appends the model and an optional trail, and parses the command line. NULL after a
 * message. */
struct options *spin_options(struct spin *, struct spin_words, const char *trail);
/* The value of a numeric setting. */
uint64_t spin_number(const struct spin *, enum spin_setting, uint64_t otherwise);
/* The size of the table of -DBITSTATE: 2^27 bits unless -w says otherwise. */
uint64_t spin_table_bytes(const struct spin *);

/* model.c */

struct loaded;

/* Parses the model; the caller must call loaded_close() in any case. False after messages.
 * Warnings are printed only if `warns`. */
bool spin_parse(struct spin *, struct loaded *, bool warns);
/* The claim that pan runs without -N, or NULL. */
const struct claim *spin_default_claim(const struct spin *, const struct loaded *);

/* formula.c */

struct ltl_node;
struct source;

/* The text of the formula of -f or -F; NULL after a message. */
const struct source *spin_read_formula(struct spin *);
/* Parses it for use with a model, and prints any warnings; NULL after a message. */
const struct ltl_node *spin_parse_formula(struct spin *);
/* Writes a parsed formula in the syntax of an ltl block. */
void spin_write_formula(const struct ltl_node *root, FILE *);

/* pan_c.c */

/* spin -a. Returns the exit status, as do spin_verify(), spin_replay() and spin_simulate(). */
int spin_generate(struct spin *);
/* Reads the files that pan hands over. False after a message. */
bool spin_take_files(struct spin *);

/* verify.c */

int spin_verify(struct spin *);

/* report.c */

struct spin_search { /* what the search checks */
  const char *claim; /* or NULL */
  bool acceptance, progress;
  bool skips_ends;    /* -a disables the check for invalid end states */
  bool has_unchecked; /* the model has a property that Cairn cannot check */
};

/* Prints the line "pan:1: …", if there is an error. */
void spin_print_error(const struct outcome *);
void spin_print_summary(const struct spin *, const struct spin_search *,
                        const struct outcome *);

/* run.c */

int spin_replay(struct spin *);
int spin_simulate(struct spin *);

#endif
