/* automaton_nodes.c - hash-consed nodes in one array. See automaton_nodes.h.
 *
 * A node's hash is the sum of its edges' hashes, so the hash of a slightly changed node takes
 * only a few steps, and the changed node can be looked up before anything is copied. Free nodes
 * are kept in lists by size class: one class per size up to 32 edges, then four per doubling.
 */
#include "store/automaton_nodes.h"

#include "base/array.h"
#include "store/arrays/save.h"

#include <assert.h>
#include <string.h>

/* A node takes HEAD_UNITS, plus one unit per edge. Sizes up to EXACT edges have a class of
 * their own. */
#define HEAD_UNITS 2u
#define EXACT      32u

static inline struct automaton_node *node_at(const struct automaton_nodes *t, uint32_t id) {
  return automaton_node(t, id);
}

/* The size class of a node with n edges. Sets *capacity to the edges that the class holds.
 * Above EXACT, which is 2^5, n lies in (2^log, 2^(log + 1)], and `part` is its quarter of that
 * range. */
static uint32_t size_class(uint32_t n, uint32_t *capacity) {
  if (n <= EXACT) {
    *capacity = n;
    return n;
  }
  uint32_t log = 31u - (uint32_t)__builtin_clz(n - 1), step = 1u << (log - 2);
  uint32_t part = (n - 1 - (1u << log)) / step;
  *capacity = (1u << log) + (part + 1) * step;
  return EXACT + 1 + 4 * (log - 5) + part;
}

static uint32_t capacity_of(uint32_t n) {
  uint32_t capacity;
  size_class(n, &capacity);
  return capacity;
}

static inline uint32_t edge_hash(struct automaton_edge e) {
  uint64_t x = ((uint64_t)e.low << 32 | e.child) + UINT64_C(0x9E3779B97F4A7C15);
  x = (x ^ x >> 29) * UINT64_C(0xA0761D6478BD642F);
  return (uint32_t)(x >> 32 ^ x);
}

static inline uint32_t *slot_of(const struct automaton_nodes *t, uint32_t hash) {
  uint64_t mixed = (hash & t->hash_mask) * UINT64_C(0x9E3779B97F4A7C15) >> 32;
  return t->slot + (mixed & (t->slots - 1));
}

bool automaton_nodes_open(struct automaton_nodes *t, struct budget *budget,
                          uint64_t hash_mask) {
  *t = (struct automaton_nodes){.budget = budget, .hash_mask = hash_mask};
  t->end = 2; /* skip the ids AUTOMATON_DEAD and AUTOMATON_WORD */
  t->slots = 64;
  t->slot = array_resize(budget, BUDGET_STORE, NULL, 0, t->slots * sizeof *t->slot);
  t->unit =
      t->slot ? array_resize(budget, BUDGET_STORE, NULL, 0, 1024 * sizeof *t->unit) : NULL;
  t->capacity = 1024;
  if (t->unit)
    return true;
  if (t->slot)
    array_free(budget, BUDGET_STORE, t->slot, t->slots * sizeof *t->slot);
  return false;
}

void automaton_nodes_close(struct automaton_nodes *t) {
  if (!t->unit)
    return;
  array_free(t->budget, BUDGET_STORE, t->unit, t->capacity * sizeof *t->unit);
  array_free(t->budget, BUDGET_STORE, t->slot, t->slots * sizeof *t->slot);
}

void automaton_nodes_save(const struct automaton_nodes *t, struct sink *sink) {
  sink_section(sink, "nodes");
  sink_put_number(sink, t->end);
  sink_put_number(sink, t->nodes);
  sink_put_number(sink, t->free_units);
  sink_put_number(sink, t->widest);
  sink_put(sink, t->free, sizeof t->free);
  array_save(sink, t->unit, t->capacity, t->end, sizeof *t->unit);
  array_save(sink, t->slot, t->slots, 0, sizeof *t->slot);
  sink_put(sink, t->slot, t->slots * sizeof *t->slot);
}

