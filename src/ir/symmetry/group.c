/* group.c - finds classes of processes and of data that can be permuted or rotated. See
 * group.h.
 *
 * The candidates are *families*: processes with the same colour, and then data (families.c)
 * that has the same colour once the members so far are singled out. Each member of a family
 * tries to swap with the last member of an earlier class, while the rest of the family stays in
 * place. So one that differs drops out alone. Other processes may move along, as a server of
 * each client does. A family without swaps may still be a ring.
 *
 * The automorphisms must obey the relations of adjacent swaps or of a rotation, and those of
 * different classes must commute. A product of them is then determined by what it does to the
 * members, which is all that the translation of a counterexample keeps track of.
 */
#include "ir/symmetry/group.h"

#include "base/bits.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum {
  MAX_SPAN = 1 << 12, /* bounds the range of the values that a renaming changes in one cell */
  MAX_RING_TRIES = 6,
  MAX_PINNED = 4096,    /* vertices whose image a swap prescribes */
  MAX_DATA_FAILURES = 6 /* families that give no class */
};

struct finder {
  struct group *group;
  struct coloured_graph *graph;
  struct network *network;
  struct colouring base;
  bool *is_moved; /* by process: by the classes so far */
  /* Its n members, followed by the n_fixed members of earlier classes, and by n_copies lists of
   * n vertices to which those classes map it. */
  uint32_t *family;
  uint32_t n, n_fixed, n_copies;
  uint32_t *image, *map;
};

/* ---- relations ---- */

static bool is_base(const struct finder *f, uint32_t vertex) {
  return encoding_is_base(&f->group->encoding, vertex);
}

/* True if applying a and then b, `times` times, fixes all base vertices. b may be NULL. */
static bool has_order(struct finder *f, const uint32_t *a, const uint32_t *b, uint32_t times) {
  terms_spend(f->graph->terms, (uint64_t)f->graph->n * times / 8);
  for (uint32_t v = 0; v < f->graph->n; v++) {
    uint32_t w = v;
    for (uint32_t i = 0; i < times && (a[v] != v || (b != NULL && b[v] != v)); i++)
      w = b == NULL ? a[w] : b[a[w]];
    if (w != v && is_base(f, v))
      return false;
  }
  return true;
}

static bool commute(struct finder *f, const uint32_t *a, const uint32_t *b) {
  terms_spend(f->graph->terms, f->graph->n / 8);
  for (uint32_t v = 0; v < f->graph->n; v++)
    if (a[b[v]] != b[a[v]] && is_base(f, v))
      return false;
  return true;
}

/* True if f->map commutes with all automorphisms so far, except that with `neighbour` it must
 * form a pair of adjacent swaps. */
static bool obeys_relations(struct finder *f, const uint32_t *neighbour) {
  for (uint32_t i = 0; i < f->group->class.n; i++) {
    const struct class *c = &f->group->class.at[i];
    for (uint32_t k = 0; k + 1 < c->n && (k == 0 || !c->is_ring); k++)
      if (c->map[k] == neighbour ? !has_order(f, f->map, neighbour, 3)
                                 : !commute(f, f->map, c->map[k]))
        return false;
  }
  return true;
}

/* True if the values of each cell that may be renamed fit into a table. */
static bool has_small_tables(const struct finder *f) {
  const struct vertex *vertex = f->graph->vertex.at;
  const struct cell *cell = f->network->terms.cell;
  for (uint32_t v = 0; v < f->graph->n; v++) {
    if (encoding_kind(&f->group->encoding, v) != VERTEX_VALUE)
      continue;
    const struct vertex *x = &vertex[v], *y = &vertex[f->map[v]];
    const int32_t value = cell[x->origin].values.at[x->part];
    if (value != cell[y->origin].values.at[y->part] && (value < -MAX_SPAN || value > MAX_SPAN))
      return false;
  }
  return true;
}

/* True if f->map is fit for a class, as far as that does not depend on the others. */
static bool is_usable(const struct finder *f) {
  const struct encoding *e = &f->group->encoding;
  return has_small_tables(f) && (encoding_kind(e, f->family[0]) == VERTEX_PROCESS ||
                                 families_changes_choice(e, f->map));
}

/* ---- classes ---- */

