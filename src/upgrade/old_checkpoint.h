/* old_checkpoint.h - reads the header of a checkpoint of any format.
 *
 * A resumed search must meet the states that its file holds. So it keeps the switches of the
 * release that began it (ir/legacy.h), and passes them on in the files that it writes.
 */
#ifndef CAIRN_UPGRADE_OLD_CHECKPOINT_H
#define CAIRN_UPGRADE_OLD_CHECKPOINT_H

#include "upgrade/corrections.h"

#include "base/sink.h"
#include "lang/lang.h"

enum { CHECKPOINT_FORMAT = 30, CHECKPOINT_SET_FORMAT = 31 /* the same, under --mpi */ };

/* Settings that determine how the model is compiled and planned. */
struct checkpoint_stage {
  uint64_t merging;  /* enum ts_merging */
  uint64_t plan;     /* the version of the automatic plan; 0 without it */
  uint64_t c_memory; /* enum c_memory */
  uint64_t chosen;   /* enum buffers_chosen */
  uint64_t premises; /* enum premises_use */
  uint64_t group;    /* identifies the saved search's symmetry group; 0 if it has none */
  /* For old_checkpoint.c alone: */
  uint64_t is_basic, reduces_less, keeps_slots, lacks_symmetry, renames_all;
  uint64_t has_readings, revisions; /* revision 5, and a mask of the later ones */
};

/* Opens a file for reading. Returns its format, or 0 if the sink has refused it. */
uint32_t old_checkpoint_open(struct sink *, const char *path);
/* True if files of this format are the manifests and parts of --mpi. */
bool old_checkpoint_is_set(uint32_t format);
/* Reads the stage from a file of writer->format, completes the writer, and sets the switches.
 * `chosen` stays as it is if the file lacks it. */
void old_checkpoint_take_stage(struct sink *, struct checkpoint_writer *,
                               struct checkpoint_stage *, struct language_options *);
/* For a command that checks accept labels without naming them: leaves them out if the saved
 * search did. */
void old_checkpoint_restore_labels(const struct checkpoint_writer *, struct language_options *);

/* Notes the plan and the switches of the running check, for the files that it will write. */
void old_checkpoint_set_stage(struct checkpoint_stage *, const struct language_options *,
                              bool is_automatic);
void old_checkpoint_put_stage(struct checkpoint_stage *, struct sink *);

/* True if the resumed search follows rules that have been corrected for this model. Its proofs
 * then count only if a fresh check agrees. The model may be NULL. */
bool old_checkpoint_has_old_rules(const struct ir_model *, const struct ts_shape *);
/* Lets that fresh check know the claims by the same names. */
void old_checkpoint_keep_names(struct language_options *fresh,
                               const struct language_options *resumed);
/* Adds a warning if the model, which may be NULL, was read by such rules. */
void old_checkpoint_warn(const struct ir_model *, struct diag *);

/* The saved options (options/settings.h), in a form that today's parser accepts. */
const char *old_checkpoint_options(const char *text, struct arena *);

#endif