bool automaton_nodes_load(struct automaton_nodes *t, struct sink *sink) {
  void *unit = t->unit, *slot = t->slot;
  sink_section(sink, "nodes");
  t->end = sink_take_count(sink, UINT32_MAX);
  t->nodes = sink_take_count(sink, t->end);
  t->free_units = sink_take_count(sink, t->end);
  t->widest = (uint32_t)sink_take_count(sink, UINT32_MAX);
  sink_take(sink, t->free, sizeof t->free);
  bool ok =
      array_load(sink, t->budget, BUDGET_STORE, &unit, &t->capacity, t->end, sizeof *t->unit) &&
      array_load(sink, t->budget, BUDGET_STORE, &slot, &t->slots, 0, sizeof *t->slot);
  t->unit = unit;
  t->slot = slot;
  if (ok)
    sink_take(sink, t->slot, t->slots * sizeof *t->slot);
  if ((t->slots & (t->slots - 1)) != 0)
    sink_refuse(sink, "has nodes in a table of another form");
  return ok && sink_is_ok(sink);
}

/* Doubles the hash table in place. The chain of slot i splits between slots i and i + old. */
static bool grow_slots(struct automaton_nodes *t) {
  uint64_t bytes = t->slots * sizeof *t->slot, old = t->slots;
  uint32_t *slot = array_resize(t->budget, BUDGET_STORE, t->slot, bytes, 2 * bytes);
  if (!slot)
    return false;
  t->slot = slot;
  t->slots = 2 * old;
  for (uint64_t i = 0; i < old; i++) {
    uint32_t id = slot[i], next;
    slot[i] = 0;
    for (; id != 0; id = next) {
      struct automaton_node *node = node_at(t, id);
      uint32_t *home = slot_of(t, node->hash);
      next = node->next;
      node->next = *home;
      *home = id;
    }
  }
  return true;
}

bool automaton_nodes_reserve(struct automaton_nodes *t, uint64_t nodes, uint64_t edges) {
  while (t->nodes + nodes > t->slots) {
    if (!grow_slots(t))
      return false;
  }
  /* Size classes round large nodes up by at most a quarter. */
  uint64_t needed = t->end + nodes * (HEAD_UNITS + 1) + edges + edges / 4;
  if (needed <= t->capacity)
    return true;
  if (needed > UINT32_MAX)
    return false;
  uint64_t bytes = t->capacity * sizeof *t->unit, next = t->capacity + t->capacity / 8;
  next = array_size(MAX_OF(needed + 512, next) * sizeof *t->unit);
  uint64_t *unit = array_resize(t->budget, BUDGET_STORE, t->unit, bytes, next);
  if (!unit)
    return false;
  t->unit = unit;
  t->capacity = next / sizeof *t->unit;
  return true;
}

/* Appends an edge to the change, unless it has the same child as the previous one. */
static void add(struct automaton_change *c, uint32_t low, uint32_t child) {
  uint32_t last = c->n_added > 0 ? c->edge[c->n_added - 1].child : AUTOMATON_DEAD;
  if ((c->n_added > 0 || c->from == 0) && last == child)
    return;
  assert(c->n_added < COUNT_OF(c->edge));
  assert(c->n_added == 0 || c->edge[c->n_added - 1].low < low);
  c->edge[c->n_added++] = (struct automaton_edge){low, child};
}

/* The range around the symbol is split in up to three, and merged with its neighbours, which
 * makes at most five edges. `at` is the edge that covers the symbol, or n if there is none. */
void automaton_change(struct automaton_change *c, const struct automaton_node *old,
                      uint32_t symbol, uint32_t child) {
  assert(symbol < UINT32_MAX);
  uint32_t n = old ? old->n : 0, at = old ? automaton_edge_of(old, symbol) : 0, to;
  uint32_t low = 0, before = AUTOMATON_DEAD, hash = old ? old->hash : 0;
  bool inside = n > 0 && at < n;
  if (inside) {
    low = old->edge[at].low;
    before = old->edge[at].child;
    to = at + 1;
  } else {
    at = 0;
    to = 0;
  }
  c->old = old;
  c->n_added = 0;
  c->from = inside && at > 0 ? at - 1 : at;
  if (c->from < at)
    add(c, old->edge[c->from].low, old->edge[c->from].child);
  if (inside && low < symbol)
    add(c, low, before);
  add(c, symbol, child);
  if (to == n || old->edge[to].low > symbol + 1)
    add(c, symbol + 1, before);
  if (to < n) {
    add(c, old->edge[to].low, old->edge[to].child);
    to++;
  }
  c->n_removed = to - c->from;
  for (uint32_t i = 0; i < c->n_removed; i++)
    hash -= edge_hash(old->edge[c->from + i]);
  for (uint32_t i = 0; i < c->n_added; i++)
    hash += edge_hash(c->edge[i]);
  c->hash = hash;
}

