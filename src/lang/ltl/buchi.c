/* buchi.c - constructs Büchi automata and normalises their edges. See buchi.h. */
#include "lang/ltl/buchi.h"

#include "base/system/sort.h"

#include <assert.h>
#include <string.h>

static int by_ends(const void *a, const void *b) {
  const struct buchi_edge *x = a;
  const struct buchi_edge *y = b;
  if (x->from != y->from)
    return x->from > y->from ? 1 : -1;
  if (x->to != y->to)
    return x->to > y->to ? 1 : -1;
  if (x->marks != y->marks)
    return x->marks > y->marks ? 1 : -1;
  return label_compare(x->label, y->label);
}

static bool is_sorted(const struct buchi_edges *edges) {
  for (uint32_t i = 1; i < edges->n; i++)
    if (by_ends(&edges->at[i - 1], &edges->at[i]) > 0)
      return false;
  return true;
}

static bool same_ends(const struct buchi_edge *x, const struct buchi_edge *y) {
  return x->from == y->from && x->to == y->to;
}

static bool are_parallel(const struct buchi_edge *x, const struct buchi_edge *y) {
  return same_ends(x, y) && x->marks == y->marks;
}

/* The cubes of edge *i and of the parallel ones after it. Moves *i to the last of them. */
static struct label gather(struct arena *arena, const struct buchi_edge *edge, uint32_t n,
                           uint32_t *i) {
  struct {
    struct label_cube *at;
    uint32_t n, capacity;
  } all = {0};
  for (;; ++*i) {
    for (uint32_t k = 0; k < edge[*i].label.n; k++)
      *ARENA_PUSH(arena, &all) = edge[*i].label.at[k];
    if (*i + 1 == n || !are_parallel(&edge[*i], &edge[*i + 1]))
      return (struct label){all.at, all.n};
  }
}

/* Merges sorted edges with the same ends and marks. Returns the new number of edges. Each union
 * is minimised in quadratic time, so a large label takes the remaining edges at once. */
static uint32_t merge_parallel(struct arena *arena, struct buchi_edge *edge, uint32_t n) {
  enum { LARGE_LABEL = 256 };
  uint32_t kept = 0;
  for (uint32_t i = 0; i < n; i++) {
    struct buchi_edge *last = kept > 0 ? &edge[kept - 1] : NULL;
    if (last == NULL || !are_parallel(last, &edge[i]))
      edge[kept++] = edge[i];
    else
      last->label =
          label_or(arena, last->label,
                   last->label.n > LARGE_LABEL ? gather(arena, edge, n, &i) : edge[i].label);
  }
  return kept;
}

/* Removes from each edge the letters of parallel edges with more marks, and drops empty edges.
 * Returns the new number of edges. */
static uint32_t prefer_marks(struct arena *arena, struct buchi_edge *edge, uint32_t n) {
  uint32_t kept = 0;
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = i + 1; k < n && same_ends(&edge[i], &edge[k]); k++) {
      if ((edge[i].marks & ~edge[k].marks) == 0 && label_meet(edge[i].label, edge[k].label))
        edge[i].label = label_minus(arena, edge[i].label, edge[k].label);
      else if ((edge[k].marks & ~edge[i].marks) == 0 &&
               label_meet(edge[i].label, edge[k].label))
        edge[k].label = label_minus(arena, edge[k].label, edge[i].label);
    }
  for (uint32_t i = 0; i < n; i++)
    if (edge[i].label.n > 0)
      edge[kept++] = edge[i];
  return kept;
}

#ifndef NDEBUG
/* True if edge i is within the automaton and in order. Every pass over automata ends in
 * buchi_make(), so this checks each of them. */
static bool is_proper_edge(const struct buchi *b, uint32_t i) {
  const struct buchi_edge *e = &b->edge[i];
  if (e->from >= b->n_states || e->to >= b->n_states || (e->marks & ~buchi_all_marks(b)) != 0)
    return false;
  return i == 0 || b->edge[i - 1].from <= e->from;
}
#endif

