/* buckets.h - a bucket queue of open nodes, by a small key that may change while they wait.
 *
 * The order best:pseudo-root uses it, with the negated gain (forget/pseudo_root.c) as the key.
 * Each key has a doubly linked list, threaded through an array indexed by node, so adding,
 * moving and taking a node take constant time. The lowest key comes first, and within it the
 * node that has had this key longest.
 */
#ifndef CAIRN_SEARCH_NODES_BUCKETS_H
#define CAIRN_SEARCH_NODES_BUCKETS_H

#include "base/budget.h"
#include "base/sink.h"

enum { BUCKETS = 64 }; /* for keys around 0; others share the first and the last bucket */

struct bucket_link {
  uint32_t next, prev; /* its neighbours in its list, or TDTREE_NONE */
  int16_t key;
  bool is_queued; /* it is in a list */
};

struct buckets {
  struct bucket_link *at; /* by node */
  uint64_t capacity;
  uint32_t first[BUCKETS], last[BUCKETS];
  uint64_t any; /* bit i: list i is not empty */
  uint64_t n;
  struct budget *budget;
};

void buckets_init(struct buckets *, struct budget *);
void buckets_free(struct buckets *);

/* Adds `by` to a node's key, if the node is queued, and puts it last in its new list. */
void buckets_move(struct buckets *, uint32_t node, int32_t by);

/* Adds a node with the key 0. False if the budget is exhausted. */
[[nodiscard]] bool buckets_add(struct buckets *, uint32_t node);

/* Removes and returns the first node. The queue must not be empty. */
uint32_t buckets_take(struct buckets *);

/* Saves the queue, or loads it into an empty one. False if memory ran out or the file was
 * refused. */
[[nodiscard]] bool buckets_serialize(struct buckets *, struct sink *);

#endif
