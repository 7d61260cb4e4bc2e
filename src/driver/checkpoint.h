/* checkpoint.h - the files of --checkpoint and --resume: when they are written, and to which
 * search they belong.
 *
 * Before what the search writes of itself (search_save()) a file has what must be the same
 * when it goes on: the model, its layout, and the options on which the search depends; and
 * numbers of the caller's that go with it.
 */
#ifndef CAIRN_DRIVER_CHECKPOINT_H
#define CAIRN_DRIVER_CHECKPOINT_H

#include "driver/checkpoint_set.h"
#include "driver/load/loader.h"

#include "base/sink.h"
#include "search/search.h"

/* What decides how the model is compiled and the plan is made. Not in format 14. */
struct checkpoint_stage {
  uint64_t merging;      /* enum ts_merging */
  uint64_t is_automatic; /* 0, or which plan */
};

/* The first plan searches bit stores breadth-first. */
enum { CHECKPOINT_PLAN_LEVELS = 1, CHECKPOINT_PLAN = 2 };

struct checkpoint {
  struct checkpoint_stage stage;
  const char *write, *resume; /* paths, or NULL */
  uint32_t format;            /* of the file that is resumed */
  const char *distrusted;     /* the feature that makes a search of it start again, or NULL */
  bool is_resumed;            /* later searches of the command start afresh */
  bool has_job;               /* the file that is resumed has the part of put_job() */
  bool has_partitions;        /* and that says how many each search had, */
  uint32_t partitions;        /* as here of the search that goes on; 0: it is sequential */
  void (*put_job)(void *job, struct sink *); /* what the caller has done besides this search */
  void *job;
  double last;                 /* when the last file was written, or the command began */
  const char *options;         /* as a text */
  const struct options *typed; /* the command line */
  const struct options *asked; /* the same, completed from the file; NULL: nothing to compare */
  const struct ts_shape *shape;
  uint64_t headers;  /* headers_hash() of the model; in files with partitions */
  uint64_t *note[2]; /* numbers of the caller's, or NULL */
  struct sink *sink;
  uint64_t written, bytes;            /* files, each over the one before; of the last one */
  double seconds;                     /* that writing took */
  char failure[600];                  /* why the last one was not written; "": it was */
  struct ranks *ranks;                /* of --mpi, set before checkpoint_open(); or NULL */
  bool is_collective;                 /* all of them take part in the current search */
  struct checkpoint_set resumed, own; /* `own` is replaced by the next one that is written */
  struct checkpoint_path part;        /* that the sink has open */
};

/* Reads both options, and the head of the file to resume: loaded->places becomes what it was,
 * and loaded->o gets the settings of the file. Texts are in the arena. Returns what is wrong, a
 * sentence, or NULL. */
const char *checkpoint_open(struct checkpoint *, const struct options *, struct loaded *,
                            struct search_checkpoint_options *);
/* The sentence that the file was written with other options, followed by the detail. */
const char *checkpoint_mismatch(const struct checkpoint *, struct arena *, const char *detail);
/* Keeps the checkpoint of another search, which this one would replace, under a second name and
 * says so. Returns what is wrong, or NULL. */
const char *checkpoint_keep_old(const struct checkpoint *, struct arena *);
/* True while the search in the file that is resumed has not begun. */
static inline bool checkpoint_is_pending(const struct checkpoint *c) {
  return c->resume != NULL && !c->is_resumed;
}
/* True if the version that wrote the file could miss errors in such a search, which then has to
 * start again. checkpoint_begin() tells the user. */
bool checkpoint_distrusts(struct checkpoint *, const struct loaded *, const struct ts_shape *,
                          bool uses_por);
/* Before each search that may be saved: completes its options. If it is the one in the file and
 * can be trusted, the notes are read and checkpoint.resume is set. Returns why it cannot go on,
 * or NULL. */
const char *checkpoint_begin(struct checkpoint *, const struct loaded *,
                             const struct ts_shape *, struct search_options *);
void checkpoint_close(struct checkpoint *);

#endif
