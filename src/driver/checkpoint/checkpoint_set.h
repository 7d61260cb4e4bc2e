/* checkpoint_set.h - a checkpoint under --mpi: one part file per partition, and a manifest.
 *
 * The manifest is the file that the user names. It names the parts, which are in the same
 * directory, and is replaced last. Part names alternate between two slots, so the previous set
 * stays intact until then, and files that a killed run left in the other slot are overwritten.
 */
#ifndef CAIRN_DRIVER_CHECKPOINT_CHECKPOINT_SET_H
#define CAIRN_DRIVER_CHECKPOINT_CHECKPOINT_SET_H

#include "base/sink.h"

#include <limits.h>

struct checkpoint_set {
  uint64_t id;    /* random, stored in each file of the set; 0: there is no set */
  uint64_t slot;  /* 0 or 1 */
  char stem[224]; /* common prefix of the parts' file names */
  uint64_t n_parts;
};

struct checkpoint_path {
  char at[PATH_MAX + 256];
};

/* The set that replaces `last` under this manifest. */
struct checkpoint_set checkpoint_set_next(const struct checkpoint_set *last,
                                          const char *manifest);
struct checkpoint_path checkpoint_set_path(const struct checkpoint_set *, const char *manifest,
                                           uint32_t part);
/* Writes or reads the header of a manifest. */
void checkpoint_set_serialize_manifest(struct checkpoint_set *, struct sink *);
/* Writes or checks the header of a part, which ties it to its place in its set. */
void checkpoint_set_serialize_part(const struct checkpoint_set *, uint32_t part, struct sink *);
/* Deletes the parts. */
void checkpoint_set_remove(const struct checkpoint_set *, const char *manifest);

#endif
