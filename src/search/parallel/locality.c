/* locality.c - partition functions that hash only some bytes of a state, chosen from a sample.
 *
 * State caching works better if few events cross partitions. The bytes that events change least
 * often are selected one by one, until both halves of the sample, the first states and deep
 * ones, are spread evenly. Bytes that hardly ever change would keep one partition busy while
 * the others wait, so more are selected until they change often enough.
 *
 * The `tree` store keeps each value of a half of the state in every partition where it occurs.
 * If the half with more values decides the owner, only the other half is duplicated.
 */
#include "search/migration/migration.h"
#include "search/parallel/team.h"
#include "search/polling.h"

#include "ts/survey.h"

#include "base/system/sort.h"

#include <math.h>
#include <string.h>

enum {
  SAMPLE = 4096, /* states */
  EACH = 16,     /* sampled states needed per partition; else the whole state is hashed */
  MIXING = 5,    /* the bytes change at least once in this many events */
  MAX_TRIES = 256
};

/* The tolerated imbalance. A half has far more values in a large search than in the sample, so
 * it evens out. */
static const double EVEN = 1.0 / 3, EVEN_HALF = 1;

struct choice {
  struct team *team;
  struct partition *partition; /* the partition whose rows are used */
  struct ts_batch sample;
  uint32_t *changes; /* by byte; 0 if it never changes or is already selected */
  uint64_t *key;     /* by state of the sample */
  uint64_t events;
  uint32_t *load; /* by partition */
};

/* Counts, for each byte of the state vector, the events from sampled states that change it. */
static void count_changes(struct choice *c) {
  const struct ts *ts = c->team->whole.ts;
  struct worker *w = &c->partition->worker;
  struct ts_batch batch = w->walk;
  batch.tick = worker_tick_overdue;
  batch.context = w;
  for (uint32_t i = 0; i < c->sample.n && !worker_is_overdue(w); i++) {
    const uint8_t *row = c->sample.rows + i * c->sample.stride;
    struct ts_events e = ts_events_of(ts, row, c->sample.edge[i].length, &batch);
    while (survey_next(&e))
      for (size_t b = 0; b < batch.stride; b++)
        c->changes[b] += row[b] != e.row[b] ? 1 : 0;
    c->events += e.n_fired;
  }
}

/* Whether no partition gets more of states [from, to) than the mean plus the fraction `above`
 * of it. */
static bool spreads(const struct choice *c, uint32_t from, uint32_t to, double above) {
  const uint32_t n = c->team->transport.n;
  uint32_t max_load = 0;
  memset(c->load, 0, n * sizeof *c->load);
  for (uint32_t i = from; i < to; i++) {
    const uint32_t load =
        ++c->load[wire_owner(c->team, c->sample.rows + i * c->sample.stride, 0)];
    max_load = MAX_OF(load, max_load);
  }
  const double mean = (double)(to - from) / n;
  return max_load <=
         mean + fmax(mean * above, 3 * sqrt(mean)); /* or three standard deviations */
}

static bool is_even(const struct choice *c) {
  const uint32_t half = c->sample.n / 2;
  return spreads(c, 0, half, EVEN) && spreads(c, half, c->sample.n, EVEN);
}

static int compare(const void *a, const void *b) {
  const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
  return (x > y) - (x < y);
}

/* Sets the mask to one half, and returns how many values that has in the sample. */
static uint32_t take_half(struct choice *c, bool is_front) {
  struct team *t = c->team;
  uint32_t n = 0;
  for (size_t i = 0; i < c->sample.stride / 8; i++)
    t->mask[i] = is_front ? t->whole.halves->front[i] : ~t->whole.halves->front[i];
  for (uint32_t i = 0; i < c->sample.n; i++)
    c->key[i] = wire_key(t, c->sample.rows + i * c->sample.stride);
  sort_items(c->key, c->sample.n, sizeof *c->key, compare);
  for (uint32_t i = 0; i < c->sample.n; i++)
    n += i == 0 || c->key[i] != c->key[i - 1] ? 1 : 0;
  return n;
}

/* Sets the mask to the half with more values. False if it spreads the sample too unevenly. */
static bool take_larger_half(struct choice *c) {
  const uint32_t front = take_half(c, true);
  if (take_half(c, false) < front)
    take_half(c, true);
  return spreads(c, 0, c->sample.n, EVEN_HALF);
}

/* Sets the mask to rarely changing bytes. False if no small set of bytes spreads the sample. */
static bool take_bytes(struct choice *c) {
  uint64_t changes = 0;
  count_changes(c);
  for (uint32_t tries = 0; tries < MAX_TRIES; tries++) {
    size_t best = SIZE_MAX;
    for (size_t b = 0; b < c->sample.stride; b++)
      if (c->changes[b] > 0 && (best == SIZE_MAX || c->changes[b] < c->changes[best]))
        best = b;
    if (best == SIZE_MAX)
      return false;
    changes += c->changes[best];
    c->changes[best] = 0;
    ((uint8_t *)c->team->mask)[best] = 0xFF;
    if (changes * MIXING >= c->events && is_even(c))
      return true;
  }
  return false;
}

/* Sets team.mask to rarely changing bytes under state caching (keeps_nodes), otherwise one
 * half. If that does not spread the sample, all bits are used. False if memory ran out. */
static bool choose(struct team *t) {
  struct choice c = {.team = t, .partition = t->partition[0]};
  struct search *s = &c.partition->search;
  const size_t stride = ts_stride(s->shape);
  const size_t counts = SAMPLE * sizeof *c.key + (stride + t->transport.n) * sizeof(uint32_t);
  size_t bytes;
  /* The sample is allocated last, because it can adapt to the memory that is left. */
  c.key = budget_alloc(s->budget, BUDGET_OTHER, counts);
  const bool fine = c.key != NULL && search_open_sample(s, SAMPLE, &c.sample, &bytes);
  if (fine) {
    c.changes = (uint32_t *)(void *)(c.key + SAMPLE);
    c.load = c.changes + stride;
    if (c.sample.n < EACH * t->transport.n ||
        !(t->keeps_nodes ? take_bytes(&c) : take_larger_half(&c)))
      memset(t->mask, 0xFF, stride);
    search_close_sample(s, &c.sample, bytes);
  }
  budget_free(s->budget, BUDGET_OTHER, c.key, counts);
  return fine;
}

/* Rank 0 chooses. The other ranks' masks are zero, so the bitwise OR of transport_merge()
 * broadcasts the result. */
bool locality_choose(struct team *t) {
  const bool fine = t->transport.first != 0 || choose(t);
  transport_merge(&t->transport, t->mask, ts_stride(t->whole.shape));
  return fine;
}
