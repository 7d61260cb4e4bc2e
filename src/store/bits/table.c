/* table.c - sizes, allocates and saves a bit table. See table.h. */
#include "store/bits/table.h"

#include <assert.h>
#include <string.h>

/* In a migration, the table gets a line per state plus BASE_BYTES, and may be allocated
 * STEP_LINES at a time. */
enum {
  LINE_BYTES = BITS_LINE / 8,
  MAX_AUTO_K = 8, /* limit on an automatic k; more gains little */
  BASE_BYTES = 64 << 20,
  STEP_LINES = (1 << 19) / 64
};

/* ---- the sparse start ---- */

enum {
  SPARSE_MIN_BYTES = 32 << 20, /* a smaller table is cleared in no time */
  SPARSE_PART = 32,            /* of the lines, at most */
  SPARSE_MAX_LINES = 1 << 24,
  SPARSE_SLOTS = 2, /* in the index, for each line */
  SPARSE_LINE_BYTES = LINE_BYTES + sizeof(uint64_t) + SPARSE_SLOTS * sizeof(uint32_t),
  SPARSE_ROOM = 4 /* the budget must have this multiple of its size left */
};

static size_t sparse_bytes(const struct bits_table *t) {
  return (size_t)t->sparse.capacity * SPARSE_LINE_BYTES;
}

/* Without the memory for that, the table is used from the start. */
static void open_sparse(struct bits_table *t) {
  const uint32_t capacity = (uint32_t)MIN_OF(t->lines / SPARSE_PART, SPARSE_MAX_LINES);
  const uint64_t bytes = (uint64_t)capacity * SPARSE_LINE_BYTES;
  if (t->bytes < SPARSE_MIN_BYTES || budget_left(t->budget) < SPARSE_ROOM * bytes)
    return;
  uint64_t *word = budget_map(t->budget, BUDGET_STORE, bytes, bytes >= BUDGET_HUGE);
  if (word == NULL)
    return;
  uint64_t *number = word + (size_t)capacity * BITS_LINE_WORDS;
  t->sparse = (struct bits_sparse){word, number, (void *)(number + capacity), 0, capacity};
}

static void close_sparse(struct bits_table *t) {
  budget_unmap(t->budget, BUDGET_STORE, t->sparse.word, sparse_bytes(t));
  t->sparse = (struct bits_sparse){0};
}

static void copy_sparse_lines(const struct bits_table *t) {
  for (size_t i = 0; i < t->sparse.n; i++)
    memcpy(t->word + t->sparse.number[i] * BITS_LINE_WORDS,
           t->sparse.word + i * BITS_LINE_WORDS, LINE_BYTES);
}

/* The slot of the index that has the line, or else the free one for it. */
static uint32_t *sparse_slot(const struct bits_sparse *s, uint64_t line) {
  const uint32_t n_slots = SPARSE_SLOTS * s->capacity;
  uint32_t i = (uint32_t)bits_scale(hash_finish(line), n_slots);
  while (s->index[i] != 0 && s->number[s->index[i] - 1] != line)
    i = i + 1 < n_slots ? i + 1 : 0;
  return &s->index[i];
}

const uint64_t *bits_sparse_read(const struct bits_table *t, uint64_t line) {
  static const uint64_t empty[BITS_LINE_WORDS];
  const size_t place = *sparse_slot(&t->sparse, line);
  return place == 0 ? empty : t->sparse.word + (place - 1) * BITS_LINE_WORDS;
}

uint64_t *bits_sparse_write(struct bits_table *t, uint64_t line) {
  struct bits_sparse *s = &t->sparse;
  uint32_t *slot = sparse_slot(s, line);
  if (*slot == 0 && s->n == s->capacity) {
    copy_sparse_lines(t);
    close_sparse(t);
    return t->word + line * BITS_LINE_WORDS;
  }
  if (*slot == 0) {
    s->number[s->n++] = line;
    *slot = s->n;
  }
  return s->word + (size_t)(*slot - 1) * BITS_LINE_WORDS;
}

/* ---- the table ---- */

/* The size of the table. By default it is half of the free budget, since the open states need
 * memory too. */
static uint64_t choose_bytes(const struct store_config *config) {
  if (config->states > 0 && config->available > 0) { /* a migration: up to 3/4 of the memory */
    uint64_t enough = config->states * LINE_BYTES + BASE_BYTES,
             most = config->available / 4 * 3;
    return MIN_OF(most, enough) / LINE_BYTES * LINE_BYTES + LINE_BYTES;
  }
  uint64_t limit = budget_limit(config->budget), used = budget_used_all(config->budget);
  uint64_t bytes = config->size != 0 ? config->size : used < limit ? (limit - used) / 2 : 0;
  return bytes < LINE_BYTES ? LINE_BYTES : bytes / LINE_BYTES * LINE_BYTES;
}

/* The number of bits per state, unless config->parameter gives it. After a migration, plan for
 * twice the current states. */
static uint32_t choose_bits(const struct store_config *config, uint64_t table_bits) {
  if (config->parameter > 0)
    return config->parameter;
  if (config->states == 0)
    return STORE_DEFAULT_BITS;
  uint32_t best = store_best_bits(table_bits, 2 * config->states);
  return MIN_OF(best, MAX_AUTO_K);
}

