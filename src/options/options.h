/* options.h - the parsed command line.
 *
 * Commands and options are defined in options.def; add new ones there. A value out of range, an
 * option that the command does not take and a missing operand each give a one-sentence error.
 * Unknown names get a suggestion.
 */
#ifndef CAIRN_OPTIONS_OPTIONS_H
#define CAIRN_OPTIONS_OPTIONS_H

#include <stdint.h>
#include <stdio.h>

struct arena;
struct cluster;

enum command {
  COMMAND_NONE, /* the program itself: --version, --man … */
#define COMMAND(id, name, operands, least, most, summary) COMMAND_##id,
#define OPTION(...)
#include "options/options.def"
#undef COMMAND
#undef OPTION
  COMMANDS
};

enum option {
#define COMMAND(...)
#define OPTION(id, ...) OPTION_##id,
#include "options/options.def"
#undef COMMAND
#undef OPTION
  OPTIONS
};

/* Choices of CHOICE options, and bits of CHOICES options, in their order. */
enum options_plan { OPTIONS_PLAN_AUTO, OPTIONS_PLAN_NONE };
enum options_engine { OPTIONS_ENGINE_AUTO, OPTIONS_EXPLICIT, OPTIONS_SYMBOLIC };
enum options_check {
  OPTIONS_INDEPENDENCE,
  OPTIONS_MERGE,
  OPTIONS_DEAD,
  OPTIONS_POR,
  OPTIONS_SLICE,
  OPTIONS_JOIN,
  OPTIONS_CALLS,
  OPTIONS_SYMMETRY
};
enum options_shell { OPTIONS_BASH, OPTIONS_ZSH, OPTIONS_FISH };
enum options_diagnostics {
  OPTIONS_DIAGNOSTICS_TEXT,
  OPTIONS_DIAGNOSTICS_GCC,
  OPTIONS_DIAGNOSTICS_JSON
};
enum options_compiler { OPTIONS_TCC, OPTIONS_CC, OPTIONS_AUTO, OPTIONS_NO_COMPILER };
enum options_send_full { OPTIONS_BLOCK, OPTIONS_LOSE };
enum options_end_queues { OPTIONS_ANY, OPTIONS_EMPTY };
enum options_warn {
  OPTIONS_TRUNCATION = 1,
  OPTIONS_WARN_SPIN = 2,
  OPTIONS_WARN_NO_SPIN = 4,
  OPTIONS_WARN_NO_VACUITY = 8,
  OPTIONS_WARN_NO_SUSPECT = 16
};
enum options_property {
  OPTIONS_DEADLOCK = 1,
  OPTIONS_SAFETY = 2,
  OPTIONS_ONE_SAFE = 4,
  OPTIONS_ACCEPTANCE = 8,
  OPTIONS_PROGRESS = 16,
  OPTIONS_BOUNDED = 32, /* the bound is in `size`: the smallest one given */
  OPTIONS_SOUND = 64,
  OPTIONS_LIVE = 128,
  OPTIONS_REVERSIBLE = 256,
  OPTIONS_NO_OVERFLOW = 512,
  OPTIONS_TERMINAL = OPTIONS_SOUND | OPTIONS_LIVE | OPTIONS_REVERSIBLE
};
enum options_shortcut {
  OPTIONS_WALKS = 1,
  OPTIONS_INVARIANTS = 2,
  OPTIONS_EQUATION = 4,
  OPTIONS_RULES = 8
};
enum options_format { OPTIONS_DOT, OPTIONS_AUT, OPTIONS_NEVER, OPTIONS_HOA };
enum options_color { OPTIONS_COLOR_AUTO, OPTIONS_COLOR_ALWAYS, OPTIONS_COLOR_NEVER };

struct option_value {
  bool given;
  const char *text;
  uint64_t number; /* numbers, sizes; the choice's index, or a bitmap of choices */
  uint64_t size;   /* the size after a method's comma, or the number in a choice; 0: none */
  double seconds;
};

struct option_given {
  enum option option;
  const char *text;
};

/* A model that a client of the library supplies in memory. */
struct given_model {
  const struct language *language;
  const char *text; /* NULL if the model is given as functions */
  uint32_t length;
  const struct cairn_model *functions;
};

/* A text that stands in for the file of this name. */
struct given_file {
  const char *name, *text;
  uint32_t length;
};

