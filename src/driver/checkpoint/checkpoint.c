/* checkpoint.c - the options --checkpoint FILE[,SECONDS] and --resume FILE. See checkpoint.h.
 *
 * The options that affect a search are stored as text; see settings.h.
 *
 * Functions that return a string return an error message, or NULL.
 */
#include "driver/checkpoint/checkpoint.h"

#include "driver/cluster/cluster.h"
#include "driver/load/buffers.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "base/source.h"
#include "base/staged.h"
#include "options/settings.h"
#include "report/format/outfile.h"
#include "search/reduce/reduce.h"
#include "ts/symmetry.h"

#include <assert.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DEFAULT_INTERVAL = 600 /* seconds */, MAX_TEXT = 1 << 24 };

/* ---- the checkpoint of another search ---- */

/* Gives the file the second name FILE.N, and warns that it holds `what`. False, with errno
 * set, on failure. A hard link leaves the file in place until it is replaced. */
static bool keep_checkpoint(const char *file, const char *what, FILE *messages) {
  struct stat info;
  char *path = staged_resolve(file), name[PATH_MAX + 16];
  bool kept = false;
  for (uint32_t i = 1; path != NULL && !kept; i++) {
    snprintf(name, sizeof name, "%s.%u", path, i);
    if (lstat(name, &info) == 0)
      kept = S_ISREG(info.st_mode) && source_same_file(path, name);
    else if (link(path, name) == 0 || (errno != EEXIST && rename(path, name) == 0))
      kept = true;
    else
      break;
  }
  const int why = errno;
  free(path);
  if (kept)
    fprintf(messages,
            "warning: %s holds the checkpoint of %s; it is kept as %s, which --resume can "
            "continue\n",
            file, what, name);
  errno = why;
  return kept;
}

void checkpoint_preserve(struct checkpoint *c, const char *what) {
  const bool is_own = c->written > 0 || (c->write != NULL && c->resume != NULL &&
                                         source_same_file(c->write, c->resume));
  if (is_own && keep_checkpoint(c->write, what, c->typed->messages))
    c->own.id = 0;
}

/* ---- the identity of a search ---- */

uint64_t checkpoint_group(const struct ts_shape *shape, const struct ts_group *group) {
  const bool keeps_ended = shape->symmetry != NULL && shape->symmetry->removals != NULL;
  return (group == NULL ? 0 : group->hash) +
         (keeps_ended ? 1 + shape->symmetry->keeps_from : 0);
}

/* Hashes all of the options' text, since a file stores at most MAX_TEXT bytes of it. */
static uint64_t text_hash(const char *text) {
  uint64_t hash = strlen(text);
  for (; *text != '\0'; text++) {
    hash ^= (uint8_t)*text;
    hash = bits_next_random(&hash);
  }
  return hash;
}

/* ---- the file ---- */

/* `extra` points to the maximal token counts of a Petri net. */
static void put_head(struct checkpoint *c, struct sink *sink) {
  size_t n = strnlen(c->options, MAX_TEXT);
  sink_section(sink, "checkpoint");
  sink_put_number(sink, c->shape->process_slots);
  c->stage.group = checkpoint_group(c->shape, c->shape->renamings);
  old_checkpoint_put_stage(&c->stage, sink);
  sink_put_number(sink, n);
  sink_put(sink, c->options, n);
  sink_put_number(sink, text_hash(c->options));
  c->put_job(c->context, sink);
  if (c->searched == NULL)
    return;
  sink_put_number(sink, c->shape->model_hash);
  sink_put_number(sink, c->headers.value);
  sink_put_number(sink, ts_stride(c->shape));
  sink_put_number(sink, c->shape->n_actions);
  for (uint32_t i = 0; i < 2; i++)
    if (c->extra[i] != NULL)
      sink_put_number(sink, *c->extra[i]);
}

const char *checkpoint_mismatch(const struct checkpoint *c, struct arena *arena,
                                const char *detail) {
  return arena_printf(arena, "%s was written with other options: %.200s%s (%s)", c->resume,
                      *c->options == '\0' ? "none" : c->options,
                      strlen(c->options) > 200 ? "..." : "", detail);
}

