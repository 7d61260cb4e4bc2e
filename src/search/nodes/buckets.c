/* buckets.c - a bucket queue of open nodes. See buckets.h. */
#include "search/nodes/buckets.h"

#include "search/nodes/tdtree.h"
#include "store/arrays/save.h"

#include "base/array.h"

void buckets_init(struct buckets *b, struct budget *budget) {
  *b = (struct buckets){.budget = budget};
  for (uint32_t i = 0; i < BUCKETS; i++) {
    b->first[i] = TDTREE_NONE;
    b->last[i] = TDTREE_NONE;
  }
}

void buckets_free(struct buckets *b) {
  array_free(b->budget, BUDGET_OPEN, b->at, b->capacity * sizeof *b->at);
  b->at = NULL;
  b->capacity = 0;
}

static bool ensure_capacity(struct buckets *b, uint32_t node) {
  while (node >= b->capacity) {
    uint64_t had = b->capacity;
    struct bucket_link *at =
        array_grow(b->budget, BUDGET_OPEN, b->at, &b->capacity, sizeof *at);
    if (at == NULL)
      return false;
    b->at = at;
    memset(at + had, 0, (b->capacity - had) * sizeof *at);
  }
  return true;
}

static int32_t clamp(int32_t n, int32_t least, int32_t most) {
  return n < least ? least : MIN_OF(most, n);
}

/* Key 0 has the middle list. */
static uint32_t list_of(const struct bucket_link *at) {
  return (uint32_t)clamp(at->key + BUCKETS / 2, 0, BUCKETS - 1);
}

static void link_last(struct buckets *b, uint32_t node) {
  struct bucket_link *at = &b->at[node];
  const uint32_t list = list_of(at);
  at->next = TDTREE_NONE;
  at->prev = b->last[list];
  if (at->prev != TDTREE_NONE)
    b->at[at->prev].next = node;
  else
    b->first[list] = node;
  b->last[list] = node;
  b->any |= UINT64_C(1) << list;
}

static void unlink_node(struct buckets *b, uint32_t node) {
  const struct bucket_link *at = &b->at[node];
  const uint32_t list = list_of(at);
  if (at->prev == TDTREE_NONE)
    b->first[list] = at->next;
  else
    b->at[at->prev].next = at->next;
  if (at->next != TDTREE_NONE)
    b->at[at->next].prev = at->prev;
  else
    b->last[list] = at->prev;
  if (b->first[list] == TDTREE_NONE)
    b->any &= ~(UINT64_C(1) << list);
}

void buckets_move(struct buckets *b, uint32_t node, int32_t by) {
  if (node >= b->capacity || !b->at[node].is_queued)
    return; /* adding it failed for lack of memory */
  unlink_node(b, node);
  b->at[node].key = (int16_t)clamp(b->at[node].key + by, INT16_MIN, INT16_MAX);
  link_last(b, node);
}

bool buckets_add(struct buckets *b, uint32_t node) {
  if (!ensure_capacity(b, node))
    return false;
  b->at[node].is_queued = true;
  b->at[node].key = 0;
  link_last(b, node);
  b->n++;
  return true;
}

uint32_t buckets_take(struct buckets *b) {
  uint32_t node = b->first[__builtin_ctzll(b->any)];
  unlink_node(b, node);
  b->at[node].is_queued = false;
  b->n--;
  return node;
}

bool buckets_serialize(struct buckets *b, struct sink *sink) {
  void *at = b->at;
  uint64_t n = b->capacity;
  sink_pass(sink, b->first, sizeof b->first);
  sink_pass(sink, b->last, sizeof b->last);
  sink_pass(sink, &b->any, sizeof b->any);
  sink_pass(sink, &b->n, sizeof b->n);
  bool fine =
      array_serialize(sink, b->budget, BUDGET_OPEN, &at, &b->capacity, &n, sizeof *b->at);
  b->at = at;
  return fine;
}
