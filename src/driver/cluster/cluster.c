/* cluster.c - commands and agreement between ranks, built on their collective merge operation.
 * See cluster.h. */
#include "driver/cluster/cluster.h"

#include "options/settings.h"

#include "base/source.h"
#include "base/system/system.h"

#include <string.h>
#include <xxhash.h>

void cluster_broadcast(struct ranks *ranks, struct cluster_command *command) {
  ranks_broadcast(ranks, 0, command, sizeof *command);
}

void cluster_send(struct ranks *ranks, enum cluster_verb verb) {
  cluster_broadcast(ranks, &(struct cluster_command){.verb = verb});
}

void cluster_fail(struct cluster_failure *failure, uint32_t status, const char *why) {
  failure->status = status;
  snprintf(failure->why, sizeof failure->why, "%s", why);
}

bool cluster_agree(struct ranks *ranks, struct cluster_failure *failure) {
  uint8_t has_any = failure->status != 0;
  ranks->merge(ranks, &has_any, sizeof has_any);
  if (!has_any)
    return true;
  const uint32_t rank =
      (uint32_t)ranks_least(ranks, failure->status != 0 ? ranks->me : ranks->n);
  const struct ranks_member *failed = &ranks->member[rank];
  struct cluster_failure first = *failure;
  ranks_broadcast(ranks, rank, &first, sizeof first);
  *failure = first;
  if (failed->number > 0)
    snprintf(failure->why, sizeof failure->why, "rank %u: %.500s (host %s)", failed->number,
             first.why, failed->host_name);
  return false;
}

uint64_t cluster_build(void) {
  uint64_t hash = XXH3_64bits(CAIRN_VERSION, sizeof CAIRN_VERSION);
  char block[1 << 14], path[PATH_MAX];
  FILE *file = system_own_path(path) ? fopen(path, "rbe") : NULL;
  if (file == NULL)
    return hash;
  for (size_t n = sizeof block; n == sizeof block;) {
    n = fread(block, 1, sizeof block, file);
    hash = XXH3_64bits_withSeed(block, n, hash);
  }
  fclose(file);
  return hash;
}

/* The options for time, memory, the compiler and output may differ between ranks. */
static uint64_t hash_options(const struct loaded *l) {
  const struct config *config = &l->config;
  const char *file = config->output.checkpoint;
  const uint64_t more[] = {config->limits.states, config->limits.visits,
                           file == NULL ? 0 : XXH3_64bits(file, strlen(file)),
                           config->output.resume != NULL};
  const char *text = settings_text(l->o, l->arena);
  return XXH3_64bits_withSeed(text, strlen(text), XXH3_64bits(more, sizeof more));
}

/* The arena's sources include the files of claims and queries. */
static uint64_t hash_model(const struct loaded *l, uint64_t headers) {
  const struct ts_shape *shape = l->ts->shape;
  const uint64_t facts[] = {shape->model_hash, ts_stride(shape), shape->n_actions, headers};
  uint64_t hash = XXH3_64bits(facts, sizeof facts);
  for (const struct source *s = *arena_sources(l->arena); s != NULL; s = s->earlier)
    hash = XXH3_64bits_withSeed(s->text, s->length, hash);
  return hash;
}

struct cluster_identity cluster_identify(const struct loaded *l, uint64_t headers,
                                         uint64_t set) {
  return (struct cluster_identity){cluster_build(), hash_options(l), hash_model(l, headers),
                                   set};
}

const char *cluster_difference(const struct cluster_identity *a,
                               const struct cluster_identity *b) {
  return a->build != b->build             ? "its build of Cairn differs from that of rank 0"
         : a->options != b->options       ? "its options differ from those of rank 0"
         : a->model != b->model           ? "its model differs from that of rank 0"
         : a->checkpoint != b->checkpoint ? "its checkpoint differs from that of rank 0"
                                          : NULL;
}
