/* campaign.h - the state of `cairn mutate`: a model, its checks, its mutants and their results.
 *
 * The *suite* is the checks that the model passes: that of the command, or those of the model's
 * test lines. A mutant (lang/mutation.h) is *noticed* if one of them finds a violation. Its
 * *detector* is a version of it that raises a fault wherever it differs from the model. Every
 * check runs in a child process (cli/check/child.h), which gets the changed text in memory.
 */
#ifndef CAIRN_CLI_MUTATE_CAMPAIGN_H
#define CAIRN_CLI_MUTATE_CAMPAIGN_H

#include "cli/check/child.h"
#include "driver/load/loader.h"

#include "lang/mutation.h"
#include "lang/symbols.h"

/* The model under the options of one check, since they may define macros. */
struct parsed_model {
  struct options options;
  struct loaded loaded; /* not compiled */
  struct mutations mutations;
  uint32_t next; /* the next of `mutations`, for mutants_list() */
  struct symbols symbols;
  struct weak_marks marks;      /* after suite_verify(); empty if nothing is marked */
  struct parsed_model *earlier; /* in the list of all, also those without a check */
};

enum { SUITE_TRAILS = 16 }; /* the counterexamples of a check that are kept for replay */

struct suite_check {
  struct options options;   /* the options for `cairn check` */
  struct options detecting; /* the options for detectors: faults only, but in all states */
  struct parsed_model *parsed;
  const char *line;      /* "FILE:LINE" of its test line, or NULL */
  const char *words;     /* the options on that line, and the values of the command's --vary */
  bool is_for_deadlocks; /* it follows a check of formulas, which ignores them */
  struct child model;    /* its run on the model itself */
  char *trail[SUITE_TRAILS]; /* trail files' texts, from malloc(), the latest first */
  uint32_t n_trails;
};

struct check_suite {
  struct suite_check *at;
  uint32_t n, capacity;
};

/* In the order of the report. */
enum mutant_result {
  MUTANT_UNNOTICED,
  MUTANT_NOTICED,
  MUTANT_UNDECIDED,
  MUTANT_RESTRICTS,
  MUTANT_BOOKKEEPING,
  MUTANT_PRINTING,
  MUTANT_NO_EFFECT,
  MUTANT_ACCEPTED,
  MUTANT_KNOWN,
  MUTANT_SKIPPED,
  MUTANT_INVALID,
  MUTANT_RESULTS
};

/* One search that a mutant needs: a check of the suite on the mutant, or on its detector. */
struct mutant_stage {
  double seconds; /* the time that it was last given */
  bool is_done;
};

struct mutant {
  const struct mutation *change;
  const struct parsed_model *parsed; /* the model that lists `change` */
  const struct mutation **in_check;  /* by check: the mutation; NULL where it is not listed */
  uint32_t number;                   /* from 1 */
  enum mutant_result result;
  enum mutation_impact impact; /* valid if the mutant was verified */
  struct mutant_stage *stage;  /* the checks' stages, then the detectors' */
  bool is_accepted;            /* by a comment */
  bool may_be_known;           /* the baseline has a finding with this text */
  bool is_known_undecided;     /* the baseline says that this very mutant was undecided */
  bool was_noticed;            /* according to the baseline */
  bool is_replayed;            /* an earlier counterexample has noticed it */
  bool is_verified;            /* it has passed the checks; further stages are its detector's */
  bool is_same;                /* its detector is verified too */
  bool lacks_time;             /* it awaits a first round, or a longer one */
  bool lacks_memory;           /* it awaits a round with all the memory */
  const char *property;        /* the property that has noticed it, or NULL */
  const char *reason;          /* why its last check was inconclusive, or NULL */
  const char *report;          /* its check's report, with --mutant; or NULL */
};

struct baseline {
  struct baseline_entry *at;
  uint32_t n, capacity;
  bool lists_copies; /* the unchecked ones of noticed code; release 1.0.0 does not */
};

/* A change that the baseline has as noticed, and that is not checked although its code is still
 * there. */
struct unchecked_change {
  struct span span;
  enum mutation_kind kind;
  const char *text, *reason;
};

/* A test line that is invalid or violated. */
struct failed_line {
  const char *line, *definitions; /* "FILE:LINE"; its macros */
};