void checkpoint_instruct_loader(const struct checkpoint *c, struct loaded *l) {
  assert(c->resume != NULL);
  l->merging = (enum ts_merging)c->stage.merging;
  l->how.premises = (enum premises_use)c->stage.premises;
  l->how.is_tolerant = true;
  if (l->config.properties.implies_labels)
    old_checkpoint_restore_labels(&c->writer, &l->how);
}

void checkpoint_set_stage(struct checkpoint *c, const struct loaded *l, bool is_automatic) {
  c->stage.merging = l->merging;
  c->stage.c_memory = C_MEMORY_KEPT;
  c->stage.premises = l->how.premises;
  old_checkpoint_set_stage(&c->stage, &l->how, is_automatic);
}

/* Reads the part of the header that is needed before the model is loaded. If the saved options
 * differ from those typed, the saved ones are used, and c->merged is set so that the two can be
 * compared later. */
static const char *take_head(struct checkpoint *c, struct loaded *l) {
  struct sink *sink = c->sink;
  sink_section(sink, "checkpoint");
  l->process_slots = (uint32_t)sink_take_count(sink, UINT32_MAX);
  c->stage.chosen = BUFFERS_CHOSE_BOUND | BUFFERS_CHOSE_WHEN_FULL; /* unless the file says */
  old_checkpoint_take_stage(sink, &c->writer, &c->stage, &l->how);
  c->resumed_memory = c->stage.c_memory;
  const uint64_t n = sink_take_count(sink, MAX_TEXT);
  char *found = arena_alloc(l->arena, n + 1);
  sink_take(sink, found, n);
  found[n] = '\0';
  const uint64_t hash = sink_take_number(sink);
  if (!sink_is_ok(sink))
    return sink_why(sink);
  if (hash == text_hash(c->options))
    return NULL;
  c->options = found;
  if (hash != text_hash(found))
    return checkpoint_mismatch(c, l->arena,
                               "it holds only a part of them, so repeat them exactly");
  const char *text = old_checkpoint_options(found, l->arena);
  const struct options *saved = settings_merge(c->typed, text, true, l->arena);
  c->merged = settings_merge(c->typed, text, false, l->arena);
  const char *problem = saved->problem[0] != '\0' ? saved->problem : c->merged->problem;
  if (*problem != '\0')
    return checkpoint_mismatch(c, l->arena, problem);
  c->options = settings_text(saved, l->arena);
  l->o = saved;
  loaded_read_options(l, saved);
  return NULL;
}

/* Reports a write failure only when it begins, changes or ends (`why` is ""). */
static void report_failure(struct checkpoint *c, const char *why) {
  FILE *out = c->typed->messages;
  if (strcmp(c->failure, why) == 0)
    return;
  snprintf(c->failure, sizeof c->failure, "%s", why);
  if (*why == '\0')
    fprintf(out, "note: the checkpoint %s is being written again\n", c->write);
  else
    fprintf(out, "warning: a checkpoint was not written: %s\n", why);
  fflush(out);
}

static bool write_whole(struct checkpoint *c, struct search *search) {
  if (sink_create(c->sink, c->write, CHECKPOINT_FORMAT)) {
    put_head(c, c->sink);
    if (search != NULL)
      search_save(search, c->sink);
  }
  const bool fine = sink_commit(c->sink);
  if (fine) {
    c->bytes = sink_bytes(c->sink);
    checkpoint_set_remove(&c->own, c->write); /* that it was resumed from */
    c->own.id = 0;
  }
  report_failure(c, sink_why(c->sink));
  return fine;
}

/* Writes the parts of this rank. Returns the total size of all parts. `members` are the ranks
 * of the search, or NULL if rank 0 makes it alone. */
