/* covering.c - see covering.h. */
#include "search/reduce/covering.h"

#include "base/prefetch.h"

/* The table takes at most one part in MEMORY_PARTS of the budget. */
enum { FIRST_ENTRIES = 1024, MEMORY_PARTS = 16, COMPARISONS = 4096, CHUNK = 64 };

struct [[gnu::packed]] entry {
  uint64_t hash; /* of the state without its set; 0 in a free entry */
  uint32_t set;
};

struct comparison {
  uint32_t known, set; /* equal in a free one */
  enum search_inclusion result;
};

struct covering {
  struct search_covering sets;
  struct budget *budget;
  uint32_t offset;  /* of the set in a state */
  uint64_t changed; /* the bit of its component */
  struct entry *entry;
  size_t n_entries, n_used;
  struct comparison comparison[COMPARISONS];
};

struct covering *covering_open(const struct search_covering *sets, const struct ts_shape *shape,
                               struct budget *budget) {
  const struct ts_slot *slot = &shape->slot[sets->slot];
  struct covering *c = budget_alloc(budget, BUDGET_OTHER, sizeof *c);
  if (c == NULL)
    return NULL;
  c->sets = *sets;
  c->budget = budget;
  c->offset = slot->offset;
  c->changed = UINT64_C(1) << MIN_OF(shape->variable[slot->variable].component, 63);
  c->n_entries = FIRST_ENTRIES;
  c->entry = budget_map(budget, BUDGET_OTHER, c->n_entries * sizeof *c->entry, false);
  if (c->entry != NULL)
    return c;
  budget_free(budget, BUDGET_OTHER, c, sizeof *c);
  return NULL;
}

void covering_close(struct covering *c) {
  if (c == NULL)
    return;
  budget_unmap(c->budget, BUDGET_OTHER, c->entry, c->n_entries * sizeof *c->entry);
  budget_free(c->budget, BUDGET_OTHER, c, sizeof *c);
}

static struct entry *entry_of(const struct covering *c, uint64_t hash) {
  return &c->entry[hash & (c->n_entries - 1)];
}

/* Doubles the table once it is half full, if there is memory to spare. */
static void grow(struct covering *c) {
  struct entry *old = c->entry;
  const size_t n = c->n_entries, bytes = n * sizeof *old;
  if (c->n_used < n / 2 || 2 * bytes > budget_limit(c->budget) / MEMORY_PARTS ||
      !budget_has_plenty(c->budget, 2 * bytes))
    return;
  struct entry *larger = budget_map(c->budget, BUDGET_OTHER, 2 * bytes, true);
  if (larger == NULL)
    return;
  c->entry = larger;
  c->n_entries = 2 * n;
  for (size_t i = 0; i < n; i++)
    if (old[i].hash != 0)
      *entry_of(c, old[i].hash) = old[i];
  budget_unmap(c->budget, BUDGET_OTHER, old, bytes);
}

static enum search_inclusion compare(struct covering *c, uint32_t known, uint32_t set) {
  struct comparison *k = &c->comparison[hash_finish((uint64_t)known << 32 | set) % COMPARISONS];
  if (k->known != known || k->set != set)
    *k = (struct comparison){known, set, c->sets.compare(c->sets.context, known, set)};
  return k->result;
}

static uint32_t exchange_set(const struct covering *c, uint8_t *row, uint32_t set) {
  uint32_t old;
  memcpy(&old, row + c->offset, sizeof old);
  memcpy(row + c->offset, &set, sizeof set);
  return old;
}

/* The set with which to store a state that has this one. */
static uint32_t choose_set(struct covering *c, uint64_t hash, uint32_t set) {
  struct entry *e = entry_of(c, hash);
  if (e->hash == hash && e->set == set)
    return set;
  const enum search_inclusion order =
      e->hash == hash ? compare(c, e->set, set) : SEARCH_SET_LARGER;
  if (order == SEARCH_SET_INCLUDED)
    return e->set;
  c->n_used += e->hash == 0;
  if (order == SEARCH_SET_LARGER)
    *e = (struct entry){hash, set};
  return set;
}

uint32_t covering_apply(struct covering *c, const struct hash *hash, struct rows *rows,
                        bool has_reduced_sets) {
  uint32_t n_covered = 0, set[CHUNK];
  uint64_t of_model[CHUNK];
  grow(c);
  for (uint32_t from = 0; from < rows->batch.n; from += CHUNK) {
    const uint32_t n = MIN_OF(rows->batch.n - from, CHUNK);
    struct ts_edge *edge = &rows->batch.edge[from];
    for (uint32_t i = 0; i < n; i++) {
      set[i] = exchange_set(c, rows_at(rows, from + i), 0);
      of_model[i] = hash_finish(hash_raw(hash, rows_at(rows, from + i), edge[i].length));
      of_model[i] |= UINT64_C(1) << 63;
      prefetch_write(entry_of(c, of_model[i]));
    }
    for (uint32_t i = 0; i < n; i++) {
      const uint32_t chosen = choose_set(c, of_model[i], set[i]);
      const bool is_covered = chosen != set[i] && !(has_reduced_sets && edge[i].note != 0);
      exchange_set(c, rows_at(rows, from + i), is_covered ? chosen : set[i]);
      if (!is_covered)
        continue;
      edge[i].changed |= c->changed;
      rows->raw[from + i] = hash_raw(hash, rows_at(rows, from + i), edge[i].length);
      rows->hash[from + i] = hash_finish(rows->raw[from + i]);
      n_covered++;
    }
  }
  return n_covered;
}
