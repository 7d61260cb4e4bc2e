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
  MIN_CAPACITY = 64, /* the initial capacity, of nodes and of requests */
  MAX_NODES = 1 << 16,
  MAX_REQUESTS = 1 << 14
};

/* ---- opening ---- */

/* For each node: its struct, an entry of r->path, and two slots of the hash table. */
static uint64_t bytes_of_nodes(uint64_t capacity) {
  return capacity * (sizeof(struct rebuild_node) + sizeof(uint64_t) + 2 * sizeof(uint32_t));
}

/* For each request: its struct, and an entry of r->first. */
static uint64_t bytes_of_requests(uint64_t capacity) {
  return capacity * (sizeof(struct rebuild_request) + sizeof(uint32_t));
}

/* Allocates memory and adds it to the store's statistics. */
static uint8_t *allocate(struct rebuild *r, uint64_t bytes) {
  uint8_t *at = array_resize(r->back->budget, BUDGET_STORE, NULL, 0, bytes);
  r->back->work_bytes += at == NULL ? 0 : array_size(bytes);
  return at;
}

static void deallocate(struct rebuild *r, void *at, uint64_t bytes) {
  array_free(r->back->budget, BUDGET_STORE, at, bytes);
  r->back->work_bytes -= at == NULL ? 0 : array_size(bytes);
}

/* Replaces the node arrays, which must be empty, with ones of this capacity. */
static bool resize_nodes(struct rebuild *r, uint64_t capacity) {
  uint8_t *at = allocate(r, bytes_of_nodes(capacity));
  if (at == NULL)
    return false;
  deallocate(r, r->node, bytes_of_nodes(r->capacity));
  r->node = (struct rebuild_node *)(void *)at;
  r->path = (uint64_t *)(void *)(r->node + capacity);
  r->slot = (uint32_t *)(void *)(r->path + capacity);
  r->capacity = capacity;
  return true;
}

static bool resize_requests(struct rebuild *r, uint64_t capacity) {
  uint8_t *at = allocate(r, bytes_of_requests(capacity));
  if (at == NULL)
    return false;
  deallocate(r, r->request, bytes_of_requests(r->request_capacity));
  r->request = (struct rebuild_request *)(void *)at;
  r->first = (uint32_t *)(void *)(r->request + capacity);
  r->request_capacity = capacity;
  return true;
}

static uint64_t bytes_of_cache(const struct rebuild_cache *c) {
  return c->slots * (sizeof *c->state + c->slot_bytes);
}

static bool open_cache(struct rebuild *r, uint64_t slots) {
  struct rebuild_cache *c = &r->cache;
  c->slot_bytes = (pack_bytes(r->back->pack) + 7) / 8 * 8 + 8;
  c->slots = slots;
  if (slots == 0)
    return true;
  c->state = (uint64_t *)(void *)allocate(r, bytes_of_cache(c));
  if (c->state == NULL)
    return false;
  c->packed = (uint8_t *)(c->state + slots);
  return true;
}

bool rebuild_open(struct rebuild *r, struct back *back, uint64_t cached) {
  uint32_t stride = pack_stride(back->pack);
  *r = (struct rebuild){.back = back};
  r->rows = allocate(r, (uint64_t)REBUILD_ROWS * stride);
  for (uint32_t i = 0; i < REBUILD_ROWS && r->rows != NULL; i++)
    r->row[i] = r->rows + (size_t)i * stride;
  return r->rows != NULL && resize_nodes(r, MIN_CAPACITY) && resize_requests(r, MIN_CAPACITY) &&
         open_cache(r, cached);
}

void rebuild_close(struct rebuild *r) {
  deallocate(r, r->rows, (uint64_t)REBUILD_ROWS * pack_stride(r->back->pack));
  deallocate(r, r->node, bytes_of_nodes(r->capacity));
  deallocate(r, r->request, bytes_of_requests(r->request_capacity));
  deallocate(r, r->cache.state, bytes_of_cache(&r->cache));
}

void rebuild_keep(struct rebuild *r, uint64_t state, const uint8_t *packed, uint32_t bytes) {
  struct rebuild_cache *c = &r->cache;
  if (c->slots == 0)
    return;
  c->state[state % c->slots] = state + 1;
  memcpy(c->packed + state % c->slots * c->slot_bytes, packed, bytes);
}

/* ---- one state ---- */

/* The packed form of a state that is kept in full or cached, or NULL. */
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
    uint64_t piece = MIN_OF(left, r->capacity);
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

/* The model must be able to undo events, and backedges must record their exact outcomes. */
bool rebuild_can_undo(const struct rebuild *r) {
  return r->back->ts != NULL && r->back->hash == NULL && ts_code(r->back->ts)->undo != NULL;
}

