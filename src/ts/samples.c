/* samples.c - counts the uses of actions and sets, and keeps the states with new ones. See
 * samples.h. */
#include "ts/samples.h"

#include "base/array.h"
#include "base/sink.h"

#include <string.h>

enum {
  SET_COUNTERS = 1 << 12, /* sets of several actions share these, by their hashes */
  ALL_EXPANSIONS = 4096,  /* the audit tests as many within a tenth of a second */
  MAX_BYTES = 4 << 20,    /* more samples could not be tested within the audit's time */
  BUDGET_PART = 128
};

/* A sample is its row, its actions padded to whole words, and this. */
struct trailer {
  uint32_t rank, length;
  uint64_t n_chosen;
};

struct samples {
  struct budget *budget;
  uint32_t stride, n_actions, n_statements;
  uint32_t unseen, end_unseen; /* the statements outside this range have been executed */
  bool has_gaps;
  uint64_t expansions;
  uint8_t *data;
  uint64_t used, capacity, max_bytes;
  uint8_t *seen;   /* by statement, as ts_batch.reached was at the last sample */
  uint32_t uses[]; /* by action in a full expansion, by action in a reduced set, and by set */
};

static size_t counter_bytes(uint32_t n_actions) {
  return (2 * (size_t)n_actions + SET_COUNTERS) * sizeof(uint32_t);
}

static size_t own_bytes(uint32_t n_actions, uint32_t n_statements) {
  return sizeof(struct samples) + counter_bytes(n_actions) + n_statements;
}

struct samples *samples_open(const struct ts_shape *shape, struct budget *budget) {
  const uint32_t n_statements = ts_notes(shape)->n_statements;
  const uint64_t part = budget_limit(budget) / BUDGET_PART;
  struct samples *s =
      budget_alloc(budget, BUDGET_OTHER, own_bytes(shape->n_actions, n_statements));
  if (s == NULL)
    return NULL;
  s->budget = budget;
  s->stride = ts_stride(shape);
  s->n_actions = shape->n_actions;
  s->n_statements = n_statements;
  s->end_unseen = n_statements;
  s->max_bytes = MIN_OF(part, MAX_BYTES);
  s->seen = (uint8_t *)s->uses + counter_bytes(s->n_actions);
  return s;
}

void samples_close(struct samples *s, struct budget *budget) {
  if (s == NULL)
    return;
  array_free(budget, BUDGET_OTHER, s->data, s->capacity);
  budget_free(budget, BUDGET_OTHER, s, own_bytes(s->n_actions, s->n_statements));
}

static bool reserve(struct samples *s, uint64_t bytes) {
  while (s->capacity - s->used < bytes) {
    uint8_t *grown = array_grow(s->budget, BUDGET_OTHER, s->data, &s->capacity, 1);
    if (grown == NULL)
      return false;
    s->data = grown;
  }
  return true;
}

static uint64_t action_bytes(uint64_t n_chosen) {
  return (n_chosen + 1) / 2 * sizeof(uint64_t);
}

/* Half of the space is left to first uses, and a quarter to second ones. */
static __attribute__((noinline)) void keep(struct samples *s, const uint8_t *state,
                                           struct trailer t, const struct ts_edge *chosen) {
  const uint64_t bytes = s->stride + action_bytes(t.n_chosen) + sizeof t;
  if (s->used + bytes > s->max_bytes >> MIN_OF(t.rank, 2) || !reserve(s, bytes)) {
    s->has_gaps = true;
    return;
  }
  uint8_t *at = memset(s->data + s->used, 0, bytes);
  memcpy(at, state, t.length);
  for (uint32_t i = 0; i < t.n_chosen; i++)
    memcpy(at + s->stride + i * sizeof(uint32_t), &chosen[i].event.action, sizeof(uint32_t));
  memcpy(at + bytes - sizeof t, &t, sizeof t);
  s->used += bytes;
}

