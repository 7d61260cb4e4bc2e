/* checkpoint_set.c - the names and headers of the files of a checkpoint under --mpi. See
 * checkpoint_set.h. */
#include "driver/checkpoint/checkpoint_set.h"

#include "base/bits.h"
#include "base/record.h"
#include "base/source.h"
#include "base/staged.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum kind { MANIFEST, PART };

#define FIELD(...) RECORD_FIELD(struct checkpoint_set, __VA_ARGS__)
static const struct record_field set_fields[] = {
    FIELD("id", id, 0),
    FIELD("slot", slot, 8),
    FIELD("stem", stem, 16),
};
#undef FIELD

/* The id is made odd because 0 means that there is no set. */
struct checkpoint_set checkpoint_set_next(const struct checkpoint_set *last,
                                          const char *manifest) {
  struct checkpoint_set set = *last;
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  uint64_t seed = last->id ^ (uint64_t)getpid() << 40 ^
                  ((uint64_t)now.tv_sec * 1000000000 + (uint64_t)now.tv_nsec);
  set.id = bits_next_random(&seed) | 1;
  set.slot ^= 1;
  if (last->id == 0)
    snprintf(set.stem, sizeof set.stem, "%.200s.%08x", source_base_name(manifest),
             (unsigned)(set.id >> 32));
  return set;
}

/* The stem, a letter for the slot, and ".rankN", beside the manifest. */
struct checkpoint_path checkpoint_set_path(const struct checkpoint_set *set,
                                           const char *manifest, uint32_t part) {
  struct checkpoint_path path;
  char *resolved = staged_resolve(manifest);
  const char *file = resolved != NULL ? resolved : manifest;
  snprintf(path.at, sizeof path.at, "%.*s%s%c.rank%u", (int)(source_base_name(file) - file),
           file, set->stem, set->slot ? 'a' : 'b', part);
  free(resolved);
  return path;
}

void checkpoint_set_serialize_manifest(struct checkpoint_set *set, struct sink *sink) {
  sink_section(sink, "ranks");
  sink_expect(sink, MANIFEST,
              "is the part of one rank: resume from the file that --checkpoint named");
  sink_pass_count(sink, &set->n_parts, UINT32_MAX);
  record_serialize(RECORD(set_fields, 240), set, sink);
  if (memchr(set->stem, '\0', sizeof set->stem) == NULL || strchr(set->stem, '/') != NULL ||
      set->slot > 1)
    sink_refuse(sink, "is damaged");
}

void checkpoint_set_serialize_part(const struct checkpoint_set *set, uint32_t part,
                                   struct sink *sink) {
  static const char other[] = "belongs to another checkpoint";
  sink_section(sink, "ranks");
  sink_expect(sink, PART, other);
  sink_expect(sink, set->id, other);
  sink_expect(sink, part, "is another part of the checkpoint");
}

void checkpoint_set_remove(const struct checkpoint_set *set, const char *manifest) {
  for (uint32_t part = 0; part < set->n_parts && set->id != 0; part++) {
    const struct checkpoint_path path = checkpoint_set_path(set, manifest, part);
    unlink(path.at);
  }
}