static uint64_t write_parts(struct checkpoint *c, const struct checkpoint_set *set,
                            struct search *search, struct ranks *members,
                            struct cluster_failure *failure) {
  uint64_t own = 0, all = 0;
  for (uint32_t i = 0; i < set->n_parts && failure->status == 0; i++) {
    if (!search_has_partition(search, i))
      continue;
    c->part = checkpoint_set_path(set, c->write, i);
    if (sink_create(c->sink, c->part.at, CHECKPOINT_SET_FORMAT)) {
      checkpoint_set_serialize_part(set, i, c->sink);
      search_save_partition(search, i, c->sink);
    }
    if (!sink_commit(c->sink))
      cluster_fail(failure, EXIT_INCONCLUSIVE, sink_why(c->sink));
    own += sink_bytes(c->sink);
  }
  if (members == NULL || !cluster_agree(members, failure))
    return own;
  for (uint32_t i = 0; i < members->n; i++) {
    uint64_t bytes = own;
    ranks_broadcast(members, i, &bytes, sizeof bytes);
    all += bytes;
  }
  return all;
}

/* No other rank gets past the next broadcast before rank 0 has removed the parts that are now
 * unused. */
static bool write_set(struct checkpoint *c, struct search *search) {
  const struct search_parallel_options *parallel = &search_options_of(search)->parallel;
  struct cluster_failure failure = {0};
  struct checkpoint_set set = checkpoint_set_next(&c->own, c->write);
  set.n_parts = parallel->partitions > 0 ? parallel->partitions : 1;
  if (parallel->ranks != NULL)
    ranks_broadcast(parallel->ranks, 0, &set, sizeof set);
  const uint64_t bytes = write_parts(c, &set, search, parallel->ranks, &failure);
  if (c->ranks->me > 0)
    return failure.status == 0;
  if (failure.status == 0 && sink_create(c->sink, c->write, CHECKPOINT_SET_FORMAT)) {
    checkpoint_set_serialize_manifest(&set, c->sink);
    put_head(c, c->sink);
  }
  if (failure.status == 0 && !sink_commit(c->sink))
    cluster_fail(&failure, EXIT_INCONCLUSIVE, sink_why(c->sink));
  const bool fine = failure.status == 0;
  checkpoint_set_remove(fine ? &c->own : &set, c->write);
  if (fine) {
    c->own = set;
    c->bytes = bytes + sink_bytes(c->sink);
  }
  report_failure(c, failure.why);
  return fine;
}

/* Called between two expansions when a checkpoint is due. A failed write does not end the
 * search. */
static bool write_file(void *context, struct search *search) {
  struct checkpoint *c = context;
  double began = clock_now();
  if (search != NULL)
    c->stage.c_memory =
        c_memory_update((enum c_memory)c->stage.c_memory, c->searched, c->typed->messages);
  if (c->has_exhausted)
    checkpoint_preserve(c, "a search that ran out of memory");
  c->has_exhausted = false;
  if (c->ranks == NULL ? write_whole(c, search) : write_set(c, search)) {
    c->written++;
    c->has_current = true;
  }
  c->last = clock_now();
  c->seconds += c->last - began;
  return true;
}

void checkpoint_write_job(struct checkpoint *c, const struct ts_shape *shape) {
  assert(c->write != NULL && c->ranks == NULL && !checkpoint_is_pending(c));
  c->shape = shape;
  c->searched = NULL;
  write_file(c, NULL);
}

const char *checkpoint_keep_old(const struct checkpoint *c, struct arena *arena) {
  struct stat info;
  if (c->write == NULL || stat(c->write, &info) != 0 || info.st_size == 0 ||
      outfile_holds_other(c->write, &outfile_checkpoint) ||
      (c->resume != NULL && source_same_file(c->write, c->resume)) ||
      keep_checkpoint(c->write, "an earlier search", c->typed->messages))
    return NULL;
  return arena_printf(arena,
                      "%s holds a checkpoint that cannot be kept under another name (%s): "
                      "add --resume to continue from it, or name another file",
                      c->write, strerror(errno));
}

/* ---- the options ---- */

/* Splits ",SECONDS" off the file name. */
static const char *cut_seconds(char *text, double *seconds) {
  char *comma = strrchr(text, ','), *end = NULL;
  double found = comma == NULL ? 0 : strtod(comma + 1, &end);
  if (comma == NULL || end == comma + 1 || *end != '\0')
    return NULL; /* any comma is part of the name */
  *comma = '\0';
  *seconds = found;
  return found > 0 && found <= 1e9 ? NULL
                                   : "--checkpoint takes a number of seconds from 0.000001 to "
                                     "1000000000 after the comma";
}