/* True if a statement has been executed for the first time. */
static bool has_new_statement(struct samples *s, const uint8_t *reached) {
  const uint32_t first = s->unseen, n = s->end_unseen - first;
  if (n == 0 || reached == NULL || memcmp(reached + first, s->seen + first, n) == 0)
    return false;
  memcpy(s->seen + first, reached + first, n);
  while (s->unseen < s->end_unseen && s->seen[s->unseen])
    s->unseen++;
  while (s->unseen < s->end_unseen && s->seen[s->end_unseen - 1])
    s->end_unseen--;
  return true;
}

/* Counts a use. Returns the count if it is a power of two, and otherwise 0. */
static inline uint32_t use(uint32_t *counter) {
  const uint32_t n = ++*counter;
  return __builtin_expect((n & (n - 1)) == 0, 0) ? n : 0;
}

void samples_offer(struct samples *s, const uint8_t *state, uint32_t length,
                   const struct ts_batch *batch, uint32_t from, bool is_reduced) {
  const struct ts_edge *edge = batch->edge + from;
  const uint32_t n = batch->n - from;
  uint32_t *uses = s->uses + (is_reduced ? s->n_actions : 0);
  uint32_t ranks = has_new_statement(s, batch->reached) ? 1 : 0; /* a bit for each */
  for (uint32_t i = 0; i < n; i++)
    ranks |= use(&uses[edge[i].event.action]);
  if (is_reduced && n > 1) {
    uint32_t hash = 0;
    for (uint32_t i = 0; i < n; i++)
      hash = (hash + edge[i].event.action + 1) * 0x9E3779B1u;
    ranks |= use(&s->uses[2 * (size_t)s->n_actions + (hash >> 16) % SET_COUNTERS]);
  }
  s->expansions++;
  if (s->expansions > ALL_EXPANSIONS && ranks == 0) {
    s->has_gaps = true;
    return;
  }
  const uint32_t rank = ranks == 0 ? SAMPLES_RANKS - 1 : (uint32_t)__builtin_ctz(ranks);
  keep(s, state, (struct trailer){rank, length, is_reduced ? n : 0}, edge);
}

void samples_merge(struct samples *s, const struct samples *from) {
  const bool fits = from != NULL && reserve(s, from->used);
  s->expansions += fits ? from->expansions : 0;
  s->has_gaps |= !fits || from->has_gaps || s->expansions > ALL_EXPANSIONS;
  if (!fits || from->used == 0)
    return;
  memcpy(s->data + s->used, from->data, from->used);
  s->used += from->used;
}

bool samples_serialize(struct samples *s, struct sink *sink) {
  uint64_t used = s->used;
  sink_pass(sink, &s->has_gaps, sizeof s->has_gaps);
  sink_pass_number(sink, &s->expansions);
  sink_pass(sink, s->uses, counter_bytes(s->n_actions) + s->n_statements);
  sink_pass_count(sink, &used, MAX_BYTES);
  if (sink_is_reading(sink) && !reserve(s, used))
    return false;
  if (used > 0)
    sink_pass(sink, s->data, used);
  s->used = sink_is_ok(sink) ? used : 0;
  return sink_is_ok(sink);
}

bool samples_are_all(const struct samples *s) {
  return !s->has_gaps;
}

bool samples_next(const struct samples *s, uint64_t *cursor, struct sample *sample) {
  struct trailer t;
  if (*cursor >= s->used)
    return false;
  const uint8_t *end = s->data + s->used - *cursor - sizeof t;
  memcpy(&t, end, sizeof t);
  const uint8_t *actions = end - action_bytes(t.n_chosen);
  *sample = (struct sample){t.rank, t.length, (uint32_t)t.n_chosen,
                            (const uint32_t *)(const void *)actions, actions - s->stride};
  *cursor += sizeof t + action_bytes(t.n_chosen) + s->stride;
  return true;
}
