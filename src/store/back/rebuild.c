/* rebuild.c - gathers and walks parts of the spanning tree. See rebuild.h.
 *
 * A path is gathered backwards from its end, until it meets a known state or an existing node.
 * The walk visits a node's heavy child last and reuses the parent's row for it. Each light
 * child needs a further row, but has at most half as many requested nodes below it. So the
 * number of rows is logarithmic in the number of requests, however long the paths are.
 *
 * Reconstruction never fails. Without memory for more nodes, fewer states are reconstructed
 * together. A single path that exceeds the capacity is fired in pieces, each found by walking
 * back from the end again.
 */
#include "store/back/rebuild.h"

#include "store/back/choices.h"
#include "store/index/index.h"

#include "base/array.h"

#include <assert.h>
#include <stdlib.h>

enum {
  FEWEST = 64, /* the initial capacity, of nodes and of requests */
  MOST_NODES = 1 << 16,
  MOST_WANTS = 1 << 14
};

/* ---- opening ---- */

static uint64_t bytes_of_nodes(uint64_t room) {
  return room * (sizeof(struct rebuild_node) + sizeof(uint64_t) + 2 * sizeof(uint32_t));
}

static uint64_t bytes_of_wants(uint64_t room) {
  return room * (sizeof(struct rebuild_want) + sizeof(uint32_t));
}

/* Allocates memory and adds it to the store's statistics. */
static uint8_t *take(struct rebuild *r, uint64_t bytes) {
  uint8_t *at = array_resize(r->back->budget, BUDGET_STORE, NULL, 0, bytes);
  r->back->work_bytes += at == NULL ? 0 : array_size(bytes);
  return at;
}

static void give_back(struct rebuild *r, void *at, uint64_t bytes) {
  array_free(r->back->budget, BUDGET_STORE, at, bytes);
  r->back->work_bytes -= at == NULL ? 0 : array_size(bytes);
}

/* Replaces the node arrays, which must be empty, with ones of this capacity. */
static bool make_nodes(struct rebuild *r, uint64_t room) {
  uint8_t *at = take(r, bytes_of_nodes(room));
  if (at == NULL)
    return false;
  give_back(r, r->node, bytes_of_nodes(r->room));
  r->node = (struct rebuild_node *)(void *)at;
  r->path = (uint64_t *)(void *)(r->node + room);
  r->slot = (uint32_t *)(void *)(r->path + room);
  r->room = room;
  return true;
}

static bool make_wants(struct rebuild *r, uint64_t room) {
  uint8_t *at = take(r, bytes_of_wants(room));
  if (at == NULL)
    return false;
  give_back(r, r->want, bytes_of_wants(r->want_room));
  r->want = (struct rebuild_want *)(void *)at;
  r->first = (uint32_t *)(void *)(r->want + room);
  r->want_room = room;
  return true;
}

static uint64_t bytes_of_cache(const struct rebuild_cache *c) {
  return c->places * (sizeof *c->state + c->room);
}

static bool open_cache(struct rebuild *r, uint64_t places) {
  struct rebuild_cache *c = &r->cache;
  c->room = (pack_bytes(r->back->pack) + 7) / 8 * 8 + 8;
  c->places = places;
  if (places == 0)
    return true;
  c->state = (uint64_t *)(void *)take(r, bytes_of_cache(c));
  if (c->state == NULL)
    return false;
  c->packed = (uint8_t *)(c->state + places);
  return true;
}

bool rebuild_open(struct rebuild *r, struct back *back, uint64_t cached) {
  uint32_t stride = pack_stride(back->pack);
  *r = (struct rebuild){.back = back};
  r->rows = take(r, (uint64_t)REBUILD_ROWS * stride);
  for (uint32_t i = 0; i < REBUILD_ROWS && r->rows != NULL; i++)
    r->row[i] = r->rows + (size_t)i * stride;
  return r->rows != NULL && make_nodes(r, FEWEST) && make_wants(r, FEWEST) &&
         open_cache(r, cached);
}

