/* spin.h - `cairn spin`: Spin's command line, translated into Cairn's.
 *
 * flags.c parses the arguments into settings. verify.c and run.c turn the settings into options
 * of `cairn check`, `trail` and `sim`, and the results are printed in Spin's formats, on which
 * users' scripts depend. pan_c.c writes a pan.c or a pan that calls `cairn spin` again.
 */
#ifndef CAIRN_CLI_SPIN_SPIN_H
#define CAIRN_CLI_SPIN_SPIN_H

#include "options/options.h"

#include "base/arena.h"
#include "base/capture.h"
#include "ts/claim.h"

#include <string.h>

/* Spin's exit status for every failure. */
enum { SPIN_FAILED = 1 };

/* The file that holds the formula of -f or -F, and the name of that formula. */
#define SPIN_FORMULA_FILE "_spin_nvr.tmp"
#define SPIN_FORMULA_NAME "formula"

enum spin_setting {
  SPIN_IGNORED,
  SPIN_REFUSED,
  SPIN_WARNED,
  SPIN_C_SET_UP, /* as SPIN_WARNED, and a search of embedded C is then not complete */
  /* Repeatable. */
  SPIN_MODEL_OPTION, /* an option of Cairn's, for every command that reads the model */
  SPIN_C_MACRO,      /* one for its embedded C, if it has any */
  SPIN_PREPROCESSOR, /* the preprocessor's command line, or further arguments for it */
  SPIN_UNDEFINE,
  SPIN_C_UNDEFINE,
  SPIN_HIDDEN_QUEUE,
  /* What to do. */
  SPIN_HELP,
  SPIN_VERSION,
  SPIN_GENERATE,
  SPIN_LISTING,
  SPIN_RUN,
  SPIN_PAN,      /* the descriptor from which pan hands over the model's files */
  SPIN_PROGRAM,  /* the name by which pan was called */
  SPIN_LINKED,   /* see linked.c */
  SPIN_AUTOMATA, /* "dot", or "" for tables */
  SPIN_REPLAY,   /* the number of the trail, or "" */
  SPIN_REPLAY_COLUMNS,
  SPIN_TRAIL,
  SPIN_SUFFIX,
  SPIN_FORMULA,
  SPIN_FORMULA_PATH,
  SPIN_INTERACTIVE,
  SPIN_CHART,
  SPIN_ONE_STREAM,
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
  SPIN_PROCESS,
  SPIN_FRONT_END,
  SPIN_VERBOSE,
  SPIN_STEPS,
  SPIN_SKIP,
  SPIN_SEED,
  SPIN_SHOW_SEED,
  /* What to verify. */
  SPIN_CLAIM,
  SPIN_NO_CLAIM,
  SPIN_ACCEPTANCE,
  SPIN_PROGRESS,
  SPIN_NP,
  SPIN_SAFETY,
  SPIN_FAIR,
  SPIN_NO_ASSERTIONS,
  SPIN_NO_ENDS,
  SPIN_EMPTY_ENDS,
  SPIN_NO_BOUNDS,
  SPIN_NO_XR_XS,
  SPIN_ERRORS,
  SPIN_ALL_TRAILS,
  SPIN_KEEP_TRAILS,
  SPIN_READ_ONLY,
  SPIN_PUT_PID,
  SPIN_NO_UNREACHED,
  /* How to search. */
  SPIN_BFS, /* "parallel" or "" */
  SPIN_BFS_CYCLES,
  SPIN_SHORTEST,
  SPIN_NO_REDUCE,
  SPIN_NO_DATAFLOW,
  SPIN_NO_HIDING,
  SPIN_NO_MERGING,
  SPIN_STORE,
  SPIN_TABLE_BITS,
  SPIN_TABLE_MEGABYTES,
  SPIN_TABLE_GIGABYTES,
  SPIN_HASHES,
  SPIN_HASH_SEED,
  SPIN_RUNS,
  SPIN_SWARM,        /* "N,M", "N" or "" */
  SPIN_RANDOM_ORDER, /* a seed, or "" */
  SPIN_REVERSE_ORDER,
  SPIN_CORES,
  SPIN_DEPTH,
  SPIN_DEPTH_IS_ERROR,
  SPIN_ANY_DEPTH,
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
  bool has_claim_number;          /* SPIN_CLAIM is that of -N0, -N1 and so on */
  struct spin_words model_options, c_macros, hidden_queues;
  struct spin_words linked;     /* the options from spin_take_linked() */
  struct spin_words pan_macros; /* "NAME" or "NAME=VALUE", of the macros that the table has */
  /* For the pan that spin -run leaves: the words before -run, and those for the compiler. */
  struct spin_words own_words, compiler_words;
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

static inline bool spin_replays(const struct spin *s) {
  return spin_has(s, SPIN_REPLAY) || spin_has(s, SPIN_TRAIL) || spin_has(s, SPIN_ONLY_PRINTF) ||
         spin_has(s, SPIN_REPLAY_COLUMNS);
}

static inline bool spin_has_bit_store(const struct spin *s) {
  return spin_has(s, SPIN_STORE) && strcmp(s->set[SPIN_STORE], "bitstate") == 0;
}

/* flags.c */

/* Parses `word` into the settings and the model. False after a message. */
bool spin_read_flags(struct spin *);

/* table.c */

/* Lists all flags, by what becomes of them. */
void spin_print_flags(FILE *);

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

/* Cairn's messages about a model are held until it is known whether the command fails, since
 * Spin's warnings go to standard output. */
struct spin_messages {
  struct options *o;
  struct capture held;
};

/* The struct must not move until one of the other two functions is called. */
void spin_messages_hold(struct spin_messages *, struct options *);
/* Returns the text, which the caller must free(), or NULL. */
char *spin_messages_take(struct spin_messages *);
/* Prints the messages on standard error after a failure. Otherwise they are warnings, and go to
 * standard output if `warns`. */
void spin_messages_release(struct spin_messages *, bool fine, bool warns);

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

/* automata.c */

/* pan -d and -D. Returns the exit status. */
int spin_print_automata(struct spin *);

/* listing.c */

/* Prints "ltl NAME: FORMULA" for each formula, from which scripts read the names. */
void spin_list_formulas(const struct loaded *);
/* spin -I. Returns the exit status. */
int spin_list_model(struct spin *);
/* Writes the never claims of the model's formulas to SPIN_FORMULA_FILE, as spin -a does. A
 * failure only causes a warning. */
void spin_leave_claims(const struct loaded *);

/* c_names.c */

/* The identifiers that the model's embedded C may use, sorted; none if it has no such C. */
struct spin_words spin_c_names(struct spin *, const struct loaded *);

/* linked.c */

/* Makes the files that were compiled with pan.c available to embedded C. False after a
 * message. */
bool spin_take_linked(struct spin *);

/* pan_c.c */

/* spin -a. Returns the exit status, as do spin_verify(), spin_replay() and spin_simulate(). */
int spin_generate(struct spin *);
/* Writes the pan that spin -run leaves behind. A failure only causes a warning. */
void spin_leave_pan(struct spin *, const struct loaded *);
/* Reads the files that pan hands over. False after a message. */
bool spin_take_files(struct spin *);

/* verify.c */

int spin_verify(struct spin *);

/* run.c */

int spin_replay(struct spin *);
int spin_simulate(struct spin *);

#endif
