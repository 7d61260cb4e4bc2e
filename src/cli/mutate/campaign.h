/* campaign.h - the state of `cairn mutate`: a model, its mutants and their results.
 *
 * A mutant (lang/mutation.h) is *noticed* if its check finds a violation. Every check runs in a
 * child process (cli/check/child.h), which gets the changed text in memory.
 */
#ifndef CAIRN_CLI_MUTATE_CAMPAIGN_H
#define CAIRN_CLI_MUTATE_CAMPAIGN_H

#include "cli/check/child.h"
#include "driver/load/loader.h"

#include "lang/mutation.h"
#include "lang/symbols.h"

/* In the order of the report. */
enum mutant_result {
  MUTANT_UNNOTICED,
  MUTANT_NOTICED,
  MUTANT_UNDECIDED,
  MUTANT_RESTRICTS,
  MUTANT_BOOKKEEPING,
  MUTANT_NO_EFFECT,
  MUTANT_ACCEPTED,
  MUTANT_INVALID,
  MUTANT_RESULTS
};

struct mutant {
  const struct mutation *change;
  uint32_t number; /* from 1 */
  enum mutant_result result;
  enum mutation_impact impact; /* if it was verified */
  bool is_accepted;            /* by a comment */
  bool is_replayed;            /* an earlier counterexample has noticed it */
  bool is_verified;            /* so further checks are those of its detector */
  bool lacks_time;             /* it awaits a first check, or a longer one */
  bool lacks_memory;           /* it awaits a check with all the memory */
  double seconds;              /* that its last check was given */
  const char *property;        /* that has noticed it, or NULL */
  const char *reason;          /* why its last check was inconclusive, or NULL */
  const char *report;          /* of its check, with --mutant; or NULL */
};

enum { CAMPAIGN_TRAILS = 16 }; /* the counterexamples that are kept for replay */

struct campaign {
  const struct options *o;
  struct options checking;  /* those of `cairn check` for the model */
  struct options detecting; /* likewise for detectors: faults only, but in all states */
  struct loaded loaded;     /* parsed, but not compiled */
  struct mutations mutations;
  struct mutant *mutant;
  uint32_t n;
  struct child model;                 /* the check of the model itself */
  const char *trail[CAMPAIGN_TRAILS]; /* as in files, the latest first */
  uint32_t n_trails;
  struct symbols symbols;
  double began;
};

static inline uint32_t campaign_count(const struct campaign *c, enum mutant_result result) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < c->n; i++)
    n += c->mutant[i].result == result;
  return n;
}

/* ---- texts.c ---- */

const char *mutant_kind_name(enum mutation_kind);
/* The text of `whole`, with `part` of it replaced. It keeps its number of lines. */
const char *mutant_edit(struct arena *, struct span whole, struct span part, const char *text);
/* The whole lines that a span touches, without the last line end. */
struct span mutant_lines(struct span);
/* Gives the options all files of the model as they were read, with the span replaced if it has
 * a source. The list is made in the arena. */
void campaign_give_files(const struct campaign *, struct arena *, struct options *, struct span,
                         const char *text);
/* Reads the comments that accept mutants. False after a message. */
bool campaign_read_comments(struct campaign *);

/* ---- checks.c ---- */

/* One check of a mutant, or of its detector. */
struct mutant_check {
  struct child child;
  struct options options;
  struct mutant *mutant; /* NULL: none is running */
};

/* For the check of the model: they list the properties in CHILD_PROPERTIES, one to a line. */
extern const struct child_hooks model_hooks;
/* For a mutant_check. They first replay the hints, which are earlier counterexamples. They name
 * the violated property in CHILD_PROPERTIES, and write its trail. */
extern const struct child_hooks mutant_hooks;

/* ---- rounds.c ---- */

/* Checks the mutants. False, with errno set, if no process could be started. */
bool campaign_run(struct campaign *);

/* ---- findings.c ---- */

void campaign_print(struct campaign *);
void campaign_print_diagnostics(struct campaign *);
void campaign_write_json(void *campaign, FILE *);

#endif