static inline uint32_t edges_after(const struct automaton_change *c) {
  return (c->old ? c->old->n : 0) - c->n_removed + c->n_added;
}

/* Whether the node equals the result of the change. The hash mask costs one instruction;
 * without it, tests would never reach the comparison of edges. */
static bool equals_change(const struct automaton_nodes *t, const struct automaton_node *node,
                          const struct automaton_change *c) {
  const struct automaton_edge *edge = node->edge;
  uint32_t n = edges_after(c), rest = c->from + c->n_added, size = sizeof *edge;
  if (((node->hash ^ c->hash) & t->hash_mask) != 0 || node->n != n)
    return false;
  for (uint32_t i = 0; i < c->n_added; i++) {
    if (edge[c->from + i].low != c->edge[i].low || edge[c->from + i].child != c->edge[i].child)
      return false;
  }
  if (!c->old)
    return true;
  return (c->from == 0 || memcmp(edge, c->old->edge, c->from * size) == 0) &&
         (n == rest ||
          memcmp(edge + rest, c->old->edge + c->from + c->n_removed, (n - rest) * size) == 0);
}

static uint32_t look_up(const struct automaton_nodes *t, const struct automaton_change *c) {
  uint32_t id = *slot_of(t, c->hash);
  while (id != 0 && !equals_change(t, node_at(t, id), c))
    id = node_at(t, id)->next;
  return id;
}

static inline void retain(const struct automaton_nodes *t, uint32_t id) {
  if (id > AUTOMATON_WORD)
    node_at(t, id)->refs++;
}

static void link_node(struct automaton_nodes *t, uint32_t id) {
  struct automaton_node *node = node_at(t, id);
  uint32_t *slot = slot_of(t, node->hash);
  node->next = *slot;
  *slot = id;
  t->nodes++;
}

static void unlink_node(struct automaton_nodes *t, uint32_t id) {
  assert(id > AUTOMATON_WORD && t->nodes > 0);
  struct automaton_node *node = node_at(t, id);
  uint32_t *from = slot_of(t, node->hash);
  while (*from != id)
    from = &node_at(t, *from)->next;
  *from = node->next;
  t->nodes--;
}

/* Allocates a node for n edges, from a free list or from the reserved end of the array. */
static uint32_t allocate_node(struct automaton_nodes *t, uint32_t n) {
  uint32_t capacity, list = size_class(n, &capacity), id = t->free[list];
  assert(capacity >= n);
  if (id != 0) {
    t->free[list] = node_at(t, id)->next;
    t->free_units -= HEAD_UNITS + capacity;
    return id;
  }
  id = (uint32_t)t->end;
  assert(t->end + HEAD_UNITS + capacity <= t->capacity);
  t->end += HEAD_UNITS + capacity;
  return id;
}

/* Releases a reference. If it was the last, the node moves from its hash chain to *unused. */
static inline void release(struct automaton_nodes *t, uint32_t id, uint32_t *unused) {
  assert(id <= AUTOMATON_WORD || node_at(t, id)->refs > 0);
  if (id <= AUTOMATON_WORD || --node_at(t, id)->refs > 0)
    return;
  unlink_node(t, id);
  node_at(t, id)->next = *unused;
  *unused = id;
}

