/* trailfile.h - counterexamples on disk.
 *
 * A trail is a small text file with one fact per line, in this order:
 *
 *   cairn trail 11                format version
 *   model 1b2c3d4e5f607182 NAME   the model's hash and file name
 *   option define=N=3             one line per option that changes what the model means
 *   invariant EXPR                one line per --invariant
 *   places 32                     the number of process slots, if it had to grow; for a
 *                                 net, the bits of the widened counters
 *   legacy                        the search was begun by a release with TS_MERGE_LEGACY
 *   merge [fair|select]           statements were merged
 *   labels acceptance             or progress, or both lines: these were also checked
 *   premises                      the fairness premises of formulas were not translated
 *   claim NAME                    the claim that ran with the model, if any
 *   general                       its generalised automaton was used
 *   fairness weak                 or strong, if the search for this cycle assumed it
 *   path 0 12 14 15               an event named by its steps: its choice among the events
 *                                 with these steps, and their actions; one line per path
 *   statement 12 3 P[0]: x++      one line per action of the run (statements.h)
 *   initial 7 with 0 1 1          which initial state; for a set (ts/starts.h), with its values
 *   events 2                      how many lines follow
 *   12 0 13                       action and choice of each event, and its further steps
 *   7 0
 *   cycle 1                       for a lasso: how many of the last events form the cycle
 *   error assertion 3 after       kind; index or "-"; "in" the last event or "after" it
 *   cause x == 0                  the error's text (cause.h)
 *   purpose TEXT                  what the run shows, if `cairn conform` or `cover` saved it
 *   remark 2 run.log:1: enter 0   a line to show below a step; ascending by step
 *   end
 *
 * In names and expressions, control bytes and backslashes are written \xHH. The hash covers the
 * text, the options and the invariants, so it shows whether the model was edited.
 *
 * With paths, the model's choice 2 i + 1 selects path i (ts/paths.h).
 */
#ifndef CAIRN_REPORT_TRAILFILE_H
#define CAIRN_REPORT_TRAILFILE_H

#include "report/trail/remarks.h"
#include "report/trail/statements.h"
#include "search/search.h"

#include "base/diag.h"
#include "ts/paths.h"

#define TRAILFILE_MAX_PLACES 255u

enum { TRAILFILE_FORMAT = 11 };

/* Kinds of lines, which are all optional in the current format. */
enum trailfile_lines {
  TRAILFILE_OPTIONS = 1,
  TRAILFILE_CLAIM = 2, /* and "cycle" */
  TRAILFILE_RULES = 4, /* "legacy", "fairness", and the word after "merge" */
  TRAILFILE_PATHS = 8,
  TRAILFILE_CAUSE = 16,
  TRAILFILE_STATEMENTS = 32,
  TRAILFILE_PURPOSE = 64, /* and "remark" */
  TRAILFILE_PREMISES = 128
};

/* How another format differs from the current one. */
struct trailfile_format {
  unsigned lacks, needs; /* enum trailfile_lines */
  enum ts_merging merging;
};

struct trailfile {
  uint32_t format; /* the format number, if the file was read */
  const char *model;
  uint64_t model_hash;
  uint32_t n_options, n_invariants;
  const char *const *option; /* "NAME=VALUE" or "NAME", as after the dashes of a command line */
  const char *const *invariant;
  const char *claim;             /* the claim's name, or NULL */
  bool is_generalised;           /* the claim's generalised automaton was used */
  bool has_pairs;                /* its claim has, in the sense of ts/claim.h */
  enum search_fairness fairness; /* assumed by the search; recorded for lassos only */
  uint32_t places;               /* as in struct ts_shape; 0 if there is no line "places" */
  bool merges;                   /* statements are merged */
  enum ts_merging merging;       /* by this rule */
  bool merges_selects;           /* the loop of a `select` is merged too */
  bool acceptance, progress;     /* labels checked along with the claim, if that matters */
  const char *cause;             /* what caused the error, or NULL */
  const struct ts_shape *shape;  /* for writing: gives the cause if that is NULL; or NULL */
  struct ts_paths paths;         /* n is 0: the choices are those of the model */
  struct statements statements;  /* `first` is NULL if the trail has none */
  const char *purpose;           /* may be NULL */
  struct {
    int32_t *at;
    uint32_t n, capacity;
  } start; /* for reading: the values of the initial state, if the file has them */
  struct remarks remarks;
  struct search_error error; /* includes the trail, whose events live in the arena */
};

/* Writes a whole trail. Errors show in ferror(out). */
void trailfile_write(FILE *out, const struct trailfile *);

/* True if `path` holds a trail of another model file, or of the same one with other options or
 * for another property. False if it is not a trail or cannot be read. */
bool trailfile_is_other(const char *path, const struct trailfile *);
/* The same for the runs of `cairn cover`, which name their model by its path from their folder.
 * Two models count as one if they have the same text or the same such path. */
bool trailfile_is_other_run(const char *path, const struct trailfile *);

/* Parses a trail strictly. On anything unexpected it reports one error with its position and
 * returns false. Memory use is proportional to the length of the text. `formats` has an entry
 * for each number up to TRAILFILE_FORMAT; NULL takes each for the current format. */
bool trailfile_read(struct arena *, struct diag *, const struct source *,
                    const struct trailfile_format *formats, struct trailfile *);

#endif