static const char *open_write(struct checkpoint *c, const char *given, struct arena *arena,
                              struct search_checkpoint_options *options) {
  char *text = arena_text(arena, given, strlen(given));
  if (text == NULL)
    return "too little memory for --checkpoint";
  options->seconds = DEFAULT_INTERVAL;
  const char *why = cut_seconds(text, &options->seconds);
  if (why != NULL || *text == '\0')
    return why != NULL ? why : "--checkpoint needs the name of a file";
  c->write = text;
  options->write = write_file;
  options->context = c;
  /* Detect an unwritable file now, not after hours of searching. */
  bool fine = sink_create(c->sink, c->write, CHECKPOINT_FORMAT);
  sink_drop(c->sink);
  return fine ? NULL : sink_why(c->sink);
}

/* The resumed set is deleted after the next checkpoint, unless checkpoint_keep_old() has given
 * its manifest a second name. */
static void take_manifest(struct checkpoint *c) {
  struct stat info;
  checkpoint_set_serialize_manifest(&c->resumed, c->sink);
  if (c->write != NULL && source_same_file(c->write, c->resume) && stat(c->write, &info) == 0 &&
      info.st_nlink == 1)
    c->own = c->resumed;
}

const char *checkpoint_open(struct checkpoint *c, const struct options *o, struct loaded *l,
                            struct search_checkpoint_options *options) {
  const char *write = l->config.output.checkpoint, *why = NULL;
  c->resume = l->config.output.resume;
  if (write == NULL && c->resume == NULL)
    return NULL;
  c->typed = o;
  c->is_quiet = l->config.output.is_quiet;
  c->last = clock_now();
  c->options = settings_text(o, l->arena);
  c->sink = sink_open(l->budget);
  if (c->sink == NULL)
    return "too little memory for --checkpoint";
  if (write != NULL)
    why = open_write(c, write, l->arena, options);
  if (why != NULL || c->resume == NULL)
    return why;
  c->writer.format = old_checkpoint_open(c->sink, c->resume);
  if (old_checkpoint_is_set(c->writer.format))
    take_manifest(c);
  why = sink_is_ok(c->sink) ? take_head(c, l) : sink_why(c->sink);
  c->identity = sink_checksum(c->sink);
  return why;
}

/* This and take_layout() read the end of what put_head() wrote. */
static void take_model(struct checkpoint *c, const struct ts_shape *shape) {
  sink_expect(c->sink, shape->model_hash, "was written for another model");
  if (c->writer.has_partitions)
    sink_expect(c->sink, c->headers.value, "was written for a model with other headers");
}

static void take_layout(struct checkpoint *c, const struct ts_shape *shape) {
  sink_expect(c->sink, ts_stride(shape), "was written for another layout of the model");
  sink_expect(c->sink, shape->n_actions, "was written for another layout of the model");
  for (uint32_t i = 0; i < 2; i++)
    if (c->extra[i] != NULL)
      *c->extra[i] = sink_take_number(c->sink);
}

static void read_part(void *checkpoint, uint32_t part) {
  struct checkpoint *c = checkpoint;
  c->part = checkpoint_set_path(&c->resumed, c->resume, part);
  if (old_checkpoint_open(c->sink, c->part.at) != 0)
    checkpoint_set_serialize_part(&c->resumed, part, c->sink);
}

/* Switches from the manifest to the parts. Only rank 0 reads the manifest to its end. */
static void turn_to_parts(struct checkpoint *c, bool has_read_all,
                          struct search_options *search) {
  if (has_read_all && !sink_commit(c->sink))
    return;
  search->checkpoint.context = c;
  if (search->parallel.partitions > 0)
    search->checkpoint.read_partition = read_part;
  else
    read_part(c, 0);
}

/* ---- searches that an earlier version may have got wrong ---- */

static struct saved_search saved_search_of(const struct checkpoint *c, const struct loaded *l) {
  return (struct saved_search){.writer = &c->writer,
                               .model = l->model,
                               .shape = l->ts->shape,
                               .names_reductions = l->config.methods.reductions.is_given,
                               .has_indirect_header = c->headers.has_indirect};
}

