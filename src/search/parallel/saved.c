/* saved.c - the team in a checkpoint.
 *
 * The saved partitions stay what they are, and are dealt out anew to the threads or ranks that
 * resume them. Either one file holds the coordinator's part and all partitions, or each
 * partition has a file that begins with a copy of that part.
 */
#include "search/parallel/team.h"
#include "search/save.h"

#include "base/array.h"
#include "base/clock.h"
#include "base/record.h"
#include "store/arrays/save.h"

#define FIELD(...) RECORD_FIELD(struct team_progress, __VA_ARGS__)
static const struct record_field progress_fields[] = {
    FIELD("room", box_bytes, 0),           FIELD("window", window, 8),
    FIELD("levels", levels, 16),           FIELD("look", next_cycle_check, 24),
    FIELD("peak_stored", peak_stored, 32), FIELD("peak_open", peak_open, 40),
    FIELD("peak_nodes", peak_nodes, 48),
};
#undef FIELD

/* Saves or loads the coordinator's part. The rows in transit keep the form that they have. */
static bool serialize_whole(struct team *t, struct sink *sink) {
  struct search *s = &t->whole;
  double seconds = s->before + (clock_now() - s->began);
  uint64_t is_packed = t->is_packed;
  void *ends = t->level_end;
  sink_section(sink, "team");
  sink_expect(sink, t->transport.n, "was written for another number of partitions");
  sink_pass_count(sink, &is_packed, 1);
  t->is_packed = is_packed != 0;
  record_serialize(RECORD(progress_fields, 56), &t->at, sink);
  search_parallel_serialize(&t->at.stats, sink);
  sink_pass(sink, &seconds, sizeof seconds);
  s->before = sink_is_reading(sink) ? seconds : s->before;
  search_serialize_migrations(s->result, sink);
  if (t->mask != NULL)
    sink_pass(sink, t->mask, ts_stride(s->shape));
  const bool fine = array_serialize(sink, s->budget, BUDGET_OPEN, &ends, &t->ends_capacity,
                                    &t->n_ends, sizeof *t->level_end);
  t->level_end = ends;
  return fine;
}

/* ---- saving; `whole` is the first member of its team ---- */

static void save(struct search *whole, uint32_t partition, struct sink *sink) {
  struct team *t = (struct team *)(void *)whole;
  serialize_whole(t, sink);
  for (uint32_t i = 0; i < t->transport.n_local; i++)
    if (partition == TS_NONE || partition == t->transport.first + i)
      partition_save(t->partition[i], sink);
}

static bool has_partition(const struct search *whole, uint32_t partition) {
  return transport_is_local(&((const struct team *)(const void *)whole)->transport, partition);
}

const struct search_saving team_saving = {save, has_partition};

/* ---- loading ---- */

static bool load_whole_with(struct team *t, uint32_t partition) {
  const struct search_checkpoint_options *checkpoint = &t->whole.options->checkpoint;
  array_free(t->whole.budget, BUDGET_OPEN, t->level_end,
             t->ends_capacity * sizeof *t->level_end);
  t->level_end = NULL;
  t->n_ends = 0;
  t->ends_capacity = 0;
  checkpoint->read_partition(checkpoint->context, partition);
  return serialize_whole(t, checkpoint->resume);
}

/* Collective, for a single file: returns the position up to which this rank has read it, or 0
 * if that has failed. */
static uint64_t position_in(const struct team *t, uint32_t rank, bool fine) {
  uint64_t position = fine ? sink_position(t->whole.options->checkpoint.resume) : 0;
  ranks_broadcast(t->transport.ranks, rank, &position, sizeof position);
  return position;
}

/* Only rank 0 has read what comes before the team in a single file. */
bool team_load_whole(struct team *t) {
  const struct search_checkpoint_options *checkpoint = &t->whole.options->checkpoint;
  if (checkpoint->read_partition != NULL)
    return load_whole_with(t, t->transport.first);
  if (t->transport.ranks != NULL)
    sink_skip_to(checkpoint->resume, position_in(t, 0, true));
  return serialize_whole(t, checkpoint->resume);
}

static bool load_local(struct team *t) {
  const struct search_checkpoint_options *checkpoint = &t->whole.options->checkpoint;
  const bool has_own_files = checkpoint->read_partition != NULL;
  for (uint32_t i = 0; i < t->transport.n_local; i++) {
    const uint32_t number = t->transport.first + i;
    if (partition_is_too_late(t, i) ||
        (has_own_files && i > 0 && !load_whole_with(t, number)) ||
        !partition_create(t, number) || !partition_open(t->partition[i]))
      return false;
    const bool ends_file = has_own_files || number + 1 == t->transport.n;
    if (ends_file && !sink_commit(checkpoint->resume))
      return false;
  }
  return true;
}

/* A partition's size is known only once it has been read, so the ranks take turns. One whose
 * predecessor has failed has nothing to add to that failure. */
static bool load_in_turns(struct team *t, bool is_ready) {
  const struct ranks *ranks = t->transport.ranks;
  struct sink *sink = t->whole.options->checkpoint.resume;
  uint64_t position = position_in(t, 0, is_ready);
  bool fine = is_ready;
  for (uint32_t rank = 0; rank < ranks->n && position > 0; rank++) {
    if (rank == ranks->me && fine) {
      sink_skip_to(sink, position);
      fine = load_local(t);
    }
    position = position_in(t, rank, fine);
  }
  return fine;
}

bool team_load_partitions(struct team *t, bool is_ready) {
  const bool shares_file =
      t->transport.ranks != NULL && t->whole.options->checkpoint.read_partition == NULL;
  const bool fine = shares_file ? load_in_turns(t, is_ready) : is_ready && load_local(t);
  t->worker.clock.saved_states = t->at.peak_stored;
  return fine;
}