struct options {
  const char *program; /* the name by which it was called */
  enum command command;
  uint32_t n_operands;
  const char *operand[2];            /* the first ones; all: options_operand() */
  struct option_given *last_operand; /* operands fill the buffer backwards from this entry */
  struct option_value value[OPTIONS];
  struct option_given *given; /* in the order of the command line */
  uint32_t n_given;
  char problem[320]; /* the first error, in one sentence */
  FILE *messages;    /* for errors, warnings and notes; standard error, except in the library */
  const struct given_model *model; /* replaces the model's file, or NULL */
  const struct given_file *file;
  uint32_t n_files;
  const struct cluster *cluster; /* the ranks that share a command's checks; or NULL */
  bool is_for_spin; /* made by `cairn spin`: the model is Promela, and its C code may run */
  bool is_mutant;   /* made by `cairn mutate` for a changed text */
  char **word;      /* the unparsed arguments of `cairn spin`, NULL-terminated */
  bool wants_help;
  /* with wants_help: the option whose methods are to be listed, or OPTIONS */
  enum option help_about;
};

/* Parses the arguments. `buffer` must have argc entries and, like argv, outlive the result. On
 * failure, returns false and sets `problem`. With a known command, --help overrides all other
 * errors, and so does "help" as the name of a method. */
bool options_parse(struct options *, int argc, char **argv, struct option_given *buffer);

/* The first half of options_parse(): checks each argument, but not for conflicts. */
bool options_read(struct options *, int argc, char **argv, struct option_given *buffer);

/* Operand i, for i < n_operands. */
const char *options_operand(const struct options *, uint32_t i);

/* Parses one more argument, "--NAME=VALUE" or "--NAME". `given` must have a free entry. */
bool options_add(struct options *, const char *word);

/* Undoes an option that has no default other than 0. It changes `given` in place. */
void options_remove(struct options *, enum option);

/* Copies the options of one model, with their texts, into the arena. */
struct options *options_copy(const struct options *, struct arena *);

/* The next value of a repeatable option, or NULL. *cursor starts at 0. */
const char *options_next(const struct options *, enum option, uint32_t *cursor);

/* Whether an option that names a file was given with "-" for it. */
bool options_to_stdout(const struct options *, enum option);

/* Whether a repeatable option was given with this text. */
bool options_has_value(const struct options *, enum option, const char *text);

/* The verdict in a value of --expect: what follows its last "=", or all of it. */
const char *options_expected_verdict(const char *value);

/* The table itself, for help, manual and completion. */
enum option_kind {
  OPTION_FLAG,
  OPTION_TEXT,
  OPTION_TEXTS, /* repeatable */
  OPTION_NUMBER,
  OPTION_SIZE,
  OPTION_SECONDS,
  OPTION_CHOICE,
  OPTION_SPEC,   /* a name from method_names.h and an optional suffix, which its user parses */
  OPTION_SPECS,  /* a comma-separated list of OPTION_SPEC, repeatable */
  OPTION_METHOD, /* a name from method_names.h, with optional :NUMBER and ,SIZE */
  OPTION_CHOICES /* a comma list, repeatable */
};

/* A flag in option_entry.commands: if --help has more options than fit on a screen, it lists
 * this one by name only. */
#define OPTIONS_RARE (1u << 31)

/* A flag in option_entry.commands, beside OPTIONS_RARE: only the long help has the option. It
 * refines another one, or tests Cairn itself. */
#define OPTIONS_UNLISTED (1u << 29)

/* A flag in option_entry.commands: the option changes the model's meaning, so trails record
 * it. */
#define OPTIONS_MODEL (1u << 30)

struct option_entry {
  const char *name;
  char letter;
  enum option_kind kind;
  const char *argument;
  unsigned commands; /* a bit per enum command, and the flags above */
  const char *fallback;
  uint64_t low, high;
  const char *help, *more;
};

struct command_entry {
  const char *name, *operands;
  uint32_t least, most;
  const char *summary;
};

const struct option_entry *options_entry(enum option);
const struct command_entry *options_command(enum command);

/* Sets `problem`, unless it is already set. Always returns false. */
bool options_fail(struct options *, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* True if any of the n options is given. */
static inline bool options_any_given(const struct options *o, const enum option *list,
                                     size_t n) {
  for (size_t i = 0; i < n; i++)
    if (o->value[list[i]].given)
      return true;
  return false;
}

static inline bool options_keep_going(const struct options *o) {
  return o->value[OPTION_KEEP_GOING].given || o->value[OPTION_MAX_ERRORS].given ||
         o->value[OPTION_ALL_TRAILS].given;
}

static inline bool options_have_weak_memory(const struct options *o) {
  return o->value[OPTION_MEMORY_MODEL].number != 0;
}

/* True if a proof with --full-buffer merge would be valid. */
bool options_may_merge_values(const struct options *);

struct arena;
struct source;

/* Lets a source and all earlier ones stand in for their files, so that a child checks the texts
 * that were parsed. Returns the list, in that order. The texts are not copied. */
struct given_file *options_give_sources(struct options *, struct arena *,
                                        const struct source *latest);

#endif