static struct class *add_class(struct finder *f, uint32_t first) {
  struct arena *arena = f->network->arena;
  struct class *c = ARENA_PUSH(arena, &f->group->class);
  *c = (struct class){.n = 1,
                      .member = ARENA_ARRAY(arena, f->n, uint32_t),
                      .map = ARENA_ARRAY(arena, f->n, uint32_t *)};
  c->member[0] = first;
  return c;
}

/* Appends a member, and takes over f->map. */
static void extend(struct finder *f, struct class *c, uint32_t member) {
  for (uint32_t i = 0; i < f->network->n_actors; i++)
    f->is_moved[i] |= f->map[i] != i;
  c->map[c->n - 1] = f->map;
  c->member[c->n++] = member;
  f->map = ARENA_ARRAY(f->network->arena, f->graph->n, uint32_t);
}

/* The index of a vertex among the first n of f->family, or n. */
static uint32_t position_of(const struct finder *f, uint32_t vertex, uint32_t n) {
  uint32_t i = 0;
  while (i < n && f->family[i] != vertex)
    i++;
  return i;
}

/* Copy 0 is the family itself. */
static uint32_t copy_begins(const struct finder *f, uint32_t copy) {
  return copy == 0 ? 0 : f->n_fixed + copy * f->n;
}

static uint32_t count_pinned(const struct finder *f) {
  return copy_begins(f, f->n_copies + 1);
}

/* `source` singles out all of f->family. */
static bool try_swap(struct finder *f, const struct colouring *source, struct class *c,
                     uint32_t member) {
  const uint32_t a = position_of(f, c->member[c->n - 1], f->n),
                 b = position_of(f, member, f->n);
  const uint32_t all = count_pinned(f);
  memcpy(f->image, f->family, all * sizeof *f->image);
  for (uint32_t i = 0; i <= f->n_copies; i++) {
    const uint32_t first = copy_begins(f, i);
    f->image[first + a] = f->family[first + b];
    f->image[first + b] = f->family[first + a];
  }
  if (!graph_match(f->graph, &f->base, source, f->image, all, f->map))
    return false;
  for (uint32_t i = 0; i < all; i++)
    if (f->map[f->family[i]] != f->image[i])
      return false;
  if (!has_order(f, f->map, NULL, 2) || !is_usable(f) ||
      !obeys_relations(f, c->n > 1 ? c->map[c->n - 2] : NULL))
    return false;
  extend(f, c, member);
  return true;
}

/* Divides the family into classes, and drops those of one member. It gives up early on a family
 * whose first members have no swaps, since a large ring would cost a test for each pair. */
static bool find_swaps(struct finder *f) {
  struct group *g = f->group;
  const struct colouring source = graph_colour(f->graph, &f->base, f->family, count_pinned(f));
  const uint32_t first = g->class.n;
  uint32_t kept = first, tries = 6;
  for (uint32_t i = 0; i < f->n && tries > 0; i++) {
    bool has_class = false;
    for (uint32_t k = first; k < g->class.n && !has_class && tries > 0; k++) {
      has_class = try_swap(f, &source, &g->class.at[k], f->family[i]);
      tries = has_class ? tries + f->n : tries - 1;
    }
    if (!has_class)
      add_class(f, f->family[i]);
  }
  for (uint32_t k = first; k < g->class.n; k++)
    if (g->class.at[k].n > 1)
      g->class.at[kept++] = g->class.at[k];
  g->class.n = kept;
  return kept > first;
}

/* A ring of data must be the whole family. A rotation of part of a matrix would block the
 * permutations of its indices, and the values of one cell might be mapped to those of another.
 */
static bool suits_family(const struct finder *f, uint32_t length) {
  if (encoding_kind(&f->group->encoding, f->family[0]) == VERTEX_PROCESS)
    return length <= f->n;
  for (uint32_t i = 0; i < f->n; i++)
    if (position_of(f, f->map[f->family[i]], f->n) == f->n)
      return false;
  return length == f->n;
}

/* The length of the cycle of f->map through the family's first member, or 0 if the map is no
 * rotation that can join the group. */
