/* result_cache.c - a direct-mapped cache: a new result replaces the one with the same hash. See
 * result_cache.h. */
#include "ir/values/result_cache.h"

#include <string.h>

enum { INDEX_BITS = 8, LARGE = 16 }; /* narrower operands bypass the cache */

struct cache_entry {
  enum ir_expr_kind kind; /* IR_CONST: the entry is empty */
  struct values a, b, result;
};

static_assert(IR_CONST == 0, "a zeroed entry must be empty");
static_assert(sizeof(struct values) == 2 * sizeof(int32_t) + VALUES_WORDS * sizeof(uint64_t),
              "is_equal() would compare padding");

struct result_cache {
  struct cache_entry at[1 << INDEX_BITS];
};

struct result_cache *result_cache_open(struct arena *arena) {
  return ARENA_NEW(arena, struct result_cache);
}

static bool is_equal(const struct values *a, const struct values *b) {
  return memcmp(a, b, sizeof *a) == 0;
}

static uint64_t mix(uint64_t hash, const struct values *s) {
  hash = (hash ^ (uint32_t)s->low ^ (uint64_t)(uint32_t)s->high << 32) *
         UINT64_C(0x9E3779B97F4A7C15);
  for (uint32_t i = 0; i < VALUES_WORDS; i++)
    hash = (hash ^ hash >> 29 ^ s->bit[i]) * UINT64_C(0x9E3779B97F4A7C15);
  return hash;
}

struct values result_cache_apply(struct result_cache *cache, enum ir_expr_kind kind,
                                 const struct values *a, const struct values *b) {
  if ((int64_t)a->high - a->low + b->high - b->low < LARGE)
    return values_of_operator(kind, a, b);
  struct cache_entry *o = &cache->at[mix(mix(kind, a), b) >> (64 - INDEX_BITS)];
  if (o->kind != kind || !is_equal(&o->a, a) || !is_equal(&o->b, b))
    *o = (struct cache_entry){kind, *a, *b, values_of_operator(kind, a, b)};
  return o->result;
}
