/* saved.c - the runs of a store in a checkpoint. See runs.h.
 *
 * All blocks are copied, so a checkpoint needs no other file. They are verified on the way, so
 * a damaged one cannot replace a good checkpoint. The indexes and the filter are rebuilt.
 */
#include "store/runs/runs.h"

static void save_blocks(const struct run *run, struct sink *sink) {
  struct blocks *b = run->blocks;
  struct block_header h;
  for (uint64_t at = 0; at < run->stream.size && sink_is_ok(sink); at += block_bytes(&h)) {
    if (!block_read_header(b, run_place(run, at), &h) ||
        !block_read_stored(b, run_place(run, at), &h))
      return;
    sink_put(sink, b->stored, block_bytes(&h));
  }
}

static void load_blocks(struct run *run, uint64_t bytes, struct sink *sink) {
  struct blocks *b = run->blocks;
  struct block_header h;
  while (run->stream.size < bytes) {
    sink_take(sink, &h, sizeof h);
    if (!block_is_plausible(b, &h)) {
      sink_refuse(sink, "has a block of states that is not valid");
      return;
    }
    memcpy(b->stored, &h, sizeof h);
    sink_take(sink, b->stored + sizeof h, block_bytes(&h) - sizeof h);
    if (!sink_is_ok(sink) || !run_append(run, &h))
      return;
  }
}

/* A list ends with the serial number 0. */
static void serialize_list(struct blocks *b, struct run **list, struct sink *sink) {
  for (; !b->has_failed; list = &(*list)->next) {
    uint64_t serial = *list == NULL ? 0 : (*list)->serial;
    sink_pass_number(sink, &serial);
    if (serial == 0 || (*list == NULL && (*list = run_open(b, 0)) == NULL))
      return;
    struct run *run = *list;
    uint64_t bytes = run->stream.size;
    run->serial = serial;
    sink_pass_count(sink, &run->data, ENTRY_FLAGS | ENTRY_LINK);
    sink_pass_number(sink, &run->taken);
    sink_pass_number(sink, &bytes);
    if (sink_is_reading(sink))
      load_blocks(run, bytes, sink);
    else
      save_blocks(run, sink);
  }
}

static void serialize(struct run_set *s, struct sink *sink) {
  struct run **const list[] = {&s->level,  &s->adopted,    &s->sources, &s->output,
                               &s->stored, &s->candidates, &s->links};
  uint64_t phase = s->phase == RUNS_FILTERING ? RUNS_GATHERING : s->phase;
  sink_section(sink, "runs");
  sink_expect(sink, s->links != NULL, "was written with another setting of --no-parents");
  sink_pass_count(sink, &phase, RUNS_SUBTRACTING);
  sink_pass_number(sink, &s->n_states);
  sink_pass_number(sink, &s->n_candidates);
  sink_pass_number(sink, &s->blocks.serial);
  sink_pass(sink, &s->has_revisits, sizeof s->has_revisits);
  keys_serialize(&s->keys, sink);
  if (sink_is_reading(sink)) {
    s->phase = (enum runs_phase)phase;
    s->is_adopting = false;
    runs_divide_memory(s);
  }
  for (size_t i = 0; i < COUNT_OF(list); i++)
    serialize_list(&s->blocks, list[i], sink);
}

void runs_save(struct run_set *s, struct sink *sink) {
  runs_write_table(s, s->is_adopting ? &s->stored : &s->candidates);
  writer_flush(&s->writer);
  writer_flush(&s->log_writer);
  serialize(s, sink);
  if (s->blocks.has_failed)
    sink_refuse(sink, "was not written, because the stored states are no longer complete");
}

bool runs_load(struct run_set *s, struct sink *sink) {
  serialize(s, sink);
  if (sink_is_ok(sink))
    merge_begin(&s->merge, s->sources);
  return sink_is_ok(sink) && !s->blocks.has_failed;
}
