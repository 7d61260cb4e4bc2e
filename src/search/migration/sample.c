/* sample.c - opens a store, with a sample of states if it adapts its layout to the model.
 *
 * Some compressing stores choose their layout from typical states, so these are generated
 * before the search begins.
 *
 * The sample has as many states as the kind asks for, or fewer if they are long or memory is
 * short. It starts with the first states in breadth-first order; the second half of a large
 * sample comes from a random walk. The first states of a model with thousands of levels show
 * little of what varies later, and a walk alone shows too few of the values that can occur
 * together. The walk restarts from a sampled state when it is stuck or finds nothing new. Only
 * every fourth of its states is taken, since consecutive ones are similar. The sample is
 * discarded afterwards, and the search finds these states again.
 */
#include "search/migration/migration.h"
#include "search/polling.h"

#include "ts/memory.h"
#include "ts/survey.h"

#include "base/bits.h"

#include <string.h>

enum {
  SAMPLE_MIN = 512,       /* states, however long they are */
  SAMPLE_BYTES = 4 << 20, /* limit on the size of a larger sample */
  SAMPLE_BATCH = 16,
  SAMPLE_SLOTS = 4,       /* slots of the hash set per state */
  SAMPLE_WALK = 2,        /* rows for the walk: a state and its successor */
  SAMPLE_EVERY = 4,       /* one in this many states of the walk is taken */
  SAMPLE_COST = 40000000, /* the walk ends once the work within its events has cost this */
  SAMPLE_MAX_REPEATS = 16 /* the walk restarts after more duplicates in a row */
};

static size_t bytes_for(const struct search *s, uint32_t rows) {
  return (rows + SAMPLE_BATCH + SAMPLE_WALK) *
             (size_t)(ts_stride(s->shape) + sizeof(struct ts_edge)) +
         rows * SAMPLE_SLOTS * sizeof(uint64_t);
}

/* The size to try if a sample of so many states takes too much memory; 0: no sample. */
static uint32_t fallback_size(uint32_t states) {
  return states > SAMPLE_MIN ? SAMPLE_MIN : 0;
}

/* Allocates a sample of `max` states, a power of two, or a smaller one. If that fails, it tries
 * once more with SAMPLE_MIN. False if memory ran out. */
static bool open_rows(struct search *s, struct ts_batch *rows, uint32_t max, size_t *bytes) {
  uint8_t *at = NULL;
  while (max > SAMPLE_MIN && bytes_for(s, max) > SAMPLE_BYTES)
    max /= 2;
  for (; at == NULL && max >= SAMPLE_MIN; max = fallback_size(max)) {
    *bytes = bytes_for(s, max);
    at = budget_map(s->budget, BUDGET_OTHER, *bytes, false);
    rows->capacity = max;
  }
  rows->edge = (struct ts_edge *)(void *)at;
  rows->stride = ts_stride(s->shape);
  if (at != NULL)
    rows->rows = at + (rows->capacity + SAMPLE_BATCH + SAMPLE_WALK) * sizeof *rows->edge;
  return at != NULL;
}

void search_close_sample(struct search *s, struct ts_batch *rows, size_t bytes) {
  if (rows->edge)
    budget_unmap(s->budget, BUDGET_OTHER, rows->edge, bytes);
  rows->edge = NULL;
}

/* Writes a uniformly random successor to `row`, by reservoir sampling: the k-th one replaces
 * the choice with probability 1 / k. False if there is none. Here and in jump(), r * n >> 32
 * scales 32 random bits r to [0, n). */
static bool random_step(struct survey *s, uint64_t *random, const uint8_t *state,
                        struct ts_edge *edge, uint8_t *row) {
  struct ts_events e = ts_events_of(s->ts, state, edge->length, &s->fired);
  uint64_t count = 0;
  while (survey_next(&e)) {
    count++;
    if ((bits_next_random(random) >> 32) * count >> 32 == 0) { /* with probability 1 / count */
      memcpy(row, e.row, s->fired.stride);
      *edge = *e.edge;
    }
  }
  return count > 0;
}

/* Restarts the walk from a random state of the sample. */
static void jump(const struct survey *s, uint64_t *random, uint8_t *row, struct ts_edge *edge) {
  uint32_t i = (uint32_t)((bits_next_random(random) >> 32) * s->states->n >> 32);
  memcpy(row, s->states->rows + i * s->states->stride, s->states->stride);
  *edge = s->states->edge[i];
}

/* Fills the rest of the sample from a random walk of bounded length. The limits are checked
 * after each step whose state may have been taken. */
