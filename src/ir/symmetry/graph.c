/* graph.c - colour refinement, and the verification of automorphisms. See graph.h.
 *
 * A colour is a hash. One round passes the colours up through the whole graph and down again,
 * so few rounds are needed even for deep terms. Two colourings that began with different
 * vertices singled out suggest the mapping between equal colours.
 */
#include "ir/symmetry/graph.h"

#include "base/system/sort.h"

#include <assert.h>
#include <string.h>

enum { MAX_GUESSES = 24, FEW_ARCS = 12 };

uint64_t graph_mix(uint64_t a, uint64_t b) {
  uint64_t x = (a ^ (b + 1) * UINT64_C(0x9E3779B97F4A7C15)) * UINT64_C(0xD6E8FEB86659FD93);
  x = (x ^ x >> 32) * UINT64_C(0xD6E8FEB86659FD93);
  return x ^ x >> 32;
}

/* ---- building ---- */

static int compare_arcs(const void *a, const void *b) {
  const struct arc *x = a, *y = b;
  if (x->label != y->label)
    return x->label < y->label ? -1 : 1;
  return (x->to > y->to) - (x->to < y->to);
}

static void sort_arcs(struct arc *arc, uint32_t n) {
  if (n > FEW_ARCS) {
    sort_items(arc, n, sizeof *arc, compare_arcs);
    return;
  }
  for (uint32_t i = 1; i < n; i++)
    for (uint32_t k = i; k > 0 && compare_arcs(&arc[k - 1], &arc[k]) > 0; k--) {
      const struct arc own = arc[k];
      arc[k] = arc[k - 1];
      arc[k - 1] = own;
    }
}

void graph_push(struct coloured_graph *g, uint64_t label, uint32_t to) {
  assert(to < g->vertex.n); /* the graph is acyclic */
  *ARENA_PUSH(g->terms->arena, &g->pending) = (struct arc){label, to};
}

uint32_t graph_add(struct coloured_graph *g, uint64_t label, uint32_t mark) {
  struct arena *arena = g->terms->arena;
  const uint32_t n = g->pending.n - mark;
  terms_spend(g->terms, 8 + 4 * (uint64_t)n);
  if (n > 1)
    sort_arcs(g->pending.at + mark, n);
  *ARENA_PUSH(arena, &g->vertex) = (struct vertex){.label = label, .first = g->arc.n, .n = n};
  for (uint32_t i = mark; i < g->pending.n; i++)
    *ARENA_PUSH(arena, &g->arc) = g->pending.at[i];
  g->pending.n = mark;
  return g->vertex.n - 1;
}

void graph_close(struct coloured_graph *g) {
  struct arena *arena = g->terms->arena;
  uint32_t most = 0;
  g->n = g->vertex.n;
  for (g->size = 16; g->size < 2 * g->n;)
    g->size *= 2;
  for (uint32_t v = 0; v < g->n; v++)
    most = MAX_OF(g->vertex.at[v].n, most);
  g->sum = ARENA_ARRAY(arena, g->n, uint64_t);
  g->left = ARENA_ARRAY(arena, g->n, uint64_t);
  g->right = ARENA_ARRAY(arena, g->n, uint64_t);
  g->key = ARENA_ARRAY(arena, g->size, uint64_t);
  g->head = ARENA_ARRAY(arena, g->size, uint32_t);
  g->next = ARENA_ARRAY(arena, g->n, uint32_t);
  g->image = ARENA_ARRAY(arena, most + (size_t)1, struct arc);
}

/* ---- colours ---- */

static void refine_once(struct coloured_graph *g, uint64_t *colour) {
  terms_spend(g->terms, (g->n + (uint64_t)g->arc.n) / 2);
  for (uint32_t v = 0; v < g->n; v++) {
    const struct vertex *x = &g->vertex.at[v];
    uint64_t sum = 0;
    for (uint32_t i = x->first; i < x->first + x->n; i++)
      sum += graph_mix(colour[g->arc.at[i].to], g->arc.at[i].label);
    colour[v] = graph_mix(colour[v], sum);
    g->sum[v] = 0;
  }
  for (uint32_t v = g->n; v-- > 0;) {
    const struct vertex *x = &g->vertex.at[v];
    colour[v] = graph_mix(colour[v], g->sum[v]);
    for (uint32_t i = x->first; i < x->first + x->n; i++)
      g->sum[g->arc.at[i].to] += graph_mix(colour[v], g->arc.at[i].label);
  }
}

/* The entry of a colour in the table of lists, whose `head` is TS_NONE if the list is empty.
 * Each round of refinement clears and refills the table, which base's does not allow. */
static uint32_t entry_of(struct coloured_graph *g, uint64_t colour) {
  uint32_t i = (uint32_t)colour & (g->size - 1);
  colour |= 1;
  while (g->key[i] != 0 && g->key[i] != colour)
    i = (i + 1) & (g->size - 1);
  if (g->key[i] == 0)
    g->head[i] = TS_NONE;
  return i;
}

