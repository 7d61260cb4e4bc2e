/* keys.h - short byte strings that stand for states in sorted runs.
 *
 * A state has the same key throughout a search, and no other state has that key. Keys are
 * ordered by size, and then by their bytes.
 */
#ifndef CAIRN_STORE_RUNS_KEYS_H
#define CAIRN_STORE_RUNS_KEYS_H

#include "ts/codec.h"
#include "ts/pack.h"

#include <string.h>

/* This many bytes beyond a key may be read, and overwritten when it is copied. */
enum { KEY_SLACK = 16 };

struct key {
  const uint8_t *at;
  uint32_t size;
};

extern const struct key key_empty; /* the least of all */

/* Eight bytes as a number that has their order. */
static inline uint64_t key_word(const uint8_t *at) {
  return __builtin_bswap64(bits_load(at));
}

/* The number of leading bytes that two keys of one size share. */
static inline uint32_t key_common(struct key a, struct key b) {
  for (uint32_t i = 0; i < a.size; i += 8) {
    const uint64_t difference = key_word(a.at + i) ^ key_word(b.at + i);
    if (difference != 0) {
      const uint32_t n = i + (uint32_t)__builtin_clzll(difference) / 8;
      return MIN_OF(n, a.size);
    }
  }
  return a.size;
}

static inline int key_compare(struct key a, struct key b) {
  if (a.size != b.size)
    return a.size < b.size ? -1 : 1;
  const uint32_t n = key_common(a, b);
  return n == a.size ? 0 : a.at[n] - b.at[n];
}

static inline void key_copy(uint8_t *to, struct key key) {
  if (key.size <= KEY_SLACK)
    memcpy(to, key.at, KEY_SLACK);
  else
    memcpy(to, key.at, key.size);
}

uint64_t key_hash(struct key);

/* Converts between states and keys. */
struct key_codec {
  struct budget *budget;
  struct codec *codec; /* NULL if the states are too long for one */
  struct pack *pack;
  uint8_t *key, *encoded; /* buffers, in one block */
  size_t bytes;
};

/* No key of this shape is longer, with its slack. */
uint32_t keys_max_bytes(const struct ts_shape *);
/* False if the budget is exhausted; keys_close() works even then. */
[[nodiscard]] bool keys_open(struct key_codec *, const struct ts_shape *, struct budget *);
void keys_close(struct key_codec *);

/* Typical states, shown before the first key is made, lead to better keys. */
void keys_observe(struct key_codec *, const uint8_t *row, uint32_t length);
/* The key is valid until the next call. */
struct key keys_encode(struct key_codec *, const uint8_t *row, uint32_t length);
/* Restores a whole row, and returns the state's length. */
uint32_t keys_decode(struct key_codec *, struct key, uint8_t *row);
void keys_serialize(struct key_codec *, struct sink *);

#endif
