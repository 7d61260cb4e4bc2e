/* tdtree.h - the tree of the open states and their ancestors.
 *
 * This is the termination detection tree of Evangelista and Kristensen ("Search-order
 * independent state caching", section 3). It holds every open state and, for each of its
 * states, the one that generated it. A closed state without open descendants leaves the tree. A
 * search may delete any state outside the tree and still terminate, and the tree gives the path
 * to every open state. See tdtree.c.
 *
 * A node is a number, which is reused once it is free. In a search with a tree, orders and
 * errors identify states by their nodes.
 */
#ifndef CAIRN_SEARCH_NODES_TDTREE_H
#define CAIRN_SEARCH_NODES_TDTREE_H

#include "search/watch.h"
#include "store/arrays/segments.h"
#include "store/store.h"
#include "ts/pack.h"

#include "base/sink.h"

#include <assert.h>
#include <string.h>

#define TDTREE_NONE UINT32_MAX

enum tdtree_flags {
  TDTREE_CLOSED = 1,     /* all of its events were fired and their targets looked up */
  TDTREE_SINGLE = 2,     /* it has exactly one successor: part of a chain */
  TDTREE_PERSISTENT = 4, /* its state is never deleted */
  TDTREE_LISTED = 8,     /* for use by the forgetting method */
  TDTREE_DROPPED = 16,   /* open, but its state was deleted and will be reached again */
  TDTREE_GRAFTED = 32,   /* a root whose path is kept elsewhere; see tdtree_is_logged() */
  TDTREE_REDUCED = 64,   /* the parent's expansion was reduced */
  TDTREE_UNPINNED = 128  /* stands for ref == STORE_NONE in nodes without `ref` */
};

struct tdtree_node {
  uint32_t pred;         /* read it with tdtree_parent() */
  uint32_t refs;         /* children in the tree, plus one while it is open */
  struct ts_event event; /* from pred to here; { TS_NONE, i } for initial state i */
  uint32_t depth;        /* events from an initial state along the tree */
  uint8_t flags;         /* enum tdtree_flags */
  uint8_t entry;         /* when it was opened, as strategy_quantize() of the visits */
  uint8_t degree;        /* successors, 255 at most */
  uint8_t child_shares;  /* the shares of children that have left (forget/cache.c) */
  /* The state's ref, or STORE_NONE if the node no longer pins its state. With a rebuilding
   * store, nodes end before this member; use tdtree_ref(). */
  uint64_t ref;
};

/* TDTREE_NONE for a root. */
static inline uint32_t tdtree_parent(const struct tdtree_node *at) {
  return at->flags & TDTREE_GRAFTED ? TDTREE_NONE : at->pred;
}

/* A root that pruning has left keeps its position in the path log in `pred` and event.choice.
 * One from graft.c has no `pred`, and event.choice is its number in the parent links. */
static inline bool tdtree_is_logged(const struct tdtree_node *at) {
  return (at->flags & TDTREE_GRAFTED) && at->pred != TDTREE_NONE;
}

static inline uint64_t tdtree_position(const struct tdtree_node *at) {
  return (uint64_t)at->pred << 32 | at->event.choice;
}

static inline void tdtree_set_position(struct tdtree_node *at, uint64_t position) {
  at->flags |= TDTREE_GRAFTED;
  at->pred = (uint32_t)(position >> 32);
  at->event.choice = (uint32_t)position;
}

/* Adds to one of a node's counters, saturating at 255. */
static inline void tdtree_count(uint8_t *counter, uint32_t n) {
  uint32_t most = 255u - *counter;
  *counter = (uint8_t)(*counter + MIN_OF(n, most));
}

/* Optional callbacks of the forgetting method: an event led to a stored state; a node was
 * closed; a node is leaving the tree. The last two return false if memory ran out. */
struct tdtree_hooks {
  void *context;
  void (*matched)(void *context, uint64_t ref);
  bool (*closed)(void *context, uint32_t node);
  bool (*leaves)(void *context, uint32_t node);
};

/* The allocation header of a group of nodes. It occupies the group's first node, whose number
 * names the group. */
struct tdtree_group {
  uint64_t free; /* bit i: node i of the group is free */
  uint32_t n_free;
  uint32_t next; /* if listed: the first node of the next group in the free list */
  bool listed;
};

enum { TDTREE_GROUP = 64 }; /* nodes */