void rebuild_close(struct rebuild *r) {
  give_back(r, r->rows, (uint64_t)REBUILD_ROWS * pack_stride(r->back->pack));
  give_back(r, r->node, bytes_of_nodes(r->room));
  give_back(r, r->want, bytes_of_wants(r->want_room));
  give_back(r, r->cache.state, bytes_of_cache(&r->cache));
}

void rebuild_keep(struct rebuild *r, uint64_t state, const uint8_t *packed, uint32_t bytes) {
  struct rebuild_cache *c = &r->cache;
  if (c->places == 0)
    return;
  c->state[state % c->places] = state + 1;
  memcpy(c->packed + state % c->places * c->room, packed, bytes);
}

/* ---- one state ---- */

static const uint8_t *find_known(const struct rebuild *r, uint64_t state) {
  const uint8_t *packed = back_known(r->back, state);
  return packed != NULL ? packed : rebuild_cached(r, state);
}

/* Fires the backedge event `number` that leads to state `reached`, and returns the length of
 * the result. If it cannot be fired, the model's code or the store is wrong, and aborting is
 * better than a wrong answer. The exception is an outcome that is not found because the state
 * table lost entries for lack of memory. Its length is 0, as is that of all states after it;
 * such a state matches no row, and nothing more can be stored anyway. */
static uint32_t fire(struct rebuild *r, uint64_t reached, uint32_t number, const uint8_t *from,
                     uint32_t length, uint8_t *to) {
  struct back *b = r->back;
  struct ts_event event = b->events.event[number];
  struct ts_edge edge = {.length = 0};
  if (length == 0)
    return 0;
  if (b->hash != NULL && event.choice > 0) {
    edge.length = choices_fire(b, reached, from, length, event, to);
    if (edge.length == 0 && b->index->lost == 0)
      abort();
    return edge.length;
  }
  b->fired++;
  if (!ts_fire(b->ts, from, length, event, &edge, to))
    abort();
  return edge.length;
}

/* The state that is `steps` backedges before this one. */
static uint64_t ancestor(const struct back *b, uint64_t state, uint64_t steps) {
  for (; steps > 0; steps--)
    state = backedges_get(&b->edges, state).parent;
  return state;
}

uint32_t rebuild_state(struct rebuild *r, uint64_t state, uint8_t *row) {
  const struct back *b = r->back;
  uint8_t *here = row, *next = r->row[REBUILD_ROWS - 1];
  const uint8_t *packed;
  uint64_t left = 0, at = state;
  for (; (packed = find_known(r, at)) == NULL; left++)
    at = backedges_get(&b->edges, at).parent;
  uint32_t length = pack_unrow(b->pack, packed, here);
  while (left > 0) {
    uint64_t piece = left < r->room ? left : r->room;
    at = ancestor(b, state, left - piece);
    for (uint64_t i = piece; i-- > 0;) {
      r->path[i] = at;
      at = backedges_get(&b->edges, at).parent;
    }
    for (uint64_t i = 0; i < piece; i++) {
      const uint32_t event = backedges_get(&b->edges, r->path[i]).event;
      length = fire(r, r->path[i], event, here, length, next);
      uint8_t *last = here;
      here = next;
      next = last;
    }
    left -= piece;
  }
  if (here != row)
    memcpy(row, here, pack_stride(b->pack));
  return length;
}

bool rebuild_undoes(const struct rebuild *r) {
  return r->back->ts != NULL && r->back->hash == NULL && ts_code(r->back->ts)->undo != NULL;
}

