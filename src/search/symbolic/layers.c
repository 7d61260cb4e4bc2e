/* layers.c - see layers.h. */
#include "search/symbolic/layers.h"

#include "base/array.h"

#include <assert.h>
#include <string.h>

enum {
  STEPS_PER_WORK = 24, /* iterations of the loops here, which seldom miss the CPU's cache */
  NODE_STEPS = 4,
  MAX_EDGES = 1 << 26 /* the most edges in a layer */
};

static uint32_t *reserve_words(struct diagrams *d, struct layer_words *w, uint64_t n) {
  w->at = dd_reserve(d, w->at, &w->capacity, n, sizeof *w->at);
  return w->at;
}

static uint32_t count_edges(const struct layer *l) {
  return l->first.at[l->n];
}

static void clear(struct diagrams *d, struct layer *l, uint32_t cell, uint64_t nodes,
                  uint64_t edges) {
  if (edges > MAX_EDGES)
    dd_leave(d, DD_NO_MEMORY);
  reserve_words(d, &l->first, nodes + 1)[0] = 0;
  l->edge = dd_reserve(d, l->edge, &l->capacity, edges, sizeof *l->edge);
  l->cell = cell;
  l->n = 0;
  l->size = 0;
}

/* Makes a node of the n edges after the last one's. */
static void append(struct layer *l, uint32_t n) {
  const uint32_t first = count_edges(l);
  assert(n > 0 && first + n <= l->capacity);
  assert(l->n + 1 < l->first.capacity);
  l->size += n == 1 && l->edge[first].value == 0 ? 0 : 1 + n;
  l->first.at[++l->n] = first + n;
}

void layer_assign(struct diagrams *d, struct layer *to, const struct layer *from) {
  assert(to != from);
  clear(d, to, from->cell, from->n, count_edges(from));
  memcpy(to->first.at, from->first.at, (from->n + (size_t)1) * sizeof *to->first.at);
  memcpy(to->edge, from->edge, count_edges(from) * sizeof *to->edge);
  to->n = from->n;
  to->size = from->size;
}

/* ---- from and to diagrams ---- */

/* Copies the n sets in the level's list, and returns the number of their children, which are
 * then in the other list. The table has, by rank, where a child may be in that. */
static uint32_t copy_level(struct layers *s, struct diagrams *d, uint32_t level, uint32_t cell,
                           uint32_t n) {
  const dd *set = s->list[level % 2].at;
  struct layer *l = &s->at[level];
  struct edges e;
  uint32_t edges = 0, n_children = 0;
  for (uint32_t i = 0; i < n; i++)
    edges += edges_open(&e, d, set[i], level);
  clear(d, l, cell, n, edges);
  dd *child = reserve_words(d, &s->list[1 - level % 2], edges);
  for (struct dd_edge *out = l->edge; l->n < n;) {
    const uint32_t width = edges_open(&e, d, set[l->n], level);
    for (const struct dd_edge *x = e.at; x < e.end; x++) {
      uint32_t *at = &s->table.at[x->child == DD_FULL ? 0 : 1 + dd_rank(d, x->child)];
      if (*at >= n_children || child[*at] != x->child) {
        *at = n_children++;
        child[*at] = x->child;
      }
      *out++ = (struct dd_edge){x->value, *at};
    }
    append(l, width);
  }
  dd_spend(d, 1 + edges / DD_EDGES_PER_WORK);
  return n_children;
}

bool layers_copy(struct layers *s, struct diagrams *d, dd set, const uint32_t *cell,
                 uint32_t spares, uint64_t until) {
  assert(s->n == 0);
  s->at = dd_reserve(d, s->at, &s->capacity, d->n_levels + spares, sizeof *s->at);
  reserve_words(d, &s->table, dd_mark(d, set) + (uint64_t)1);
  reserve_words(d, &s->list[0], 1)[0] = set;
  for (uint32_t n = 1; s->n < d->n_levels && d->work < until; s->n++)
    n = copy_level(s, d, s->n, cell[s->n], n);
  return s->n == d->n_levels;
}

dd layers_build(struct layers *s, struct diagrams *d) {
  assert(s->n == d->n_levels);
  reserve_words(d, &s->list[s->n % 2], 1)[0] = DD_FULL;
  for (uint32_t level = s->n; level-- > 0;) {
    const struct layer *l = &s->at[level];
    const dd *child = s->list[1 - level % 2].at;
    dd *set = reserve_words(d, &s->list[level % 2], l->n);
    for (uint32_t i = 0, k = 0; i < l->n; i++) {
      const uint32_t base = d->top;
      for (; k < l->first.at[i + 1]; k++)
        dd_push_edge(d, l->edge[k].value, child[l->edge[k].child]);
      set[i] = dd_pop_set(d, level, base);
      dd_spend(d, 0);
    }
  }
  return s->list[0].at[0];
}

static void free_words(struct layer_words *w, struct budget *budget) {
  array_free(budget, BUDGET_STORE, w->at, w->capacity * sizeof *w->at);
}

static void free_layer(struct layer *l, struct budget *budget) {
  free_words(&l->first, budget);
  array_free(budget, BUDGET_STORE, l->edge, l->capacity * sizeof *l->edge);
}

