/* form.c - chooses between packed and encoded states, and restores both. See form.h. */
#include "store/full/form.h"

#include "ts/pack.h"

#include <string.h>

enum {
  REVIEW_EVERY = 4096, /* states */
  REVIEW_SAMPLE = 16   /* states whose packed size is measured */
};

uint32_t full_restore(const struct store *s, uint64_t id, uint8_t *row) {
  if (full_is_encoded(s, id))
    return codec_decode(s->codec, encoded_at(s->encoded, id - s->first_encoded), row);
  return pack_unrow(s->pack, vectors_at(&s->vectors, full_vector_of(s, id)), row);
}

bool full_same_across(struct full_worker *worker, uint64_t id, struct codec_state sought) {
  const struct store *s = worker->base.store;
  uint8_t *stored = worker->scratch, *row = stored + pack_stride(s->pack);
  const uint32_t length = full_is_encoded(s, id) ? pack_unrow(s->pack, sought.at, row)
                                                 : codec_decode(s->codec, sought, row);
  return full_restore(s, id, stored) == length && memcmp(stored, row, length) == 0;
}

static void stop_encoding(struct full_worker *worker) {
  struct store *s = worker->base.store;
  codec_abandon(s->codec);
  s->encodes = false;
  s->review_at = UINT64_MAX;
  full_note_gap(worker);
}

/* True unless the latest states would be clearly shorter if they were packed. */
static bool encoding_pays(struct full_worker *worker) {
  const struct store *s = worker->base.store;
  uint64_t n = 0, bytes = 0;
  for (; n < REVIEW_SAMPLE && n < full_ids(s); n++) {
    const uint32_t length = full_restore(s, full_ids(s) - 1 - n, worker->scratch);
    bytes += pack_row(s->pack, worker->scratch, length, worker->packed);
  }
  return n * codec_bytes(s->codec) <= bytes + bytes / 4;
}

/* The first states are left out: they show processes being started and data being set up. */
static void learn(struct full_worker *worker) {
  const struct store *s = worker->base.store;
  for (uint64_t id = full_ids(s) - CODEC_SAMPLE; id < full_ids(s); id++)
    codec_observe(s->codec, worker->scratch, full_restore(s, id, worker->scratch));
  codec_extend(s->codec);
}

void full_review(struct full_worker *worker, bool is_offered) {
  struct store *s = worker->base.store;
  if (!s->encodes && s->shares_codec && !is_offered && codec_phase(s->codec) != CODEC_ABANDONED)
    return;
  if (codec_phase(s->codec) == CODEC_LEARNING)
    learn(worker);
  if (codec_phase(s->codec) == CODEC_ABANDONED || !encoding_pays(worker)) {
    stop_encoding(worker);
    return;
  }
  if (!s->encodes)
    s->first_encoded = full_ids(s);
  s->encodes = true;
  s->review_at = full_ids(s) + REVIEW_EVERY;
}

bool full_cover(struct full_worker *worker, const uint8_t *row, uint32_t length) {
  const struct store *s = worker->base.store;
  if (!s->shares_codec) {
    codec_observe(s->codec, row, length);
    if (codec_extend(s->codec))
      return true;
  }
  stop_encoding(worker);
  return false;
}