enum rebuild_answer rebuild_is(struct rebuild *r, uint64_t state, const uint8_t *row,
                               uint32_t length) {
  struct back *b = r->back;
  const struct ts_code *code = ts_code(b->ts);
  uint8_t *here = r->row[0], *next = r->row[1];
  const uint8_t *packed;
  memcpy(here, row, pack_stride(b->pack));
  for (; (packed = find_known(r, state)) == NULL; b->fired++) {
    struct backedge edge = backedges_get(&b->edges, state);
    length = code->undo(b->ts, here, length, b->events.event[edge.event], next);
    if (length == 0)
      return REBUILD_OTHER;
    if (length == TS_NONE)
      return REBUILD_OPEN;
    uint8_t *last = here;
    here = next;
    next = last;
    state = edge.parent;
  }
  bool same = pack_unrow(b->pack, packed, next) == length &&
              memcmp(here, next, pack_stride(b->pack)) == 0;
  return same ? REBUILD_SAME : REBUILD_OTHER;
}

/* ---- gathering ---- */

static uint32_t *slot_of(const struct rebuild *r, uint64_t state) {
  uint64_t at = state * UINT64_C(0x9E3779B97F4A7C15) >> 32;
  for (;; at++) {
    uint32_t *slot = &r->slot[at & (2 * r->room - 1)];
    if (*slot == 0 || r->node[*slot - 1].state == state)
      return slot;
  }
}

/* Removes the nodes from index `from` on. */
static void drop_nodes(struct rebuild *r, uint64_t from) {
  for (uint64_t i = r->n; i-- > from;)
    *slot_of(r, r->node[i].state) = 0; /* in reverse order, which breaks no probe sequence */
  r->n = from;
}

/* Adds the nodes on the path to a state. False, and none is added, if they do not fit. */
static bool add_way(struct rebuild *r, uint64_t state) {
  const struct back *b = r->back;
  uint64_t start = r->n;
  uint32_t child = REBUILD_NONE;
  for (;;) {
    uint32_t *slot = slot_of(r, state);
    if (child != REBUILD_NONE)
      r->node[child].parent = *slot != 0 ? *slot - 1 : (uint32_t)r->n;
    if (*slot != 0)
      return true;
    if (r->n == r->room) {
      drop_nodes(r, start);
      return false;
    }
    child = (uint32_t)r->n++;
    *slot = child + 1;
    r->node[child] = (struct rebuild_node){.state = state,
                                           .parent = REBUILD_NONE,
                                           .heavy = REBUILD_NONE,
                                           .light = REBUILD_NONE,
                                           .next = REBUILD_NONE,
                                           .want = REBUILD_NONE};
    if (find_known(r, state) != NULL)
      return true;
    struct backedge edge = backedges_get(&b->edges, state);
    r->node[child].event = edge.event;
    state = edge.parent;
  }
}

bool rebuild_add(struct rebuild *r, uint64_t state, uint32_t row) {
  uint64_t start = r->n;
  if (r->n_wants == r->want_room || !add_way(r, state)) {
    r->is_short = true;
    return false;
  }
  if (r->n > start)
    r->first[r->n_ways++] = (uint32_t)start;
  struct rebuild_node *node = &r->node[*slot_of(r, state) - 1];
  r->want[r->n_wants] = (struct rebuild_want){row, node->want};
  node->want = (uint32_t)r->n_wants++;
  return true;
}

/* ---- walking ---- */

/* Links a node to its parent. All its children must be linked already. */
static void link_node(struct rebuild *r, uint32_t i) {
  struct rebuild_node *node = &r->node[i];
  node->wanted += node->want != REBUILD_NONE;
  if (node->parent == REBUILD_NONE)
    return;
  struct rebuild_node *parent = &r->node[node->parent];
  uint32_t lighter = i;
  parent->wanted += node->wanted;
  if (parent->heavy == REBUILD_NONE || node->wanted > r->node[parent->heavy].wanted) {
    lighter = parent->heavy;
    parent->heavy = i;
  }
  if (lighter != REBUILD_NONE) {
    r->node[lighter].next = parent->light;
    parent->light = lighter;
  }
}

