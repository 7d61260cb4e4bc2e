/* locality.c - a partition function under which few events cross partitions.
 *
 * The owner of a state is a hash of some of its bytes. In a sample of states, the bytes that
 * events change least often are taken one by one, until both halves of the sample, the first
 * states and deep ones, are spread evenly. Bytes that hardly ever change would keep a partition
 * busy while the others wait, so more are taken until they do.
 */
#include "search/parallel/team.h"

#include <string.h>

enum {
  SAMPLE = 4096, /* states */
  EACH = 16,     /* of them for each partition at least, or the whole state is hashed */
  EVEN = 3,      /* the fullest partition has at most one part in this many above the mean */
  MIXING = 5,    /* the bytes change at least once in this many events */
  MOST_TRIES = 256
};

struct choice {
  struct team *team;
  struct partition *partition; /* whose rows are used */
  struct ts_batch sample;
  uint32_t *changes; /* by byte; 0: never, or it was taken */
  uint64_t events;
  uint32_t *load; /* by partition */
};

static void count_changes(struct choice *c) {
  const struct ts *ts = c->team->whole.ts;
  struct ts_batch *walk = &c->partition->worker.walk;
  for (uint32_t i = 0; i < c->sample.n; i++) {
    const uint8_t *row = c->sample.rows + i * c->sample.stride;
    struct ts_event cursor = {0, 0};
    for (bool more = true; more;) {
      walk->n = 0;
      more =
          ts_code(ts)->successors(ts, row, c->sample.edge[i].length, &cursor, NULL, walk) == 1;
      c->events += walk->n;
      for (uint32_t k = 0; k < walk->n; k++)
        for (size_t b = 0; b < walk->stride && walk->edge[k].kind != TS_MODEL_ERROR; b++)
          c->changes[b] += row[b] != walk->rows[k * walk->stride + b];
    }
  }
}

/* Of states [from, to) of the sample. */
static bool is_even(const struct choice *c, uint32_t from, uint32_t to) {
  const uint32_t n = c->team->transport.n;
  uint32_t most = 0;
  memset(c->load, 0, n * sizeof *c->load);
  for (uint32_t i = from; i < to; i++) {
    const uint32_t load =
        ++c->load[wire_owner(c->team, c->sample.rows + i * c->sample.stride, 0)];
    most = load > most ? load : most;
  }
  return (uint64_t)most * n * EVEN <= (uint64_t)(to - from) * (EVEN + 1);
}

/* False: no small set of bytes spreads the sample. */
static bool take_bytes(struct choice *c) {
  const uint32_t half = c->sample.n / 2;
  uint64_t changes = 0;
  count_changes(c);
  for (uint32_t tries = 0; tries < MOST_TRIES; tries++) {
    size_t best = SIZE_MAX;
    for (size_t b = 0; b < c->sample.stride; b++)
      if (c->changes[b] > 0 && (best == SIZE_MAX || c->changes[b] < c->changes[best]))
        best = b;
    if (best == SIZE_MAX)
      return false;
    changes += c->changes[best];
    c->changes[best] = 0;
    ((uint8_t *)c->team->mask)[best] = 0xFF;
    if (changes * MIXING >= c->events && is_even(c, 0, half) && is_even(c, half, c->sample.n))
      return true;
  }
  return false;
}

static bool choose(struct team *t) {
  struct choice c = {.team = t, .partition = t->partition[0]};
  struct search *s = &c.partition->search;
  const size_t stride = ts_stride(s->shape),
               counts = (stride + t->transport.n) * sizeof(uint32_t);
  size_t bytes;
  if (!search_open_sample(s, SAMPLE, &c.sample, &bytes))
    return false;
  c.changes = budget_alloc(s->budget, BUDGET_OTHER, counts);
  const bool fine = c.changes != NULL;
  if (fine) {
    c.load = c.changes + stride;
    if (c.sample.n < EACH * t->transport.n || !take_bytes(&c))
      memset(t->mask, 0xFF, stride);
  }
  budget_free(s->budget, BUDGET_OTHER, c.changes, counts);
  search_close_sample(s, &c.sample, bytes);
  return fine;
}

bool locality_choose(struct team *t) {
  const bool fine = t->transport.first != 0 || choose(t);
  transport_merge(&t->transport, t->mask, ts_stride(t->whole.shape));
  return fine;
}