bool checkpoint_distrusts(struct checkpoint *c, const struct loaded *l,
                          const struct ts_shape *shape, bool uses_por) {
  struct saved_search saved = saved_search_of(c, l);
  saved.has_claim = shape->product_of != NULL;
  saved.uses_por = uses_por;
  const char *feature = corrections_of_search(&saved);
  if (c->distrusted == NULL)
    c->distrusted = feature;
  return feature != NULL;
}

static void report_distrust(const struct checkpoint *c) {
  if (c->distrusted != NULL && !c->is_quiet)
    fprintf(c->typed->messages,
            "note: the version that wrote %s could miss errors under %s; the affected searches "
            "start again\n",
            c->resume, c->distrusted);
}

/* A file without a job has only the hash of the product with a claim, which is not built yet.
 */
bool checkpoint_drop_outdated(struct checkpoint *c, const struct loaded *l) {
  const bool is_lost = c_memory_is_lost((enum c_memory)c->resumed_memory, l->ts);
  const struct saved_search saved = saved_search_of(c, l);
  const char *feature = corrections_of_model(&saved);
  if (feature == NULL && !is_lost)
    return false;
  if (c->writer.has_job) {
    sink_section(c->sink, "job");
    sink_expect(c->sink, loaded_hash(l), "was written for another model");
  }
  sink_drop(c->sink);
  c->is_resumed = true;
  c->distrusted = sink_is_ok(c->sink) ? feature : NULL;
  report_distrust(c);
  if (sink_is_ok(c->sink) && is_lost && !c->is_quiet)
    c_memory_explain_restart(c->typed->messages);
  return true;
}

/* True if this version would choose other representatives than the saved search has stored. It
 * could not rebuild their paths, so the search starts again. */
static bool has_other_group(const struct checkpoint *c, const struct ts_shape *shape) {
  const bool differs =
      sink_is_ok(c->sink) && c->stage.group != checkpoint_group(shape, shape->renamings);
  if (differs && !c->is_quiet)
    fprintf(
        c->typed->messages,
        "note: the version that wrote %s reduced this model by other symmetries; the search "
        "starts again\n",
        c->resume);
  return differs;
}

/* ---- beginning a search ---- */

const char *checkpoint_begin(struct checkpoint *c, const struct loaded *l,
                             const struct ts_shape *shape, struct search_options *search) {
  struct search_checkpoint_options *options = &search->checkpoint;
  c->has_current = false;
  c->shape = shape;
  c->searched = l->ts;
  if (c->write != NULL)
    c_memory_watch(l->ts);
  options->elapsed = clock_now() - c->last;
  if (!checkpoint_is_pending(c))
    return NULL;
  const struct reduction_kind *kind = search->reduce.kind;
  const bool uses_por = kind != NULL && (kind->traits & REDUCTION_CHOOSES);
  const bool reads_head = c->ranks == NULL || c->ranks->me == 0;
  c->is_resumed = true;
  if (reads_head)
    take_model(c, shape);
  if (checkpoint_distrusts(c, l, shape, uses_por) || has_other_group(c, shape)) {
    sink_drop(c->sink);
  } else {
    options->resume = c->sink;
    if (reads_head)
      take_layout(c, shape);
    if (c->resumed.id != 0)
      turn_to_parts(c, reads_head, search);
    c->has_current = c->write != NULL && source_same_file(c->write, c->resume);
  }
  if (!sink_is_ok(c->sink))
    return sink_why(c->sink);
  report_distrust(c);
  return NULL;
}

void checkpoint_skip_search(struct checkpoint *c, bool has_search) {
  c->is_resumed = true;
  if (has_search)
    sink_skip_rest(c->sink);
  else
    (void)sink_commit(c->sink); /* all that is used has been read and verified */
  if (has_search && sink_is_ok(c->sink))
    checkpoint_preserve(c, "an explicit search");
  report_distrust(c);
}

void checkpoint_close(struct checkpoint *c) {
  sink_close(c->sink);
  c->sink = NULL;
}
