/* result_cache.c - a direct-mapped cache: a new result replaces the one with the same hash. */
#include "ir/values/result_cache.h"

#include <string.h>

enum { PLACE_BITS = 8, LARGE = 16 }; /* narrower operands bypass the cache */

struct outcome {
  enum ir_expr_kind kind; /* IR_CONST: the entry is empty */
  struct values a, b, is;
};

struct outcomes {
  struct outcome at[1 << PLACE_BITS];
};

struct outcomes *outcomes_open(struct arena *arena) {
  return ARENA_NEW(arena, struct outcomes);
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

struct values outcomes_of(struct outcomes *outcomes, enum ir_expr_kind kind,
                          const struct values *a, const struct values *b) {
  if ((int64_t)a->high - a->low + b->high - b->low < LARGE)
    return values_of_operator(kind, a, b);
  struct outcome *o = &outcomes->at[mix(mix(kind, a), b) >> (64 - PLACE_BITS)];
  if (o->kind != kind || !is_equal(&o->a, a) || !is_equal(&o->b, b))
    *o = (struct outcome){kind, *a, *b, values_of_operator(kind, a, b)};
  return o->is;
}