static bool open_table(struct bits_table *t, const struct store_config *config, bool grows) {
  assert(config->kept_bits <= 64);
  uint32_t known = config->hash_bits > 0 ? config->hash_bits : 64;
  t->budget = config->budget;
  t->hash_mask = store_hash_mask(config);
  t->kept = config->kept_bits > 0 ? UINT64_MAX << (64 - config->kept_bits) : UINT64_MAX;
  if (config->kept_bits > 0 && config->kept_bits < known)
    known = config->kept_bits;
  t->collision = 1 / ((double)(UINT64_C(1) << (known - 1)) * 2);
  t->lines = choose_bytes(config) / LINE_BYTES;
  t->allocated = grows && config->states > 0 && t->lines > STEP_LINES ? STEP_LINES : t->lines;
  t->bytes = t->allocated * LINE_BYTES;
  t->bits = t->lines * BITS_LINE;
  t->k = choose_bits(config, t->bits);
  assert(t->k >= 1 && t->k <= BITS_MAX_K);
  t->word = budget_map(t->budget, BUDGET_STORE, t->bytes, t->bytes >= BUDGET_HUGE);
  if (t->word != NULL && config->states == 0)
    open_sparse(t);
  return t->word != NULL;
}

static struct bits_table *table_of(struct store *s) {
  return (struct bits_table *)(void *)s;
}

struct store *bits_open(const struct store_config *config, bool grows, size_t bytes) {
  assert(bytes >= sizeof(struct bits_table));
  struct bits_table *t = budget_alloc(config->budget, BUDGET_STORE, bytes);
  if (!t)
    return NULL;
  t->work.store = (struct store *)(void *)t;
  t->store_bytes = bytes;
  if (open_table(t, config, grows))
    return t->work.store;
  budget_free(config->budget, BUDGET_STORE, t, bytes);
  return NULL;
}

void bits_close(struct store *s) {
  struct bits_table *t = table_of(s);
  if (!t)
    return;
  close_sparse(t);
  budget_unmap(t->budget, BUDGET_STORE, t->word, t->bytes);
  budget_free(t->budget, BUDGET_STORE, t, t->store_bytes);
}

struct store_work *bits_begin(struct store *s) {
  return &table_of(s)->work;
}

void bits_end(struct store_work *) {
}

/* Resizes the allocated part to this many lines. False if memory ran out. */
static bool resize_lines(struct bits_table *t, uint64_t allocated) {
  uint64_t bytes = allocated * LINE_BYTES;
  uint64_t *word =
      budget_remap(t->budget, BUDGET_STORE, t->word, t->bytes, bytes, bytes >= BUDGET_HUGE);
  if (!word)
    return false;
  t->word = word;
  t->bytes = bytes;
  t->allocated = allocated;
  return true;
}

bool bits_reserve(struct bits_table *t, uint64_t lines) {
  assert(lines <= t->lines);
  const uint64_t allocated = (lines + STEP_LINES - 1) / STEP_LINES * STEP_LINES;
  return resize_lines(t, MIN_OF(t->lines, allocated));
}

void bits_usage(const struct bits_table *t, double chance, struct store_usage *usage) {
  *usage = (struct store_usage){.states = t->states, .omissions = t->omissions};
  usage->omission_chance = bits_chance(t, chance);
  usage->set_bits = t->k;
  usage->table_bits = t->bits;
  usage->index_bytes = (t->bytes + 4095) & ~(uint64_t)4095;
  usage->bytes = usage->index_bytes + t->store_bytes;
  usage->reserved = usage->bytes + ((sparse_bytes(t) + 4095) & ~(uint64_t)4095);
}

const char *bits_check(struct store_work *work) {
  const struct bits_table *t = table_of(work->store);
  uint64_t ones = 0;
  for (uint64_t i = 0; i < t->allocated; i++)
    ones += bits_ones(bits_read(t, i));
  if (ones != t->ones)
    return "bits: the table and the number of bits set differ";
  if (ones > t->states * t->k || (ones == 0 && t->states > 0))
    return "bits: N states do not set that many bits";
  return NULL;
}

void bits_table_save(const struct bits_table *t, struct sink *sink) {
  sink_section(sink, "bits");
  sink_put_number(sink, t->lines);
  sink_put_number(sink, t->allocated);
  sink_put_number(sink, t->k);
  sink_put_number(sink, t->states);
  sink_put_number(sink, t->ones);
  sink_put(sink, &t->omissions, sizeof t->omissions);
  sink_put(sink, &t->collision, sizeof t->collision);
  sink_put_number(sink, t->kept);
  copy_sparse_lines(t);
  sink_put(sink, t->word, t->bytes);
}

bool bits_table_load(struct bits_table *t, struct sink *sink) {
  assert(t->states == 0);
  close_sparse(t);
  sink_section(sink, "bits");
  uint64_t lines = sink_take_count(sink, UINT64_C(1) << 48);
  uint64_t allocated = sink_take_count(sink, lines);
  if (allocated == 0)
    sink_refuse(sink, "has a table of no bits");
  if (!sink_is_ok(sink) || !resize_lines(t, allocated))
    return false;
  t->lines = lines;
  t->bits = lines * BITS_LINE;
  t->k = (uint32_t)sink_take_count(sink, BITS_MAX_K);
  t->states = sink_take_number(sink);
  t->ones = sink_take_number(sink);
  sink_take(sink, &t->omissions, sizeof t->omissions);
  sink_take(sink, &t->collision, sizeof t->collision);
  t->kept = sink_take_number(sink);
  sink_take(sink, t->word, t->bytes);
  return sink_is_ok(sink);
}
