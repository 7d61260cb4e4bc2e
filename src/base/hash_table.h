/* hash_table.h - an index from hashes to numbers, usually positions in the caller's array.
 *
 * The caller keeps the keys and compares them, so one table serves all types of key:
 *
 *   for (struct hash_probe p = hash_table_probe(&table, hash); hash_table_next(&p);)
 *     if (is_equal(&item[p.number], key))
 *       return p.number;
 *   hash_table_add(arena, &table, hash, n_items);
 *
 * Only the low 32 bits of a hash count, and they must be well mixed. Entries cannot be removed.
 * A table takes all its memory either from an arena or from a budget.
 */
#ifndef CAIRN_BASE_HASH_TABLE_H
#define CAIRN_BASE_HASH_TABLE_H

#include "base/arena.h"

struct hash_table { /* all zero: empty */
  struct hash_slot *slot;
  uint32_t n, capacity;
};

struct hash_probe {
  const struct hash_table *table;
  uint32_t hash, at;
  uint32_t number; /* set by hash_table_next() */
};

/* Begins a look-up, which is valid until the table changes. */
static inline struct hash_probe hash_table_probe(const struct hash_table *t, uint64_t hash) {
  return (struct hash_probe){.table = t, .hash = (uint32_t)hash, .at = (uint32_t)hash};
}

/* Advances to another number with the probe's hash, in no fixed order. False if none is left.
 */
bool hash_table_next(struct hash_probe *);

/* Adds a number below UINT32_MAX. If memory runs out, it jumps to the arena's guard. */
void hash_table_add(struct arena *, struct hash_table *, uint64_t hash, uint32_t number);

/* Reserves space for one hash_table_insert(), as BUDGET_OTHER. False, with no change, if memory
 * ran out. */
[[nodiscard]] bool hash_table_reserve(struct budget *, struct hash_table *);
void hash_table_insert(struct hash_table *, uint64_t hash, uint32_t number);
void hash_table_free(struct budget *, struct hash_table *);

#endif
