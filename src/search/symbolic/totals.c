/* totals.c - see totals.h. */
#include "search/symbolic/totals.h"

#include "base/bits.h"
#include "base/system/sort.h"

#include <assert.h>

/* Those of one total are sorted by level, and end with one that has no pieces. */
struct total_term {
  struct stepper_term table;
  uint32_t level;
  int32_t sum, least, most; /* from here to that end: on the path, and in any state */
};

static int32_t value_at(const struct stepper_term *t, int32_t cell_value) {
  uint32_t i = 0;
  while (cell_value > t->high[i])
    i++;
  return t->value[i];
}

static int by_level(const void *left, const void *right) {
  const struct total_term *a = left, *b = right;
  return (a->level > b->level) - (a->level < b->level);
}

static void add_up(struct total_term *t) {
  t->sum += t[1].sum;
  t->least = INT32_MAX;
  t->most = INT32_MIN;
  for (uint32_t i = 0; i < t->table.n; i++) {
    const int32_t least = t[1].least + t->table.value[i], most = t[1].most + t->table.value[i];
    t->least = least < t->least ? least : t->least;
    t->most = most > t->most ? most : t->most;
  }
}

/* A cell that the path has changed is simply read. */
int32_t totals_add(struct totals *all, struct diagrams *d, struct recorder *r,
                   const uint32_t *level, const struct stepper_term *term, uint32_t n) {
  const uint32_t first = all->n;
  int32_t known = 0;
  for (const struct stepper_term *t = term; t < term + n; t++) {
    const struct recorder_access *a = &r->access[t->cell];
    if (level[t->cell] == TS_NONE || a->is_set || a->by != 0 || a->low == a->high)
      known += value_at(t, r->path.read(&r->path, t->cell));
    else
      *ARENA_PUSH(d->arena, all) = (struct total_term){
          *t, level[t->cell], .sum = value_at(t, r->sample(r, t->cell, RECORDER_EXACT))};
  }
  d->work += n;
  if (all->n == first)
    return known;
  sort_items(all->at + first, all->n - first, sizeof *all->at, by_level);
  *ARENA_PUSH(d->arena, all) = (struct total_term){.level = TS_NONE};
  for (uint32_t i = all->n - 1; i-- > first;)
    add_up(&all->at[i]);
  all->hash = bits_next_random(&all->hash) + (uint32_t)all->at[first].sum;
  return known + all->at[first].sum;
}

struct restriction {
  struct diagrams *d;
  uint32_t key; /* the third of the cache */
};

static dd restricted(struct restriction, dd relation, const struct total_term *, int32_t sum);

/* Splits an arc by the pieces of each term of its level. */
static dd split(struct restriction r, uint32_t level, struct dd_arc arc,
                const struct total_term *t, int32_t sum) {
  dd result = DD_EMPTY;
  if (t->level != level) {
    arc.child = restricted(r, arc.child, t, sum);
    return dd_node(r.d, DD_RELATION, level, &arc, arc.child != DD_EMPTY);
  }
  for (uint32_t i = 0; i < t->table.n; i++) {
    struct dd_arc piece = arc;
    piece.low = i > 0 && arc.low <= t->table.high[i - 1] ? t->table.high[i - 1] + 1 : arc.low;
    piece.high = arc.high < t->table.high[i] ? arc.high : t->table.high[i];
    if (piece.low <= piece.high)
      result =
          relation_union(r.d, result, split(r, level, piece, t + 1, sum - t->table.value[i]));
  }
  return result;
}

/* The relation skips no level of a term, since the path has compared each with 0. */
static dd restricted(struct restriction r, dd relation, const struct total_term *t,
                     int32_t sum) {
  dd result = DD_EMPTY;
  if (t->table.n == 0)
    return sum == 0 ? relation : DD_EMPTY;
  if (sum < t->least || sum > t->most ||
      dd_recall(r.d, relation, (uint32_t)sum, r.key, &result))
    return result;
  const uint32_t level = dd_level(r.d, DD_RELATION, relation);
  assert(level <= t->level);
  struct arcs arcs;
  arcs_open(&arcs, r.d, relation, level);
  for (uint32_t i = 0; i < arcs.n; i++)
    result = relation_union(r.d, result, split(r, level, arcs.at[i], t, sum));
  return dd_remember(r.d, relation, (uint32_t)sum, r.key, result);
}

dd totals_cube(const struct totals *all, struct diagrams *d, const struct dd_arc *literal,
               uint32_t n) {
  dd cube = DD_FULL;
  while (n-- > 0) {
    struct dd_arc arc = literal[n];
    arc.child = cube;
    cube = dd_node(d, DD_RELATION, literal[n].child, &arc, 1);
  }
  for (const struct total_term *t = all->at; t < all->at + all->n; t++)
    if (t == all->at || t[-1].table.n == 0)
      cube = restricted((struct restriction){d, DD_TAG | dd_stamp(d, 1)}, cube, t, t->sum);
  return cube;
}