/* Lists the vertices by colour, in ascending order, except those that have the same colour in
 * `other`, unless that is NULL. Returns the number of lists. */
static uint32_t list_colours(struct coloured_graph *g, const uint64_t *colour,
                             const uint64_t *other) {
  uint32_t count = 0;
  terms_spend(g->terms, g->n);
  memset(g->key, 0, g->size * sizeof *g->key);
  for (uint32_t v = g->n; v-- > 0;) {
    if (other != NULL && other[v] == colour[v])
      continue;
    const uint32_t i = entry_of(g, colour[v]);
    if (g->key[i] == 0)
      count++;
    g->key[i] = colour[v] | 1;
    g->next[v] = g->head[i];
    g->head[i] = v;
  }
  return count;
}

/* Returns the number of rounds. */
static uint32_t refine(struct coloured_graph *g, uint64_t *colour) {
  uint32_t rounds = 0;
  for (uint32_t before = 0, count = 1; count > before; rounds++) {
    refine_once(g, colour);
    before = count;
    count = list_colours(g, colour, NULL);
  }
  return rounds;
}

static void single_out(uint64_t *colour, const uint32_t *vertex, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    colour[vertex[i]] = graph_mix(colour[vertex[i]], i);
}

struct colouring graph_colour(struct coloured_graph *g, const struct colouring *base,
                              const uint32_t *vertex, uint32_t n) {
  uint64_t *colour = ARENA_ARRAY(g->terms->arena, g->n, uint64_t);
  for (uint32_t v = 0; v < g->n; v++)
    colour[v] = base != NULL ? base->of[v] : graph_mix(g->vertex.at[v].label, 0);
  single_out(colour, vertex, n);
  return (struct colouring){colour, refine(g, colour)};
}

/* ---- automorphisms ---- */

/* Maps each vertex to one that has its left colour on the right: to itself if possible, and
 * otherwise in order. The result is a permutation. False if the colours do not pair up. */
static bool guess(struct coloured_graph *g, uint32_t *map) {
  list_colours(g, g->right, g->left);
  for (uint32_t v = 0; v < g->n; v++) {
    map[v] = v;
    if (g->left[v] == g->right[v])
      continue;
    const uint32_t i = entry_of(g, g->left[v]);
    if (g->head[i] == TS_NONE)
      return false;
    map[v] = g->head[i];
    g->head[i] = g->next[map[v]];
  }
  return true;
}

/* True if the permutation preserves all labels and arcs. */
static bool is_automorphism(struct coloured_graph *g, const uint32_t *map) {
  terms_spend(g->terms, (g->n + (uint64_t)g->arc.n) / 2);
  for (uint32_t v = 0; v < g->n; v++) {
    const struct vertex *x = &g->vertex.at[v], *y = &g->vertex.at[map[v]];
    if (x->label != y->label || x->n != y->n)
      return false;
    for (uint32_t i = 0; i < x->n; i++)
      g->image[i] =
          (struct arc){g->arc.at[x->first + i].label, map[g->arc.at[x->first + i].to]};
    sort_arcs(g->image, x->n);
    for (uint32_t i = 0; i < x->n; i++)
      if (compare_arcs(&g->image[i], &g->arc.at[y->first + i]) != 0)
        return false;
  }
  return true;
}

/* A vertex that shares its left colour, if possible one that the guess moves; or TS_NONE. */
static uint32_t find_ambiguous(struct coloured_graph *g, const uint32_t *map) {
  uint32_t found = TS_NONE;
  list_colours(g, g->left, NULL);
  for (uint32_t v = 0; v < g->n; v++) {
    if (g->next[v] == TS_NONE)
      continue;
    if (map[v] != v)
      return v;
    found = found == TS_NONE ? v : found;
  }
  return found;
}

bool graph_match(struct coloured_graph *g, const struct colouring *base,
                 const struct colouring *source, const uint32_t *image, uint32_t n,
                 uint32_t *map) {
  uint32_t rounds = source->rounds;
  memcpy(g->left, source->of, g->n * sizeof *g->left);
  memcpy(g->right, base->of, g->n * sizeof *g->right);
  single_out(g->right, image, n);
  for (uint32_t guesses = 0; guesses < MAX_GUESSES; guesses++) {
    for (uint32_t i = 0; i < rounds; i++)
      refine_once(g, g->right);
    if (!guess(g, map))
      return false;
    if (is_automorphism(g, map))
      return true;
    const uint32_t v = find_ambiguous(g, map);
    if (v == TS_NONE)
      return false;
    single_out(g->left, &v, 1);
    single_out(g->right, &map[v], 1);
    rounds = refine(g, g->left);
  }
  return false;
}