struct tdtree {
  struct segments nodes; /* each a struct tdtree_node, followed with `pack` by the state */
  uint8_t **group_base;  /* [group]: its address in `nodes` */
  uint64_t group_capacity;
  uint32_t n_allocated; /* node numbers in all groups, headers included */
  uint32_t first, last; /* the list of groups with free nodes; TDTREE_NONE if empty */
  uint32_t current;     /* the first node of `group`, from which nodes are allocated */
  struct tdtree_group *group;
  uint32_t min_free; /* a group is listed again when this many nodes are free */
  bool is_fifo;      /* groups are reused in the order in which they were listed */
  bool rebuilds;     /* the store has STORE_IN_TREE */
  uint64_t n, peak;  /* nodes in the tree */
  uint64_t pinned;   /* nodes that pin their state in the store */
  const struct store_kind *store_kind;
  struct store_work *work;
  struct pack *pack; /* NULL if the store can return states */
  struct budget *budget;
  struct tdtree_hooks hooks;
  /* In a parallel search, where other partitions also hold references to nodes: called when a
   * root that is not an initial state leaves. Its event names the parent's partition and node.
   * Returns false if memory ran out. NULL in a sequential search. */
  bool (*remote_leaves)(void *partition, struct ts_event);
  void *partition;
  const struct watches *watches; /* also notified when a node is closed; or NULL */
};

/* False if the budget is exhausted; tdtree_close() works even then. */
[[nodiscard]] bool tdtree_open(struct tdtree *, const struct ts_shape *,
                               const struct store_kind *, struct store_work *, struct budget *);
void tdtree_close(struct tdtree *);

static inline struct tdtree_node *tdtree_at(const struct tdtree *tree, uint32_t node) {
  return (struct tdtree_node *)(void *)(tree->group_base[node / TDTREE_GROUP] +
                                        (size_t)(node % TDTREE_GROUP) * tree->nodes.item);
}

/* The ref of a node's state, or STORE_NONE if the node no longer pins it. */
static inline uint64_t tdtree_ref(const struct tdtree *tree, uint32_t node) {
  const struct tdtree_node *at = tdtree_at(tree, node);
  if (!tree->rebuilds)
    return at->ref;
  return at->flags & TDTREE_UNPINNED ? STORE_NONE : 2 * (uint64_t)node;
}

/* For orders: true if state numbers are nodes, false if they follow the order of discovery. */
static inline bool tdtree_is_kept(const struct tdtree *tree) {
  return tree != NULL;
}

/* Converts a state number to its node. */
static inline uint32_t tdtree_node(uint64_t number) {
  assert(number < TDTREE_NONE);
  return (uint32_t)number;
}

/* Like tdtree_node(), but TDTREE_NONE if there is no tree. */
static inline uint32_t tdtree_node_if(const struct tdtree *tree, uint64_t number) {
  return tree == NULL ? TDTREE_NONE : tdtree_node(number);
}

/* The node that the next tdtree_add() will return; that call then cannot fail. TDTREE_NONE if
 * memory ran out. */
uint32_t tdtree_next(struct tdtree *);

/* Adds an open node for the state `ref`, reached by `event` from `pred` (TDTREE_NONE for an
 * initial state). Returns TDTREE_NONE if memory ran out. */
uint32_t tdtree_add(struct tdtree *, uint32_t pred, struct ts_event event, uint64_t ref,
                    const uint8_t *row, uint32_t length);

/* Copies an open node's state into `row`, of the shape's stride. Returns its length, or 0 if it
 * was deleted. */
uint32_t tdtree_state(const struct tdtree *, uint32_t node, uint8_t *row);

/* The lowest node of the tree that is at least `from`, or TDTREE_NONE. */
uint32_t tdtree_first_from(const struct tdtree *, uint32_t from);

/* The next open node from *cursor on, wrapping around, or TDTREE_NONE if there is none. */
uint32_t tdtree_next_open(const struct tdtree *, uint32_t *cursor);

/* Closes open nodes. Each leaves the tree unless it has children, and so do ancestors that lose
 * their last reference. False if a hook failed. */
[[nodiscard]] bool tdtree_close_nodes(struct tdtree *, const uint32_t *node, uint64_t n);

/* Adds a reference to a node, for a child that is not, or not yet, in this tree.
 * tdtree_release() drops it, so the node may leave; it returns false if a hook failed. */
static inline void tdtree_hold(struct tdtree *tree, uint32_t node) {
  tdtree_at(tree, node)->refs++;
}
[[nodiscard]] bool tdtree_release(struct tdtree *, uint32_t node);

/* Detaches a node from its state, which may then be deleted. Returns the former ref, or
 * STORE_NONE. */
uint64_t tdtree_unpin(struct tdtree *, uint32_t node);

/* Saves the tree, or loads it into one that was just opened; the hooks stay. False if memory
 * ran out or the file was refused. */
[[nodiscard]] bool tdtree_serialize(struct tdtree *, struct sink *);

/* A sentence naming the first broken invariant, or NULL. */
const char *tdtree_check(const struct tdtree *);

#endif