/* undo() returns 0 if the event cannot have led there, and TS_NONE if it cannot be undone. */
enum rebuild_answer rebuild_compare(struct rebuild *r, uint64_t state, const uint8_t *row,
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
      return REBUILD_UNDECIDED;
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

/* The hash slot for a state's node. It holds the node's index + 1, or 0 if there is none. */
static uint32_t *slot_of(const struct rebuild *r, uint64_t state) {
  uint64_t at = state * UINT64_C(0x9E3779B97F4A7C15) >> 32;
  for (;; at++) {
    uint32_t *slot = &r->slot[at & (2 * r->capacity - 1)];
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
static bool add_path(struct rebuild *r, uint64_t state) {
  const struct back *b = r->back;
  uint64_t start = r->n;
  uint32_t child = REBUILD_NONE;
  for (;;) {
    uint32_t *slot = slot_of(r, state);
    if (child != REBUILD_NONE)
      r->node[child].parent = *slot != 0 ? *slot - 1 : (uint32_t)r->n;
    if (*slot != 0)
      return true;
    if (r->n == r->capacity) {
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
                                           .request = REBUILD_NONE};
    if (find_known(r, state) != NULL)
      return true;
    struct backedge edge = backedges_get(&b->edges, state);
    r->node[child].event = edge.event;
    state = edge.parent;
  }
}

bool rebuild_add(struct rebuild *r, uint64_t state, uint32_t row) {
  uint64_t start = r->n;
  if (r->n_requests == r->request_capacity || !add_path(r, state)) {
    r->was_full = true;
    return false;
  }
  if (r->n > start)
    r->first[r->n_paths++] = (uint32_t)start;
  struct rebuild_node *node = &r->node[*slot_of(r, state) - 1];
  r->request[r->n_requests] = (struct rebuild_request){row, node->request};
  node->request = (uint32_t)r->n_requests++;
  return true;
}

/* ---- walking ---- */

/* Links a node to its parent. All its children must be linked already. */
static void link_node(struct rebuild *r, uint32_t i) {
  struct rebuild_node *node = &r->node[i];
  node->requested += node->request != REBUILD_NONE ? 1 : 0;
  if (node->parent == REBUILD_NONE)
    return;
  struct rebuild_node *parent = &r->node[node->parent];
  uint32_t lighter = i;
  parent->requested += node->requested;
  if (parent->heavy == REBUILD_NONE || node->requested > r->node[parent->heavy].requested) {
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
  for (uint64_t path = r->n_paths; path-- > 0;) {
    for (uint64_t i = r->first[path]; i < end; i++)
      link_node(r, (uint32_t)i);
    end = r->first[path];
  }
}

struct walk {
  struct rebuild *r;
  void (*found)(void *context, uint64_t state, uint32_t request, const uint8_t *row,
                uint32_t length);
  void *context;
};

/* Reports the state of node i, which is in row[depth], if it was requested. */
static void report(const struct walk *w, uint32_t i, uint32_t depth) {
  const struct rebuild *r = w->r;
  const struct rebuild_node *node = &r->node[i];
  if (node->request != REBUILD_NONE)
    w->found(w->context, node->state, node->request, r->row[depth], r->length[depth]);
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
  report(w, here, 0);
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
    report(w, here, depth);
  }
}

/* Doubles the nodes and the requests, if memory allows and each stays within a byte per stored
 * state, or a quarter of that while there are few states. */
static void grow(struct rebuild *r) {
  enum { FEW = 1 << 17, SHARE = 4 }; /* with few states, fixed costs are already high */
  uint64_t states = r->back->edges.n, nodes = 2 * r->capacity,
           requests = 2 * r->request_capacity;
  uint64_t most = states < FEW ? states / SHARE : states;
  r->was_full = false;
  if (nodes <= MAX_NODES && bytes_of_nodes(nodes) <= most)
    resize_nodes(r, nodes);
  if (requests <= MAX_REQUESTS && bytes_of_requests(requests) <= most)
    resize_requests(r, requests);
}

void rebuild_all(struct rebuild *r,
                 void (*found)(void *context, uint64_t state, uint32_t request,
                               const uint8_t *row, uint32_t length),
                 void *context) {
  const struct walk w = {r, found, context};
  link_all(r);
  for (uint32_t i = 0; i < r->n; i++)
    if (r->node[i].parent == REBUILD_NONE) {
      r->length[0] = rebuild_state(r, r->node[i].state, r->row[0]);
      walk_down(&w, i);
    }
  drop_nodes(r, 0);
  r->n_requests = 0;
  r->n_paths = 0;
  if (r->was_full)
    grow(r);
}
