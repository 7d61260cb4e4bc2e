/* keys.c - see keys.h.
 *
 * A key is the state's encoding (ts/codec.h), reversed and without leading zeros. The codec
 * grows by appending bits that are zero in all earlier states, so it changes no key. The bits
 * that began to vary last come first, which keeps the states of late levels together.
 *
 * Once the codec can grow no more, a state that it does not cover has a zero byte and its
 * packed form as its key.
 */
#include "store/runs/keys.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

static const uint8_t slack[KEY_SLACK] = {0};
const struct key key_empty = {slack, 0};

uint64_t key_hash(struct key key) {
  return XXH3_64bits(key.at, key.size);
}

/* A packed state may have a length, and a bit for each word. */
uint32_t keys_max_bytes(const struct ts_shape *shape) {
  return ts_stride(shape) + ts_stride(shape) / 64 + 8 + KEY_SLACK;
}

bool keys_open(struct key_codec *k, const struct ts_shape *shape, struct budget *budget) {
  const size_t each = keys_max_bytes(shape) + 8;
  *k = (struct key_codec){.budget = budget, .bytes = 2 * each};
  k->key = budget_alloc(budget, BUDGET_STORE, k->bytes);
  k->pack = pack_open_sparse(shape, budget);
  if (k->key == NULL || k->pack == NULL)
    return false;
  k->encoded = k->key + each;
  if (ts_stride(shape) > CODEC_MAX_STRIDE)
    return true;
  k->codec = codec_open(shape, budget);
  return k->codec != NULL;
}

void keys_close(struct key_codec *k) {
  budget_free(k->budget, BUDGET_STORE, k->key, k->bytes);
  pack_close(k->pack);
  codec_close(k->codec);
}

void keys_observe(struct key_codec *k, const uint8_t *row, uint32_t length) {
  if (k->codec != NULL)
    codec_observe(k->codec, row, length);
}

/* Extends the codec if necessary. Returns the size, or 0 if the state can never be encoded. */
static uint32_t encode(struct key_codec *k, const uint8_t *row, uint32_t length) {
  const enum codec_phase phase = codec_phase(k->codec);
  const uint32_t size =
      phase == CODEC_LEARNING ? 0 : codec_encode(k->codec, row, length, k->encoded);
  if (size > 0 || phase == CODEC_ABANDONED)
    return size;
  codec_observe(k->codec, row, length);
  (void)codec_extend(k->codec);
  return codec_encode(k->codec, row, length, k->encoded);
}

struct key keys_encode(struct key_codec *k, const uint8_t *row, uint32_t length) {
  uint32_t size = k->codec == NULL ? 0 : encode(k, row, length);
  if (size == 0) {
    k->key[0] = 0;
    return (struct key){k->key, 1 + pack_row(k->pack, row, length, k->key + 1)};
  }
  const uint32_t whole = (size + 7) / 8 * 8;
  for (uint32_t i = 0; i < whole; i += 8) {
    const uint64_t reversed = key_word(k->encoded + i);
    memcpy(k->key + whole - 8 - i, &reversed, sizeof reversed);
  }
  while (size > 0 && k->encoded[size - 1] == 0)
    size--;
  return (struct key){k->key + whole - size, size};
}

uint32_t keys_decode(struct key_codec *k, struct key key, uint8_t *row) {
  if (key.size > 0 && key.at[0] == 0)
    return pack_unrow(k->pack, key.at + 1, row);
  const uint32_t whole = (key.size + 7) / 8 * 8;
  for (uint32_t i = 0; i < whole; i += 8) {
    const uint64_t reversed = key_word(key.at + i);
    memcpy(k->encoded + whole - 8 - i, &reversed, sizeof reversed);
  }
  return codec_decode(k->codec, (struct codec_state){k->encoded + whole - key.size, key.size},
                      row);
}

void keys_serialize(struct key_codec *k, struct sink *sink) {
  uint64_t is_trained = k->codec != NULL && codec_phase(k->codec) != CODEC_LEARNING;
  sink_pass_count(sink, &is_trained, k->codec != NULL ? 1 : 0);
  if (is_trained)
    codec_serialize(k->codec, sink);
}