struct campaign {
  const struct options *o;
  struct loaded loaded; /* not parsed: for the arena, the budget and the errors */
  jmp_buf *on_exhausted;
  struct parsed_model *parsed; /* the latest */
  struct check_suite suite;
  bool is_read;                 /* the suite, so that the model's files are known */
  enum outcome_verdict verdict; /* the verdict on the model itself */
  struct mutant *mutant;
  uint32_t n;
  struct baseline baseline;
  struct {
    struct unchecked_change *at;
    uint32_t n, capacity;
  } unchecked;
  struct {
    struct failed_line *at;
    uint32_t n, capacity;
  } failed;
  double began;
};

static inline uint32_t campaign_count(const struct campaign *c, enum mutant_result result) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < c->n; i++)
    if (c->mutant[i].result == result)
      n++;
  return n;
}

/* All functions here that return false have printed why, unless they say otherwise. */

/* ---- suite.c ---- */

/* Lists the checks, and parses the model for each. */
bool suite_read(struct campaign *);
/* Runs them on the model. It may add checks, and leave test lines out. */
bool suite_verify(struct campaign *);
/* False if a test line has failed, and no check has its macros. */
bool suite_is_complete(struct campaign *);
void suite_close(struct campaign *);

/* ---- mutants.c ---- */

/* Lists the mutants of the suite, and applies --mutant, --skip and the model's comments. It may
 * be repeated when the suite has changed. */
bool mutants_list(struct campaign *);
/* The marks (ir/weak/options.h) of the model with one of its own mutations, or with NULL. They
 * are also those of the detector. */
const char *mutant_marks(struct arena *, const struct parsed_model *, const struct mutation *);

/* ---- comments.c ---- */

/* Reads the comments that accept or skip mutants. */
bool comments_read(struct campaign *, bool warns);
/* The text with blanks in place of its comments. */
const char *comments_blank(struct arena *, const struct source *);
/* The end of a character of code, or of the literal that it begins. */
const char *comments_code_end(const char *at);

/* ---- texts.c ---- */

enum { MUTANT_QUOTE_WIDTH = 60 }; /* bytes of a statement in a description */

const char *mutant_kind_name(enum mutation_kind);
const char *mutant_result_name(enum mutant_result);
/* The text of `whole`, with `part` of it replaced. It keeps its number of lines. */
const char *mutant_edit(struct arena *, struct span whole, struct span part, const char *text);
/* The whole lines that a span touches, without the last line end. */
struct span mutant_lines(struct span);
/* The span on one line of at most `width` bytes, without comments. */
const char *mutant_quote(struct arena *, struct span, uint32_t width);
/* The text that reports quote for a change, or for a comparison operator, that with its
 * operands. */
struct span mutant_quoted_span(const struct mutation *);
/* True if the symbol is a process, inline or macro in which the change is written. */
bool mutant_is_in(const struct mutant *, const struct symbol *);
/* The innermost such symbol, or NULL. */
const struct symbol *mutant_scope(const struct mutant *);
/* Such as "remove 'x++' in the macro INC". */
const char *mutant_description(struct arena *, const struct mutant *);
/* Gives the options all files of the model as they were read, with the span replaced if it has
 * a source. The list is made in the arena. */
void mutant_give_files(const struct parsed_model *, struct arena *, struct options *,
                       struct span, const char *text);

/* ---- hooks.c ---- */

/* For the check of the model: they list the properties in CHILD_PROPERTIES, one to a line. */
extern const struct child_hooks model_hooks;
/* For a mutant or its detector. They first replay the hints, which are earlier counterexamples.
 * They name the violated property in CHILD_PROPERTIES, also if only a weak reading violates it,
 * and write its trail if that is wanted.
 */
extern const struct child_hooks mutant_hooks;
#define PROPERTY_DEADLOCKS    "deadlocks"
#define PROPERTY_MODEL_ERRORS "model errors"

/* ---- rounds.c ---- */

/* Checks the mutants. False, with errno set and no message, if no process could be started. */
bool campaign_run(struct campaign *);

/* ---- baseline.c ---- */

extern const struct outfile_kind baseline_kind;
/* Reads the file of --baseline, if that is given. */
bool baseline_read(struct campaign *);
/* Before the checks, this sets `may_be_known` and `is_known_undecided`. */
void baseline_mark(struct campaign *);
/* After them, this makes the findings that it has MUTANT_KNOWN, makes findings of the
 * changes that are no longer noticed, and lists those that are no longer checked. */
void baseline_match(struct campaign *);
void baseline_write(void *campaign, FILE *);

/* ---- findings.c ---- */

void campaign_print(struct campaign *);
void campaign_print_diagnostics(struct campaign *);
void campaign_write_json(void *campaign, FILE *);

#endif
