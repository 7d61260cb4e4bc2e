/* nodes.h - a table that assigns numbers to 64-bit keys: the nodes at one tree position.
 *
 * Each key gets a free number, from 0 on, and keeps it. The key of a leaf is a piece of a
 * state, and that of an inner node is the pair of its children's numbers. The hash table has
 * four bytes per slot and is rebuilt from the keys when it grows, so two copies of it never
 * coexist.
 */
#ifndef CAIRN_STORE_PARTS_NODES_H
#define CAIRN_STORE_PARTS_NODES_H

#include "base/budget.h"
#include "base/prefetch.h"

#include <stdint.h>

#define NODES_NONE UINT32_MAX

struct nodes {
  uint64_t *key; /* by number; for a free number, the next free one */
  uint32_t *slot;
  uint64_t *dead;  /* bitmap of free numbers; NULL before the first sweep */
  uint64_t n;      /* numbers assigned, including those freed since */
  uint64_t n_free; /* numbers that are free */
  uint32_t free;   /* the head of the free list */
  uint64_t capacity, slots, dead_capacity;
  uint32_t id_bits; /* low bits of a slot: number + 1; above them a tag */
  uint64_t hash_mask;
};

/* Allocates nothing. Only the hash bits in `hash_mask` are used; tests clear some. */
void nodes_init(struct nodes *, uint64_t hash_mask);
void nodes_free(struct nodes *, struct budget *, enum budget_purpose);
uint64_t nodes_reserved(const struct nodes *);
uint64_t nodes_used(const struct nodes *);

/* Inserts a new key and returns its number, or NODES_NONE if memory ran out. */
uint32_t nodes_add(struct nodes *, struct budget *, enum budget_purpose, uint64_t key,
                   uint64_t hash);

/* Frees the numbers whose bit in `live` is 0. False, and nothing changes, if memory ran out. */
[[nodiscard]] bool nodes_sweep(struct nodes *, struct budget *, enum budget_purpose,
                               const uint64_t *live);

/* Whether this number is in use. */
static inline bool nodes_has(const struct nodes *t, uint64_t id) {
  return id < t->n && !(id < t->dead_capacity && t->dead[id / 64] >> (id % 64) & 1);
}

/* A description of the first broken invariant, or NULL. */
const char *nodes_check(const struct nodes *);

static inline uint64_t nodes_hash(const struct nodes *t, uint64_t key) {
  unsigned __int128 product =
      (unsigned __int128)(key ^ UINT64_C(0x9E3779B97F4A7C15)) * UINT64_C(0xA0761D6478BD642F);
  uint64_t hash = (uint64_t)product ^ (uint64_t)(product >> 64);
  if (__builtin_expect(t->hash_mask != UINT64_MAX, 0))
    hash = (hash & t->hash_mask) * UINT64_C(0x9E3779B97F4A7C15);
  return hash;
}

static inline uint64_t nodes_home(const struct nodes *t, uint64_t hash) {
  return (uint64_t)((unsigned __int128)hash * t->slots >> 64);
}

static inline void nodes_prefetch(const struct nodes *t, uint64_t hash) {
  if (t->slots > 0)
    prefetch_read(t->slot + nodes_home(t, hash));
}

/* Prefetches the key that a lookup will compare first. */
static inline void nodes_prefetch_key(const struct nodes *t, uint64_t hash) {
  if (t->slots == 0)
    return;
  uint32_t slot = t->slot[nodes_home(t, hash)];
  if (slot != 0)
    prefetch_read(t->key + (slot & ((UINT64_C(1) << t->id_bits) - 1)) - 1);
}

/* The number of a key, or NODES_NONE. */
static inline uint32_t nodes_find(const struct nodes *t, uint64_t key, uint64_t hash) {
  if (t->slots == 0)
    return NODES_NONE;
  uint64_t mask = (UINT64_C(1) << t->id_bits) - 1;
  uint32_t want = (uint32_t)(hash << t->id_bits);
  for (uint64_t i = nodes_home(t, hash);;) {
    uint32_t slot = t->slot[i];
    if (slot == 0)
      return NODES_NONE;
    if (((slot ^ want) & ~mask & UINT32_MAX) == 0) {
      uint32_t id = (uint32_t)(slot & mask) - 1;
      if (t->key[id] == key)
        return id;
    }
    i = i + 1 == t->slots ? 0 : i + 1;
  }
}

#endif