/* It does not recurse, because a word can have a letter for each byte of a state. */
void automaton_drop(struct automaton_nodes *t, uint32_t id) {
  uint32_t unused = 0;
  release(t, id, &unused);
  while ((id = unused) != 0) {
    struct automaton_node *node = node_at(t, id);
    unused = node->next;
    for (uint32_t i = 0; i < node->n; i++)
      release(t, node->edge[i].child, &unused);
    uint32_t capacity, list = size_class(node->n, &capacity);
    t->free_units += HEAD_UNITS + capacity;
    node->next = t->free[list];
    t->free[list] = id;
  }
}

/* Creates a node with the changed edges. */
static uint32_t copy(struct automaton_nodes *t, const struct automaton_change *c) {
  uint32_t n = edges_after(c), rest = c->from + c->n_added, id = allocate_node(t, n);
  struct automaton_node *node = node_at(t, id);
  node->refs = 1;
  node->hash = c->hash;
  node->n = n;
  t->widest = MAX_OF(n, t->widest);
  memcpy(node->edge + c->from, c->edge, c->n_added * sizeof *c->edge);
  if (c->old) {
    memcpy(node->edge, c->old->edge, c->from * sizeof *c->edge);
    memcpy(node->edge + rest, c->old->edge + c->from + c->n_removed,
           (n - rest) * sizeof *c->edge);
  }
  for (uint32_t i = 0; i < n; i++)
    retain(t, node->edge[i].child);
  link_node(t, id);
  return id;
}

/* Applies a change to an unshared node whose size class stays the same. */
static void change_in_place(struct automaton_nodes *t, uint32_t id,
                            const struct automaton_change *c) {
  struct automaton_node *node = node_at(t, id);
  uint32_t n = edges_after(c), rest = c->from + c->n_added;
  uint32_t old[5];
  assert(node == c->old);
  assert(node->refs == 1);
  unlink_node(t, id);
  for (uint32_t i = 0; i < c->n_added; i++)
    retain(t, c->edge[i].child);
  for (uint32_t i = 0; i < c->n_removed; i++)
    old[i] = node->edge[c->from + i].child;
  memmove(node->edge + rest, node->edge + c->from + c->n_removed, (n - rest) * sizeof *c->edge);
  memcpy(node->edge + c->from, c->edge, c->n_added * sizeof *c->edge);
  node->n = n;
  t->widest = MAX_OF(n, t->widest);
  node->hash = c->hash;
  link_node(t, id);
  for (uint32_t i = 0; i < c->n_removed; i++)
    automaton_drop(t, old[i]);
}

uint32_t automaton_make(struct automaton_nodes *t, uint32_t id, bool unshared,
                        const struct automaton_change *c, uint32_t child) {
  uint32_t made = look_up(t, c);
  if (made != 0) {
    retain(t, made);
  } else if (unshared && capacity_of(edges_after(c)) == capacity_of(c->old->n)) {
    change_in_place(t, id, c);
    made = id;
  } else {
    made = copy(t, c);
  }
  automaton_drop(t, child);
  return made;
}

uint64_t automaton_nodes_reserved(const struct automaton_nodes *t) {
  return t->capacity * sizeof *t->unit + t->slots * sizeof *t->slot;
}

uint64_t automaton_nodes_used(const struct automaton_nodes *t) {
  return (t->end - t->free_units) * sizeof *t->unit + t->slots * sizeof *t->slot;
}

/* Checks that a node's edges are sorted, merged and correctly hashed, and that no later node of
 * its chain equals it. */
static const char *check_node(const struct automaton_nodes *t, uint32_t id) {
  const struct automaton_node *node = node_at(t, id);
  uint32_t hash = 0, last = AUTOMATON_DEAD;
  for (uint32_t i = 0; i < node->n; i++) {
    if (i > 0 && node->edge[i].low <= node->edge[i - 1].low)
      return "automaton: edges are out of order";
    if (node->edge[i].child == last)
      return "automaton: neighbouring edges lead to the same node";
    last = node->edge[i].child;
    if (last >= t->end)
      return "automaton: an edge leads beyond the last node";
    hash += edge_hash(node->edge[i]);
  }
  if (hash != node->hash)
    return "automaton: a node's hash is not that of its edges";
  if (node->n > 0 && last != AUTOMATON_DEAD)
    return "automaton: a range without end";
  for (uint32_t i = node->next; i != 0; i = node_at(t, i)->next) {
    const struct automaton_node *other = node_at(t, i);
    if (other->n == node->n &&
        memcmp(other->edge, node->edge, node->n * sizeof *node->edge) == 0)
      return "automaton: two nodes are equal";
  }
  return NULL;
}

