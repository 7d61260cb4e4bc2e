/* conform.h - the check of one log, which under --merge has several files. It is shared by the
 * files of `cairn conform`.
 *
 * The log is a monitor of the model's output, which counts the lines that a run has printed and
 * rejects any other. src/ir/PROOFS.md says why the reductions preserve that. A
 * *cut* (cuts.h) is how far a run has come in each file, and a *stretch* (stretches.c) the part
 * of the log that one search covers.
 */
#ifndef CAIRN_CLI_CONFORM_CONFORM_H
#define CAIRN_CLI_CONFORM_CONFORM_H

#include "cli/conform/cuts.h"
#include "cli/conform/fields.h"
#include "cli/conform/keys.h"
#include "cli/runs/runs.h"

#include "ts/describe/explain.h"

#include <string.h>

/* Of several logs, the highest decides the exit status. */
enum conform_verdict {
  CONFORM_YES,
  CONFORM_INCONCLUSIVE,
  CONFORM_VIOLATED, /* every run that prints the log has a fault */
  CONFORM_MISMATCH,
  CONFORM_REJECTED, /* the log cannot be used */
  CONFORM_VERDICTS
};

enum { CONFORM_LISTED = 8 }; /* alternatives, and obstacles */

/* A line that the model could print in place of the log's. */
struct alternative {
  const char *text;
  bool is_whole;          /* false: `text` is only the beginning */
  const char *difference; /* if only values differ: "model 2, log 3"; else NULL */
  uint32_t distance;
  struct ts_position position;
};

/* Why a print that fits the line is not reached, or why the run cannot end. */
struct obstacle {
  struct ts_position print; /* none for the end */
  const char *process;      /* NULL: no process comes near the print */
  struct ts_blocked blocked;
};

/* The first line of a file that is not explained, or else its last. */
struct next_line {
  const char *log;
  uint32_t number;             /* 0: no line of the file counts */
  uint32_t previous;           /* the number of the last explained line, or 0 */
  const char *text, *compared; /* as in the file, and after --fields and --ignore */
  bool is_explained;
  bool may_be_cut; /* it lacks its newline, and the model can print a line that begins so */
};

struct bound_match {
  const char *text, *number;
};

struct failed_key { /* one that does not conform, or is not known to */
  const char *name;
  enum conform_verdict verdict;
  uint32_t line; /* the line that the verdict names, or 0 */
};

/* Its texts are in the model's arena. */
struct conformance {
  const char *log; /* the names of its files */
  bool is_merged;  /* the log has several files */
  enum conform_verdict verdict;
  const char *message;
  bool is_error;             /* the message was printed as an error */
  bool selects_in_log_alone; /* --only was not applied to the model's lines */
  const char *key; /* the --split key that the message and details are about; or NULL */
  struct {
    uint32_t n, n_checked;
    struct {
      struct failed_key *at;
      uint32_t n, capacity;
    } failed;
  } keys;
  uint32_t n_lines, n_skipped; /* lines that count, and other lines that are not blank */
  uint32_t n_explained;
  struct next_line *next; /* by file; none if it conforms, or was not searched */
  struct bound_match *bound;
  uint32_t n_next, n_bound;
  const char *error; /* a model error that ends a run there, or NULL */
  uint64_t visited;
  double seconds;
  struct alternative alternative[CONFORM_LISTED]; /* nearest first */
  struct obstacle obstacle[CONFORM_LISTED];
  uint32_t n_alternatives, n_obstacles;
  bool has_more;     /* alternatives */
  bool is_explained; /* the search for obstacles was complete */
  const char *trail; /* the file, or NULL */
};

/* How the lines of all logs are read. */
struct log_format {
  struct fields *fields; /* may be NULL */
  struct pattern *key;   /* the pattern of --split; NULL if it has none, or a template */
  struct patterns bound;
};

enum level_answer {
  LEVEL_UNKNOWN,
  LEVEL_POSSIBLE, /* the formats do not rule it out */
  LEVEL_ABSENT,
  LEVEL_PRINTED,
  LEVEL_UNDECIDED /* the search has reached a limit */
};

/* What level.c has found out about the model. It begins as zero. */
struct level_facts {
  enum level_answer answer;
  const char *message; /* why it is undecided */
};

struct format_list { /* the formats of some of the model's prints */
  struct runs *runs;
  const char **at;
  uint32_t n, capacity;
};

struct log_place {
  uint32_t file, number;
};