void layers_free(struct layers *s, struct budget *budget) {
  for (uint64_t i = 0; i < s->capacity; i++)
    free_layer(&s->at[i], budget);
  array_free(budget, BUDGET_STORE, s->at, s->capacity * sizeof *s->at);
  free_layer(&s->upper, budget);
  free_layer(&s->lower, budget);
  free_words(&s->table, budget);
  free_words(&s->list[0], budget);
  free_words(&s->list[1], budget);
  *s = (struct layers){0};
}

/* ---- swapping ---- */

/* The position in s->lower of the node with the n edges after its last. The table has 2^bits
 * entries, each 0 or 1 plus a position. */
static inline uint32_t find_or_append(struct layers *s, uint32_t bits, uint32_t n) {
  struct layer *l = &s->lower;
  const uint32_t *first = l->first.at, *word = (const uint32_t *)(l->edge + count_edges(l));
  uint32_t i = dd_hash(n, word, 2 * n) >> (32 - bits);
  for (uint32_t k; (k = s->table.at[i]) != 0; i = (i + 1) & ((1u << bits) - 1))
    if (first[k] - first[k - 1] == n &&
        dd_are_equal((const uint32_t *)(l->edge + first[k - 1]), word, 2 * n))
      return k - 1;
  append(l, n);
  s->table.at[i] = l->n;
  return l->n - 1;
}

/* Merges the sorted edges of a node's n children, which gives an upper edge and a lower node
 * for each value. Returns its steps. */
static uint64_t swap_node(struct layers *s, uint32_t bits, const struct dd_edge *edge,
                          uint32_t n, const struct layer *below) {
  struct dd_edge *upper = s->upper.edge + count_edges(&s->upper);
  const struct dd_edge *grandchild = below->edge;
  uint32_t *at = s->list[0].at, *end = at + n, n_upper = 0;
  int64_t next = INT64_MAX;
  for (uint32_t i = 0; i < n; i++) {
    at[i] = below->first.at[edge[i].child];
    end[i] = below->first.at[edge[i].child + 1];
    next = MIN_OF(grandchild[at[i]].value, next);
  }
  while (next != INT64_MAX) {
    const int32_t value = (int32_t)next;
    struct dd_edge *lower = s->lower.edge + count_edges(&s->lower);
    uint32_t n_lower = 0;
    next = INT64_MAX;
    for (uint32_t i = 0; i < n; i++) {
      if (at[i] < end[i] && grandchild[at[i]].value == value)
        lower[n_lower++] = (struct dd_edge){edge[i].value, grandchild[at[i]++].child};
      if (at[i] < end[i] && grandchild[at[i]].value < next)
        next = grandchild[at[i]].value;
    }
    upper[n_upper++] = (struct dd_edge){value, find_or_append(s, bits, n_lower)};
  }
  append(&s->upper, n_upper);
  return (uint64_t)n_upper * (n + NODE_STEPS);
}

/* The same for the usual node, which has one child. */
static uint64_t swap_edge(struct layers *s, uint32_t bits, struct dd_edge edge,
                          const struct layer *below) {
  const uint32_t first = below->first.at[edge.child],
                 n = below->first.at[edge.child + 1] - first;
  struct dd_edge *upper = s->upper.edge + count_edges(&s->upper);
  for (const struct dd_edge *x = below->edge + first, *end = x + n; x < end; x++) {
    s->lower.edge[count_edges(&s->lower)] = (struct dd_edge){edge.value, x->child};
    *upper++ = (struct dd_edge){x->value, find_or_append(s, bits, 1)};
  }
  append(&s->upper, n);
  return (uint64_t)n * (NODE_STEPS - 1);
}

static void exchange(struct layer *a, struct layer *b) {
  const struct layer was = *a;
  *a = *b;
  *b = was;
}

bool layers_swap(struct layers *s, struct diagrams *d, struct layer *above, struct layer *below,
                 uint64_t until) {
  assert(above->cell != below->cell);
  const uint32_t *first = above->first.at;
  uint64_t paths = 0, steps = STEPS_PER_WORK;
  for (const struct dd_edge *x = above->edge; x < above->edge + count_edges(above); x++)
    paths += below->first.at[x->child + 1] - below->first.at[x->child];
  if (d->work + paths / DD_EDGES_PER_WORK >= until)
    return false;
  clear(d, &s->upper, below->cell, above->n, paths);
  clear(d, &s->lower, above->cell, paths, paths);
  const uint32_t bits = 64 - (uint32_t)__builtin_clzll(paths + paths / 2);
  memset(reserve_words(d, &s->table, 1u << bits), 0, sizeof *s->table.at << bits);
  reserve_words(d, &s->list[0], 2 * (uint64_t)count_edges(above));
  for (uint32_t i = 0; i < above->n; i++, steps %= STEPS_PER_WORK) {
    if (d->work >= until)
      return false;
    steps += first[i + 1] - first[i] == 1
                 ? swap_edge(s, bits, above->edge[first[i]], below)
                 : swap_node(s, bits, above->edge + first[i], first[i + 1] - first[i], below);
    dd_spend(d, steps / STEPS_PER_WORK);
  }
  assert(s->upper.n == above->n);
  exchange(above, &s->lower);
  exchange(below, &s->upper);
  return true;
}

struct layers layers_borrow(const struct layers *s) {
  return (struct layers){.at = s->at, .n = s->n};
}

void layers_give_back(struct layers *view, struct budget *budget) {
  free_words(&view->list[0], budget);
  free_words(&view->list[1], budget);
}
