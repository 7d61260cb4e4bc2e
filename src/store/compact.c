/* compact.c - hash compaction: only some bits of each state's hash are kept.
 *
 * Wolper and Leroy ("Reliable hashing without collision detection", CAV 1993) and Stern and
 * Dill ("Improved probabilistic verification by hash compaction", CHARME 1995) keep a hash
 * instead of the state, so two states with the same hash count as one. This is Spin's option
 * HC. Here a state's value is the highest `width` bits of its hash, and the values are kept in
 * a quotienting table (values/values.c). When memory is short and the user did not fix the
 * width, all values drop low bits.
 *
 * For a uniform hash, a new state looks visited with probability p = entries / 2^width. Each
 * stored state therefore accounts for p / (1 - p) expected omissions
 * (src/search/forget/PROOFS.md). Values that merge when bits are dropped cause no omission,
 * because both states were already accepted as new.
 */
#include "store/store.h"
#include "store/values/values.h"

#include <assert.h>

#define COMPACT_BATCH 128u /* rows whose cache lines are prefetched at once */

enum { MARGIN = 12 /* minimum width above log2(states): 1 in 4096 is omitted */ };

struct store {
  struct store_work work; /* shared by all workers */
  struct hash_set values;
  uint64_t states; /* states accepted as new */
  /* The expected number of omitted states. */
  double omissions;
  double value_chance; /* probability that a hash has a given value */
  uint64_t hash_mask;  /* for tests; 0: all bits */
  uint32_t hash_bits;  /* for tests; 64: all bits */
  bool automatic;      /* the width may shrink */
  uint64_t migrating;  /* states that migrate here from a store that frees memory as they do */
};

/* Must be called whenever the width changes. */
static void set_chance(struct store *s) {
  uint32_t width = s->values.layout.width, bits = MIN_OF(width, s->hash_bits);
  s->value_chance = 1 / ((double)(UINT64_C(1) << (bits - 1)) * 2);
}

/* A state's value. */
static inline uint64_t masked_hash(const struct store *s, uint64_t hash) {
  return store_hash(s->hash_mask, hash) & s->values.kept;
}

/* Drops low bits of all values, so that more fit into the same memory. False if fewer than
 * log2(entries) + MARGIN bits would be left. */
static bool narrow(struct store *s) {
  uint32_t log = 64u - (uint32_t)__builtin_clzll(s->values.entries | 1);
  bool narrowed = values_narrow(&s->values, log + MARGIN);
  set_chance(s);
  return narrowed;
}

/* Whether to drop bits rather than grow: growing would take more than a quarter of the free
 * budget, and the values are wider than is needed to distinguish the states. */
static bool should_narrow(const struct hash_set *v) {
  enum {
    SAFE_BITS = 10
  }; /* with 2 log2 n + SAFE_BITS bits, 1 search in 2000 has an omission */
  uint64_t left = budget_left_nominal(v->budget);
  uint32_t log = 64u - (uint32_t)__builtin_clzll(v->entries | 1);
  return v->bytes / 4 > left / 4 && v->layout.width > 2 * log + SAFE_BITS;
}

/* Makes sure that one more entry fits. The table normally grows by a quarter (the argument 4 is
 * a divisor), and during a migration by the smallest step if nothing else helps. A table that
 * can neither grow nor narrow is filled beyond its usual load. False if that limit is reached
 * too. */
static bool reserve_entry(struct store *s) {
  struct hash_set *v = &s->values;
  if (v->broken)
    return false;
  if (!values_is_full(v))
    return true;
  if ((s->automatic && should_narrow(v) && narrow(s)) || values_grow(v, 4) ||
      (s->automatic && narrow(s)) ||
      (v->entries < s->migrating && values_grow(v, VALUES_MAX_DIVISOR)))
    return !v->broken;
  return values_overfill(v);
}

/* The largest width at which a table in two thirds of the available memory holds twice the
 * migrating states, but not less than MARGIN requires. The table consists of `homes` lines of
 * LINE bytes, and counts as full at a load of 7/8. */
static uint32_t fitting_width(const struct store_config *config) {
  uint32_t width = VALUES_MAX_WIDTH,
           log = 64u - (uint32_t)__builtin_clzll(2 * config->states | 1);
  uint64_t homes = config->available / LINE / 3 * 2;
  if (config->states == 0 || homes < VALUES_MIN_HOMES)
    return VALUES_MAX_WIDTH;
  while (width > log + MARGIN &&
         line_layout(homes, width).slots * homes / 8 * 7 < 2 * config->states)
    width--;
  return width;
}

static struct store *compact_open(const struct store_config *config) {
  struct store *s = budget_alloc(config->budget, BUDGET_STORE, sizeof *s);
  uint32_t width = config->parameter ? config->parameter : fitting_width(config);
  if (!s)
    return NULL;
  if (!values_open(&s->values, config->budget, width)) {
    budget_free(config->budget, BUDGET_STORE, s, sizeof *s);
    return NULL;
  }
  s->work.store = s;
  s->automatic = config->parameter == 0;
  s->migrating = config->states;
  s->hash_bits = config->hash_bits > 0 && config->hash_bits < 64 ? config->hash_bits : 64;
  s->hash_mask = store_hash_mask(config);
  set_chance(s);
  return s;
}

