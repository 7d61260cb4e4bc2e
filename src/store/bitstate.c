/* bitstate.c - bitstate hashing: k bits per state, anywhere in a bit table of fixed size.
 *
 * This is Holzmann's supertrace ("An analysis of bitstate hashing", 1998), which is a Bloom
 * filter ("Space/time trade-offs in hash coding with allowable errors", 1970): a state is old
 * if all its k bits are already set.
 *
 * Position i comes from g = a + i * b, where a is the hash and b an odd number derived from it
 * (double hashing; Kirsch and Mitzenmacher, "Less hashing, same performance", 2006). The sum is
 * taken modulo 2^64 and only then scaled to the table, so that the progressions of two states
 * coincide no more often than 64-bit numbers do, whatever the size of the table.
 *
 * For the estimate (bits/table.h): if a fraction f of the bits is set, a new state looks
 * visited with probability f^k.
 */
#include "store/bits/table.h"

#include "base/prefetch.h"

struct store {
  struct bits_table table;
};

static struct store *bitstate_open(const struct store_config *config) {
  return bits_open(config, false, sizeof(struct store));
}

/* The probability that all k bits of a new state are already set. */
static inline double chance(const struct bits_table *t) {
  return bits_power((double)t->ones / (double)t->bits, t->k);
}

/* `hash` comes from bits_hash(). */
static inline bool is_set(const struct bits_table *t, uint64_t hash) {
  uint64_t g = hash, step = bits_mixed(hash, 0) | 1;
  for (uint32_t i = 0; i < t->k; i++, g += step) {
    uint64_t bit = bits_scale(g, t->bits);
    if ((bits_read(t, bit / BITS_LINE)[bit % BITS_LINE / 64] >> bit % 64 & 1) == 0)
      return false;
  }
  return true;
}

/* Sets the bits of a new state, and updates the estimate of omitted states. */
static inline void set(struct bits_table *t, uint64_t hash) {
  uint64_t g = hash, step = bits_mixed(hash, 0) | 1;
  bits_table_count(t, chance(t));
  for (uint32_t i = 0; i < t->k; i++, g += step) {
    uint64_t bit = bits_scale(g, t->bits);
    uint64_t *word = &bits_write(t, bit / BITS_LINE)[bit % BITS_LINE / 64];
    t->ones += ~*word >> bit % 64 & 1;
    *word |= UINT64_C(1) << bit % 64;
  }
}

static inline void prefetch(const struct bits_table *t, const uint64_t *hash, uint32_t n) {
  for (uint32_t r = 0; r < n; r++) {
    uint64_t hashed = bits_hash(t, hash[r]), g = hashed, step = bits_mixed(hashed, 0) | 1;
    for (uint32_t i = 0; i < t->k; i++, g += step)
      prefetch_write(&t->word[bits_scale(g, t->bits) / 64]);
  }
}

static void bitstate_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  prefetch(&work->store->table, hash, n);
}

static uint32_t bitstate_put(struct store_work *work, struct rows *rows, uint32_t from,
                             uint32_t to) {
  struct bits_table *t = &work->store->table;
  while (from < to) {
    uint32_t end = to - from < BITS_BATCH ? to : from + BITS_BATCH;
    prefetch(t, rows->hash + from, end - from);
    for (; from < end; from++) {
      uint64_t hashed = bits_hash(t, rows->hash[from]);
      bool old = is_set(t, hashed);
      rows->answer[from] = old ? STORE_OLD : STORE_NEW;
      rows->ref[from] = 0;
      if (!old)
        set(t, hashed);
    }
  }
  return to;
}

static void bitstate_find(struct store_work *work, struct rows *rows, uint32_t from,
                          uint32_t to) {
  const struct bits_table *t = &work->store->table;
  while (from < to) {
    uint32_t end = to - from < BITS_BATCH ? to : from + BITS_BATCH;
    prefetch(t, rows->hash + from, end - from);
    for (; from < end; from++) {
      bool old = is_set(t, bits_hash(t, rows->hash[from]));
      rows->answer[from] = old ? STORE_OLD : STORE_NEW;
      rows->ref[from] = old ? 0 : STORE_NONE;
    }
  }
}

static void bitstate_usage(const struct store *s, struct store_usage *usage) {
  bits_usage(&s->table, chance(&s->table), usage);
}

static void bitstate_save(const struct store *s, struct sink *sink) {
  bits_table_save(&s->table, sink);
}

static bool bitstate_load(struct store *s, struct sink *sink) {
  return bits_table_load(&s->table, sink);
}

const struct store_kind store_bitstate = {
    .name = "bitstate",
    .summary = "bitstate hashing: a few bits per state in a fixed-size table; may miss states",
    .has = STORE_SAVES,
    .min_parameter = 1,
    .max_parameter = BITS_MAX_K,
    .parameter = "bits set per state",
    .sized = true,
    .open = bitstate_open,
    .close = bits_close,
    .begin = bits_begin,
    .end = bits_end,
    .put = bitstate_put,
    .find = bitstate_find,
    .prefetch = bitstate_prefetch,
    .usage = bitstate_usage,
    .check = bits_check,
    .save = bitstate_save,
    .load = bitstate_load,
};
