/* bitline.c - bitstate hashing with all k bits of a state in one cache line.
 *
 * As in bitstate.c, but the hash selects a line of 64 bytes, and 9-bit fields of derived hashes
 * select the bits in it (Putze, Sanders and Singler, "Cache-, hash- and space-efficient Bloom
 * filters", 2007). That costs one cache miss per state instead of k. Lines fill unevenly, which
 * lowers coverage.
 *
 * For the estimate (bits/table.h), a new state looks visited with the mean, over all lines, of
 * the probability that k random bits of the line are set. During a migration the table is
 * allocated gradually, as the old store frees its memory.
 */
#include "store/bits/table.h"

#include "base/prefetch.h"

#include <string.h>

enum { FIELD_BITS = 9, FIELDS = 64 / FIELD_BITS /* per word */ };

struct store {
  struct bits_table table;
  double sum; /* over all lines, of the probability that k random bits are set */
  double power[BITS_LINE + 1]; /* (i / 512)^k */
};

static void fill_powers(struct store *s) {
  for (uint32_t i = 0; i <= BITS_LINE; i++)
    s->power[i] = bits_power(i / (double)BITS_LINE, s->table.k);
}

static struct store *bitline_open(const struct store_config *config) {
  struct store *s = bits_open(config, true, sizeof *s);
  if (s)
    fill_powers(s);
  return s;
}

/* The probability that all k bits of a new state are already set. */
static inline double chance(const struct store *s) {
  return s->sum / (double)s->table.lines;
}

/* Computes the k bits of a state as a mask over a line. The low 6 bits of a field select the
 * bit, and the other 3 the word. */
static inline void pattern(uint32_t k, uint64_t hash, uint64_t bits[BITS_LINE_WORDS]) {
  uint64_t fields = 0;
  memset(bits, 0, BITS_LINE / 8);
  for (uint32_t i = 0; i < k; i++, fields >>= FIELD_BITS) {
    if (i % FIELDS == 0)
      fields = bits_mixed(hash, i);
    bits[fields >> 6 & (BITS_LINE_WORDS - 1)] |= UINT64_C(1) << (fields & 63);
  }
}

/* High hashes get low line numbers. The compact store drains in descending hash order, so this
 * table can grow at its end while that one shrinks. */
static inline uint64_t number_of_line(const struct bits_table *t, uint64_t hash) {
  return t->lines - 1 - bits_scale(hash, t->lines);
}

/* Lines from t->allocated on have no memory yet, and count as empty. */
static inline bool is_set(const struct bits_table *t, uint64_t hash) {
  if (__builtin_expect(number_of_line(t, hash) >= t->allocated, 0))
    return false;
  uint64_t bits[BITS_LINE_WORDS], missing = 0;
  const uint64_t *line = bits_read(t, number_of_line(t, hash));
  pattern(t->k, hash, bits);
  for (uint32_t i = 0; i < BITS_LINE_WORDS; i++)
    missing |= bits[i] & ~line[i];
  return missing == 0;
}

/* Sets the bits of a new state, and updates the estimate of omitted states. */
static inline void set(struct store *s, uint64_t hash) {
  struct bits_table *t = &s->table;
  uint64_t bits[BITS_LINE_WORDS], *line = bits_write(t, number_of_line(t, hash));
  uint32_t before = bits_ones(line);
  bits_table_count(t, chance(s));
  pattern(t->k, hash, bits);
  for (uint32_t i = 0; i < BITS_LINE_WORDS; i++)
    line[i] |= bits[i];
  uint32_t after = bits_ones(line);
  t->ones += after - before;
  s->sum += s->power[after] - s->power[before];
}

static inline void prefetch(const struct bits_table *t, const uint64_t *hash, uint32_t n) {
  for (uint32_t r = 0; r < n; r++)
    prefetch_write(t->word + number_of_line(t, bits_hash(t, hash[r])) * BITS_LINE_WORDS);
}

static void bitline_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  prefetch(&work->store->table, hash, n);
}

/* Stores a new state. False if there is no memory for its line. */
static inline bool put_new(struct store *s, uint64_t hash) {
  uint64_t line = number_of_line(&s->table, hash);
  if (__builtin_expect(line >= s->table.allocated, 0) && !bits_reserve(&s->table, line + 1))
    return false;
  set(s, hash);
  return true;
}

static uint32_t bitline_put(struct store_work *work, struct rows *rows, uint32_t from,
                            uint32_t to) {
  struct store *s = work->store;
  while (from < to) {
    uint32_t end = to - from < BITS_BATCH ? to : from + BITS_BATCH;
    prefetch(&s->table, rows->hash + from, end - from);
    for (; from < end; from++) {
      uint64_t hashed = bits_hash(&s->table, rows->hash[from]);
      bool old = is_set(&s->table, hashed);
      rows->answer[from] = old ? STORE_OLD : STORE_NEW;
      rows->ref[from] = 0;
      if (!old && !put_new(s, hashed))
        return from;
    }
  }
  return to;
}

static void bitline_find(struct store_work *work, struct rows *rows, uint32_t from,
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

static void bitline_usage(const struct store *s, struct store_usage *usage) {
  bits_usage(&s->table, chance(s), usage);
}

static void bitline_save(const struct store *s, struct sink *sink) {
  sink_put(sink, &s->sum, sizeof s->sum);
  bits_table_save(&s->table, sink);
}

static bool bitline_load(struct store *s, struct sink *sink) {
  sink_take(sink, &s->sum, sizeof s->sum);
  if (!bits_table_load(&s->table, sink))
    return false;
  fill_powers(s);
  return true;
}

const struct store_kind store_bitline = {
    .name = "bitline",
    .summary =
        "like bitstate, with a state's bits in one cache line; faster, but misses more states",
    .has = STORE_SAVES,
    .min_parameter = 1,
    .max_parameter = BITS_MAX_K,
    .parameter = "bits set per state",
    .sized = true,
    .open = bitline_open,
    .close = bits_close,
    .begin = bits_begin,
    .end = bits_end,
    .put = bitline_put,
    .find = bitline_find,
    .prefetch = bitline_prefetch,
    .usage = bitline_usage,
    .check = bits_check,
    .save = bitline_save,
    .load = bitline_load,
};