static void walk(struct survey *s) {
  uint8_t *here = s->fired.rows + SAMPLE_BATCH * s->fired.stride;
  uint8_t *next = here + s->fired.stride;
  struct ts_edge edge;
  uint64_t random = 0;
  uint32_t most = 2 * SAMPLE_EVERY * (s->limit - s->states->n), repeats = 0;
  struct search_stats stats = {0};
  s->fired.effort = &stats.inner;
  jump(s, &random, here, &edge);
  for (uint32_t i = 1; i <= most && (i % SAMPLE_EVERY != 1 || survey_continues(s)); i++) {
    bool ended = !random_step(s, &random, here, &edge, next);
    uint8_t *last = here;
    here = ended ? here : next;
    next = ended ? next : last;
    if (!ended && i % SAMPLE_EVERY == 0)
      repeats = survey_add(s, here, &edge) ? 0 : repeats + 1;
    if (ended || repeats > SAMPLE_MAX_REPEATS) {
      jump(s, &random, here, &edge);
      repeats = 0;
    }
    if (search_cost(s->ts->shape, &stats, 0) > SAMPLE_COST)
      break;
  }
  s->fired.effort = NULL;
}

/* The block that open_rows() allocated holds the edges, the sampled states, SAMPLE_BATCH rows
 * for successors, the two rows of the walk, and the hash set. */
static void fill_rows(struct search *s, struct ts_batch *rows) {
  uint8_t *after = rows->rows + rows->capacity * rows->stride;
  struct survey sample = {.ts = s->ts, .states = rows};
  sample.fired = (struct ts_batch){.edge = rows->edge + rows->capacity,
                                   .rows = after,
                                   .stride = rows->stride,
                                   .capacity = SAMPLE_BATCH,
                                   .tick = worker_is_overdue,
                                   .context = s->worker};
  void *slots = after + (SAMPLE_BATCH + SAMPLE_WALK) * rows->stride;
  sample.seen = (struct survey_seen){s->hash, slots, rows->capacity * SAMPLE_SLOTS};
  sample.limit = rows->capacity > SAMPLE_MIN ? rows->capacity / 2 : rows->capacity;
  survey_search(&sample);
  if (rows->n == sample.limit && sample.limit < rows->capacity) {
    sample.limit = rows->capacity;
    walk(&sample);
  }
}

bool search_open_sample(struct search *s, uint32_t max, struct ts_batch *rows, size_t *bytes) {
  *rows = (struct ts_batch){.n = 0};
  if (ts_external(s->ts) != NULL || !open_rows(s, rows, max, bytes))
    return false;
  fill_rows(s, rows);
  return true;
}

/* The halves say how a store with STORE_PAIRS (`tree`) splits a state vector in two. They
 * belong to the search, which may migrate to such a store later. Once they are fixed, that
 * store needs no sample. */
bool search_open_halves(struct search *s) {
  const struct search_store_options *store = &s->options->store;
  if (s->halves != NULL || (!store->migrates && !(store->kind->has & STORE_PAIRS)))
    return true;
  s->halves = budget_alloc(s->budget, BUDGET_OTHER, store_halves_bytes(s->shape));
  return s->halves != NULL;
}

/* Gives the search, and the configuration, what a store with STORE_DEFERS needs. */
static bool prepare_deferral(struct search *s, struct store_config *config) {
  search_use_disk(s);
  (void)disk_probe(&s->disk);
  config->disk = &s->disk;
  config->keeps_links = search_keeps_links(s);
  return rows_open(&s->resolved, s->shape, s->budget, STORE_DRAIN);
}

/* A store with STORE_DEFERS learns more from the states that migrate to it. */
static bool needs_sample(const struct search *s, const struct store_kind *kind) {
  if (store_defers(kind))
    return s->store == NULL && s->options->checkpoint.resume == NULL;
  return kind->samples > 0 &&
         !((kind->has & STORE_PAIRS) && s->halves != NULL && s->halves->is_fixed);
}

/* A sample that only just fits leaves no memory for the store, which then gets a smaller one or
 * none. NULL if memory ran out even so. */
static struct store *open_with_sample(struct search *s, const struct store_kind *kind,
                                      const struct store_config *config) {
  struct ts_batch sample;
  size_t bytes;
  struct store_config sampled = *config;
  sampled.sample = &sample;
  uint32_t max = kind->samples;
  while (max > 0 && search_open_sample(s, max, &sample, &bytes)) {
    struct store *store = kind->open(&sampled);
    max = fallback_size(sample.capacity);
    search_close_sample(s, &sample, bytes);
    if (store != NULL)
      /* cppcheck-suppress returnDanglingLifetime; a store keeps no pointer to its config */
      return store;
  }
  return kind->open(config);
}

bool search_open_store(struct worker *w, const struct store_kind *kind,
                       const struct store_config *requested, struct store **opened,
                       struct store_work **work) {
  struct search *s = w->search;
  struct store_config config = *requested;
  config.shape = s->shape;
  config.budget = s->budget;
  config.bits = kind->has & STORE_KEEPS_BITS ? s->store_bits : 0;
  config.ts = s->ts;
  config.hash = s->hash;
  config.scale = s->options->store.scale;
  config.halves = s->halves;
  if (store_defers(kind) && !prepare_deferral(s, &config))
    return false;
  *opened = needs_sample(s, kind) ? open_with_sample(s, kind, &config) : kind->open(&config);
  *work = *opened == NULL ? NULL : kind->begin(*opened);
  if (*opened != NULL && *work == NULL) {
    kind->close(*opened);
    *opened = NULL;
  }
  return *opened != NULL;
}
