/* changes.c - finds the one-way changes, and drops them from a relation. See changes.h. */
#include "search/symbolic/changes.h"

#include "search/symbolic/relations.h"
#include "search/symbolic/sets.h"

#include "base/adjacency.h"
#include "base/bits.h"
#include "base/cut.h"
#include "base/system/sort.h"

enum { MAX_PIECES = 8 }; /* of one arc; the last keeps the one-way changes within its range */

struct change { /* an assignment of the old value counts too */
  uint32_t level;
  int32_t from, to;
  uint32_t source, target; /* the vertices of these two values */
};

static bool writes(const struct dd_arc *arc) {
  return arc->sets || arc->by != 0;
}

static bool is_one_way(const struct change_graph *c, const struct change *x) {
  return c->component[x->source] != c->component[x->target];
}

/* ---- the edges ---- */

static uint32_t find_vertex(const struct change_graph *c, uint32_t level, int32_t value) {
  return pair_map_find(&c->vertices, level, (uint32_t)value);
}

static uint32_t make_vertex(struct change_graph *c, uint32_t level, int32_t value) {
  if (find_vertex(c, level, value) == PAIR_MAP_NONE)
    pair_map_add(c->arena, &c->vertices, level, (uint32_t)value, c->vertices.n);
  return find_vertex(c, level, value);
}

static void note_change(struct change_graph *c, uint32_t level, int32_t from, int32_t to) {
  const uint64_t values = (uint64_t)(uint32_t)from << 32 | (uint32_t)to;
  if (pair_map_find(&c->known, level, values) != PAIR_MAP_NONE)
    return;
  const uint32_t source = make_vertex(c, level, from), target = make_vertex(c, level, to);
  *ARENA_PUSH(c->arena, c) = (struct change){level, from, to, source, target};
  pair_map_add(c->arena, &c->known, level, values, 0);
  dd_spend(c->d, 1);
}

static bool note_steps(struct change_graph *, dd from, dd to, dd relation);

/* The identity changes nothing, so one step of it is enough. */
static bool note_level(struct change_graph *c, uint32_t level, dd from, dd to, dd relation) {
  struct edges e, targets;
  struct arcs arcs;
  const uint32_t n = edges_open(&targets, c->d, to, level);
  bool has_step = false;
  arcs_open(&arcs, c->d, relation, level);
  c->d->work += edges_open(&e, c->d, from, level) / DD_EDGES_PER_WORK;
  for (; e.at < e.end && !(has_step && relation == DD_FULL); e.at++)
    for (uint32_t i = 0; (i = arcs_find(&arcs, e.at->value, i)) < arcs.n; i++) {
      const int32_t value = arc_target(&arcs.at[i], e.at->value);
      const uint32_t k = edges_find(targets.at, n, value);
      if (k == n || targets.at[k].value != value ||
          !note_steps(c, e.at->child, targets.at[k].child, arcs.at[i].child))
        continue;
      has_step = true;
      if (writes(&arcs.at[i]))
        note_change(c, level, e.at->value, value);
    }
  return has_step;
}

/* Notes the changes of the steps from one set to the other. False if there is no step. The
 * cache has 0 for that, and otherwise the stamp of the graph that has got the changes. */
static bool note_steps(struct change_graph *c, dd from, dd to, dd relation) {
  struct diagrams *d = c->d;
  uint32_t stamp;
  if (relation == DD_FULL && from == to)
    return true;
  if (dd_excludes(d, from, relation))
    return false;
  if (dd_recall(d, from | DD_TAG, to | DD_TAG, relation | DD_TAG, &stamp)) {
    if (stamp == 0 || stamp == c->stamp || relation == DD_FULL)
      return stamp != 0;
    dd_spend(d, 1);
  }
  const uint64_t of_sets = MIN_OF(dd_level(d, DD_SET, from), dd_level(d, DD_SET, to));
  const uint32_t level = (uint32_t)MIN_OF(of_sets, dd_level(d, DD_RELATION, relation));
  const bool has_step = note_level(c, level, from, to, relation);
  dd_remember(d, from | DD_TAG, to | DD_TAG, relation | DD_TAG, has_step ? c->stamp : 0);
  return has_step;
}

/* ---- the components ---- */

static void find_components(struct change_graph *c) {
  const uint32_t n = c->vertices.n;
  uint32_t *first = ARENA_ARRAY(c->arena, n + 2u, uint32_t);
  uint32_t *to = ARENA_ARRAY(c->arena, c->n, uint32_t);
  for (uint32_t i = 0; i < c->n; i++)
    adjacency_count(first, c->at[i].source);
  adjacency_sum(first, n);
  for (uint32_t i = 0; i < c->n; i++)
    to[adjacency_place(first, c->at[i].source)] = c->at[i].target;
  c->component = ARENA_ARRAY(c->arena, n, uint32_t);
  cut_graph(c->arena, &(struct cut_graph){n, first, to}, CUT_NONE, c->component);
}