/* A path ends at a known state or at a node of an earlier path. Taking the paths from last to
 * first, each in the order of its nodes, therefore links children before their parents. */
static void link_all(struct rebuild *r) {
  uint64_t end = r->n;
  for (uint64_t way = r->n_ways; way-- > 0;) {
    for (uint64_t i = r->first[way]; i < end; i++)
      link_node(r, (uint32_t)i);
    end = r->first[way];
  }
}

struct walk {
  struct rebuild *r;
  void (*found)(void *context, uint64_t state, uint32_t want, const uint8_t *row,
                uint32_t length);
  void *context;
};

/* Reports the state of node i, which is in row[depth], if it was requested. */
static void reach(const struct walk *w, uint32_t i, uint32_t depth) {
  const struct rebuild *r = w->r;
  const struct rebuild_node *node = &r->node[i];
  if (node->want != REBUILD_NONE)
    w->found(w->context, node->state, node->want, r->row[depth], r->length[depth]);
}

/* Fires a child of the state in row[depth] into row[to]. It uses the event recorded in the
 * node, because the child's backedge may have been replaced since it was gathered. */
static void descend(const struct walk *w, uint32_t child, uint32_t depth, uint32_t to) {
  struct rebuild *r = w->r;
  const struct rebuild_node *node = &r->node[child];
  r->length[to] =
      fire(r, node->state, node->event, r->row[depth], r->length[depth], r->row[to]);
}

/* Makes the child in row[depth + 1] take over its parent's row. */
static void replace(struct rebuild *r, uint32_t depth) {
  uint8_t *row = r->row[depth];
  r->row[depth] = r->row[depth + 1];
  r->row[depth + 1] = row;
  r->length[depth] = r->length[depth + 1];
}

/* Walks the tree below node `top`, whose state is in row[0]. */
static void walk_down(const struct walk *w, uint32_t top) {
  struct rebuild *r = w->r;
  uint32_t up[REBUILD_ROWS], depth = 0, here = top;
  reach(w, here, 0);
  for (;;) {
    struct rebuild_node *node = &r->node[here];
    uint32_t child = node->light;
    bool light = child != REBUILD_NONE;
    if (!light)
      child = node->heavy;
    if (child == REBUILD_NONE) {
      if (depth == 0)
        return;
      here = up[--depth];
      continue;
    }
    assert(depth + 2 < REBUILD_ROWS);
    descend(w, child, depth, depth + 1);
    if (light) {
      node->light = r->node[child].next;
      up[depth++] = here;
    } else {
      replace(r, depth);
    }
    here = child;
    reach(w, here, depth);
  }
}

/* Doubles the arrays, if memory allows and they stay within a byte per stored state. */
static void grow(struct rebuild *r) {
  enum { FEW = 1 << 17, SHARE = 4 }; /* with few states, fixed costs are already high */
  uint64_t states = r->back->edges.n, nodes = 2 * r->room, wants = 2 * r->want_room;
  uint64_t most = states < FEW ? states / SHARE : states;
  r->is_short = false;
  if (nodes <= MOST_NODES && bytes_of_nodes(nodes) <= most)
    make_nodes(r, nodes);
  if (wants <= MOST_WANTS && bytes_of_wants(wants) <= most)
    make_wants(r, wants);
}

void rebuild_all(struct rebuild *r,
                 void (*found)(void *context, uint64_t state, uint32_t want, const uint8_t *row,
                               uint32_t length),
                 void *context) {
  const struct walk w = {r, found, context};
  link_all(r);
  for (uint32_t i = 0; i < r->n; i++)
    if (r->node[i].parent == REBUILD_NONE) {
      r->length[0] = rebuild_state(r, r->node[i].state, r->row[0]);
      walk_down(&w, i);
    }
  drop_nodes(r, 0);
  r->n_wants = r->n_ways = 0;
  if (r->is_short)
    grow(r);
}