static uint32_t ring_length(struct finder *f) {
  uint32_t length = 1;
  for (uint32_t p = f->map[f->family[0]]; p != f->family[0]; p = f->map[p])
    length++;
  for (uint32_t i = f->n; i < f->n + f->n_fixed; i++)
    if (f->map[f->family[i]] != f->family[i])
      return 0;
  return suits_family(f, length) && has_order(f, f->map, NULL, length) && is_usable(f) &&
                 obeys_relations(f, NULL)
             ? length
             : 0;
}

/* Adds the class of a rotation and its powers. */
static void add_ring(struct finder *f, const uint32_t *rotation, uint32_t length) {
  struct class *c = add_class(f, f->family[0]);
  c->is_ring = true;
  terms_spend(f->graph->terms, (uint64_t)f->graph->n * length);
  while (c->n < length) {
    for (uint32_t v = 0; v < f->graph->n; v++)
      f->map[v] = rotation[c->n == 1 ? v : c->map[c->n - 2][v]];
    extend(f, c, f->map[f->family[0]]);
  }
}

/* Looks for a rotation that takes the first member to another. In a ring that can also be
 * reflected, it asks the second member to move on to the third. */
static void find_ring(struct finder *f) {
  const uint32_t pinned = f->n > 2 ? 2 : 1;
  uint32_t *best = ARENA_ARRAY(f->network->arena, f->graph->n, uint32_t), longest = 1;
  for (uint32_t n = pinned; n > 0 && longest < f->n; n--) {
    const struct colouring source = graph_colour(f->graph, &f->base, f->family, n);
    for (uint32_t i = 1; i < f->n && i <= MAX_RING_TRIES && longest < f->n; i++) {
      const uint32_t image[] = {f->family[i], f->family[(i + 1) % f->n]};
      const uint32_t length =
          graph_match(f->graph, &f->base, &source, image, n, f->map) ? ring_length(f) : 0;
      if (length > longest) {
        memcpy(best, f->map, f->graph->n * sizeof *best);
        longest = length;
      }
    }
  }
  if (longest > 1)
    add_ring(f, best, longest);
}

/* Puts the members of the classes so far after the family. */
static void list_fixed(struct finder *f) {
  f->n_fixed = 0;
  for (uint32_t i = 0; i < f->group->class.n; i++)
    for (uint32_t k = 0; k < f->group->class.at[i].n; k++)
      f->family[f->n + f->n_fixed++] = f->group->class.at[i].member[k];
}

/* The values of each key in a store can often be swapped by themselves, but only a swap of
 * those of all keys commutes with the swaps of keys. So each copy must be swapped like the
 * family. */
static void list_copies(struct finder *f) {
  const struct group *g = f->group;
  f->n_copies = 0;
  for (uint32_t i = 0; i <= f->n_copies; i++)
    for (const struct class *c = g->class.at; c < g->class.at + g->class.n; c++)
      for (uint32_t k = 0; k + 1 < c->n && count_pinned(f) + f->n <= MAX_PINNED; k++) {
        const uint32_t *copy = f->family + copy_begins(f, i), end = count_pinned(f);
        terms_spend(f->graph->terms, 1 + end / 8);
        if (position_of(f, c->map[k][copy[0]], end) < end)
          continue;
        for (uint32_t j = 0; j < f->n; j++)
          f->family[end + j] = c->map[k][copy[j]];
        f->n_copies++;
      }
}

static void find_classes(struct finder *f) {
  list_fixed(f);
  list_copies(f);
  if (!find_swaps(f) && f->n > 2)
    find_ring(f);
}

/* Lists the family of processes whose first member is `first`. False if it has no other member.
 */
static bool list_family(struct finder *f, uint32_t first) {
  const uint64_t *colour = f->base.of;
  f->n = 0;
  for (uint32_t i = 0; i < f->network->n_actors; i++) {
    if (colour[i] != colour[first])
      continue;
    if (i < first || f->is_moved[i])
      return false;
    f->family[f->n++] = i;
  }
  return f->n > 1;
}

/* Tries families of data, until one gives a class. Those that had the same colour before any
 * member was singled out would fail alike. False if there is no such family. */
