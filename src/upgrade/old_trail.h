/* old_trail.h - reads a trail of any format, and finds out how its writer saw the model.
 *
 * A trail names actions and faults by number, so it replays only if the model is built as it
 * was then. The file tells some of the switches for that (ir/legacy.h). The others are tried in
 * turn.
 */
#ifndef CAIRN_UPGRADE_OLD_TRAIL_H
#define CAIRN_UPGRADE_OLD_TRAIL_H

#include "lang/lang.h"
#include "report/trail/trailfile.h"

/* Like trailfile_read(), for all formats. */
bool old_trail_read(struct arena *, struct diag *, const struct source *, struct trailfile *);
/* Sets the switches that the file itself tells. */
void old_trail_set_switches(const struct trailfile *, struct language_options *);
/* The process slots to compile the model with. */
uint32_t old_trail_slots(const struct trailfile *);

/* A trail adds this to the model's hash, to show the revisions that have changed the model.
 * That may be NULL. */
uint64_t old_trail_hash_offset(const struct ir_model *);

enum old_trail_fit {
  OLD_TRAIL_EDITED, /* or a revision without a switch has changed its meaning */
  OLD_TRAIL_SAME,
  OLD_TRAIL_UNREVISED /* the same text, which must be parsed again with the changed switches */
};

/* Compares the hash of a parsed model with the trail's. */
enum old_trail_fit old_trail_fit(const struct trailfile *, const struct language *,
                                 const struct source *, const struct ir_model *,
                                 struct language_options *);
/* For a hash that differs. If the line ends of the model's files were normalised, which early
 * releases did not do, turns that off and returns true. The caller reads the files again. */
bool old_trail_keep_bytes(struct arena *, const struct source *, struct language_options *);
/* For a trail that does not replay: turns on one more switch that could change this model's
 * events. The caller compiles it again. False if none is left, or the model is NULL. */
bool old_trail_loosen(const struct trailfile *, const struct ir_model *,
                      struct language_options *);

/* The end of a replay, which has met another fault than the trail records. */
struct old_trail_end {
  const struct ir_model *model;        /* NULL for a net or a model in C */
  const struct ts_shape *base, *shape; /* without and with the claim */
  const struct ts_edge *edge;          /* that of the last event */
  bool may_be_same; /* the model is unchanged, and no recorded cause differs */
};

/* True if the writer may have given that fault the recorded number. */
bool old_trail_has_renumbered(const struct trailfile *, const struct old_trail_end *);

/* Advice to append to a refusal; NULL if there is none. The first is for a trail that records
 * no options and has another hash, and the second for one with the same hash. */
const char *old_trail_lacks_options(const struct trailfile *);
const char *old_trail_may_misread(const struct trailfile *);
/* Adds a note if the trail at `path` was replayed under rules that have been corrected. */
void old_trail_note(const struct language_options *, const char *path, struct diag *);

#endif
