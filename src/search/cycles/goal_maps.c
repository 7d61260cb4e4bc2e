/* goal_maps.c - see goal_maps.h. */
#include "search/cycles/goal_maps.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/hash_table.h"
#include "ts/representative.h"

#include <assert.h>
#include <string.h>
#include <xxhash.h>

enum { KEPT_BYTES = 1 << 20 };

struct goal_maps {
  const struct ts_group *group;
  struct budget *budget;
  uint32_t words, n_goals, n_parts; /* the goals from n_goals on stay in place */
  /* A table has the image of each goal as a uint16_t, followed by its `who`. */
  uint8_t *tables;
  uint64_t n, capacity;
  struct hash_table index;
  uint32_t *goal_of; /* by part: its goal, or TS_NONE */
  uint32_t *image;   /* scratch, by part */
  uint32_t numbers[];
};

static size_t own_bytes(uint32_t n_parts) {
  return sizeof(struct goal_maps) + 2 * (size_t)n_parts * sizeof(uint32_t);
}

static size_t table_bytes(const struct goal_maps *m) {
  return (m->n_goals + (m->group->n_members + (size_t)1) / 2) * sizeof(uint16_t);
}

static uint16_t *table_of(const struct goal_maps *m, uint64_t map) {
  return (uint16_t *)(void *)(m->tables + map * table_bytes(m));
}

struct goal_maps *goal_maps_open(const struct ts_group *group, uint32_t words,
                                 struct budget *budget) {
  const uint32_t n_parts = group->parts.first_state;
  struct goal_maps *m = budget_alloc(budget, BUDGET_OTHER, own_bytes(n_parts));
  if (m == NULL)
    return NULL;
  *m = (struct goal_maps){.group = group, .budget = budget, .words = words, .n_parts = n_parts};
  m->goal_of = m->numbers;
  m->image = m->numbers + n_parts;
  for (uint32_t i = 0; i < n_parts; i++)
    m->goal_of[i] = TS_NONE;
  return m;
}

static void free_tables(struct goal_maps *m) {
  array_free(m->budget, BUDGET_OTHER, m->tables, m->capacity * table_bytes(m));
  hash_table_free(m->budget, &m->index);
  m->index = (struct hash_table){0};
  m->tables = NULL;
  m->n = m->capacity = 0;
}

void goal_maps_close(struct goal_maps *m) {
  if (m == NULL)
    return;
  free_tables(m);
  budget_free(m->budget, BUDGET_OTHER, m, own_bytes(m->n_parts));
}

void goal_maps_trim(struct goal_maps *m) {
  if (m->capacity * table_bytes(m) > KEPT_BYTES)
    free_tables(m);
}

void goal_maps_link(struct goal_maps *m, uint32_t goal, uint32_t part) {
  assert(m->capacity == 0 && part < m->n_parts && goal < 64 * m->words && goal <= UINT16_MAX);
  m->goal_of[part] = goal;
  m->n_goals = MAX_OF(m->n_goals, goal + 1);
}

/* A process without a goal is exempt from fairness. So is then its preimage, whose goal no
 * state enables, and which may stay in place. */
static void fill_table(struct goal_maps *m, uint16_t *table, const uint8_t *who) {
  for (uint32_t i = 0; i < m->n_goals; i++)
    table[i] = (uint16_t)i;
  for (uint32_t i = 0; i < m->n_parts; i++)
    m->image[i] = i;
  symmetry_arrange_parts(m->group, m->image, m->n_parts, who);
  for (uint32_t i = 0; i < m->n_parts; i++)
    if (m->goal_of[i] != TS_NONE && m->goal_of[m->image[i]] != TS_NONE)
      table[m->goal_of[i]] = (uint16_t)m->goal_of[m->image[i]];
  memcpy(table + m->n_goals, who, m->group->n_members);
}

uint32_t goal_maps_find(struct goal_maps *m, const uint8_t *who) {
  const uint64_t hash = XXH3_64bits(who, m->group->n_members);
  for (struct hash_probe p = hash_table_probe(&m->index, hash); hash_table_next(&p);)
    if (memcmp(table_of(m, p.number) + m->n_goals, who, m->group->n_members) == 0)
      return p.number;
  if (m->n == m->capacity) {
    uint8_t *more =
        array_grow(m->budget, BUDGET_OTHER, m->tables, &m->capacity, table_bytes(m));
    if (more == NULL)
      return TS_NONE;
    m->tables = more;
  }
  if (m->n == TS_NONE || !hash_table_reserve(m->budget, &m->index))
    return TS_NONE;
  fill_table(m, table_of(m, m->n), who);
  hash_table_insert(&m->index, hash, (uint32_t)m->n);
  return (uint32_t)m->n++;
}

void goal_maps_apply(const struct goal_maps *m, uint32_t map, const uint64_t *goals,
                     uint64_t *image) {
  const uint16_t *table = table_of(m, map);
  memset(image, 0, m->words * sizeof *image);
  for (uint32_t word = 0; word < m->words; word++)
    for (uint64_t rest = goals[word]; rest != 0; rest &= rest - 1) {
      const uint32_t goal = 64 * word + (uint32_t)__builtin_ctzll(rest);
      bits_set(image, goal < m->n_goals ? table[goal] : goal);
    }
}