struct buchi *buchi_make(const struct buchi *like, uint32_t n_states, uint32_t initial,
                         struct buchi_edges *edges) {
  struct buchi *b = ARENA_NEW(like->arena, struct buchi);
  uint32_t *first = ARENA_ARRAY(like->arena, n_states + 2u, uint32_t);
  *b = *like;
  b->n_states = n_states;
  b->initial = initial;
  if (!is_sorted(edges))
    sort_items(edges->at, edges->n, sizeof *edges->at, by_ends);
  b->n_edges = merge_parallel(b->arena, edges->at, edges->n);
  b->n_edges = prefer_marks(b->arena, edges->at, b->n_edges);
  b->edge = edges->at;
  assert(initial < n_states && b->n_marks <= 64);
  for (uint32_t i = 0; i < b->n_edges; i++) {
    assert(is_proper_edge(b, i));
    first[b->edge[i].from + 1]++;
  }
  for (uint32_t s = 0; s < n_states; s++)
    first[s + 1] += first[s];
  b->first = first;
  return b;
}

struct buchi_edges buchi_copy_edges(const struct buchi *b) {
  struct buchi_edges edges = {ARENA_ARRAY(b->arena, b->n_edges + 1u, struct buchi_edge),
                              b->n_edges, b->n_edges + 1u};
  if (b->n_edges > 0)
    memcpy(edges.at, b->edge, b->n_edges * sizeof *b->edge);
  return edges;
}

struct buchi *buchi_renumber(const struct buchi *b, const uint32_t *to, const bool *keep,
                             uint32_t n_states) {
  struct buchi_edges edges = {.at = ARENA_ARRAY(b->arena, b->n_edges + 1u, struct buchi_edge),
                              .capacity = b->n_edges + 1u};
  for (uint32_t i = 0; i < b->n_edges; i++) {
    struct buchi_edge e = b->edge[i];
    if (to[e.from] == BUCHI_DROPPED || to[e.to] == BUCHI_DROPPED ||
        (keep != NULL && !keep[e.from]))
      continue;
    e.from = to[e.from];
    e.to = to[e.to];
    *ARENA_PUSH(b->arena, &edges) = e;
  }
  return buchi_make(b, n_states, to[b->initial], &edges);
}

struct buchi *buchi_reachable(const struct buchi *b) {
  uint32_t *to = ARENA_ARRAY(b->arena, b->n_states, uint32_t);
  uint32_t *queue = ARENA_ARRAY(b->arena, b->n_states, uint32_t);
  uint32_t n = 1;
  memset(to, 0xff, b->n_states * sizeof *to);
  queue[0] = b->initial;
  to[b->initial] = 0;
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = b->first[queue[i]]; k < b->first[queue[i] + 1]; k++)
      if (to[b->edge[k].to] == BUCHI_DROPPED) {
        to[b->edge[k].to] = n;
        queue[n++] = b->edge[k].to;
      }
  return buchi_renumber(b, to, NULL, n);
}

/* True if no two edges of a state share a letter. */
bool buchi_is_deterministic(const struct buchi *b) {
  for (uint32_t s = 0; s < b->n_states; s++)
    for (uint32_t i = b->first[s]; i < b->first[s + 1]; i++)
      for (uint32_t k = i + 1; k < b->first[s + 1]; k++)
        if (label_meet(b->edge[i].label, b->edge[k].label))
          return false;
  return true;
}

/* True if every state has an edge for every letter. */
bool buchi_is_complete(const struct buchi *b) {
  for (uint32_t s = 0; s < b->n_states; s++) {
    struct label all = {0};
    for (uint32_t i = b->first[s]; i < b->first[s + 1]; i++)
      all = label_or(b->arena, all, b->edge[i].label);
    if (!label_is_true(all))
      return false;
  }
  return true;
}