static int by_old_value(const void *left, const void *right) {
  const struct change *a = left, *b = right;
  return a->level != b->level ? (a->level > b->level) - (a->level < b->level)
                              : (a->from > b->from) - (a->from < b->from);
}

void changes_find(struct change_graph *c, dd set, dd relation) {
  assert(set != DD_EMPTY && relation != DD_EMPTY && c->n == 0);
  c->stamp = dd_stamp(c->d, 1);
  note_steps(c, set, set, relation);
  if (c->n == 0)
    return;
  find_components(c);
  sort_items(c->at, c->n, sizeof *c->at, by_old_value);
  for (uint32_t i = 0; i < c->n; i++)
    c->has_one_way |= is_one_way(c, &c->at[i]);
}

enum changes_course changes_course(const struct change_graph *c, const int32_t *from,
                                   const int32_t *to) {
  enum changes_course course = CHANGES_STAY;
  for (uint32_t level = 0; level < c->d->n_levels; level++) {
    if (from[level] == to[level])
      continue;
    const uint32_t source = find_vertex(c, level, from[level]);
    const uint32_t target = find_vertex(c, level, to[level]);
    if (source == PAIR_MAP_NONE || target == PAIR_MAP_NONE ||
        c->component[target] > c->component[source])
      return CHANGES_IMPOSSIBLE;
    if (c->component[target] < c->component[source])
      course = CHANGES_DESCEND;
  }
  return course;
}

/* ---- dropping steps ---- */

/* The position of the first change that does not come before this level and old value. */
static uint32_t first_change(const struct change_graph *c, uint32_t level, int32_t from) {
  const struct change key = {.level = level, .from = from};
  uint32_t i = 0;
  for (uint32_t end = c->n; i < end;) {
    const uint32_t middle = i + (end - i) / 2;
    if (by_old_value(&c->at[middle], &key) < 0)
      i = middle + 1;
    else
      end = middle;
  }
  return i;
}

/* Splits an arc that writes into a piece for each run of its changes that are not one-way. */
static dd split_arc(const struct change_graph *c, uint32_t level, struct dd_arc arc) {
  struct dd_arc piece[MAX_PIECES];
  const uint32_t first = first_change(c, level, arc.low);
  uint32_t i = first, n = 0;
  bool is_in_run = false;
  for (; i < c->n && c->at[i].level == level && c->at[i].from <= arc.high; i++) {
    const struct change *x = &c->at[i];
    if (arc_target(&arc, x->from) != x->to)
      continue;
    const bool is_kept = !is_one_way(c, x);
    if (is_kept && !is_in_run && n < MAX_PIECES)
      piece[n++] = (struct dd_arc){x->from, x->from, arc.by, arc.sets, arc.child};
    else if (is_kept)
      piece[n - 1].high = x->from;
    is_in_run = is_kept;
  }
  dd_spend(c->d, (i - first) / DD_EDGES_PER_WORK);
  dd result = DD_EMPTY;
  for (uint32_t k = 0; k < n; k++)
    result = relation_union(c->d, result, dd_node(c->d, DD_RELATION, level, &piece[k], 1));
  return result;
}

/* Halving keeps a wide node from being copied for each arc. */
static dd drop_from_arcs(const struct change_graph *c, uint32_t level, const struct dd_arc *at,
                         uint32_t n) {
  if (n > 1) {
    const dd first = drop_from_arcs(c, level, at, n / 2);
    return relation_union(c->d, first, drop_from_arcs(c, level, at + n / 2, n - n / 2));
  }
  struct dd_arc arc = *at;
  arc.child = changes_drop_one_way(c, arc.child);
  if (arc.child == DD_EMPTY)
    return DD_EMPTY;
  return writes(&arc) ? split_arc(c, level, arc) : dd_node(c->d, DD_RELATION, level, &arc, 1);
}

dd changes_drop_one_way(const struct change_graph *c, dd relation) {
  dd result = relation;
  if (relation <= DD_FULL || dd_recall(c->d, relation, 0, DD_TAG | c->stamp, &result))
    return result;
  const uint32_t level = dd_level(c->d, DD_RELATION, relation);
  struct arcs arcs;
  arcs_open(&arcs, c->d, relation, level);
  result = drop_from_arcs(c, level, arcs.at, arcs.n);
  return dd_remember(c->d, relation, 0, DD_TAG | c->stamp, result);
}
