/* fingerprints.c - open addressing with linear probing. See fingerprints.h.
 * The entries hold the keys and values, which takes less memory than base's table. */
#include "ts/check/fingerprints.h"

#include <xxhash.h>

struct fingerprint {
  uint64_t hash; /* 0: the entry is free */
  uint32_t value;
};

enum { FIRST_CAPACITY = 256 };

static struct fingerprint *probe(const struct fingerprints *map, uint64_t hash) {
  uint64_t i = hash & (map->capacity - 1);
  while (map->entry[i].hash != 0 && map->entry[i].hash != hash)
    i = (i + 1) & (map->capacity - 1);
  return &map->entry[i];
}

static bool grow(struct fingerprints *map) {
  struct fingerprints old = *map;
  const uint64_t capacity = old.capacity == 0 ? FIRST_CAPACITY : 2 * old.capacity;
  struct fingerprint *entry = budget_alloc(map->budget, BUDGET_OTHER, capacity * sizeof *entry);
  if (entry == NULL)
    return false;
  map->entry = entry;
  map->capacity = capacity;
  for (uint64_t i = 0; i < old.capacity; i++)
    if (old.entry[i].hash != 0)
      *probe(map, old.entry[i].hash) = old.entry[i];
  fingerprints_clear(&old);
  return true;
}

/* The top bit is set, so that it never looks like a free entry. */
static uint64_t hash_of(const uint8_t *state, uint32_t length, uint64_t seed) {
  return XXH3_64bits_withSeed(state, length, seed) | UINT64_C(1) << 63;
}

bool fingerprints_has(const struct fingerprints *map, const uint8_t *state, uint32_t length,
                      uint64_t seed) {
  return map->n > 0 && probe(map, hash_of(state, length, seed))->hash != 0;
}

uint32_t *fingerprints_at(struct fingerprints *map, const uint8_t *state, uint32_t length,
                          uint64_t seed) {
  if (4 * map->n >= 3 * map->capacity && !grow(map))
    return NULL;
  const uint64_t hash = hash_of(state, length, seed);
  struct fingerprint *entry = probe(map, hash);
  map->n += entry->hash == 0 ? 1 : 0;
  entry->hash = hash;
  return &entry->value;
}

void fingerprints_clear(struct fingerprints *map) {
  budget_free(map->budget, BUDGET_OTHER, map->entry, map->capacity * sizeof *map->entry);
  *map = (struct fingerprints){.budget = map->budget};
}