static void compact_close(struct store *s) {
  if (!s)
    return;
  struct budget *budget = s->values.budget;
  values_close(&s->values);
  budget_free(budget, BUDGET_STORE, s, sizeof *s);
}

static struct store_work *compact_begin(struct store *s) {
  return &s->work;
}

static void compact_end(struct store_work *) {
}

static inline void prefetch(const struct store *s, const uint64_t *hash, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    values_prefetch(&s->values, masked_hash(s, hash[i]));
}

static void compact_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  prefetch(work->store, hash, n);
}

static uint32_t compact_put(struct store_work *work, struct rows *rows, uint32_t from,
                            uint32_t to) {
  struct store *s = work->store;
  const uint64_t *hash = rows->hash;
  uint8_t *answer = rows->answer;
  while (from < to) {
    uint32_t end = to - from < COMPACT_BATCH ? to : from + COMPACT_BATCH;
    prefetch(s, hash + from, end - from);
    for (; from < end; from++) {
      rows->ref[from] = 0;
      answer[from] = values_has(&s->values, masked_hash(s, hash[from])) ? STORE_OLD : STORE_NEW;
      if (answer[from] == STORE_OLD)
        continue;
      if (__builtin_expect(values_is_full(&s->values), 0)) {
        if (!reserve_entry(s))
          return from;
        if (values_has(&s->values, masked_hash(s, hash[from]))) { /* matches at the new width */
          answer[from] = STORE_OLD;
          continue;
        }
      }
      double p = (double)s->values.entries * s->value_chance;
      s->omissions += p / (1 - p);
      values_add(&s->values, masked_hash(s, hash[from]));
      s->states++;
    }
  }
  return to;
}

static void compact_find(struct store_work *work, struct rows *rows, uint32_t from,
                         uint32_t to) {
  const struct store *s = work->store;
  while (from < to) {
    uint32_t end = to - from < COMPACT_BATCH ? to : from + COMPACT_BATCH;
    prefetch(s, rows->hash + from, end - from);
    for (; from < end; from++) {
      bool old = values_has(&s->values, masked_hash(s, rows->hash[from]));
      rows->answer[from] = old ? STORE_OLD : STORE_NEW;
      rows->ref[from] = old ? 0 : STORE_NONE;
    }
  }
}

static uint32_t compact_each(struct store_work *work, uint64_t *cursor, struct rows *rows,
                             uint64_t *) {
  assert(rows->batch.capacity >= STORE_DRAIN);
  return values_list(&work->store->values, cursor, rows->hash, rows->batch.capacity);
}

static void compact_release(struct store_work *work, uint64_t cursor, uint32_t) {
  values_release(&work->store->values, cursor);
}

static void compact_usage(const struct store *s, struct store_usage *usage) {
  *usage = (struct store_usage){.states = s->states, .omissions = s->omissions};
  usage->omission_chance = (double)s->values.entries * s->value_chance;
  usage->kept_bits = s->values.layout.width;
  usage->index_bytes = (s->values.bytes + 4095) & ~(uint64_t)4095;
  usage->bytes = usage->index_bytes + sizeof *s;
  usage->reserved = usage->bytes;
}

static const char *compact_check(struct store_work *work) {
  const struct store *s = work->store;
  const char *broken = values_check(&s->values);
  if (!broken && !s->values.draining && s->values.entries > s->states)
    broken = "compact: more values than states";
  return broken;
}

static void compact_save(const struct store *s, struct sink *sink) {
  sink_section(sink, "compact");
  sink_put_number(sink, s->states);
  sink_put_number(sink, s->migrating);
  sink_put(sink, &s->omissions, sizeof s->omissions);
  values_save(&s->values, sink);
}

static bool compact_load(struct store *s, struct sink *sink) {
  sink_section(sink, "compact");
  s->states = sink_take_number(sink);
  s->migrating = sink_take_number(sink);
  sink_take(sink, &s->omissions, sizeof s->omissions);
  if (!values_load(&s->values, sink, !s->automatic))
    return false;
  set_chance(s);
  return true;
}

const struct store_kind store_compact = {
    .name = "compact",
    .summary = "hash compaction: a few hash bits per state; small, but may miss states",
    .has = STORE_DRAINS | STORE_SAVES,
    .min_parameter = 16,
    .max_parameter = 64,
    .parameter = "bits kept per state",
    .open = compact_open,
    .close = compact_close,
    .begin = compact_begin,
    .end = compact_end,
    .put = compact_put,
    .find = compact_find,
    .prefetch = compact_prefetch,
    .each = compact_each,
    .release = compact_release,
    .usage = compact_usage,
    .check = compact_check,
    .save = compact_save,
    .load = compact_load,
};