struct log_check {
  struct runs *runs;
  struct arena *arena; /* closed after this log */
  const struct log_format *format;
  struct level_facts *level;
  uint32_t number; /* the log's number, from 1, and that of its first file's operand */
  enum conform_verdict least_shown; /* lower verdicts get no explanation, trail or note */
  bool skips_explanation;           /* a mismatch will not be reported */
  bool has_noted_shortened;         /* `shortened` was reported for this log, under any key */
  struct log_file *file;
  uint32_t n_files;
  struct keys *keys; /* NULL without --split */
  bool is_cut_off;   /* a last record was left out */
  /* --only selects some line by text that --ignore removes, or that --bind replaces. */
  bool only_needs_ignored, only_needs_bound;
  struct {
    struct dropped_line { /* by --only */
      struct log_place place;
      uint64_t hash;
    } *at;
    uint32_t n, capacity;
  } dropped;
  struct bindings *bindings;
  struct cuts *cuts; /* the chosen one has `furthest` lines */
  int32_t n;         /* lines that count, in all files */
  size_t longest;
  bool must_end;         /* --complete */
  bool may_lack_newline; /* line n is the last of the log, and not of a beginning of it */
  int32_t furthest;      /* the most lines that a run has printed */
  /* Lines and beginnings of lines that the reader has rejected, with all those at the chosen
   * cut.
   */
  struct refusals {
    struct arena *arena; /* may be NULL */
    struct line_set texts;
    struct refusal {
      int32_t count;      /* where it was last rejected */
      uint32_t statement; /* TS_NONE: the end of the run has ended the line */
      bool is_whole;
    } *at; /* two for each text: as a beginning, and whole */
    uint32_t n, capacity;
  } refused;
  struct event_list path; /* a search's result, in the reduced model */
  /* During log_search(): the current stretch, and that and the state in which `path` begins. */
  struct stretch *stretch, *path_stretch;
  uint32_t path_start;
  /* The run to show. Its `ts` is NULL if there is none. */
  struct event_list run;
  /* What it ends in, if that is the verdict: one or none of these. */
  struct ts_edge fault;
  struct invariant_failure violation;
  struct remarks remarks;  /* one for each line that it prints */
  const uint32_t *file_of; /* by printed line: the file that has it */
  uint32_t binding;        /* the binding under which `run` prints its lines */
  const char *shortened;   /* if it conforms: the first line that --ignore changes, or NULL */
  struct conformance *result;
};

static inline const char *log_name(const char *path) {
  return strcmp(path, "-") == 0 ? "<stdin>" : path;
}

/* log.c: replaces the line's text by its pattern (bindings.h). False after a message. */
bool log_bind_line(struct log_check *, const struct log_file *, struct log_line *);
void log_add_line(struct log_check *, struct log_file *, struct log_line, bool lacks_newline);
/* Prints a message of this kind, "warning" or "note". */
void log_warn(const struct runs *, const char *kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* True if a run with this cursor has come to the chosen cut. */
bool log_is_furthest(const struct log_check *, struct line_cursor);
/* A reader that accepts the log's lines, and updates `furthest` and `refused`. */
struct line_reader log_reader(struct log_check *);
/* True if a run that has come to the view's state has printed the whole log. First it ends the
 * unfinished line at `at`, if the state has no events, or if the log ends there without a
 * newline. */
bool log_is_done(struct log_check *, struct runs_view *, struct line_position *at);

/* stretches.c: chooses the view, order and size of a query, and searches with this reader. */
enum exploration_outcome log_search(struct log_check *, struct line_reader, struct runs_query);
/* For the query's `take`: sets `path`, which is whole once log_search() has returned. */
void log_keep_path(struct log_check *, const struct search_trail *);

/* match.c: decides the verdict, and finds the run. */
void match_log(struct log_check *);

/* mismatch.c: searches again, for the alternatives and obstacles at the chosen cut. Sets `path`
 * to the state that shows them best. False if a limit has prevented that. */
bool mismatch_explain(struct log_check *);

/* only.c: match_log(), with --only applied to the model's lines if it fits them. */
void only_match_log(struct log_check *);
/* Records a line that --only has dropped, if that is wanted. It destroys the line. */
bool only_wants_dropped(const struct log_check *);
void only_note_dropped(struct log_check *, struct log_place, const char *key, char *line);

/* level.c: if the answer is unknown, sets it to absent or possible. */
void level_read_formats(const struct log_check *);
/* After that: searches for a run that prints a level, if one is possible. Returns one of the
 * last three answers. */
enum level_answer level_search(struct log_check *);

/* words.c, for pattern_may_match(): false only if no line that these formats print, alone or
 * together, has the word. */
bool words_may_occur(void *format_list, const char *word);

/* formats.c: true if the line counts, and the model's formats do not rule it out. */
bool formats_may_print(const struct log_check *, const char *line);

/* reading.c: reads the lines that count. False after a message. */
bool log_read(struct log_check *);

/* decide.c: checks the lines that were read, and writes the trail. */
void log_decide(struct log_check *);
/* Gives the check an arena for the time of `work`. A jump to the guard ends only that. */
void log_guarded(struct log_check *, void (*work)(struct log_check *, void *), void *context);

/* split.c: log_decide() for each key. */
void split_check(struct log_check *);

/* report.c */
const char *conformance_word(enum conform_verdict);
/* Prints "3 logs: 2 passed, 1 failed", without a newline. */
void conformance_print_counts(const char *noun, uint32_t n,
                              const uint32_t count[CONFORM_VERDICTS]);
void conformance_print(const struct runs *, const struct conformance *);
void conformance_write(const struct conformance *, struct json *);

/* summary.c */
void summary_print(const struct conformance *, uint32_t n);
/* For junit_write_claims(), in the model's arena. */
struct outcome *summary_tests(const struct runs *, const struct conformance *, uint32_t n);

#endif