/* Checks that every node is in the right chain, and adds their sizes to *units. Counting the
 * nodes detects a cyclic chain. */
static const char *check_slots(const struct automaton_nodes *t, uint64_t *units) {
  uint64_t found = 0;
  for (uint64_t i = 0; i < t->slots; i++) {
    for (uint32_t id = t->slot[i]; id != 0; id = node_at(t, id)->next) {
      if (id >= t->end || ++found > t->nodes)
        return "automaton: the list of a slot is broken";
      if (slot_of(t, node_at(t, id)->hash) != t->slot + i)
        return "automaton: a node is in another's slot";
      *units += HEAD_UNITS + capacity_of(node_at(t, id)->n);
    }
  }
  return found == t->nodes ? NULL : "automaton: the number of nodes is wrong";
}

/* Checks the free lists, and that free and used nodes together fill the array. */
static const char *check_free(const struct automaton_nodes *t, uint64_t used) {
  uint64_t units = 0;
  for (uint32_t list = 0; list < AUTOMATON_SIZES; list++) {
    for (uint32_t id = t->free[list]; id != 0; id = node_at(t, id)->next) {
      uint32_t capacity;
      if (id >= t->end || units > t->end || size_class(node_at(t, id)->n, &capacity) != list)
        return "automaton: a list of free nodes is broken";
      units += HEAD_UNITS + capacity;
    }
  }
  return units == t->free_units && units + used + 2 == t->end
             ? NULL
             : "automaton: nodes in use and free ones are not all there are";
}

/* The number of words accepted from a node, memoised in `known`. Also recounts references into
 * `refs`. The ids of the rejecting and the accepting node, 0 and 1, are also their counts. */
static uint64_t count_words(const struct automaton_nodes *t, uint32_t id, uint64_t *known,
                            uint32_t *refs) {
  if (id <= AUTOMATON_WORD)
    return id;
  const struct automaton_node *node = node_at(t, id);
  refs[id]++;
  if (known[id] != 0)
    return known[id];
  for (uint32_t i = 0; i + 1 < node->n; i++)
    known[id] += (node->edge[i + 1].low - node->edge[i].low) *
                 count_words(t, node->edge[i].child, known, refs);
  return known[id];
}

/* Checks each node by itself. This must come before any edge is followed. */
static const char *check_nodes(const struct automaton_nodes *t) {
  const char *broken = NULL;
  for (uint64_t i = 0; !broken && i < t->slots; i++) {
    for (uint32_t id = t->slot[i]; !broken && id != 0; id = node_at(t, id)->next)
      broken = check_node(t, id);
  }
  return broken;
}

static const char *check_refs(const struct automaton_nodes *t, const uint32_t *refs) {
  for (uint64_t i = 0; i < t->slots; i++) {
    for (uint32_t id = t->slot[i]; id != 0; id = node_at(t, id)->next) {
      if (node_at(t, id)->refs != refs[id])
        return "automaton: a node's references are miscounted";
    }
  }
  return NULL;
}

const char *automaton_nodes_check(const struct automaton_nodes *t, uint32_t root,
                                  uint64_t *words) {
  uint64_t used = 0;
  const char *broken = check_slots(t, &used);
  if (!broken)
    broken = check_free(t, used);
  if (!broken)
    broken = check_nodes(t);
  if (broken)
    return broken;
  size_t size = t->end * (sizeof(uint64_t) + sizeof(uint32_t));
  uint64_t *known = budget_alloc(t->budget, BUDGET_OTHER, size);
  if (!known)
    return NULL;
  uint32_t *refs = (uint32_t *)(known + t->end);
  *words = count_words(t, root, known, refs);
  broken = check_refs(t, refs);
  budget_free(t->budget, BUDGET_OTHER, known, size);
  return broken;
}
