/* swarm_ranks.c - see swarm_ranks.h. */
#include "driver/attempt/swarm_ranks.h"

#include "base/sink.h"

#include <stdlib.h>

static const double WAIT_SECONDS = 1;
static const char stream_name[] = "the result of a run";

void swarm_announce(const struct swarm_wave *wave, struct swarm_news news) {
  struct ranks *ranks = wave->ranks;
  for (uint32_t rank = 0; rank < wave->n; rank++)
    if (rank != ranks->me)
      ranks->post(ranks, rank, RANKS_WORK, &news, sizeof news);
}

void swarm_listen(const struct swarm_wave *wave, bool waits, struct swarm_news *news,
                  uint32_t *n_over) {
  struct ranks_message message;
  while (*n_over + 1 < wave->n) {
    if (!wave->ranks->fetch(wave->ranks, RANKS_WORK, waits ? WAIT_SECONDS : 0, &message)) {
      if (waits)
        continue;
      return;
    }
    const struct swarm_news *other = message.bytes;
    news->min_work = other->min_work < news->min_work ? other->min_work : news->min_work;
    news->is_interrupted |= other->is_interrupted;
    ++*n_over;
    free(message.bytes);
  }
}

/* A checkpoint holds only complete results, so it lacks these members. */
static bool serialize_run(struct search_result *r, const struct ts_shape *shape,
                          struct swarm_extra samples, struct swarm_extra block,
                          struct sink *sink) {
  bool has_no_replay = r->internal_error != NULL;
  sink_pass(sink, &r->limit, sizeof r->limit);
  sink_pass(sink, &r->ended_by, sizeof r->ended_by);
  sink_pass(sink, &r->limit_fault, sizeof r->limit_fault);
  sink_pass(sink, &r->has_failed_event, sizeof r->has_failed_event);
  sink_pass(sink, &has_no_replay, sizeof has_no_replay);
  if (has_no_replay && r->internal_error == NULL)
    r->internal_error =
        r->ended_by == SEARCH_NO_LIMIT ? search_no_replay : search_replay_stopped;
  sink_pass(sink, samples.at, samples.bytes);
  sink_pass(sink, block.at, block.bytes);
  return search_result_serialize(r, shape, sink) && sink_commit(sink);
}

/* NULL if memory ran out. */
static char *write_run(const struct swarm_wave *wave, struct search_result *r,
                       struct swarm_extra samples, struct swarm_extra block, size_t *size) {
  char *bytes = NULL;
  struct sink *sink = sink_open(wave->budget);
  FILE *stream = sink == NULL ? NULL : open_memstream(&bytes, size);
  bool fine = stream != NULL;
  if (fine) {
    sink_write_stream(sink, stream, stream_name);
    fine = serialize_run(r, wave->ts->shape, samples, block, sink);
    fine &= fclose(stream) == 0;
  }
  sink_close(sink);
  if (fine)
    return bytes;
  free(bytes);
  return NULL;
}

static bool read_run(const struct swarm_wave *wave, const struct ranks_message *message,
                     struct search_result *r, struct swarm_extra samples,
                     struct swarm_extra block) {
  struct sink *sink = message->size == 0 ? NULL : sink_open(wave->budget);
  FILE *stream = sink == NULL ? NULL : fmemopen(message->bytes, message->size, "r");
  bool fine = stream != NULL;
  if (fine) {
    sink_read_stream(sink, stream, stream_name);
    fine = serialize_run(r, wave->ts->shape, samples, block, sink);
    fclose(stream);
  }
  sink_close(sink);
  return fine;
}

static void receive_run(const struct swarm_wave *wave, struct search_result *r,
                        struct swarm_extra samples, struct swarm_extra block) {
  struct ranks_message message;
  while (!wave->ranks->fetch(wave->ranks, RANKS_WORK, WAIT_SECONDS, &message))
    continue;
  *r = (struct search_result){.budget = wave->budget};
  bool fine = read_run(wave, &message, r, samples, block);
  free(message.bytes);
  struct search_options replaying = *wave->options;
  replaying.shortens = false;
  if (fine && r->error.kind != SEARCH_NO_ERROR && r->internal_error == NULL)
    fine = search_adopt_trail(wave->ts, &replaying, r) || r->internal_error != NULL;
  if (r->internal_error != NULL)
    r->verdict = SEARCH_INCONCLUSIVE;
  if (fine)
    return;
  search_result_free(r);
  *r = swarm_without_memory(wave);
}

/* The ranks meet first, so that the next message for rank 0 is that of this run. */
void swarm_collect(const struct swarm_wave *wave, uint32_t run, struct search_result *r,
                   struct swarm_extra samples, struct swarm_extra block) {
  struct ranks *ranks = wave->ranks;
  uint8_t nothing = 0;
  ranks->merge(ranks, &nothing, sizeof nothing);
  if (ranks->me == 0) {
    receive_run(wave, r, samples, block);
  } else if (ranks->me == run) {
    size_t size = 0;
    char *bytes = write_run(wave, r, samples, block, &size);
    ranks->post(ranks, 0, RANKS_WORK, bytes != NULL ? bytes : "", bytes != NULL ? size : 0);
    free(bytes);
    search_result_free(r);
  }
}
