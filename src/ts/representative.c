/* representative.c - see representative.h.
 *
 * The members are sorted by their keys (symmetry_keys.h). A state is only ever changed by the
 * group's renamings, so poor keys cost duplicates, and never a verdict.
 */
#include "ts/representative.h"

#include <assert.h>
#include <string.h>

void symmetry_identity(const struct ts_group *g, uint8_t *who) {
  for (uint32_t i = 0; i < g->n_members; i++)
    who[i] = (uint8_t)i;
}

/* A state and some parts that are being renamed. `key` and `who` are by member. `state` and
 * `who` may be NULL. */
struct sorting {
  uint8_t *state;
  uint32_t length;
  uint32_t *part, n_parts;
  uint32_t *key;
  uint8_t *who;
  uint64_t changed;
};

static void apply(const struct ts_renaming *r, struct sorting *s) {
  if (s->state != NULL)
    symmetry_rename(r, s->state, s->length);
  for (uint32_t i = 0; i < s->n_parts; i++)
    s->part[i] = r->part[s->part[i]];
  s->changed |= r->changed;
}

/* Applies a renaming that swaps members i and k. */
static void swap_members(const struct ts_renaming *r, uint32_t i, uint32_t k,
                         struct sorting *s) {
  const uint32_t key = s->key[i];
  s->key[i] = s->key[k];
  s->key[k] = key;
  apply(r, s);
  if (s->who != NULL) {
    const uint8_t who = s->who[i];
    s->who[i] = s->who[k];
    s->who[k] = who;
  }
}

/* Insertion sort, since a successor of a sorted state is almost sorted. */
static void sort_by_neighbours(const struct ts_class *c, struct sorting *s) {
  const uint32_t *key = s->key + c->first;
  for (uint32_t i = 1; i < c->n; i++)
    for (uint32_t k = i; k > 0 && key[k - 1] > key[k]; k--)
      swap_members(&c->renaming[k - 1], c->first + k - 1, c->first + k, s);
}

/* Sorts the keys alone first. Each swap then brings a member to a place for its key, and leaves
 * those alone that are at one. */
static void sort_by_swaps(const struct ts_class *c, struct sorting *s) {
  const uint32_t *key = s->key + c->first;
  uint32_t sorted[TS_MAX_MEMBERS];
  for (uint32_t i = 0; i < c->n; i++) {
    uint32_t k = i;
    for (; k > 0 && sorted[k - 1] > key[i]; k--)
      sorted[k] = sorted[k - 1];
    sorted[k] = key[i];
  }
  for (uint32_t i = 0; i + 1 < c->n; i++) {
    if (key[i] == sorted[i])
      continue;
    uint32_t k = i + 1;
    while (k + 1 < c->n && (key[k] != sorted[i] || key[k] == sorted[k]))
      k++;
    swap_members(&c->swap[symmetry_swap(i, k)], c->first + i, c->first + k, s);
  }
}

/* Compares the keys of a ring as they are read from two starting points. */
static int compare_starts(const uint32_t *key, uint32_t n, uint32_t a, uint32_t b) {
  for (uint32_t i = 0; i < n; i++) {
    if (key[a] != key[b])
      return key[a] < key[b] ? -1 : 1;
    a = a + 1 == n ? 0 : a + 1;
    b = b + 1 == n ? 0 : b + 1;
  }
  return 0;
}

/* Writes the state in which member `start` of the ring has become the first. */
static void rotate_into(const struct ts_class *c, const struct sorting *s, uint32_t start,
                        uint8_t *row) {
  memcpy(row, s->state, s->length);
  if (start > 0)
    symmetry_rename(&c->renaming[c->n - start - 1], row, s->length);
}

/* Among the starting points with the same keys as `best`, the one that gives the least state.
 */
static uint32_t least_rotation(const struct ts_class *c, const struct sorting *s,
                               uint32_t best) {
  uint8_t least[TS_MAX_BYTES], row[TS_MAX_BYTES];
  rotate_into(c, s, best, least);
  for (uint32_t start = best + 1; start < c->n; start++) {
    if (compare_starts(s->key + c->first, c->n, start, best) != 0)
      continue;
    rotate_into(c, s, start, row);
    if (memcmp(row, least, s->length) < 0) {
      memcpy(least, row, s->length);
      best = start;
    }
  }
  return best;
}

static void rotate_class(const struct ts_class *c, struct sorting *s) {
  uint32_t best = 0;
  bool is_tied = false;
  for (uint32_t start = 1; start < c->n; start++) {
    const int order = compare_starts(s->key + c->first, c->n, start, best);
    is_tied = order == 0 || (order > 0 && is_tied);
    best = order < 0 ? start : best;
  }
  assert(!is_tied || s->state != NULL);
  best = is_tied && s->state != NULL ? least_rotation(c, s, best) : best;
  if (best == 0)
    return;
  apply(&c->renaming[c->n - best - 1], s);
  if (s->who != NULL) {
    uint8_t old[TS_MAX_MEMBERS];
    memcpy(old, s->who + c->first, c->n);
    for (uint32_t i = 0; i < c->n; i++)
      s->who[c->first + i] = old[(i + best) % c->n];
  }
}

static uint64_t sort_all(const struct ts_group *g, struct sorting *s) {
  for (const struct ts_class *c = g->class; c < g->class + g->n_classes; c++)
    if (c->is_ring)
      rotate_class(c, s);
    else if (c->swap != NULL)
      sort_by_swaps(c, s);
    else
      sort_by_neighbours(c, s);
  return s->changed;
}

uint64_t symmetry_represent(const struct ts_group *g, const struct ts_origin *origin,
                            uint8_t *state, uint32_t length, uint32_t *claim_state,
                            uint8_t *who) {
  struct ts_keys keys;
  if (!symmetry_applies(g, state))
    return 0;
  symmetry_find_keys(g, origin, state, claim_state, &keys);
  return sort_all(
      g, &(struct sorting){state, length, claim_state, claim_state != NULL, keys.of, who, 0});
}

static void arrange(const struct ts_group *g, struct sorting s, const uint8_t *who) {
  uint32_t key[TS_MAX_MEMBERS] = {0};
  for (uint32_t i = 0; i < g->n_members; i++)
    key[who[i]] = i;
  s.key = key;
  sort_all(g, &s);
}

void symmetry_arrange(const struct ts_group *g, uint8_t *state, uint32_t length,
                      const uint8_t *who) {
  if (symmetry_applies(g, state))
    arrange(g, (struct sorting){.state = state, .length = length}, who);
}

void symmetry_arrange_parts(const struct ts_group *g, uint32_t *part, uint32_t n,
                            const uint8_t *who) {
  arrange(g, (struct sorting){.part = part, .n_parts = n}, who);
}