static bool add_data(struct finder *f, bool *is_tried, bool of_values) {
  struct group *g = f->group;
  const uint32_t before = g->class.n;
  f->n = 0;
  list_fixed(f);
  const uint32_t room = TS_MAX_MEMBERS - f->n_fixed;
  const struct colouring colour =
      before == 0 ? f->base : graph_colour(f->graph, &f->base, f->family, f->n_fixed);
  if (!families_are_chosen(&g->encoding, &colour))
    return false;
  for (uint32_t i = 0; i < MAX_DATA_FAILURES && g->class.n == before; i++) {
    const struct family family = families_next(g, &colour, is_tried, of_values);
    if (family.n == 0 || family.n > room)
      return false;
    memcpy(f->family, family.vertex, family.n * sizeof *f->family);
    f->n = family.n;
    find_classes(f);
    for (uint32_t v = 0; v < f->graph->n; v++)
      is_tried[v] |= f->base.of[v] == f->base.of[family.vertex[0]];
  }
  return g->class.n > before;
}

/* This has a limit of its own on work, at which the classes so far are kept. */
static void find_data(struct finder *f) {
  struct terms *t = &f->network->terms;
  bool *is_tried = ARENA_ARRAY(f->network->arena, f->graph->n, bool);
  jmp_buf *const outer = t->exhausted;
  const int64_t work = t->work;
  volatile uint32_t n_complete = f->group->class.n;
  jmp_buf at;
  t->exhausted = &at;
  t->work = f->network->data_work;
  if (setjmp(at) == 0)
    for (uint32_t of_values = 0; of_values < 2; of_values++)
      while (add_data(f, is_tried, of_values))
        n_complete = f->group->class.n;
  f->group->class.n = n_complete;
  f->network->data_work = t->work;
  t->exhausted = outer;
  t->work = work;
}

uint32_t group_size(const struct group *g) {
  uint32_t size = 0;
  for (uint32_t i = 0; i < g->class.n; i++)
    for (uint32_t k = g->class.at[i].is_ring ? g->class.at[i].n : 2; k <= g->class.at[i].n; k++)
      size += bits_for((uint64_t)k * k * k * k);
  return size;
}

#ifndef NDEBUG
/* True if the map is a permutation of the vertices that keeps their labels and degrees. The
 * graph has verified its arcs. */
static bool is_permutation(const struct coloured_graph *graph, const uint32_t *map) {
  bool *is_image = calloc(graph->n, sizeof *is_image);
  bool holds = true;
  for (uint32_t v = 0; is_image != NULL && holds && v < graph->n; v++) {
    const struct vertex *at = graph->vertex.at;
    holds = map[v] < graph->n && !is_image[map[v]] && at[map[v]].label == at[v].label &&
            at[map[v]].n == at[v].n;
    if (holds)
      is_image[map[v]] = true;
  }
  free(is_image);
  return holds;
}

static uint32_t count_memberships(const struct group *g, uint32_t vertex) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < g->class.n; i++)
    for (uint32_t k = 0; k < g->class.at[i].n; k++)
      if (g->class.at[i].member[k] == vertex)
        n++;
  return n;
}

/* Asserts that the classes are disjoint, so that each can be sorted by itself, and that their
 * maps are permutations. Returns true, so that the call can be an assertion too. */
static bool has_proper_classes(const struct group *g) {
  for (uint32_t i = 0; i < g->class.n; i++) {
    const struct class *c = &g->class.at[i];
    assert(c->n >= 2);
    for (uint32_t k = 0; k < c->n; k++)
      assert(count_memberships(g, c->member[k]) == 1);
    for (uint32_t k = 0; k + 1 < c->n; k++)
      assert(is_permutation(&g->encoding.graph, c->map[k]));
  }
  return true;
}
#endif

void group_find(struct group *g) {
  struct network *n = g->encoding.network;
  struct coloured_graph *graph = &g->encoding.graph;
  graph_close(graph);
  struct finder f = {.group = g,
                     .graph = graph,
                     .network = n,
                     .base = graph_colour(graph, NULL, NULL, 0),
                     .is_moved = ARENA_ARRAY(n->arena, n->n_actors, bool),
                     .family = ARENA_ARRAY(n->arena, MAX_PINNED, uint32_t),
                     .image = ARENA_ARRAY(n->arena, MAX_PINNED, uint32_t),
                     .map = ARENA_ARRAY(n->arena, graph->n, uint32_t)};
  for (uint32_t i = 0; i < n->n_actors; i++)
    if (list_family(&f, i))
      find_classes(&f);
  if (n->data_work > 0)
    find_data(&f);
  assert(has_proper_classes(g));
}
