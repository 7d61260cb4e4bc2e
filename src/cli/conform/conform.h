/* conform.h - the check of one log, shared by the files of `cairn conform`.
 *
 * The log is a monitor of the model's output, which counts the lines that a run has printed and
 * rejects any other. docs/internals/proofs-model.md says why the reductions preserve that.
 */
#ifndef CAIRN_CLI_CONFORM_CONFORM_H
#define CAIRN_CLI_CONFORM_CONFORM_H

#include "cli/conform/spool.h"
#include "cli/runs/runs.h"

#include "ts/describe/explain.h"

/* Of several logs, the highest decides the exit status. */
enum conform_verdict {
  CONFORM_YES,
  CONFORM_INCONCLUSIVE,
  CONFORM_VIOLATED, /* every run that prints the log has a fault */
  CONFORM_MISMATCH,
  CONFORM_REJECTED /* the log cannot be used */
};

enum { CONFORM_LISTED = 8 }; /* alternatives, and obstacles */

/* A line that the model could print in place of the log's. */
struct alternative {
  const char *text;
  bool is_whole;          /* or else only its beginning */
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

/* Its texts are in the model's arena. */
struct conformance {
  const char *log;
  enum conform_verdict verdict;
  const char *message;
  uint32_t n_lines, n_skipped; /* that count, and the others that are not blank */
  uint32_t n_explained;
  uint32_t line;     /* the number of the first that is not explained; 0: there is none */
  const char *text;  /* of that line */
  const char *error; /* a model error that ends a run there, or NULL */
  uint64_t visited;
  struct alternative alternative[CONFORM_LISTED]; /* nearest first */
  struct obstacle obstacle[CONFORM_LISTED];
  uint32_t n_alternatives, n_obstacles;
  bool has_more;     /* alternatives */
  bool is_explained; /* the search for obstacles was complete */
  const char *trail; /* the file, or NULL */
};

struct log_check {
  struct runs *runs;
  struct arena *arena; /* closed after this log */
  struct spool *spool;
  int32_t n; /* lines that count */
  size_t longest;
  bool must_end;      /* --complete */
  bool lacks_newline; /* after the last of those lines */
  int32_t furthest;   /* the most lines that a run has printed */
  /* Lines and beginnings of lines that the reader has rejected, with all those at `furthest`.
   */
  struct refusals {
    struct arena *arena; /* or NULL */
    struct line_set texts;
    struct refusal {
      int32_t count;      /* where it was last rejected */
      uint32_t statement; /* TS_NONE: the end of the run has ended the line */
      bool is_whole;
    } * at; /* two for each text: as a beginning, and whole */
    uint32_t n, capacity;
  } refused;
  struct event_list path; /* that a search has found, in the reduced model */
  /* During log_search(): the current stretch, and that and the state in which `path` begins. */
  struct stretch *stretch, *path_stretch;
  uint32_t path_start;
  /* The run to show. Its `ts` is NULL if there is none. */
  struct event_list run;
  struct ts_edge fault; /* in which it ends, if that is the verdict */
  struct remarks remarks;
  struct conformance *result;
};

/* What counts of line i, as from spool_get(); NULL after the last. */
static inline const char *log_text(const struct log_check *c, int32_t i) {
  return i < c->n ? spool_get(c->spool, i).text : NULL;
}

/* log.c: reads the lines that count. False after a message. */
bool log_read(struct log_check *, const char *path);
/* Line i as it is in the file. */
const char *log_printable(const struct log_check *, int32_t i, struct arena *);
/* A reader that accepts the log's lines, and updates `furthest` and `refused`. */
struct line_reader log_reader(struct log_check *);
/* True if a run that has come to the view's state has printed the whole log. First it ends the
 * unfinished line at `at`, if the state has no events, or if the log ends there without a
 * newline. */
bool log_is_done(struct log_check *, struct runs_view *, struct line_position *at);

/* stretches.c: chooses the view, order and size of a query, and searches with this reader. */
enum runs_outcome log_search(struct log_check *, struct line_reader, struct runs_query);
/* For the query's `take`: sets `path`, which is whole once log_search() has returned. */
void log_keep_path(struct log_check *, const struct search_trail *);

/* match.c: decides the verdict, and finds the run. */
void match_log(struct log_check *);

/* mismatch.c: searches again, for the alternatives and obstacles at `furthest`. Sets `path` to
 * the state that shows them best. False if a limit has prevented that. */
bool mismatch_explain(struct log_check *);

/* report.c */
void conformance_print(const struct runs *, const struct conformance *);
void conformance_write(const struct conformance *, struct json *);

#endif
