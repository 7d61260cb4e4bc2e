/* checkpoint_set.h - the checkpoint of a command with --mpi: a part per rank, and a manifest.
 *
 * The manifest is the file that the user names. It is replaced last, and names the parts, which
 * lie beside it. Their names alternate between two slots, so the previous set stays whole until
 * then, and what a killed run left in the other slot is overwritten.
 */
#ifndef CAIRN_DRIVER_CHECKPOINT_SET_H
#define CAIRN_DRIVER_CHECKPOINT_SET_H

#include "base/sink.h"
#include "transport/ranks.h"

#include <limits.h>

struct checkpoint_set {
  uint64_t id;    /* random, and in each file of the set; 0: there is no set */
  uint64_t slot;  /* 0 or 1 */
  char stem[224]; /* of the names of the parts */
};

struct checkpoint_path {
  char at[PATH_MAX + 256];
};

/* The set that follows `last` in this manifest. */
struct checkpoint_set checkpoint_set_next(const struct checkpoint_set *last,
                                          const char *manifest);
struct checkpoint_path checkpoint_set_path(const struct checkpoint_set *, const char *manifest,
                                           uint32_t rank);
/* Writes or reads the beginning of a manifest. Without ranks it is refused. */
void checkpoint_set_pass_manifest(struct checkpoint_set *, const struct ranks *, struct sink *);
/* Writes or checks the beginning of a part. */
void checkpoint_set_pass_part(const struct checkpoint_set *, uint32_t rank, struct sink *);
/* Deletes the parts of all ranks. */
void checkpoint_set_remove(const struct checkpoint_set *, const char *manifest, uint32_t n);

#endif
