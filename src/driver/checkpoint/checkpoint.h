/* checkpoint.h - writes the file of --checkpoint, and checks that the file of --resume belongs
 * to the current search.
 *
 * A file has a header, followed by the output of search_save(). The header identifies what must
 * not change on resumption: the model, its state layout and the options that affect the search.
 * It also holds the caller's own data. If no explicit search is running, the file ends there.
 */
#ifndef CAIRN_DRIVER_CHECKPOINT_CHECKPOINT_H
#define CAIRN_DRIVER_CHECKPOINT_CHECKPOINT_H

#include "driver/checkpoint/c_memory.h"
#include "driver/checkpoint/checkpoint_set.h"
#include "driver/load/headers.h"
#include "driver/load/loader.h"

#include "base/sink.h"
#include "search/search.h"
#include "upgrade/old_checkpoint.h"

struct checkpoint {
  struct checkpoint_stage stage;
  struct checkpoint_writer writer; /* of the resumed file */
  const char *write, *resume;      /* paths, or NULL */
  const char *distrusted;  /* the feature that forces a saved search to restart, or NULL */
  bool is_resumed;         /* later searches of the command start afresh */
  uint64_t resumed_memory; /* stage.c_memory of the resumed file */
  uint32_t partitions;     /* 0: the resumed search is sequential */
  void (*put_job)(void *context, struct sink *); /* saves the caller's other progress */
  void *context;
  double last;                 /* when the last file was written, or the command began */
  const char *options;         /* the options that affect the search, as text */
  const struct options *typed; /* the command line */
  bool is_quiet;
  const struct options *merged; /* `typed`, completed from the file; NULL: nothing to compare */
  const struct ts_shape *shape;
  const struct ts *searched;   /* the model of the current search, without its claim; or NULL */
  struct headers_hash headers; /* its value is in files with partitions */
  uint64_t *extra[2];          /* the caller's numbers to save and restore, or NULL */
  struct sink *sink;
  uint64_t written, bytes; /* number of checkpoints; size of the last one */
  double seconds;          /* total time spent writing */
  char failure[600];       /* why the last write failed, or "" */
  struct ranks *ranks;     /* set before checkpoint_open(); NULL without --mpi */
  uint64_t identity;       /* tells the resumed file from others */
  bool has_current;        /* `write` holds the current search */
  bool has_exhausted;      /* `write` holds a search that has since run out of memory */
  bool is_divided;         /* the exhausted search has partitions, for more hosts */
  struct checkpoint_set resumed, own; /* `own` is replaced by the next set written */
  struct checkpoint_path part;        /* the file that the sink has open */
};

/* Reads --checkpoint, --resume and the header of the file to resume, from which it restores
 * the process slots and the options. Returns an error message, or NULL. Strings are
 * allocated in the model's arena. */
const char *checkpoint_open(struct checkpoint *, const struct options *, struct loaded *,
                            struct search_checkpoint_options *);
/* Lets the model be read as for the resumed search, with its statement merging, its use of
 * premises and its properties, so that it has the same states. Call after methods_read(). */
void checkpoint_instruct_loader(const struct checkpoint *, struct loaded *);
/* Notes how the model was compiled and planned, for the files that will be written. */
void checkpoint_set_stage(struct checkpoint *, const struct loaded *, bool is_automatic);
/* Formats the message that the file was written with other options, followed by the detail. */
const char *checkpoint_mismatch(const struct checkpoint *, struct arena *, const char *detail);
/* If this search would overwrite the checkpoint of another, gives that file a second name and
 * warns. Returns an error message, or NULL. */
const char *checkpoint_keep_old(const struct checkpoint *, struct arena *);
/* Likewise if the next write would replace a file that this job has written or resumed, which
 * holds `what`. */
void checkpoint_preserve(struct checkpoint *, const char *what);
/* The current search has run out of memory. Its checkpoint will not be overwritten, but get a
 * second name. */
static inline void checkpoint_note_exhausted(struct checkpoint *c,
                                             const struct search_options *search) {
  if (!c->has_current)
    return;
  c->has_exhausted = true;
  c->is_divided = search->parallel.partitions > 0;
}
/* True until the search in the resumed file has begun. */
static inline bool checkpoint_is_pending(const struct checkpoint *c) {
  return c->resume != NULL && !c->is_resumed;
}
/* True if the version that wrote the file could miss errors in such a search, which must then
 * restart. checkpoint_begin() prints a note about it. */
bool checkpoint_distrusts(struct checkpoint *, const struct loaded *, const struct ts_shape *,
                          bool uses_por);
/* True, after a note, if that version read the model differently or overlooked a header, or if
 * the states depend on memory of embedded C, so that nothing in the file applies. The file is
 * then closed, and the sink fails if it was written for another model. */
bool checkpoint_drop_outdated(struct checkpoint *, const struct loaded *);
/* Completes the options of a search that may be saved. If it is the search in the resumed file
 * and can be trusted, restores `extra` and sets checkpoint.resume in the options. Returns why
 * it cannot be resumed, or NULL. */
const char *checkpoint_begin(struct checkpoint *, const struct loaded *,
                             const struct ts_shape *, struct search_options *);
/* Writes a file without a search. Not for ranks. */
void checkpoint_write_job(struct checkpoint *, const struct ts_shape *);
/* Closes the resumed file after the caller's data. One that has a search will not be
 * overwritten, but gets a second name. The sink may fail. */
void checkpoint_skip_search(struct checkpoint *, bool has_search);
void checkpoint_close(struct checkpoint *);
/* Identifies the group of a search, which may be NULL, and whether ended processes stay in its
 * model for the sake of one. */
uint64_t checkpoint_group(const struct ts_shape *, const struct ts_group *);

#endif
